// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.rpc;

import static org.junit.Assert.assertArrayEquals;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.Future;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.config.Fixed;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.metadata.Await;
import org.apache.zeppelin.clustering.rpc.TunnelRefusedException.Reason;
import org.apache.zeppelin.clustering.security.ClusterTls;
import org.apache.zeppelin.clustering.security.TestAuthority;
import org.junit.After;
import org.junit.Before;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

public class TunnelTest extends RpcPorts {

  private static final String HOST = "localhost";
  private static final int CONNECTIONS = 4;
  private static final int TUNNELS = 6;
  private static final Config LIMITS =
      TestLimits.SMALL
          .with(Fixed.RPC_IDLE_MS, 500)
          .with(Fixed.RPC_READ_MS, 5_000)
          .with(Settings.RPC_THREADS_MAX, CONNECTIONS);
  private static final TunnelRequest REQUEST = new TunnelRequest("asker:1", "md:shared", 7);

  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  private ServerSocket process;
  private TunnelServer tunnels;
  private RpcServer server;
  private RpcSockets sockets;
  private TunnelClients clients;

  @Before
  public void start() throws Exception {
    process = opened(new ServerSocket(0, 50, InetAddress.getLoopbackAddress()));
    TestAuthority authority = new TestAuthority(folder.newFolder("ours").toPath());
    authority.certify("server", HOST);
    ClusterTls tls = opened(authority.open("server"));
    sockets = RpcSockets.tls(tls, peer -> true);
    tunnels = new TunnelServer(this::address, TUNNELS, 1_000);
    server = serve(0, LIMITS, sockets, service.handler(), Optional.of(tunnels));
    clients = opened(new TunnelClients(sockets, 2_000, 2_000));
  }

  @After
  public void stop() throws Exception {
    closeAll();
    assertEquals(0, tunnels.size());
  }

  private InetSocketAddress address(TunnelRequest request) throws TunnelRefusedException {
    if (request.epoch() != REQUEST.epoch()) {
      throw new TunnelRefusedException(Reason.UNKNOWN, "no such process: " + request);
    }
    assertEquals(REQUEST.server(), request.server());
    assertEquals(REQUEST.interpreterGroupId(), request.interpreterGroupId());
    return (InetSocketAddress) process.getLocalSocketAddress();
  }

  private Tunnel tunnel(int port) throws IOException {
    return opened(clients.open("carrier:1", HOST, port, REQUEST));
  }

  private Socket accepted() throws IOException {
    return opened(process.accept());
  }

  private static void end(Socket socket) {
    try {
      assertEquals(-1, socket.getInputStream().read());
    } catch (IOException reset) {
      // A reset also ends the connection.
    }
  }

  @Test
  public void bytesAreForwardedEncryptedInBothDirections() throws Exception {
    byte[] code = new byte[3_000_000];
    new Random(1).nextBytes(code);
    byte[] password = "select 'tiger' from a database".getBytes(StandardCharsets.US_ASCII);
    System.arraycopy(password, 0, code, 1_000, password.length);
    try (Relay network = new Relay(server.port())) {
      Socket asker = tunnel(network.port()).socket();
      Socket interpreter = accepted();
      Future<Void> sent = threads.start(() -> asker.getOutputStream().write(code));
      assertArrayEquals(code, interpreter.getInputStream().readNBytes(code.length));
      sent.get();
      sent = threads.start(() -> interpreter.getOutputStream().write(code));
      assertArrayEquals(code, asker.getInputStream().readNBytes(code.length));
      sent.get();
      String heard = new String(network.heard(), StandardCharsets.ISO_8859_1);
      assertTrue(heard.length() > code.length);
      assertFalse(heard.contains("tiger"));
      assertFalse(heard.contains(REQUEST.interpreterGroupId()));
    }
  }

  @Test
  public void aCloseByTheProcessReachesTheClient() throws Exception {
    Socket asker = tunnel(server.port()).socket();
    accepted().close();
    end(asker);
  }

  @Test
  public void aCloseByTheClientReachesTheProcess() throws Exception {
    Tunnel asker = tunnel(server.port());
    Socket interpreter = accepted();
    asker.close();
    end(interpreter);
  }

  @Test
  public void theIdleTimeoutDoesNotApplyToTunnels() throws Exception {
    Socket asker = tunnel(server.port()).socket();
    Socket interpreter = accepted();
    long silent = System.nanoTime();
    Await.until(
        "three times the idle timeout have passed",
        () -> System.nanoTime() - silent > 3_000_000L * LIMITS.get(Fixed.RPC_IDLE_MS));
    asker.getOutputStream().write(new byte[] {1});
    assertArrayEquals(new byte[] {1}, interpreter.getInputStream().readNBytes(1));
  }

  @Test
  public void tunnelsHaveTheirOwnLimitAndDoNotBlockCalls() throws Exception {
    for (int i = 0; i < TUNNELS; i++) {
      tunnel(server.port());
    }
    clients(sockets).call(HOST, server.port(), 2_000, FakeService.CHECK);
    TunnelRefusedException full =
        assertThrows(TunnelRefusedException.class, () -> tunnel(server.port()));
    assertEquals(Reason.FULL, full.reason());
    assertTrue(full.getMessage(), full.getMessage().contains("tunnels.max"));
    accepted().close();
    Await.until("a tunnel has ended", () -> tunnels.size() < TUNNELS);
    Await.until("a new tunnel can be opened", this::opens);
  }

  private boolean opens() throws IOException {
    try {
      tunnel(server.port());
      return true;
    } catch (TunnelRefusedException e) {
      assertEquals(Reason.FULL, e.reason());
      return false;
    }
  }

  @Test
  public void tunnelsToUnknownOrSilentProcessesAreRefused() throws Exception {
    TunnelRefusedException unknown =
        assertThrows(
            TunnelRefusedException.class,
            () ->
                clients.open(
                    "carrier:1",
                    HOST,
                    server.port(),
                    new TunnelRequest("asker:1", "md:shared", 8)));
    assertEquals(Reason.UNKNOWN, unknown.reason());
    process.close();
    TunnelRefusedException silent =
        assertThrows(TunnelRefusedException.class, () -> tunnel(server.port()));
    assertEquals(Reason.SILENT, silent.reason());
  }

  @Test
  public void tunnelsOfALostServerEndOnBothSides() throws Exception {
    Tunnel first = tunnel(server.port());
    Socket interpreter = accepted();
    tunnels.cut("another:1");
    first.socket().getOutputStream().write(new byte[] {1});
    assertArrayEquals(new byte[] {1}, interpreter.getInputStream().readNBytes(1));
    tunnels.cut(REQUEST.server());
    end(interpreter);
    end(first.socket());

    Tunnel second = tunnel(server.port());
    Socket again = accepted();
    clients.cut("another:1");
    clients.cut(second.carrier());
    end(again);
  }

  @Test
  public void aStoppingServerEndsItsTunnels() throws Exception {
    Socket asker = tunnel(server.port()).socket();
    Socket interpreter = accepted();
    server.close();
    end(interpreter);
    end(asker);
  }

  @Test
  public void tunnelsRequireCertificates() throws Exception {
    RpcServer plain = serve(0, LIMITS, RpcSockets.plain());
    TunnelClients inClear = opened(new TunnelClients(RpcSockets.plain(), 2_000, 2_000));
    assertThrows(IOException.class, () -> inClear.open("carrier:1", HOST, plain.port(), REQUEST));
  }
}

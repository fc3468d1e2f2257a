// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.rpc;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import org.apache.zeppelin.clustering.Slow;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.config.Fixed;
import org.apache.zeppelin.clustering.metadata.Await;
import org.apache.zeppelin.clustering.security.ClusterTls;
import org.apache.zeppelin.clustering.security.PeerNames;
import org.apache.zeppelin.clustering.security.SecuritySettings;
import org.apache.zeppelin.clustering.security.TestAuthority;
import org.bouncycastle.util.encoders.Hex;
import org.junit.Before;
import org.junit.Rule;
import org.junit.Test;
import org.junit.experimental.categories.Category;
import org.junit.rules.TemporaryFolder;

public class RpcTlsTest extends RpcPorts {

  private static final Config LIMITS = TestLimits.SMALL.with(Fixed.RPC_READ_MS, 5_000);

  /** With a short timeout for the handshake. */
  private static final Config HASTY =
      LIMITS.with(Fixed.RPC_IDLE_MS, 5_000).with(Fixed.RPC_READ_MS, 500);

  private static final String HOST = "localhost";
  private static final String SECRET = "0123456789abcdefghij";
  private static final String NEXT_SECRET = "jihgfedcba9876543210";

  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  private final List<String> members = new CopyOnWriteArrayList<>(List.of(HOST));
  private TestAuthority authority;
  private RpcServer server;

  @Before
  public void start() throws Exception {
    authority = new TestAuthority(folder.newFolder("ours").toPath());
    authority.certify("server", HOST);
    server = serve(authority.open("server"));
  }

  private RpcServer serve(ClusterTls tls) throws IOException {
    return serve(tls, LIMITS);
  }

  private RpcServer serve(ClusterTls tls, Config limits) throws IOException {
    return serve(0, limits, RpcSockets.tls(opened(tls), peer -> PeerNames.oneOf(peer, members)));
  }

  private RpcClients clients(ClusterTls tls) {
    return clients(RpcSockets.tls(opened(tls), peer -> true));
  }

  private void call(RpcClients clients, int port) throws Exception {
    int before = service.calls.get();
    clients.call(HOST, port, 30_000, FakeService.CHECK);
    assertEquals(before + 1, service.calls.get());
  }

  private String refusal(RpcClients clients, int port) {
    RpcUnreachableException e =
        assertThrows(RpcUnreachableException.class, () -> call(clients, port));
    assertFalse("the server must not have received the call", e.mayHaveBeenReceived());
    assertEquals(0, service.calls.get());
    return e.getMessage();
  }

  @Test
  public void membersCanCallEachOther() throws Exception {
    RpcClients clients = clients(authority.open("server"));
    for (int i = 0; i < 3; i++) {
      call(clients, server.port());
    }
  }

  @Test
  public void aCertificateOfAnotherAuthorityIsRefused() throws Exception {
    TestAuthority other = new TestAuthority(folder.newFolder("theirs").toPath());
    other.certify("server", HOST);
    SecuritySettings stranger = other.settings("server", authority.file("authority"));
    String refusal = refusal(clients(ClusterTls.open(stranger).get()), server.port());
    assertTrue(refusal, refusal.contains("do not trust each other's certificates"));
  }

  @Test
  public void clientsRefuseAServerOfAnotherAuthority() throws Exception {
    TestAuthority other = new TestAuthority(folder.newFolder("theirs").toPath());
    other.certify("server", HOST);
    RpcServer stranger =
        serve(ClusterTls.open(other.settings("server", authority.file("authority"))).get());
    refusal(clients(authority.open("server")), stranger.port());
  }

  @Test
  public void clientsRefuseAServerWithTheCertificateOfAnotherHost() throws Exception {
    authority.certify("elsewhere", "elsewhere.example.com");
    RpcServer impostor = serve(authority.open("elsewhere"));
    String refusal = refusal(clients(authority.open("server")), impostor.port());
    assertTrue(refusal, refusal.contains(HOST));
  }

  @Test
  public void anExpiredCertificateIsRefused() throws Exception {
    authority.certifyExpired("late", HOST);
    refusal(clients(authority.open("late")), server.port());
  }

  @Test
  public void aCertificateOfAHostThatIsNoMemberIsRefused() throws Exception {
    authority.certify("stranger", "stranger.example.com");
    RpcClients stranger = clients(authority.open("stranger"));
    refusal(stranger, server.port());
    members.add("stranger.example.com");
    call(stranger, server.port());
  }

  @Test
  public void anOpenConnectionOfAFormerMemberIsRefused() throws Exception {
    authority.certify("second", "second.example.com");
    members.add("second.example.com");
    RpcClients second = clients(authority.open("second"));
    call(second, server.port());
    members.remove("second.example.com");
    int heard = service.calls.get();
    assertFalse(answers(second, server.port()));
    assertEquals(heard, service.calls.get());
  }

  /** Each byte arrives within the timeout, but the whole handshake does not. */
  @Test
  public void aSlowHandshakeClosesItsConnection() throws Exception {
    RpcServer hasty = serve(authority.open("server"), HASTY);
    try (Socket slow = new Socket(HOST, hasty.port())) {
      slow.setSoTimeout(50);
      // The start of a TLS record of 16 KB, which would take more than 13 minutes at this rate.
      OutputStream out = slow.getOutputStream();
      out.write(new byte[] {22, 3, 1, 63, 0, 1});
      Await.until(
          "the connection is closed",
          () -> {
            try {
              out.write(0);
              return slow.getInputStream().read() < 0;
            } catch (SocketTimeoutException e) {
              return false;
            } catch (IOException e) {
              return true;
            }
          });
    }
  }

  @Test
  public void aClientWithoutACertificateIsRefused() throws Exception {
    try (ClusterTls tls = authority.open("server")) {
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(null, new TrustManager[] {tls.trust()}, null);
      refusal(clients(RpcSockets.tls(() -> context, peer -> true)), server.port());
    }
  }

  @Test
  public void anUnencryptedCallIsRefused() throws Exception {
    RpcClients clients = clients(RpcSockets.plain());
    assertThrows(RpcUnreachableException.class, () -> call(clients, server.port()));
    assertEquals(0, service.calls.get());
  }

  @Category(Slow.class)
  @Test
  public void aWrongSecretIsRefused() throws Exception {
    ClusterTls right = bySecret("right", SECRET);
    RpcServer guarded = serve(right);
    call(clients(bySecret("same", SECRET)), guarded.port());
    service.calls.set(0);
    refusal(clients(bySecret("wrong", SECRET + "?")), guarded.port());
    refusal(clients(authority.open("server")), guarded.port());
  }

  @Category(Slow.class)
  @Test
  public void aClientWithAReplacedSecretIsRefusedAlsoInAnEarlierSession() throws Exception {
    ClusterTls reloading = bySecret("reloading", SECRET);
    RpcServer guarded = serve(reloading);
    reloading.start();
    ClusterTls former = bySecret("former", SECRET);
    RpcSockets resuming = resuming(former);
    call(clients(resuming), guarded.port());
    RpcClients next = clients(bySecret("next", NEXT_SECRET));
    bySecret("reloading", NEXT_SECRET).close();
    Await.until("the server uses the new secret", () -> answers(next, guarded.port()));
    service.calls.set(0);
    RpcClients again = clients(resuming);
    refusal(again, guarded.port());

    bySecret("former", NEXT_SECRET).close();
    former.start();
    Await.until("the client uses the new secret", () -> answers(again, guarded.port()));
  }

  @Category(Slow.class)
  @Test
  public void aServerWithAReplacedSecretIsRefusedAlsoInAnEarlierSession() throws Exception {
    ClusterTls former = bySecret("former", SECRET);
    RpcServer outdated = serve(0, LIMITS, resuming(former));
    ClusterTls reloading = bySecret("reloading", SECRET);
    call(clients(reloading), outdated.port());
    reloading.start();
    RpcServer next = serve(bySecret("next", NEXT_SECRET));
    RpcClients fresh = clients(reloading);
    bySecret("reloading", NEXT_SECRET).close();
    Await.until("the client uses the new secret", () -> answers(fresh, next.port()));
    service.calls.set(0);
    refusal(fresh, outdated.port());
  }

  /** One TLS context for all connections, with which the JDK resumes earlier sessions. */
  private RpcSockets resuming(ClusterTls tls) {
    SSLContext context = opened(tls).newContext();
    return RpcSockets.tls(() -> context, peer -> true);
  }

  private boolean answers(RpcClients clients, int port) throws Exception {
    try {
      call(clients, port);
      return true;
    } catch (RpcUnreachableException e) {
      return false;
    }
  }

  private ClusterTls bySecret(String name, String text) throws IOException {
    return TestAuthority.bySecret(folder.getRoot().toPath().resolve(name), text, "zeppelin", HOST);
  }

  /**
   * Sends the first message of a client that supports only one version of TLS. It is written here,
   * because the JDK does not send it for an old version.
   *
   * @param minor 3 for TLS 1.2, 2 for TLS 1.1, 1 for TLS 1.0
   * @return the code of an alert, or the type of another record
   */
  private String answerToVersion(int minor) throws IOException {
    // Headers, version, random number and no session; cipher suites and no compression; extensions
    // for curves, points and signatures.
    byte[] hello =
        Hex.decode(
            "16 0301 0049 01 000045 0303"
                + "00".repeat(33)
                + "0006 c02b c009 00ff 0100"
                + "0016 000a 0004 0002 0017 000b 0002 0100 000d 0004 0002 0403");
    hello[10] = (byte) minor;
    byte[] answer = new byte[7];
    try (Socket client = new Socket(HOST, server.port())) {
      client.setSoTimeout(10_000);
      client.getOutputStream().write(hello);
      new DataInputStream(client.getInputStream()).readFully(answer);
    }
    return answer[0] == 21 ? "alert " + answer[6] : "record " + answer[0];
  }

  @Test
  public void olderTlsVersionsAreRefused() throws Exception {
    assertEquals("a handshake", "record 22", answerToVersion(3));
    assertEquals("protocol_version", "alert 70", answerToVersion(2));
    assertEquals("protocol_version", "alert 70", answerToVersion(1));
    // The JDK can refuse these versions although this module permits them.
    try (ClusterTls tls = authority.open("server");
        Socket client = new Socket(HOST, server.port())) {
      SSLSocket accepted =
          (SSLSocket) RpcSockets.tls(tls, peer -> true).handshake().accepted(client);
      assertEquals(Set.of("TLSv1.3", "TLSv1.2"), Set.of(accepted.getEnabledProtocols()));
    }
  }

  @Test
  public void aSilentConnectionIsClosed() throws Exception {
    RpcServer hasty = serve(authority.open("server"), HASTY);
    try (Socket silent = new Socket(HOST, hasty.port())) {
      silent.setSoTimeout(60_000);
      assertEquals(-1, silent.getInputStream().read());
    }
    call(clients(authority.open("server")), server.port());
  }

  @Test
  public void recordedTrafficCannotBeReplayed() throws Exception {
    byte[] heard;
    try (Relay relay = new Relay(server.port())) {
      call(clients(authority.open("server")), relay.port());
      heard = relay.heard();
    }
    assertTrue("the relay recorded a handshake and a call", heard.length > 500);
    service.calls.set(0);
    Relay.replay(heard, server.port(), 10_000);
    assertEquals(0, service.calls.get());
  }
}

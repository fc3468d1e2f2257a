// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.rpc;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;

import com.google.common.reflect.Reflection;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.zeppelin.clustering.Slow;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.config.Fixed;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.fuzz.Heap;
import org.apache.zeppelin.clustering.fuzz.Inputs;
import org.apache.zeppelin.clustering.fuzz.Wire;
import org.apache.zeppelin.clustering.rpc.wire.BrowserMessage;
import org.apache.zeppelin.clustering.rpc.wire.BrowserRef;
import org.apache.zeppelin.clustering.rpc.wire.BrowserText;
import org.apache.zeppelin.clustering.rpc.wire.BrowserTexts;
import org.apache.zeppelin.clustering.rpc.wire.ClusterService;
import org.apache.zeppelin.clustering.rpc.wire.ProcessRef;
import org.apache.zeppelin.clustering.rpc.wire.RestCall;
import org.apache.zeppelin.clustering.security.ClusterTls;
import org.apache.zeppelin.clustering.security.TestAuthority;
import org.apache.zeppelin.clustering.shaded.thrift.TException;
import org.apache.zeppelin.clustering.shaded.thrift.protocol.TBinaryProtocol;
import org.apache.zeppelin.clustering.shaded.thrift.transport.TMemoryBuffer;
import org.junit.Rule;
import org.junit.Test;
import org.junit.experimental.categories.Category;
import org.junit.rules.TemporaryFolder;

/** Invalid input at the service port must close its connection, and have no other effect. */
@Category(Slow.class)
public class ServicePortFuzzTest extends RpcPorts {

  private static final int KEPT_MEGABYTES = 32;
  private static final int CONNECTIONS = 64;
  private static final int PATIENCE_MILLIS = 200;
  private static final Config LIMITS =
      TestLimits.SMALL
          .with(Fixed.RPC_IDLE_MS, 10_000)
          .with(Fixed.RPC_READ_MS, PATIENCE_MILLIS)
          .with(Settings.RPC_THREADS_MAX, CONNECTIONS);

  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  private final AtomicInteger heard = new AtomicInteger();

  /** Counts every call, and returns null or false. */
  private ClusterService.Iface handler() {
    return Reflection.newProxy(
        ClusterService.Iface.class,
        (proxy, method, arguments) -> {
          heard.incrementAndGet();
          return method.getReturnType() == boolean.class ? Boolean.FALSE : null;
        });
  }

  private interface Call {
    void write(ClusterService.Client client) throws TException;
  }

  private static byte[] frame(Call call) throws TException {
    TMemoryBuffer out = new TMemoryBuffer(256);
    call.write(new ClusterService.Client(new TBinaryProtocol(out)));
    return Arrays.copyOf(out.getArray(), out.length());
  }

  private static byte[] probe() throws TException {
    return frame(client -> client.send_checkProcess(new ProcessRef("md:shared", 1)));
  }

  private static byte[] tunnel() throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    new TunnelRequest("host1:6000", "md:shared", 7).writeTo(out);
    return out.toByteArray();
  }

  private static List<byte[]> frames() throws IOException, TException {
    BrowserRef browser = new BrowserRef("host1:6000", "session", 7);
    return List.of(
        probe(),
        frame(
            client ->
                client.send_browserMessage(
                    new BrowserMessage(
                        browser, "2A94M5J1Z", "ann", true, "{\"op\":\"PING\"}", "0.1.0"))),
        frame(client -> client.send_browserLeft(browser)),
        frame(
            client ->
                client.send_browserTexts(
                    new BrowserTexts(
                        "host1:6000",
                        "session",
                        7,
                        List.of(new BrowserText(1, "{\"op\":\"NOTE\"}"), new BrowserText(2, "")),
                        false))),
        frame(
            client ->
                client.send_rest(
                    new RestCall()
                        .setNoteId("2A94M5J1Z")
                        .setUser("ann")
                        .setMethod("POST")
                        .setPath("notebook/2A94M5J1Z/paragraph")
                        .setBody("{}".getBytes(StandardCharsets.UTF_8))
                        .setRelease("0.1.0"))),
        frame(client -> client.send_fire("2A94M5J1Z", 1_700_000_000_000L)),
        frame(client -> client.send_search("words to find", Set.of("note"))),
        frame(ClusterService.Client::send_noteJobs),
        tunnel());
  }

  /**
   * Returns the next input. Every second one gets a correct length in front, so that the server
   * also reads the content of the frame.
   */
  private static byte[] sent(Inputs inputs) {
    byte[] bytes = inputs.next();
    return inputs.given() % 2 == 0 ? bytes : framed(bytes);
  }

  private static byte[] framed(byte[] bytes) {
    return ByteBuffer.allocate(Integer.BYTES + bytes.length)
        .putInt(bytes.length)
        .put(bytes)
        .array();
  }

  private static InetSocketAddress refuse(TunnelRequest request) throws TunnelRefusedException {
    throw new TunnelRefusedException(TunnelRefusedException.Reason.UNKNOWN, "no such process");
  }

  private RpcServer start(RpcSockets sockets) throws IOException {
    TunnelServer tunnels = new TunnelServer(ServicePortFuzzTest::refuse, CONNECTIONS, 1_000);
    return serve(0, LIMITS, sockets, handler(), Optional.of(tunnels));
  }

  @Test
  public void theServerKeepsAnsweringAfterInvalidInputFromAMember() throws Exception {
    try (RpcServer server = start(RpcSockets.plain())) {
      byte[] probe = framed(probe());
      assertTrue(Wire.say(server.port(), probe) > 0);
      Inputs inputs = new Inputs(frames());
      Heap heap = new Heap();
      while (inputs.hasNext()) {
        Wire.say(server.port(), sent(inputs));
        if (inputs.given() % 1_000 == 0) {
          assertTrue(Wire.say(server.port(), probe) > 0);
        }
      }
      assertTrue("too few inputs were valid calls", heard.get() > inputs.given() / 1_000);
      assertTrue(Wire.say(server.port(), probe) > 0);
      heap.assertGrewByAtMost(KEPT_MEGABYTES);
    }
  }

  @Test
  public void inputFromAStrangerReachesNoHandler() throws Exception {
    TestAuthority authority = new TestAuthority(folder.getRoot().toPath());
    authority.certify("server", LOOPBACK);
    try (ClusterTls tls = authority.open("server");
        RpcServer server = start(RpcSockets.tls(tls, certificate -> true))) {
      List<byte[]> sound = new ArrayList<>(frames());
      for (int hellos = sound.size(); hellos > 0; hellos--) {
        sound.add(Wire.hello(tls.newContext()));
      }
      Inputs inputs = new Inputs(sound);
      Heap heap = new Heap();
      while (inputs.hasNext()) {
        Wire.say(server.port(), sent(inputs));
      }
      assertEquals(0, heard.get());
      heap.assertGrewByAtMost(KEPT_MEGABYTES);
    }
  }
}

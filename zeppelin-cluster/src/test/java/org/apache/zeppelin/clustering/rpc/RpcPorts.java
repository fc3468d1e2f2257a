// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.rpc;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.fixtures.TestThreads;
import org.apache.zeppelin.clustering.rpc.wire.ClusterService;
import org.junit.After;
import org.junit.Rule;

/** Starts servers on the loopback address and their clients, and closes them after the case. */
public abstract class RpcPorts {
  static final String LOOPBACK = "127.0.0.1";

  @Rule public final TestThreads threads = new TestThreads();

  final FakeService service = new FakeService();
  private final Deque<AutoCloseable> open = new ArrayDeque<>();

  <T extends AutoCloseable> T opened(T closeable) {
    open.push(closeable);
    return closeable;
  }

  RpcServer serve(int port, Config limits, RpcSockets sockets) throws IOException {
    return serve(port, limits, sockets, service.handler(), Optional.empty());
  }

  RpcServer serve(
      int port,
      Config limits,
      RpcSockets sockets,
      ClusterService.Iface handler,
      Optional<TunnelServer> tunnels)
      throws IOException {
    InetSocketAddress address = new InetSocketAddress(LOOPBACK, port);
    RpcServer server = new RpcServer(address, handler, limits, sockets, System::nanoTime, tunnels);
    opened(server).start();
    return server;
  }

  RpcClients clients(Config settings) {
    return opened(new RpcClients(settings, RpcSockets.plain(), System::nanoTime));
  }

  RpcClients clients(RpcSockets sockets) {
    return opened(new RpcClients(TestLimits.CLIENT, sockets, System::nanoTime));
  }

  @After
  public void closeAll() throws Exception {
    while (!open.isEmpty()) {
      open.pop().close();
    }
  }
}

// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.rpc;

import java.lang.reflect.Proxy;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.rpc.wire.ClusterService;
import org.apache.zeppelin.clustering.rpc.wire.ProcessRef;

/** A service that has only the method {@code checkProcess}, and counts its calls. */
public final class FakeService {

  /** The implementation of {@code checkProcess}. */
  interface Check {
    void run(ProcessRef process) throws Exception;
  }

  static final RpcCall<Boolean> CHECK = checkOf(new ProcessRef("md:shared_process", 1));

  final AtomicInteger calls = new AtomicInteger();
  volatile Check check = process -> {};

  ClusterService.Iface handler() {
    return (ClusterService.Iface)
        Proxy.newProxyInstance(
            FakeService.class.getClassLoader(),
            new Class<?>[] {ClusterService.Iface.class},
            (proxy, method, arguments) -> {
              if (!method.getName().equals("checkProcess")) {
                throw new UnsupportedOperationException(method.getName());
              }
              calls.incrementAndGet();
              check.run((ProcessRef) arguments[0]);
              return null;
            });
  }

  /** Returns a server of this service on the loopback address, not started. */
  RpcServer server(int port, Config limits, RpcSockets sockets) {
    InetSocketAddress address = new InetSocketAddress("127.0.0.1", port);
    return new RpcServer(address, handler(), limits, sockets, System::nanoTime, Optional.empty());
  }

  public static RpcCall<Boolean> checkOf(ProcessRef process) {
    return client -> {
      client.checkProcess(process);
      return true;
    };
  }
}

// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.rpc;

import com.google.common.reflect.Reflection;
import java.util.concurrent.atomic.AtomicInteger;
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
    return Reflection.newProxy(
        ClusterService.Iface.class,
        (proxy, method, arguments) -> {
          if (!method.getName().equals("checkProcess")) {
            throw new UnsupportedOperationException(method.getName());
          }
          calls.incrementAndGet();
          check.run((ProcessRef) arguments[0]);
          return null;
        });
  }

  public static RpcCall<Boolean> checkOf(ProcessRef process) {
    return client -> {
      client.checkProcess(process);
      return true;
    };
  }
}

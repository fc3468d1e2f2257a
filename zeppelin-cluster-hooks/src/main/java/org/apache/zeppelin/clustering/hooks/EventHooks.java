// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.hooks;

import net.bytebuddy.asm.Advice;
import net.bytebuddy.implementation.bytecode.assign.Assigner;
import org.apache.thrift.TException;
import org.apache.thrift.server.TServer;

/** Advice for {@code RemoteInterpreterEventServer}, which interpreter processes call. */
final class EventHooks {

  private EventHooks() {}

  static final class Started {
    @Advice.OnMethodExit
    static void exit(
        @Advice.FieldValue("thriftServer") TServer server,
        @Advice.FieldValue(value = "host", readOnly = false) String host) {
      if (ClusterHooks.cluster() != null && server != null) {
        host = ClusterHooks.cluster().processes().eventServerStarted(server, host);
      }
    }
  }

  static final class Call {
    @Advice.OnMethodEnter(skipOn = Advice.OnNonDefaultValue.class)
    static Object[] enter(
        @Advice.Origin("#m") String method,
        @Advice.AllArguments(readOnly = false, typing = Assigner.Typing.DYNAMIC) Object[] arguments)
        throws TException {
      Cluster cluster = ClusterHooks.cluster();
      if (cluster == null) {
        return null;
      }
      // Each read of the parameter creates an array. The module can replace its elements.
      Object[] used = arguments;
      Object[] answer = cluster.processes().event(method, used);
      arguments = used;
      return answer;
    }

    @Advice.OnMethodExit
    static void exit(
        @Advice.Enter Object[] answer,
        @Advice.Return(readOnly = false, typing = Assigner.Typing.DYNAMIC) Object result) {
      if (answer != null) {
        result = answer[0];
      }
    }
  }
}

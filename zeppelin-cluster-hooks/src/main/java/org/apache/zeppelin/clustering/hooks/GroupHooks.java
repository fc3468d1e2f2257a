// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.hooks;

import java.io.IOException;
import java.util.Properties;
import net.bytebuddy.asm.Advice;
import org.apache.zeppelin.interpreter.ManagedInterpreterGroup;
import org.apache.zeppelin.interpreter.remote.RemoteInterpreterProcess;

/**
 * Advice for {@code ManagedInterpreterGroup} and {@code IdleInterpreterReclaimer}: start and end of
 * a group's process.
 */
final class GroupHooks {

  private GroupHooks() {}

  static final class GetOrCreate {
    @Advice.OnMethodEnter(skipOn = Advice.OnNonDefaultValue.class)
    static RemoteInterpreterProcess enter(
        @Advice.This ManagedInterpreterGroup group,
        @Advice.Argument(0) String userName,
        @Advice.Argument(1) Properties properties)
        throws IOException {
      Cluster cluster = ClusterHooks.cluster();
      return cluster == null ? null : cluster.processes().process(group, userName, properties);
    }

    @Advice.OnMethodExit
    static void exit(
        @Advice.Enter RemoteInterpreterProcess found,
        @Advice.FieldValue(value = "remoteInterpreterProcess", readOnly = false)
            RemoteInterpreterProcess field,
        @Advice.Return(readOnly = false) RemoteInterpreterProcess result) {
      if (found != null) {
        field = found;
        result = found;
      }
    }
  }

  static final class CloseSession {
    @Advice.OnMethodEnter(skipOn = Advice.OnNonDefaultValue.class)
    static boolean enter(
        @Advice.This ManagedInterpreterGroup group, @Advice.Argument(0) String sessionId) {
      Cluster cluster = ClusterHooks.cluster();
      if (cluster != null) {
        cluster.processes().closeSession(group, sessionId);
      }
      return cluster != null;
    }
  }

  static final class Close {
    @Advice.OnMethodEnter(skipOn = Advice.OnNonDefaultValue.class)
    static boolean enter(@Advice.This ManagedInterpreterGroup group) {
      Cluster cluster = ClusterHooks.cluster();
      if (cluster != null) {
        cluster.processes().closeGroup(group);
      }
      return cluster != null;
    }
  }

  static final class Reclaim {
    /**
     * Zeppelin 0.13 would stop each process that this server has not used for some time, although
     * other servers may use it. The process itself has the same timeout, and receives the calls of
     * all servers.
     */
    @Advice.OnMethodEnter(skipOn = Advice.OnNonDefaultValue.class)
    static boolean enter() {
      return ClusterHooks.cluster() != null;
    }
  }
}

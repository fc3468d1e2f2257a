// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.hooks;

import java.util.Map;
import net.bytebuddy.asm.Advice;
import org.apache.zeppelin.conf.ZeppelinConfiguration.ConfVars;

/**
 * Advice for {@code ZeppelinConfiguration} and for the environment of interpreter processes.
 * Zeppelin 0.9 to 0.11 has an old cluster mode that reads the same setting. It must stay disabled
 * in servers and in interpreter processes.
 *
 * <p>Up to 0.11, {@code ZeppelinConfiguration} is also used in interpreter processes, which do not
 * have the module. The advice therefore ignores {@code NoClassDefFoundError}.
 */
final class ConfigurationHooks {

  private ConfigurationHooks() {}

  static final class ClusterMode {
    @Advice.OnMethodExit(suppress = NoClassDefFoundError.class)
    static void exit(@Advice.Return(readOnly = false) boolean clusterMode) {
      if (ClusterHooks.cluster() != null) {
        clusterMode = false;
      }
    }
  }

  static final class ForProcesses {
    @Advice.OnMethodExit(suppress = NoClassDefFoundError.class)
    static void exit(@Advice.Return Map<String, String> configuration) {
      if (ClusterHooks.cluster() != null && configuration != null) {
        configuration.put("zeppelin.cluster.addr", "");
        ServerSecrets.removeFrom(configuration);
        // Zeppelin also lists these settings on a page, which the module's scripts would fill.
        String addon = configuration.get("zeppelin.server.html.body.addon");
        if (addon != null) {
          configuration.put(
              "zeppelin.server.html.body.addon",
              addon.replaceFirst("<script>/\\*zeppelin-cluster.*", ""));
        }
      }
    }
  }

  static final class RecoveryEnabled {
    /**
     * Zeppelin calls this when it reads a note. If the result is false, it marks the running
     * paragraphs of the note as ended. Zeppelin's recovery storage is not used, because the
     * metadata contain the running processes.
     */
    @Advice.OnMethodExit(suppress = NoClassDefFoundError.class)
    static void exit(@Advice.Return(readOnly = false) boolean enabled) {
      if (ClusterHooks.cluster() != null) {
        enabled = ClusterHooks.cluster().notes().keepsRunning();
      }
    }
  }

  static final class OwnerRole {
    @Advice.OnMethodExit(suppress = NoClassDefFoundError.class)
    static void exit(
        @Advice.Argument(0) ConfVars setting, @Advice.Return(readOnly = false) String value) {
      if (setting == ConfVars.ZEPPELIN_OWNER_ROLE
          && value != null
          && !value.isEmpty()
          && ClusterHooks.access() != null
          && !ClusterHooks.access().agreesOnOwner()) {
        value = "";
      }
    }
  }

  static final class RecoveryStorage {
    @Advice.OnMethodExit(suppress = NoClassDefFoundError.class)
    static void exit(@Advice.Return(readOnly = false) String className) {
      if (ClusterHooks.cluster() != null) {
        className = "org.apache.zeppelin.interpreter.recovery.NullRecoveryStorage";
      }
    }
  }

  static final class Environment {
    /**
     * In an interpreter process, the environment overrides the configuration that {@code init}
     * passes.
     */
    @Advice.OnMethodExit
    static void exit(@Advice.Return Map<String, String> environment) {
      if (ClusterHooks.cluster() != null && environment != null) {
        ServerSecrets.removeFromEnvironment(environment, System.getenv());
        environment.put("ZEPPELIN_CLUSTER_ADDR", "");
        environment.putAll(ClusterHooks.cluster().processes().environment());
      }
    }
  }
}

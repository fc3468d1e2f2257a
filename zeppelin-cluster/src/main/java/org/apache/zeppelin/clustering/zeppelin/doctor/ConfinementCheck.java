// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.doctor;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.util.List;
import org.apache.zeppelin.clustering.confinement.Mechanism;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.zeppelin.config.ClusterSettings;
import org.apache.zeppelin.clustering.zeppelin.interpreters.ConfinedLaunches;
import org.apache.zeppelin.clustering.zeppelin.interpreters.ServerFiles;
import org.apache.zeppelin.conf.ZeppelinConfiguration;

/** Tries whether this machine can confine interpreter processes, if its server must. */
@TouchesZeppelin("check the settings without starting a server")
final class ConfinementCheck {

  private static final List<String> OPTIONS =
      List.of("-XX:+DisableAttachMechanism", "-XX:+PerfDisableSharedMem");

  private ConfinementCheck() {}

  static boolean applies(ClusterSettings settings) {
    return new ConfinedLaunches(settings.zeppelin(), settings.config()).areUsual();
  }

  static void check(ClusterSettings settings, Findings findings) {
    // Processes in pods need nothing of this machine.
    if (!applies(settings)
        || settings.zeppelin().getRunMode() == ZeppelinConfiguration.RUN_MODE.K8S) {
      return;
    }
    try {
      findings.note("Interpreter processes are confined with " + Mechanism.find().name());
    } catch (IOException e) {
      findings.problem(e.getMessage() + ".");
    }
    // The script that starts this JVM passes on these options of the server.
    if (!ManagementFactory.getRuntimeMXBean().getInputArguments().containsAll(OPTIONS)) {
      findings.note(
          "Paragraphs can attach to the server's JVM. Add "
              + String.join(" ", OPTIONS)
              + " to ZEPPELIN_JAVA_OPTS");
    }
    if (Files.isReadable(ServerFiles.SHARED_INDEX)) {
      findings.note(
          "The search index in "
              + ServerFiles.SHARED_INDEX
              + " contains notes, and a server with logins does not use it. Remove it after the"
              + " server's restart");
    }
  }
}

// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.config;

import java.nio.file.Path;
import java.util.Optional;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.metadata.raft.MetadataServer;
import org.apache.zeppelin.conf.ZeppelinConfiguration;

/** Decides whether this Zeppelin may run without the module. A member's files are out of date. */
@TouchesZeppelin("read the settings")
public final class PlainStart {

  private PlainStart() {}

  /** Says why this Zeppelin must not run without the module, and what to do; empty if it may. */
  public static Optional<String> refusal(ZeppelinConfiguration configuration) {
    SettingReader reader = new SettingReader(configuration);
    String harm = " Without the module, it would serve outdated notes and run removed schedules. ";
    String leave =
        " To leave the cluster, follow \"Back to a plain Zeppelin\" in docs/installation.md.";
    if (!reader.installed.values.getOrDefault(Settings.ADDR.key(), "").isBlank()) {
      return Optional.of(
          "install.sh has made this server part of a cluster, but zeppelin-env.sh does not load the module."
              + harm
              + "Run install.sh again. Its line must stay at the end of zeppelin-env.sh,"
              + " also in the template of a tool that writes this file."
              + leave);
    }
    Path home = Path.of(configuration.getAbsoluteDir(".")).normalize();
    // Without its line in zeppelin-env.sh, the reader lacks the settings of install.sh.
    String installed = reader.installed.values.get(Settings.DIR.key());
    Path directory =
        installed == null ? reader.get(Settings.DIR, home) : Settings.DIR.parse(installed, home);
    if (MetadataServer.storedFormat(directory).isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        directory
            + " has the data of a member of a cluster, but "
            + (ClusterSettings.wanted(configuration)
                ? "the Java option -javaagent of the module is missing."
                : "zeppelin.cluster.addr is not set.")
            + harm
            + "Restore the setting, with install.sh if that has installed the module."
            + leave);
  }
}

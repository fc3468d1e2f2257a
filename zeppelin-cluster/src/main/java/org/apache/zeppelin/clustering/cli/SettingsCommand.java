// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.cli;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.zeppelin.clustering.cli.client.CommandException;
import org.apache.zeppelin.clustering.zeppelin.doctor.Doctor;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Shows the settings of the server on this machine, in a JVM with Zeppelin's libraries. */
@Command(
    name = "settings",
    description = {
      "Prints each setting of the server on this machine that differs from its default,"
          + " with its value and the place where it is set. Secrets are hidden.",
      "These are the values for the next start. The exit status is 1 if one is invalid or has no effect."
    })
final class SettingsCommand extends Subcommand {

  @Parameters(
      paramLabel = "ZEPPELIN_HOME",
      arity = "0..1",
      defaultValue = "${env:ZEPPELIN_HOME}",
      description = "directory of Zeppelin (default: $ZEPPELIN_HOME)")
  private Path home;

  /** Null to show the settings. */
  @Option(
      names = "--check",
      arity = "0..*",
      paramLabel = "KEY",
      description =
          "for install.sh: print only why the server would not start, or why one of these"
              + " keys would have no effect")
  private List<String> changed;

  @Override
  public Integer call() throws CommandException, IOException, InterruptedException {
    List<String> command =
        new ArrayList<>(
            List.of(Doctor.class.getName(), changed == null ? Doctor.SETTINGS : Doctor.TRIAL));
    if (changed != null) {

      command.addAll(changed);
    }
    return new ZeppelinJvm(home).run(command, "", out());
  }
}

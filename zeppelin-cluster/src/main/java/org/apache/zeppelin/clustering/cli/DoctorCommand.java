// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.cli;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.zeppelin.clustering.cli.client.CommandException;
import org.apache.zeppelin.clustering.cli.client.ExitStatus;
import org.apache.zeppelin.clustering.cli.client.Json;
import org.apache.zeppelin.clustering.files.SavedText;
import org.apache.zeppelin.clustering.zeppelin.doctor.Doctor;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Checks the installation on this machine, in a JVM with Zeppelin's libraries and settings. */
@Command(
    name = "doctor",
    description = {
      "Finds mistakes in the installation of the server on this machine, and says how to correct"
          + " them. The server need not run. Run this as the user that runs Zeppelin.",
      "Checks addresses, ports, certificates, clocks, directories, disk space, settings, Zeppelin's"
          + " release, and whether Hadoop's client works on this Java. Compares clocks only with"
          + " servers that have the same web port. Creates .zeppelin-cluster-storage in the"
          + " directory of a copy, to check that it is shared.",
      "Also lists schedules whose text other users can change. With logins and a secret or key"
          + " file, reports if confinement is off. Neither changes the exit status.",
      "To find differences between servers, use --facts on one of them and --compare on the other."
    })
final class DoctorCommand extends Subcommand {

  @Parameters(
      paramLabel = "ZEPPELIN_HOME",
      arity = "0..1",
      defaultValue = "${env:ZEPPELIN_HOME}",
      description = "directory of Zeppelin (default: $ZEPPELIN_HOME)")
  private Path home;

  @Option(
      names = "--facts",
      description = "print what must be the same on all servers, as JSON without secrets")
  private boolean facts;

  @Option(
      names = "--compare",
      paramLabel = "FILE",
      description = "output of --facts on another server; can be repeated")
  private List<Path> others = new ArrayList<>();

  @Override
  public Integer call() throws CommandException, IOException, InterruptedException {
    return new ZeppelinJvm(home)
        .run(
            List.of(Doctor.class.getName(), facts ? Doctor.FACTS : Doctor.CHECK),
            compared(),
            out());
  }

  /** Returns the facts of the other servers, one in each line. */
  private String compared() throws CommandException {
    StringBuilder lines = new StringBuilder();
    for (Path other : others) {
      try {
        Json server = Json.parse(SavedText.read(other));
        if (server.get("server").isAbsent()) {
          throw noFacts(other, "other content");
        }
        lines.append(server).append('\n');
      } catch (IOException | IllegalArgumentException e) {
        throw noFacts(other, e.toString());
      }
    }
    return lines.toString();
  }

  private static CommandException noFacts(Path file, String reason) {
    return new CommandException(
        ExitStatus.USAGE,
        "--compare "
            + file
            + ": the file has no facts of a server ("
            + reason
            + "). Create it with 'zeppelin-cluster doctor --facts' on the other server");
  }
}

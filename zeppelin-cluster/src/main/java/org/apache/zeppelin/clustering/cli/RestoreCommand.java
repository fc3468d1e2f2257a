// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.cli;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import org.apache.zeppelin.clustering.cli.client.CommandException;
import org.apache.zeppelin.clustering.cli.client.ExitStatus;
import org.apache.zeppelin.clustering.zeppelin.backup.StoppedServer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Makes a backup the data of the server on this machine. */
@Command(
    name = "restore",
    description = {
      "Verifies a backup, and copies it to the stopped server on this machine. Run this as the user"
          + " that runs Zeppelin, while all servers are stopped.",
      "Nothing is deleted. Former data move to folders named .before-restore-TIME."
    })
final class RestoreCommand implements Callable<Integer> {

  @Parameters(paramLabel = "BACKUP", arity = "0..1", description = "a backup or an export")
  private Path backup;

  @Option(names = "--empty", description = "only move the data aside; for the other servers")
  private boolean empty;

  @Option(names = "--force", description = "also restore an unfinished or damaged backup")
  private boolean force;

  @Option(
      names = "--zeppelin",
      paramLabel = "ZEPPELIN_HOME",
      defaultValue = "${env:ZEPPELIN_HOME}",
      description = "directory of Zeppelin (default: $ZEPPELIN_HOME)")
  private Path home;

  @Spec private CommandSpec spec;

  @Override
  public Integer call() throws CommandException, IOException, InterruptedException {
    if (empty == (backup != null)) {
      throw new CommandException(ExitStatus.USAGE, "Specify either BACKUP or --empty");
    }
    String main = StoppedServer.class.getName();
    List<String> command =
        empty
            ? List.of(main, StoppedServer.EMPTY)
            : List.of(
                main,
                force ? StoppedServer.FORCE : StoppedServer.RESTORE,
                backup.toAbsolutePath().normalize().toString());
    return new ZeppelinJvm(home).run(command, "", spec.commandLine().getOut());
  }
}

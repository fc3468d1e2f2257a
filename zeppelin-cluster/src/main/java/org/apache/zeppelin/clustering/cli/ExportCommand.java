// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.cli;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.apache.zeppelin.clustering.cli.client.CommandException;
import org.apache.zeppelin.clustering.zeppelin.backup.StoppedServer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Writes a backup without a running server. */
@Command(
    name = "export",
    description = {
      "Writes a backup from the directory of one stopped server, and changes nothing there.",
      "The exit status is 1 if the disk lacks data. The output names them."
    })
final class ExportCommand extends Subcommand {

  @Parameters(index = "0", paramLabel = "CLUSTER_DIR", description = "zeppelin.cluster.dir")
  private Path directory;

  @Parameters(index = "1", paramLabel = "TARGET", description = "new or empty directory")
  private Path target;

  @Option(
      names = "--zeppelin",
      paramLabel = "ZEPPELIN_HOME",
      defaultValue = "${env:ZEPPELIN_HOME}",
      description =
          "directory of Zeppelin, for its libraries and the key of the credentials (default:"
              + " $ZEPPELIN_HOME, or the parent of CLUSTER_DIR)")
  private Path home;

  @Override
  public Integer call() throws CommandException, IOException, InterruptedException {
    err().println(BackupCommand.LEFT_OUT);
    Path from = directory.toAbsolutePath().normalize();
    String to = target.toAbsolutePath().normalize().toString();
    return new ZeppelinJvm(home == null ? from.getParent() : home)
        .run(
            List.of(StoppedServer.class.getName(), StoppedServer.EXPORT, from.toString(), to),
            "",
            out());
  }
}

// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.cli;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.zeppelin.clustering.cli.client.CommandException;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.zeppelin.backup.StoppedServer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Continues a cluster from the disk of one server. */
@Command(
    name = "recover",
    description = {
      "Makes a stopped server the first member of a new cluster with its data: after the loss of a"
          + " majority, after a rollback of the disks, or for other host names. All logins and API"
          + " tokens end. Run this as the user that runs Zeppelin.",
      "Nothing is deleted. The former data stay in a folder named .before-recover-TIME. If the disk lacks data, nothing is changed, and the exit status is 1."
    })
final class RecoverCommand extends Subcommand {

  @Parameters(paramLabel = "CLUSTER_DIR", description = "zeppelin.cluster.dir")
  private Path directory;

  @Option(
      names = "--members",
      paramLabel = "HOST:PORT",
      split = ",",
      required = true,
      description = "all members, this server first; it adds the others when they start")
  private List<String> members;

  @Option(
      names = "--permissions",
      paramLabel = "FILE",
      description =
          "a notebook-authorization.json that is newer than this disk. Users lose the rights that"
              + " it does not give them. Notes that it lacks are left to their owners")
  private Path permissions;

  @Option(names = "--force", description = "also use a disk that lacks data; the output names them")
  private boolean force;

  @Option(
      names = "--zeppelin",
      paramLabel = "ZEPPELIN_HOME",
      defaultValue = "${env:ZEPPELIN_HOME}",
      description =
          "directory of Zeppelin, for its libraries (default: $ZEPPELIN_HOME, or the parent of"
              + " CLUSTER_DIR)")
  private Path home;

  @Override
  public Integer call() throws CommandException, IOException, InterruptedException {
    Path from = directory.toAbsolutePath().normalize();
    List<String> command =
        new ArrayList<>(
            List.of(
                StoppedServer.class.getName(),
                StoppedServer.RECOVER,
                from.toString(),
                String.valueOf(force),
                permissions == null ? "" : permissions.toAbsolutePath().toString()));
    command.addAll(Settings.ADDR.parse(String.join(",", members), from));
    return new ZeppelinJvm(home == null ? from.getParent() : home).run(command, "", out());
  }
}

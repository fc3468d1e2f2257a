// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.cli;

import java.nio.file.Path;
import org.apache.zeppelin.clustering.cli.client.ClusterClient;
import org.apache.zeppelin.clustering.cli.client.CommandException;
import org.apache.zeppelin.clustering.cli.client.ExitStatus;
import org.apache.zeppelin.clustering.cli.client.Json;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** A command that changes one member of the cluster with a single request. */
abstract class ServerCommand extends ClusterCommand {

  @Parameters(paramLabel = "SERVER", description = "host:port, or only the host")
  private String server;

  @Override
  final int run(ClusterClient client) throws CommandException, InterruptedException {
    change(client, serverId(client, server));
    return ExitStatus.OK;
  }

  abstract void change(ClusterClient client, String id)
      throws CommandException, InterruptedException;

  /** Cancels the drain of a server. */
  @Command(name = "undrain", description = "Cancels 'drain': the server accepts work again.")
  static final class Undrain extends ClusterCommand {

    @Parameters(paramLabel = "SERVER", arity = "0..1", description = "host:port, or only the host")
    private String server;

    @Option(
        names = "--local",
        paramLabel = "ZEPPELIN_HOME",
        description =
            "instead of SERVER and --url: the server on this machine. This needs no login; run it as Zeppelin's user")
    private Path home;

    @Override
    int run(ClusterClient client) throws CommandException, InterruptedException {
      if ((server == null) == (home == null)) {
        throw new CommandException(ExitStatus.USAGE, "Give either SERVER or --local ZEPPELIN_HOME");
      }
      if (home == null) {
        undrain(client, serverId(client, server));
      } else {
        try (LocalConnection local = LocalConnection.open(new ZeppelinJvm(home))) {
          undrain(local.administering(client), local.id());
        }
      }
      return ExitStatus.OK;
    }

    private void undrain(ClusterClient client, String id)
        throws CommandException, InterruptedException {
      client.delete("servers/" + ClusterClient.encode(id) + "/drain");
      say(id + " accepts work again.");
    }
  }

  /** Removes a server from the cluster. */
  @Command(
      name = "remove",
      description = {
        "Removes a server from the cluster.",
        "The server must be drained and empty, or down."
      })
  static final class Remove extends ServerCommand {

    @Override
    void change(ClusterClient client, String id) throws CommandException, InterruptedException {
      client.delete("servers/" + ClusterClient.encode(id));
      say(id + " is no longer a member of the cluster.");
    }
  }

  /** Makes a server the leader. */
  @Command(name = "lead", description = "Makes a server the leader.")
  static final class Lead extends ServerCommand {

    @Override
    void change(ClusterClient client, String id) throws CommandException, InterruptedException {
      client.post("leader", Json.object("server", id));
      say(id + " is the leader.");
    }
  }
}

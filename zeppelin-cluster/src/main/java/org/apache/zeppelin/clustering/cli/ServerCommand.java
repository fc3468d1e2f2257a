// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.cli;

import org.apache.zeppelin.clustering.cli.client.ClusterClient;
import org.apache.zeppelin.clustering.cli.client.CommandException;
import org.apache.zeppelin.clustering.cli.client.ExitStatus;
import org.apache.zeppelin.clustering.cli.client.Json;
import picocli.CommandLine.Command;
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
  static final class Undrain extends ServerCommand {

    @Override
    void change(ClusterClient client, String id) throws CommandException, InterruptedException {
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

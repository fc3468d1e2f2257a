// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.cli;

import org.apache.zeppelin.clustering.cli.client.ClusterClient;
import org.apache.zeppelin.clustering.cli.client.CommandException;
import org.apache.zeppelin.clustering.cli.client.ExitStatus;
import org.apache.zeppelin.clustering.cli.client.Json;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** A command that changes one interpreter process. */
abstract class ProcessCommand extends ClusterCommand {

  @Parameters(
      index = "0",
      paramLabel = "PROCESS",
      description = "name in the first column of 'processes'")
  private String process;

  /** The name of the command is that of the action in the REST API. */
  @Override
  final int run(ClusterClient client) throws CommandException, InterruptedException {
    String path = ClusterClient.named("processes", process, "/" + spec.name());
    say(client.post(path, request(client)).message() + ".");
    return ExitStatus.OK;
  }

  Json request(ClusterClient client) throws CommandException, InterruptedException {
    return Json.empty();
  }

  /** Stops an interpreter process. */
  @Command(
      name = "stop",
      description =
          "Stops an interpreter process, on whatever server it runs. Its variables are lost.")
  static final class Stop extends ProcessCommand {}

  /** Restarts an interpreter process. */
  @Command(
      name = "restart",
      description = "Stops an interpreter process and starts a new one. Its variables are lost.")
  static final class Restart extends ProcessCommand {}

  /** Starts the idle time of an interpreter process again. */
  @Command(
      name = "keep",
      description =
          "Starts the idle time of an interpreter process again. Users may keep their own.")
  static final class Keep extends ProcessCommand {}

  /** Gives an interpreter process another manager. */
  @Command(name = "move", description = "Lets another server manage an interpreter process.")
  static final class Move extends ProcessCommand {

    @Parameters(index = "1", paramLabel = "SERVER", description = "host:port, or only the host")
    private String server;

    @Override
    Json request(ClusterClient client) throws CommandException, InterruptedException {
      return Json.object("server", serverId(client, server));
    }
  }
}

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
  String process;

  final String path(String action) {
    return "processes/" + ClusterClient.encode(process) + "/" + action;
  }

  /** Stops an interpreter process. */
  @Command(
      name = "stop",
      description =
          "Stops an interpreter process, on whatever server it runs. Its variables are lost.")
  static final class Stop extends ProcessCommand {

    @Override
    int run(ClusterClient client) throws CommandException, InterruptedException {
      say(client.post(path("stop"), Json.empty()), process + " is stopped.");
      return ExitStatus.OK;
    }
  }

  /** Restarts an interpreter process. */
  @Command(
      name = "restart",
      description = "Stops an interpreter process and starts a new one. Its variables are lost.")
  static final class Restart extends ProcessCommand {

    @Override
    int run(ClusterClient client) throws CommandException, InterruptedException {
      say(client.post(path("restart"), Json.empty()), process + " is restarted.");
      return ExitStatus.OK;
    }
  }

  /** Starts the idle time of an interpreter process again. */
  @Command(
      name = "keep",
      description =
          "Starts the idle time of an interpreter process again. Users may keep their own.")
  static final class Keep extends ProcessCommand {

    @Override
    int run(ClusterClient client) throws CommandException, InterruptedException {
      say(client.post(path("keep"), Json.empty()), process + " is kept.");
      return ExitStatus.OK;
    }
  }

  /** Gives an interpreter process another manager. */
  @Command(name = "move", description = "Lets another server manage an interpreter process.")
  static final class Move extends ProcessCommand {

    @Parameters(index = "1", paramLabel = "SERVER", description = "host:port, or only the host")
    private String server;

    @Override
    int run(ClusterClient client) throws CommandException, InterruptedException {
      String id = serverId(client, server);
      say(client.post(path("move"), Json.object("server", id)), id + " manages " + process + ".");
      return ExitStatus.OK;
    }
  }
}

// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.cli;

import org.apache.zeppelin.clustering.cli.client.ClusterClient;
import org.apache.zeppelin.clustering.cli.client.CommandException;
import org.apache.zeppelin.clustering.cli.client.ExitStatus;
import org.apache.zeppelin.clustering.cli.client.Json;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Starts the idle time of an interpreter process again. */
@Command(
    name = "keep",
    description = "Starts the idle time of an interpreter process again. Users may keep their own.")
final class KeepCommand extends ClusterCommand {

  @Parameters(paramLabel = "PROCESS", description = "name in the first column of 'processes'")
  private String process;

  @Override
  int run(ClusterClient client) throws CommandException, InterruptedException {
    say(
        client.post("processes/" + ClusterClient.encode(process) + "/keep", Json.empty()),
        process + " is kept.");
    return ExitStatus.OK;
  }
}

// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.cli;

import org.apache.zeppelin.clustering.cli.client.ClusterClient;
import org.apache.zeppelin.clustering.cli.client.CommandException;
import org.apache.zeppelin.clustering.cli.client.ExitStatus;
import picocli.CommandLine.Command;

/** Lets a restored cluster act outside itself. */
@Command(
    name = "end-rehearsal",
    description = "Starts the schedules, webhook, mirror and copy after 'restore --rehearsal'.")
final class EndRehearsalCommand extends ClusterCommand {

  @Override
  int run(ClusterClient client) throws CommandException, InterruptedException {
    say(client.delete("rehearsal"), "The rehearsal has ended.");
    return ExitStatus.OK;
  }
}

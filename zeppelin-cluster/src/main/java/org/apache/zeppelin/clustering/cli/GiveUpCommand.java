// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.cli;

import java.util.List;
import org.apache.zeppelin.clustering.cli.client.ClusterClient;
import org.apache.zeppelin.clustering.cli.client.CommandException;
import org.apache.zeppelin.clustering.cli.client.ExitStatus;
import org.apache.zeppelin.clustering.cli.client.Json;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Lets a change to own storage go on without notes that cannot be read. */
@Command(
    name = "give-up",
    description = {
      "Lets the change from a shared storage complete without a note.",
      "'status' names the notes for which it waits. No file is deleted."
    })
final class GiveUpCommand extends ClusterCommand {

  @Parameters(paramLabel = "NOTE", arity = "1..*", description = "path or id of a note")
  private List<String> notes;

  @Override
  int run(ClusterClient client) throws CommandException, InterruptedException {
    for (String note : notes) {
      say(client.post("give-up", Json.object("note", note)), "Done.");
    }
    return ExitStatus.OK;
  }
}

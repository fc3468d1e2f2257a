// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.cli;

import java.util.List;
import org.apache.zeppelin.clustering.cli.client.ClusterClient;
import org.apache.zeppelin.clustering.cli.client.CommandException;
import org.apache.zeppelin.clustering.cli.client.ExitStatus;
import org.apache.zeppelin.clustering.cli.client.Json;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Shows and deletes the earlier states of a note. */
@Command(
    name = "history",
    description = {
      "Lists or deletes the automatic versions and the revisions of a note.",
      "To look at one or to go back to it, use the list of revisions in Zeppelin."
    })
final class HistoryCommand extends ClusterCommand {
  @Parameters(paramLabel = "NOTE", description = "id or path of a note")
  private String note;

  @Option(
      names = "--purge",
      paramLabel = "VERSION|all|lost",
      description =
          "delete one version for good, all versions and all named revisions, or those that"
              + " no disk has any more")
  private String purged;

  @Option(names = "--json", description = "print JSON, in the format of GET /api/cluster/history")
  private boolean json;

  @Override
  void prepare(ConnectionOptions options) throws CommandException {
    if (note.isBlank()) {
      throw new CommandException(ExitStatus.USAGE, "Give NOTE: the id or the path of a note");
    }
    if (purged != null && (json || !purged.matches("\\w+"))) {
      throw new CommandException(
          ExitStatus.USAGE,
          "Give --purge with the id of a version, 'all' or 'lost', and without --json");
    }
  }

  @Override
  int run(ClusterClient client) throws CommandException, InterruptedException {
    String path = "history/" + ClusterClient.encode(RunsCommand.noteId(client, note));
    if (purged != null) {
      say(client.delete(path + "/" + purged), "Deleted.");
      return ExitStatus.OK;
    }
    Json history = client.get(path).body();
    List<Json> versions = history.get("versions").items();
    if (json || versions.isEmpty()) {
      say(json ? history.toString() : "The note has no versions.");
      return ExitStatus.OK;
    }
    Table table = new Table("VERSION", "TIME", "KIND", "MESSAGE");
    for (Json each : versions) {
      table.add(
          each.get("id").text(),
          RunsCommand.time(each.get("time")),
          each.get("automatic").isTrue() ? "automatic" : "named",
          each.get("message").text());
    }
    out().print(table);
    return ExitStatus.OK;
  }
}

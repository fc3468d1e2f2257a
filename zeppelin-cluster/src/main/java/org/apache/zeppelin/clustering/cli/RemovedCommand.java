// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.cli;

import java.time.Duration;
import java.util.Objects;
import java.util.stream.Stream;
import org.apache.zeppelin.clustering.cli.client.ClusterClient;
import org.apache.zeppelin.clustering.cli.client.CommandException;
import org.apache.zeppelin.clustering.cli.client.ExitStatus;
import org.apache.zeppelin.clustering.cli.client.Json;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Shows the notes that have left the trash, and brings them back. */
@Command(
    name = "removed",
    description = "Lists your removed notes, brings them back, or deletes one for good.")
final class RemovedCommand extends ClusterCommand {
  private static final Duration FOLDER_TIMEOUT = Duration.ofHours(6);

  @Option(
      names = "--restore",
      paramLabel = "ID",
      description = "bring the note back, with its permissions and history, without its schedule")
  private String restored;

  @Option(
      names = "--restore-folder",
      paramLabel = "PATH",
      description = "the same for all your removed notes below this folder; / for all")
  private String folder;

  @Option(names = "--purge", paramLabel = "ID", description = "delete the note for good")
  private String purged;

  @Option(names = "--json", description = "print JSON, in the format of GET /api/cluster/removed")
  private boolean json;

  @Override
  void prepare(ConnectionOptions options) throws CommandException {
    String id = restored == null ? purged : restored;
    if (Stream.of(restored, folder, purged).filter(Objects::nonNull).count() > (json ? 0 : 1)) {
      throw new CommandException(
          ExitStatus.USAGE, "Give only one of --restore, --restore-folder, --purge and --json");
    }
    if (id != null && !id.matches("[\\w-][\\w.-]*")) {
      throw new CommandException(
          ExitStatus.USAGE, "Give the id of a note: 'zeppelin-cluster removed' lists them");
    }
  }

  @Override
  int run(ClusterClient client) throws CommandException, InterruptedException {
    if (restored != null) {
      say(client.post("removed/" + restored + "/restore", Json.empty()), "The note is back.");
    } else if (folder != null) {
      // Finds a server that answers.
      client.get("removed?limit=1");
      Json request = Json.object("folder", folder);
      say(client.postToFirst("removed/restore", request, FOLDER_TIMEOUT), "The notes are back.");
    } else if (purged != null) {
      say(client.delete("removed/" + purged), "Deleted.");
    } else {
      list(client.get("removed").body());
    }
    return ExitStatus.OK;
  }

  private void list(Json removed) {
    if (json || removed.get("notes").items().isEmpty()) {
      say(json ? removed.toString() : "You own no removed notes.");
      return;
    }
    Table table = new Table("ID", "REMOVED", "EXPIRES", "PATH");
    for (Json note : removed.get("notes").items()) {
      table.add(
          note.get("id").text(),
          RunsCommand.time(note.get("removed")),
          RunsCommand.time(note.get("expires")),
          note.get("path").text());
    }
    out().print(table);
  }
}

// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.cli;

import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import org.apache.zeppelin.clustering.cli.client.ClusterClient;
import org.apache.zeppelin.clustering.cli.client.CommandException;
import org.apache.zeppelin.clustering.cli.client.ExitStatus;
import org.apache.zeppelin.clustering.cli.client.Json;
import org.apache.zeppelin.clustering.words.Words;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Shows what happened in the cluster. */
@Command(name = "events", description = "Shows what happened in the cluster, the newest last.")
final class EventsCommand extends DiagnosisCommand {

  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss").withZone(ZoneId.systemDefault());

  @Option(
      names = "--after",
      paramLabel = "ID",
      defaultValue = "0",
      description = "only events after this one; --json shows the ids")
  private long after;

  @Option(
      names = {"-f", "--follow"},
      description = "keep showing new events")
  private boolean follow;

  @Option(names = "--json", description = "print each event as JSON on a line")
  private boolean json;

  @Override
  int show(ClusterClient client) throws CommandException, InterruptedException {
    printNew(client);
    while (follow && poll()) {
      printNew(client);
    }
    return ExitStatus.OK;
  }

  private void printNew(ClusterClient client) throws CommandException, InterruptedException {
    List<Json> events = client.get("events?after=" + after).body().items();
    for (Json event : events) {
      out().println(json ? event.toString() : line(event));
      after = event.get("id").number();
    }
    out().flush();
  }

  private static String line(Json event) {
    return event.get("time").time().map(TIME::format).orElse("")
        + "  "
        + Words.printable(event.get("text").text());
  }
}

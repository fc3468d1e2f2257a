// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.cli;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.apache.zeppelin.clustering.cli.client.Json;
import org.apache.zeppelin.clustering.words.Words;
import picocli.CommandLine.Command;

/** Lists the servers. */
@Command(name = "servers", description = "Lists the servers with their load.")
final class ServersCommand extends ReadCommand {

  @Override
  Json part(Json status) {
    return status.get("servers");
  }

  @Override
  String text(Json servers, Instant now) {
    return table(servers.items(), now).toString();
  }

  static Table table(List<Json> servers, Instant now) {
    Table table =
        new Table(
            "SERVER",
            "ROLE",
            "STATE",
            "CPU",
            "MEMORY",
            "FREE DISK",
            "NOTES",
            "PROCESSES",
            "RELEASE");
    for (Json server : servers) {
      table.add(
          server.get("id").text(),
          server.get("leader").isTrue() ? "leader" : server.get("role").text(),
          state(server, now),
          percent(server.get("cpuUsed"), server.get("cpuCapacity")),
          percent(server.get("memoryUsed"), server.get("memoryCapacity")),
          server.get("diskFree").isAbsent() ? "" : Words.size(server.get("diskFree").number()),
          server.get("noteCount").text(),
          server.get("processes").text(),
          server.get("release").text());
    }
    return table;
  }

  private static String state(Json server, Instant now) {
    switch (server.get("state").text()) {
      case "ONLINE":
        return "up" + server.get("startTime").time().map(t -> span(t, now)).orElse("");
      case "DRAINING":
        return new Remaining(server).text();
      case "OFFLINE":
        return "does not answer"
            + server.get("since").time().map(t -> ", last" + span(t, now) + " ago").orElse("");
      default:
        return server.get("state").text();
    }
  }

  private static String span(Instant since, Instant now) {
    return " " + Words.time(Duration.between(since, now));
  }

  private static String percent(Json used, Json capacity) {
    return capacity.number() == 0 ? "" : 100 * used.number() / capacity.number() + " %";
  }
}

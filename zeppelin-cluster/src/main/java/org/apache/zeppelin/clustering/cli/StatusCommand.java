// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.cli;

import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.cli.client.ExitStatus;
import org.apache.zeppelin.clustering.cli.client.Json;
import org.apache.zeppelin.clustering.words.Words;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.Help.Ansi.Style;

/** Shows whether the cluster works, and what to do if not. */
@Command(
    name = "status",
    description = {
      "Shows whether the cluster works, what to do if not, and its servers.",
      "The exit status is 1 if there is a problem, so that scripts can use the command as a check."
    })
final class StatusCommand extends ReadCommand {

  private static final Set<String> PROBLEMS = Set.of("warning", "error");

  @Override
  Json part(Json status) {
    return status;
  }

  @Override
  int exitStatus(Json status) {
    // A planned restart is only a notice, but a script must not stop the next server meanwhile.
    return status.get("health").items().stream()
                .anyMatch(each -> PROBLEMS.contains(each.get("level").text()))
            || status.get("servers").items().stream()
                .anyMatch(each -> each.get("state").text().equals("OFFLINE"))
        ? ExitStatus.PROBLEM
        : ExitStatus.OK;
  }

  @Override
  String text(Json status, Instant now) {
    StringBuilder text = new StringBuilder();
    for (Json statement : status.get("health").items()) {
      line(text, coloured(statement));
      if (!statement.get("effect").isAbsent()) {
        line(text, Words.printable(statement.get("effect").text()));
      }
      int number = 1;
      for (Json step : statement.get("steps").items()) {
        line(text, "  " + number++ + ". " + Words.printable(step.text()));
      }
    }
    if (!status.get("majority").isTrue()) {
      String since = status.get("asOf").time().map(t -> " since " + Words.ago(t, now)).orElse("");
      line(text, "No majority" + since + ": what follows may be outdated.");
    }
    if (!status.get("notice").isAbsent()) {
      String notice = Words.printable(status.get("notice").get("text").text());
      line(text, "Notice to the users: " + notice);
    }
    List<Json> servers = status.get("servers").items();
    if (!servers.isEmpty()) {
      line(text, "");
      Table table = ServersCommand.table(servers, now);
      Json history = status.get("history");
      if (!history.isAbsent()) {
        table.addColumn(
            "HISTORY",
            Words.size(
                history.get("versionBytes").number() + history.get("removedBytes").number()));
      }
      text.append(table);
    }

    list(
        text,
        status,
        "Processes that are not confined: ",
        each -> !each.get("confined").isAbsent() && !each.get("confined").isTrue());
    list(
        text,
        status,
        "Processes without the small jar, such as those from before an upgrade (restart them when convenient): ",
        each -> each.get("lacksJar").isTrue());
    for (Json start : status.get("waiting").items()) {
      line(text, "");
      text.append(waiting(start, now));
    }
    return text.toString();
  }

  private static void list(StringBuilder text, Json status, String title, Predicate<Json> listed) {
    String groups =
        status.get("processes").items().stream()
            .filter(listed)
            .map(each -> Words.printable(each.get("interpreterGroupId").text()))
            .collect(Collectors.joining(", "));
    if (!groups.isEmpty()) {
      line(text, "");
      line(text, title + groups);
    }
  }

  private static String coloured(Json statement) {
    String title = Words.printable(statement.get("title").text());
    if (!Ansi.AUTO.enabled()) {
      return title;
    }
    Style[] styles = {Style.bold, colour(statement.get("level").text())};
    return Style.on(styles) + title + Style.off(styles);
  }

  private static Style colour(String level) {
    switch (level) {
      case "error":
        return Style.fg_red;
      case "warning":
        return Style.fg_yellow;
      case "ok":
        return Style.fg_green;
      default:
        return Style.fg_blue;
    }
  }

  /** An interpreter process that no server can start at present. */
  private static String waiting(Json start, Instant now) {
    StringBuilder text = new StringBuilder();
    String since =
        start.get("since").time().map(t -> ", requested " + Words.ago(t, now)).orElse("");
    line(
        text,
        Words.printable(start.get("setting").text() + " of " + start.get("user").text())
            + " waits for a server"
            + since
            + ":");
    for (Json obstacle : start.get("obstacles").items()) {
      line(
          text,
          "  "
              + Words.printable(
                  obstacle.get("server").text() + ": " + obstacle.get("reason").text()));
    }
    return text.toString();
  }

  private static void line(StringBuilder text, String line) {
    text.append(line).append(System.lineSeparator());
  }
}

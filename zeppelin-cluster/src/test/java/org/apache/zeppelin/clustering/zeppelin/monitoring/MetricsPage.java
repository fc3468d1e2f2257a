// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.monitoring;

import static org.junit.Assert.assertFalse;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Writes the tables of docs/metrics.md. */
final class MetricsPage {

  private MetricsPage() {}

  /**
   * @param rules the text of alerts.yml, with an empty line between two alerts. The comment above
   *     an alert says when it fires.
   */
  static String alerts(String rules) {
    StringBuilder table = new StringBuilder("\n## Alerts\n\n");
    table.append("| alert | severity | fires when | for | what to do |\n|---|---|---|---|---|\n");
    for (String rule : rules.split("\n\n")) {
      String name = values(rule, "- alert:");
      if (!name.isEmpty()) {
        String when = values(rule, "#");
        String advice = values(rule, "description:");
        assertFalse(
            name + " needs a comment and a description", when.isEmpty() || advice.isEmpty());
        table.append(
            row("`" + name + "`", values(rule, "severity:"), when, values(rule, "for:"), advice));
      }
    }
    return table.toString();
  }

  /**
   * @param scrape an answer of /metrics
   */
  static String metrics(String scrape) {
    Set<String> rows = new TreeSet<>();
    for (MatchResult type : find("(?m)^# TYPE (zeppelin_cluster_\\w+) (\\w+)$", scrape)) {
      String name = type.group(1);
      // Micrometer adds the longest duration of the last minutes to each timer.
      if (!name.endsWith("_seconds_max")) {
        String meaning = values(scrape, "# HELP " + name);
        rows.add(row("`" + name + "`", type.group(2), meaning, labels(scrape, name)));
      }
    }
    return "\n## Metrics\n\n| metric | type | meaning | labels |\n|---|---|---|---|\n"
        + String.join("", rows);
  }

  private static String labels(String scrape, String metric) {
    Map<String, Set<String>> labels = new TreeMap<>();
    for (MatchResult series : find("(?m)^" + metric + "\\{(.*)}", scrape)) {
      for (MatchResult label : find("(\\w+)=\"([^\"]*)\"", series.group(1))) {
        labels.computeIfAbsent(label.group(1), any -> new TreeSet<>()).add(label.group(2));
      }
    }
    List<String> texts = new ArrayList<>();
    labels.forEach((name, values) -> texts.add("`" + name + "`: " + String.join(", ", values)));
    return String.join("; ", texts);
  }

  /** Joins the rests of all lines that begin with the key. */
  private static String values(String text, String key) {
    return find("(?m)^ *" + key + " (.+)$", text).stream()
        .map(line -> line.group(1))
        .collect(Collectors.joining(" "));
  }

  private static List<MatchResult> find(String pattern, String text) {
    return Pattern.compile(pattern).matcher(text).results().collect(Collectors.toList());
  }

  private static String row(String... cells) {
    return "| " + String.join(" | ", cells) + " |\n";
  }
}

// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.cli;

import java.io.PrintWriter;
import java.util.List;
import org.apache.zeppelin.clustering.cli.client.Json;
import org.apache.zeppelin.clustering.words.Words;

/** Shows what {@code import} and {@code restore --only} do to a note. */
final class PlanLines {
  private PlanLines() {}

  /** Prints the plan in a server's answer, if it changes something, and the warnings. */
  static void print(Json answer, PrintWriter to) {
    Json plan = answer.get("plan");
    if (!plan.isAbsent() && answer.get("result").text().matches("added|updated")) {
      for (String part : List.of("text", "path", "permissions", "schedule", "revisions")) {
        to.println(Words.printable("  " + part + ": " + plan.get(part).text()));
      }
    }
    for (Json warning : answer.get("warnings").items()) {
      to.println(Words.printable("  Warning: " + warning.text() + "."));
    }
    to.flush();
  }
}

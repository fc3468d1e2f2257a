// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.cli;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.cli.client.Json;
import org.apache.zeppelin.clustering.words.Words;

/** The work that a drained server still has. Immutable. */
final class Remaining {

  private final boolean known;
  private final long notes;
  private final long processes;
  private final long runs;
  private final String awaited;
  private final String verdict;
  private final String reason;

  /**
   * @param server an element of {@code GET servers}
   */
  Remaining(Json server) {
    Json left = server.get("left");
    this.known = !left.isAbsent();
    this.verdict = server.get("stop").get("verdict").text();
    this.reason = Words.printable(server.get("stop").get("reason").text());
    this.notes = left.get("notes").number();
    this.processes = left.get("processes").number();
    this.runs = left.get("runs").number();
    this.awaited =
        left.get("awaited").items().stream().map(Json::text).collect(Collectors.joining(", "));
  }

  /** True if the server can be stopped. One that does not answer has no verdict. */
  boolean canStop() {
    return nothing() && Set.of("safe", "careful", "").contains(verdict);
  }

  /** True if the server is empty, and no wait makes its stop safe. */
  boolean mustStay() {
    return nothing() && verdict.equals("unsafe");
  }

  /** Why the stop is not safe, as a clause; empty if it is. */
  String reason() {
    return reason;
  }

  private boolean nothing() {
    return known && notes == 0 && processes == 0 && runs == 0;
  }

  String text() {
    if (canStop()) {
      return "drained, can be stopped" + (reason.isEmpty() ? "" : ", but " + reason);
    }
    if (nothing()) {
      return "drained, do not stop it: " + reason;
    }
    List<String> parts = new ArrayList<>();
    if (notes > 0) {
      parts.add(Words.count(notes, "note"));
    }
    if (processes > 0) {
      parts.add(Words.count(processes, "process"));
    }
    if (runs > 0) {
      parts.add(Words.count(runs, "run"));
    }
    return "draining"
        + (parts.isEmpty() ? "" : ", " + String.join(", ", parts) + " left")
        + (awaited.isEmpty() ? "" : "; waiting for " + Words.printable(awaited));
  }
}

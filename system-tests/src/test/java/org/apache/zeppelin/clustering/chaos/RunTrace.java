// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.chaos;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Compares what the paragraphs of a note have done after one request to run it with the history of
 * the cluster. Each paragraph writes one line when it begins, and one when it ends. Pure functions.
 */
final class RunTrace {

  static final String ONCE = "a run executes each paragraph at most once";
  static final String ORDER = "a run executes its paragraphs in order";
  static final String RECORDED = "the history has one run for each request that took effect";
  static final String ENDS = "every run of a whole note ends";
  static final String TRUE = "the history has the true outcome of a run";
  static final String EXPLAINED = "a run of a whole note fails only because of a fault";

  private RunTrace() {}

  /** A run as the cluster reports it. Times are those of {@link System#nanoTime}. */
  static final class Recorded {
    final String outcome;

    /** The number of paragraphs that have succeeded. */
    final int done;

    final boolean continued;
    final long end;
    final String error;

    Recorded(String outcome, int done, boolean continued, long end, String error) {
      this.outcome = outcome;
      this.done = done;
      this.continued = continued;
      this.end = end;
      this.error = error;
    }

    boolean hasEnded() {
      return !outcome.equals("running");
    }

    boolean succeeded() {
      return outcome.equals("succeeded");
    }

    @Override
    public String toString() {
      return (outcome + " after " + done + " paragraphs " + error).strip();
    }
  }

  /** The lines of the first paragraphs in an undisturbed run. */
  static List<String> lines(int paragraphs) {
    List<String> lines = new ArrayList<>();
    for (int paragraph = 1; paragraph <= paragraphs; paragraph++) {
      lines.addAll(List.of("begin " + paragraph, "end " + paragraph));
    }
    return lines;
  }

  /**
   * Returns a description for each violated guarantee.
   *
   * @param accepted true if a server has answered that the run has started
   * @param lines what the paragraphs have written
   * @param explained tests whether a fault explains why a run has not succeeded
   */
  static Map<String, String> check(
      int paragraphs,
      boolean accepted,
      List<String> lines,
      List<Recorded> history,
      Predicate<Recorded> explained) {
    List<String> violated = new ArrayList<>();
    List<String> all = lines(paragraphs);
    if (new HashSet<>(lines).size() < lines.size()) {
      violated.add(ONCE);
    } else if (lines.size() > all.size() || !lines.equals(all.subList(0, lines.size()))) {
      violated.add(ORDER);
    }
    if (history.size() > 1 || (history.isEmpty() && (accepted || !lines.isEmpty()))) {
      violated.add(RECORDED);
    }
    for (Recorded run : history) {
      if (!run.hasEnded()) {
        violated.add(ENDS);
      } else if (!isTrue(paragraphs, lines, run)) {
        violated.add(TRUE);
      } else if (!run.succeeded() && !explained.test(run)) {
        violated.add(EXPLAINED);
      }
    }
    Map<String, String> found = new TreeMap<>();
    violated.forEach(promise -> found.put(promise, "wrote " + lines + ", recorded as " + history));
    return found;
  }

  /**
   * The paragraph at which a run has failed may have run, even to its end; no later one has. No
   * client cancels a run.
   */
  private static boolean isTrue(int paragraphs, List<String> lines, Recorded run) {
    boolean started = !List.of("skipped", "missed").contains(run.outcome);
    return !run.outcome.equals("cancelled")
        && run.succeeded() == (run.done == paragraphs)
        && lines.containsAll(lines(run.done))
        && lines(started ? run.done + 1 : 0).containsAll(lines);
  }
}

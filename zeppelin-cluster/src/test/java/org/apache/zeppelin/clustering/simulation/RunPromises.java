// SPDX-License-Identifier: Apache-2.0

package org.apache.zeppelin.clustering.simulation;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.apache.zeppelin.clustering.runs.LocalRun.Arrival;
import org.apache.zeppelin.clustering.runs.Run;
import org.apache.zeppelin.clustering.runs.Runs;
import org.apache.zeppelin.clustering.simulation.schedule.Scheduler;
import org.apache.zeppelin.clustering.simulation.schedule.Trace;

/**
 * Plays the interpreter process, which outlives all servers, and checks the runs of whole notes:
 * each paragraph runs at most once and in order, and every run ends with a true outcome.
 */
final class RunPromises {
  static final List<String> PARAGRAPHS = List.of("p0", "p1", "p2", "p3");
  static final String ERROR = "error of the paragraph";

  /** The third paragraph of this note fails. */
  private static final String FAILING_NOTE = "a2";

  private static final int LONGEST_NANOS = (int) TimeUnit.MILLISECONDS.toNanos(1_500);

  private final Scheduler scheduler = Scheduler.current();

  /** How many paragraphs the process has received, by run. */
  private final Map<String, Integer> received = new HashMap<>();

  /** Like Zeppelin's process, this one keeps only the last job of each paragraph. */
  private final Map<String, Job> jobs = new HashMap<>();

  private final Map<String, Arrival> arrivals = new HashMap<>();
  private int marks;

  private final Map<String, String> acknowledged = new TreeMap<>();
  private final Set<String> cancelled = new HashSet<>();
  private final Set<String> continued = new HashSet<>();
  private final Set<String> ended = new HashSet<>();

  /** One execution of a paragraph in the process. */
  static final class Job {
    final String runId;
    final long endNanos;
    final boolean fails;

    private Job(String runId, long endNanos, boolean fails) {
      this.runId = runId;
      this.endNanos = endNanos;
      this.fails = fails;
    }
  }

  String newMark() {
    return String.valueOf(++marks);
  }

  /** False if another server has asked about the mark first. */
  boolean accepts(String mark) {
    return mark.isEmpty() || arrivals.putIfAbsent(mark, Arrival.ARRIVED) == null;
  }

  Arrival arrival(String mark) {
    return arrivals.computeIfAbsent(mark, any -> Arrival.NEVER);
  }

  Job receive(Run run, String paragraph) {
    int before = received.merge(run.id(), 1, Integer::sum) - 1;
    int index = PARAGRAPHS.indexOf(paragraph);
    Trace.say("process receives " + paragraph + " of " + run);
    if (index != before) {
      scheduler.broken(
          "Paragraph " + paragraph + (index < before ? " runs twice: " : " is early: ") + run);
    }
    long nanos = scheduler.random(1 + scheduler.random(LONGEST_NANOS));
    Job job = new Job(run.id(), scheduler.nowNanos() + nanos, fails(run, index));
    jobs.put(run.noteId() + paragraph, job);
    return job;
  }

  private static boolean fails(Run run, int index) {
    return run.noteId().equals(FAILING_NOTE) && index == 2;
  }

  Optional<Job> last(Run run, String paragraph) {
    return Optional.ofNullable(jobs.get(run.noteId() + paragraph));
  }

  void started(String noteId, String runId) {
    acknowledged.put(runId, noteId);
  }

  void cancelling(String runId) {
    cancelled.add(runId);
  }

  void continued(String runId) {
    continued.add(runId);
  }

  /** The listener of all servers. */
  void ended(Run run) {
    if (!ended.add(run.id())) {
      scheduler.broken("Two servers report the end: " + run);
    }
    check(run);
  }

  private void check(Run run) {
    int count = received.getOrDefault(run.id(), 0);
    boolean failed = count > 2 && fails(run, 2);
    boolean fits;
    if (run.outcome() == Run.Outcome.SUCCEEDED) {
      fits = count == PARAGRAPHS.size() && !failed;
    } else if (run.outcome() == Run.Outcome.CANCELLED) {
      fits = cancelled.contains(run.id());
    } else if (run.error().equals(ERROR)) {
      fits = failed && count == 3 && run.failedParagraph().equals("p2");
    } else {
      fits = continued.contains(run.id()) || run.error().contains("did not take over");
    }
    if (!fits || count < run.position()) {
      scheduler.broken("Untrue outcome after " + count + " paragraphs: " + run + " " + run.error());
    }
  }

  /** True if all runs have ended, as this server sees them. Checks their outcomes. */
  boolean allEnded(Runs runs) {
    if (!runs.running().isEmpty()) {
      return false;
    }
    Set<String> missing = new HashSet<>(acknowledged.keySet());
    for (String noteId : runs.notesWithHistory()) {
      for (Run run : runs.history(noteId)) {
        check(run);
        missing.remove(run.id());
      }
    }
    return missing.isEmpty();
  }
}

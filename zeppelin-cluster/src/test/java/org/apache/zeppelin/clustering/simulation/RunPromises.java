// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.simulation;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.apache.zeppelin.clustering.effects.Batch;
import org.apache.zeppelin.clustering.effects.Effect;
import org.apache.zeppelin.clustering.effects.EffectRules;
import org.apache.zeppelin.clustering.runs.Run;
import org.apache.zeppelin.clustering.runs.Runs;
import org.apache.zeppelin.clustering.runs.report.RunJson;
import org.apache.zeppelin.clustering.simulation.schedule.Scheduler;
import org.apache.zeppelin.clustering.simulation.schedule.Trace;

/**
 * Plays the interpreter process, which outlives all servers, and lets {@link EffectRules} judge the
 * runs of whole notes.
 */
final class RunPromises {
  static final List<String> PARAGRAPHS = List.of("p0", "p1", "p2", "p3");
  static final String ERROR = "error of the paragraph";

  /** The third paragraph of this note fails. */
  private static final String FAILING_NOTE = "a2";

  private static final int LONGEST_NANOS = (int) TimeUnit.MILLISECONDS.toNanos(1_500);

  private final Scheduler scheduler = Scheduler.current();

  /** In the order of their arrival. */
  private final Map<String, List<Job>> byRun = new HashMap<>();

  /** Without an id, a process finds only the last job of a paragraph. */
  private final Map<String, Job> byParagraph = new HashMap<>();

  private final Map<String, Job> byId = new HashMap<>();
  private int ids;

  private final Set<String> acknowledged = new HashSet<>();
  private final Set<String> cancelled = new HashSet<>();
  private final Set<String> continued = new HashSet<>();
  private final Map<String, List<Run>> reported = new HashMap<>();

  /** One execution of a paragraph in the process. */
  final class Job {
    final int index;
    final boolean fails;
    private final long startNanos = scheduler.nowNanos();
    final long endNanos = startNanos + scheduler.random(1 + scheduler.random(LONGEST_NANOS));

    private Job(Run run, String paragraph) {
      index = PARAGRAPHS.indexOf(paragraph);
      fails = run.noteId().equals(FAILING_NOTE) && index == 2;
    }
  }

  String newId() {
    return String.valueOf(++ids);
  }

  /**
   * @param id is accepted once; null for a process that takes none
   */
  Job receive(Run run, String paragraph, String id) {
    if (id != null && byId.containsKey(id)) {
      return byId.get(id);
    }
    Trace.say("process receives " + paragraph + " of " + run);
    Job job = new Job(run, paragraph);
    byId.put(id, job);
    byParagraph.put(run.noteId() + paragraph, job);
    byRun.computeIfAbsent(run.id(), any -> new ArrayList<>()).add(job);
    check(run.id(), reported.getOrDefault(run.id(), List.of()));
    return job;
  }

  Optional<Job> last(Run run, String paragraph) {
    return Optional.ofNullable(byParagraph.get(run.noteId() + paragraph));
  }

  void started(String runId) {
    acknowledged.add(runId);
  }

  void cancelling(String runId) {
    cancelled.add(runId);
  }

  void continued(String runId) {
    continued.add(runId);
  }

  /** The listener of all servers. */
  void ended(Run run) {
    reported.computeIfAbsent(run.id(), any -> new ArrayList<>()).add(run);
    check(run.id(), reported.get(run.id()));
  }

  private void check(String runId, List<Run> records) {
    List<Job> jobs = byRun.getOrDefault(runId, List.of());
    Batch batch =
        new Batch(runId, Batch.Order.STEPS, "", Collections.nCopies(PARAGRAPHS.size(), ""));
    batch.setAll(Batch.Verdict.OPEN);
    batch.mayBeCancelled = cancelled.contains(runId);
    for (Run run : records) {
      batch.recorded(RunJson.word(run.outcome()), run.position(), run.count(), run.error());
      batch.mayFail =
          run.error().equals(ERROR)
              ? run.failedParagraph().equals("p2") && jobs.stream().anyMatch(job -> job.fails)
              : continued.contains(runId);
    }
    List<Effect> journal = new ArrayList<>();
    for (int i = 0; i < jobs.size(); i++) {
      Job job = jobs.get(i);
      journal.add(new Effect("0 start " + runId + "." + job.index));
      long next = i + 1 < jobs.size() ? jobs.get(i + 1).startNanos : scheduler.nowNanos();
      if (!job.fails && job.endNanos <= next) {
        journal.add(new Effect("0 end " + runId + "." + job.index));
      }
    }
    Map<EffectRules.Defect, List<String>> defects = EffectRules.check(List.of(batch), journal);
    if (!defects.isEmpty()) {
      scheduler.broken("A run has the defects " + defects);
    }
  }

  /** True if all runs have ended, as this server sees them. Checks their outcomes. */
  boolean allEnded(Runs runs) {
    if (!runs.running().isEmpty()) {
      return false;
    }
    Set<String> missing = new HashSet<>(acknowledged);
    for (String noteId : runs.notesWithHistory()) {
      for (Run run : runs.history(noteId)) {
        check(run.id(), List.of(run));
        missing.remove(run.id());
      }
    }
    return missing.isEmpty();
  }
}

// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.simulation;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.apache.zeppelin.clustering.simulation.schedule.Scheduler;
import org.apache.zeppelin.clustering.simulation.schedule.Trace;

/**
 * Checks that a job runs after its save, at most once and in order, and that its note has its
 * record or its true end.
 */
final class JobPromises {

  private static final int LONGEST_NANOS = 2_000_000_000;

  final SimulatedProcess process = new SimulatedProcess(LONGEST_NANOS);

  private final Scheduler scheduler = Scheduler.current();
  private final Map<String, NoteText> committed = new HashMap<>();
  private final Set<String> requested = new HashSet<>();
  private final Set<String> executed = new HashSet<>();

  void requested(String job) {
    requested.add(job);
  }

  void begin(String noteId, String job) {
    NoteText note = committed.get(noteId);
    Trace.say("process " + process.epoch() + " executes " + job);
    require(!executed.contains(job), job, "runs twice");
    require(note.changes.contains(job), job, "runs before its save");
    require(
        note.changes.stream().dropWhile(each -> !each.equals(job)).noneMatch(executed::contains),
        job,
        "runs after a later one");
    executed.add(job);
    check(note, job);
  }

  void committed(String noteId, NoteText note) {
    NoteText former = committed.put(noteId, note);
    note.changes.stream().filter(requested::contains).forEach(job -> check(note, job));
    if (former != null) {
      if (note.jobs.jobs().size() > Math.max(1, former.jobs.jobs().size())) {
        Covered.QUEUED_JOB.count();
      }
      note.ends.forEach(
          (job, end) -> {
            if (end == NoteText.End.FINISHED && !former.ends.containsKey(job)) {
              Covered.FINISHED_JOB.count();
            }
          });
    }
  }

  private void check(NoteText note, String job) {
    NoteText.End end = note.ends.get(job);
    if (note.jobs.jobs().stream().anyMatch(each -> each.code().text().equals(job))) {
      return;
    }
    require(end != null, job, "has neither a record nor an end");
    require(
        end != NoteText.End.INTERRUPTED || process.wasInterrupted(job),
        job,
        "is aborted, but ran to its end");
    require(
        end != (executed.contains(job) ? NoteText.End.NOT_RUN : NoteText.End.FINISHED),
        job,
        "has the untrue end " + end);
  }

  boolean allEnded() {
    return committed.values().stream().allMatch(note -> note.jobs.isEmpty());
  }

  private void require(boolean holds, String job, String otherwise) {
    if (!holds) {
      scheduler.broken("Job " + job + " " + otherwise);
    }
  }
}

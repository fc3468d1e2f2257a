// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.simulation;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.zeppelin.clustering.simulation.schedule.Scheduler;
import org.apache.zeppelin.clustering.simulation.schedule.Trace;

/**
 * Plays an interpreter process that accepts each id once. Checks that a job runs after its save, at
 * most once and in order, and that its note has its record or its true end.
 */
final class JobPromises {

  private static final int CALL_NANOS = 20_000_000;
  private static final int LONGEST_NANOS = 2_000_000_000;

  private final Scheduler scheduler = Scheduler.current();
  private final Map<String, NoteText> committed = new HashMap<>();
  private final Set<String> requested = new HashSet<>();
  private final Set<String> executed = new HashSet<>();

  /** The ids that the present process has received. */
  private final Set<String> accepted = new HashSet<>();

  private long epoch = 1;

  long epoch() {
    return epoch;
  }

  void replaceProcess() {
    epoch++;
    accepted.clear();
  }

  void requested(String job) {
    requested.add(job);
  }

  /** Sends a job to the process with this epoch. Returns false if that ends before its answer. */
  boolean execute(long process, String noteId, Optional<String> id, String job) {
    scheduler.await(() -> false, scheduler.random(CALL_NANOS));
    if (process == epoch && id.map(accepted::add).orElse(true)) {
      begin(committed.get(noteId), job);
    }
    return !scheduler.await(() -> process != epoch, scheduler.random(LONGEST_NANOS));
  }

  private void begin(NoteText note, String job) {
    Trace.say("process " + epoch + " executes " + job);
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
    boolean open = note.jobs.jobs().stream().anyMatch(each -> each.code().text().equals(job));
    require(open == (end == null), job, "must have either a record or an end");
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

// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.simulation;

import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.apache.zeppelin.clustering.jobs.JobLife.Answer;
import org.apache.zeppelin.clustering.jobs.JobLife.Cancel;
import org.apache.zeppelin.clustering.simulation.schedule.Scheduler;
import org.apache.zeppelin.clustering.simulation.schedule.Trace;

/**
 * Plays an interpreter process that accepts each id once, and can fall silent. Checks that a job
 * runs after its save, at most once and in order, and that its note has its record or its true end.
 */
final class JobPromises {

  private static final int CALL_NANOS = 20_000_000;
  private static final int LONGEST_NANOS = 2_000_000_000;

  private final Scheduler scheduler = Scheduler.current();
  private final Map<String, NoteText> committed = new HashMap<>();
  private final Set<String> requested = new HashSet<>();
  private final Set<String> executed = new HashSet<>();

  private final Set<String> interrupted = new HashSet<>();

  /** Only their confirmed cancel ends these jobs. */
  private final Set<String> endless = new HashSet<>();

  /** When the code of each job in the present process ends. */
  private final Map<String, Long> endNanos = new HashMap<>();

  /** The jobs that the present process refuses. */
  private final Set<String> refused = new HashSet<>();

  private long silentUntil;
  private long epoch = 1;

  long epoch() {
    return epoch;
  }

  void replaceProcess() {
    epoch++;
    endNanos.clear();
    refused.clear();
  }

  void requested(String job) {
    requested.add(job);
  }

  void fallSilent() {
    silentUntil = scheduler.nowNanos() + scheduler.random(LONGEST_NANOS);
  }

  void cancelConfirmed(String job) {
    if ((!endNanos.containsKey(job) || runs(job)) && scheduler.random(2) == 0) {
      endless.add(job);
    }
  }

  private boolean runs(String job) {
    return endNanos.containsKey(job)
        && !interrupted.contains(job)
        && (endless.contains(job) || scheduler.nowNanos() < endNanos.get(job));
  }

  private void call(long process) throws IOException {
    scheduler.await(() -> false, scheduler.random(CALL_NANOS));
    if (process != epoch || scheduler.nowNanos() < silentUntil) {
      throw new IOException("The process does not answer");
    }
  }

  /**
   * Sends a job to the process with this epoch, and waits for its end.
   *
   * @param mayBegin false to let the process refuse the job if it does not have it yet
   */
  Answer execute(long process, OpenNote note, String job, boolean mayBegin) {
    scheduler.await(() -> false, scheduler.random(CALL_NANOS));
    if (process == epoch && !endNanos.containsKey(job)) {
      if (!mayBegin || refused.contains(job)) {
        refused.add(job);
        return Answer.NOT_RUN;
      }
      endNanos.put(job, scheduler.nowNanos() + scheduler.random(LONGEST_NANOS));
      begin(committed.get(note.id), job);
    }
    while (process == epoch && (runs(job) || scheduler.nowNanos() < silentUntil)) {
      if (!note.isKept()) {
        return Answer.LOST;
      }
      scheduler.await(() -> process != epoch, LONGEST_NANOS / 4);
    }
    if (process != epoch) {
      return Answer.LOST;
    }
    // Some interpreters call a cancel a success.
    return interrupted.contains(job) && scheduler.random(2) == 0 ? Answer.ERROR : Answer.SUCCESS;
  }

  boolean isRunning(long process, String job) throws IOException {
    call(process);
    return runs(job);
  }

  Cancel cancel(long process, String job) throws IOException {
    if (scheduler.nowNanos() < silentUntil) {
      Covered.CANCEL_IN_A_SILENCE.count();
    }
    call(process);
    if (!endNanos.containsKey(job)) {
      refused.add(job);
    } else if (runs(job)) {
      Covered.INTERRUPTED_JOB.count();
      interrupted.add(job);
    } else if (!interrupted.contains(job)) {
      return Cancel.MISSED;
    }
    return Cancel.DELIVERED;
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
    if (note.jobs.jobs().stream().anyMatch(each -> each.code().text().equals(job))) {
      return;
    }
    require(end != null, job, "has neither a record nor an end");
    require(
        end != NoteText.End.INTERRUPTED || interrupted.contains(job),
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

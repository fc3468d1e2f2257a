// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.simulation;

import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.apache.zeppelin.clustering.jobs.Code;
import org.apache.zeppelin.clustering.jobs.JobList;
import org.apache.zeppelin.clustering.jobs.JobRecord;
import org.apache.zeppelin.clustering.simulation.schedule.Scheduler;
import org.apache.zeppelin.clustering.threads.DaemonThreads;

/**
 * Drives the {@link JobList} of an open note as {@code Jobs} and {@code ParagraphJob} do. The code
 * of a job is its id.
 */
final class SimulatedJobs {

  private static final long CHECK_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  private final Scheduler scheduler = Scheduler.current();
  private final Executor interpreter = DaemonThreads.pool("interpreter", 1);
  private final OpenNote note;
  private final JobList list;
  private final JobPromises process;

  SimulatedJobs(OpenNote note, JobPromises process) {
    this.note = note;
    this.list = note.jobs;
    this.process = process;
  }

  /** Returns when the job is saved. */
  void start(String id, String user) throws IOException {
    JobRecord job =
        new JobRecord(id, NoteText.anyParagraph(), user, false, new Code(id, Map.of(), Map.of()));
    job.describe(JobRecord.Kind.CODE, "group", "session", true);
    if (scheduler.random(2) == 0) {
      // This server knows the process already.
      job.bind(process.epoch(), true);
    }
    process.requested(id);
    list.add(job, true);
    note.text.apply(id);
    try {
      note.save();
    } catch (IOException e) {
      end(job, NoteText.End.NOT_RUN);
      throw e;
    }
    list.accept(job);
    advance();
  }

  /** Continues the jobs of the former owner. */
  void resume() {
    for (JobRecord job : list.takeInherited()) {
      Covered.JOB_OF_A_FORMER_OWNER.count();
      list.accept(job);
    }
    advance();
  }

  private void advance() {
    for (Optional<JobRecord> next = list.take(); next.isPresent(); next = list.take()) {
      JobRecord job = next.get();
      interpreter.execute(() -> end(job, run(job)));
      list.queued(job);
    }
  }

  private NoteText.End run(JobRecord job) {
    NoteText.End unsent = job.isContinued() ? NoteText.End.MAY_HAVE_RUN : NoteText.End.NOT_RUN;
    long epoch = process.epoch();
    if (!awaitLease() || job.isContinued() && !job.isFor(epoch)) {
      return unsent;
    }
    if (!job.isContinued()) {
      list.bind(job, epoch, true);
    }
    try {
      if (!list.isSaved()) {
        note.save();
      }
    } catch (IOException e) {
      return unsent;
    }
    if (!awaitLease() || !job.send()) {
      return unsent;
    }
    return process.execute(epoch, note.id, job.idInProcess(), job.code().text())
        ? NoteText.End.FINISHED
        : NoteText.End.MAY_HAVE_RUN;
  }

  private boolean awaitLease() {
    while (note.isKept() && !note.isOwned()) {
      scheduler.await(() -> false, CHECK_NANOS);
    }
    return note.isKept();
  }

  private void end(JobRecord job, NoteText.End end) {
    // No step lies between these two, so a save has both or neither.
    list.end(job);
    note.text.ends.put(job.code().text(), end);
    note.saveLater();
    list.remove(job);
    advance();
  }
}

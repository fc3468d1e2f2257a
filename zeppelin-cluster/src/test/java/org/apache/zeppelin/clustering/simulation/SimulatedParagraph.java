// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.simulation;

import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.apache.zeppelin.clustering.jobs.JobLife;
import org.apache.zeppelin.clustering.jobs.JobLife.Answer;
import org.apache.zeppelin.clustering.jobs.JobLife.Cancel;
import org.apache.zeppelin.clustering.jobs.JobQueues;
import org.apache.zeppelin.clustering.jobs.JobRunner;
import org.apache.zeppelin.clustering.jobs.Outcome;
import org.apache.zeppelin.clustering.simulation.schedule.Scheduler;

/** Gives a job its paragraph and its process. The code of a job is its id. */
final class SimulatedParagraph extends JobRunner {
  static final String GROUP = "group";
  private static final long CHECK_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  private final OpenNote note;
  private final JobPromises process;
  private final String id;
  private boolean succeeded;

  SimulatedParagraph(JobQueues queues, OpenNote note, JobLife life, JobPromises process) {
    super(queues, note.jobs, life, note.id);
    this.note = note;
    this.process = process;
    this.id = life.record().code().text();
  }

  @Override
  protected void admit() {
    enqueue();
  }

  @Override
  protected Answer execute() {
    long epoch = process.epoch();
    try {
      requireOwner();
      reaches(epoch, true);
      requireOwner();
    } catch (IOException e) {
      return Answer.ERROR;
    }
    if (epoch != process.epoch()) {
      return Answer.NO_PROCESS;
    }
    Answer answer = send() ? process.execute(epoch, note, id, !life().isCancelled()) : Answer.ERROR;
    succeeded = answer == Answer.SUCCESS;
    return answer;
  }

  @Override
  public Optional<String> refusal() {
    while (note.isKept() && !note.isOwned()) {
      Scheduler.current().await(() -> false, CHECK_NANOS);
    }
    return note.isKept() ? Optional.empty() : Optional.of("The note has left");
  }

  private void requireOwner() throws IOException {
    Optional<String> refusal = refusal();
    if (refusal.isPresent()) {
      throw new IOException(refusal.get());
    }
  }

  @Override
  protected boolean isRunning() throws IOException {
    return process.isRunning(record().epoch(), id);
  }

  @Override
  protected Cancel cancelInProcess() throws IOException {
    return process.cancel(record().epoch(), id);
  }

  @Override
  protected void showRunning() {}

  @Override
  protected void setResult(Outcome outcome) {
    boolean aborted = outcome == Outcome.INTERRUPTED || outcome == Outcome.STOPPED;
    if (outcome == Outcome.FINISHED) {
      note.text.ends.put(id, NoteText.End.FINISHED);
    } else if (aborted && succeeded) {
      note.text.ends.put(id, NoteText.End.INTERRUPTED);
    } else if (aborted
        || outcome == Outcome.LOST
        || (outcome == Outcome.FAILED && life().wasSent())) {
      note.text.ends.put(id, NoteText.End.MAY_HAVE_RUN);
    } else {
      note.text.ends.put(id, NoteText.End.NOT_RUN);
    }
  }

  @Override
  protected void showEnd(Outcome outcome) {
    note.saveLater();
  }

  @Override
  protected void save() throws IOException {
    note.save();
  }
}

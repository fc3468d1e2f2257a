// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.simulation;

import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.apache.zeppelin.clustering.jobs.JobLife;
import org.apache.zeppelin.clustering.jobs.JobLife.Answer;
import org.apache.zeppelin.clustering.jobs.JobLife.Cancel;
import org.apache.zeppelin.clustering.jobs.JobList;
import org.apache.zeppelin.clustering.jobs.JobQueues;
import org.apache.zeppelin.clustering.jobs.JobRunner;
import org.apache.zeppelin.clustering.simulation.schedule.Scheduler;

/** Gives a job its paragraph and its process. The code of a job is its id. */
abstract class SimulatedParagraph extends JobRunner {
  private static final long CHECK_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  /** A note in the memory of its owner. */
  interface Note {
    String id();

    boolean isOwned();

    /** Unlike {@link #isOwned}, also true while the lease has lapsed. */
    boolean isKept();

    /** Returns when the note is saved. */
    void save() throws IOException;
  }

  final String id;
  private final Note note;
  private final SimulatedProcess process;

  SimulatedParagraph(
      JobQueues queues, JobList list, JobLife life, Note note, SimulatedProcess process) {
    super(queues, list, life, note.id());
    this.note = note;
    this.process = process;
    this.id = life.record().code().text();
  }

  /** Called when the job has found its process. */
  void prepare(long epoch) throws IOException {
    reaches(epoch, true);
  }

  /** Called when the process accepts the job. Returns false if the code cannot begin. */
  abstract boolean begin();

  boolean isKept() {
    return note.isKept();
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
      prepare(epoch);
      requireOwner();
    } catch (IOException e) {
      return Answer.ERROR;
    }
    if (epoch != process.epoch()) {
      return Answer.NO_PROCESS;
    }
    return send() ? process.execute(epoch, this, mayBegin()) : Answer.ERROR;
  }

  boolean mayBegin() {
    return !life().isCancelled();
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
  protected void save() throws IOException {
    note.save();
  }
}

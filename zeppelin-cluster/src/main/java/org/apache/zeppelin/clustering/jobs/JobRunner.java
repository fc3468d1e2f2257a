// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.jobs;

import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.zeppelin.clustering.jobs.JobLife.Answer;
import org.apache.zeppelin.clustering.jobs.JobLife.Cancel;
import org.apache.zeppelin.clustering.jobs.JobLife.Cause;
import org.apache.zeppelin.clustering.jobs.JobLife.Effect;
import org.apache.zeppelin.clustering.jobs.JobLife.Phase;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Turns requests, threads and the answers of a process into events of one {@link JobLife}, and
 * carries out their effects. A subclass has the paragraph and the calls to the process.
 * Thread-safe.
 */
public abstract class JobRunner {
  private static final Logger LOGGER = LoggerFactory.getLogger(JobRunner.class);

  /** As in Zeppelin. A shorter job is never shown as running, which spares it a save. */
  private static final long CHECK_MILLIS = 100;

  private final JobQueues queues;
  private final JobList list;
  private final JobLife life;
  private final String noteId;

  /** Keeps the status RUNNING from following the last one. */
  private final Object showing = new Object();

  private final CountDownLatch ended = new CountDownLatch(1);

  /** The job itself, and each caller that has yet to read the result from the paragraph. */
  private final AtomicInteger holders = new AtomicInteger(1);

  protected JobRunner(JobQueues queues, JobList list, JobLife life, String noteId) {
    this.queues = queues;
    this.list = list;
    this.life = life;
    this.noteId = noteId;
  }

  /** Shows the job as pending. Must call {@link #enqueue}, {@link #finish} or {@link #abandon}. */
  protected abstract void admit();

  /** Makes one attempt: finds the process, calls {@link #reaches} and {@link #send}, and waits. */
  protected abstract Answer execute();

  /** Why this server must not send the code. Waits through a lapse of the lease. */
  public abstract Optional<String> refusal();

  /** Asks the process whether it executes this job. */
  protected abstract boolean isRunning() throws IOException;

  /** Makes one attempt to cancel the job in its process. Returns {@code WANTED} for another one. */
  protected abstract Cancel cancelInProcess() throws IOException;

  protected abstract void showRunning();

  /** Gives the paragraph its result and its last status, but neither saves nor shows them. */
  protected abstract void setResult(Outcome outcome);

  /** Saves and shows the end of the job. */
  protected abstract void showEnd(Outcome outcome);

  /** Returns when the note is saved. */
  protected abstract void save() throws IOException;

  public JobLife life() {
    return life;
  }

  public JobRecord record() {
    return life.record();
  }

  public JobList list() {
    return list;
  }

  public String noteId() {
    return noteId;
  }

  /** Lets the job run in its turn. Call this when it is saved, or if it needs no save. */
  public void start() {
    apply(life.accept());
    queues.advance(list);
  }

  /** Puts the job into the queue of its session. */
  protected final void enqueue() {
    apply(queues.enter(this));
  }

  /**
   * For a job in its turn that has to wait long. The jobs of other notes pass it. Until {@link
   * #resume}, it does not count as a job of its group, so a restart of the process does not end it.
   */
  public final void stepAside() {
    life.setAside(true);
    queues.separate(this);
  }

  public final void resume() {
    life.setAside(false);
  }

  /** Ends a job that needs no process, or cannot get one. */
  protected final void finish(Answer answer) {
    apply(life.answered(answer));
  }

  /** The thread of the job. */
  void run() {
    Answer answer = Answer.ERROR;
    try {
      answer = life.hasStopped() && life.isUnsent() ? answer : execute();
      if (life.needsCancel() && answer != Answer.LOST) {
        // Only the process can tell whether the code has ended before its cancel.
        tryCancel();
      }
    } finally {
      finish(answer);
    }
  }

  /** Call this before the first call to the process. Returns when the saved record names it. */
  public void reaches(long epoch, boolean takesIds) throws IOException {
    if (!life.isContinued()) {
      list.bind(life, epoch, takesIds);
    } else if (!record().isFor(epoch)) {
      throw new IOException("Its interpreter process has ended");
    }
    if (record().kind() == JobRecord.Kind.CODE && !list.isSaved()) {
      save();
    }
  }

  /** Call this once, before the job calls its process. Returns false if it must not. */
  public boolean send() {
    boolean sends = life.send();
    if (sends) {
      queues.threads().execute(this::watch);
    }
    return sends;
  }

  private void watch() {
    while (pause() && life.phase() == Phase.SENT) {
      try {
        if (isRunning()) {
          running();
        }
      } catch (IOException | RuntimeException e) {
        // The call of the job reports a failure that lasts.
        LOGGER.debug("Status of a job unknown {}", this, e);
      }
    }
  }

  private void running() {
    try {
      synchronized (showing) {
        if (life.running()) {
          showRunning();
        }
      }
    } finally {
      queues.runs(this);
      queues.advanceLater(list);
    }
  }

  /** Cancels only this job. Calls no process on this thread. */
  public void cancel(Cause cause) {
    apply(list.cancel(life, cause));
  }

  private void deliverCancel() {
    while (life.needsCancel()) {
      tryCancel();
      if (life.needsCancel() && !pause()) {
        return;
      }
    }
  }

  private void tryCancel() {
    try {
      life.cancelAnswered(cancelInProcess());
    } catch (IOException | RuntimeException e) {
      LOGGER.debug("Cancel of a job not delivered yet {}", this, e);
    }
  }

  /** Waits up to this time while a cancel is unconfirmed, also for a job without a runner yet. */
  public static void awaitCancel(JobLife job, long millis) throws InterruptedException {
    long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
    while (job.needsCancel() && end - System.nanoTime() > 0) {
      TimeUnit.MILLISECONDS.sleep(2);
    }
  }

  /** Ends the job now. A later answer of its process has no effect. */
  public void abandon() {
    apply(life.abandon());
  }

  void apply(Effect effect) {
    if (effect == Effect.EXECUTE) {
      run();
    } else if (effect == Effect.DELIVER_CANCEL) {
      queues.threads().execute(this::deliverCancel);
    } else if (effect == Effect.END) {
      end(life.outcome().orElseThrow());
    }
  }

  private void end(Outcome outcome) {
    try {
      synchronized (showing) {
        setResult(outcome);
        list.end(life);
        showEnd(outcome);
      }
    } catch (RuntimeException e) {
      LOGGER.warn("End of a job not shown {}", this, e);
    } finally {
      LOGGER.info("Job ended {} outcome={}", this, outcome);
      list.end(life);
      queues.leave(this);
      release();
      ended.countDown();
    }
  }

  /** Returns true when the paragraph has its last status, which is saved and shown. */
  public boolean awaitEnd(long millis) throws InterruptedException {
    return ended.await(millis, TimeUnit.MILLISECONDS);
  }

  /** Returns false at the end of the job. */
  private boolean pause() {
    try {
      return !awaitEnd(CHECK_MILLIS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  /** Keeps later jobs off the paragraph until {@link #release}. Call this before the start. */
  public void hold() {
    holders.incrementAndGet();
  }

  /** Ends a {@link #hold}, or takes back a job that was never started. */
  public void release() {
    if (holders.decrementAndGet() == 0) {
      list.remove(life);
      queues.remove(this);
    }
    queues.advanceLater(list);
  }

  @Override
  public String toString() {
    return "paragraph=" + record().paragraphId() + " note=" + noteId;
  }
}

// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.jobs;

import static org.junit.Assert.assertTrue;

import com.google.common.util.concurrent.Uninterruptibles;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.zeppelin.clustering.jobs.JobLife.Answer;
import org.apache.zeppelin.clustering.jobs.JobLife.Cancel;
import org.apache.zeppelin.clustering.jobs.JobLife.Phase;
import org.apache.zeppelin.clustering.metadata.Await;

/** A job whose process is played by the test. Its thread waits for {@link #answer}. */
public final class TestJob extends JobRunner {
  /** What the process says to a cancel; {@code WANTED} while it is silent. */
  public volatile Cancel reply = Cancel.DELIVERED;

  /** Null while the job may be sent. */
  public volatile String refusal;

  public final AtomicInteger cancels = new AtomicInteger();
  private final BlockingQueue<Answer> answers = new LinkedBlockingQueue<>();
  private volatile boolean runs;

  /** Adds the job, but does not start it. */
  public TestJob(JobQueues queues, JobList list, JobRecord record) {
    this(queues, list, record, "note");
  }

  TestJob(JobQueues queues, JobList list, JobRecord record, String noteId) {
    super(queues, list, new JobLife(record), noteId);
    queues.add(this);
    list.add(life());
  }

  /** Starts the only job of a note. */
  public static TestJob started(JobQueues queues, JobRecord record) {
    TestJob job = new TestJob(queues, new JobList(""), record);
    job.start();
    return job;
  }

  public static JobRecord record(String id, String paragraphId, String group, String session) {
    JobRecord record = new JobRecord(id, paragraphId, "ann", false, new Code(id, null, null));
    record.describe(JobRecord.Kind.CODE, group, session, true);
    return record;
  }

  /** Lets the process report that the sent job runs. */
  public void runs() throws Exception {
    runs = true;
    awaitPhase(Phase.RUNNING);
  }

  public void awaitPhase(Phase phase) throws Exception {
    Await.until(record().code().text() + " is " + phase, () -> life().phase() == phase);
  }

  public void answer(Answer answer) {
    answers.add(answer);
  }

  public Outcome outcome() throws InterruptedException {
    assertTrue(awaitEnd(TimeUnit.MINUTES.toMillis(1)));
    return life().outcome().orElseThrow();
  }

  @Override
  protected void admit() {
    enqueue();
  }

  @Override
  protected Answer execute() {
    return Uninterruptibles.takeUninterruptibly(answers);
  }

  @Override
  public Optional<String> refusal() {
    return life().obstacle().or(() -> Optional.ofNullable(refusal));
  }

  @Override
  protected boolean isRunning() {
    return runs;
  }

  @Override
  protected Cancel cancelInProcess() {
    cancels.incrementAndGet();
    return reply;
  }

  @Override
  protected void showRunning() {}

  @Override
  protected void setResult(Outcome outcome) {}

  @Override
  protected void showEnd(Outcome outcome) {}

  @Override
  protected void save() {}
}

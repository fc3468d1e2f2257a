// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.jobs;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;

import java.util.Collections;
import java.util.List;
import java.util.Set;
import org.apache.zeppelin.clustering.jobs.JobLife.Answer;
import org.apache.zeppelin.clustering.jobs.JobLife.Cancel;
import org.apache.zeppelin.clustering.jobs.JobLife.Cause;
import org.apache.zeppelin.clustering.jobs.JobLife.Phase;
import org.apache.zeppelin.clustering.metadata.Await;
import org.junit.Test;

/** The order of jobs, and their cancels. The simulator adds saves and changes of the owner. */
public class JobQueuesTest {
  private JobQueues queues = new JobQueues(false);
  private final JobList list = new JobList("");

  private static JobRecord record(String paragraphId, String group) {
    return TestJob.record(paragraphId, paragraphId, group, "session");
  }

  private TestJob start(JobRecord record) {
    TestJob job = new TestJob(queues, list, record);
    job.start();
    return job;
  }

  private static void assertPhase(Phase phase, TestJob... jobs) {
    for (TestJob job : jobs) {
      assertEquals(phase, job.life().phase());
    }
  }

  @Test
  public void theNextJobOfASessionWaitsAsLongAsInZeppelin() throws Exception {
    for (boolean overlapping : List.of(false, true)) {
      queues = new JobQueues(overlapping);
      TestJob first = TestJob.started(queues, record("p", "a"));
      TestJob second = TestJob.started(queues, record("p", "a"));
      assertPhase(Phase.PREPARING, first, TestJob.started(queues, record("p", "b")));
      first.send();
      assertPhase(Phase.QUEUED, second);
      first.runs();
      if (!overlapping) {
        assertPhase(Phase.QUEUED, second);
        first.answer(Answer.SUCCESS);
      }
      second.awaitPhase(Phase.PREPARING);
    }
  }

  @Test
  public void aJobThatSkipsTheQueueOvertakesOnlyOtherNotes() throws Exception {
    TestJob other = TestJob.started(queues, record("p", "a"));
    TestJob own = start(record("p", "a"));
    TestJob step = new TestJob(queues, list, record("q", "a"));
    step.life().skipQueue();
    step.start();
    assertPhase(Phase.WAITING, step);
    own.cancel(Cause.USER);
    step.awaitPhase(Phase.PREPARING);
    assertPhase(Phase.PREPARING, other);
  }

  @Test
  public void onlyOtherNotesPassAJobThatHasSteppedAside() throws Exception {
    TestJob first = start(record("p", "a"));
    TestJob second = start(record("q", "a"));
    TestJob other = new TestJob(queues, new JobList(""), record("p", "a"), "other");
    other.start();
    assertFalse(list.onlyWaitsAside());

    first.stepAside();
    TestJob third = start(record("r", "a"));
    assertPhase(Phase.PREPARING, other);
    assertPhase(Phase.QUEUED, second, third);
    assertTrue(list.onlyWaitsAside());

    first.resume();
    first.send();
    first.answer(Answer.SUCCESS);
    second.awaitPhase(Phase.PREPARING);
    assertPhase(Phase.QUEUED, third);
    assertFalse(list.onlyWaitsAside());
  }

  @Test
  public void theJobThatARunHasSentStaysAhead() {
    TestJob waiting = new TestJob(queues, list, record("p", "a"));
    JobRecord record = record("q", "a");
    record.bind(1, true);
    TestJob sent = new TestJob(queues, list, record);
    waiting.start();
    assertPhase(Phase.WAITING, waiting);
    sent.start();
    assertPhase(Phase.PREPARING, sent);
    assertPhase(Phase.QUEUED, waiting);
  }

  @Test
  public void codeWaitsForTheConfOfItsGroupOnly() throws Exception {
    JobRecord record = record("p", "a");
    record.describe(JobRecord.Kind.CONF, "a", "", true);
    TestJob conf = start(record);
    TestJob code = start(record("q", "a"));
    assertPhase(Phase.PREPARING, conf, start(record("r", "b")));
    assertPhase(Phase.WAITING, code);
    conf.answer(Answer.SUCCESS);
    code.awaitPhase(Phase.PREPARING);
  }

  @Test
  public void theJobsOfOneCallFollowEachOther() throws Exception {
    List<JobRecord> records = List.of(record("p", "a"), record("q", "b"), record("r", "c"));
    records.forEach(each -> each.follow(records.get(0)));
    TestJob first = start(records.get(0));
    TestJob second = start(records.get(1));
    TestJob third = start(records.get(2));
    second.cancel(Cause.USER);
    queues.advance(list);
    assertPhase(Phase.WAITING, third);
    first.answer(Answer.ERROR);
    third.awaitPhase(Phase.PREPARING);
  }

  @Test
  public void theEndOfASessionEndsOnlyItsWaitingJobs() throws Exception {
    TestJob sent = start(record("p", "a"));
    sent.send();
    TestJob waiting = start(record("q", "a"));
    TestJob other = start(record("r", "b"));
    assertEquals(List.of(), queues.close("a", Set.of("another")));
    assertEquals(List.of(sent), queues.close("a", Set.of("session")));
    assertEquals(Outcome.DROPPED, waiting.outcome());
    assertEquals(0, waiting.cancels.get());
    assertPhase(Phase.PREPARING, other, start(record("s", "a")));
  }

  @Test
  public void aCancelIsRepeatedUntilItsProcessConfirmsIt() throws Exception {
    TestJob job = start(record("p", "a"));
    job.send();
    job.reply = Cancel.WANTED;
    job.cancel(Cause.USER);
    Await.until("another attempt", () -> job.cancels.get() > 1);
    job.reply = Cancel.DELIVERED;
    JobRunner.awaitCancel(job.life(), Long.MAX_VALUE / 4_000_000);
    int cancels = job.cancels.get();
    job.answer(Answer.SUCCESS);
    assertEquals(Outcome.INTERRUPTED, job.outcome());
    assertEquals(cancels, job.cancels.get());
  }

  @Test
  public void codeThatHasEndedBeforeItsCancelKeepsItsOutcome() throws Exception {
    for (Cancel reply : List.of(Cancel.WANTED, Cancel.MISSED)) {
      TestJob job = TestJob.started(queues, record("p", "a"));
      job.send();
      job.reply = reply;
      job.cancel(Cause.USER);
      job.answer(Answer.SUCCESS);
      assertEquals(Outcome.FINISHED, job.outcome());
    }
  }

  @Test
  public void aJobBeginsThreeTimesIfItsProcessesEndWithoutIt() throws Exception {
    for (int losses : List.of(2, 3)) {
      TestJob job = TestJob.started(queues, record("p", "a"));
      Collections.nCopies(losses, Answer.NO_PROCESS).forEach(job::answer);
      job.answer(Answer.SUCCESS);
      assertEquals(losses == 2 ? Outcome.FINISHED : Outcome.LOST, job.outcome());
    }
  }
}

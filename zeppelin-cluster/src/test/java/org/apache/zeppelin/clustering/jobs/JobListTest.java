// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.jobs;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;
import static org.mockito.Mockito.clearInvocations;
import static org.mockito.Mockito.spy;
import static org.mockito.Mockito.verifyNoInteractions;

import java.util.Optional;
import org.junit.Test;

/** What a save contains of the jobs of a note. */
public class JobListTest {

  /** The save may already have the paragraph, as RUNNING and without its result. */
  @Test
  public void aSaveLacksTheOutcomeOfAStepThatEndsDuringIt() {
    JobList list = new JobList("");
    RunCode run = list.addRun("r", new RunCode());
    JobList.Saved saved = list.toSave();

    run.end("p", Outcome.FINISHED, true);

    saved.omit((paragraph, code) -> true);
    assertTrue(saved.isEmpty());
  }

  private static JobLife waiting(JobList list, JobLife job) {
    list.add(job);
    job.accept();
    return job;
  }

  private static JobLife job(String paragraphId) {
    return new JobLife(TestJob.record("id", paragraphId, "group", "session"));
  }

  @Test
  public void aStartDoesNotVisitTheJobsThatWaitBehindOthers() {
    JobList list = new JobList("");
    JobLife first = waiting(list, job("p"));
    assertEquals(Optional.of(first), list.take());
    JobLife second = waiting(list, spy(job("p")));
    clearInvocations(second);

    assertFalse(list.isShown(waiting(list, job("p"))));
    assertTrue(list.isShown(waiting(list, job("q"))));
    assertEquals(Optional.empty(), list.take());
    verifyNoInteractions(second);

    list.remove(first);
    assertEquals(Optional.of(second), list.take());
  }
}

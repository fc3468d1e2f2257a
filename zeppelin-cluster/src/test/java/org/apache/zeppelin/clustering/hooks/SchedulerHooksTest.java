// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.hooks;

import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import org.apache.zeppelin.notebook.Paragraph;
import org.apache.zeppelin.scheduler.Job;
import org.junit.Rule;
import org.junit.Test;

/** The status of a job can change while Zeppelin reads it three times. */
public class SchedulerHooksTest {

  @Rule public final TestHooks hooks = new TestHooks();

  @Test
  public void jobThatStartsIsNotTerminated() throws Exception {
    Job<?> job = new Paragraph("p", null, null);
    Job.Status pending = mock(Job.Status.class);
    when(pending.isPending()).thenReturn(true);
    when(pending.isRunning())
        .thenAnswer(
            call -> {
              job.setStatusWithoutNotification(Job.Status.RUNNING);
              return false;
            });
    job.setStatusWithoutNotification(pending);
    assertTrue("the race of Zeppelin", job.isTerminated());

    hooks.weave(Job.class);
    job.setStatusWithoutNotification(pending);
    assertFalse(job.isTerminated());
    job.setStatusWithoutNotification(Job.Status.FINISHED);
    assertTrue(job.isTerminated());
  }
}

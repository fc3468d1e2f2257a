// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.hooks;

import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import net.bytebuddy.ByteBuddy;
import net.bytebuddy.agent.ByteBuddyAgent;
import net.bytebuddy.description.type.TypeDescription;
import net.bytebuddy.dynamic.ClassFileLocator;
import net.bytebuddy.dynamic.loading.ClassReloadingStrategy;
import org.apache.zeppelin.notebook.Paragraph;
import org.apache.zeppelin.scheduler.Job;
import org.junit.Before;
import org.junit.Test;

/** The status of a job can change while Zeppelin reads it three times. */
public class SchedulerHooksTest {
  private ClassReloadingStrategy reloading;

  @Before
  public void install() {
    ByteBuddyAgent.install();
    reloading = ClassReloadingStrategy.fromInstalledAgent();
  }

  private void weave(Class<?> type) {
    ClassFileLocator files = ClassFileLocator.ForClassLoader.of(type.getClassLoader());
    new Weaving(files)
        .apply(new ByteBuddy().redefine(type, files), TypeDescription.ForLoadedType.of(type))
        .make()
        .load(type.getClassLoader(), reloading);
  }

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

    weave(Job.class);
    try {
      job.setStatusWithoutNotification(pending);
      assertFalse(job.isTerminated());
      job.setStatusWithoutNotification(Job.Status.FINISHED);
      assertTrue(job.isTerminated());
    } finally {
      reloading.reset(Job.class);
    }
  }
}

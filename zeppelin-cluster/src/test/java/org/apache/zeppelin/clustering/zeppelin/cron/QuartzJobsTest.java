// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.cron;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertNull;
import static org.junit.Assert.assertTrue;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.never;
import static org.mockito.Mockito.spy;
import static org.mockito.Mockito.verify;

import java.util.List;
import org.junit.After;
import org.junit.Before;
import org.junit.Test;
import org.quartz.CronTrigger;
import org.quartz.JobKey;
import org.quartz.Scheduler;
import org.quartz.SchedulerException;
import org.quartz.TriggerKey;
import org.quartz.impl.DirectSchedulerFactory;
import org.quartz.listeners.BroadcastJobListener;

/** Jobs in a real scheduler that is not started. */
public class QuartzJobsTest {

  private static final String NOTE = "note-id";
  private static final TriggerKey TRIGGER = new TriggerKey("trigger_" + NOTE, "note");

  private final QuartzJobs jobs = new QuartzJobs();
  private Scheduler scheduler;

  @Before
  public void up() throws SchedulerException {
    DirectSchedulerFactory.getInstance().createVolatileScheduler(1);
    scheduler = spy(DirectSchedulerFactory.getInstance().getScheduler());
    jobs.started(scheduler);
    jobs.schedule(NOTE, "0 0 5 * * ?");
  }

  @After
  public void down() throws SchedulerException {
    scheduler.shutdown();
  }

  private String schedule() throws SchedulerException {
    CronTrigger trigger = (CronTrigger) scheduler.getTrigger(TRIGGER);
    return trigger == null ? null : trigger.getCronExpression();
  }

  /** The log would name a removed schedule, and a firing could be lost in between. */
  @Test
  public void aChangedScheduleReplacesTheFormerOneWithoutRemovingIt() throws SchedulerException {
    jobs.schedule(NOTE, "0 0 6 * * ?");
    assertEquals("0 0 6 * * ?", schedule());
    verify(scheduler, never()).deleteJob(any());
  }

  @Test
  public void anInvalidScheduleEndsTheFormerOne() throws SchedulerException {
    jobs.schedule(NOTE, "every night");
    assertNull(schedule());
  }

  /** It would count each firing on each server, with the duration of a job that does not wait. */
  @Test
  public void zeppelinsListenerIsRemoved() throws SchedulerException {
    scheduler.getListenerManager().addJobListener(new BroadcastJobListener("metric"));
    jobs.started(scheduler);
    assertEquals(List.of(), scheduler.getListenerManager().getJobListeners());
  }

  @Test
  public void aScheduleIsRemovedOnce() throws SchedulerException {
    assertTrue(jobs.unschedule(NOTE));
    assertFalse(scheduler.checkExists(new JobKey(NOTE, "note")));
    assertFalse(jobs.unschedule(NOTE));
  }
}

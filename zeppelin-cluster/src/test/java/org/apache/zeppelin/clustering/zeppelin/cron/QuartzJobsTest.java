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

import java.util.Map;
import org.junit.After;
import org.junit.Before;
import org.junit.Test;
import org.quartz.CronTrigger;
import org.quartz.JobDetail;
import org.quartz.JobKey;
import org.quartz.Scheduler;
import org.quartz.SchedulerException;
import org.quartz.TriggerKey;
import org.quartz.impl.DirectSchedulerFactory;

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

  /** It would fire by the clock of this machine, and delete a schedule after its last time. */
  @Test
  public void theSchedulerDoesNotFire() throws SchedulerException {
    scheduler.start();
    jobs.started(scheduler);
    assertTrue(scheduler.isInStandbyMode());
  }

  @Test
  public void theListFollowsAllChanges() throws SchedulerException {
    assertEquals(Map.of(NOTE, "0 0 5 * * ?"), jobs.expressions());
    jobs.schedule(NOTE, "0 0 6 * * ?");
    assertEquals(Map.of(NOTE, "0 0 6 * * ?"), jobs.expressions());
    // As Zeppelin does.
    CronTrigger trigger = (CronTrigger) scheduler.getTrigger(TRIGGER);
    JobDetail job = scheduler.getJobDetail(trigger.getJobKey());
    scheduler.deleteJob(job.getKey());
    assertEquals(Map.of(), jobs.expressions());
    scheduler.scheduleJob(job, trigger);
    assertEquals(Map.of(NOTE, "0 0 6 * * ?"), jobs.expressions());
  }

  @Test
  public void aScheduleIsRemovedOnce() throws SchedulerException {
    assertTrue(jobs.unschedule(NOTE));
    assertFalse(scheduler.checkExists(new JobKey(NOTE, "note")));
    assertFalse(jobs.unschedule(NOTE));
  }
}

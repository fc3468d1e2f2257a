// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.cron;

import java.text.ParseException;
import java.time.Instant;
import java.util.Collections;
import java.util.Date;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.zeppelin.config.CronExpressions;
import org.apache.zeppelin.notebook.scheduler.CronJob;
import org.quartz.CronScheduleBuilder;
import org.quartz.CronTrigger;
import org.quartz.JobBuilder;
import org.quartz.JobDetail;
import org.quartz.JobKey;
import org.quartz.Scheduler;
import org.quartz.SchedulerException;
import org.quartz.Trigger;
import org.quartz.TriggerBuilder;
import org.quartz.TriggerKey;
import org.quartz.impl.matchers.GroupMatcher;
import org.quartz.listeners.SchedulerListenerSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the schedules in Zeppelin's Quartz scheduler, which only stores them: see {@link
 * Timetable}. Any thread may call.
 */
@TouchesZeppelin("run scheduled notes as Zeppelin does")
public final class QuartzJobs {

  private static final Logger LOGGER = LoggerFactory.getLogger(QuartzJobs.class);
  private static final String GROUP = "note";

  /** Null if Zeppelin schedules no notes. */
  private volatile Scheduler scheduler;

  private final AtomicBoolean changed = new AtomicBoolean(true);

  /** Guarded by this. */
  private Map<String, String> listed = Map.of();

  /** Stops the firings of the scheduler, and follows its changes, which Zeppelin makes too. */
  public void started(Scheduler started) {
    try {
      started.standby();
      started
          .getListenerManager()
          .addSchedulerListener(
              new SchedulerListenerSupport() {
                @Override
                public void jobAdded(JobDetail job) {
                  changed.set(true);
                }

                @Override
                public void jobScheduled(Trigger trigger) {
                  changed.set(true);
                }

                @Override
                public void jobDeleted(JobKey job) {
                  changed.set(true);
                }
              });
    } catch (SchedulerException e) {
      throw new IllegalStateException("Cannot take over Zeppelin's scheduler of notes", e);
    }
    scheduler = started;
  }

  /** False if schedules are disabled, or Zeppelin has not read them yet. */
  boolean isStarted() {
    return scheduler != null;
  }

  /**
   * Sets the schedule of a note on this server.
   *
   * @param cron null to remove the schedule
   */
  void schedule(String noteId, String cron) {
    Scheduler present = scheduler;
    if (present == null) {
      return;
    }
    if (cron == null) {
      unschedule(noteId);
      return;
    }
    try {
      Trigger trigger =
          TriggerBuilder.newTrigger()
              .withIdentity(trigger(noteId))
              .withSchedule(CronScheduleBuilder.cronSchedule(CronExpressions.parse(cron)))
              .build();
      // The job needs no data, because hooks replace all code that reads them.
      JobDetail job = JobBuilder.newJob(CronJob.class).withIdentity(noteId, GROUP).build();
      present.scheduleJob(job, Set.of(trigger), true);
      LOGGER.info("Note scheduled note={} cron=\"{}\"", noteId, cron);
    } catch (ParseException | SchedulerException | RuntimeException e) {
      LOGGER.warn("Note not scheduled note={} cron=\"{}\"", noteId, cron, e);
      unschedule(noteId);
    }
  }

  /** Removes the schedule of a note on this server. Returns false if the note has none. */
  boolean unschedule(String noteId) {
    Scheduler present = scheduler;
    try {
      boolean was = present != null && present.deleteJob(new JobKey(noteId, GROUP));
      if (was) {
        LOGGER.info("Schedule removed note={}", noteId);
      }
      return was;
    } catch (SchedulerException e) {
      LOGGER.warn("Schedule not removed note={}", noteId, e);
      return true;
    }
  }

  /** True if {@link #schedule} would change when the note fires. */
  boolean differs(String noteId, String cron) {
    Scheduler present = scheduler;
    if (present == null) {
      return false;
    }
    try {
      Trigger trigger = present.getTrigger(trigger(noteId));
      return trigger instanceof CronTrigger
          ? !((CronTrigger) trigger).getCronExpression().equalsIgnoreCase(cron)
          : cron != null && willFire(cron);
    } catch (SchedulerException e) {
      LOGGER.debug("Schedule not compared note={}", noteId, e);
      return false;
    }
  }

  /** Quartz accepts no trigger for an expression that is invalid or has no further time. */
  static boolean willFire(String cron) {
    try {
      return CronExpressions.parse(cron).getNextValidTimeAfter(Date.from(Instant.now())) != null;
    } catch (ParseException | RuntimeException e) {
      return false;
    }
  }

  private static TriggerKey trigger(String noteId) {
    return new TriggerKey("trigger_" + noteId, GROUP);
  }

  /** The cron expression of each scheduled note. */
  synchronized Map<String, String> expressions() {
    Scheduler present = scheduler;
    if (present == null || !changed.getAndSet(false)) {
      return listed;
    }
    try {
      Map<String, String> expressions = new TreeMap<>();
      for (TriggerKey key : present.getTriggerKeys(GroupMatcher.anyTriggerGroup())) {
        Trigger trigger = present.getTrigger(key);
        if (trigger instanceof CronTrigger) {
          expressions.put(
              trigger.getJobKey().getName(), ((CronTrigger) trigger).getCronExpression());
        }
      }
      listed = Collections.unmodifiableMap(expressions);
    } catch (SchedulerException e) {
      changed.set(true);
      LOGGER.warn("Schedules not listed", e);
    }
    return listed;
  }
}

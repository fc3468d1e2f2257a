// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.hooks;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Map;
import net.bytebuddy.asm.Advice;
import org.apache.zeppelin.notebook.Note;
import org.quartz.JobExecutionContext;
import org.quartz.Scheduler;

/**
 * Advice for {@code QuartzSchedulerService}, {@code CronJob}, the listener that can veto a job, and
 * the configuration of a {@code Note}.
 */
final class CronHooks {

  private CronHooks() {}

  static final class Started {
    @Advice.OnMethodExit
    static void exit(@Advice.FieldValue("scheduler") Scheduler scheduler) {
      Cluster cluster = ClusterHooks.cluster();
      if (cluster != null) {
        cluster.schedulerStarted(scheduler);
      }
    }
  }

  static final class Refreshed {
    /** Zeppelin calls the method for each note at its start, and would parse all of them. */
    @Advice.OnMethodEnter(skipOn = Advice.OnNonDefaultValue.class)
    static boolean enter(@Advice.Argument(0) String noteId) {
      Cluster cluster = ClusterHooks.cluster();
      return cluster != null && cluster.readsSchedule(noteId);
    }

    /**
     * Zeppelin's method declares no exception, but the user who changes the schedule must see the
     * error.
     */
    @Advice.OnMethodExit
    static void exit(
        @Advice.Enter boolean skipped,
        @Advice.Argument(0) String noteId,
        @Advice.Return(readOnly = false) boolean scheduled) {
      Cluster cluster = ClusterHooks.cluster();
      if (skipped) {
        // Otherwise Zeppelin 0.10 loads the note, in order to unload it.
        scheduled = true;
      } else if (cluster != null) {
        try {
          cluster.scheduleRefreshed(noteId);
        } catch (IOException e) {
          throw new UncheckedIOException(e);
        }
      }
    }
  }

  static final class Configured {
    /** A firing must not see the user that a request has named before it is checked. */
    @Advice.OnMethodEnter
    static void enter(@Advice.This Note note, @Advice.Argument(0) Map<String, Object> config) {
      Cluster cluster = ClusterHooks.cluster();
      if (cluster != null && config != null) {
        try {
          cluster.notes().configures(note, config);
        } catch (IOException e) {
          throw new UncheckedIOException(e);
        }
      }
    }
  }

  static final class Fires {
    /** Skips a job that fires before the module has put the scheduler on standby. */
    @Advice.OnMethodEnter(skipOn = Advice.OnNonDefaultValue.class)
    static boolean enter(@Advice.Argument(0) JobExecutionContext context) {
      if (ClusterHooks.cluster() == null) {
        return false;
      }
      // Zeppelin's listener fails without a result.
      context.setResult("skipped");
      return true;
    }
  }

  static final class Veto {
    /**
     * Skips Zeppelin's check of the note. The note's owner makes this check, and here it would only
     * load the note.
     */
    @Advice.OnMethodEnter(skipOn = Advice.OnNonDefaultValue.class)
    static boolean enter() {
      return ClusterHooks.cluster() != null;
    }
  }
}

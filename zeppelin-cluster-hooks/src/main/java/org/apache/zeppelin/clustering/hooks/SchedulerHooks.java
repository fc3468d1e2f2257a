// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.hooks;

import net.bytebuddy.asm.Advice;
import org.apache.zeppelin.scheduler.Job;

/** Advice for {@code RemoteScheduler}: the status of runs. */
final class SchedulerHooks {

  private SchedulerHooks() {}

  /**
   * Zeppelin reads the status three times, and takes a job for ended that starts between two
   * readings (0.10.0 to 0.12.1). This advice uses no class of the module, because a build with
   * {@code -Pcluster} also puts it into interpreter processes.
   */
  static final class Terminated {
    private Terminated() {}

    @Advice.OnMethodExit
    static void exit(@Advice.This Job<?> job, @Advice.Return(readOnly = false) boolean terminated) {
      if (terminated) {
        Job.Status status = job.getStatus();
        terminated = !(status.isReady() || status.isPending() || status.isRunning());
      }
    }
  }

  /**
   * Prevents an ended paragraph from staying RUNNING. Zeppelin sets RUNNING when the process
   * reports it, even if the run has ended meanwhile (0.10.0 to 0.12.1). The end of a run is set
   * under the lock of the job, so RUNNING is set under this lock too. The paragraph can be PENDING
   * for its next run by then.
   */
  static final class Report {
    private Report() {}

    @Advice.OnMethodEnter(skipOn = Advice.OnNonDefaultValue.class)
    static boolean enter(
        @Advice.This Object runner,
        @Advice.Argument(0) Job<?> job,
        @Advice.Argument(2) Job.Status reported,
        @Advice.FieldValue("jobExecuted") boolean executed,
        @Advice.FieldValue(value = "jobSubmittedRemotely", readOnly = false) boolean submitted) {
      if (ClusterHooks.cluster() == null || reported != Job.Status.RUNNING) {
        return false;
      }
      submitted = true;
      synchronized (job) {
        if (!executed && job.getStatus() == Job.Status.PENDING) {
          job.setStatus(Job.Status.RUNNING);
        }
      }
      // See WaitHooks.Submitted.
      synchronized (runner) {
        runner.notifyAll();
      }
      return true;
    }
  }

  /**
   * A process can still report the final status of the paragraph's last run. Zeppelin then stops
   * polling, and the new run is neither shown nor saved as RUNNING (0.10.0 to 0.12.1).
   */
  static final class Polled {
    private Polled() {}

    @Advice.OnMethodExit
    static void exit(
        @Advice.FieldValue("job") Job<?> job, @Advice.Return(readOnly = false) Job.Status status) {
      if (ClusterHooks.cluster() != null && status.isCompleted() && job.getStatus().isPending()) {
        status = Job.Status.PENDING;
      }
    }
  }
}

// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.hooks;

import net.bytebuddy.asm.Advice;
import org.apache.zeppelin.interpreter.Interpreter;
import org.apache.zeppelin.interpreter.remote.RemoteInterpreter;
import org.apache.zeppelin.notebook.Paragraph;
import org.apache.zeppelin.scheduler.Job;
import org.apache.zeppelin.scheduler.JobListener;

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
   * Corrects three cases in which a run is neither shown nor saved as RUNNING (0.10.0 to 0.12.1).
   *
   * <ul>
   *   <li>The scheduler of a whole note asks the interpreter of its first paragraph about all.
   *   <li>A process can still report the final status of the paragraph's last run. Zeppelin then
   *       stops polling.
   *   <li>It also stops when a call fails, although the run can wait for a silent machine.
   * </ul>
   */
  static final class Polled {
    private Polled() {}

    /** Returns null if Zeppelin must ask. */
    @SuppressWarnings({"rawtypes", "unchecked"}) // The listener is generic only in some releases.
    @Advice.OnMethodEnter(skipOn = Advice.OnNonDefaultValue.class)
    static Job.Status enter(
        @Advice.FieldValue("job") Job<?> job,
        @Advice.FieldValue("listener") JobListener runner,
        @Advice.FieldValue(value = "lastStatus", readOnly = false) Job.Status last) {
      Interpreter own = job instanceof Paragraph ? ((Paragraph) job).getInterpreter() : null;
      if (ClusterHooks.cluster() == null || !(own instanceof RemoteInterpreter)) {
        return null;
      }
      if (last == null && job.getStatus() == Job.Status.PENDING) {
        // Zeppelin asks the first time before it has sent the paragraph.
        last = Job.Status.PENDING;
        return last;
      }
      RemoteInterpreter remote = (RemoteInterpreter) own;
      boolean runs;
      try {
        runs = remote.isOpened() && Job.Status.RUNNING.name().equals(remote.getStatus(job.getId()));
      } catch (RuntimeException e) {
        // The run reports a failure that lasts.
        runs = false;
      }
      if (runs) {
        runner.onStatusChange(job, Job.Status.PENDING, Job.Status.RUNNING);
        return Job.Status.RUNNING;
      }
      return job.getStatus();
    }

    @Advice.OnMethodExit(onThrowable = RuntimeException.class)
    static void exit(
        @Advice.Enter Job.Status asked,
        @Advice.Thrown(readOnly = false) RuntimeException failure,
        @Advice.FieldValue("job") Job<?> job,
        @Advice.Return(readOnly = false) Job.Status status) {
      if (asked != null) {
        status = asked;
      } else if (failure != null) {
        if (ClusterHooks.cluster() != null) {
          failure = null;
          status = job.getStatus();
        }
      } else if (ClusterHooks.cluster() != null
          && status.isCompleted()
          && job.getStatus().isPending()) {
        status = Job.Status.PENDING;
      }
    }
  }
}

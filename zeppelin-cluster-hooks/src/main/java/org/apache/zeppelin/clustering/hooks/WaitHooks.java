// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.hooks;

import java.util.List;
import net.bytebuddy.asm.Advice;

/**
 * Replaces the sleeps of 100 ms on the way of a paragraph by signals. {@code RemoteScheduler}
 * sleeps until its job runs or has ended (0.10.0 to 0.12.1).
 */
final class WaitHooks {

  /** For a change without a signal, such as the abort of a job in the queue. As in Zeppelin. */
  private static final long CHECK_MILLIS = 100;

  private static final String RUNNER = "scheduler.RemoteScheduler$JobRunner";

  private WaitHooks() {}

  static void addTo(List<Hook> hooks) {
    hooks.add(
        Hook.forPurpose("start the next paragraph of a session without a sleep")
            .in(RUNNER)
            .method("isJobSubmittedInRemote", new String[0])
            .advice("WaitHooks$Submitted"));
    hooks.add(
        Hook.forPurpose("start the next paragraph of a note without a sleep")
            .in(RUNNER)
            .method("isJobExecuted", new String[0])
            .advice("WaitHooks$Executed"));
    hooks.add(
        Hook.forPurpose("wake the scheduler when its job has ended")
            .in("scheduler.RemoteScheduler$JobStatusPoller")
            .method("shutdown", new String[0])
            .advice("WaitHooks$Ended"));
  }

  /**
   * Blocks, so that Zeppelin's loop ends at its first check. That loop still handles an interrupt.
   * {@link SchedulerHooks.Report} and {@link Ended} signal.
   */
  static final class Submitted {
    private Submitted() {}

    @Advice.OnMethodEnter
    static void enter(
        @Advice.This Object runner, @Advice.FieldValue("jobSubmittedRemotely") boolean submitted) {
      if (ClusterHooks.cluster() == null) {
        return;
      }
      try {
        synchronized (runner) {
          // Each use of the parameter reads the field.
          while (!submitted) {
            runner.wait(CHECK_MILLIS);
          }
        }
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }
  }

  /** Like {@link Submitted}, for the scheduler of a whole note. */
  static final class Executed {
    private Executed() {}

    @Advice.OnMethodEnter
    static void enter(
        @Advice.This Object runner, @Advice.FieldValue("jobExecuted") boolean executed) {
      if (ClusterHooks.cluster() == null) {
        return;
      }
      try {
        synchronized (runner) {
          while (!executed) {
            runner.wait(CHECK_MILLIS);
          }
        }
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }
  }

  /** The runner of a job stops the poller immediately after it has set both fields. */
  static final class Ended {
    private Ended() {}

    @Advice.OnMethodEnter
    static void enter(@Advice.FieldValue("listener") Object runner) {
      if (ClusterHooks.cluster() != null) {
        synchronized (runner) {
          runner.notifyAll();
        }
      }
    }
  }
}

// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.hooks;

import java.util.List;
import net.bytebuddy.asm.Advice;
import org.apache.zeppelin.interpreter.InterpreterResult;
import org.apache.zeppelin.notebook.Paragraph;
import org.apache.zeppelin.scheduler.Job;

/**
 * Replaces the sleeps of 100 ms on the way of a paragraph by signals. {@code RemoteScheduler}
 * sleeps until its job runs or has ended, and a blocking {@code Paragraph.execute} until the result
 * is there (0.10.0 to 0.12.1).
 */
final class WaitHooks {

  /** For a change without a signal, such as the abort of a job in the queue. As in Zeppelin. */
  private static final long CHECK_MILLIS = 100;

  private static final String RUNNER = "scheduler.RemoteScheduler$JobRunner";
  private static final String PARAGRAPH = "notebook.Paragraph";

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
    hooks.add(
        Hook.forPurpose("answer a blocking run without a sleep")
            .in(PARAGRAPH)
            .method("execute", "java.lang.String", "boolean")
            .advice("WaitHooks$Blocking"));
    hooks.add(
        Hook.forPurpose("wake a blocking run when its paragraph has ended")
            .in(PARAGRAPH)
            .method("setStatus", "org.apache.zeppelin.scheduler.Job$Status")
            .advice("WaitHooks$Completed"));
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

  /**
   * Waits on the lock of the paragraph. The scheduler holds it from the last status until the
   * result is saved and sent to the browsers, so the answer to the caller comes after both.
   */
  static final class Blocking {
    private Blocking() {}

    @Advice.OnMethodEnter
    static boolean enter(@Advice.Argument(value = 1, readOnly = false) boolean blocking) {
      boolean waits = blocking && ClusterHooks.cluster() != null;
      if (waits) {
        blocking = false;
      }
      return waits;
    }

    @Advice.OnMethodExit
    static void exit(
        @Advice.Enter boolean waits,
        @Advice.This Paragraph paragraph,
        @Advice.Return(readOnly = false) boolean success) {
      if (!waits || !success) {
        return;
      }
      try {
        synchronized (paragraph) {
          while (!paragraph.getStatus().isCompleted()) {
            paragraph.wait(CHECK_MILLIS);
          }
          success = paragraph.getStatus() == Job.Status.FINISHED;
        }
      } catch (InterruptedException e) {
        // Like Zeppelin, fail the paragraph first: an interrupted thread could not save it.
        paragraph.setReturn(
            new InterpreterResult(InterpreterResult.Code.ERROR, "Unexpected exception: " + e), e);
        paragraph.setStatus(Job.Status.ERROR);
        success = false;
        Thread.currentThread().interrupt();
      }
    }
  }

  /** Takes no lock itself: other callers hold locks that the save of a result needs. */
  static final class Completed {
    private Completed() {}

    @Advice.OnMethodExit
    static void exit(@Advice.This Object paragraph) {
      if (ClusterHooks.cluster() != null && Thread.holdsLock(paragraph)) {
        paragraph.notifyAll();
      }
    }
  }
}

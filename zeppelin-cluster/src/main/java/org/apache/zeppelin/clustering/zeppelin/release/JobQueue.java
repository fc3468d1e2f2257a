// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.release;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.scheduler.AbstractScheduler;
import org.apache.zeppelin.scheduler.Job;
import org.apache.zeppelin.scheduler.Scheduler;

/** The jobs that wait in a scheduler of Zeppelin. */
@TouchesZeppelin("cancel the waiting runs of a session that was closed or whose process has ended")
public final class JobQueue {

  static final NamedMember QUEUE =
      NamedMember.field(
          "cancel the waiting runs of a session that was closed or whose process has ended",
          "org.apache.zeppelin.scheduler.AbstractScheduler",
          "queue");

  static final NamedMember ABORTED =
      NamedMember.field(
          "execute the code that was started", "org.apache.zeppelin.scheduler.Job", "aborted");

  private JobQueue() {}

  /** Decides whether the scheduler ends the job as ABORT. Calls no interpreter. */
  public static void setAborted(Job<?> job, boolean aborted) {
    ABORTED.write(job, aborted);
  }

  /** Removes all waiting jobs and returns them. They can be submitted again. */
  @SuppressWarnings("unchecked") // Zeppelin 0.10 has a queue of raw jobs.
  public static List<Job<?>> drain(Scheduler scheduler) {
    if (!(scheduler instanceof AbstractScheduler)) {
      return new ArrayList<>();
    }
    List<Job<?>> waiting = new ArrayList<>();
    ((BlockingQueue<Job<?>>) QUEUE.read(scheduler)).drainTo(waiting);
    return waiting;
  }
}

// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.interpreters;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.zeppelin.release.JobQueue;
import org.apache.zeppelin.interpreter.Interpreter;
import org.apache.zeppelin.interpreter.ManagedInterpreterGroup;
import org.apache.zeppelin.notebook.Paragraph;
import org.apache.zeppelin.scheduler.Job;
import org.apache.zeppelin.scheduler.Scheduler;
import org.apache.zeppelin.scheduler.SchedulerFactory;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Removes the job queue of an interpreter whose process has ended. */
@TouchesZeppelin("cancel the waiting runs of a session that was closed or whose process has ended")
final class DroppedScheduler {

  private static final Logger LOGGER = LoggerFactory.getLogger(DroppedScheduler.class);

  private DroppedScheduler() {}

  /**
   * Removes the schedulers of a session and aborts their waiting jobs, which would otherwise wait
   * forever. Jobs that the process has received are not changed. Does not call the process.
   */
  static void dropAll(String interpreterGroupId, List<Interpreter> session) {
    // Collect all schedulers first: getScheduler() creates a new one if it was removed.
    session.stream()
        .map(Interpreter::getScheduler)
        .distinct()
        .collect(Collectors.toList())
        .forEach(scheduler -> drop(interpreterGroupId, scheduler));
  }

  static void drop(String interpreterGroupId, Scheduler scheduler) {
    // Empty the queue first. For each job in it, removeScheduler() would call the process and abort
    // the job's next run. Meanwhile, no paragraph of this server could be submitted.
    List<Job<?>> waiting = JobQueue.drain(scheduler);
    for (Job<?> job : jobs(scheduler)) {
      if (!waiting.contains(job) && isQueued(job) && isOf(interpreterGroupId, job)) {
        // Since 0.11, the scheduler has already taken the next job from its queue. It aborts this
        // job when the job before has ended. With ABORT before that, users could start the
        // paragraph again, and the scheduler would run it a second time.
        QueuedRun.cancel((Paragraph) job);
      }
    }
    try {
      SchedulerFactory.singleton().removeScheduler(scheduler.getName());
    } catch (RuntimeException e) {
      LOGGER.warn("Scheduler not stopped name={}", scheduler.getName(), e);
    }
    // Jobs that were submitted meanwhile.
    waiting.addAll(JobQueue.drain(scheduler));
    List<Job<?>> ended = new ArrayList<>();
    for (Job<?> job : waiting) {
      if (isOf(interpreterGroupId, job)) {
        ended.add(job);
      } else {
        // If Zeppelin runs a whole note, its interpreters share a scheduler.
        ((Paragraph) job).getInterpreter().getScheduler().submit(job);
      }
    }
    // Set the status last: Zeppelin then saves the note and notifies the browsers.
    ended.forEach(job -> job.setStatus(Job.Status.ABORT));
  }

  /** True if a job of the group runs or waits. */
  static boolean hasJobs(ManagedInterpreterGroup group) {
    return List.copyOf(group.values()).stream()
        .flatMap(List::stream)
        .flatMap(interpreter -> jobs(interpreter.getScheduler()).stream())
        .anyMatch(
            job -> (job.getStatus().isPending() || job.isRunning()) && isOf(group.getId(), job));
  }

  private static boolean isQueued(Job<?> job) {
    return job instanceof Paragraph && QueuedRun.is((Paragraph) job);
  }

  private static boolean isOf(String interpreterGroupId, Job<?> job) {
    Interpreter interpreter = job instanceof Paragraph ? ((Paragraph) job).getInterpreter() : null;
    return interpreter == null
        || interpreter.getInterpreterGroup() == null
        || interpreter.getInterpreterGroup().getId().equals(interpreterGroupId);
  }

  /** The jobs of the scheduler that the process of the group has received. */
  static List<Job<?>> sent(String interpreterGroupId, Scheduler scheduler) {
    return jobs(scheduler).stream()
        .filter(job -> !isQueued(job) && isOf(interpreterGroupId, job))
        .collect(Collectors.toList());
  }

  @SuppressWarnings({"unchecked", "rawtypes"})
  private static List<Job<?>> jobs(Scheduler scheduler) {
    return (List) scheduler.getAllJobs();
  }
}

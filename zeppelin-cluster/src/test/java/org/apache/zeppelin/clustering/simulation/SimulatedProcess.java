// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.simulation;

import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.apache.zeppelin.clustering.jobs.JobLife.Answer;
import org.apache.zeppelin.clustering.jobs.JobLife.Cancel;
import org.apache.zeppelin.clustering.simulation.schedule.Scheduler;

/**
 * Plays the processes of one interpreter group. Each accepts an id once, outlives all servers, and
 * can fall silent or be replaced.
 */
final class SimulatedProcess {

  private static final int CALL_NANOS = 20_000_000;

  private final Scheduler scheduler = Scheduler.current();
  private final int longestNanos;
  private final Set<String> interrupted = new HashSet<>();

  /** The jobs whose code has ended in a former process. */
  private final Set<String> finished = new HashSet<>();

  /** Only their confirmed cancel ends these jobs. */
  private final Set<String> endless = new HashSet<>();

  /** When the code of each job in the present process ends. */
  private final Map<String, Long> endNanos = new HashMap<>();

  /** The jobs that the present process refuses. */
  private final Set<String> refused = new HashSet<>();

  private long silentUntil;
  private long epoch = 1;

  /**
   * @param longestNanos the longest time of a job, and of a silence
   */
  SimulatedProcess(int longestNanos) {
    this.longestNanos = longestNanos;
  }

  long epoch() {
    return epoch;
  }

  void replace() {
    endNanos.keySet().stream().filter(this::hasFinished).forEach(finished::add);
    epoch++;
    endNanos.clear();
    refused.clear();
  }

  void fallSilent() {
    silentUntil = scheduler.nowNanos() + scheduler.random(longestNanos);
  }

  void cancelConfirmed(String job) {
    if ((!endNanos.containsKey(job) || runs(job)) && scheduler.random(2) == 0) {
      endless.add(job);
    }
  }

  private boolean runs(String job) {
    return endNanos.containsKey(job)
        && !interrupted.contains(job)
        && (endless.contains(job) || scheduler.nowNanos() < endNanos.get(job));
  }

  private void call(long process) throws IOException {
    scheduler.await(() -> false, scheduler.random(CALL_NANOS));
    if (process != epoch || scheduler.nowNanos() < silentUntil) {
      throw new IOException("The process does not answer");
    }
  }

  /**
   * Sends a job to the process with this epoch, and waits for its end.
   *
   * @param mayBegin false to let the process refuse the job if it does not have it yet
   */
  Answer execute(long process, SimulatedParagraph sender, boolean mayBegin) {
    String job = sender.id;
    scheduler.await(() -> false, scheduler.random(CALL_NANOS));
    if (process == epoch && !endNanos.containsKey(job)) {
      if (!mayBegin || refused.contains(job) || !sender.begin()) {
        refused.add(job);
        return Answer.NOT_RUN;
      }
      endNanos.put(job, scheduler.nowNanos() + scheduler.random(longestNanos));
    }
    while (process == epoch && (runs(job) || scheduler.nowNanos() < silentUntil)) {
      if (!sender.isKept()) {
        return Answer.LOST;
      }
      scheduler.await(() -> process != epoch, longestNanos / 4);
    }
    if (process != epoch) {
      return Answer.LOST;
    }
    // Some interpreters call a cancel a success.
    return interrupted.contains(job) && scheduler.random(2) == 0 ? Answer.ERROR : Answer.SUCCESS;
  }

  boolean isRunning(long process, String job) throws IOException {
    call(process);
    return runs(job);
  }

  Cancel cancel(long process, String job) throws IOException {
    if (scheduler.nowNanos() < silentUntil) {
      Covered.CANCEL_IN_A_SILENCE.count();
    }
    call(process);
    if (!endNanos.containsKey(job)) {
      refused.add(job);
    } else if (runs(job)) {
      Covered.INTERRUPTED_JOB.count();
      interrupted.add(job);
    } else if (!interrupted.contains(job)) {
      return Cancel.MISSED;
    }
    return Cancel.DELIVERED;
  }

  boolean wasInterrupted(String job) {
    return interrupted.contains(job);
  }

  /** True if the code has run to its end. */
  boolean hasFinished(String job) {
    return finished.contains(job)
        || (endNanos.containsKey(job) && !runs(job) && !wasInterrupted(job));
  }
}

// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.threads;

import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** The threads and the timer that all {@link Lane lanes} of the JVM share. Thread-safe. */
final class Carriers {

  /**
   * Periodic tasks start together at this interval: to wake a thread costs more than most of them.
   */
  static final long BEAT_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

  /** After this time, work that has not started gets another thread. */
  private static final long PATIENCE_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

  /** These threads stay, so that lanes continue while the JVM cannot create a thread. */
  private static final int RESERVE = 4;

  static final Carriers SHARED =
      new Carriers(
          new ThreadPoolExecutor(
              RESERVE,
              Integer.MAX_VALUE,
              DaemonThreads.KEEP_SECONDS,
              TimeUnit.SECONDS,
              new SynchronousQueue<>(),
              work -> thread(work, "cluster-spare")),
          DaemonThreads.timer(work -> thread(work, "cluster-timer")));

  private final Executor threads;
  private final ScheduledExecutorService timer;
  private final Set<Periodic> periodic = new CopyOnWriteArraySet<>();

  /** A task that runs at beats. Times are those of {@link System#nanoTime}. */
  interface Periodic {

    /** False while the task runs or waits in its lane. Does not block. */
    boolean isDue(long nanos);

    /** May block. Several threads can call this for one beat. */
    void runIfDue(long nanos);
  }

  /**
   * @param threads starts each task at once, on another thread
   */
  Carriers(Executor threads, ScheduledExecutorService timer) {
    this.threads = threads;
    this.timer = timer;
    DaemonThreads.repeat(
        timer,
        () -> beat(System.nanoTime() + BEAT_NANOS / 2),
        BEAT_NANOS,
        BEAT_NANOS,
        TimeUnit.NANOSECONDS);
  }

  /** Inherits no thread-local values: Shiro's would give the login of one user to all lanes. */
  private static Thread thread(Runnable work, String name) {
    Thread thread = new Thread(null, work, name, 0, false);
    thread.setDaemon(true);
    thread.setContextClassLoader(Carriers.class.getClassLoader());
    return thread;
  }

  /** Runs the work on another thread, as soon as there is one. */
  void start(Runnable work) {
    if (!tryStart(work)) {
      DaemonThreads.offer(timer, () -> start(work), BEAT_NANOS, TimeUnit.NANOSECONDS);
    }
  }

  private boolean tryStart(Runnable work) {
    try {
      threads.execute(work);
      return true;
    } catch (OutOfMemoryError noThread) {
      // No log line: the timer must not wait for a disk.
      return false;
    }
  }

  /**
   * @param signal runs on the timer, and must not block
   */
  Future<?> after(long nanos, Runnable signal) {
    return timer.schedule(signal, nanos, TimeUnit.NANOSECONDS);
  }

  void add(Periodic task) {
    periodic.add(task);
  }

  void remove(Periodic task) {
    periodic.remove(task);
  }

  /** One thread runs all due tasks. If one of them blocks, another thread runs the rest. */
  private void beat(long nanos) {
    if (periodic.stream().anyMatch(task -> task.isDue(nanos))
        && tryStart(() -> periodic.forEach(task -> task.runIfDue(nanos)))) {
      DaemonThreads.offer(timer, () -> beat(nanos), PATIENCE_NANOS, TimeUnit.NANOSECONDS);
    }
  }
}

// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.reconcile;

import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.apache.zeppelin.clustering.health.Operations;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.threads.Action;
import org.apache.zeppelin.clustering.threads.DaemonThreads;

/**
 * Runs the background work of a server. A {@link Task} has threads only while it works, and never
 * waits for those of another. So a task that blocks delays no other. While the JVM cannot create a
 * thread, the tasks take turns on the present ones. Thread-safe.
 */
public final class Reconciler implements AutoCloseable {

  /** A full heap can drop the alarm of a task, but does not end a periodic check. */
  private static final long CHECK_SECONDS = 10;

  final Metadata metadata;
  final Operations health;
  final ScheduledExecutorService timer;
  final ExecutorService threads;

  private final LongSupplier nanoTicker;
  private final long originNanos;
  private final List<Task> tasks = new CopyOnWriteArrayList<>();

  /** Brings one key in order. It may block. */
  @FunctionalInterface
  public interface Step {
    /**
     * Whatever this throws is logged, retried, and reported to health if it lasts.
     *
     * @return false for a retry without a report, because the key waits for something
     */
    boolean run(String key) throws Exception;
  }

  public Reconciler(Metadata metadata, Operations health) {
    this(
        metadata,
        health,
        DaemonThreads.scheduler("cluster-reconciler"),
        DaemonThreads.pool("cluster-task"),
        System::nanoTime);
  }

  Reconciler(
      Metadata metadata,
      Operations health,
      ScheduledExecutorService timer,
      ExecutorService threads,
      LongSupplier nanoTicker) {
    this.metadata = metadata;
    this.health = health;
    this.timer = timer;
    this.threads = threads;
    this.nanoTicker = nanoTicker;
    this.originNanos = nanoTicker.getAsLong();
    DaemonThreads.repeat(
        timer, () -> tasks.forEach(Task::check), CHECK_SECONDS, CHECK_SECONDS, TimeUnit.SECONDS);
  }

  /**
   * Registers a task with keys. It does nothing until it is woken, or gets a trigger.
   *
   * @param name for health, the log and thread dumps, such as {@code note-copies}
   */
  public Task task(String name, Step step) {
    Task task = new Task(this, name, step);
    tasks.add(task);
    return task;
  }

  /** Registers a task without keys. Each round is one {@link Step}. */
  public Task single(String name, Callable<Boolean> step) {
    return task(name, round -> step.call());
  }

  /** Like {@link #single}, for work that is done unless it throws. */
  public Task action(String name, Action<?> work) {
    return task(
        name,
        round -> {
          work.run();
          return true;
        });
  }

  /** Ends each back-off. Call this when a cause of many failures has gone. */
  public void retryNow() {
    tasks.forEach(Task::retryNow);
  }

  long nowMillis() {
    return TimeUnit.NANOSECONDS.toMillis(nanoTicker.getAsLong() - originNanos);
  }

  void remove(Task task) {
    tasks.remove(task);
  }

  /** Closes the tasks that are still open. Does not block. */
  @Override
  public void close() {
    tasks.forEach(Task::close);
    timer.shutdownNow();
    threads.shutdown();
  }
}

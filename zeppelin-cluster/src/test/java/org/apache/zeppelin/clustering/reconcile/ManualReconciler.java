// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.reconcile;

import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.RunnableScheduledFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.health.Operations;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.servers.wire.FailingOperation;

/** A real reconciler whose clock and only thread are those of the test. */
public final class ManualReconciler {

  private final Queue<Runnable> ready = new ConcurrentLinkedQueue<>();
  private final TreeMap<Long, List<Runnable>> alarms = new TreeMap<>();
  private long millis;
  boolean hasThreads = true;
  public final Operations health = new Operations(this::nanos);
  public final Reconciler reconciler;

  /** For tasks that do not follow the log. */
  public ManualReconciler() {
    this(null);
  }

  public ManualReconciler(Metadata metadata) {
    // No mocks, so that a test can create this object while it stubs another.
    ScheduledExecutorService executor =
        new ScheduledThreadPoolExecutor(0, work -> null) {
          @Override
          public void execute(Runnable work) {
            if (!hasThreads) {
              throw new OutOfMemoryError("unable to create native thread");
            }
            ready.add(work);
          }

          @Override
          public ScheduledFuture<?> schedule(Runnable work, long delay, TimeUnit unit) {
            RunnableScheduledFuture<?> alarm =
                (RunnableScheduledFuture<?>) super.schedule(work, delay, unit);
            alarms
                .computeIfAbsent(millis + unit.toMillis(delay), at -> new ArrayList<>())
                .add(alarm);
            return alarm;
          }

          @Override
          public ScheduledFuture<?> scheduleWithFixedDelay(
              Runnable work, long first, long delay, TimeUnit unit) {
            return schedule(
                () -> {
                  work.run();
                  scheduleWithFixedDelay(work, delay, delay, unit);
                },
                first,
                unit);
          }
        };
    reconciler = new Reconciler(metadata, health, executor, executor, this::nanos);
  }

  public long nanos() {
    return TimeUnit.MILLISECONDS.toNanos(millis);
  }

  public long millis() {
    return millis;
  }

  /** Runs the steps that are due. */
  public void run() {
    while (!ready.isEmpty()) {
      ready.remove().run();
    }
  }

  /** Runs the steps for which the work waits on another thread. */
  public void runDuring(Runnable work) {
    CompletableFuture<Void> ended = CompletableFuture.runAsync(work);
    while (!ended.isDone()) {
      run();
    }
    ended.join();
  }

  /** Advances the clock, and runs each step at its time. */
  public void pass(long duration) {
    long end = millis + duration;
    run();
    while (alarms.floorKey(end) != null) {
      millis = Math.max(millis, alarms.firstKey());
      alarms.pollFirstEntry().getValue().forEach(Runnable::run);
      run();
    }
    millis = Math.max(millis, end);
  }

  /** Advances the clock within a step. */
  public void spend(long duration) {
    millis += duration;
  }

  /** The tasks and keys that health names. */
  public List<String> reported() {
    return health.failing().stream().map(FailingOperation::getSubject).collect(Collectors.toList());
  }
}

// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.simulation.schedule;

import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Delayed;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;

/**
 * A scheduled executor with simulated threads and a simulated clock. It replaces the one of the
 * JDK.
 */
public final class Timer extends ScheduledThreadPoolExecutor {

  private final Pool.Lanes lanes;

  /** In the place of the module's {@code Scheduler}. */
  public Timer(String unusedName) {
    this(1);
  }

  public Timer(int threads) {
    this(threads, Thread::new);
  }

  public Timer(int threads, ThreadFactory factory) {
    super(threads, factory);
    this.lanes = new Pool.Lanes(threads);
  }

  private static final class Planned<V> extends FutureTask<V> implements ScheduledFuture<V> {
    Planned(Callable<V> work) {
      super(work);
    }

    @Override
    public long getDelay(TimeUnit unit) {
      return 0;
    }

    @Override
    public int compareTo(Delayed other) {
      return 0;
    }
  }

  @Override
  public boolean prestartCoreThread() {
    return false;
  }

  @Override
  public void execute(Runnable work) {
    lanes.execute(work);
  }

  @Override
  public Future<?> submit(Runnable work) {
    return schedule(work, 0, TimeUnit.NANOSECONDS);
  }

  @Override
  public <V> Future<V> submit(Callable<V> work) {
    return schedule(work, 0, TimeUnit.NANOSECONDS);
  }

  @Override
  public ScheduledFuture<?> schedule(Runnable work, long delay, TimeUnit unit) {
    return schedule(
        () -> {
          work.run();
          return null;
        },
        delay,
        unit);
  }

  @Override
  public <V> ScheduledFuture<V> schedule(Callable<V> work, long delay, TimeUnit unit) {
    Planned<V> planned = new Planned<>(work);
    later(planned, unit.toNanos(delay));
    return planned;
  }

  private void later(Runnable work, long nanos) {
    lanes.machine.after(
        nanos,
        () -> {
          if (!lanes.shut) {
            lanes.execute(work);
          }
        });
  }

  @Override
  public ScheduledFuture<?> scheduleWithFixedDelay(
      Runnable work, long first, long delay, TimeUnit unit) {
    Planned<Void> planned = new Planned<>(() -> null);
    repeat(planned, work, unit.toNanos(first), unit.toNanos(delay));
    return planned;
  }

  private void repeat(Future<?> planned, Runnable work, long first, long delay) {
    later(
        () -> {
          if (!planned.isCancelled()) {
            work.run();
            repeat(planned, work, delay, delay);
          }
        },
        first);
  }

  @Override
  public ScheduledFuture<?> scheduleAtFixedRate(
      Runnable work, long first, long period, TimeUnit unit) {
    return scheduleWithFixedDelay(work, first, period, unit);
  }

  @Override
  public void shutdown() {
    lanes.shut = true;
  }

  @Override
  public List<Runnable> shutdownNow() {
    return lanes.shutdownNow();
  }

  @Override
  public boolean isShutdown() {
    return lanes.shut;
  }

  @Override
  public boolean awaitTermination(long time, TimeUnit unit) {
    return lanes.awaitEnd(unit.toNanos(time));
  }
}

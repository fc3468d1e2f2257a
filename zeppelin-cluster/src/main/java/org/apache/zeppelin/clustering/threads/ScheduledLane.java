// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.threads;

import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Delayed;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Runs one task at a time, at once or after a delay. A shutdown cancels the tasks that are periodic
 * or not yet due. If a period is a multiple of {@link Carriers#BEAT_NANOS}, its task runs at the
 * nearest beat, up to 125 ms early or late. Thread-safe.
 */
final class ScheduledLane extends Lane implements ScheduledExecutorService {

  /** Keeps differences of times from overflowing. */
  private static final long LONGEST_NANOS = Long.MAX_VALUE / 4;

  private final Set<Timed<?>> pending = ConcurrentHashMap.newKeySet();

  ScheduledLane(String name) {
    this(name, Carriers.SHARED);
  }

  ScheduledLane(String name, Carriers carriers) {
    super(name, 1, carriers);
  }

  /** As in the JDK's scheduler, a failure of the task is not reported. */
  @Override
  public void execute(Runnable task) {
    super.execute(new FutureTask<>(task, null));
  }

  @Override
  public ScheduledFuture<?> schedule(Runnable task, long delay, TimeUnit unit) {
    return schedule(Executors.callable(task), delay, unit);
  }

  @Override
  public <V> ScheduledFuture<V> schedule(Callable<V> task, long delay, TimeUnit unit) {
    return begin(new Timed<>(task, 0, false), nanos(delay, unit));
  }

  @Override
  public ScheduledFuture<?> scheduleAtFixedRate(
      Runnable task, long first, long period, TimeUnit unit) {
    return repeat(task, nanos(first, unit), nanos(period, unit), true);
  }

  @Override
  public ScheduledFuture<?> scheduleWithFixedDelay(
      Runnable task, long first, long delay, TimeUnit unit) {
    return repeat(task, nanos(first, unit), nanos(delay, unit), false);
  }

  private static long nanos(long time, TimeUnit unit) {
    return Math.max(0, Math.min(unit.toNanos(time), LONGEST_NANOS));
  }

  private ScheduledFuture<?> repeat(Runnable task, long first, long period, boolean fixedRate) {
    if (period == 0) {
      throw new IllegalArgumentException("The period must be positive");
    }
    return begin(new Timed<>(Executors.callable(task), period, fixedRate), first);
  }

  private synchronized <V> Timed<V> begin(Timed<V> task, long delayNanos) {
    admit();
    task.dueNanos = System.nanoTime() + delayNanos;
    if (delayNanos > 0 || task.periodNanos > 0) {
      pending.add(task);
    }
    if (task.onBeat()) {
      carriers.add(task);
    }
    if (delayNanos == 0) {
      super.execute(task);
    } else {
      task.arm();
    }
    return task;
  }

  @Override
  public synchronized void shutdown() {
    super.shutdown();
    pending.forEach(task -> task.cancel(false));
  }

  private synchronized void enqueue(Timed<?> task) {
    if (task.periodNanos == 0) {
      pending.remove(task);
    }
    if (!task.isDone()) {
      super.execute(task);
    }
  }

  private final class Timed<V> extends FutureTask<V>
      implements ScheduledFuture<V>, Carriers.Periodic {

    /** 0 if the task runs once. */
    private final long periodNanos;

    private final boolean fixedRate;
    private final AtomicBoolean awaitsBeat = new AtomicBoolean();
    private volatile long dueNanos;
    private volatile Future<?> alarm;

    private Timed(Callable<V> task, long periodNanos, boolean fixedRate) {
      super(task);
      this.periodNanos = periodNanos;
      this.fixedRate = fixedRate;
    }

    private boolean onBeat() {
      return periodNanos > 0 && periodNanos % Carriers.BEAT_NANOS == 0;
    }

    private void arm() {
      if (onBeat()) {
        awaitsBeat.set(true);
      } else {
        alarm = carriers.after(getDelay(TimeUnit.NANOSECONDS), () -> enqueue(this));
      }
    }

    @Override
    public boolean isDue(long nanos) {
      return awaitsBeat.get() && nanos - dueNanos >= 0;
    }

    private synchronized boolean take(long nanos) {
      return isDue(nanos) && awaitsBeat.getAndSet(false);
    }

    @Override
    public void runIfDue(long nanos) {
      if (take(nanos)) {
        try {
          executeHere(this);
        } catch (RejectedExecutionException | OutOfMemoryError e) {
          // The next beat tries again, unless a shutdown has removed the task.
          arm();
        }
      }
    }

    @Override
    public void run() {
      if (periodNanos == 0) {
        super.run();
      } else if (runAndReset()) {
        long from = fixedRate ? dueNanos : System.nanoTime();
        dueNanos = from + periodNanos;
        arm();
      }
    }

    @Override
    protected void done() {
      pending.remove(this);
      if (onBeat()) {
        carriers.remove(this);
      } else if (alarm != null && isCancelled()) {
        alarm.cancel(false);
      }
    }

    @Override
    public long getDelay(TimeUnit unit) {
      return unit.convert(dueNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
    }

    @Override
    public int compareTo(Delayed other) {
      return equals(other)
          ? 0
          : Long.compare(getDelay(TimeUnit.NANOSECONDS), other.getDelay(TimeUnit.NANOSECONDS));
    }
  }
}

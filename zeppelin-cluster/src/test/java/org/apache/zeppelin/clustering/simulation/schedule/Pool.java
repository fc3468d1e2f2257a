// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.simulation.schedule;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** A thread pool with simulated threads. It replaces the one of the JDK. */
public final class Pool extends ThreadPoolExecutor {

  private final Lanes lanes;

  /** Replaces a {@code PatientPool}. */
  public Pool(int core, int max, BlockingQueue<Runnable> queue, ThreadFactory factory) {
    this(core, max, 0, TimeUnit.SECONDS, queue, factory);
  }

  public Pool(
      int core,
      int max,
      long keep,
      TimeUnit unit,
      BlockingQueue<Runnable> queue,
      ThreadFactory factory) {
    super(core, max, keep, unit, new LinkedBlockingQueue<>(), factory);
    this.lanes = new Lanes(max);
  }

  @Override
  public void execute(Runnable work) {
    lanes.execute(work);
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

  /** Runs work on a limited number of simulated threads. */
  static final class Lanes {
    final Scheduler scheduler = Scheduler.current();
    final Machine machine = Scheduler.here();
    private final int max;
    private final Queue<Runnable> waiting = new ArrayDeque<>();
    private int running;
    boolean shut;

    Lanes(int max) {
      this.max = max;
    }

    void execute(Runnable work) {
      if (shut) {
        throw new RejectedExecutionException("The executor is shut down");
      }
      waiting.add(work);
      if (running < max) {
        running++;
        machine.start(this::work);
      }
    }

    private void work() {
      try {
        Runnable next;
        while ((next = waiting.poll()) != null) {
          next.run();
          if (!waiting.isEmpty()) {
            scheduler.step();
          }
        }
      } finally {
        running--;
      }
    }

    List<Runnable> shutdownNow() {
      shut = true;
      List<Runnable> left = new ArrayList<>(waiting);
      waiting.clear();
      return left;
    }

    boolean awaitEnd(long nanos) {
      return scheduler.await(() -> running == 0, nanos);
    }
  }
}

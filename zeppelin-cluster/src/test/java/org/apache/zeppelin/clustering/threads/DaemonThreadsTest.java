// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.threads;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertNull;
import static org.junit.Assert.assertSame;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.Timeout;

/** What the executors add to those of the JDK. */
public class DaemonThreadsTest {

  @Rule public final Timeout hung = Timeout.seconds(60);

  private volatile boolean scarce = true;

  private Thread thread(Runnable work) {
    if (scarce) {
      throw new OutOfMemoryError("unable to create native thread, on purpose");
    }
    return new Thread(work);
  }

  @Test
  public void aSchedulerIsBusyOnlyWhileATaskRuns() throws Exception {
    ScheduledExecutorService scheduler = DaemonThreads.scheduler("watched");
    assertNull(DaemonThreads.busyNanos().get("watched"));
    long before = System.nanoTime();
    long busy = scheduler.submit(() -> DaemonThreads.busyNanos().get("watched")).get();
    assertTrue("counted from the begin of the task", busy <= System.nanoTime() - before);
    DaemonThreads.end(scheduler);
    assertNull(DaemonThreads.busyNanos().get("watched"));
  }

  @Test
  public void aTaskWaitsUntilTheJvmHasAThread() throws Exception {
    for (ExecutorService pool :
        List.of(
            new PatientPool(1, 1, new LinkedBlockingQueue<>(), this::thread),
            new PatientPool(0, Integer.MAX_VALUE, new SynchronousQueue<>(), this::thread))) {
      scarce = true;
      Future<String> task = pool.submit(() -> "done");
      scarce = false;
      assertEquals("done", task.get());
      pool.shutdown();
      assertThrows(RejectedExecutionException.class, () -> pool.execute(() -> {}));
    }
  }

  @Test
  public void aPeriodicTaskGoesOnIfTheHeapHasNoRoomToLogItsFailure() throws Exception {
    ScheduledExecutorService timer = DaemonThreads.scheduler("test");
    CountDownLatch runs = new CountDownLatch(2);
    Runnable task =
        () -> {
          runs.countDown();
          throw new OutOfMemoryError() {
            @Override
            public String toString() {
              throw new OutOfMemoryError("on purpose");
            }
          };
        };
    DaemonThreads.repeat(timer, task, 0, 1, TimeUnit.MILLISECONDS);
    assertTrue(runs.await(10, TimeUnit.SECONDS));
    timer.shutdownNow();
  }

  @Test
  public void noTaskOvertakesOneThatWaitsForAThread() throws Exception {
    ExecutorService pool = new PatientPool(1, 1, new LinkedBlockingQueue<>(), this::thread);
    List<Integer> seen = new ArrayList<>();
    pool.execute(() -> seen.add(1));
    scarce = false;
    pool.execute(() -> seen.add(2));
    pool.shutdown();
    assertTrue(pool.awaitTermination(1, TimeUnit.DAYS));
    assertEquals(List.of(1, 2), seen);
  }

  @Test
  public void aSchedulerHasItsThreadInAdvanceAndKeepsNoObsoleteTask() {
    ScheduledThreadPoolExecutor timer = (ScheduledThreadPoolExecutor) DaemonThreads.scheduler("a");
    assertEquals(1, timer.getPoolSize());
    timer.schedule(() -> {}, 1, TimeUnit.DAYS).cancel(false);
    assertEquals(0, timer.getQueue().size());
    Future<?> late = timer.schedule(() -> {}, 1, TimeUnit.DAYS);
    timer.shutdown();
    assertTrue(late.isCancelled());
  }

  @Test
  public void threadsGetTheClassLoaderOfTheCreatorButNoLogin() throws Exception {
    ClassLoader loader = new ClassLoader() {};
    Thread.currentThread().setContextClassLoader(loader);
    ThreadLocal<String> login = new InheritableThreadLocal<>();
    login.set("alice");
    List<ExecutorService> all =
        List.of(DaemonThreads.pool("a"), DaemonThreads.pool("a", 1), DaemonThreads.scheduler("a"));
    Thread.currentThread().setContextClassLoader(loader.getParent());
    for (ExecutorService executor : all) {
      assertNull(executor.submit(login::get).get());
      Thread thread = executor.submit(Thread::currentThread).get();
      assertSame(loader, thread.getContextClassLoader());
      assertEquals("a", thread.getName());
      executor.shutdown();
    }
  }

  @Test
  public void anAttemptIsRepeatedUntilItSucceeds() throws Exception {
    AtomicInteger attempts = new AtomicInteger();
    ScheduledThreadPoolExecutor own = new ScheduledThreadPoolExecutor(1);
    // It then ends only when the task is cancelled.
    own.setContinueExistingPeriodicTasksAfterShutdownPolicy(true);
    DaemonThreads.repeatUntil(
        own,
        () -> {
          if (attempts.incrementAndGet() == 1) {
            throw new IllegalStateException("on purpose");
          }
          return attempts.get() == 3;
        },
        1);
    own.shutdown();
    assertTrue(own.awaitTermination(1, TimeUnit.DAYS));
    assertEquals(3, attempts.get());
  }
}

// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.threads;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertNull;
import static org.junit.Assert.assertSame;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.zeppelin.clustering.metadata.Await;
import org.junit.After;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.Timeout;

/** Executors on shared threads. */
public class LaneTest {

  @Rule public final Timeout hung = Timeout.seconds(60);

  private final ScheduledExecutorService lane = DaemonThreads.scheduler("lane-under-test");
  private final ScheduledExecutorService other = DaemonThreads.scheduler("other-lane");
  private final ScheduledExecutorService timer = DaemonThreads.dedicated("timer-of-test");
  private final Semaphore entered = new Semaphore(0);
  private final CompletableFuture<Void> disk = new CompletableFuture<>();

  /** Work for which a lane has requested a thread. */
  private final BlockingQueue<Runnable> requested = new LinkedBlockingQueue<>();

  private final Carriers manual = new Carriers(requested::add, timer);

  @After
  public void close() {
    disk.complete(null);
    List.of(lane, other, timer).forEach(DaemonThreads::end);
  }

  private void hang() {
    entered.release();
    disk.join();
  }

  @Test
  public void aThreadHasTheNameOnlyWhileItWorks() throws Exception {
    assertEquals("lane-under-test", lane.submit(() -> Thread.currentThread().getName()).get());
    Thread thread = lane.submit(Thread::currentThread).get();
    Await.until("the thread is returned", () -> !thread.getName().equals("lane-under-test"));
  }

  @Test
  public void tasksRunInOrderAlsoAfterAShutdown() throws Exception {
    List<Integer> expected = IntStream.range(0, 20_000).boxed().collect(Collectors.toList());
    List<Integer> seen = new ArrayList<>();
    expected.forEach(number -> lane.execute(() -> seen.add(number)));
    lane.shutdown();
    assertTrue(lane.awaitTermination(1, TimeUnit.DAYS));
    assertEquals(expected, seen);
  }

  @Test
  public void aLaneBorrowsNoMoreThreadsThanItsWidth() {
    Lane wide = new Lane("wide", 2, manual);
    IntStream.range(0, 5).forEach(any -> wide.execute(entered::release));
    assertEquals(2, requested.size());
    assertEquals(5, wide.getQueue().size());
  }

  @Test
  public void aPeriodicTaskThatHangsHoldsUpNoOtherLane() throws Exception {
    CountDownLatch ticks = new CountDownLatch(2);
    CountDownLatch shortTicks = new CountDownLatch(2);
    DaemonThreads.repeat(lane, this::hang, 250, 250, TimeUnit.MILLISECONDS);
    DaemonThreads.repeat(other, ticks::countDown, 250, 250, TimeUnit.MILLISECONDS);
    entered.acquire();
    Future<?> behind = lane.submit(() -> {});
    DaemonThreads.repeat(other, shortTicks::countDown, 1, 1, TimeUnit.MILLISECONDS);
    ticks.await();
    shortTicks.await();
    assertFalse(behind.isDone());
    assertEquals(0, entered.availablePermits());
  }

  @Test
  public void oneThreadRunsThePeriodicTasksOfAllLanes() throws Exception {
    timer.execute(disk::join);
    for (int i = 0; i < 20; i++) {
      DaemonThreads.repeat(
          new ScheduledLane("ticking", manual), entered::release, 1, 60_000, TimeUnit.MILLISECONDS);
    }
    disk.complete(null);
    requested.take().run();
    assertEquals(20, entered.availablePermits());
  }

  @Test
  public void aShutdownCancelsDelayedTasksAndWaitsForTheOthers() throws Exception {
    lane.execute(this::hang);
    Future<String> due = lane.schedule(() -> "done", 0, TimeUnit.SECONDS);
    Future<?> late = lane.schedule(() -> {}, Long.MAX_VALUE, TimeUnit.DAYS);
    Future<?> periodic = lane.scheduleAtFixedRate(() -> {}, 0, 1, TimeUnit.SECONDS);
    lane.shutdown();
    assertTrue(late.isCancelled() && periodic.isCancelled());
    assertThrows(RejectedExecutionException.class, () -> lane.execute(() -> {}));
    assertFalse(lane.awaitTermination(1, TimeUnit.MILLISECONDS));
    disk.complete(null);
    assertEquals("done", due.get());
    assertTrue(lane.awaitTermination(1, TimeUnit.DAYS));
  }

  @Test
  public void shutdownNowInterruptsAndDrops() throws Exception {
    Future<?> running =
        lane.submit(
            () -> {
              entered.release();
              return disk.get();
            });
    lane.execute(this::hang);
    entered.acquire();
    assertEquals(1, lane.shutdownNow().size());
    assertTrue(
        assertThrows(ExecutionException.class, running::get).getCause()
            instanceof InterruptedException);
    assertTrue(lane.awaitTermination(1, TimeUnit.DAYS));
  }

  @Test
  public void anInterruptReachesNeitherTheNextTaskNorAReturnedThread() throws Exception {
    Lane own = new Lane("own", 1, manual);
    own.execute(() -> Thread.currentThread().interrupt());
    Future<Boolean> next = own.submit(Thread::interrupted);
    own.execute(() -> Thread.currentThread().interrupt());
    requested.take().run();
    own.shutdownNow();
    assertFalse(Thread.interrupted());
    assertFalse(next.get());
  }

  @Test
  public void anErrorIsReportedAndEndsOnlyItsTask() throws Exception {
    List<String> seen = new ArrayList<>();
    Thread.currentThread().setUncaughtExceptionHandler((thread, e) -> seen.add(e.getMessage()));
    Lane own = new Lane("own", 1, manual);
    own.execute(
        () -> {
          throw new OutOfMemoryError("on purpose");
        });
    own.execute(() -> seen.add("next"));
    requested.take().run();
    assertEquals(List.of("on purpose", "next"), seen);
  }

  @Test
  public void aTaskWaitsUntilTheJvmHasAThread() throws Exception {
    AtomicInteger attempts = new AtomicInteger();
    Executor scarce =
        work -> {
          if (attempts.incrementAndGet() == 1) {
            throw new OutOfMemoryError("unable to create native thread, on purpose");
          }
          other.execute(work);
        };
    assertEquals(
        "done", new Lane("own", 1, new Carriers(scarce, timer)).submit(() -> "done").get());
  }

  @Test
  public void threadsGetTheClassLoaderOfTheCallerButNotItsLogin() throws Exception {
    ClassLoader loader = new ClassLoader() {};
    Thread.currentThread().setContextClassLoader(loader);
    ThreadLocal<String> login = new InheritableThreadLocal<>();
    login.set("alice");
    ExecutorService wide = DaemonThreads.pool("wide");
    // More tasks than there are threads, so that this thread creates some.
    int count = Thread.getAllStackTraces().size() + 1;
    CyclicBarrier together = new CyclicBarrier(count);
    Callable<ClassLoader> task =
        () -> {
          together.await();
          assertNull(login.get());
          return Thread.currentThread().getContextClassLoader();
        };
    for (Future<ClassLoader> each : wide.invokeAll(Collections.nCopies(count, task))) {
      assertSame(loader, each.get());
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

// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.reconcile;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.doAnswer;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.zeppelin.clustering.health.Operations;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataListener;
import org.apache.zeppelin.clustering.metadata.Watch;
import org.junit.Test;

/** Wake-ups, retries and failures of background work. */
public class ReconcilerTest {

  private final Metadata metadata = mock(Metadata.class);
  private final ManualReconciler clock = new ManualReconciler(metadata);
  private final Reconciler reconciler = clock.reconciler;
  private final List<Long> times = new ArrayList<>();
  private final List<String> done = new ArrayList<>();
  private boolean broken = true;

  @Test
  public void aFailingKeyStopsNoOtherAndIsReportedUntilItsFirstSuccess() {
    Task task =
        reconciler.task(
            "copy",
            key -> {
              if (broken && key.equals("a")) {
                throw new IOException("on purpose");
              }
              if (broken && key.equals("b")) {
                throw new OutOfMemoryError("on purpose");
              }
              return done.add(key);
            });
    task.keys(() -> List.of("a", "b", "c")).wake();
    clock.pass(9_000);
    assertEquals(List.of("c"), done);
    assertEquals(List.of(), clock.reported());
    clock.pass(3_600_000);
    assertEquals(List.of("copy a", "copy b"), clock.reported());
    broken = false;
    reconciler.retryNow();
    clock.run();
    assertEquals(List.of("c", "a", "b"), done);
    assertEquals(List.of(), clock.reported());
  }

  @Test
  public void aStepThatHangsIsReportedUntilItEnds() {
    List<List<String>> reports = new ArrayList<>();
    Reconciler.Step step =
        key -> {
          clock.spend(60_000);
          reports.add(clock.reported());
          clock.spend(300_000);
          return reports.add(clock.reported());
        };
    reconciler.task("copy", step).wake("a");
    clock.run();

    assertEquals(List.of(List.of(), List.of("copy a")), reports);
    assertEquals(List.of(), clock.reported());
  }

  @Test
  public void aWaitingKeyBacksOffDespiteWakeUpsAndIsNotReported() {
    Task task = reconciler.task("wait", key -> !times.add(clock.millis())).backOff(2_000, 8_000);
    for (int i = 0; i < 25; i++) {
      task.wake("a");
      clock.pass(1_000);
    }
    assertEquals(List.of(0L, 2_000L, 6_000L, 14_000L, 22_000L), times);
    assertEquals(List.of(), clock.reported());
  }

  @Test
  public void aPeriodicTaskKeepsItsPeriodAfterErrorsAndEndsWithTheReconciler() {
    reconciler
        .action(
            "tick",
            () -> {
              times.add(clock.millis());
              if (times.size() < 3) {
                throw new StackOverflowError();
              }
            })
        .every(100);
    clock.pass(400);
    reconciler.close();
    clock.pass(400);
    assertEquals(List.of(100L, 200L, 300L, 400L), times);
  }

  @Test
  public void changesOfTheLogShareARoundAndAnIdleLogHasOneAMinute() {
    List<MetadataListener> listeners = new CopyOnWriteArrayList<>();
    Watch watch = mock(Watch.class);
    doAnswer(call -> listeners.remove(0)).when(watch).close();
    when(metadata.watch(any()))
        .then(
            call -> {
              listeners.add(call.getArgument(0));
              return watch;
            });
    Runnable change = () -> listeners.forEach(each -> each.completed(1));
    Task task =
        reconciler
            .action(
                "follow",
                () -> {
                  times.add(clock.millis());
                  if (times.size() == 2) {
                    change.run();
                  }
                })
            .onLog(1_000);
    clock.pass(5_000);
    change.run();
    assertEquals("Further saves wake no thread", List.of(), listeners);
    clock.pass(100_000);
    assertEquals(List.of(1_000L, 6_000L, 7_000L, 67_000L), times);
    task.close();
    assertEquals(List.of(), listeners);
  }

  @Test
  public void aKeyForWhichNoThreadCouldBeCreatedIsDoneLater() {
    clock.hasThreads = false;
    reconciler.task("copy", done::add).wake("a");
    clock.pass(30_000);
    assertEquals(List.of(), done);
    clock.hasThreads = true;
    clock.pass(10_000);
    assertEquals(List.of("a"), done);
  }

  @Test(timeout = 60_000)
  public void tasksThatHangKeepTheirLimitAndDelayNoOther() throws Exception {
    try (Reconciler real = new Reconciler(metadata, new Operations(System::nanoTime))) {
      CountDownLatch hanging = new CountDownLatch(40);
      AtomicInteger begun = new AtomicInteger();
      List<Task> tasks = new ArrayList<>();
      for (int i = 0; i < 20; i++) {
        tasks.add(
            real.task(
                    "disk",
                    key -> {
                      begun.incrementAndGet();
                      hanging.countDown();
                      return new CompletableFuture<Boolean>().get();
                    })
                .parallel(2)
                .keys(() -> List.of("a", "b", "c")));
      }
      tasks.forEach(Task::wake);
      hanging.await();
      CompletableFuture<String> urgent = new CompletableFuture<>();
      real.single("takeover", () -> urgent.complete(Thread.currentThread().getName())).wakeAfter(1);
      assertEquals("cluster-takeover", urgent.get());
      tasks.forEach(Task::close);
      assertTrue(tasks.stream().allMatch(Task::awaitEnd));
      assertEquals(40, begun.get());
    }
  }

  @Test
  public void inAnyOrderNoWakeUpIsLostOrDoubledAndNoKeyIsTakenTwice() {
    for (int seed = 0; seed < 500; seed++) {
      Random random = new Random(seed);
      WorkQueue queue = new WorkQueue();
      Set<String> owed = new HashSet<>();
      Set<String> taken = new HashSet<>();
      for (long now = 0; now < 300; now++) {
        String key = "k" + random.nextInt(4);
        int event = random.nextInt(5);
        if (event == 0) {
          queue.wake(key, now + random.nextInt(20));
          owed.add(key);
        } else if (event == 1 && taken.remove(key)) {
          queue.done(key);
        } else if (event == 2 && taken.remove(key)) {
          queue.retry(key, now, 2, 20);
          owed.add(key);
        } else if (event == 3) {
          queue.endBackOff(now);
        } else {
          String next = queue.take(now);
          assertTrue("seed " + seed, next == null || (owed.remove(next) && taken.add(next)));
        }
      }
      taken.forEach(queue::done);
      for (String key = queue.take(320); key != null; key = queue.take(320)) {
        assertTrue("seed " + seed, owed.remove(key));
      }
      assertEquals("seed " + seed, Set.of(), owed);
    }
  }
}

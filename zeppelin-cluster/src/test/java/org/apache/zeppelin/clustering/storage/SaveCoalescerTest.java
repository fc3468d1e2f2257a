// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.storage;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertThrows;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.After;
import org.junit.Test;

public class SaveCoalescerTest {

  private static final int WAITING = 5;

  private final SaveCoalescer writes = new SaveCoalescer();
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final AtomicInteger written = new AtomicInteger();
  private final CountDownLatch writing = new CountDownLatch(1);
  private final CountDownLatch end = new CountDownLatch(1);

  @After
  public void down() {
    threads.shutdownNow();
  }

  /** Begins a write that ends with the latch, and five that have to wait for it. */
  private List<Future<?>> waiting(Object source, SaveCoalescer.Write write) throws Exception {
    List<Future<?>> all = new ArrayList<>();
    all.add(
        threads.submit(
            () -> {
              writes.write(
                  "n",
                  "note",
                  () -> {
                    writing.countDown();
                    await(end);
                  });
              return null;
            }));
    writing.await();
    List<Thread> waiting = new ArrayList<>();
    for (int i = 0; i < WAITING; i++) {
      all.add(
          threads.submit(
              () -> {
                synchronized (waiting) {
                  waiting.add(Thread.currentThread());
                }
                writes.write("n", source, write);
                return null;
              }));
    }
    while (!blocked(waiting)) {
      TimeUnit.MILLISECONDS.sleep(1);
    }
    end.countDown();
    return all;
  }

  private static boolean blocked(List<Thread> threads) {
    synchronized (threads) {
      return threads.size() == WAITING
          && threads.stream().allMatch(thread -> thread.getState() == Thread.State.BLOCKED);
    }
  }

  private static void await(CountDownLatch latch) throws IOException {
    try {
      latch.await();
    } catch (InterruptedException e) {
      throw new IOException(e);
    }
  }

  @Test
  public void savesThatWaitShareTheNextWrite() throws Exception {
    for (Future<?> save : waiting("note", written::incrementAndGet)) {
      save.get();
    }
    assertEquals(1, written.get());
  }

  @Test
  public void savesOfDifferentObjectsAreNotShared() throws Exception {
    Object[] sources = new Object[1];
    for (Future<?> save : waiting(sources, written::incrementAndGet)) {
      save.get();
    }
    writes.write("n", "another copy of the note", written::incrementAndGet);
    assertEquals(2, written.get());
  }

  @Test
  public void allThatShareAFailedWriteGetItsError() throws Exception {
    List<Future<?>> saves =
        waiting(
            "note",
            () -> {
              written.incrementAndGet();
              throw new IOException("disk full");
            });
    saves.get(0).get();
    for (Future<?> save : saves.subList(1, saves.size())) {
      ExecutionException failure = assertThrows(ExecutionException.class, save::get);
      assertEquals("disk full", failure.getCause().getMessage());
    }
    assertEquals(1, written.get());
  }
}

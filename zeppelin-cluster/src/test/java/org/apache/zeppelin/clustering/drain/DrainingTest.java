// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.drain;

import static org.junit.Assert.assertEquals;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.doAnswer;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.apache.zeppelin.clustering.health.Operations;
import org.apache.zeppelin.clustering.metadata.Await;
import org.apache.zeppelin.clustering.reconcile.Reconciler;
import org.apache.zeppelin.clustering.servers.Drain;
import org.apache.zeppelin.clustering.servers.Servers;
import org.junit.After;
import org.junit.Before;
import org.junit.Test;

public class DrainingTest {

  private static final long WAIT_MILLIS = 600_000;

  private final Reconciler reconciler = new Reconciler(null, new Operations(System::nanoTime));
  private final Servers servers =
      when(mock(Servers.class).reconciler()).thenReturn(reconciler).getMock();
  private final AtomicLong nanos = new AtomicLong();
  private final AtomicInteger notesLeft = new AtomicInteger();
  private final AtomicInteger attempts = new AtomicInteger();
  private final AtomicInteger processChecks = new AtomicInteger();
  private final List<Consumer<Optional<Drain>>> listeners = new ArrayList<>();
  private volatile boolean ended;
  private volatile Optional<Drain> present = Optional.of(Drain.STAY);
  private volatile CountDownLatch storage = new CountDownLatch(0);

  private final Draining draining =
      new Draining(
          servers,
          (drain, all) -> moveNotes(),
          (drain, all) -> {
            processChecks.incrementAndGet();
            return 0;
          },
          WAIT_MILLIS,
          nanos::get);

  private int moveNotes() {
    CountDownLatch answers = storage;
    attempts.incrementAndGet();
    try {
      answers.await();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return notesLeft.get();
  }

  private void change(Optional<Drain> drain) {
    present = drain;
    listeners.forEach(listener -> listener.accept(drain));
  }

  @Before
  public void drain() {
    when(servers.drain())
        .thenAnswer(
            call -> {
              Optional<Drain> read = present;
              ended = read.isEmpty();
              return read;
            });
    doAnswer(call -> listeners.add(call.getArgument(0))).when(servers).addDrainListener(any());
    when(servers.session()).thenReturn(Optional.of("session"));
  }

  @After
  public void close() {
    draining.close();
    reconciler.close();
  }

  @Test
  public void aLaterDrainIsCheckedRepeatedly() throws Exception {
    present = Optional.empty();
    draining.start();
    Await.until("the first check", () -> ended);
    change(Optional.of(Drain.STAY));
    Await.until("further attempts", () -> attempts.get() > 2);
  }

  @Test
  public void processesMoveAlthoughTheStorageOfNotesHangs() throws Exception {
    storage = new CountDownLatch(1);
    draining.start();
    Await.until("the notes are being moved", () -> attempts.get() == 1);
    assertEquals(0, processChecks.get());
    nanos.addAndGet(Draining.NOTES_NANOS);
    Await.until("the processes are moved", () -> processChecks.get() > 1);
    assertEquals(1, attempts.get());
  }

  @Test
  public void theNextDrainMovesTheNotesFirstAlthoughTheLastOneWasCancelledMeanwhile()
      throws Exception {
    CountDownLatch first = new CountDownLatch(1);
    storage = first;
    draining.start();
    Await.until("the notes are being moved", () -> attempts.get() == 1);
    change(Optional.empty());
    Await.until("the drain has ended", () -> ended);
    storage = new CountDownLatch(1);
    first.countDown();
    change(Optional.of(Drain.STAY));
    Await.until("the notes are being moved again", () -> attempts.get() == 2);
    assertEquals(0, processChecks.get());
  }

  /** The end of the session would drop the unsaved changes. */
  @Test
  public void aServerWithUnsavedNotesKeepsItsSessionAndKeepsTrying() throws Exception {
    notesLeft.set(1);
    draining.start();
    Await.until("the notes are being moved", () -> attempts.get() > 0);
    nanos.addAndGet(TimeUnit.MILLISECONDS.toNanos(10 * WAIT_MILLIS));
    int before = attempts.get();
    Await.until("further attempts", () -> attempts.get() > before + 2);
  }
}

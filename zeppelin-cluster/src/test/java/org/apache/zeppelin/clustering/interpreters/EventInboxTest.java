// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters;

import static org.junit.Assert.assertArrayEquals;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertThrows;

import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.zeppelin.clustering.Slow;
import org.apache.zeppelin.clustering.metadata.Await;
import org.apache.zeppelin.clustering.rpc.wire.EventCall;
import org.junit.Test;
import org.junit.experimental.categories.Category;

public class EventInboxTest {

  private final AtomicInteger taken = new AtomicInteger();

  private static EventCall call(String sender, long sequence, byte... message) {
    return new EventCall("group", sender, sequence, ByteBuffer.wrap(message));
  }

  @Test
  public void repeatedEventIsHandledOnceAndGetsTheSameAnswer() {
    EventInbox inbox = new EventInbox(m -> new byte[] {(byte) taken.incrementAndGet()}, 10);
    assertArrayEquals(new byte[] {1}, inbox.take(call("a", 1)));
    assertArrayEquals(new byte[] {1}, inbox.take(call("a", 1)));
    assertArrayEquals(new byte[] {2}, inbox.take(call("a", 2)));
    assertArrayEquals(new byte[] {3}, inbox.take(call("b", 1)));
    assertEquals(3, taken.get());
  }

  /** A first attempt can arrive after its repetition. */
  @Test
  public void eventThatArrivesAfterItsSuccessorIsNotHandled() {
    EventInbox inbox = new EventInbox(m -> new byte[] {(byte) taken.incrementAndGet()}, 10);
    inbox.take(call("a", 2));
    assertThrows(IllegalStateException.class, () -> inbox.take(call("a", 1)));
    assertEquals(1, taken.get());
  }

  @Test
  public void repeatedEventWaitsUntilTheFirstIsHandled() throws Exception {
    CountDownLatch entered = new CountDownLatch(1);
    CountDownLatch release = new CountDownLatch(1);
    EventInbox inbox =
        new EventInbox(
            m -> {
              taken.incrementAndGet();
              entered.countDown();
              Await.open(release);
              return new byte[] {7};
            },
            10);
    CompletableFuture<byte[]> first = CompletableFuture.supplyAsync(() -> inbox.take(call("a", 1)));
    entered.await();
    CompletableFuture<byte[]> second =
        CompletableFuture.supplyAsync(() -> inbox.take(call("a", 1)));
    release.countDown();
    assertArrayEquals(new byte[] {7}, first.get());
    assertArrayEquals(new byte[] {7}, second.get());
    assertEquals(1, taken.get());
  }

  /** Retries arrive within seconds. Thousands of large answers would fill the memory. */
  @Category(Slow.class)
  @Test
  public void onlyTheLastLargeAnswersAreKept() {
    EventInbox inbox =
        new EventInbox(
            m -> {
              taken.incrementAndGet();
              return new byte[1_000_000];
            },
            10_000);
    for (int i = 0; i < 5_000; i++) {
      inbox.take(call("a" + i, 1));
    }
    inbox.take(call("a4999", 1));
    assertEquals(5_000, taken.get());
    inbox.take(call("a0", 1));
    assertEquals(5_001, taken.get());
  }

  @Test
  public void repeatedEventGetsTheSameError() {
    EventInbox inbox =
        new EventInbox(
            m -> {
              throw new IllegalStateException("no such note");
            },
            10);
    assertThrows(IllegalStateException.class, () -> inbox.take(call("a", 1)));
    assertThrows(IllegalStateException.class, () -> inbox.take(call("a", 1)));
  }
}

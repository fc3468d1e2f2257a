// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.raft;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import org.junit.Test;

public class ReadPointTest {

  private final Deque<CompletableFuture<Long>> queries = new ArrayDeque<>();
  private int failures;
  private final ReadPoint point = new ReadPoint(this::query);

  private CompletableFuture<Long> query() {
    if (failures-- > 0) {
      throw new OutOfMemoryError("test");
    }
    queries.add(new CompletableFuture<>());
    return queries.getLast();
  }

  @Test
  public void readersThatArriveDuringAQueryShareTheNextOne() {
    CompletableFuture<Long> first = point.take();
    CompletableFuture<Long> second = point.take();
    CompletableFuture<Long> third = point.take();
    assertEquals(1, queries.size());
    queries.getFirst().complete(7L);
    assertEquals(7L, (long) first.join());
    assertEquals(2, queries.size());
    queries.getLast().complete(8L);
    assertEquals(8L, (long) second.join());
    assertEquals(8L, (long) third.join());
  }

  @Test
  public void patientReadersShareAQueryThatIsSentAfterTheirCalls() {
    Deque<Runnable> timers = new ArrayDeque<>();
    ReadPoint patient = new ReadPoint(this::query, (former, send) -> timers.add(send));
    CompletableFuture<Long> first = patient.take();
    CompletableFuture<Long> second = patient.take();
    assertEquals(1, timers.size());
    assertEquals(0, queries.size());
    timers.remove().run();
    CompletableFuture<Long> late = patient.take();
    queries.remove().completeExceptionally(new IllegalStateException("test"));
    assertTrue(first.isCompletedExceptionally() && second.isCompletedExceptionally());
    assertFalse("the first answer may be older than the call", late.isDone());
    timers.remove().run();
    queries.remove().complete(8L);
    assertEquals(8L, (long) late.getNow(0L));
  }

  @Test
  public void anErrorAffectsOnlyItsOwnReaders() {
    failures = 1;
    assertTrue(point.take().isCompletedExceptionally());
    CompletableFuture<Long> next = point.take();
    queries.getLast().complete(9L);
    assertEquals(9L, (long) next.join());
  }
}

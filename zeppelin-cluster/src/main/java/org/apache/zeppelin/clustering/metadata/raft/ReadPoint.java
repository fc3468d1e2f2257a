// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.raft;

import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/**
 * Provides the log index up to which a reader must wait to see everything that was committed before
 * its call. Only a confirmed leader can provide it: a deposed leader may not have noticed its loss
 * yet, and a lease depends on clocks. Readers that arrive during a query share the next one. Thread
 * safe.
 */
final class ReadPoint {

  private final Supplier<CompletableFuture<Long>> mark;
  private final BiConsumer<CompletableFuture<Long>, Runnable> schedule;

  /** Completes just before the query of {@code next} is sent. */
  private CompletableFuture<Void> due = CompletableFuture.completedFuture(null);

  private CompletableFuture<Long> next = CompletableFuture.completedFuture(null);

  /**
   * @param mark queries the index; it covers everything that was committed before the query
   */
  ReadPoint(Supplier<CompletableFuture<Long>> mark) {
    this(mark, (former, send) -> former.whenComplete((index, failure) -> send.run()));
  }

  /**
   * @param schedule gets the former query, and decides when the next one is sent
   */
  ReadPoint(
      Supplier<CompletableFuture<Long>> mark,
      BiConsumer<CompletableFuture<Long>, Runnable> schedule) {
    this.mark = mark;
    this.schedule = schedule;
  }

  /** Returns a log index that covers everything committed before this call. */
  CompletableFuture<Long> take() {
    CompletableFuture<Void> start = new CompletableFuture<>();
    CompletableFuture<Long> mine = start.thenCompose(now -> mark.get());
    CompletableFuture<Long> former;
    synchronized (this) {
      // A query that was sent may have been answered before this reader arrived.
      if (!due.isDone()) {
        return next;
      }
      former = next;
      due = start;
      next = mine;
    }
    try {
      schedule.accept(former, () -> start.complete(null));
    } catch (RuntimeException | Error e) {
      // The server is stopping, or its memory is full. All later readers would wait for ever.
      start.complete(null);
    }
    return mine;
  }
}

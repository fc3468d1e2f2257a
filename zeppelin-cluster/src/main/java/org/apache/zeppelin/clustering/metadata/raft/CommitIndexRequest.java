// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.raft;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.apache.zeppelin.clustering.threads.DaemonThreads;

/**
 * Requests the commit index from the leader while a reader waits for it. Ratis's leader sends it
 * with the next entry or heartbeat, which can be hundreds of milliseconds later. The request is
 * sent only after this server has flushed the entry, for the reason given in {@link
 * Appenders#tellCommitted}.
 */
final class CommitIndexRequest {

  /**
   * With delays that double from 1 ms on, half a second in total: longer than a heartbeat interval.
   */
  private static final int TIMES = 9;

  private final ScheduledExecutorService clock;
  private final LongSupplier stored;
  private final Supplier<? extends CompletableFuture<?>> asksLeader;
  private final long afterMillis;
  private final AtomicBoolean underWay = new AtomicBoolean();

  /**
   * @param stored last log index that this server has flushed to disk
   * @param asksLeader asks the leader to send its commit index; may have no effect
   * @param afterMillis delay before the first request; doubles after each request
   */
  CommitIndexRequest(
      ScheduledExecutorService clock,
      LongSupplier stored,
      Supplier<? extends CompletableFuture<?>> asksLeader,
      long afterMillis) {
    this.clock = clock;
    this.stored = stored;
    this.asksLeader = asksLeader;
    this.afterMillis = afterMillis;
  }

  /**
   * Requests the commit index until {@code waiting} completes, and returns {@code waiting}. Readers
   * that wait at the same time share a request.
   */
  <T> CompletableFuture<T> hurry(CompletableFuture<T> waiting, long index) {
    look(waiting, index, 0);
    return waiting;
  }

  private void look(CompletableFuture<?> waiting, long index, int times) {
    if (waiting.isDone() || times == TIMES) {
      return;
    }
    DaemonThreads.offer(
        clock, () -> nudge(waiting, index, times), afterMillis << times, TimeUnit.MILLISECONDS);
  }

  private void nudge(CompletableFuture<?> waiting, long index, int times) {
    if (!waiting.isDone() && stored.getAsLong() >= index && underWay.compareAndSet(false, true)) {
      asksLeader.get().whenComplete((result, failure) -> underWay.set(false));
    }
    look(waiting, index, times + 1);
  }
}

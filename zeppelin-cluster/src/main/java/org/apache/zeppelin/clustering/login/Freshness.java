// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.login;

import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.apache.zeppelin.clustering.threads.SafeCall;

/**
 * Ensures that this server's copy of the metadata is recent enough for a decision. It requests a
 * read point only if the last one is too old. Callers that wait at the same time share a read
 * point.
 *
 * <p>Thread safe; never blocks.
 */
final class Freshness {

  private final Supplier<? extends CompletableFuture<?>> readPoint;
  private final LongSupplier nanoTicker;
  private CompletableFuture<Void> running;
  private boolean confirmed;
  private long confirmedAt;

  /** When the first read point since the last confirmed one was requested. */
  private OptionalLong unansweredSince = OptionalLong.empty();

  /**
   * @param readPoint completes when this server has applied everything committed before the call
   * @param nanoTicker monotonic clock in nanoseconds
   */
  Freshness(Supplier<? extends CompletableFuture<?>> readPoint, LongSupplier nanoTicker) {
    this.readPoint = readPoint;
    this.nanoTicker = nanoTicker;
  }

  /**
   * Completes when this server has applied everything that was committed up to {@code nanos} before
   * this call.
   *
   * @return fails with the exception of the metadata if no majority confirms it
   */
  CompletableFuture<Void> within(long nanos) {
    return since(nanoTicker.getAsLong() - nanos);
  }

  /** For how long no majority has confirmed a requested read point. */
  synchronized long silenceNanos() {
    long now = nanoTicker.getAsLong();
    return now - unansweredSince.orElse(now);
  }

  private CompletableFuture<Void> since(long moment) {
    CompletableFuture<Void> attempt;
    synchronized (this) {
      if (confirmed && confirmedAt - moment >= 0) {
        return CompletableFuture.completedFuture(null);
      }
      attempt = running == null ? begin() : running;
    }
    // A read point that was already requested may be too old. Then a second one is requested.
    return attempt.thenCompose(done -> since(moment));
  }

  private CompletableFuture<Void> begin() {
    long began = nanoTicker.getAsLong();
    CompletableFuture<Void> mine = new CompletableFuture<>();
    running = mine;
    unansweredSince = OptionalLong.of(unansweredSince.orElse(began));
    SafeCall.start(() -> readPoint.get().thenApply(Object.class::cast))
        .whenComplete((point, failure) -> ended(mine, began, failure));
    return mine;
  }

  private void ended(CompletableFuture<Void> attempt, long began, Throwable failure) {
    synchronized (this) {
      running = null;
      if (failure == null) {
        confirmed = true;
        confirmedAt = began;
        unansweredSince = OptionalLong.empty();
      }
    }
    if (failure == null) {
      attempt.complete(null);
    } else {
      attempt.completeExceptionally(failure);
    }
  }
}

// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.idle;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Lets the stop of an idle process and the submission of a paragraph exclude each other, on one
 * server. Without it, a paragraph could enter the queue of a process that is about to end, and
 * would be cancelled with it. Thread-safe.
 */
public final class RunGate {

  private final long holdMillis;
  private final Map<String, Integer> submitting = new HashMap<>();
  private final Map<String, CompletableFuture<Void>> held = new HashMap<>();

  /**
   * @param holdMillis after this time, paragraphs pass although the manager has not released them
   */
  RunGate(long holdMillis) {
    this.holdMillis = holdMillis;
  }

  /** Waits while the group is held. Call {@link #leave} when the paragraph is in its queue. */
  public void enter(String interpreterGroupId) {
    while (true) {
      CompletableFuture<Void> release;
      synchronized (this) {
        release = held.get(interpreterGroupId);
        if (release == null || release.isDone()) {
          held.remove(interpreterGroupId);
          submitting.merge(interpreterGroupId, 1, Integer::sum);
          return;
        }
      }
      release.join();
    }
  }

  public synchronized void leave(String interpreterGroupId) {
    submitting.computeIfPresent(interpreterGroupId, (id, count) -> count == 1 ? null : count - 1);
  }

  /** Lets further paragraphs wait. Returns false, and holds nothing, if one is being submitted. */
  synchronized boolean hold(String interpreterGroupId) {
    if (submitting.containsKey(interpreterGroupId)) {
      return false;
    }
    release(interpreterGroupId);
    held.put(
        interpreterGroupId,
        new CompletableFuture<Void>().completeOnTimeout(null, holdMillis, TimeUnit.MILLISECONDS));
    return true;
  }

  synchronized void release(String interpreterGroupId) {
    Optional.ofNullable(held.remove(interpreterGroupId)).ifPresent(it -> it.complete(null));
  }
}

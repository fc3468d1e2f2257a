// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.health;

import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Supplier;

/**
 * Finds a web port whose threads all hang. No request reaches a place that counts then, and the
 * heartbeats go on. One thread calls {@link #run} repeatedly; it does not block.
 */
public final class WebProbe implements Runnable {

  private final Operations operations;
  private final Supplier<Executor> threads;
  private volatile boolean done = true;

  public WebProbe(Operations operations, Supplier<Executor> threads) {
    this.operations = operations;
    this.threads = threads;
  }

  @Override
  public void run() {
    boolean hasRun = done;
    operations
        .begin(Operations.Kind.REQUEST, "any path")
        .ended(hasRun ? Optional.empty() : Optional.of("The web port has no free thread"));
    if (hasRun) {
      done = false;
      try {
        threads.get().execute(() -> done = true);
      } catch (RejectedExecutionException e) {
        // The server stops.
        done = true;
      }
    }
  }
}

// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.apache.zeppelin.clustering.threads.DaemonThreads;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs background work after the log has advanced. The first change begins a pause, and all changes
 * within it share one run. Without changes, it runs once a minute. Ends with its executor.
 * Thread-safe.
 */
public final class ChangeFollower {

  /** The time between runs without changes. */
  public static final long IDLE_MILLIS = 60_000;

  private static final Logger LOG = LoggerFactory.getLogger(ChangeFollower.class);

  private final Metadata metadata;
  private final ScheduledExecutorService executor;
  private final long pauseMillis;
  private final BooleanSupplier work;

  /** Completes with the first reason for another run. */
  private volatile CompletableFuture<Boolean> due = new CompletableFuture<>();

  /** Used only by the executor. */
  private long runs;

  /**
   * @param executor runs one task at a time
   * @param work returns true if nothing is left to do. Otherwise, or if it fails, it runs again
   */
  public ChangeFollower(
      Metadata metadata,
      ScheduledExecutorService executor,
      long pauseMillis,
      BooleanSupplier work) {
    this.metadata = metadata;
    this.executor = executor;
    this.pauseMillis = pauseMillis;
    this.work = work;
  }

  /** Schedules the first run. Call this once. */
  public void start(long delayMillis) {
    DaemonThreads.offer(executor, this::run, delayMillis, TimeUnit.MILLISECONDS);
    // A full heap can drop a scheduled run, but does not end a periodic task.
    DaemonThreads.repeat(executor, this::run, IDLE_MILLIS, IDLE_MILLIS, TimeUnit.MILLISECONDS);
  }

  /** Asks for a run, for a reason that is not in the log. Does not block. */
  public void wake() {
    due.complete(true);
  }

  @SuppressWarnings("FutureReturnValueIgnored") // After a failure, the periodic run continues.
  private void run() {
    long number = ++runs;
    CompletableFuture<Boolean> next = new CompletableFuture<>();
    CompletableFuture<Boolean> former = due;
    due = next;
    // Closes the watch of the former run.
    former.complete(true);
    // Before the work, which may miss a change that arrives meanwhile.
    Watch watch =
        metadata.watch(
            new MetadataListener() {
              @Override
              public void completed(long index) {
                next.complete(true);
              }
            });
    if (!finishes()) {
      wake();
    }

    next.thenRun(
        () -> {
          // The saves within the pause then wake no thread.
          watch.close();
          DaemonThreads.offer(executor, () -> runAfter(number), pauseMillis, TimeUnit.MILLISECONDS);
        });
  }

  /** Does nothing if the periodic run has come first. */
  private void runAfter(long number) {
    if (number == runs) {
      run();
    }
  }

  private boolean finishes() {
    try {
      return work.getAsBoolean();
    } catch (RuntimeException | Error e) {
      LOG.error("Background work failed, it runs again after={}ms", pauseMillis, e);
      return false;
    }
  }
}

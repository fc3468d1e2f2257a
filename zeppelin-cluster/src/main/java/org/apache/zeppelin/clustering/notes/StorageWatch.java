// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.notes;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Detects a hanging remote storage of notes, such as S3. It times the saves, and a regular read.
 * The server keeps its notes, because a save that returns late could replace the edits of a next
 * owner. Thread-safe; no method blocks.
 */
public final class StorageWatch {

  private static final long READ_EVERY_NANOS = TimeUnit.SECONDS.toNanos(10);

  /** A save may take this many times the limit of a read, because notes can be large. */
  private static final int SAVE_FACTOR = 6;

  /** So many saves that fail in a row count like one that hangs. */
  private static final int FAILURES = 3;

  private static final long FORGET_FAILURES_NANOS = TimeUnit.MINUTES.toNanos(1);

  private final long timeoutNanos;
  private final Executor executor;
  private final LongSupplier nanoTicker;

  /** When each unfinished save began, the oldest first. */
  private final List<Long> calls = new ArrayList<>();

  private int failures;
  private long failedNanos;
  private boolean reading;
  private long nextReadNanos;

  /** The client of a storage gives up after some time. That is no recovery. */
  private boolean lastReadWasLate;

  private volatile boolean hangs;

  /**
   * @param executor runs the reads, one at a time
   */
  public StorageWatch(long timeoutMillis, Executor executor, LongSupplier nanoTicker) {
    this.timeoutNanos = TimeUnit.MILLISECONDS.toNanos(timeoutMillis);
    this.executor = executor;
    this.nanoTicker = nanoTicker;
    this.nextReadNanos = nanoTicker.getAsLong();
  }

  /** Call this before a save. Afterwards, tell the result whether it has succeeded. */
  public synchronized Consumer<Boolean> begin() {
    Long began = nanoTicker.getAsLong();
    calls.add(began);
    return saved -> end(began, saved);
  }

  private synchronized void end(Long began, boolean saved) {
    failures = saved ? 0 : failures + 1;
    failedNanos = nanoTicker.getAsLong();
    calls.remove(began);
  }

  /**
   * Starts the read if it is due. Call this about once a second.
   *
   * @return true if {@link #hangs} has changed
   */
  public synchronized boolean tick(Runnable read) {
    long now = nanoTicker.getAsLong();
    if (!reading && now - nextReadNanos >= 0) {
      reading = true;
      nextReadNanos = now + READ_EVERY_NANOS;
      executor.execute(
          () -> {
            try {
              read.run();
            } finally {
              endRead(now);
            }
          });
    }
    boolean before = hangs;
    failures = now - failedNanos < FORGET_FAILURES_NANOS ? failures : 0;
    hangs =
        lastReadWasLate
            || (reading && isLate(nextReadNanos - READ_EVERY_NANOS))
            || (!calls.isEmpty() && now - calls.get(0) >= SAVE_FACTOR * timeoutNanos)
            || failures >= FAILURES;
    return hangs != before;
  }

  private synchronized void endRead(long began) {
    reading = false;
    lastReadWasLate = isLate(began);
  }

  private boolean isLate(long began) {
    return nanoTicker.getAsLong() - began >= timeoutNanos;
  }

  public boolean hangs() {
    return hangs;
  }
}

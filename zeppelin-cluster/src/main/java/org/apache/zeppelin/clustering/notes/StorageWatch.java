// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.notes;

import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Detects a hanging remote storage of notes, such as S3. It times a regular read. The server keeps
 * its notes, because a save that returns late could replace the edits of a next owner. Thread-safe;
 * no method blocks.
 */
public final class StorageWatch {

  private static final long READ_EVERY_NANOS = TimeUnit.SECONDS.toNanos(10);

  private final long timeoutNanos;
  private final Executor executor;
  private final LongSupplier nanoTicker;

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
    hangs = lastReadWasLate || (reading && isLate(nextReadNanos - READ_EVERY_NANOS));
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

// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.pages;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LongSummaryStatistics;
import java.util.concurrent.Future;

/** Counts the messages that Jetty holds in the heap for one connection. Any thread may call. */
final class SendBacklog {
  /** A client that is fewer heartbeats behind is only receiving a burst. */
  static final int GRACE_BEATS = 5;

  private final Deque<Queued> queue = new ArrayDeque<>();
  private long beats;

  private static final class Queued {
    private final Future<?> written;
    private final int chars;
    private final long beat;

    Queued(Future<?> written, int chars, long beat) {
      this.written = written;
      this.chars = chars;
      this.beat = beat;
    }
  }

  synchronized void add(Future<?> written, int chars) {
    queue.add(new Queued(written, chars, beats));
    dropWritten();
  }

  /**
   * Call this with each heartbeat. The largest message does not count, so that a note of any size
   * passes a slow line.
   *
   * @return true if the caller must close the connection; the count then begins anew
   */
  synchronized boolean overflows(long maxChars) {
    beats++;
    dropWritten();
    if (queue.isEmpty() || beats - queue.element().beat <= GRACE_BEATS) {
      return false;
    }
    LongSummaryStatistics sizes = queue.stream().mapToLong(each -> each.chars).summaryStatistics();
    if (sizes.getSum() - sizes.getMax() <= maxChars) {
      return false;
    }
    queue.clear();
    return true;
  }

  private void dropWritten() {
    while (!queue.isEmpty() && queue.element().written.isDone()) {
      queue.remove();
    }
  }
}

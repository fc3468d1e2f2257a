// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.pages;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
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
    if (chars() <= maxChars) {
      return false;
    }
    forget();
    return true;
  }

  /**
   * Chooses the connections that the caller must close, so that all together keep a limit. Those
   * that are furthest behind go first. Their counts begin anew.
   */
  static <T> List<T> beyondSum(Map<T, SendBacklog> all, long maxChars) {
    List<Map.Entry<T, Long>> sizes = new ArrayList<>();
    all.forEach((connection, backlog) -> sizes.add(Map.entry(connection, backlog.chars())));
    sizes.sort(Map.Entry.comparingByValue());
    List<T> closed = new ArrayList<>();
    long sum = 0;
    for (Map.Entry<T, Long> each : sizes) {
      sum += each.getValue();
      if (sum > maxChars) {
        all.get(each.getKey()).forget();
        closed.add(each.getKey());
      }
    }
    return closed;
  }

  /** The size of the waiting messages, besides the largest one. */
  private synchronized long chars() {
    dropWritten();
    LongSummaryStatistics sizes = queue.stream().mapToLong(each -> each.chars).summaryStatistics();
    return queue.isEmpty() ? 0 : sizes.getSum() - sizes.getMax();
  }

  private synchronized void forget() {
    queue.clear();
  }

  private void dropWritten() {
    while (!queue.isEmpty() && queue.element().written.isDone()) {
      queue.remove();
    }
  }
}

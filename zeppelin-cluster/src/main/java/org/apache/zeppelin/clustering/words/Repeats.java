// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.words;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** Lets a log line that repeats pass once a minute. Thread-safe. */
public final class Repeats {

  private static final long MINUTE_NANOS = TimeUnit.MINUTES.toNanos(1);
  private static final int MAX_KEYS = 1_000;

  private final LongSupplier nanoTicker;
  private final int burst;

  /** In the order of their last use. */
  private final Map<String, Line> lines = new LinkedHashMap<>();

  private static final class Line {
    private long seen;
    private long passed;
    private long passes;
    private long leftOut;
  }

  /**
   * @param burst how many lines of a key pass at once, after a minute without any
   */
  public Repeats(LongSupplier nanoTicker, int burst) {
    this.nanoTicker = nanoTicker;
    this.burst = burst;
  }

  public Repeats(LongSupplier nanoTicker) {
    this(nanoTicker, 1);
  }

  /**
   * Returns empty if the line must be left out. Otherwise returns a text for its end, which counts
   * the lines that were left out.
   *
   * @param key the same for all repetitions
   */
  public synchronized Optional<String> admit(String key) {
    long now = nanoTicker.getAsLong();
    Line last = lines.remove(key);
    Line line = last == null || now - last.seen > MINUTE_NANOS ? new Line() : last;
    lines.put(key, line);
    if (lines.size() > MAX_KEYS) {
      lines.remove(lines.keySet().iterator().next());
    }
    line.seen = now;
    if (line.passes >= burst && now - line.passed < MINUTE_NANOS) {
      line.leftOut++;
      return Optional.empty();
    }
    String more =
        line.leftOut == 0 ? "" : " (and " + line.leftOut + " more since the last such line)";
    line.passes++;
    line.passed = now;
    line.leftOut = 0;
    return Optional.of(more);
  }
}

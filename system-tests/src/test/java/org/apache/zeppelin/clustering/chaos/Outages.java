// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.chaos;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * Finds the times in which a server acknowledged no edit, but had no warning or error in its
 * health. Pure functions; times are those of {@link System#nanoTime}.
 */
final class Outages {

  static final String REPORTED = "if users cannot work, health is not ok";

  /** The cluster has 10 s to react to a hanging disk. The rest is for a busy machine. */
  static final long LIMIT_NANOS = TimeUnit.SECONDS.toNanos(15);

  /** After a longer gap between two samples, the server or this tool may not have run at all. */
  private static final long GAP_NANOS = TimeUnit.SECONDS.toNanos(5);

  private Outages() {}

  /** The result of one request for the health of a server. */
  static final class Sample {
    final long time;

    /** Includes the level "info": it calls nobody to act, and must not hide an outage. */
    final boolean ok;

    /** The number of edits that the server has acknowledged so far. */
    final long edits;

    Sample(long time, String level, long edits) {
      this.time = time;
      this.ok = level.equals("ok") || level.equals("info");
      this.edits = edits;
    }
  }

  /**
   * Returns the length of each such time by its beginning. It does not count while a fault only
   * slows the cluster down.
   *
   * @param samples of one server, in the order of time
   */
  static Map<Long, Long> unreported(List<Sample> samples, Disturbances faults) {
    Map<Long, Long> lengths = new TreeMap<>();
    int first = 0;
    for (int i = 1; i < samples.size(); i++) {
      Sample before = samples.get(i - 1);
      Sample now = samples.get(i);
      if (!before.ok
          || !now.ok
          || now.edits != before.edits
          || now.time - before.time > GAP_NANOS) {
        first = i;
      } else if (faults.hung(before.time, now.time) || !faults.slowed(before.time, now.time)) {
        lengths.merge(samples.get(first).time, now.time - before.time, Long::sum);
      }
    }
    return lengths;
  }
}

// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.cron;

import java.util.Optional;
import org.apache.zeppelin.clustering.metadata.wire.FiringEntry;

/**
 * What a server does with a due firing, according to the metadata. Pure function.
 *
 * <p>The entry records the decided firings of the last minute. The last one alone is not enough: a
 * server that returns may decide a firing before it has received the earlier ones.
 */
enum FiringDecision {
  /** Nothing: the firing was decided before. */
  DONE,
  /** Wait: another server must decide the firing. */
  WAIT,
  /** Skip the firing, as Zeppelin does, because the note is still running. */
  SKIP,
  /** Run the note. */
  RUN,
  /**
   * First run the firing in the entry: the server that had taken it was lost before the run began.
   */
  TAKE_OVER;

  /**
   * @param entry the entry for the firings of the note
   * @param time scheduled time of the firing, the same on every server
   * @param runnerActs true if another server with an open session has taken the firing in the
   *     entry, and may run it
   * @param owner true if this server owns the note
   * @param busy true if something runs in the note on this server
   */
  static FiringDecision of(
      Optional<FiringEntry> entry, long time, boolean runnerActs, boolean owner, boolean busy) {
    boolean begins = entry.isPresent() && entry.get().isSetRunMillis() && !entry.get().isBegun();
    if (entry.isPresent() && decided(entry.get(), time)) {
      boolean left = begins && !runnerActs && time == entry.get().getRunMillis();
      return left ? ofLeft(owner) : DONE;
    }
    if (begins && runnerActs) {
      return WAIT;
    }
    if (begins) {
      return ofLeft(owner);
    }
    if (!owner) {
      return WAIT;
    }
    return busy ? SKIP : RUN;
  }

  static boolean decided(FiringEntry entry, long time) {
    return time <= entry.getLateMillis() || entry.getDecidedMillis().contains(time);
  }

  private static FiringDecision ofLeft(boolean owner) {
    return owner ? TAKE_OVER : WAIT;
  }
}

// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.raft;

import java.io.IOException;

/**
 * Deletes the log entries and snapshots from before a purge, which can have the purged text. Ratis
 * deletes only closed segments that a snapshot covers. So this closes the open segment, takes a
 * snapshot, and deletes what is older. Each server does that by itself.
 *
 * <p>One thread calls {@link #tick} once a second. Has no clock.
 */
final class LogScrub {

  /** Lets the followers get the closed segment. Later, they would need the whole snapshot. */
  private static final int SNAPSHOT_TICKS = 5;

  /** All purges of this time share one snapshot. */
  static final int ROUND_TICKS = 30;

  /** The log and the snapshots of this server. */
  interface Store {
    /** Whether a log file has this entry or an earlier one, or a snapshot lacks it. */
    boolean hasFilesBefore(long index) throws IOException;

    /** Lets the next entry begin a new segment. */
    void closeSegment() throws IOException;

    long lastIndex();

    /** Returns true if a snapshot has this entry. Otherwise asks for one. */
    boolean requireSnapshot(long index) throws IOException;

    /** Deletes the segments up to this entry, and the snapshots that lack it. */
    void deleteUpTo(long index) throws IOException;
  }

  private final Store store;
  private long scrubbed;
  private long ticks = ROUND_TICKS;

  /** The last entry of the segment that this round has closed; 0 between rounds. */
  private long closed;

  LogScrub(Store store) {
    this.store = store;
  }

  /**
   * @param purge the log index of the last purge that this server has applied; 0 if there is none
   */
  void tick(long purge) throws IOException {
    ticks++;
    if (closed > 0) {
      // A new leader can have replaced the last entries by fewer.
      closed = Math.min(closed, store.lastIndex());
      if (ticks >= SNAPSHOT_TICKS && store.requireSnapshot(closed)) {
        store.deleteUpTo(closed);
        closed = 0;
      }
    } else if (purge > scrubbed && ticks >= ROUND_TICKS) {
      if (store.hasFilesBefore(purge)) {
        ticks = 0;
        closed = store.lastIndex();
        store.closeSegment();
      } else {
        scrubbed = purge;
      }
    }
  }
}

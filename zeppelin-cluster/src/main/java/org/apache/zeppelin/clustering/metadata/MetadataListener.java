// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata;

import java.util.Optional;
import org.apache.zeppelin.clustering.metadata.wire.Entry;
import org.apache.zeppelin.clustering.metadata.wire.Session;

/**
 * Receives the changes in the Raft log, in log order. Calls do not overlap, but can come from
 * different threads. They may block.
 *
 * <p>Most log entries only save existing notes. So that these wake few threads, only listeners that
 * implement {@link #completed} receive them.
 */
public interface MetadataListener {

  /**
   * The changes of a log entry follow. Not called for changes that this server received in a
   * snapshot.
   *
   * @param leaderMillis the leader's wall clock when the entry was proposed, for people to read
   */
  default void proposed(long index, long leaderMillis) {}

  /** A request created, changed or deleted a row. */
  default void changed(RowChange change) {}

  /** The same with raw entries. Only the packages of the metadata use it. */
  default void changed(long index, String key, Optional<Entry> before, Optional<Entry> after) {
    changed(new RowChange(index, key, before, after));
  }

  /**
   * {@link MetadataView#hasNote} has become false, by a request or a snapshot. The changes of rows
   * were reported before. The note can come back with its id, even before this call.
   */
  default void noteRemoved(long index, String noteId) {}

  default void sessionOpened(long index, Session session) {}

  default void sessionExpired(long index, Session session, String reason) {}

  default void published(long index, String topic, byte[] payload) {}

  /**
   * This server caught up with a snapshot and missed the events that were published up to the
   * index. Changes of entries and sessions were not missed: the other methods were called for them
   * before.
   */
  default void skippedTo(long index) {}

  /** The other methods have been called for all changes up to the log index. */
  default void completed(long index) {}

  /** False if this listener implements {@link #completed}, but needs no saves. */
  default boolean needsSaves() {
    return true;
  }
}

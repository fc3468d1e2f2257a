// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.state;

import java.util.List;
import java.util.Optional;
import org.apache.zeppelin.clustering.metadata.MetadataListener;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.wire.Entry;
import org.apache.zeppelin.clustering.metadata.wire.Session;

/** A change in the log that can be reported to listeners. Immutable. */
@FunctionalInterface
public interface StateChange {

  /** Marks the kinds of changes that the save of a note causes. */
  @FunctionalInterface
  interface OfSave extends StateChange {}

  void tell(MetadataListener listener);

  /** Either {@code before} or {@code after} can be null, but not both. */
  static StateChange entry(long index, Entry before, Entry after) {
    String key = before == null ? after.getKey() : before.getKey();
    StateChange change =
        listener ->
            listener.changed(index, key, Optional.ofNullable(before), Optional.ofNullable(after));
    boolean save = before != null && after != null && Schema.CONTENTS.hasKey(key);
    return save ? (OfSave) change::tell : change;
  }

  /** True for the changes of a log entry that only saves existing notes, as most entries do. */
  static boolean onlySaves(List<StateChange> changes) {
    return !changes.isEmpty() && changes.stream().allMatch(OfSave.class::isInstance);
  }

  static StateChange noteRemoved(long index, String noteId) {
    return listener -> listener.noteRemoved(index, noteId);
  }

  static StateChange sessionOpened(long index, Session session) {
    return listener -> listener.sessionOpened(index, session.deepCopy());
  }

  static StateChange sessionExpired(long index, Session session, String reason) {
    return listener -> listener.sessionExpired(index, session.deepCopy(), reason);
  }

  static StateChange published(long index, String topic, byte[] payload) {
    return listener -> listener.published(index, topic, payload.clone());
  }

  static StateChange proposed(long index, long leaderMillis) {
    return (OfSave) listener -> listener.proposed(index, leaderMillis);
  }

  static StateChange skippedTo(long index) {
    return listener -> listener.skippedTo(index);
  }

  static StateChange completed(long index) {
    return listener -> listener.completed(index);
  }
}

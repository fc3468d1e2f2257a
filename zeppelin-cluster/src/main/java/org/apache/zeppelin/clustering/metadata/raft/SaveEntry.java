// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.raft;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.metadata.MetadataListener;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.RowChange;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.state.StateChange;
import org.apache.zeppelin.clustering.metadata.wire.NoteEntry;
import org.apache.zeppelin.clustering.metadata.wire.Session;

/**
 * Recognises a log entry that can wait for the next message of the leader: it saves some notes, and
 * can move their runs to the next paragraph.
 */
final class SaveEntry implements MetadataListener {

  private final Set<String> saved = new HashSet<>();
  private final Set<String> moved = new HashSet<>();
  private boolean more;

  private SaveEntry() {}

  /**
   * Returns the servers that need the entry at once; empty for any other entry. These are owners of
   * runs, which read credentials at its index.
   *
   * @param state after the entry
   */
  static Optional<Set<String>> owners(List<StateChange> changes, MetadataView state) {
    SaveEntry entry = new SaveEntry();
    changes.forEach(change -> change.tell(entry));
    if (entry.more || entry.saved.isEmpty() || !entry.saved.containsAll(entry.moved)) {
      return Optional.empty();
    }

    return Optional.of(
        entry.moved.stream()
            .flatMap(noteId -> state.value(Schema.NOTE_CLAIMS, noteId).stream())
            .map(NoteEntry::getOwner)
            .collect(Collectors.toSet()));
  }

  @Override
  public void changed(RowChange change) {
    boolean replaced = !change.creates() && !change.deletes();
    if (replaced && change.isIn(Schema.CONTENTS)) {
      change.id(Schema.CONTENTS).ifPresent(saved::add);
    } else if (replaced && change.isIn(Schema.RUNS)) {
      change.id(Schema.RUNS).ifPresent(moved::add);
    } else {
      more = true;
    }
  }

  @Override
  public void sessionOpened(long index, Session session) {
    more = true;
  }

  @Override
  public void sessionExpired(long index, Session session, String reason) {
    more = true;
  }

  @Override
  public void published(long index, String topic, byte[] payload) {
    more = true;
  }
}

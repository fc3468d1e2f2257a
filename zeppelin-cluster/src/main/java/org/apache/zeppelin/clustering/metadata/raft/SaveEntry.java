// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.raft;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.metadata.MetadataListener;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.state.Keys;
import org.apache.zeppelin.clustering.metadata.state.StateChange;
import org.apache.zeppelin.clustering.metadata.wire.Entry;
import org.apache.zeppelin.clustering.metadata.wire.Session;

/**
 * Recognises a log entry that can wait for the next message of the leader: it saves some notes, and
 * can move their runs to the next paragraph.
 */
final class SaveEntry implements MetadataListener {

  private static final String RUN_PREFIX = Keys.LOCK_PREFIX + "run/";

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
            .flatMap(noteId -> state.get(Keys.note(noteId)).stream())
            .map(claim -> claim.getValue().getNote().getOwner())
            .collect(Collectors.toSet()));
  }

  @Override
  public void changed(long index, String key, Optional<Entry> before, Optional<Entry> after) {
    boolean replaced = before.isPresent() && after.isPresent();
    if (replaced && key.startsWith(Keys.CONTENT_PREFIX)) {
      saved.add(key.substring(Keys.CONTENT_PREFIX.length()));
    } else if (replaced && key.startsWith(RUN_PREFIX)) {
      moved.add(key.substring(RUN_PREFIX.length()));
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

// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.state;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.apache.zeppelin.clustering.metadata.NoteRows;
import org.apache.zeppelin.clustering.metadata.wire.Entry;
import org.apache.zeppelin.clustering.metadata.wire.Session;

/**
 * Determines which changes to report to listeners after this server has caught up with a snapshot.
 */
public final class StateDiff {

  private StateDiff() {}

  /**
   * Returns the changes in this order: deleted entries, ended sessions, new sessions, new and
   * changed entries, removed notes, and a notice that published events were skipped. If an entry
   * was deleted and created again, both changes are reported, because the new entry is another
   * claim.
   */
  public static List<StateChange> between(MetadataState before, MetadataState after) {
    long index = after.index();
    List<StateChange> changes = new ArrayList<>();
    for (Entry old : before.entryTree().values()) {
      Entry now = after.entryTree().get(old.getKey());
      if (now == null || now.getEpoch() != old.getEpoch()) {
        changes.add(StateChange.entry(index, old, null));
      }
    }
    for (Session session : before.sessionTree().values()) {
      if (!session.equals(after.sessionTree().get(session.getId()))) {
        String reason = "it ended before index " + index + "; see the log of the leader";
        changes.add(StateChange.sessionExpired(index, session, reason));
      }
    }
    for (Session session : after.sessionTree().values()) {
      if (!session.equals(before.sessionTree().get(session.getId()))) {
        changes.add(StateChange.sessionOpened(index, session));
      }
    }
    for (Entry now : after.entryTree().values()) {
      Entry old = before.entryTree().get(now.getKey());
      if (old == null || old.getVersion() != now.getVersion()) {
        boolean sameLife = old != null && old.getEpoch() == now.getEpoch();
        changes.add(StateChange.entry(index, sameLife ? old : null, now));
      }
    }
    Set<String> noteIds = new TreeSet<>();
    NoteRows.WITH_PERMISSIONS.forEach(table -> noteIds.addAll(before.versions(table).keySet()));
    changes.addAll(removals(index, before.entries(), after.entries(), noteIds));
    changes.add(StateChange.skippedTo(index));
    return changes;
  }

  /** Returns an event for each of these notes that only the earlier state has. */
  static List<StateChange> removals(
      long index, EntryTable before, EntryTable after, Set<String> noteIds) {
    List<StateChange> removals = new ArrayList<>();
    for (String noteId : noteIds) {
      if (before.hasNote(noteId) && !after.hasNote(noteId)) {
        removals.add(StateChange.noteRemoved(index, noteId));
      }
    }
    return removals;
  }
}

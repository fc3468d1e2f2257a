// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.migration;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.NoteLock;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.Table;
import org.apache.zeppelin.clustering.metadata.wire.Entry;
import org.apache.zeppelin.clustering.metadata.wire.EntryValue;
import org.apache.zeppelin.clustering.metadata.wire.RemovedEntry;

/**
 * Converts the permissions and texts without a note, which releases up to 0.6.0 have committed. The
 * state machine does this once, when the format is raised.
 *
 * <table>
 *   <caption>What becomes of them</caption>
 *   <tr><td>permissions that wait for the first import</td><td>an awaited note. Its revisions are imported again</td></tr>
 *   <tr><td>permissions of a draft that a crash has ended</td><td>deleted</td></tr>
 *   <tr><td>the same with a text, from a restore</td><td>a locked removed note, because it can have the only copy of a history</td></tr>
 * </table>
 */
public final class OldNoteParts {

  private static final String FOLDER = "/Unfinished restores/";

  private OldNoteParts() {}

  /**
   * Whether the rows of an id without a note are from a draft, and do not wait for the first
   * import.
   */
  public static boolean areOfDraft(MetadataView view, String noteId) {
    return areOfDraft(key -> view.get(key).orElse(null), noteId);
  }

  /**
   * A draft has got its permissions with its claim, or later from a server of release 0.6.0. The
   * import commits permissions before any claim, and marks no note as opened.
   */
  private static boolean areOfDraft(Function<String, Entry> entries, String noteId) {
    Entry store = entries.apply(Schema.NOTE_STORE.key(""));
    Entry opened = entries.apply(Schema.OPENED_NOTES.key(noteId));
    Entry permission = entries.apply(Schema.PERMISSIONS.key(noteId));
    // The notes of a shared storage were opened before the cluster had its own.
    if (store == null || opened == null || opened.getVersion() <= store.getEpoch()) {
      return false;
    }
    // Each further attempt raises the version.
    long firstClaim =
        opened.getEpoch() > store.getEpoch() ? opened.getEpoch() : opened.getVersion();
    return entries.apply(Schema.CONTENTS.key(noteId)) != null
        || (permission != null
            && (permission.getEpoch() >= firstClaim
                || permission.getVersion() == opened.getVersion()));
  }

  /** Call this after the conversion of the tree. */
  public static void convert(OldTree.Entries entries, long nowMillis) {
    Set<String> noteIds = new TreeSet<>();
    for (Table<?> table : List.of(Schema.PERMISSIONS, Schema.CONTENTS)) {
      entries.below(table.key("")).forEach(entry -> noteIds.add(table.id(entry.getKey())));
    }
    noteIds.removeIf(noteId -> entries.get(Schema.PATHS.key(noteId)) != null);
    for (String noteId : noteIds) {
      if (areOfDraft(entries::get, noteId)) {
        keepText(entries, noteId, nowMillis);
        // The session of a server that was upgraded a moment ago can still be open.
        entries.delete(Schema.DRAFTS.key(noteId));
        entries.delete(Schema.PERMISSIONS.key(noteId));
      } else {
        entries.rename(Schema.PERMISSIONS.key(noteId), Schema.AWAITED_NOTES.key(noteId));
      }
      entries.delete(Schema.CONTENTS.key(noteId));
    }
  }

  /** Whether the conversion has made this removed note. It has no owner who could see it. */
  public static boolean isUnfinishedRestore(RemovedEntry note) {
    return note.getPath().startsWith(FOLDER)
        && NoteLock.of(note.getPermission().getOwners()).isPresent();
  }

  /** The permissions were those of one file, and must not pass to the next file with this id. */
  private static void keepText(OldTree.Entries entries, String noteId, long nowMillis) {
    Entry content = entries.get(Schema.CONTENTS.key(noteId));
    String key = Schema.REMOVED_NOTES.key(noteId);
    if (content != null && entries.get(key) == null) {
      entries.put(
          key,
          EntryValue.removed(
              new RemovedEntry(
                  FOLDER + noteId,
                  NoteLock.RETURNED.entry(),
                  content.getValue().getContent(),
                  nowMillis)));
    }
  }
}

// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.storage.remote;

import com.google.common.collect.Lists;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.apache.zeppelin.clustering.metadata.Blocking;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.NoteRows;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.state.RecoveryMark;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.migration.StorageChange;

/**
 * Remembers removed notes while the storage has a file with their ids, and for the time in which a
 * late write can arrive. One thread uses an object.
 */
final class RemovedNotes {

  private static final int BATCH = 200;

  /** A listing without the file says nothing about a write that is still under way. */
  static final long KEPT_MILLIS = TimeUnit.HOURS.toMillis(1);

  /** Since when each listing of this server has lacked the file, by note id. */
  private final Map<String, Long> missingMillis = new HashMap<>();

  /** Whether a file without a note can be that of a private note, whatever it contains. */
  static boolean mayHaveBeenPrivate(MetadataView view, String noteId) {
    boolean restored = RemoteCopy.hasBegun(view) && !RemoteCopy.isImported(view);
    return restored
        || !RecoveryMark.suffix(view).isEmpty()
        || view.has(Schema.COPY_REMOVED, noteId);
  }

  /** Whether only the file of a note is left that a user removed before a {@link StorageChange}. */
  static boolean isLeftFromChange(MetadataView view, String noteId) {
    return view.notes().path(noteId).isEmpty()
        && NoteRows.permission(view, noteId).isEmpty()
        && StorageChange.wasRemoved(view, noteId);
  }

  /**
   * Forgets the notes without a file. Blocks.
   *
   * @param listed the ids in a listing that is newer than the view
   */
  void forget(Metadata metadata, MetadataView view, Set<String> listed, long nowMillis) {
    List<Command> commands = new ArrayList<>();
    Map<String, Long> missing = new TreeMap<>(view.versions(Schema.COPY_REMOVED));
    missing.keySet().removeIf(id -> listed.contains(id) || view.notes().path(id).isPresent());
    missingMillis.keySet().retainAll(missing.keySet());
    missing.forEach(
        (noteId, version) -> {
          if (nowMillis - missingMillis.computeIfAbsent(noteId, id -> nowMillis) >= KEPT_MILLIS) {
            commands.add(Schema.COPY_REMOVED.remove(noteId, version));
          }
        });
    view.versions(Schema.FILES)
        .forEach(
            (noteId, version) -> {
              if (!listed.contains(noteId) && isLeftFromChange(view, noteId)) {
                commands.add(Schema.FILES.remove(noteId, version));
              }
            });
    // After a conflict, the next listing tries again.
    Lists.partition(commands, BATCH).forEach(batch -> Blocking.await(metadata.commit(batch)));
  }
}

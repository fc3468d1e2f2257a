// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.storage.remote;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.records.CopyRecord;
import org.apache.zeppelin.clustering.metadata.records.CopyWriterState;
import org.apache.zeppelin.clustering.migration.OldRows;

/**
 * Finds the notes that differ from their records. Every server does this, so each knows the lag,
 * and a new writer knows which writes can still be under way. Thread-safe.
 */
final class Backlog {

  private final UnaryOperator<String> place;
  private final Map<String, Behind> notes = new TreeMap<>();

  /** Paths of the notes with the other text of a conflict, outside the trash, by id. */
  private final Map<String, String> kept = new TreeMap<>();

  /** Null before the first view. */
  private MetadataView seen;

  /** See {@link CopyWriterState#movedIndex}. */
  private long movedIndex;

  private static final class Behind {
    private final Set<String> places = new TreeSet<>();
    private long sinceMillis;

    /** The version of the text that the record has. */
    private long copied = CopyRecord.DOUBTED;

    private Behind(long sinceMillis) {
      this.sinceMillis = sinceMillis;
    }
  }

  Backlog(UnaryOperator<String> place) {
    this.place = place;
  }

  /** Returns the notes that have changed since the last call, and differ from their records. */
  synchronized Set<String> follow(MetadataView view, long nowMillis) {
    Set<String> changed = new TreeSet<>(view.changedSince(seen, Schema.PATHS));
    for (String noteId : changed) {
      Optional<String> path = NoteSync.path(view, noteId).filter(Backlog::isKept);
      kept.compute(noteId, (id, previous) -> path.orElse(null));
    }
    changed.addAll(view.changedSince(seen, Schema.CONTENTS));
    changed.addAll(view.changedSince(seen, Schema.COPIED));
    long moved = CopyWriter.state(view).movedIndex;
    if (moved != movedIndex) {
      movedIndex = moved;
      changed.addAll(view.versions(Schema.COPIED).keySet());
    }
    seen = view;
    changed.remove(OldRows.IMPORTED_MARK);
    changed.removeIf(noteId -> !follow(view, noteId, nowMillis));
    return changed;
  }

  private boolean follow(MetadataView view, String noteId, long nowMillis) {
    Optional<String> wanted = NoteSync.path(view, noteId).map(place);
    Optional<CopyRecord> record = CopyRecords.of(view, noteId);
    if (wanted.equals(record.map(last -> last.place))
        && record
            .flatMap(
                last ->
                    view.row(Schema.CONTENTS, noteId).map(saved -> CopyRecords.isOf(last, saved)))
            .orElse(true)) {
      notes.remove(noteId);
      return false;
    }
    Behind behind = notes.computeIfAbsent(noteId, id -> new Behind(nowMillis));
    wanted.ifPresent(behind.places::add);
    record.ifPresent(last -> behind.places.add(last.place));
    if (record.isPresent() && record.get().version > behind.copied) {
      // The copy has advanced, although users keep changing the note.
      behind.copied = record.get().version;
      behind.sinceMillis = nowMillis;
    }
    return true;
  }

  private static boolean isKept(String path) {
    return path.indexOf(NoteSync.KEPT, path.lastIndexOf('/')) >= 0 && !path.startsWith("/~Trash/");
  }

  synchronized List<String> notes() {
    return List.copyOf(notes.keySet());
  }

  /** The places that a note has had since it last agreed with its record. */
  synchronized Set<String> places(String noteId) {
    return notes.containsKey(noteId) ? new TreeSet<>(notes.get(noteId).places) : new TreeSet<>();
  }

  /** When this server saw the oldest change that the copy lacks; empty if it lacks none. */
  synchronized OptionalLong oldestMillis() {
    return notes.values().stream().mapToLong(behind -> behind.sinceMillis).min();
  }

  synchronized List<String> kept() {
    return List.copyOf(kept.values());
  }
}

// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.migration;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.zeppelin.clustering.metadata.Format;
import org.apache.zeppelin.clustering.metadata.NoteRemoval;
import org.apache.zeppelin.clustering.metadata.NoteTree;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.Table;
import org.apache.zeppelin.clustering.metadata.wire.Entry;
import org.apache.zeppelin.clustering.metadata.wire.EntryValue;
import org.apache.zeppelin.clustering.metadata.wire.FileEntry;
import org.apache.zeppelin.clustering.metadata.wire.PathEntry;

/**
 * The rules of the tree of notes that only old logs need, and the conversion of an old tree. Used
 * for one command, by one thread.
 *
 * <p>With a shared storage, a move or removal also records where the file of the note may be
 * ({@code file/}). A removed note then keeps its claim and its permissions until its owner has
 * deleted the file: a Zeppelin that finds a file without permissions makes it public.
 */
public final class OldTree {

  /** The state that the command changes. */
  public interface Entries {
    /** Returns null if there is none. */
    Entry get(String key);

    List<Entry> below(String prefix);

    NoteTree tree();

    /** Returns the wanted path, or a similar one if another note has it. */
    String freePath(String noteId, String wanted);

    void put(String key, EntryValue value);

    void delete(String key);

    /** Gives an entry another key, and keeps its epoch. Does nothing if there is none. */
    void rename(String key, String newKey);
  }

  /** Before {@link OldFormats#LINEAGE}, these rows outlast the removal of their note. */
  private static final Set<Table<?>> TIED_LATER =
      Set.of(
          Schema.OPENED_NOTES,
          Schema.RUNS,
          Schema.RUN_PLANS,
          Schema.ENDED_RUNS,
          Schema.ACTIVE_SCHEDULES,
          Schema.SCHEDULED_NOTES);

  /** With a shared storage, these rows outlast the removal of their note. */
  private static final Set<Table<?>> TIED_TO_FILE =
      Set.of(Schema.NOTE_CLAIMS, Schema.CONTENTS, Schema.PERMISSIONS);

  private final Entries entries;
  private final int format;

  public OldTree(Entries entries, Format format) {
    this.entries = entries;
    this.format = format.number();
  }

  /** If not, the actor of a move must own every note in the old folder and in the new one. */
  public boolean sharesFolders() {
    return format >= OldFormats.RECORDS;
  }

  /** Whether a removed note leaves records of itself. */
  public boolean recordsRemovals() {
    return format >= OldFormats.LINEAGE;
  }

  /** Whether a removal leaves the rows of this table, although they end with their note today. */
  public boolean outlastsRemoval(Table<?> table) {
    return (!recordsRemovals() && TIED_LATER.contains(table))
        || (isShared() && TIED_TO_FILE.contains(table));
  }

  /** The entry whose version is the log index at which the last import has ended. */
  public Entry lastImport() {
    return entries.get((isShared() ? Schema.STORAGE_LISTED : Schema.NOTE_STORE).key(""));
  }

  /** Whether a reload can find a file that has no note. */
  public boolean reloadsFiles() {
    return isShared();
  }

  private boolean isShared() {
    return !OldFormats.hasOwnNotes(format);
  }

  /** Whether the file of the note in a shared storage has not followed its path yet. */
  public boolean isBehind(String noteId) {
    return isShared() && entries.get(Schema.FILES.key(noteId)) != null;
  }

  /** Changes the entry also if it has the place, so that the owner detects each move. */
  public void leaveFile(String noteId, String place) {
    if (isShared()) {
      Entry before = entries.get(Schema.FILES.key(noteId));
      Set<String> places =
          new LinkedHashSet<>(before == null ? List.of() : before.getValue().getFile().getPlaces());
      places.add(place);
      entries.put(Schema.FILES.key(noteId), file(List.copyOf(places)));
    }
  }

  /** Marks a removed note whose permissions are left, as they are with a shared storage. */
  public void markRemoval(String noteId, String path) {
    if (recordsRemovals() && NoteRemoval.exists(noteId, key -> entries.get(key) != null)) {
      entries.put(Schema.REMOVALS.key(noteId), file(List.of(path)));
    }
  }

  /** Call this when an import has given the note its path. */
  public void imported(String noteId) {
    if (awaitsNotes()) {
      entries.delete(Schema.FILES.key(noteId));
    }
  }

  /** Whether each note of a shared storage has an entry {@code file/} until it is imported. */
  private boolean awaitsNotes() {
    return !isShared() && format >= OldFormats.SITES;
  }

  /** Converts the entries after the format was raised. */
  public void convertFrom(Format before) {
    if (isShared()) {
      return;
    }
    if (OldFormats.hasSharedTree(before.number())) {
      leaveSharedStorage();
    } else if (before.number() == OldFormats.OWN_NOTES) {
      makePathsUnique();
    }
  }

  /**
   * The import into own storage gives each note its path again, together with its content. If its
   * file has not followed, the entry has the path for the import; none after a removal.
   */
  private void leaveSharedStorage() {
    for (Entry entry : all(Schema.FILES)) {
      Optional<String> path = entries.tree().path(Schema.FILES.id(entry.getKey()));
      entries.put(entry.getKey(), file(path.map(List::of).orElse(List.of())));
    }
    if (awaitsNotes()) {
      for (Entry entry : all(Schema.PATHS)) {
        String noteId = Schema.PATHS.id(entry.getKey());
        entries.put(Schema.FILES.key(noteId), file(List.of(entry.getValue().getPath().getPath())));
      }
    } else {
      entries.delete(Schema.STORAGE_LISTED.key(""));
    }
    Stream.of(Schema.PATHS, Schema.DRAFTS)
        .flatMap(table -> all(table).stream())
        .forEach(entry -> entries.delete(entry.getKey()));
  }

  private void makePathsUnique() {
    for (Entry entry : all(Schema.PATHS)) {
      String present = entry.getValue().getPath().getPath();
      String path = entries.freePath(Schema.PATHS.id(entry.getKey()), present);
      if (!path.equals(present)) {
        entries.put(entry.getKey(), EntryValue.path(new PathEntry(path)));
      }
    }
  }

  private List<Entry> all(Table<?> table) {
    return entries.below(table.key(""));
  }

  private static EntryValue file(List<String> places) {
    return EntryValue.file(new FileEntry(places));
  }
}

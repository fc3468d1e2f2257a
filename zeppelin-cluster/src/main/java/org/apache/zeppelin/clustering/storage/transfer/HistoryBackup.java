// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.storage.transfer;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.apache.zeppelin.clustering.content.Pointers;
import org.apache.zeppelin.clustering.files.DurableFiles;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.state.Codec;
import org.apache.zeppelin.clustering.metadata.wire.ContentEntry;
import org.apache.zeppelin.clustering.metadata.wire.HistoryPointer;
import org.apache.zeppelin.clustering.metadata.wire.RemovedEntry;
import org.apache.zeppelin.clustering.notes.wire.SavedHistories;
import org.apache.zeppelin.clustering.notes.wire.StoredRevision;
import org.apache.zeppelin.clustering.segments.DiskFullException;
import org.apache.zeppelin.clustering.segments.SegmentRef;
import org.apache.zeppelin.clustering.segments.SegmentStore;
import org.apache.zeppelin.clustering.segments.TextReader;

/**
 * The automatic versions and the removed notes in a backup. They stay segments, because a file for
 * each version would multiply the size of the backup. An object reads them, and is thread-safe; a
 * {@link Writer} writes them.
 *
 * <p>An import copies their texts as a purge does, because the id of a segment belongs to one log.
 */
public final class HistoryBackup {
  /** Below the notebook directory. Zeppelin ignores folders whose names start with a dot. */
  static final String FOLDER = ".history";

  private static final String INDEX = ".index";

  private final SegmentStore store;
  private final SavedHistories index;
  private final List<String> damage = new ArrayList<>();

  private HistoryBackup(Path folder) {
    store = SegmentStore.readOnly(folder);
    index = new SavedHistories(new TreeMap<>(), new TreeMap<>());
  }

  /** Has nothing. */
  public static HistoryBackup none() {
    return new HistoryBackup(Path.of(FOLDER));
  }

  /**
   * Checks the files of the wanted notes, and leaves out those with {@link #damage}: they must not
   * block a restore.
   */
  public static HistoryBackup read(Path notebook, Predicate<String> wanted) {
    Path folder = notebook.resolve(FOLDER);
    HistoryBackup backup = new HistoryBackup(folder);
    try {
      if (Files.exists(folder.resolve(INDEX))) {
        SavedHistories all =
            Codec.decode(Files.readAllBytes(folder.resolve(INDEX)), new SavedHistories());
        all.getVersions()
            .forEach(
                (noteId, versions) -> {
                  if (wanted.test(noteId) && backup.isWhole(noteId, onlyVersions(versions))) {
                    backup.index.putToVersions(noteId, versions);
                  }
                });
        all.getRemoved()
            .forEach(
                (noteId, note) -> {
                  if (wanted.test(noteId) && backup.isWhole(noteId, note.getContent())) {
                    backup.index.putToRemoved(noteId, note);
                  }
                });
      }
    } catch (IOException | IllegalArgumentException e) {
      backup.damage.add(
          "Automatic versions and removed notes are not restored: "
              + folder.resolve(INDEX)
              + " cannot be read.");
    }
    return backup;
  }

  private boolean isWhole(String noteId, ContentEntry pointer) {
    try {
      for (SegmentRef segment : Pointers.needed(reader(noteId), pointer)) {
        store.check(noteId, segment);
      }
      return true;
    } catch (IOException | IllegalArgumentException e) {
      damage.add("The history of note " + noteId + " is not restored: " + e.getMessage() + ".");
      return false;
    }
  }

  /** A backup has the text and the revisions of a present note as ordinary files. */
  private static ContentEntry onlyVersions(HistoryPointer versions) {
    return new ContentEntry().setHistory(versions);
  }

  /** What is left out, as sentences. */
  public List<String> damage() {
    return List.copyOf(damage);
  }

  public boolean hasVersions(String noteId) {
    return index.getVersions().containsKey(noteId);
  }

  /** The automatic versions of a note that was not removed, the newest last. */
  public List<StoredRevision> versions(String noteId) throws IOException {
    return Pointers.readLists(reader(noteId), onlyVersions(index.getVersions().get(noteId)));
  }

  /** By note id. */
  public Map<String, RemovedEntry> removed() {
    return Collections.unmodifiableMap(index.getRemoved());
  }

  public TextReader reader(String noteId) {
    return TextReader.of(store, noteId);
  }

  /** Writes the folder, but no segment that it has from an earlier backup. For one thread. */
  static final class Writer {
    private final NoteSource source;
    private final Path folder;
    private final long freeMinBytes;
    private final SavedHistories index = new SavedHistories(new TreeMap<>(), new TreeMap<>());
    private final Map<String, String> sums = new HashMap<>();
    private SegmentStore target;

    Writer(NoteSource source, Path notebook, long freeMinBytes) {
      this.source = source;
      this.folder = notebook.resolve(FOLDER);
      this.freeMinBytes = freeMinBytes;
    }

    /** Adds a note's versions, or a removed note. Returns false if a part of that is on no disk. */
    boolean add(MetadataView first, String noteId) throws IOException {
      MetadataView view = first;
      while (true) {
        try {
          addFrom(view, noteId);
          return true;
        } catch (IOException e) {
          // Each new version replaces the list, which the servers then delete.
          MetadataView latest = source.latest();
          boolean same = saved(latest, noteId).equals(saved(view, noteId));
          if (same && source.isLost(e) && !(e instanceof DiskFullException)) {
            return false;
          }
          if (same || latest.has(Schema.PATHS, noteId) != first.has(Schema.PATHS, noteId)) {
            throw e;
          }
          view = latest;
        }
      }
    }

    private static Optional<ContentEntry> saved(MetadataView view, String noteId) {
      return view.has(Schema.CONTENTS, noteId)
          ? view.value(Schema.CONTENTS, noteId)
              .map(ContentEntry::getHistory)
              .map(HistoryBackup::onlyVersions)
          : Pointers.kept(view, noteId);
    }

    private void addFrom(MetadataView view, String noteId) throws IOException {
      Optional<ContentEntry> pointer = saved(view, noteId);
      if (pointer.isEmpty()) {
        return;
      }
      if (target == null) {
        target = new SegmentStore(folder, freeMinBytes);
      }
      TextReader reader = source.reader(noteId);
      Set<SegmentRef> needed = Pointers.needed(reader, pointer.get());
      for (SegmentRef segment : needed) {
        if (!target.has(noteId, segment)) {
          reader.copy(segment, target);
        }
      }
      needed.forEach(segment -> sums.put(noteId + "/" + segment.id(), segment.sum().toString()));
      if (pointer.get().isSetNote()) {
        index.putToRemoved(noteId, view.value(Schema.REMOVED_NOTES, noteId).orElseThrow());
      } else {
        index.putToVersions(noteId, pointer.get().getHistory());
      }
    }

    /**
     * Deletes what was not added. Returns the checksums of the files, by their names in the folder.
     */
    Map<String, String> finish() throws IOException {
      if (!sums.isEmpty()) {
        byte[] content = Codec.encode(index);
        new DurableFiles().replace(folder.resolve(INDEX), content);
        sums.put(INDEX, NoteFiles.sum(content));
      }
      for (Map.Entry<String, Path> file : NoteFiles.files(folder).entrySet()) {
        if (!sums.containsKey(file.getKey())) {
          Files.delete(file.getValue());
          // Fails while the note has other segments.
          file.getValue().getParent().toFile().delete();
        }
      }
      return sums;
    }
  }
}

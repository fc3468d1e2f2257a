// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.storage.transfer;

import com.google.common.hash.Hashing;
import com.google.common.hash.HashingOutputStream;
import java.io.IOException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Predicate;
import org.apache.zeppelin.clustering.files.DurableFiles;
import org.apache.zeppelin.clustering.files.PrivateFiles;
import org.apache.zeppelin.clustering.heap.Streamed;
import org.apache.zeppelin.clustering.install.NotebookUpdates;
import org.apache.zeppelin.clustering.words.Words;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A notebook directory with a copy of all notes, as Zeppelin's VFSNotebookRepo writes it. A
 * Zeppelin without this module can continue with the notes: set its zeppelin.notebook.dir to the
 * directory. Used by one thread.
 *
 * <p>The time of a file is the time at which its text was committed. So a server that restarts
 * writes only the notes that have changed. The directory is not touched if it has notes that this
 * class did not write.
 */
public final class ExportDirectory {

  private static final Logger LOG = LoggerFactory.getLogger(ExportDirectory.class);

  /** Has the id of the store, and at least the time of the newest file. */
  private static final String MARKER = NoteFiles.COPY_OF;

  /** Each file has its own name: another server can write to the same directory by mistake. */
  private static final String UNFINISHED = ".unfinished-";

  /** Has the files of removed notes. Zeppelin ignores folders whose names start with a dot. */
  static final String REMOVED = ".removed";

  private static final int NOTES_PER_MOVE = 1_000;

  private final Path directory;
  private final long freeMinBytes;
  private final FileNames names;
  private final DurableFiles disk;
  private final Map<String, Copy> copies = new HashMap<>();
  private boolean opened;
  private long newestMillis;

  /** Changes of paths that the file of the paths lacks. */
  private long unrecordedPaths;

  /** The file of a note. */
  private static final class Copy {
    private final Path file;
    private final long committedMillis;

    private Copy(Path file, long committedMillis) {
      this.file = file;
      this.committedMillis = committedMillis;
    }
  }

  /**
   * @param freeMinBytes free disk space that is reserved for other data
   */
  public ExportDirectory(Path directory, long freeMinBytes, FileNames names, DurableFiles disk) {
    this.names = names;
    this.directory = directory.toAbsolutePath().normalize();
    this.freeMinBytes = freeMinBytes;
    this.disk = disk;
  }

  /**
   * Reads which notes the directory has. Does nothing if this was done before.
   *
   * @param store id of the store of notes
   * @throws IOException if the directory has files that are not a copy of this store
   */
  void open(String store) throws IOException {
    if (opened) {
      return;
    }
    if (!Files.exists(directory)) {
      Files.createDirectories(directory);
      PrivateFiles.make(directory);
    }
    disk.flushPath(directory);
    Path marker = directory.resolve(MARKER);
    List<Path> present = files(directory);
    present.removeAll(removed());
    if (present.stream().allMatch(marker::equals)) {
      Files.writeString(marker, store);
    }
    boolean own = isCopyOf(directory, store);
    newestMillis = own ? millis(marker) : 0;
    List<Copy> found = new ArrayList<>();
    for (Path file : present) {
      if (NoteFiles.isNote(file.toString())) {
        found.add(new Copy(file, millis(file)));
      }
    }
    if (!own || found.stream().anyMatch(copy -> copy.committedMillis > newestMillis)) {
      throw new IOException(
          "directory "
              + directory
              + " has files that are not a copy of these notes. Move them away, or use another"
              + " directory");
    }
    for (Path file : present) {
      if (file.getFileName().toString().startsWith(UNFINISHED)) {
        Files.deleteIfExists(file);
      }
    }
    found.sort(Comparator.comparingLong(copy -> copy.committedMillis));
    Map<String, Copy> newest = new HashMap<>();
    for (Copy copy : found) {
      Copy older = newest.put(NoteFiles.noteId(copy.file.getFileName().toString()), copy);
      if (older != null) {
        // A power loss during a move can leave both names.
        Files.delete(older.file);
      }
    }
    copies.putAll(newest);
    opened = true;
  }

  static boolean isCopyOf(Path directory, String store) throws IOException {
    Path marker = directory.resolve(MARKER);
    return Files.exists(marker) && Files.readString(marker).equals(store);
  }

  private static List<Path> files(Path folder) throws IOException {
    return new ArrayList<>(NoteFiles.files(folder).values());
  }

  private List<Path> removed() throws IOException {
    return files(directory.resolve(REMOVED));
  }

  private static long millis(Path file) throws IOException {
    return Files.getLastModifiedTime(file).toMillis();
  }

  /** Ids of the notes that have a file. */
  Set<String> notes() {
    return Set.copyOf(copies.keySet());
  }

  /** Gives Zeppelin's directory the same files. */
  void passOn(NotebookUpdates updates, Predicate<String> exists) throws IOException {
    Map<Path, Long> times = new HashMap<>();
    copies
        .values()
        .forEach(copy -> times.put(directory.relativize(copy.file), copy.committedMillis));
    updates.follow(directory, times, exists);
  }

  /** Returns whether the file of the note has the text that was committed at this time. */
  boolean has(String noteId, long committedMillis) {
    Copy copy = copies.get(noteId);
    return copy != null && copy.committedMillis == committedMillis;
  }

  /** When the text in the file of the note was committed; empty if there is no file. */
  OptionalLong committedMillis(String noteId) {
    Copy copy = copies.get(noteId);
    return copy == null ? OptionalLong.empty() : OptionalLong.of(copy.committedMillis);
  }

  /**
   * Returns whether changed paths call for {@link #writePaths}. A file with a substitute name needs
   * its entry at once. Other names give the path themselves, and wait until a thousandth of the
   * notes have moved, so that the cost of a move does not depend on the number of notes.
   *
   * @param moved ids of the notes that were added, moved or removed
   * @param now true if no change may wait
   */
  boolean needsPaths(Set<String> moved, Function<String, Optional<String>> paths, boolean now) {
    unrecordedPaths += moved.size();
    return (unrecordedPaths > 0 && (now || unrecordedPaths >= copies.size() / NOTES_PER_MOVE))
        || moved.stream()
            .anyMatch(id -> paths.apply(id).filter(path -> isSubstituted(id, path)).isPresent());
  }

  private static boolean isSubstituted(String noteId, String path) {
    return !NoteFiles.path(FileNames.PORTABLE.of(noteId, path)).equals(path);
  }

  /** Records the paths of all notes, by id. Call this before their files are written or moved. */
  void writePaths(Map<String, String> present) throws IOException {
    NoteFiles.writePaths(directory, present);
    unrecordedPaths = 0;
  }

  static void requireSpace(Path directory, long bytes, long freeMinBytes) throws IOException {
    if (directory.toFile().getUsableSpace() - bytes < freeMinBytes) {
      throw new IOException(
          "the disk with "
              + directory
              + " is full ("
              + Words.size(freeMinBytes)
              + " must stay free)");
    }
  }

  /** Replaces the file of a note. Returns its {@link NoteFiles#sum}. */
  String write(String noteId, String path, Streamed text, long committedMillis) throws IOException {
    requireSpace(directory, text.length(), freeMinBytes);
    if (committedMillis > newestMillis) {
      // First, so that a file with a later time is known to be the work of another program.
      setTime(directory.resolve(MARKER), committedMillis);
      newestMillis = committedMillis;
    }
    Path file = file(noteId, path);
    Path unfinished = directory.resolve(UNFINISHED + UUID.randomUUID());
    String sum;
    try {
      try (HashingOutputStream out =
          new HashingOutputStream(Hashing.sha256(), Files.newOutputStream(unfinished))) {
        text.writeTo(out);
        sum = out.hash().toString();
      }
      setTime(unfinished, committedMillis);
      createFolder(file.getParent());
      disk.move(unfinished, file);
    } finally {
      Files.deleteIfExists(unfinished);
    }
    copies.put(noteId, new Copy(file, committedMillis));
    return sum;
  }

  private void createFolder(Path folder) throws IOException {
    if (!Files.isDirectory(folder)) {
      createFolder(folder.getParent());
      Files.createDirectories(folder);
      disk.flushNames(folder.getParent());
    }
  }

  private void setTime(Path file, long millis) throws IOException {
    Files.setLastModifiedTime(file, FileTime.fromMillis(millis));
    disk.flushFile(file);
  }

  /** The file of a note, relative to the directory. */
  String name(String noteId, String path) {
    return names.of(noteId, path);
  }

  private Path file(String noteId, String path) {
    return directory.resolve(name(noteId, path));
  }

  /** Gives the file of a note the name for this path. Does nothing if there is no file. */
  void move(String noteId, String path) throws IOException {
    Copy copy = copies.get(noteId);
    Path file = file(noteId, path);
    if (copy == null || copy.file.equals(file)) {
      return;
    }
    if (!Files.exists(copy.file)) {
      copies.remove(noteId);
      return;
    }
    move(copy.file, file);
    copies.put(noteId, new Copy(file, copy.committedMillis));
    removeEmpty(copy.file.getParent());
  }

  private void move(Path from, Path to) throws IOException {
    createFolder(to.getParent());
    disk.move(from, to);
    // Otherwise the file can have both names after a power loss, on Btrfs.
    disk.flushNames(from.getParent());
  }

  /**
   * Moves the file of a removed note to the folder {@code .removed}, if there is one.
   *
   * @param nowMillis wall clock, for {@link #expire}
   */
  void remove(String noteId, long nowMillis) throws IOException {
    if (!copies.containsKey(noteId)) {
      return;
    }
    Path file = copies.get(noteId).file;
    if (Files.exists(file)) {
      Path kept = directory.resolve(REMOVED).resolve(directory.relativize(file));
      move(file, kept);
      // Last, because a note with this time would be the work of another program.
      Files.setLastModifiedTime(kept, FileTime.fromMillis(nowMillis));
    }
    copies.remove(noteId);
    removeEmpty(file.getParent());
  }

  /** Deletes the files of notes that were removed before this time. */
  void expire(long millis) throws IOException {
    for (Path file : removed()) {
      if (millis(file) < millis) {
        Files.delete(file);
        removeEmpty(file.getParent());
      }
    }
  }

  /** Deletes the files of the removed notes with these ids. */
  void deleteRemoved(Predicate<String> noteIds) throws IOException {
    for (Path file : removed()) {
      if (NoteFiles.isNote(file.toString())
          && noteIds.test(NoteFiles.noteId(file.getFileName().toString()))) {
        Files.delete(file);
        removeEmpty(file.getParent());
      }
    }
  }

  /** Deletes the folder and those above it, if they are empty. */
  private void removeEmpty(Path folder) throws IOException {
    try {
      for (Path each = folder; !each.equals(directory); each = each.getParent()) {
        Files.deleteIfExists(each);
      }
    } catch (DirectoryNotEmptyException e) {
      LOG.debug("Folder has other notes folder={}", folder);
    }
  }
}

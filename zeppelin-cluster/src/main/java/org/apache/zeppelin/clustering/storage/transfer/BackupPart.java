// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.storage.transfer;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.apache.zeppelin.clustering.heap.HeapRoom;

/** One note or one folder of a backup. */
public final class BackupPart {

  /** Scheduled backups are in SERVER/NUMBER. */
  private static final int SCHEDULED_DEPTH = 2;

  private final Path backup;
  private final Map<String, String> paths = new TreeMap<>();
  private final Map<String, Path> files = new HashMap<>();
  private final List<String> warnings = new ArrayList<>();
  private final boolean removed;

  private BackupPart(Path backup, String only, boolean removed) throws IOException {
    this.backup = backup;
    this.removed = removed;
    String folder = (only.startsWith("/") ? "" : "/") + only + (only.endsWith("/") ? "" : "/");
    Map<String, String> recorded = removed ? Map.of() : BackupRestore.recordedPaths(backup);
    Path top = removed ? notebook().resolve(ExportDirectory.REMOVED) : notebook();
    for (Map.Entry<String, Path> file : NoteFiles.notes(top).entrySet()) {
      String noteId = NoteFiles.noteId(file.getKey());
      String path = recorded.getOrDefault(noteId, NoteFiles.path(file.getKey()));
      if (noteId.equals(only) || (!only.isEmpty() && (path + "/").startsWith(folder))) {
        paths.put(noteId, path);
        files.put(noteId, file.getValue());
      }
    }
  }

  /**
   * Finds the notes in the newest backup that has any of them. Their files are read later.
   *
   * @param directory a backup, a folder in it, or a directory of scheduled backups
   * @param only the id of a note, or the path of a note or folder at the time of the backup
   * @throws IllegalArgumentException if no note matches, with a message for the user
   */
  public static BackupPart find(Path directory, String only) throws IOException {
    List<Path> backups = newestFirst(directory.normalize());
    List<BackupPart> parts = matches(backups, only);
    if (parts.isEmpty()) {
      // Users move a note to the trash before they remove it.
      List<BackupPart> trash =
          only.isEmpty() ? List.of() : matches(backups, "/~Trash/" + only.replaceFirst("^/", ""));
      throw new IllegalArgumentException(
          "The backup has no note or folder '"
              + only
              + "'. "
              + (trash.isEmpty()
                  ? "The ids and paths are in "
                      + backups.get(0).resolve(NoteBackup.NOTES).resolve(NoteFiles.PATHS)
                  : trash.get(0).place(trash.get(0).paths.keySet().iterator().next())));
    }
    BackupPart chosen = parts.get(0);
    if (chosen.removed) {
      chosen.warnings.add(
          "Only the folder .removed has '"
              + only
              + "'. It has no checksums and no permissions: an older backup can have them");
    }
    Set<String> seen = new HashSet<>(chosen.paths.keySet());
    for (BackupPart other : parts) {
      other.paths.keySet().stream()
          .filter(seen::add)
          .map(other::place)
          .forEach(chosen.warnings::add);
    }
    return chosen;
  }

  private String place(String noteId) {
    return "The note "
        + paths.get(noteId)
        + " is in "
        + files.get(noteId)
        + ". To restore it, use --only "
        + noteId;
  }

  /** Files in {@code .removed} come last, because their permissions are lost. */
  private static List<BackupPart> matches(List<Path> backups, String only) throws IOException {
    List<BackupPart> parts = new ArrayList<>();
    for (boolean removed : List.of(false, true)) {
      for (Path backup : backups) {
        parts.add(new BackupPart(backup, only, removed));
      }
    }
    parts.removeIf(part -> part.paths.isEmpty());
    return parts;
  }

  /** Returns the finished backup below a directory that has ended last. */
  static Optional<Path> newestBelow(Path directory) throws IOException {
    Map<Path, Long> finished = new TreeMap<>();
    collect(directory, SCHEDULED_DEPTH, finished);
    return finished.keySet().stream()
        .filter(backup -> !backup.equals(directory) && finished.get(backup) > 0)
        .max(Comparator.comparing(finished::get));
  }

  private static List<Path> newestFirst(Path directory) throws IOException {
    Map<Path, Long> finished = new TreeMap<>();
    collect(directory, SCHEDULED_DEPTH, finished);
    for (Path at = directory; finished.isEmpty() && at != null; at = at.getParent()) {
      if (at.endsWith(NoteBackup.NOTES)) {
        collect(at.getParent(), 0, finished);
      }
    }
    if (finished.isEmpty()) {
      throw new IllegalArgumentException(
          directory
              + " has no backup, which consists of the folders notebook and conf. For other files of"
              + " notes, use 'zeppelin-cluster import'");
    }
    List<Path> backups = new ArrayList<>(finished.keySet());
    backups.sort(Comparator.comparing(finished::get, Comparator.reverseOrder()));
    return backups;
  }

  private static void collect(Path folder, int depth, Map<Path, Long> finished) throws IOException {
    if (Files.isDirectory(folder.resolve(NoteBackup.NOTES))
        && Files.isDirectory(folder.resolve(NoteBackup.CONF))) {
      finished.put(folder, BackupManifest.read(folder).map(read -> read.finishedMillis).orElse(0L));
    } else if (depth > 0 && Files.isDirectory(folder) && Files.isReadable(folder)) {
      try (DirectoryStream<Path> entries = Files.newDirectoryStream(folder)) {
        for (Path entry : entries) {
          collect(entry, depth - 1, finished);
        }
      }
    }
  }

  /** Returns the backup that has the notes. */
  public Path backup() {
    return backup;
  }

  /** Returns sentences without a period, such as those about matching notes in other places. */
  public List<String> warnings() {
    return List.copyOf(warnings);
  }

  /** Returns the directory with the Git history. */
  public Path notebook() {
    return backup.resolve(NoteBackup.NOTES);
  }

  /** Returns the paths by note id. */
  public Map<String, String> paths() {
    return Collections.unmodifiableMap(paths);
  }

  /** Returns the file of a note in {@link #paths}. */
  public Path file(String noteId) {
    return files.get(noteId);
  }

  /** Reads the JSON of a note in {@link #paths}. */
  public String text(String noteId) throws IOException {
    Path file = files.get(noteId);
    return HeapRoom.OWN.load(Files.size(file), () -> Files.readString(file));
  }

  /** Reads Zeppelin's file with the permissions of all notes. */
  public byte[] permissions() throws IOException {
    return Files.readAllBytes(backup.resolve(NoteBackup.CONF).resolve(BackupConf.PERMISSIONS));
  }
}

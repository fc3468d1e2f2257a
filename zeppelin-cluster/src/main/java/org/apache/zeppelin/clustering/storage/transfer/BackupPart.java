// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.storage.transfer;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

/** One note or one folder of a backup. */
public final class BackupPart {

  private final Path backup;
  private final Map<String, String> paths = new TreeMap<>();
  private final Map<String, Path> files = new HashMap<>();

  /**
   * Finds the notes. Their files are read later.
   *
   * @param only the id of a note, or the path of a note or folder at the time of the backup
   * @throws IllegalArgumentException if no note matches, with a message for the user
   */
  public BackupPart(Path backup, String only) throws IOException {
    this.backup = backup;
    String folder = (only.startsWith("/") ? "" : "/") + only + (only.endsWith("/") ? "" : "/");
    Map<String, String> recorded = BackupRestore.recordedPaths(backup);
    for (Map.Entry<String, Path> file : NoteFiles.notes(notebook()).entrySet()) {
      String noteId = NoteFiles.noteId(file.getKey());
      String path = recorded.getOrDefault(noteId, NoteFiles.path(file.getKey()));
      if (noteId.equals(only) || (!only.isEmpty() && (path + "/").startsWith(folder))) {
        paths.put(noteId, path);
        files.put(noteId, file.getValue());
      }
    }
    if (paths.isEmpty()) {
      throw new IllegalArgumentException(
          "The backup has no note or folder '"
              + only
              + "'. The ids and paths are in "
              + notebook().resolve(NoteFiles.PATHS));
    }
  }

  /** Returns the directory with the Git history. */
  public Path notebook() {
    return backup.resolve(NoteBackup.NOTES);
  }

  /** Returns the paths by note id. */
  public Map<String, String> paths() {
    return Collections.unmodifiableMap(paths);
  }

  /** Reads the JSON of a note in {@link #paths}. */
  public String text(String noteId) throws IOException {
    return Files.readString(files.get(noteId));
  }

  /** Reads Zeppelin's file with the permissions of all notes. */
  public byte[] permissions() throws IOException {
    return Files.readAllBytes(backup.resolve(NoteBackup.CONF).resolve(BackupConf.PERMISSIONS));
  }
}

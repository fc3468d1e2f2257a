// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.storage.transfer;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.hash.Funnels;
import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import com.google.gson.Gson;
import com.google.gson.JsonParseException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.zeppelin.clustering.files.DurableFiles;

/** The file in a backup that says when it was finished, what it has and what it lacks. */
final class BackupManifest {

  static final String FILE = "backup.json";

  /** 0 while the backup is being written, and after a failure. */
  final long finishedMillis;

  /** What was lost before the backup, as clauses. */
  final List<String> lacks;

  /** SHA-256 by the name of the file in the backup. */
  final Map<String, String> files;

  BackupManifest(long finishedMillis, List<String> lacks, Map<String, String> files) {
    this.finishedMillis = finishedMillis;
    this.lacks = lacks;
    this.files = new TreeMap<>(files);
  }

  /** Empty if there is none, as in a backup of an earlier release. A damaged one is unfinished. */
  static Optional<BackupManifest> read(Path backup) throws IOException {
    if (!Files.exists(backup.resolve(FILE))) {
      return Optional.empty();
    }
    BackupManifest unfinished = new BackupManifest(0, List.of(), Map.of());
    try {
      String json = new String(Files.readAllBytes(backup.resolve(FILE)), UTF_8);
      BackupManifest read = new Gson().fromJson(json, BackupManifest.class);
      return Optional.of(
          read == null || read.lacks == null || read.files == null ? unfinished : read);
    } catch (JsonParseException e) {
      return Optional.of(unfinished);
    }
  }

  /** True if the backup is finished, and lacks nothing. */
  boolean isGood() {
    return finishedMillis != 0 && lacks.isEmpty();
  }

  void write(Path backup) throws IOException {
    new DurableFiles().replace(backup.resolve(FILE), NoteFiles.json(this));
  }

  /** Reads all files. Returns the names of those that are missing or have another content. */
  Set<String> damaged(Path backup) throws IOException {
    Set<String> damaged = new TreeSet<>(files.keySet());
    for (String folder : List.of(NoteBackup.NOTES, NoteBackup.CONF)) {
      for (Map.Entry<String, Path> file : NoteFiles.files(backup.resolve(folder)).entrySet()) {
        String name = folder + "/" + file.getKey();
        if (files.containsKey(name) && sum(file.getValue()).equals(files.get(name))) {
          damaged.remove(name);
        }
      }
    }
    return damaged;
  }

  /** As {@link NoteFiles#sum}, but the file need not fit into the heap. */
  static String sum(Path file) throws IOException {
    Hasher hasher = Hashing.sha256().newHasher();
    Files.copy(file, Funnels.asOutputStream(hasher));
    return hasher.hash().toString();
  }
}

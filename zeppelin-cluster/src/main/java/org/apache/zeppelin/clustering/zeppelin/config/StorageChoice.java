// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.config;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.apache.zeppelin.clustering.notes.StorageFence;
import org.apache.zeppelin.clustering.storage.ImportMarker;
import org.apache.zeppelin.clustering.storage.StorageSettings;

/** Decides whether the servers keep the notes on their own disks or share a storage. */
public final class StorageChoice {

  public static final String STORAGE = "zeppelin.cluster.notes.storage";

  private static final String GIT = "org.apache.zeppelin.notebook.repo.GitNotebookRepo";
  private static final String FILES = "org.apache.zeppelin.notebook.repo.VFSNotebookRepo";

  /** An empty file in zeppelin.cluster.dir. */
  private static final String WAS_SHARED = "uses-shared-storage";

  private StorageChoice() {}

  /**
   * @param cluster the value of zeppelin.cluster.dir
   * @param notebook the result of {@link #notebookDirectory}
   * @throws InvalidSettingException if the setting is invalid, or would bring back old notes
   */
  static boolean isOwn(SettingReader reader, Path cluster, Optional<Path> notebook) {
    String storage = reader.text(STORAGE, "auto");
    Optional<ImportMarker> imported = notebook.map(ImportMarker::new).filter(ImportMarker::exists);
    switch (storage) {
      case "own":
        return true;
      case "auto":
        // Other storages, such as S3 or two storages, are the choice of an administrator.
        return imported.isPresent() || notebook.filter(n -> !isShared(cluster, n)).isPresent();
      case "shared":
        if (imported.isPresent()) {
          throw new InvalidSettingException(
              STORAGE,
              storage,
              "the notes in "
                  + notebook.get()
                  + " are out of date, because a cluster has imported them",
              "remove the setting, " + imported.get().remedy());
        }
        return false;
      default:
        throw SettingReader.wrong(STORAGE, storage, "auto, own or shared");
    }
  }

  /** True if this server or another one has used the directory as a shared storage. */
  private static boolean isShared(Path cluster, Path notebook) {
    return Files.exists(cluster.resolve(WAS_SHARED))
        || Files.exists(notebook.resolve(StorageFence.DIRECTORY));
  }

  /**
   * Keeps the choice for later starts. Otherwise a shared directory that is not mounted would look
   * like that of a new cluster.
   */
  public static void record(StorageSettings storage) {
    Path file = storage.directory().resolveSibling(WAS_SHARED);
    try {
      if (storage.own()) {
        Files.deleteIfExists(file);
      } else if (!Files.exists(file)) {
        Files.createFile(file);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(
          "Cannot write " + file + ": check its disk and permissions", e);
    }
  }

  /**
   * Zeppelin's directory of notes; empty unless its only storage is a directory of this machine.
   */
  static Optional<Path> notebookDirectory(SettingReader reader, Path home) {
    String storage = reader.text("zeppelin.notebook.storage", GIT);
    String directory = reader.text("zeppelin.notebook.dir", "notebook").replaceFirst("^file:", "");
    boolean files = storage.isEmpty() || storage.equals(GIT) || storage.equals(FILES);
    return files && !directory.contains(":")
        ? Optional.of(home.resolve(directory))
        : Optional.empty();
  }
}

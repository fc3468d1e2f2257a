// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.config;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.apache.zeppelin.clustering.metadata.Format;
import org.apache.zeppelin.clustering.notes.StorageFence;
import org.apache.zeppelin.clustering.rpc.RpcLimits;
import org.apache.zeppelin.clustering.storage.ImportMarker;
import org.apache.zeppelin.clustering.storage.StorageSettings;

/** Reads the settings for the storage of notes. */
final class StorageReader {

  private static final String STORAGE = "zeppelin.cluster.notes.storage";
  private static final String AUTO = "auto";
  private static final String SHARED = "shared";
  private static final String OWN = "own";
  private static final long GIBIBYTE = 1L << 30;

  private static final String GIT = "org.apache.zeppelin.notebook.repo.GitNotebookRepo";
  private static final String FILES = "org.apache.zeppelin.notebook.repo.VFSNotebookRepo";

  /** Calls that read from the disk, and those that write, may each occupy an eighth. */
  private static final int DISK_CALLS_PART = 8;

  private StorageReader() {}

  /**
   * @param rpc limits of calls between servers
   * @throws InvalidSettingException if a setting is invalid; the message says what to change
   */
  static StorageSettings read(SettingReader reader, Path home, RpcLimits rpc) {
    Optional<Path> notebook = notebookDirectory(reader, home);
    boolean own = isOwn(reader.text(STORAGE, AUTO), notebook);
    Optional<ImportMarker> marker = notebook.map(ImportMarker::new).filter(ImportMarker::exists);
    if (!own && marker.isPresent()) {
      throw new InvalidSettingException(
          STORAGE,
          SHARED,
          "the notes in "
              + notebook.get()
              + " are out of date, because a cluster has imported them",
          "remove the setting, " + marker.get().remedy());
    }
    if (own && rpc.maxCallBytes() < StorageSettings.MIN_CALL_BYTES) {
      throw SettingReader.wrong(
          ConnectionReader.MAX_CALL_BYTES,
          String.valueOf(rpc.maxCallBytes()),
          "at least " + StorageSettings.MIN_CALL_BYTES + ", or " + STORAGE + "=" + SHARED);
    }
    Path directory = home.resolve(reader.text("zeppelin.cluster.dir", "cluster"));
    String copy = reader.text("zeppelin.cluster.notes.copy.dir", "notebook-copy");
    return new StorageSettings(
        own,
        directory.resolve("notes"),
        reader.number("zeppelin.cluster.notes.free.min.bytes", GIBIBYTE, 0),
        reader.number("zeppelin.cluster.call.timeout.ms", 10_000, 100),
        Math.max(1, rpc.maxConnections() / DISK_CALLS_PART),
        copy.isEmpty() ? Optional.empty() : Optional.of(directory.resolve(copy)),
        notebook);
  }

  private static boolean isOwn(String storage, Optional<Path> notebook) {
    switch (storage) {
      case AUTO:
        // Other storages, such as S3 or two storages, are the choice of an administrator.
        return notebook.filter(directory -> !isShared(directory)).isPresent();
      case OWN:
        return true;
      case SHARED:
        return false;
      default:
        throw SettingReader.wrong(STORAGE, storage, "auto, own or shared");
    }
  }

  /** True if a cluster uses the directory as its shared storage. */
  private static boolean isShared(Path notebook) {
    return Files.exists(notebook.resolve(StorageFence.DIRECTORY))
        && !new ImportMarker(notebook).exists();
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

  /**
   * The highest format of the metadata that a server accepts. Servers with a shared storage do not
   * need the latest one. Without it, an older release of the module can be installed again. And a
   * server whose setting differs from that of the cluster gets no session, so it writes no notes.
   */
  static int format(boolean ownStorage) {
    return ownStorage ? Format.UNDERSTOOD : Format.OWN_NOTES - 1;
  }
}

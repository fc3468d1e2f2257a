// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.config;

import java.nio.file.Path;
import java.util.Optional;
import org.apache.zeppelin.clustering.metadata.Format;
import org.apache.zeppelin.clustering.rpc.RpcLimits;
import org.apache.zeppelin.clustering.storage.StorageSettings;
import org.apache.zeppelin.clustering.storage.transfer.BackupSchedule;
import org.apache.zeppelin.clustering.zeppelin.release.Releases;

/** Reads the settings for the storage of notes. */
final class StorageReader {

  private static final long GIBIBYTE = 1L << 30;

  /** Calls that read from the disk, and those that write, may each occupy an eighth. */
  private static final int DISK_CALLS_PART = 8;

  private StorageReader() {}

  /**
   * @param rpc limits of calls between servers
   * @throws InvalidSettingException if a setting is invalid; the message says what to change
   */
  static StorageSettings read(SettingReader reader, Path home, RpcLimits rpc) {
    Path directory = home.resolve(reader.text("zeppelin.cluster.dir", "cluster"));
    Optional<Path> notebook = StorageChoice.notebookDirectory(reader, home);
    boolean own = StorageChoice.isOwn(reader, directory, notebook);
    if (own && rpc.maxCallBytes() < StorageSettings.MIN_CALL_BYTES) {
      throw SettingReader.wrong(
          ConnectionReader.MAX_CALL_BYTES,
          String.valueOf(rpc.maxCallBytes()),
          "at least "
              + StorageSettings.MIN_CALL_BYTES
              + ", or "
              + StorageChoice.STORAGE
              + "=shared");
    }
    String copy = reader.text("zeppelin.cluster.notes.copy.dir", "notebook-copy");
    return new StorageSettings(
        own,
        directory.resolve("notes"),
        reader.number("zeppelin.cluster.notes.free.min.bytes", GIBIBYTE, 0),
        reader.number("zeppelin.cluster.call.timeout.ms", 10_000, 100),
        Math.max(1, rpc.maxConnections() / DISK_CALLS_PART),
        copy.isEmpty() ? Optional.empty() : Optional.of(directory.resolve(copy)),
        notebook,
        backups(reader, home),
        Releases.present().fileNames());
  }

  private static Optional<BackupSchedule.Settings> backups(SettingReader reader, Path home) {
    String directory = reader.text("zeppelin.cluster.backup.dir", "");
    long intervalMillis = reader.number("zeppelin.cluster.backup.interval.ms", 86_400_000, 1_000);
    int kept = reader.whole("zeppelin.cluster.backup.kept", 2, 2);
    return directory.isEmpty()
        ? Optional.empty()
        : Optional.of(new BackupSchedule.Settings(home.resolve(directory), intervalMillis, kept));
  }

  /**
   * The highest format of the metadata that a server accepts. It depends on the storage, so a
   * server whose setting differs from that of the cluster gets no session, and writes no notes.
   */
  static int format(boolean ownStorage) {
    return ownStorage ? Format.UNDERSTOOD : Format.JOBS;
  }
}

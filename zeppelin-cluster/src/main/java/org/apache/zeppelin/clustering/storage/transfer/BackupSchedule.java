// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.storage.transfer;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.config.Settings;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes backups of this server at an interval. It uses several directories in turn, so a backup
 * that fails never replaces the last good one. Used by one thread.
 */
public final class BackupSchedule {

  private static final Logger LOG = LoggerFactory.getLogger(BackupSchedule.class);
  private static final long RETRY_MILLIS = TimeUnit.MINUTES.toMillis(5);

  private final Path directory;
  private final long intervalMillis;
  private final int kept;
  private final Supplier<Optional<String>> folder;
  private final LongSupplier wallMillis;
  private long dueMillis;

  /** 0 if there is none. */
  private long goodMillis;

  private String failure = "";

  /** Writes one backup. */
  @FunctionalInterface
  public interface Writer {

    /** Returns what the backup lacks. */
    List<String> write(Path directory) throws IOException;
  }

  /**
   * @param folder a name for this server and cluster; empty until a backup is possible
   */
  public BackupSchedule(
      Config settings, Supplier<Optional<String>> folder, LongSupplier wallMillis) {
    this.directory = settings.get(Settings.BACKUP_DIR).orElseThrow();
    this.intervalMillis = settings.get(Settings.BACKUP_INTERVAL_MS);
    this.kept = settings.get(Settings.BACKUP_KEPT);
    this.folder = folder;
    this.wallMillis = wallMillis;
  }

  /** Writes a backup if one is due. */
  public void run(Writer writer) {
    long nowMillis = wallMillis.getAsLong();
    Optional<Path> backups = folder.get().map(directory::resolve);
    // The clock can be set back.
    if (backups.isEmpty() || isWithin(dueMillis - nowMillis)) {
      return;
    }
    try {
      Path oldest = readBackups(backups.get());
      if (goodMillis == 0 || !isWithin(goodMillis + intervalMillis - nowMillis)) {
        List<String> lacks = writer.write(oldest);
        goodMillis = BackupManifest.read(oldest).map(read -> read.finishedMillis).orElse(nowMillis);
        failure = sentence(lacks);
        LOG.info("Scheduled backup written directory={} lacks={}", oldest, lacks);
      }
      dueMillis = goodMillis + intervalMillis;
    } catch (IOException | RuntimeException | OutOfMemoryError e) {
      failure = String.valueOf(e.getMessage());
      dueMillis = wallMillis.getAsLong() + Math.min(RETRY_MILLIS, intervalMillis);
      LOG.warn("Scheduled backup failed, retrying directory={} reason={}", backups.get(), failure);
    }
  }

  /** Returns true if no backup is due within this time. */
  public boolean canWait(long millis) {
    return dueMillis - wallMillis.getAsLong() > millis;
  }

  private static String sentence(List<String> lacks) {
    return lacks.isEmpty() ? "" : "The last backup lacks data: " + lacks.get(0);
  }

  private boolean isWithin(long leftMillis) {
    return leftMillis > 0 && leftMillis <= intervalMillis;
  }

  /** Finds the time of the last good backup. Returns the directory for the next one. */
  private Path readBackups(Path backups) throws IOException {
    Path oldest = backups;
    long oldestMillis = Long.MAX_VALUE;
    long newestMillis = 0;
    List<String> lacks = List.of();
    for (int number = 1; number <= kept; number++) {
      Path directory = backups.resolve(String.valueOf(number));
      Optional<BackupManifest> manifest = BackupManifest.read(directory);
      long millis = manifest.map(read -> read.finishedMillis).orElse(0L);
      if (millis > newestMillis) {
        newestMillis = millis;
        lacks = manifest.get().lacks;
      }
      if (millis < oldestMillis) {
        oldest = directory;
        oldestMillis = millis;
      }
    }
    if (goodMillis != newestMillis) {
      // After a start, or after somebody has moved the backups.
      goodMillis = newestMillis;
      failure = sentence(lacks);
    }
    return oldest;
  }

  /** The state after the last {@link #run}, or during its backup. */
  public BackupReport report(String server) {
    return new BackupReport(server, goodMillis, intervalMillis, failure, directory.toString());
  }
}

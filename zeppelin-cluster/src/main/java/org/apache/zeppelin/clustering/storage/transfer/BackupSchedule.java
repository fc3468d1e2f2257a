// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.storage.transfer;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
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
 * that fails or lacks data never replaces the last good one. Used by one thread.
 */
public final class BackupSchedule {

  private static final Logger LOG = LoggerFactory.getLogger(BackupSchedule.class);
  private static final long RETRY_MILLIS = TimeUnit.MINUTES.toMillis(5);

  /** All servers write default backups, and none should do so while its users return. */
  private static final long DEFAULT_DELAY_MILLIS = TimeUnit.HOURS.toMillis(1);

  private final Path directory;
  private final long intervalMillis;
  private final int kept;
  private final Supplier<Optional<String>> folder;
  private final LongSupplier wallMillis;
  private final boolean byDefault;
  private final long earliestMillis;
  private long dueMillis;

  /** The end of the last backup; 0 if there is none. */
  private long finishedMillis;

  /** The end of the last backup that lacks nothing; 0 if there is none. */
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
    this.directory =
        settings.get(Settings.BACKUP_DIR).orElse(BackupRoom.defaultDirectory(settings));
    this.intervalMillis = settings.get(Settings.BACKUP_INTERVAL_MS);
    this.kept = settings.get(Settings.BACKUP_KEPT);
    this.folder = folder;
    this.wallMillis = wallMillis;
    this.byDefault = settings.get(Settings.BACKUP_DIR).isEmpty();
    this.earliestMillis = wallMillis.getAsLong() + Math.min(DEFAULT_DELAY_MILLIS, intervalMillis);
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
      Path next = readBackups(backups.get());
      if (finishedMillis == 0 || !isWithin(finishedMillis + intervalMillis - nowMillis)) {
        if (isEarly(nowMillis)) {
          dueMillis = earliestMillis;
          return;
        }
        List<String> lacks = writer.write(next);
        finishedMillis =
            BackupManifest.read(next).map(read -> read.finishedMillis).orElse(nowMillis);
        failure = sentence(lacks);
        if (lacks.isEmpty()) {
          goodMillis = finishedMillis;
          LOG.info("Scheduled backup written directory={}", next);
        } else {
          LOG.warn("Scheduled backup not complete directory={} lacks={}", next, lacks);
        }
      }
      dueMillis = finishedMillis + intervalMillis;
    } catch (IOException | RuntimeException | OutOfMemoryError e) {
      failure = String.valueOf(e.getMessage());
      dueMillis = wallMillis.getAsLong() + Math.min(RETRY_MILLIS, intervalMillis);
      LOG.warn("Scheduled backup failed, retrying directory={} reason={}", backups.get(), failure);
    }
  }

  private boolean isEarly(long nowMillis) {
    return byDefault && isWithin(earliestMillis - nowMillis);
  }

  /** False while the first default backup is not due yet. */
  public boolean hasBegun() {
    return finishedMillis != 0 || !isEarly(wallMillis.getAsLong());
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

  /**
   * Finds the times of the last backups. Returns the directory for the next one: the oldest, unless
   * that has the last good backup.
   */
  private Path readBackups(Path backups) throws IOException {
    List<BackupManifest> all = new ArrayList<>();
    for (int number = 1; number <= kept; number++) {
      all.add(
          BackupManifest.read(backups.resolve(String.valueOf(number)))
              .orElse(new BackupManifest(0, List.of(), Map.of())));
    }
    Comparator<BackupManifest> byTime = Comparator.comparingLong(each -> each.finishedMillis);
    BackupManifest newest = Collections.max(all, byTime);
    if (finishedMillis != newest.finishedMillis) {
      // After a start, or after somebody has moved the backups.
      finishedMillis = newest.finishedMillis;
      failure = sentence(newest.lacks);
    }
    goodMillis =
        all.stream()
            .filter(BackupManifest::isGood)
            .mapToLong(each -> each.finishedMillis)
            .max()
            .orElse(0);
    Comparator<BackupManifest> lastGoodLast =
        Comparator.comparing(each -> each.isGood() && each.finishedMillis == goodMillis);
    BackupManifest next = Collections.min(all, lastGoodLast.thenComparing(byTime));
    return backups.resolve(String.valueOf(all.indexOf(next) + 1));
  }

  /** The state after the last {@link #run}, or during its backup. */
  public BackupReport report(String server) {
    return new BackupReport(
        server,
        goodMillis,
        intervalMillis,
        failure,
        directory + (byDefault ? BackupReport.DEFAULT : ""));
  }
}

// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.storage.transfer;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.confinement.RealPath;

/** Keeps the default backups from taking the disk space that the notes need. Immutable. */
public final class BackupRoom {

  private final Path shared;
  private final long freeMinBytes;

  public BackupRoom(Config settings) {
    this.shared = defaultDirectory(settings);
    this.freeMinBytes = settings.get(Settings.NOTES_FREE_MIN_BYTES);
  }

  static Path defaultDirectory(Config settings) {
    return settings.get(Settings.DIR).resolve("backups");
  }

  /** Returns the free space that a backup into this directory must leave. Reads the disk. */
  public long reserve(Path directory) {
    Path real = RealPath.of(shared).path();
    if (!RealPath.of(directory).path().startsWith(real)) {
      return freeMinBytes;
    }
    Path present = Files.exists(real) ? real : real.getParent();
    try (Stream<Path> files = Files.exists(real) ? Files.walk(real) : Stream.empty()) {
      long taken = files.mapToLong(file -> file.toFile().length()).sum();
      return reserve(present.toFile().getUsableSpace(), taken);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Half of the room without any backup, so that repeated attempts get no more than the first. */
  long reserve(long freeBytes, long takenBytes) {
    return freeMinBytes + Math.max(0, freeBytes + takenBytes - freeMinBytes) / 2;
  }
}

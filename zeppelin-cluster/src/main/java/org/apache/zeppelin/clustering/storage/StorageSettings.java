// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.storage;

import java.nio.file.Path;
import java.util.Optional;
import org.apache.zeppelin.clustering.storage.transfer.BackupSchedule;
import org.apache.zeppelin.clustering.storage.transfer.FileNames;

/** Settings for notes on the disks of the servers. Immutable. */
public final class StorageSettings {

  /** The messages between servers must be at least this long. */
  public static final int MIN_CALL_BYTES = 2 * SegmentTransfer.PART_BYTES;

  private final boolean own;
  private final Path directory;
  private final long freeMinBytes;
  private final long callMillis;
  private final int maxDiskCalls;
  private final Optional<Path> copyDirectory;
  private final Optional<Path> formerDirectory;
  private final Optional<BackupSchedule.Settings> backups;
  private final FileNames names;

  /**
   * @param own true if the servers keep the notes on their own disks; false if they share a storage
   * @param directory for the notes
   * @param freeMinBytes free disk space that is reserved for other data
   * @param callMillis timeout of a call to another server
   * @param maxDiskCalls calls of other servers that read, and those that write, at the same time
   * @param copyDirectory for a copy of the notes as plain files; empty for no copy
   * @param formerDirectory has the notes to import; empty if they are in another kind of storage
   * @param backups empty if none are scheduled
   * @param names of the files in the copy and in backups
   */
  public StorageSettings(
      boolean own,
      Path directory,
      long freeMinBytes,
      long callMillis,
      int maxDiskCalls,
      Optional<Path> copyDirectory,
      Optional<Path> formerDirectory,
      Optional<BackupSchedule.Settings> backups,
      FileNames names) {
    this.own = own;
    this.directory = directory;
    this.freeMinBytes = freeMinBytes;
    this.callMillis = callMillis;
    this.maxDiskCalls = maxDiskCalls;
    this.copyDirectory = copyDirectory;
    this.formerDirectory = formerDirectory;
    this.backups = backups;
    this.names = names;
  }

  FileNames names() {
    return names;
  }

  Optional<BackupSchedule.Settings> backups() {
    return backups;
  }

  public boolean own() {
    return own;
  }

  public Path directory() {
    return directory;
  }

  long freeMinBytes() {
    return freeMinBytes;
  }

  long callMillis() {
    return callMillis;
  }

  int maxDiskCalls() {
    return maxDiskCalls;
  }

  Optional<Path> copyDirectory() {
    return copyDirectory;
  }

  public Optional<Path> formerDirectory() {
    return formerDirectory;
  }
}

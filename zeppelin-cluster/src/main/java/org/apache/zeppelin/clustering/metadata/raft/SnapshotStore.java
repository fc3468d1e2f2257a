// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.raft;

import java.io.File;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.ratis.io.MD5Hash;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.storage.FileInfo;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.SnapshotRetentionPolicy;
import org.apache.ratis.statemachine.impl.SimpleStateMachineStorage;
import org.apache.ratis.statemachine.impl.SingleFileSnapshotInfo;
import org.apache.ratis.util.MD5FileUtil;
import org.apache.zeppelin.clustering.files.DurableFiles;
import org.apache.zeppelin.clustering.files.PrivateFiles;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.metadata.state.MetadataState;
import org.apache.zeppelin.clustering.metadata.state.SnapshotFile;
import org.apache.zeppelin.clustering.migration.OldLogs;
import org.apache.zeppelin.clustering.threads.DaemonThreads;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides when a server writes a snapshot, and which ones it keeps. {@link SnapshotFile} has the
 * format. A separate thread writes the snapshots from an immutable state. The log is purged only
 * after a snapshot is on disk.
 *
 * <p>{@link #take} and {@link #newest} are called by the thread that applies the log, {@link
 * #pause} by a thread that installs a snapshot from the leader.
 */
final class SnapshotStore {

  /** The newest snapshot can still be in transfer to a follower when the next two are written. */
  static final int RETAINED = 3;

  private static final Logger LOG = LoggerFactory.getLogger(SnapshotStore.class);

  /** Group 1 is the index of the first entry. */
  static final Pattern LOG_FILE = Pattern.compile("log_(?:inprogress_)?(\\d+)(?:-\\d+)?");

  private static final String UNFINISHED = ".unfinished";
  private static final String MEND =
      " Restore it from a backup of this server. Or, while a majority of the other servers runs,"
          + " start this server with a new, empty storage directory.";

  /** Ratis calls the cleanup on the thread that applies the log, which must not access the disk. */
  private static final class Storage extends SimpleStateMachineStorage {
    /** Until the first snapshot, Ratis would list the directory before each message. */
    private volatile boolean none;

    @Override
    public SingleFileSnapshotInfo getLatestSnapshot() {
      return none ? null : super.getLatestSnapshot();
    }

    @Override
    public synchronized SingleFileSnapshotInfo loadLatestSnapshot() {
      SingleFileSnapshotInfo latest = super.loadLatestSnapshot();
      none = latest == null;
      return latest;
    }

    @Override
    public synchronized SingleFileSnapshotInfo updateLatestSnapshot(SingleFileSnapshotInfo info) {
      none = false;
      return super.updateLatestSnapshot(info);
    }

    @Override
    public void cleanupOldSnapshots(SnapshotRetentionPolicy policy) {}

    void cleanUp() throws IOException {
      super.cleanupOldSnapshots(
          new SnapshotRetentionPolicy() {
            @Override
            public int getNumSnapshotsRetained() {
              return RETAINED;
            }
          });
    }
  }

  private final int format;
  private final Storage storage = new Storage();
  private final DurableFiles disk = new DurableFiles();
  private final ExecutorService writer = DaemonThreads.pool("metadata-snapshot", 1);
  private volatile Path directory;
  private volatile boolean paused;
  private volatile CompletableFuture<SingleFileSnapshotInfo> running;

  /**
   * @param format the highest format that this server understands
   */
  SnapshotStore(int format) {
    this.format = format;
  }

  SimpleStateMachineStorage storage() {
    return storage;
  }

  /**
   * Checks that the log continues the newest snapshot, and deletes files that a crash left.
   *
   * @throws MetadataException if a snapshot or the log is missing; the message says what to do
   */
  void open(RaftStorage raftStorage) throws IOException {
    directory = raftStorage.getStorageDir().getStateMachineDir().toPath();
    Files.createDirectories(directory);
    try (DirectoryStream<Path> left = Files.newDirectoryStream(directory, "*" + UNFINISHED)) {
      for (Path file : left) {
        Files.delete(file);
      }
    }
    storage.init(raftStorage);
    SingleFileSnapshotInfo newest = newest();
    long snapshotIndex = newest == null ? RaftLog.INVALID_LOG_INDEX : newest.getIndex();
    Path logDirectory = raftStorage.getStorageDir().getCurrentDir().toPath();
    long logStart = firstLogIndex(logDirectory);
    if (logStart > snapshotIndex + 1) {
      throw new MetadataException(
          "The log in "
              + logDirectory
              + " begins at index "
              + logStart
              + ", but the snapshot with the earlier entries is missing from "
              + directory
              + ". This server was not started, because committed metadata could be lost."
              + MEND);
    }
    boolean hadLog = Files.exists(logDirectory.resolve("raft-meta.conf"));
    if (hadLog && logStart < 0 && snapshotIndex < 0) {
      throw new MetadataException(
          "The log files (log_...) are missing from "
              + logDirectory
              + ", and there is no snapshot. This server was not started, because committed"
              + " metadata could be lost."
              + MEND);
    }
  }

  /** Returns a negative number if there is no log file. */
  private static long firstLogIndex(Path logDirectory) throws IOException {
    long first = RaftLog.INVALID_LOG_INDEX;
    try (DirectoryStream<Path> files = Files.newDirectoryStream(logDirectory, "log_*")) {
      for (Path file : files) {
        Matcher name = LOG_FILE.matcher(file.getFileName().toString());
        if (name.matches()) {
          long start = Long.parseLong(name.group(1));
          first = first < 0 ? start : Math.min(first, start);
        }
      }
    }
    return first;
  }

  /** The newest complete snapshot, or null if there is none. */
  SingleFileSnapshotInfo newest() {
    return storage.loadLatestSnapshot();
  }

  /**
   * Reads a snapshot and verifies it.
   *
   * @throws MetadataException naming the damaged file, or the release that can read it
   */
  MetadataState read(SingleFileSnapshotInfo info) {
    Path file = info.getFile().getPath();
    try {
      if (info.getFile().getFileDigest() == null) {
        throw new IOException("Snapshot " + file + " has no checksum file " + file + ".md5");
      }
      return SnapshotFile.read(file, info.getTerm(), info.getIndex(), format);
    } catch (IOException e) {
      throw new MetadataException(e.getMessage() + "." + MEND, e);
    }
  }

  /**
   * Starts to write a snapshot, or reports that an earlier call's snapshot is on disk.
   *
   * @return the index up to which the log can be purged; negative if there is no new snapshot
   */
  long take(MetadataState state, TermIndex applied) {
    CompletableFuture<SingleFileSnapshotInfo> last = running;
    if (last == null) {
      if (!paused && applied.getIndex() > 0 && OldLogs.allowsSnapshot(state.format())) {
        running = CompletableFuture.supplyAsync(() -> write(state, applied), writer);
      }
      return RaftLog.INVALID_LOG_INDEX;
    }
    if (!last.isDone()) {
      return RaftLog.INVALID_LOG_INDEX;
    }
    running = null;
    SingleFileSnapshotInfo written = last.join();
    if (written == null) {
      return RaftLog.INVALID_LOG_INDEX;
    }
    storage.updateLatestSnapshot(written);
    return written.getIndex();
  }

  /** Waits for a snapshot that is being written, and prevents new ones. */
  void pause() {
    paused = true;
    CompletableFuture<SingleFileSnapshotInfo> last = running;
    if (last != null) {
      last.join();
    }
  }

  /** Called when the directory contains the snapshot that the leader sent. */
  void resume() {
    running = null;
    paused = false;
  }

  /** Waits up to a minute for a snapshot that is being written. */
  void close() {
    writer.shutdown();
    try {
      if (!writer.awaitTermination(1, TimeUnit.MINUTES)) {
        LOG.warn("Snapshot not finished within 1 min directory={}", directory);
        writer.shutdownNow();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Covers the snapshot, and the log files that Ratis has created since the previous one. */
  private void keepPrivate() {
    try {
      PrivateFiles.make(directory.getParent());
    } catch (IOException e) {
      LOG.warn("Files not restricted to this user directory={}", directory.getParent(), e);
    }
  }

  private static void delete(Path unfinished) {
    try {
      Files.deleteIfExists(unfinished);
    } catch (IOException e) {
      LOG.warn("Unfinished snapshot not deleted file={}", unfinished, e);
    }
  }

  /**
   * Returns null if the snapshot could not be written. The log is then kept, and the next attempt
   * follows soon.
   */
  private SingleFileSnapshotInfo write(MetadataState state, TermIndex at) {
    File file = storage.getSnapshotFile(at.getTerm(), at.getIndex());
    Path unfinished = directory.resolve(file.getName() + UNFINISHED);
    try {
      SnapshotFile.write(state, at.getTerm(), unfinished);
      MD5Hash digest = MD5FileUtil.computeMd5ForFile(unfinished.toFile());
      // The checksum comes first: a snapshot without its checksum counts as damaged.
      MD5FileUtil.saveMD5File(file, digest);
      disk.move(unfinished, file.toPath());
      storage.cleanUp();
      keepPrivate();
      return new SingleFileSnapshotInfo(new FileInfo(file.toPath(), digest), at);
    } catch (IOException | RuntimeException | Error e) {
      LOG.error(
          "Snapshot not written, check the disk and the memory. The log grows until then file={}",
          file,
          e);
      delete(unfinished);
      return null;
    }
  }
}

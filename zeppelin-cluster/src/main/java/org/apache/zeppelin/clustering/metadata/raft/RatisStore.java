// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.raft;

import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.SnapshotManagementRequest;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.RaftLogBase;
import org.apache.ratis.server.raftlog.segmented.LogSegment;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.util.AutoCloseableLock;

/**
 * The files of one running Raft server, for {@link LogScrub}. Ratis 3.3.0 has no call that closes a
 * segment, so this takes the steps that Ratis takes after it has installed a snapshot.
 */
final class RatisStore implements LogScrub.Store {

  private static final Pattern SNAPSHOT_FILE = Pattern.compile("snapshot\\.\\d+_(\\d+)(\\.md5)?");
  private static final long REQUEST_MILLIS = 10_000;

  private final RaftServer.Division division;
  private final RaftLogBase log;

  RatisStore(RaftServer.Division division) {
    this.division = division;
    this.log = (RaftLogBase) division.getRaftLog();
  }

  @Override
  public boolean hasFilesBefore(long index) throws IOException {
    long first = log.getStartIndex();
    return (first >= 0 && first <= index) || !snapshotsBefore(index).isEmpty();
  }

  @Override
  public void closeSegment() throws IOException {
    AutoCloseableLock lock = log.writeLock();
    try (lock) {
      Object cache = field("cache");
      Object writer = field("fileLogWorker");
      Object open = method(cache, "getOpenSegment").invoke(cache);
      if (open != null && (Boolean) method(open, "hasEntries").invoke(open)) {
        method(writer, "closeLogSegment", LogSegment.class).invoke(writer, open);
        method(cache, "rollOpenSegment", boolean.class).invoke(cache, false);
      }
    } catch (ReflectiveOperationException e) {
      throw new IOException("The open segment of the log was not closed", e);
    }
  }

  @Override
  public long lastIndex() {
    return log.getNextIndex() - 1;
  }

  @Override
  @SuppressWarnings("FutureReturnValueIgnored") // The next call sees the result.
  public boolean requireSnapshot(long index) throws IOException {
    if (snapshotIndex() >= index) {
      return true;
    }
    division
        .getRaftServer()
        .snapshotManagementAsync(
            SnapshotManagementRequest.newCreate(
                ClientId.randomId(),
                division.getId(),
                division.getMemberId().getGroupId(),
                0,
                REQUEST_MILLIS));
    return false;
  }

  private long snapshotIndex() {
    SnapshotInfo newest = division.getStateMachine().getLatestSnapshot();
    return newest == null ? -1 : newest.getIndex();
  }

  @Override
  public void deleteUpTo(long index) throws IOException {
    try {
      // The public method ignores a purge that follows another one closely.
      method(log, "purgeImpl", long.class).invoke(log, snapshotIndex());
    } catch (ReflectiveOperationException e) {
      throw new IOException("The closed segments of the log were not deleted", e);
    }
    for (Path file : snapshotsBefore(index)) {
      Files.deleteIfExists(file);
    }
  }

  private List<Path> snapshotsBefore(long index) throws IOException {
    List<Path> older = new ArrayList<>();
    Path directory = division.getRaftStorage().getStorageDir().getStateMachineDir().toPath();
    try (DirectoryStream<Path> files = Files.newDirectoryStream(directory)) {
      for (Path file : files) {
        Matcher name = SNAPSHOT_FILE.matcher(file.getFileName().toString());
        if (name.matches() && Long.parseLong(name.group(1)) < index) {
          older.add(file);
        }
      }
    }
    return older;
  }

  private Object field(String name) throws ReflectiveOperationException {
    Field field = log.getClass().getDeclaredField(name);
    field.setAccessible(true);
    return field.get(log);
  }

  private static Method method(Object owner, String name, Class<?>... parameters)
      throws NoSuchMethodException {
    Method method = owner.getClass().getDeclaredMethod(name, parameters);
    method.setAccessible(true);
    return method;
  }
}

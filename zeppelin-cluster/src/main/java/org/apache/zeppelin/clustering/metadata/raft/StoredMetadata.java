// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.raft;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.zeppelin.clustering.metadata.Format;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.state.MetadataState;
import org.apache.zeppelin.clustering.metadata.state.SnapshotFile;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the metadata of a stopped server without changing a file: the newest intact snapshot and
 * the log after it. The disk does not record the commit index, so the result includes the last
 * entries even if they had no majority.
 */
public final class StoredMetadata {

  private static final Logger LOG = LoggerFactory.getLogger(StoredMetadata.class);
  private static final Pattern SNAPSHOT = Pattern.compile("snapshot\\.(\\d+)_(\\d+)");

  /** More than any setting allows. */
  private static final long MAX_ENTRY_BYTES = 1 << 30;

  private final EntryApplier entries = new EntryApplier(Format.UNDERSTOOD, format -> {});
  private final List<String> lacks = new ArrayList<>();
  private MetadataState state = MetadataState.empty();
  private long next;
  private final Path group;

  private StoredMetadata(Path group) {
    this.group = group;
  }

  /**
   * @param directory the value of zeppelin.cluster.dir
   * @throws IOException if its server runs, with a message for the user
   */
  public static void requireStopped(Path directory) throws IOException {
    for (Path group : list(directory.resolve("raft"))) {
      Path lock = group.resolve("in_use.lock");
      if (Files.exists(lock) && isLocked(lock)) {
        throw new IOException("The server with the directory " + directory + " runs. Stop it");
      }
    }
  }

  private static boolean isLocked(Path lock) throws IOException {
    try (FileChannel file = FileChannel.open(lock, StandardOpenOption.READ)) {
      return file.tryLock(0, Long.MAX_VALUE, true) == null;
    } catch (OverlappingFileLockException e) {
      return true;
    }
  }

  /**
   * @param directory the value of zeppelin.cluster.dir
   * @throws IOException if it has no metadata or its server runs, with a message for the user
   */
  public static StoredMetadata read(Path directory) throws IOException {
    requireStopped(directory);
    return readSoFar(directory);
  }

  /** As {@link #read}, also while the server runs. The result is the state at some log index. */
  public static StoredMetadata readSoFar(Path directory) throws IOException {
    List<Path> groups = list(directory.resolve("raft"));
    groups.removeIf(group -> !Files.isDirectory(group.resolve("current")));
    if (groups.size() != 1) {
      throw new IOException(
          directory + " does not have the metadata of one server. Name its zeppelin.cluster.dir");
    }
    StoredMetadata stored = new StoredMetadata(groups.get(0));
    long snapshotIndex = stored.readSnapshot(groups.get(0).resolve("sm"));
    stored.readLog(groups.get(0).resolve("current"));
    if (stored.state.index() < snapshotIndex) {
      stored.lacks.add("Changes up to log index " + snapshotIndex + ": their snapshot is damaged");
    }
    return stored;
  }

  /** Returns the index of the newest snapshot, even if it is damaged. */
  private long readSnapshot(Path directory) throws IOException {
    TreeMap<Long, Matcher> snapshots = new TreeMap<>(Comparator.reverseOrder());
    for (Path file : list(directory)) {
      Matcher name = SNAPSHOT.matcher(file.getFileName().toString());
      if (name.matches()) {
        snapshots.put(Long.parseLong(name.group(2)), name);
      }
    }
    for (Matcher name : snapshots.values()) {
      long term = Long.parseLong(name.group(1));
      long index = Long.parseLong(name.group(2));
      try {
        state = SnapshotFile.read(directory.resolve(name.group()), term, index, Format.UNDERSTOOD);
        next = index + 1;
        break;
      } catch (IOException e) {
        // An older snapshot and the log can have the same changes.
        LOG.debug("Snapshot not read file={}", name.group(), e);
      }
    }
    return snapshots.isEmpty() ? 0 : snapshots.firstKey();
  }

  private void readLog(Path directory) throws IOException {
    TreeMap<Long, Path> files = new TreeMap<>();
    for (Path file : list(directory)) {
      Matcher name = SnapshotStore.LOG_FILE.matcher(file.getFileName().toString());
      if (name.matches()) {
        files.put(Long.parseLong(name.group(1)), file);
      }
    }
    Long first = files.floorKey(next);
    for (Path file : files.tailMap(first == null ? 0 : first).values()) {
      try {
        LogInspection.read(file, MAX_ENTRY_BYTES, this::apply);
      } catch (IOException | RuntimeException e) {
        lacks.add("Changes from log index " + next + " on, in " + file + ": " + e.getMessage());
        return;
      }
    }
    if (!files.isEmpty() && !files.lastEntry().getValue().toString().contains("log_inprogress_")) {
      lacks.add("Possibly the changes from log index " + next + " on: there is no open log file");
    }
  }

  private void apply(LogEntryProto entry) {
    if (entry.getIndex() > next) {
      throw new IllegalStateException("earlier entries are missing");
    }
    if (entry.getIndex() == next) {
      state =
          entry.hasStateMachineLogEntry() ? entries.apply(state, entry).state() : state.at(next);
      next++;
    }
  }

  private static List<Path> list(Path directory) throws IOException {
    if (!Files.isDirectory(directory)) {
      return new ArrayList<>();
    }
    try (Stream<Path> files = Files.list(directory)) {
      return files.collect(Collectors.toCollection(ArrayList::new));
    }
  }

  public MetadataView view() {
    return state;
  }

  /** The id of the server; empty if the directory has only a copy of its log. */
  public Optional<String> server() throws IOException {
    return StorageDirectory.storedServer(group.getParent().getParent());
  }

  MetadataState state() {
    return state;
  }

  /** The directory of Ratis with the log and the snapshots. */
  Path group() {
    return group;
  }

  /** What could not be read, as clauses. */
  public List<String> lacks() {
    return List.copyOf(lacks);
  }
}

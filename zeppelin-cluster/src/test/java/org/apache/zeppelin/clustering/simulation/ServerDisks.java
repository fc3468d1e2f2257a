// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.simulation;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.content.Pointers;
import org.apache.zeppelin.clustering.metadata.wire.SegmentPointer;
import org.apache.zeppelin.clustering.segments.SegmentRef;
import org.apache.zeppelin.clustering.segments.SegmentStore;
import org.apache.zeppelin.clustering.segments.StoredText;
import org.apache.zeppelin.clustering.simulation.schedule.Disk;
import org.apache.zeppelin.clustering.simulation.schedule.Scheduler;

/**
 * The disks of the servers, seen from outside. A segment is named by its path in the directory of
 * notes.
 */
final class ServerDisks {

  static final List<String> SERVERS = List.of("s0", "s1", "s2");

  private final Scheduler scheduler = Scheduler.current();
  private final Disk disk = scheduler.disk();

  /** The server whose disk was emptied, until it is repaired. */
  private Optional<String> emptied = Optional.empty();

  ServerDisks() {
    mount();
  }

  /** Gives each server an empty disk. */
  static void mount() {
    SERVERS.forEach(server -> Scheduler.current().disk().mount(device(server)));
  }

  private static Path device(String server) {
    return Path.of("/", server);
  }

  static Path directory(String server) {
    return device(server).resolve("notes");
  }

  /** Empty if the file is not in the folder of a note. */
  static Optional<Path> segment(Path file) {
    return Optional.of(directory(file.getName(0).toString()).relativize(file))
        .filter(path -> path.getNameCount() == 2 && !path.toString().startsWith("."));
  }

  void losePower(String server) {
    if (disk.losePower(device(server), () -> scheduler.random(4) == 0)) {
      Covered.DROPPED_WRITES.count();
    }
  }

  void empty(String server) {
    emptied = Optional.of(server);
    disk.mount(device(server));
  }

  Optional<String> emptied() {
    return emptied;
  }

  void repaired() {
    emptied = Optional.empty();
    Covered.REPAIRED_DISK.count();
  }

  /** The segments that would survive a power loss. */
  Set<Path> segments(String server) {
    return disk.files(directory(server)).keySet().stream()
        .flatMap(file -> segment(file).stream())
        .filter(segment -> has(server, segment))
        .collect(Collectors.toSet());
  }

  private boolean has(String server, Path segment) {
    return disk.isDurable(device(server), directory(server).resolve(segment));
  }

  /** An emptied disk counts, because it may have had the segment. */
  void requireMajority(Path segment) {
    long copies =
        SERVERS.stream()
            .filter(server -> has(server, segment) || emptied.equals(Optional.of(server)))
            .count();
    if (2 * copies <= SERVERS.size()) {
      scheduler.broken("Segment " + segment + " is not flushed on a majority");
    }
  }

  /** Reads a text from any disk, and replaces the content of the set by its segments. */
  byte[] read(String noteId, SegmentPointer pointer, Set<Path> segments) throws IOException {
    SegmentRef newest = Pointers.target(pointer);
    List<String> reasons = new ArrayList<>();
    for (String server : SERVERS) {
      SegmentStore store = SegmentStore.readOnly(directory(server));
      try {
        segments.clear();
        segments.add(Path.of(noteId, newest.toString()));
        store
            .older(noteId, newest)
            .forEach(older -> segments.add(Path.of(noteId, older.toString())));
        return StoredText.read(store, noteId, newest).bytes();
      } catch (IOException e) {
        reasons.add(e.getMessage());
      }
    }
    throw new IOException(reasons.toString());
  }
}

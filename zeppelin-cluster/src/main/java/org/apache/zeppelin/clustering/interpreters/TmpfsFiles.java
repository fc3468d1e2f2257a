// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters;

import static org.apache.zeppelin.clustering.interpreters.ProcessMeter.lines;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Measures the files in tmpfs that one interpreter process and its descendants have written. Linux
 * does not record the writer of a file. A file therefore counts from the measurement that finds it
 * being written, until it is freed. Touches no other file system, which could hang. Not
 * thread-safe.
 */
final class TmpfsFiles {

  private static final Logger LOGGER = LoggerFactory.getLogger(TmpfsFiles.class);

  /** Processes that have written less since the last search are not searched again. */
  private static final long SEARCH_AFTER_BYTES = 1 << 20;

  /** The bits for write-only and read-write in the flags of an open file. */
  private static final int WRITABLE = 3;

  /** By device and inode, in the form of /proc/PID/maps. */
  private final Map<String, Path> names = new HashMap<>();

  /** The bytes that each file already had. */
  private final Map<String, Long> previous = new HashMap<>();

  private long writtenAtSearch;

  /** Returns the bytes of the files. Mapped ones are part of the memory of their processes. */
  long bytes(List<Long> pids) {
    long written = pids.stream().mapToLong(pid -> number(lines(pid, "io"), "wchar:", 10)).sum();
    if (names.isEmpty() && Math.abs(written - writtenAtSearch) < SEARCH_AFTER_BYTES) {
      return 0;
    }
    long lately = Math.max(0, written - writtenAtSearch);
    writtenAtSearch = written;
    Map<String, Long> sizes = new HashMap<>();
    names.values().forEach(name -> measure(name, sizes, LinkOption.NOFOLLOW_LINKS));
    pids.forEach(pid -> search(pid, sizes));
    names.keySet().retainAll(sizes.keySet());
    if (!names.isEmpty()) {
      pids.stream()
          .flatMap(pid -> lines(pid, "maps").stream())
          .map(line -> line.split(" ", 6))
          .filter(words -> words.length > 4)
          .forEach(words -> names.remove(words[3] + " " + words[4]));
    }
    previous.keySet().retainAll(names.keySet());
    names.keySet().forEach(id -> previous.putIfAbsent(id, Math.max(0, sizes.get(id) - lately)));
    previous.replaceAll((id, bytes) -> Math.min(bytes, sizes.get(id)));
    // A file can have holes, and other writers.
    return Math.min(
        written, names.keySet().stream().mapToLong(id -> sizes.get(id) - previous.get(id)).sum());
  }

  /** Measures the open files, which may be deleted, and records those that are being written. */
  private void search(long pid, Map<String, Long> sizes) {
    // The mounts of a confined process have other ids than those of the server.
    Set<Long> mounts =
        lines(pid, "mountinfo").stream()
            .filter(line -> line.contains(" - tmpfs "))
            .map(line -> Long.valueOf(line.substring(0, line.indexOf(' '))))
            .collect(Collectors.toSet());
    Path folder = Path.of("/proc", Long.toString(pid), "fd");
    for (String open : Objects.requireNonNullElse(folder.toFile().list(), new String[0])) {
      List<String> info = lines(pid, "fdinfo/" + open);
      if (mounts.contains(number(info, "mnt_id:", 10))) {
        measure(folder.resolve(open), sizes)
            .filter(
                any -> (number(info, "flags:", 8) & WRITABLE) != 0 && number(info, "pos:", 10) > 0)
            .ifPresent(id -> remember(id, folder.resolve(open)));
      }
    }
  }

  private void remember(String id, Path open) {
    try {
      names.put(id, Files.readSymbolicLink(open));
    } catch (IOException e) {
      LOGGER.trace("File is closed file={}", open, e);
    }
  }

  /** Adds the size of a file, and returns its key; empty if it is gone. */
  private static Optional<String> measure(Path file, Map<String, Long> sizes, LinkOption... links) {
    try {
      Map<String, Object> stat = Files.readAttributes(file, "unix:dev,ino,size", links);
      long device = (Long) stat.get("dev");
      // The major number of a tmpfs is 0. It stands between the two parts of the minor number.
      String id = String.format("00:%02x %s", (device & 0xff) | (device >> 12), stat.get("ino"));
      sizes.put(id, (Long) stat.get("size"));
      return Optional.of(id);
    } catch (IOException e) {
      LOGGER.trace("File is gone file={}", file, e);
      return Optional.empty();
    }
  }

  private static long number(List<String> lines, String name, int radix) {
    return lines.stream()
        .filter(line -> line.startsWith(name))
        .mapToLong(line -> Long.parseLong(line.substring(name.length()).trim(), radix))
        .findFirst()
        .orElse(0);
  }
}

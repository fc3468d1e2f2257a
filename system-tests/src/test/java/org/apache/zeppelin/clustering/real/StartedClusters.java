// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import java.io.Closeable;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The clusters of this JVM, for {@link OpenClusters}. Uses no class of JUnit, which dev/bench.sh
 * and dev/transcript.sh do not have.
 */
final class StartedClusters {

  static final Map<Path, Closeable> OPEN = new ConcurrentHashMap<>();

  /**
   * The logs of the clusters that the running test has closed, by file name. JUnit reports a
   * failure after the test has deleted its folders.
   */
  static final Map<Path, byte[]> CLOSED = new ConcurrentHashMap<>();

  /** The numbers of starts, which {@link OpenClusters} prints. */
  static final AtomicInteger CLUSTERS = new AtomicInteger();

  static final AtomicInteger SERVERS = new AtomicInteger();

  static volatile boolean listening;

  private StartedClusters() {}

  static void add(Path dir, Closeable cluster) {
    OPEN.put(dir, cluster);
  }

  /** Called when the servers have ended, and their files still exist. */
  static void remove(Path dir) throws IOException {
    if (OPEN.remove(dir) != null && listening) {
      CLOSED.putAll(logs(dir));
    }
  }

  /** Reads the logs of servers, processes, Hadoop and a rig, under names like CLUSTER/n1/FILE. */
  static Map<Path, byte[]> logs(Path dir) throws IOException {
    Map<Path, byte[]> logs = new HashMap<>();
    for (int server = 1; Files.isDirectory(dir.resolve("n" + server + "/logs")); server++) {
      List<Path> files;
      try (Stream<Path> all = Files.walk(dir.resolve("n" + server + "/logs"))) {
        files = all.filter(Files::isRegularFile).collect(Collectors.toList());
      }
      for (Path file : files) {
        logs.put(
            dir.getFileName().resolve("n" + server).resolve(file.getFileName()),
            Files.readAllBytes(file));
      }
    }
    for (Path folder : List.of(dir.resolve("hadoop/logs"), dir.resolve("log"))) {
      addFiles(folder.toFile(), dir.getParent(), logs);
    }
    return logs;
  }

  /** A kubelet can delete files and folders meanwhile. */
  private static void addFiles(File folder, Path top, Map<Path, byte[]> logs) throws IOException {
    for (File file : Objects.requireNonNullElse(folder.listFiles(), new File[0])) {
      if (file.isFile()) {
        try {
          logs.put(top.relativize(file.toPath()), Files.readAllBytes(file.toPath()));
        } catch (NoSuchFileException deleted) {
          // The rig has kept a link to it.
        }
      } else {
        addFiles(file, top, logs);
      }
    }
  }
}

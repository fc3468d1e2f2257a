// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.runner.Description;
import org.junit.runner.notification.Failure;
import org.junit.runner.notification.RunListener;

/**
 * Keeps the servers' logs of a failed test in {@code -Dcluster.logs=DIR}, and ends the servers of a
 * test that hangs. Maven registers this listener. Without it, nothing is kept.
 */
public final class OpenClusters extends RunListener {

  /** Maven kills a JVM at its time limit, and its servers would keep running. */
  private static final long BEFORE_LIMIT_SECONDS = 30;

  private static final Map<Path, Closeable> OPEN = new ConcurrentHashMap<>();

  /**
   * The logs of the clusters that the running test has closed, by file name. JUnit reports a
   * failure after the test has deleted its folders.
   */
  private static final Map<Path, byte[]> CLOSED = new ConcurrentHashMap<>();

  private static volatile boolean listening;

  private final Path kept;
  private volatile String running = "start";

  public OpenClusters() {
    this(Path.of(System.getProperty("cluster.logs")));
    long limit = Long.getLong("test.limit.seconds", 0);
    if (limit > BEFORE_LIMIT_SECONDS) {
      CompletableFuture.delayedExecutor(limit - BEFORE_LIMIT_SECONDS, TimeUnit.SECONDS)
          .execute(this::giveUp);
    }
  }

  OpenClusters(Path kept) {
    this.kept = kept;
    listening = true;
  }

  static void add(Path dir, Closeable cluster) {
    OPEN.put(dir, cluster);
  }

  /** Called when the servers have ended, and their files still exist. */
  static void remove(Path dir) throws IOException {
    if (OPEN.remove(dir) != null && listening) {
      CLOSED.putAll(logs(dir));
    }
  }

  @Override
  public void testStarted(Description test) {
    running = name(test);
    CLOSED.clear();
  }

  @Override
  public void testFailure(Failure failure) throws IOException {
    keep(name(failure.getDescription()));
  }

  private void giveUp() {
    System.err.println("Time limit reached (test.limit.seconds) in or after test " + running);
    try {
      for (Closeable cluster : OPEN.values()) {
        cluster.close();
      }
      keep(running);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } finally {
      Runtime.getRuntime().halt(1);
    }
  }

  private static String name(Description test) {
    String type = test.getClassName().substring(test.getClassName().lastIndexOf('.') + 1);
    String name = test.getMethodName() == null ? type : type + "." + test.getMethodName();
    return name.replaceAll("[^\\w.-]", "_");
  }

  private void keep(String test) throws IOException {
    Map<Path, byte[]> logs = new HashMap<>(CLOSED);
    for (Path dir : OPEN.keySet()) {
      logs.putAll(logs(dir));
    }
    for (Map.Entry<Path, byte[]> log : logs.entrySet()) {
      Path file = kept.resolve(test).resolve(log.getKey());
      Files.createDirectories(file.getParent());
      Files.write(file, log.getValue());
    }
  }

  /** Reads the logs of servers and interpreter processes, under names like CLUSTER/n1/FILE. */
  private static Map<Path, byte[]> logs(Path dir) throws IOException {
    Map<Path, byte[]> logs = new HashMap<>();
    for (int server = 1; Files.isDirectory(dir.resolve("n" + server + "/logs")); server++) {
      List<Path> files;
      try (Stream<Path> all = Files.list(dir.resolve("n" + server + "/logs"))) {
        files = all.filter(Files::isRegularFile).collect(Collectors.toList());
      }
      for (Path file : files) {
        logs.put(
            dir.getFileName().resolve("n" + server).resolve(file.getFileName()),
            Files.readAllBytes(file));
      }
    }
    return logs;
  }
}

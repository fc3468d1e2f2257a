// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.raft;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.zeppelin.clustering.files.DurableFiles;
import org.apache.zeppelin.clustering.files.PrivateFiles;
import org.apache.zeppelin.clustering.health.Operations;
import org.apache.zeppelin.clustering.metadata.DiskState;
import org.apache.zeppelin.clustering.metadata.Membership;
import org.apache.zeppelin.clustering.threads.DaemonThreads;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes to each disk once a second, also in an idle cluster, and passes the time to the {@link
 * DiskDecision}. Each write has a thread, because nothing can interrupt an fsync. The timer never
 * touches a disk, and so writes no log line either.
 */
final class DiskWatch {
  private static final Logger LOG = LoggerFactory.getLogger(DiskWatch.class);
  private static final long TICK_MILLIS = 250;
  private static final long WRITE_EVERY_MILLIS = 1_000;
  private static final String FILE = ".disk-check";

  private final DiskDecision decision;
  private final Supplier<Membership> members;
  private final Supplier<List<String>> missing;
  private final Runnable withdrawn;
  private final Supplier<Operations> operations;

  /** The files that were written once. Before that, their directory need not exist. */
  private final Set<Path> written = ConcurrentHashMap.newKeySet();

  private final ScheduledExecutorService timer = DaemonThreads.scheduler("metadata-disk-timer");
  private final ExecutorService threads = DaemonThreads.pool("metadata-disk");

  /**
   * @param withdrawn called each time this server withdraws; may block
   */
  DiskWatch(
      DiskDecision decision,
      Supplier<Membership> members,
      Supplier<List<String>> missing,
      Runnable withdrawn,
      Supplier<Operations> operations) {
    this.operations = operations;
    this.decision = decision;
    this.members = members;
    this.missing = missing;
    this.withdrawn = withdrawn;
  }

  /**
   * @param directories by their content
   */
  void start(Map<String, Path> directories, DurableFiles files) {
    directories.forEach(
        (content, directory) ->
            threads.execute(() -> check(content, directory.resolve(FILE), files)));
    DaemonThreads.repeat(timer, this::tick, TICK_MILLIS, TICK_MILLIS, TimeUnit.MILLISECONDS);
  }

  private void check(String content, Path file, DurableFiles files) {
    // After any error, also for lack of heap: a write without an end counts as a disk that hangs.
    try {
      decision.writeBegins(content, file.getParent().toString());
      write(file, files);
    } finally {
      decision.writeEnds(content);
      DaemonThreads.offer(
          timer,
          () -> DaemonThreads.offer(threads, () -> check(content, file, files)),
          WRITE_EVERY_MILLIS,
          TimeUnit.MILLISECONDS);
    }
  }

  private void write(Path file, DurableFiles files) {
    Operations.Attempt attempt =
        operations.get().begin(Operations.Kind.STORAGE, file.getParent().toString());
    // In place, so that the write needs no free space.
    try (FileChannel channel =
        Files.exists(file)
            ? FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE)
            : PrivateFiles.create(file)) {
      channel.write(ByteBuffer.allocate(1));
      files.flush(channel);
      written.add(file);
      attempt.succeeded();
    } catch (IOException e) {
      // An error is an answer, so this server keeps its work.
      if (!(e instanceof NoSuchFileException) || written.contains(file)) {
        attempt.failed(e);
      }
    }
  }

  private void tick() {
    DiskState before = decision.own();
    decision.tick(TICK_MILLIS, members.get(), missing.get());
    DiskState now = decision.own();
    if (now.level() != before.level()) {
      if (now.withdrawn()) {
        DaemonThreads.offer(threads, withdrawn);
      }
      DaemonThreads.offer(threads, () -> log(now));
    }
  }

  private static void log(DiskState disk) {
    if (disk.level() == DiskState.Level.OK) {
      LOG.info("Disks work again");
    } else {
      LOG.warn(
          "Disk {} directory={} after={}ms withdrawn={}",
          disk.hangs() ? "hangs" : "is slow",
          disk.directory(),
          disk.waitMillis(),
          disk.withdrawn());
    }
  }

  void close() {
    timer.shutdownNow();
    // An interrupt of a thread in a file channel would wait for its fsync.
    threads.shutdown();
  }
}

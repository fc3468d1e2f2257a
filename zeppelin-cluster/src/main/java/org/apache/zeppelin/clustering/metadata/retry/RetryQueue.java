// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.retry;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.metadata.MetadataUnavailableException;
import org.apache.zeppelin.clustering.metadata.state.Codec;
import org.apache.zeppelin.clustering.metadata.state.RequestIds;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.Request;
import org.apache.zeppelin.clustering.metadata.wire.RequestId;
import org.apache.zeppelin.clustering.metadata.wire.Result;
import org.apache.zeppelin.clustering.threads.DaemonThreads;
import org.apache.zeppelin.clustering.threads.SafeCall;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Queue of metadata writes that are retried until a majority accepts them. Writes are committed one
 * at a time, in the order of their submission, and each exactly once.
 *
 * <p>A later write with the same key replaces an earlier one that still waits. Other waiting writes
 * are never dropped: if the queue is full, new writes are rejected.
 *
 * <p>All methods are thread-safe and do not block. {@link #close} fails the writes that still wait.
 */
public final class RetryQueue implements AutoCloseable {

  /** Commits commands under the id of a request. A retry with the same id is applied only once. */
  @FunctionalInterface
  public interface Committer {
    CompletableFuture<Result> commit(RequestId id, List<Command> commands);
  }

  private static final int FIRST_PAUSE_MILLIS = 100;
  private static final int LONGEST_PAUSE_MILLIS = 5_000;

  private static final Logger LOG = LoggerFactory.getLogger(RetryQueue.class);

  private final Committer committer;
  private final ScheduledExecutorService thread = DaemonThreads.scheduler("metadata-retry");
  private final int maxEntries;
  private final long maxBytes;
  private final RequestIds ids = new RequestIds("queue-" + UUID.randomUUID());
  private final Set<Write> backlog = new LinkedHashSet<>();
  private long backlogBytes;
  private Write trying;
  private boolean waiting;
  private int pauseMillis = FIRST_PAUSE_MILLIS;
  private String lastError;
  private boolean closed;

  public RetryQueue(Config settings, Committer committer) {
    this.committer = committer;
    maxEntries = settings.get(Settings.RETRY_MAX_ENTRIES);
    maxBytes = settings.get(Settings.RETRY_MAX_BYTES);
  }

  /**
   * Commits the commands as soon as a majority accepts them.
   *
   * @param supersedeKey a later write with the same key replaces this one while it waits
   * @return the result of the commit; for a replaced write, the result of the write that replaced
   *     it. Fails with {@link MetadataException} if the queue is full or closed, or if the commands
   *     are invalid
   */
  public CompletableFuture<Result> submit(String supersedeKey, List<Command> commands) {
    Objects.requireNonNull(supersedeKey, "supersedeKey");
    long bytes;
    try {
      bytes = Codec.encode(new Request(new RequestId("", 1, 1), commands)).length;
    } catch (IllegalArgumentException e) {
      return CompletableFuture.failedFuture(
          new MetadataException("This write cannot be committed: " + e.getMessage(), e));
    }
    Write write = new Write(supersedeKey, commands, bytes);
    synchronized (this) {
      if (closed) {
        return CompletableFuture.failedFuture(new MetadataException("The write queue is closed"));
      }
      if (!add(write)) {
        return CompletableFuture.failedFuture(new MetadataException(full()));
      }
      if (trying == null && !waiting) {
        waiting = true;
        thread.execute(this::tryFirst);
      }
    }
    return write.future();
  }

  /**
   * Appends a write. It replaces an earlier write with the same key, whose callers then wait for
   * the new one. The write that is being committed cannot be replaced.
   *
   * @return false if there is no room; then nothing has changed
   */
  private boolean add(Write write) {
    Optional<Write> earlier =
        backlog.stream()
            .filter(w -> w != trying)
            .filter(w -> w.supersedeKey.equals(write.supersedeKey))
            .findFirst();
    long freed = earlier.map(w -> w.bytes).orElse(0L);
    int left = backlog.size() - (earlier.isPresent() ? 1 : 0);
    if (left >= maxEntries || backlogBytes - freed + write.bytes > maxBytes) {
      return false;
    }
    earlier.ifPresent(
        w -> {
          remove(w);
          write.waiting.addAll(w.waiting);
          if (w.id != null) {
            // A delayed copy of its attempt may still arrive. After the new write it is rejected.
            ids.done(w.id);
          }
        });
    backlog.add(write);
    backlogBytes += write.bytes;
    return true;
  }

  private void remove(Write write) {
    if (backlog.remove(write)) {
      backlogBytes -= write.bytes;
    }
  }

  private String full() {
    return "The queue of metadata writes is full ("
        + backlog.size()
        + " writes, "
        + backlogBytes
        + " bytes), so this write was rejected. Last error: "
        + lastError;
  }

  @Override
  public void close() {
    List<Write> left;
    synchronized (this) {
      if (closed) {
        return;
      }
      closed = true;
      left = new ArrayList<>(backlog);
      backlog.clear();
      backlogBytes = 0;
    }
    thread.shutdown();
    if (!left.isEmpty()) {
      LOG.warn("Metadata writes not committed before shutdown count={}", left.size());
    }
    MetadataException reason =
        new MetadataException("The write was not committed before the write queue was closed");
    left.forEach(w -> w.waiting.forEach(future -> future.completeExceptionally(reason)));
  }

  private void tryFirst() {
    Write write;
    synchronized (this) {
      waiting = false;
      if (backlog.isEmpty() || closed) {
        return;
      }
      write = backlog.iterator().next();
      if (write.id == null) {
        write.id = ids.take().orElseThrow();
      }
      trying = write;
    }
    SafeCall.start(() -> committer.commit(write.id, write.commands))
        .whenComplete((result, failure) -> settle(write, result, failure));
  }

  private void settle(Write write, Result result, Throwable failure) {
    Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
    synchronized (this) {
      trying = null;
      if (closed) {
        return;
      }
      boolean again = cause instanceof MetadataUnavailableException;
      if (again) {
        if (lastError == null) {
          LOG.warn("Metadata writes wait for a majority: {}", cause.getMessage());
        }
        lastError = cause.getMessage();
      } else {
        if (lastError != null) {
          LOG.info("Metadata writes resumed waiting={}", backlog.size() - 1);
        }
        lastError = null;
        remove(write);
        ids.done(write.id);
      }
      next(again);
      if (again) {
        return;
      }
    }
    write.waiting.forEach(future -> complete(future, result, cause));
  }

  private void next(boolean again) {
    if (backlog.size() == 0) {
      pauseMillis = FIRST_PAUSE_MILLIS;
      return;
    }
    int pause = again ? pauseMillis : 0;
    pauseMillis = again ? Math.min(2 * pauseMillis, LONGEST_PAUSE_MILLIS) : FIRST_PAUSE_MILLIS;
    waiting = true;
    thread.schedule(this::tryFirst, pause, TimeUnit.MILLISECONDS);
  }

  private static void complete(CompletableFuture<Result> future, Result result, Throwable cause) {
    if (cause == null) {
      future.complete(result);
    } else if (cause instanceof MetadataException) {
      future.completeExceptionally(cause);
    } else {
      future.completeExceptionally(new MetadataException("The write failed: " + cause, cause));
    }
  }

  /** A write with the futures of its caller and of the callers whose writes it replaced. */
  private static final class Write {
    final String supersedeKey;
    final List<Command> commands;
    final long bytes;
    final List<CompletableFuture<Result>> waiting = new ArrayList<>();

    /** Set at the first attempt and kept for retries, so that the write is applied only once. */
    RequestId id;

    Write(String supersedeKey, List<Command> commands, long bytes) {
      this.supersedeKey = supersedeKey;
      this.commands = List.copyOf(commands);
      this.bytes = bytes;
      waiting.add(new CompletableFuture<>());
    }

    CompletableFuture<Result> future() {
      return waiting.get(0);
    }
  }
}

// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.storage;

import java.io.IOException;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.apache.zeppelin.clustering.content.NoteSave;
import org.apache.zeppelin.clustering.segments.NewSegment;
import org.apache.zeppelin.clustering.segments.SegmentRef;
import org.apache.zeppelin.clustering.shaded.thrift.TException;
import org.apache.zeppelin.clustering.threads.DaemonThreads;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores a new segment on this server and on the other replicas at the same time. Each server has
 * its own threads, so one that does not answer delays no save. Any thread may call.
 */
final class SegmentReplication implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(SegmentReplication.class);

  private static final int THREADS_PER_SERVER = 16;
  private static final int MAX_WAITING = 1_000;

  private final String self;
  private final NoteDisk disk;
  private final SegmentTransfer transfer;
  private final Consumer<String> storedHere;
  private final LongSupplier nanoTicker;
  private final Map<String, ThreadPoolExecutor> threads = new ConcurrentHashMap<>();

  /**
   * @param storedHere gets the id of each note with a new segment on this server
   * @param nanoTicker monotonic clock in nanoseconds
   */
  SegmentReplication(
      String self,
      NoteDisk disk,
      SegmentTransfer transfer,
      Consumer<String> storedHere,
      LongSupplier nanoTicker) {
    this.storedHere = storedHere;
    this.nanoTicker = nanoTicker;
    this.self = self;
    this.disk = disk;
    this.transfer = transfer;
  }

  /** Whether a server has stored the segment. Each call must end with one. */
  private static final class Answer {
    private final String server;
    private final Throwable failure;

    Answer(String server, Throwable failure) {
      this.server = server;
      this.failure = failure;
    }
  }

  /**
   * Returns when enough replicas have the segment on disk. The others still get it if they can. If
   * this fails, no pointer names the segment, and this server deletes it. Otherwise, repeated saves
   * would fill its disk. A segment that another attempt can commit stays.
   *
   * @throws IOException if too few can store it in time; the message names each server and its
   *     reason
   */
  void send(NoteSave save, String noteId, NewSegment segment) throws IOException {
    send(save, Map.of(noteId, segment));
  }

  /**
   * As the method for one segment.
   *
   * @param save counts the replicas that have all the segments
   * @param segments by note id; if there are several, they are small and need no older ones
   */
  void send(NoteSave save, Map<String, NewSegment> segments) throws IOException {
    long version = save.replicasVersion();
    Set<String> waiting = save.missing();
    waiting.add(self);
    BlockingQueue<Answer> answers = new LinkedBlockingQueue<>();
    // Calls that have not begun when the save is durable are dropped, and free the memory.
    AtomicReference<Map<String, NewSegment>> unsent = new AtomicReference<>(segments);
    AtomicBoolean failed = new AtomicBoolean();
    Map<String, String> failures = new TreeMap<>();
    segments.values().forEach(transfer::offer);
    try {
      waiting.forEach(server -> start(server, answers, () -> store(server, unsent.get(), failed)));
      long timeoutMillis = transfer.timeoutMillis(segments.values().iterator().next());
      long endNanos = nanoTicker.getAsLong() + TimeUnit.MILLISECONDS.toNanos(timeoutMillis);
      while (!waiting.isEmpty() && save.step() == NoteSave.Step.SEND) {
        Answer answer = answers.poll(endNanos - nanoTicker.getAsLong(), TimeUnit.NANOSECONDS);
        if (answer == null) {
          waiting.forEach(
              server -> failures.put(server, "no answer within " + timeoutMillis + " ms"));
          break;
        }
        waiting.remove(answer.server);
        if (answer.failure == null) {
          save.stored(answer.server, version);
        } else {
          failures.put(answer.server, answer.failure.getMessage());
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("the request was interrupted", e);
    } finally {
      unsent.set(null);
      segments.values().forEach(transfer::withdraw);
      if (save.step() == NoteSave.Step.SEND && !save.reusesSegment()) {
        // If this server is still writing the segment, that thread deletes it.
        failed.set(true);
        start(self, answers, () -> delete(segments));
      }
    }
    if (save.step() == NoteSave.Step.SEND) {
      throw new IOException("no majority of the servers has stored the note" + list(failures));
    }
  }

  private void start(String server, BlockingQueue<Answer> answers, Supplier<Answer> call) {
    ThreadPoolExecutor pool =
        threads.computeIfAbsent(
            server, id -> DaemonThreads.pool("cluster-segments-" + id, THREADS_PER_SERVER));
    if (pool.getQueue().size() < MAX_WAITING) {
      pool.execute(() -> answers.add(call.get()));
    } else {
      answers.add(
          new Answer(server, new IOException(MAX_WAITING + " other notes wait for this server")));
    }
  }

  private static String list(Map<String, String> failures) {
    StringBuilder text = new StringBuilder();
    failures.forEach(
        (server, reason) -> text.append(". ").append(server).append(": ").append(reason));
    return text.toString();
  }

  private Answer delete(Map<String, NewSegment> segments) {
    try {
      for (Map.Entry<String, NewSegment> each : segments.entrySet()) {
        disk.store().delete(each.getKey(), each.getValue().ref().id());
      }
      return new Answer(self, null);
    } catch (IOException | RuntimeException e) {
      LOG.warn("Segment of a failed save not deleted notes={}", segments.keySet(), e);
      return new Answer(self, e);
    }
  }

  /**
   * @param failed true if the save has failed, and this server does not keep the segment
   */
  private Answer store(String server, Map<String, NewSegment> segments, AtomicBoolean failed) {
    try {
      if (segments == null) {
        throw new IOException("not sent, because the save had ended");
      }
      String noteId = segments.keySet().iterator().next();
      NewSegment segment = segments.get(noteId);
      if (segments.size() > 1) {
        transfer.sendAll(server, segments);
      } else if (server.equals(self)) {
        disk.store().write(noteId, segment);
      } else {
        transfer.send(server, noteId, segment);
      }
      if (server.equals(self)) {
        if (failed.get()) {
          return delete(segments);
        }
        segments.keySet().forEach(storedHere);
        // This server counts only if it also has the older segments, like the others.
        for (SegmentRef older : segment.older()) {
          transfer.fetchOne(noteId, older);
        }
      }
      return new Answer(server, null);
    } catch (IOException | TException | RuntimeException | Error e) {
      return new Answer(server, e);
    }
  }

  @Override
  public void close() {
    threads.values().forEach(ThreadPoolExecutor::shutdownNow);
  }
}

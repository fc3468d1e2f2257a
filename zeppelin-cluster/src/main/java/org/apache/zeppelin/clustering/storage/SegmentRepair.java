// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.storage;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.apache.zeppelin.clustering.metadata.EntryCommands;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.state.Keys;
import org.apache.zeppelin.clustering.segments.SegmentStore;
import org.apache.zeppelin.clustering.servers.wire.NoteCopies;
import org.apache.zeppelin.clustering.storage.NoteRepair.Outcome;
import org.apache.zeppelin.clustering.threads.DaemonThreads;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the notes whose segments on this disk may not match their pointers, and has {@link
 * NoteRepair} correct them. One thread calls {@link #run} every second; any thread may call the
 * other methods.
 */
final class SegmentRepair {

  private static final Logger LOG = LoggerFactory.getLogger(SegmentRepair.class);

  private static final int MANY_NOTES = 50;
  private static final int THREADS = 8;
  private static final long UNKNOWN = -1;

  private final NoteDisk disk;
  private final NoteRepair repair;

  /**
   * By note, the version of the pointer for which exactly the needed segments are on disk. Version
   * 0 means that there is no pointer.
   */
  private final Map<String, Long> settled = new ConcurrentHashMap<>();

  /** True if notes must be checked although the metadata have not changed. */
  private volatile boolean unsettled = true;

  /** True if all notes were compared with the disk since the start. */
  private volatile boolean scanned;

  /** Notes that need segments which another replica can have. */
  private final Set<String> incomplete = ConcurrentHashMap.newKeySet();

  /** The last problem in the log; empty if there was none. */
  private String reported = "not checked yet";

  private final LostNotes lostNotes = new LostNotes();

  private volatile long complete;

  SegmentRepair(NoteDisk disk, SegmentTransfer transfer) {
    this.disk = disk;
    this.repair = new NoteRepair(transfer, this::markIncomplete);
  }

  /**
   * Log index up to which this server lacks no segment that any replica has; 0 if it is not known.
   */
  long complete() {
    return complete;
  }

  /** State of the notes on the disk of this server. Returns at once. */
  NoteCopies state() {
    int missing = incomplete.size();
    return new NoteCopies(
        scanned && missing == 0, missing, lostNotes.size(), disk.damagedSegments());
  }

  /**
   * Lets the next run check a note again. Call this when another server has stored a segment here,
   * which can be garbage already, or when a segment is damaged.
   */
  void recheck(String noteId) {
    settled.put(noteId, UNKNOWN);
    unsettled = true;
  }

  /** True if all segments of the note's pointer in this view were found on the disk. */
  boolean wasComplete(MetadataView view, String noteId) {
    long version = EntryCommands.version(view.get(Keys.content(noteId)));
    return settled.getOrDefault(noteId, UNKNOWN) == version && !incomplete.contains(noteId);
  }

  /** Checks the notes that have changed since the last call. */
  void run(MetadataView view) throws IOException {
    if (!unsettled && view.index() == complete) {
      return;
    }
    unsettled = false;
    SegmentStore store = disk.store();
    Map<String, Long> pointers = view.versions(Keys.CONTENT_PREFIX);
    Set<String> notes = new HashSet<>(pointers.keySet());
    notes.addAll(settled.keySet());
    if (!scanned) {
      notes.addAll(store.notes());
    }
    notes.removeIf(
        noteId -> pointers.getOrDefault(noteId, 0L).equals(settled.getOrDefault(noteId, UNKNOWN)));
    notes.stream()
        .filter(noteId -> !NoteRepair.hasNewest(store, view, noteId))
        .forEach(this::markIncomplete);
    AtomicReference<String> problem = new AtomicReference<>("");
    Map<String, Long> lost = new ConcurrentHashMap<>();
    forAll(
        notes,
        noteId -> {
          long version = pointers.getOrDefault(noteId, 0L);
          try {
            if (check(store, view, noteId, version) == Outcome.LOST) {
              lost.put(noteId, version);
            }
          } catch (IOException | RuntimeException e) {
            failed(noteId, version);
            problem.set(String.valueOf(e.getMessage()));
          }
        });
    scanned = true;
    if (incomplete.isEmpty()) {
      complete = view.index();
    }
    report(incomplete.size(), problem.get());
    lostNotes.found(lost);
  }

  /**
   * Many notes are checked by several threads, because each missing segment waits for another
   * server and for two fsyncs.
   *
   * @throws InterruptedIOException if the calling thread is interrupted, which ends all checks
   */
  private static void forAll(Set<String> notes, Consumer<String> check)
      throws InterruptedIOException {
    if (notes.size() < MANY_NOTES) {
      notes.forEach(check);
      return;
    }
    ExecutorService threads = DaemonThreads.pool("cluster-note-repair", THREADS);
    try {
      CompletableFuture.allOf(
              notes.stream()
                  .map(noteId -> CompletableFuture.runAsync(() -> check.accept(noteId), threads))
                  .toArray(CompletableFuture<?>[]::new))
          .get();
    } catch (InterruptedException e) {
      throw new InterruptedIOException("the server stops");
    } catch (ExecutionException e) {
      throw new IllegalStateException("A check of a note has failed", e.getCause());
    } finally {
      DaemonThreads.end(threads);
    }
  }

  private Outcome check(SegmentStore store, MetadataView view, String noteId, long version)
      throws IOException {
    // Before the work, so that a segment that arrives meanwhile is checked the next time.
    settled.put(noteId, version);
    Outcome outcome = repair.settle(store, view, noteId);
    incomplete.remove(noteId);
    if (outcome != Outcome.SETTLED) {
      recheck(noteId);
    } else if (version == 0) {
      settled.remove(noteId, version);
    }
    return outcome;
  }

  private void failed(String noteId, long version) {
    recheck(noteId);
    incomplete.add(noteId);
    if (version > 0 && version <= complete) {
      // A segment that was there is damaged.
      complete = 0;
    }
  }

  /** Each run tries to read lost segments again. These notes are reported as lost meanwhile. */
  private void markIncomplete(String noteId) {
    if (!lostNotes.has(noteId)) {
      incomplete.add(noteId);
    }
  }

  private void report(int missing, String problem) {
    if (!problem.equals(reported)) {
      if (missing > 0) {
        LOG.warn("Notes not complete on this server notes={} reason={}", missing, problem);
      } else {
        LOG.info("All notes are complete on this server");
      }
      reported = problem;
    }
  }
}

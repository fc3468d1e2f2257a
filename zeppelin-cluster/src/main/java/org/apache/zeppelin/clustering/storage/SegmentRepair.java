// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.storage;

import com.google.common.collect.Lists;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.zeppelin.clustering.content.Pointers;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.wire.ContentEntry;
import org.apache.zeppelin.clustering.segments.SegmentStore;
import org.apache.zeppelin.clustering.servers.wire.NoteCopies;
import org.apache.zeppelin.clustering.storage.NoteRepair.Outcome;
import org.apache.zeppelin.clustering.threads.DaemonThreads;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the notes whose segments on this disk may not match their pointers, and has {@link
 * NoteRepair} correct them. One thread calls {@link #run}; any thread may call the other methods.
 */
final class SegmentRepair {

  private static final Logger LOG = LoggerFactory.getLogger(SegmentRepair.class);

  private static final int MANY_NOTES = 50;
  private static final int THREADS = 8;
  private static final int NOTES_PER_CALL = 200;

  /** A start reads about so many notes, and those that have changed while the server was down. */
  private static final int CHECKS_UNTIL_MARK = 1_000;

  private final NoteDisk disk;
  private final NoteRepair repair;

  /** The notes that the next run checks, or that the present one has not begun yet. */
  private final Set<String> due = ConcurrentHashMap.newKeySet();

  /** The view of the last run; null before the first. */
  private volatile MetadataView seen;

  /** As {@link SegmentStore#checked}. */
  private long mark;

  private long checksSinceMark;

  /** True if all notes were compared with the disk since the start. */
  private volatile boolean scanned;

  /** Notes that need segments which another replica can have. */
  private final Set<String> incomplete = ConcurrentHashMap.newKeySet();

  /** The last problem in the log; empty if there was none. */
  private String reported = "not checked yet";

  private final LostNotes lostNotes = new LostNotes();

  private volatile long complete;
  private volatile Runnable wake = () -> {};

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
   * Lets the next run check a note again. Call this when a segment was stored here, because the
   * note can come and go between two runs, or when a segment is damaged.
   */
  void recheck(String noteId) {
    due.add(noteId);
    wake.run();
  }

  /** Sets what asks for the next run. It is also called for each note that a run leaves open. */
  void onRecheck(Runnable wake) {
    this.wake = wake;
  }

  /** True if all segments of the note's pointer in this view were found on the disk. */
  boolean wasComplete(MetadataView view, String noteId) {
    return scanned
        && Pointers.keptVersion(seen, noteId) == Pointers.keptVersion(view, noteId)
        && !due.contains(noteId)
        && !incomplete.contains(noteId);
  }

  /** If true, the next run needs the latest view. With an old one, it may report a false loss. */
  boolean suspectsLoss() {
    return lostNotes.hasUnconfirmed();
  }

  /** Checks the notes that have changed since the last call. */
  void run(MetadataView view) throws IOException {
    SegmentStore store = disk.store();
    if (seen == null) {
      findUnchecked(store, view);
    } else {
      Stream.of(Schema.CONTENTS, Schema.REMOVED_NOTES)
          .flatMap(table -> view.changedSince(seen, table).stream())
          .filter(noteId -> !segments(view, noteId).equals(segments(seen, noteId)))
          .forEach(due::add);
    }
    seen = view;
    List<String> notes = List.copyOf(due);
    notes.stream()
        .filter(noteId -> !NoteRepair.hasNewest(store, view, noteId))
        .forEach(this::markIncomplete);
    AtomicReference<String> problem = new AtomicReference<>("");
    Map<String, Long> lost = new ConcurrentHashMap<>();
    forAll(
        store,
        view,
        notes,
        noteId -> {
          long version = Pointers.keptVersion(view, noteId);
          try {
            if (check(store, view, noteId) == Outcome.LOST) {
              lost.put(noteId, version);
            }
          } catch (IOException | RuntimeException | OutOfMemoryError e) {
            failed(view, noteId, version);
            problem.set(String.valueOf(e.getMessage()));
          }
        });
    scanned = true;
    if (incomplete.isEmpty()) {
      complete = view.index();
    }
    report(incomplete.size(), problem.get());
    lostNotes.found(lost);
    checksSinceMark += notes.size();
    updateMark(store, lost.isEmpty() ? complete : 0);
  }

  /** A patch changes nothing on the disk. */
  private static Optional<ContentEntry> segments(MetadataView view, String noteId) {
    return Pointers.kept(view, noteId).map(Pointers::segments);
  }

  /**
   * After a start, reads no note that was complete before: {@link SegmentScrub} finds damage in
   * those. Only the times of their directories and the lengths of their newest files are checked.
   */
  private void findUnchecked(SegmentStore store, MetadataView view) throws IOException {
    mark = store.checked();
    Predicate<String> changed = store.changedSinceChecked();
    Map<String, Long> pointers = Pointers.keptVersions(view);
    store.notes().stream().filter(noteId -> !pointers.containsKey(noteId)).forEach(due::add);
    pointers.forEach(
        (noteId, version) -> {
          if (version > mark
              || changed.test(noteId)
              || !NoteRepair.hasNewest(store, view, noteId)) {
            due.add(noteId);
          }
        });
  }

  private void updateMark(SegmentStore store, long index) {
    if (index < mark || (index > mark && checksSinceMark >= CHECKS_UNTIL_MARK)) {
      try {
        store.setChecked(index);
        // A mark that was withdrawn returns as soon as the disk is complete.
        checksSinceMark = index < mark ? CHECKS_UNTIL_MARK : 0;
        mark = index;
      } catch (IOException e) {
        LOG.debug("Index of the checked notes not stored", e);
      }
    }
  }

  /**
   * Many notes are checked in batches and by several threads, because missing segments wait for
   * another server and for the disk.
   *
   * @throws InterruptedIOException if the calling thread is interrupted, which ends all checks
   */
  private void forAll(
      SegmentStore store, MetadataView view, List<String> notes, Consumer<String> check)
      throws InterruptedIOException {
    if (notes.size() < MANY_NOTES) {
      notes.forEach(check);
      return;
    }
    Consumer<List<String>> checkBatch =
        batch -> {
          repair.prefetch(
              store,
              view,
              batch.stream().filter(incomplete::contains).collect(Collectors.toList()));
          batch.stream().takeWhile(id -> !Thread.currentThread().isInterrupted()).forEach(check);
        };
    ExecutorService threads = DaemonThreads.pool("cluster-note-repair", THREADS);
    try {
      CompletableFuture.allOf(
              store.groups(notes).stream()
                  .flatMap(group -> Lists.partition(group, NOTES_PER_CALL).stream())
                  .map(batch -> CompletableFuture.runAsync(() -> checkBatch.accept(batch), threads))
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

  private Outcome check(SegmentStore store, MetadataView view, String noteId) throws IOException {
    // Before the work, so that a segment that arrives meanwhile is checked the next time.
    due.remove(noteId);
    Outcome outcome = repair.settle(store, view, noteId);
    incomplete.remove(noteId);
    if (outcome != Outcome.SETTLED) {
      recheck(noteId);
    }
    return outcome;
  }

  private void failed(MetadataView view, String noteId, long version) {
    recheck(noteId);
    incomplete.add(noteId);
    // The segments below a patch, and those of a removed note, are older than its version.
    boolean patched =
        view.value(Schema.CONTENTS, noteId).map(ContentEntry::isSetPatch).orElse(false);
    if (patched || view.has(Schema.REMOVED_NOTES, noteId) || (version > 0 && version <= complete)) {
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

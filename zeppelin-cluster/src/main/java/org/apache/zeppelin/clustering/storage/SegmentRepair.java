// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.storage;

import java.io.IOException;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.zeppelin.clustering.content.NoteSegments;
import org.apache.zeppelin.clustering.content.Pointers;
import org.apache.zeppelin.clustering.content.Replicas;
import org.apache.zeppelin.clustering.metadata.EntryCommands;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.state.Keys;
import org.apache.zeppelin.clustering.metadata.wire.ContentEntry;
import org.apache.zeppelin.clustering.metadata.wire.Entry;
import org.apache.zeppelin.clustering.segments.SegmentId;
import org.apache.zeppelin.clustering.segments.SegmentRef;
import org.apache.zeppelin.clustering.segments.SegmentStore;
import org.apache.zeppelin.clustering.servers.wire.NoteCopies;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads missing segments from other servers, and deletes those that no pointer needs. One thread
 * calls {@link #run} every second; any thread may call the other methods.
 */
final class SegmentRepair {

  private static final Logger LOG = LoggerFactory.getLogger(SegmentRepair.class);

  private static final int ROUNDS = 4;
  private static final long UNKNOWN = -1;

  /** Reads segments from other servers. */
  @FunctionalInterface
  private interface Fetch {
    void run() throws IOException;
  }

  /** State of a note on this server. */
  private enum Outcome {
    /** Exactly the needed segments are on disk. */
    SETTLED,
    /** There are segments that may become garbage without another change of the note. */
    GARBAGE_LEFT,
    /** Needed segments are lost on all replicas. Everything else is on disk. */
    LOST
  }

  private final NoteDisk disk;
  private final SegmentTransfer transfer;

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
    this.transfer = transfer;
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
    Map<String, Long> pointers = new HashMap<>();
    for (Entry entry : view.list(Keys.CONTENT_PREFIX)) {
      pointers.put(entry.getKey().substring(Keys.CONTENT_PREFIX.length()), entry.getVersion());
    }
    Set<String> notes = new HashSet<>(pointers.keySet());
    notes.addAll(settled.keySet());
    if (!scanned) {
      notes.addAll(store.notes());
    }
    notes.removeIf(
        noteId -> pointers.getOrDefault(noteId, 0L).equals(settled.getOrDefault(noteId, UNKNOWN)));
    notes.stream().filter(noteId -> !hasNewest(store, view, noteId)).forEach(this::markIncomplete);
    String problem = "";
    Map<String, Long> lost = new HashMap<>();
    for (String noteId : notes) {
      long version = pointers.getOrDefault(noteId, 0L);
      // Before the work, so that a segment that arrives meanwhile is checked the next time.
      settled.put(noteId, version);
      try {
        Outcome outcome = settle(store, view, noteId);
        incomplete.remove(noteId);
        if (outcome != Outcome.SETTLED) {
          settled.put(noteId, UNKNOWN);
          unsettled = true;
        } else if (version == 0) {
          settled.remove(noteId, version);
        }
        if (outcome == Outcome.LOST) {
          lost.put(noteId, version);
        }
      } catch (IOException | RuntimeException e) {
        settled.put(noteId, UNKNOWN);
        unsettled = true;
        problem = String.valueOf(e.getMessage());
        incomplete.add(noteId);
        if (version > 0 && version <= complete) {
          // A segment that was there is damaged.
          complete = 0;
        }
      }
    }
    scanned = true;
    if (incomplete.isEmpty()) {
      complete = view.index();
    }
    report(incomplete.size(), problem);
    lostNotes.found(lost);
  }

  /** Returns false if the segment with the last text is missing. It names the other segments. */
  private static boolean hasNewest(SegmentStore store, MetadataView view, String noteId) {
    try {
      return view.get(Keys.content(noteId))
          .map(entry -> Pointers.target(entry.getValue().getContent().getNote()))
          .filter(segment -> !store.has(noteId, segment))
          .isEmpty();
    } catch (IllegalArgumentException e) {
      // An invalid pointer: settle() fails for this note only.
      return false;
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

  /** Reads missing segments from other servers, then deletes garbage. */
  private Outcome settle(SegmentStore store, MetadataView view, String noteId) throws IOException {
    Optional<SegmentRef> revisions = revisions(view, noteId);
    Set<SegmentRef> lost = new HashSet<>();
    if (revisions.isPresent()) {
      // The list must be complete to be read.
      unlessLost(view, revisions.get(), lost, () -> transfer.fetch(noteId, revisions.get()));
    }
    NoteSegments segments = segments(store, view, noteId);
    if (!segments.missing().isEmpty()) {
      markIncomplete(noteId);
    }
    // A fetched segment can name more. Those can name none that is not known by then.
    for (int i = 0; i < ROUNDS && !lost.containsAll(segments.missing()); i++) {
      for (SegmentRef segment : segments.missing()) {
        if (!lost.contains(segment)) {
          unlessLost(view, segment, lost, () -> transfer.fetchOne(noteId, segment));
        }
      }
      segments = segments(store, view, noteId);
    }
    if (!lost.containsAll(segments.missing())) {
      throw new IOException("parts of note " + noteId + " cannot be read");
    }
    boolean settled = true;
    for (SegmentId segment : store.segments(noteId)) {
      if (segments.isGarbage(segment)) {
        store.delete(noteId, segment);
      } else if (!segments.needs(segment)) {
        settled = false;
      }
    }
    if (!lost.isEmpty()) {
      return Outcome.LOST;
    }
    return settled ? Outcome.SETTLED : Outcome.GARBAGE_LEFT;
  }

  /** Reads a segment from another server. If all replicas lack it, adds it to the lost ones. */
  private static void unlessLost(
      MetadataView view, SegmentRef segment, Set<SegmentRef> lost, Fetch fetch) throws IOException {
    try {
      fetch.run();
    } catch (NoCopyException e) {
      if (view.get(Keys.NOTE_STORE)
          .map(Replicas::new)
          .filter(r -> r.isLost(e.lacking()))
          .isEmpty()) {
        throw e;
      }
      lost.add(segment);
    }
  }

  /** Returns the segment with the list of revisions, if there is one. */
  private static Optional<SegmentRef> revisions(MetadataView view, String noteId) {
    return view.get(Keys.content(noteId))
        .map(entry -> entry.getValue().getContent())
        .filter(ContentEntry::isSetRevisions)
        .map(pointer -> Pointers.target(pointer.getRevisions()));
  }

  static NoteSegments segments(SegmentStore store, MetadataView view, String noteId) {
    Optional<SegmentRef> revisions = revisions(view, noteId);
    return new NoteSegments(
        view,
        noteId,
        segment -> older(store, noteId, segment, revisions.equals(Optional.of(segment))));
  }

  private static Optional<Collection<SegmentRef>> older(
      SegmentStore store, String noteId, SegmentRef segment, boolean revisions) {
    if (!store.has(noteId, segment)) {
      return Optional.empty();
    }
    try {
      return Optional.of(
          revisions
              ? NoteRevisions.segments(store, noteId, segment)
              : store.older(noteId, segment));
    } catch (IOException e) {
      LOG.warn("Segment cannot be read note={} segment={}", noteId, segment, e);
      return Optional.empty();
    }
  }
}

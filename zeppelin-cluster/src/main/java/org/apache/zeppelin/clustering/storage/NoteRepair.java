// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.storage;

import java.io.IOException;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.content.NoteSegments;
import org.apache.zeppelin.clustering.content.Pointers;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.wire.ContentEntry;
import org.apache.zeppelin.clustering.segments.SegmentId;
import org.apache.zeppelin.clustering.segments.SegmentRef;
import org.apache.zeppelin.clustering.segments.SegmentStore;
import org.apache.zeppelin.clustering.threads.Action;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Makes the segments of one note on this disk match its pointer. Any thread may call. */
final class NoteRepair {

  private static final Logger LOG = LoggerFactory.getLogger(NoteRepair.class);

  private static final int ROUNDS = 4;

  /** State of a note on this server. */
  enum Outcome {
    /** Exactly the needed segments are on disk. */
    SETTLED,
    /** There are segments that may become garbage without another change of the note. */
    GARBAGE_LEFT,
    /** Needed segments are lost on all replicas. Everything else is on disk. */
    LOST
  }

  private final SegmentTransfer transfer;
  private final Consumer<String> incomplete;

  /**
   * @param incomplete receives the id of a note before its missing segments are read
   */
  NoteRepair(SegmentTransfer transfer, Consumer<String> incomplete) {
    this.transfer = transfer;
    this.incomplete = incomplete;
  }

  /** Returns false if a segment that the pointer names is missing. These name all others. */
  static boolean hasNewest(SegmentStore store, MetadataView view, String noteId) {
    try {
      return Pointers.kept(view, noteId).map(Pointers::heads).orElse(List.of()).stream()
          .allMatch(segment -> store.has(noteId, segment));
    } catch (IllegalArgumentException e) {
      // An invalid pointer: settle() fails for this note only.
      return false;
    }
  }

  /** Reads most of the missing segments of many notes with a few calls, before {@link #settle}. */
  void prefetch(SegmentStore store, MetadataView view, List<String> noteIds) {
    try {
      boolean fetched = true;
      for (int i = 0; i < ROUNDS && fetched; i++) {
        fetched =
            transfer.fetchMany(
                noteIds.stream()
                    .collect(
                        Collectors.toMap(id -> id, id -> segments(store, view, id).missing())));
      }
    } catch (RuntimeException e) {
      LOG.debug("Notes not fetched together, an id or pointer is invalid", e);
    }
  }

  /** Reads missing segments from other servers, then deletes garbage. */
  Outcome settle(SegmentStore store, MetadataView view, String noteId) throws IOException {
    Set<SegmentRef> lost = new HashSet<>();
    for (SegmentRef list : lists(view, noteId)) {
      // The list must be complete to be read.
      unlessLost(view, list, lost, () -> transfer.fetch(noteId, list));
    }
    NoteSegments segments = segments(store, view, noteId);
    if (!segments.missing().isEmpty()) {
      incomplete.accept(noteId);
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
      return harmsNote(store, view, noteId, lost) ? Outcome.LOST : Outcome.GARBAGE_LEFT;
    }
    return settled ? Outcome.SETTLED : Outcome.GARBAGE_LEFT;
  }

  /** False if only automatic versions or a removed note are lost, which call for no restore. */
  private static boolean harmsNote(
      SegmentStore store, MetadataView view, String noteId, Set<SegmentRef> lost) {
    Optional<ContentEntry> note =
        view.value(Schema.CONTENTS, noteId)
            .map(pointer -> Pointers.segments(pointer).setHistory(null));
    return note.isPresent()
        && Pointers.heads(note.get()).stream()
            .anyMatch(
                head ->
                    older(store, noteId, head, Pointers.lists(note.get()).contains(head))
                        .filter(named -> Collections.disjoint(named, lost))
                        .isEmpty());
  }

  /** Reads a segment from another server. If all replicas lack it, adds it to the lost ones. */
  private static void unlessLost(
      MetadataView view, SegmentRef segment, Set<SegmentRef> lost, Action<IOException> fetch)
      throws IOException {
    try {
      fetch.run();
    } catch (NoCopyException e) {
      if (!e.isLoss(view)) {
        throw e;
      }
      lost.add(segment);
    }
  }

  private static List<SegmentRef> lists(MetadataView view, String noteId) {
    return Pointers.kept(view, noteId).map(Pointers::lists).orElse(List.of());
  }

  static NoteSegments segments(SegmentStore store, MetadataView view, String noteId) {
    List<SegmentRef> lists = lists(view, noteId);
    return new NoteSegments(
        view, noteId, segment -> older(store, noteId, segment, lists.contains(segment)));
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

// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.storage;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.apache.zeppelin.clustering.content.Pointers;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.segments.SegmentMissingException;
import org.apache.zeppelin.clustering.segments.SegmentRef;
import org.apache.zeppelin.clustering.segments.SegmentStore;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares each needed segment on this server with its checksum once in 30 days, so that a damaged
 * one is replaced while other servers have it. Finds deleted files, too.
 *
 * <p>One thread calls {@link #run} every second during a round of all notes. It looks at one note,
 * and reads 4 MiB on average. The next round begins when the log has advanced, or after an hour.
 */
final class SegmentScrub {

  private static final Logger LOG = LoggerFactory.getLogger(SegmentScrub.class);

  private static final long PERIOD_MILLIS = TimeUnit.DAYS.toMillis(30);
  private static final long ROUND_MILLIS = TimeUnit.HOURS.toMillis(1);
  private static final long BYTES_PER_RUN = 4 << 20;

  /** After this many notes, one that needed a repair is looked at again. */
  private static final int NOTES_UNTIL_REPEAT = 10;

  private final Supplier<MetadataView> metadata;
  private final NoteDisk disk;
  private final SegmentRepair repair;
  private final LongSupplier wallMillis;

  /** The notes that this round has not looked at yet. */
  private final Deque<String> notes = new ArrayDeque<>();

  /**
   * Notes that needed a repair. If their newest segment is damaged, the others are known only after
   * the repair.
   */
  private final Set<String> repaired = new LinkedHashSet<>();

  private int looked;

  // The log index and the time at which the last round began.
  private long roundIndex = -1;
  private long roundMillis;

  /** The segments of the present note that are to be read. */
  private final Deque<SegmentRef> due = new ArrayDeque<>();

  private String noteId;

  /** Bytes that may be read; negative after a large segment. */
  private long allowance;

  /**
   * @param wallMillis wall clock, to which the times of the files are compared
   */
  SegmentScrub(
      Supplier<MetadataView> metadata,
      NoteDisk disk,
      SegmentRepair repair,
      LongSupplier wallMillis) {
    this.metadata = metadata;
    this.disk = disk;
    this.repair = repair;
    this.wallMillis = wallMillis;
  }

  /** Returns true if nothing was due. */
  boolean run() {
    if (!disk.isOpen()) {
      return false;
    }
    if (isBetweenRounds()) {
      return true;
    }
    allowance = Math.min(allowance + BYTES_PER_RUN, BYTES_PER_RUN);
    try {
      SegmentStore store = disk.store();
      if (due.isEmpty() && allowance > 0) {
        next(store);
      }
      while (!due.isEmpty() && allowance > 0) {
        verify(store, due.remove());
      }
    } catch (IOException e) {
      LOG.warn("Segment not checked, trying again later note={}", noteId, e);
    }
    return false;
  }

  private boolean isBetweenRounds() {
    return notes.isEmpty()
        && due.isEmpty()
        && repaired.isEmpty()
        && metadata.get().index() == roundIndex
        && Math.abs(wallMillis.getAsLong() - roundMillis) < ROUND_MILLIS;
  }

  /** Selects the segments of the next note that are due. */
  private void next(SegmentStore store) throws IOException {
    MetadataView view = metadata.get();
    if (notes.isEmpty()) {
      notes.addAll(Pointers.keptVersions(view).keySet());
      roundIndex = view.index();
      roundMillis = wallMillis.getAsLong();
    }
    if (++looked % NOTES_UNTIL_REPEAT == 0 && !repaired.isEmpty()) {
      noteId = repaired.iterator().next();
      repaired.remove(noteId);
    } else {
      noteId = notes.poll();
    }
    if (noteId != null) {
      Collection<SegmentRef> needed = NoteRepair.segments(store, view, noteId).needed();
      if (store.segments(noteId).size() > needed.size()) {
        // Garbage from before the start of this server.
        repair.recheck(noteId);
      }
      needed.stream()
          .filter(segment -> isDue(store.verifiedMillis(noteId, segment)))
          .forEach(due::add);
    }
  }

  /** A time in the future comes from a clock that was wrong. */
  private boolean isDue(long verifiedMillis) {
    return Math.abs(wallMillis.getAsLong() - verifiedMillis) > PERIOD_MILLIS;
  }

  private void verify(SegmentStore store, SegmentRef segment) throws IOException {
    allowance -= segment.length();
    try {
      store.verify(noteId, segment, wallMillis.getAsLong());
    } catch (SegmentMissingException e) {
      MetadataView view = metadata.get();
      if (NoteRepair.segments(store, view, noteId).needs(segment.id())) {
        // Otherwise the segment of a new save is still on its way to this server.
        if (repair.wasComplete(view, noteId)) {
          LOG.warn("Segment needs repair, reading it from another server: {}", e.getMessage());
        }
        repaired.add(noteId);
        repair.recheck(noteId);
      }
    }
  }
}

// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.storage;

import java.io.IOException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.wire.ContentEntry;
import org.apache.zeppelin.clustering.metadata.wire.HistoryPointer;
import org.apache.zeppelin.clustering.metadata.wire.RemovedEntry;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Counts the disk space of automatic versions and removed notes, and frees it before this disk
 * refuses a save. That writes no file and needs no claim. One thread calls, except for {@link
 * #share}.
 */
public final class HistorySpace {
  private static final Logger LOG = LoggerFactory.getLogger(HistorySpace.class);

  private final Metadata metadata;
  private final NoteDisk disk;
  private final RecycleBin bin;
  private final Map<String, Long> removedBytes = new HashMap<>();
  private MetadataView seen;
  private volatile Share share = new Share(0, 0, 0, 0);

  /** What the history takes on each server. The REST API shows these fields. Immutable. */
  public static final class Share {
    public final long versions;
    public final long versionBytes;
    public final long removedNotes;
    public final long removedBytes;

    private Share(long versions, long versionBytes, long removedNotes, long removedBytes) {
      this.versions = versions;
      this.versionBytes = versionBytes;
      this.removedNotes = removedNotes;
      this.removedBytes = removedBytes;
    }
  }

  HistorySpace(Metadata metadata, NoteDisk disk, RecycleBin bin) {
    this.metadata = metadata;
    this.disk = disk;
    this.bin = bin;
  }

  /** As of the last {@link #count}. */
  Share share() {
    return share;
  }

  /** Looks only at the notes that have changed since the last call. */
  void count() throws IOException {
    MetadataView view = metadata.local();
    Set<String> removed = view.changedSince(seen, Schema.REMOVED_NOTES);
    for (String noteId : removed) {
      if (view.has(Schema.REMOVED_NOTES, noteId)) {
        removedBytes.put(noteId, disk.store().bytes(noteId));
      } else {
        removedBytes.remove(noteId);
      }
    }
    long versions = share.versions;
    long bytes = share.versionBytes;
    for (String noteId : view.changedSince(seen, Schema.CONTENTS)) {
      HistoryPointer now = history(view, noteId);
      HistoryPointer before = history(seen, noteId);
      versions += now.getCount() - before.getCount();
      bytes += now.getBytes() - before.getBytes();
    }
    share =
        new Share(
            versions,
            bytes,
            removedBytes.size(),
            removed.isEmpty()
                ? share.removedBytes
                : removedBytes.values().stream().mapToLong(Long::longValue).sum());
    seen = view;
  }

  private static HistoryPointer history(MetadataView view, String noteId) {
    return Optional.ofNullable(view)
        .flatMap(present -> present.value(Schema.CONTENTS, noteId))
        .map(ContentEntry::getHistory)
        .orElseGet(HistoryPointer::new);
  }

  /**
   * Deletes the largest histories first, and then the oldest removed notes. Deletes nothing if the
   * disk would stay full. Call {@link #count} before.
   *
   * @param freeBytes what saves can still use; negative if the reserve is in use
   * @param wantedBytes 0 for a disk without a size: it has failed, and no deletion helps
   * @return true if the servers are about to delete files
   */
  boolean makeRoom(long freeBytes, long wantedBytes) {
    long all = share.versionBytes + share.removedBytes;
    if (wantedBytes == 0 || freeBytes >= wantedBytes || all == 0 || freeBytes + all <= 0) {
      return false;
    }
    List<Row<ContentEntry>> notes = seen.rows(Schema.CONTENTS);
    notes.removeIf(note -> !note.value().isSetHistory());
    notes.sort(Comparator.comparingLong(note -> -note.value().getHistory().getBytes()));
    long free = freeBytes;
    for (Iterator<Row<ContentEntry>> next = notes.iterator();
        next.hasNext() && free < wantedBytes; ) {
      Row<ContentEntry> note = next.next();
      metadata.update(
          Schema.CONTENTS,
          Optional.of(note),
          present ->
              present
                  .filter(row -> row.value().isSetHistory())
                  .map(
                      row ->
                          List.of(
                              Schema.CONTENTS.set(
                                  row.id(),
                                  row.version(),
                                  row.value().deepCopy().setHistory(null))))
                  .orElse(List.of()));
      LOG.warn("Automatic versions deleted, the disk is nearly full note={}", note.id());
      free += note.value().getHistory().getBytes();
    }
    for (Iterator<Row<RemovedEntry>> next = HistoryExpiry.oldestFirst(seen).iterator();
        next.hasNext() && free < wantedBytes; ) {
      Row<RemovedEntry> note = next.next();
      if (bin.purge(note)) {
        LOG.warn("Removed note deleted early, the disk is nearly full note={}", note.id());
      }
      free += removedBytes.get(note.id());
    }
    return true;
  }
}

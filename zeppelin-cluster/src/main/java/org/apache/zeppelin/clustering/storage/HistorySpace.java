// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.storage;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.content.Replicas;
import org.apache.zeppelin.clustering.metadata.Blocking;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.wire.ContentEntry;
import org.apache.zeppelin.clustering.metadata.wire.HistoryCutEntry;
import org.apache.zeppelin.clustering.metadata.wire.HistoryPointer;
import org.apache.zeppelin.clustering.metadata.wire.RemovedEntry;
import org.apache.zeppelin.clustering.servers.wire.NoteCopies;
import org.apache.zeppelin.clustering.servers.wire.ServerLoad;
import org.apache.zeppelin.clustering.words.Words;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Counts the disk space of automatic versions and removed notes, and frees some if a majority of
 * the disks refuses saves. That writes no file and needs no claim. One thread calls, except for
 * {@link #share}.
 */
public final class HistorySpace {
  private static final Logger LOG = LoggerFactory.getLogger(HistorySpace.class);

  /** A disk with less counts as full. */
  private static final long ROOM_BYTES = 1 << 20;

  /** Until then, the servers may not have deleted the files, or not have reported that. */
  private static final long FREEING_NANOS = TimeUnit.SECONDS.toNanos(30);

  /** How long health names a deletion. */
  private static final long SHOWN_NANOS = TimeUnit.DAYS.toNanos(1);

  private final Metadata metadata;
  private final NoteDisk disk;
  private final RecycleBin bin;
  private final Map<String, Long> removedBytes = new HashMap<>();
  private MetadataView seen;
  private long seenCut;
  private long cutNanos;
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
   * Returns the space that a disk needs in order to take saves again; empty if it takes them.
   *
   * @param freeBytes what saves can still use; negative if the reserve is in use
   */
  static OptionalLong missing(long freeBytes) {
    return freeBytes < ROOM_BYTES
        ? OptionalLong.of(2 * ROOM_BYTES - freeBytes)
        : OptionalLong.empty();
  }

  /**
   * Returns the space that each disk must gain, so that a majority takes saves; 0 if it does.
   *
   * @param missing of the replicas that refuse saves. One that does not answer refuses none
   */
  static long needed(int replicas, Collection<Long> missing) {
    int mayRefuse = replicas - (replicas / 2 + 1);
    return missing.stream()
        .sorted(Comparator.reverseOrder())
        .skip(mayRefuse)
        .findFirst()
        .orElse(0L);
  }

  /**
   * Deletes history if the reports of the servers call for it. Call this on each server, after
   * {@link #count}.
   *
   * @param reports is asked only on the leader
   */
  void follow(Supplier<List<ServerLoad>> reports, long nanos) {
    long cut = seen.version(Schema.HISTORY_CUT);
    if (cut != seenCut) {
      seenCut = cut;
      cutNanos = nanos;
    }
    if (!metadata.status().leading() || (cut > 0 && nanos - cutNanos < FREEING_NANOS)) {
      return;
    }
    if (cut > 0 && nanos - cutNanos >= SHOWN_NANOS) {
      Blocking.await(metadata.commit(List.of(Schema.HISTORY_CUT.remove(cut))));
    }
    Set<String> replicas = new Replicas(seen.row(Schema.NOTE_STORE).orElseThrow()).servers();
    List<Long> missing =
        reports.get().stream()
            .filter(report -> replicas.contains(report.getServer()))
            .filter(report -> seen.has(Schema.SERVERS, report.getServer()))
            .map(report -> report.getLoad().getNotes())
            .filter(notes -> notes != null && notes.isSetMissingBytes())
            .map(NoteCopies::getMissingBytes)
            .collect(Collectors.toList());
    makeRoom(needed(replicas.size(), missing));
  }

  /**
   * Deletes the largest histories first, and then the oldest removed notes. Deletes nothing if all
   * of them would be too little. Call {@link #count} before.
   *
   * @return true if the servers are about to delete files
   */
  boolean makeRoom(long bytes) {
    if (bytes == 0 || share.versionBytes + share.removedBytes < bytes) {
      return false;
    }
    List<Row<ContentEntry>> notes = seen.rows(Schema.CONTENTS);
    notes.removeIf(note -> !note.value().isSetHistory());
    notes.sort(Comparator.comparingLong(note -> -note.value().getHistory().getBytes()));
    long freed = 0;
    int histories = 0;
    for (; histories < notes.size() && freed < bytes; histories++) {
      freed += notes.get(histories).value().getHistory().getBytes();
    }
    List<Row<RemovedEntry>> removed = new ArrayList<>();
    for (Row<RemovedEntry> note : HistoryExpiry.oldestFirst(seen)) {
      if (freed < bytes) {
        removed.add(note);
        freed += removedBytes.get(note.id());
      }
    }
    // First, so that nothing is deleted in silence, and a new leader does not delete as much again.
    String what =
        "the automatic versions of "
            + Words.count(histories, "note")
            + (removed.isEmpty() ? "" : ", and " + Words.count(removed.size(), "removed note"));
    Blocking.await(metadata.commit(List.of(Schema.HISTORY_CUT.put(new HistoryCutEntry(what)))));
    notes.subList(0, histories).forEach(this::deleteVersions);
    for (Row<RemovedEntry> note : removed) {
      if (bin.delete(note)) {
        LOG.warn("Removed note deleted early, the disks are full note={}", note.id());
      }
    }
    return true;
  }

  private void deleteVersions(Row<ContentEntry> note) {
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
                                row.id(), row.version(), row.value().deepCopy().setHistory(null))))
                .orElse(List.of()));
    LOG.warn("Automatic versions deleted, the disks are full note={}", note.id());
  }
}

// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.storage;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.zeppelin.clustering.content.Patch;
import org.apache.zeppelin.clustering.content.Replicas;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.wire.ContentEntry;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the patches in the metadata few and short, by moving them into segments. An owner folds a
 * patch that has grown, and the leader folds those of notes without an owner.
 *
 * <p>One thread calls {@link #run}; any thread may call {@link #admits}.
 */
final class PatchFolding {
  private static final Logger LOG = LoggerFactory.getLogger(PatchFolding.class);

  /** Leaves room for the saves that arrive before the fold. */
  private static final int LONG_BYTES = Patch.MAX_BYTES / 4;

  /** Bounds the metadata while folds fail, as on full disks. */
  static final int MAX_NOTES = 1_000;

  /** Fewer failures are usual when the leader changes. */
  private static final int LASTING_FAILURES = 3;

  private final Metadata metadata;
  private final NoteTexts texts;
  private final NoteMonitors writes;

  /**
   * The claims under which this object has saved, by note id. A claim in the metadata can be from
   * before a restart, and the numbers of its segments are unknown.
   */
  private final Map<String, Long> claims = new ConcurrentHashMap<>();

  /** The notes with a patch in {@link #seen}. */
  private final Set<String> patched = new LinkedHashSet<>();

  /** Those of {@link #patched} whose last fold has failed. */
  private final Set<String> failed = new HashSet<>();

  /** Counted since {@link #failed} was last empty. */
  private long failures;

  private MetadataView seen;
  private volatile boolean full;

  PatchFolding(Metadata metadata, NoteTexts texts, NoteMonitors writes) {
    this.metadata = metadata;
    this.texts = texts;
    this.writes = writes;
  }

  /** Registers a save of this server, and returns whether it may be a patch. */
  boolean admits(String noteId, long claim) {
    claims.merge(noteId, claim, Math::max);
    return !full || length(metadata.local(), noteId) > 0;
  }

  /** Returns true if only a change of the log calls for another run. */
  boolean run() {
    MetadataView view = metadata.local();
    for (String noteId : view.changedSince(seen, Schema.CONTENTS)) {
      if (length(view, noteId) > 0) {
        patched.add(noteId);
      } else {
        patched.remove(noteId);
      }
    }
    claims.entrySet().removeIf(each -> hasEnded(view, each.getKey(), each.getValue()));
    seen = view;
    full = patched.size() >= MAX_NOTES;
    failed.retainAll(patched);
    boolean finished = true;
    for (String noteId : List.copyOf(patched)) {
      long claim = view.version(Schema.NOTE_CLAIMS, noteId);
      boolean due =
          claim == 0
              ? patched.size() > MAX_NOTES / 2 || allOnline()
              : claims.getOrDefault(noteId, 0L) == claim && length(view, noteId) > LONG_BYTES;
      // Also on a follower, because it can become the leader.
      finished &= !due;
      if (due && (claim != 0 || metadata.status().leading()) && !fold(noteId, claim)) {
        // The cause usually holds for all notes. If not, the others come first in the next run.
        patched.remove(noteId);
        patched.add(noteId);
        return false;
      }
    }
    return finished;
  }

  /**
   * A server that stops releases its notes, and then receives log entries, but no segments. After a
   * fold, its disk would lack these notes for an export or a recovery.
   */
  private boolean allOnline() {
    MetadataView view = metadata.local();
    Set<String> missing = new Replicas(view.row(Schema.NOTE_STORE).orElseThrow()).servers();
    missing.addAll(metadata.status().servers());
    view.sessions().forEach(session -> missing.remove(session.getOwner()));
    return missing.isEmpty();
  }

  private static boolean hasEnded(MetadataView view, String noteId, long claim) {
    return claim <= view.index() && claim != view.version(Schema.NOTE_CLAIMS, noteId);
  }

  private boolean fold(String noteId, long claim) {
    try {
      synchronized (writes.of(noteId)) {
        // A refusal would make NoteCommitter forget a save in transit under a new claim.
        if (metadata.local().version(Schema.NOTE_CLAIMS, noteId) == claim) {
          CommittedNote last = texts.last(noteId, false);
          if (last.hasPatch()) {
            texts.fold(noteId, claim, last);
          }
        }
      }
      failed.remove(noteId);
      return true;
    } catch (IOException | RuntimeException | OutOfMemoryError e) {
      LOG.debug("Patch not folded note={}", noteId, e);
      failures = failed.isEmpty() ? 1 : failures + 1;
      failed.add(noteId);
      if (failures == LASTING_FAILURES) {
        LOG.warn(
            "Saved changes not moved from the metadata to files, retrying note={} reason={}",
            noteId,
            e.getMessage());
      }
      if (claim != 0) {
        // Each attempt of an owner leaves another segment behind, so wait for its next save.
        claims.remove(noteId, claim);
      }
      return false;
    }
  }

  private static int length(MetadataView view, String noteId) {
    return view.value(Schema.CONTENTS, noteId)
        .map(ContentEntry::bufferForPatch)
        .map(ByteBuffer::remaining)
        .orElse(0);
  }
}

// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.notes.forwarding;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.apache.zeppelin.clustering.notes.LocalNotes;
import org.apache.zeppelin.clustering.notes.NoteMoves;
import org.apache.zeppelin.clustering.notes.NoteOwners;

/** Periodically releases notes, remote browsers and answers that are not in use any more. */
final class PeriodicCleanup {

  private static final long RELEASE_WAIT_SECONDS = 2;

  private final NoteOwners owners;
  private final LocalNotes notes;
  private final NoteMoves moves;
  private final RemoteBrowsers remoteBrowsers;
  private final RestCalls rest;
  private final IdleNotes idle;
  private final LongSupplier nanoTicker;

  PeriodicCleanup(
      NoteOwners owners,
      LocalNotes notes,
      NoteMoves moves,
      RemoteBrowsers remoteBrowsers,
      RestCalls rest,
      IdleNotes idle,
      LongSupplier nanoTicker) {
    this.owners = owners;
    this.notes = notes;
    this.moves = moves;
    this.remoteBrowsers = remoteBrowsers;
    this.rest = rest;
    this.idle = idle;
    this.nanoTicker = nanoTicker;
  }

  void run() {
    rest.forgetAbandoned();
    remoteBrowsers.releaseGone();
    long nowMillis = TimeUnit.NANOSECONDS.toMillis(nanoTicker.getAsLong());
    for (String noteId : idle.toRelease(owners.owned(), this::measure, nowMillis)) {
      moves.releaseIdle(noteId);
    }
    idle.counted().stream().filter(noteId -> !owners.keeps(noteId)).forEach(idle::remove);
    idle.takeSurplus().forEach(this::releaseSurplus);
  }

  /** Counts the memory of a note if it is unused, and returns whether it is. */
  private boolean measure(String noteId) {
    boolean quiet = notes.quiet(noteId);
    if (quiet) {
      idle.measured(noteId, notes.bytes(noteId));
    } else {
      idle.remove(noteId);
    }
    return quiet;
  }

  private void releaseSurplus(String noteId) {
    if (owners.owns(noteId) && !notes.hasJustRun(noteId)) {
      moves.releaseIdle(noteId);
    }
  }

  /**
   * Call this after a request about a note. If unused notes need too much memory, this waits a
   * moment for the release of the oldest, so that clients cannot claim notes faster than that.
   */
  void requestEnded(String noteId, Executor executor) {
    if (!owners.owns(noteId) || !notes.listed(noteId) || !notes.quiet(noteId)) {
      idle.remove(noteId);
      return;
    }
    idle.unused(noteId, notes.bytes(noteId));
    List<String> surplus = idle.takeSurplus();
    if (!surplus.isEmpty()) {
      CompletableFuture.runAsync(() -> surplus.forEach(this::releaseSurplus), executor)
          .orTimeout(RELEASE_WAIT_SECONDS, TimeUnit.SECONDS)
          .exceptionally(stillReleasing -> null)
          .join();
    }
  }
}

// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.notes;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.threads.DaemonThreads;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Releases notes of this server while they are in use. Requests in progress complete first, and new
 * requests wait for the next owner.
 */
public final class NoteMoves {

  private static final Logger LOGGER = LoggerFactory.getLogger(NoteMoves.class);

  private final NoteOwners owners;
  private final NoteReleaser releaser;
  private final NoteUses uses;
  private final LocalNotes notes;
  private final long handlingMillis;
  private final LongSupplier nanoTicker;

  public NoteMoves(
      NoteOwners owners,
      NoteReleaser releaser,
      NoteUses uses,
      LocalNotes notes,
      long handlingMillis,
      LongSupplier nanoTicker) {
    this.nanoTicker = nanoTicker;
    this.owners = owners;
    this.releaser = releaser;
    this.uses = uses;
    this.notes = notes;
    this.handlingMillis = handlingMillis;
  }

  /**
   * Releases all notes that can be released. The next server that needs a note claims it. Blocks.
   *
   * @param all also release notes in which something runs; the next owner continues the running
   *     paragraphs
   * @return the notes that this server still owns
   */
  public List<String> giveAway(boolean all) {
    return owners.owned().stream()
        .filter(noteId -> !giveAway(noteId, all))
        .collect(Collectors.toList());
  }

  /** Decides whether a note is released. */
  @FunctionalInterface
  public interface Condition {
    boolean holds() throws IOException;
  }

  /**
   * Saves and releases a note that no request and no run uses. Waits for neither.
   *
   * @param wanted must hold before the save, and after it while the note is closed for requests
   * @return false if this server keeps the note, or does not own it
   */
  public boolean giveAwayIf(String noteId, Condition wanted) throws IOException {
    if (!mayGo(noteId, wanted) || !uses.closeUnused(noteId)) {
      return false;
    }
    try {
      notes.save(noteId);
      if (!mayGo(noteId, wanted)) {
        return false;
      }
      releaser.giveAwaySaved(noteId);
      releaser.forget(noteId);
      return true;
    } finally {
      uses.open(noteId);
    }
  }

  private boolean mayGo(String noteId, Condition wanted) throws IOException {
    return owners.owns(noteId) && notes.idle(noteId) && !notes.hasJustRun(noteId) && wanted.holds();
  }

  /** Releases a note that has been idle for long, unless it is in use again. */
  public void releaseIdle(String noteId) {
    if (!uses.closeUnused(noteId)) {
      return;
    }
    try {
      // A browser may have opened the note since the check.
      if (notes.quiet(noteId)) {
        releaser.releaseIdle(noteId);
      }
    } finally {
      uses.open(noteId);
    }
  }

  /**
   * Saves and releases all notes before this server stops. After {@code waitMillis}, it leaves out
   * notes in which nothing runs: they were saved after their last change.
   *
   * @param mostMillis returns after this time also if the storage hangs
   */
  public void leave(long waitMillis, long mostMillis) {
    CompletableFuture<Void> left =
        CompletableFuture.runAsync(
            () -> leave(waitMillis), task -> DaemonThreads.start("cluster-notes-leave", task));
    await(left, mostMillis);
  }

  private void leave(long waitMillis) {
    long end = nanoTicker.getAsLong() + TimeUnit.MILLISECONDS.toNanos(waitMillis);
    List<CompletableFuture<?>> commits = new ArrayList<>();
    Map<Boolean, List<String>> byIdle =
        owners.owned().stream().collect(Collectors.partitioningBy(notes::idle));
    int late = 0;
    for (String noteId : byIdle.get(true)) {
      if (left(end) > 0) {
        leave(noteId, end, commits);
      } else {
        late++;
      }
    }
    if (late > 0) {
      LOGGER.warn("Notes not released in time, their claims end with the session count={}", late);
    }
    // Notes with runs come last: a scheduled run is a use of its note, and could take all the time.
    byIdle.get(false).forEach(noteId -> leave(noteId, end, commits));
    await(
        CompletableFuture.allOf(commits.toArray(new CompletableFuture<?>[0])),
        Math.max(1, left(end)));
  }

  private static void await(CompletableFuture<?> released, long waitMillis) {
    try {
      released.get(waitMillis, TimeUnit.MILLISECONDS);
    } catch (ExecutionException | TimeoutException e) {
      LOGGER.warn("Some notes not released, their claims end with the session", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void leave(String noteId, long endNanos, List<CompletableFuture<?>> commits) {
    if (!uses.close(noteId, Math.max(0, left(endNanos)))) {
      LOGGER.warn("Server is stopping while a note is in use note={}", noteId);
    }
    try {
      commits.add(releaser.leave(noteId));
    } catch (IOException | RuntimeException | Error e) {
      LOGGER.warn("Note not released, its claim ends with the session note={}", noteId, e);
    }
  }

  private long left(long endNanos) {
    return TimeUnit.NANOSECONDS.toMillis(endNanos - nanoTicker.getAsLong());
  }

  private boolean giveAway(String noteId, boolean all) {
    // The home may be this server, whose drain would then wait until the code has failed.
    if (!all && !notes.canLeave(noteId) && !notes.waitsForHome(noteId)) {
      return false;
    }
    boolean still = uses.close(noteId, handlingMillis);
    try {
      // The last request may have started a run.
      boolean idle = still && notes.canLeave(noteId);
      if (!idle && !all && !notes.waitsForHome(noteId)) {
        return false;
      }
      releaser.giveAway(noteId);
      if (!idle) {
        LOGGER.warn("Note released while something runs in it note={}", noteId);
      }
      return true;
    } catch (IOException | RuntimeException | Error e) {
      // No stack trace, because the drain tries again several times a second.
      LOGGER.warn(
          "Note not released, this server keeps it note={} reason={}", noteId, e.toString());
      return false;
    } finally {
      uses.open(noteId);
    }
  }
}

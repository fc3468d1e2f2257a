// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.storage.remote;

import com.google.common.base.Throwables;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.heap.HeapRoom;
import org.apache.zeppelin.clustering.outside.Place;
import org.apache.zeppelin.clustering.outside.PlaceGuard;
import org.apache.zeppelin.clustering.outside.Proof;
import org.apache.zeppelin.clustering.outside.Standings;
import org.apache.zeppelin.clustering.reconcile.Reconciler;
import org.apache.zeppelin.clustering.reconcile.Task;
import org.apache.zeppelin.clustering.words.Words;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Completes the copy when the last server stops. It needs no majority, and commits nothing. In
 * place of a {@link Proof}, the storage must confirm the state of this server: the mark before the
 * first and the last step, and each file before its change. For one use.
 */
final class LastWrites {

  private static final Logger LOG = LoggerFactory.getLogger(LastWrites.class);

  /** Zeppelin's script kills a server that has not stopped after 40 s. */
  private static final long SECONDS = 20;

  private static final int NAMED = 20;

  private final NoteSync.Sides sides;
  private final Backlog backlog;
  private final PlaceGuard guard;
  private final Map<String, Long> doubted;
  private final boolean cutOff;
  private final Task copies;
  private final Task rounds;
  private final Set<String> left = ConcurrentHashMap.newKeySet();
  private final CountDownLatch end = new CountDownLatch(1);

  /** The files that a listing has shown as misplaced, and that were compared since. */
  private final Map<String, String> listed = new HashMap<>();

  private volatile boolean owner;

  /** True if a file shows that other servers can have gone on without this one. */
  private volatile boolean behind;

  private volatile String cause = "the storage does not answer";

  /**
   * @param doubted notes to compare although they agree with their records, see {@link
   *     CopyTerm#doubted}
   * @param cutOff true if other servers may still run, although none has taken the copy over
   */
  LastWrites(
      NoteSync.Sides sides,
      Backlog backlog,
      PlaceGuard guard,
      Reconciler reconciler,
      Map<String, Long> doubted,
      boolean cutOff) {
    this.sides = sides;
    this.backlog = backlog;
    this.guard = guard;
    this.doubted = doubted;
    this.cutOff = cutOff;
    this.copies =
        reconciler
            .task("copy-last", noteId -> attempt(() -> copy(noteId)))
            .parallel(RemoteCopy.PARALLEL)
            .backOff(CopyTerm.WRITE_PAUSE_MILLIS, CopyTerm.WRITE_PAUSE_MILLIS)
            .uninterrupted();
    this.rounds =
        reconciler.single("copy-end", () -> attempt(this::round)).lengthy().uninterrupted();
  }

  /** Returns when the copy is complete, or after 20 s. */
  void run() throws InterruptedException {
    left.addAll(doubted.keySet());
    left.addAll(backlog.notes());
    rounds.backOff(100, 400).wake();
    if (!end.await(SECONDS, TimeUnit.SECONDS)) {
      LOG.error(
          "Copy in the storage not complete. Keep zeppelin.cluster.dir, and start the cluster again"
              + " notes={} first={} reason={}",
          left.size(),
          left.stream().limit(NAMED).collect(Collectors.toList()),
          Words.printable(cause));
    }
    rounds.close();
    copies.close();
  }

  private boolean round() throws IOException {
    if (!owner) {
      if (guard.isBehind()) {
        return giveUp();
      }
      owner = guard.mayComplete();
      if (!owner && Standings.isAsking(sides.metadata.local(), Place.COPY)) {
        cause = "the cluster has just started after a crash";
        return false;
      }
      if (!owner) {
        end.countDown();
        return true;
      }
      left.forEach(copies::wake);
    }
    if (!left.isEmpty()) {
      return false;
    }
    // A removal can uncover another file with the same id.
    for (String noteId : sides.listing.differences(sides.metadata.local())) {
      String place = sides.listing.last().getOrDefault(noteId, "");
      if (!place.equals(listed.put(noteId, place))) {
        left.add(noteId);
      }
    }
    if (!left.isEmpty()) {
      List.copyOf(left).forEach(copies::wake);
      return false;
    }
    if (behind || guard.isBehind() || !guard.mayComplete()) {
      return giveUp();
    }
    List<String> obstacles = sides.listing.obstacles(sides.metadata.local());
    sides.notes.savePermissions(true);
    guard.release();
    if (obstacles.isEmpty()) {
      LOG.info("Copy in the storage is complete");
    } else {
      LOG.error(
          "Copy in the storage not complete, a new cluster would not get all notes. Keep"
              + " zeppelin.cluster.dir, and correct the storage notes={} first={}",
          obstacles.size(),
          Words.printable(obstacles.stream().limit(NAMED).collect(Collectors.joining("; "))));
    }
    end.countDown();
    return true;
  }

  private boolean giveUp() {
    LOG.warn(
        "Copy in the storage not completed by this server, another one may have had a newer state");
    end.countDown();
    return true;
  }

  private boolean copy(String noteId) throws IOException {
    // The state is read anew, because a fold deletes the segments of a previous pointer.
    NoteSync sync =
        new NoteSync(sides, sides.metadata.local(), noteId, doubted.getOrDefault(noteId, 0L));
    // A removal leaves no stamp, so a missing file can be that of a removed note.
    NoteSync.Permit permit = () -> !cutOff || !sync.hasVanished();
    if (!sync.write(backlog.places(noteId), permit, () -> true, false)) {
      behind = true;
    }
    left.remove(noteId);
    return true;
  }

  private boolean attempt(HeapRoom.Load<Boolean> step) {
    try {
      return step.run();
    } catch (IOException | RuntimeException e) {
      cause = String.valueOf(Throwables.getRootCause(e).getMessage());
      return false;
    }
  }
}

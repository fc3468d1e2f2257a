// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.notes;

import java.io.IOException;
import java.util.Collection;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.zeppelin.release.ZeppelinRelease;
import org.apache.zeppelin.notebook.NoteInfo;
import org.apache.zeppelin.notebook.NoteManager;
import org.apache.zeppelin.notebook.repo.NotebookRepo;
import org.apache.zeppelin.user.AuthenticationInfo;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds notes that are in the shared storage but not in this server's list. Only the requested note
 * is added: Zeppelin's own reload would replace all notes, including running ones.
 */
@TouchesZeppelin("read a note from the storage")
public final class NoteFinder {

  private static final Logger LOGGER = LoggerFactory.getLogger(NoteFinder.class);

  /**
   * How long a missing note is not looked up again. Zeppelin asks for a removed note once for each
   * paragraph, to update its search index.
   */
  private static final long MISSING_NANOS = TimeUnit.MINUTES.toNanos(1);

  private final ZeppelinRelease zeppelin;
  private final BooleanSupplier upToDate;
  private final Runnable catchUp;
  private final LongSupplier nanoTicker;
  private final long listPauseNanos;
  private final Map<String, Long> missingSinceNanos = new ConcurrentHashMap<>();
  private Map<String, NoteInfo> listed = Map.of();
  private OptionalLong listedAtNanos = OptionalLong.empty();

  /**
   * @param upToDate true if this server's list has all notes, because the calling thread changes it
   * @param catchUp applies the changes of other servers to this server's list of notes
   * @param listPauseMillis minimum time between two listings of the storage, so that requests for
   *     notes that do not exist cause no load
   */
  public NoteFinder(
      ZeppelinRelease zeppelin,
      BooleanSupplier upToDate,
      Runnable catchUp,
      LongSupplier nanoTicker,
      long listPauseMillis) {
    this.zeppelin = zeppelin;
    this.upToDate = upToDate;
    this.catchUp = catchUp;
    this.nanoTicker = nanoTicker;
    this.listPauseNanos = TimeUnit.MILLISECONDS.toNanos(listPauseMillis);
  }

  /**
   * Adds the note to the manager if the storage has it. Waits if the storage was just listed
   * without the note. Does nothing while the calling thread changes the tree of notes, or if the
   * storage lacked the note less than a minute ago. Any thread may call.
   */
  public void find(NoteManager notes, NotebookRepo storage, String noteId) throws IOException {
    // When Zeppelin removes a folder, it looks for each of the removed notes.
    if (noteId == null || notes.getNotesInfo().containsKey(noteId) || upToDate.getAsBoolean()) {
      return;
    }
    // Another server may have removed the note since the storage was last listed.
    catchUp.run();
    long askedNanos = nanoTicker.getAsLong();
    synchronized (this) {
      missingSinceNanos.values().removeIf(since -> askedNanos - since >= MISSING_NANOS);
      if (notes.getNotesInfo().containsKey(noteId) || missingSinceNanos.containsKey(noteId)) {
        return;
      }
      boolean listedSince =
          listedAtNanos.isPresent() && listedAtNanos.getAsLong() - askedNanos >= 0;
      // An older listing may contain a note that was removed later.
      if (!listedSince) {
        pause();
        // Another server's change may have added the note meanwhile.
        if (notes.getNotesInfo().containsKey(noteId)) {
          return;
        }
        list(storage);
      }
      NoteInfo info = listed.get(noteId);
      if (info != null) {
        zeppelin.add(notes, info);
        LOGGER.info("Note found in storage note={} path={}", noteId, info.getPath());
      } else {
        missingSinceNanos.put(noteId, askedNanos);
      }
    }
  }

  /**
   * Call this before Zeppelin removes the notes. It takes a note out of its list before it deletes
   * the file, and a request in between must not bring the note back. Does not block.
   */
  void removing(Collection<String> noteIds) {
    long nowNanos = nanoTicker.getAsLong();
    noteIds.forEach(noteId -> missingSinceNanos.put(noteId, nowNanos));
  }

  private long pauseLeftNanos() {
    return listedAtNanos.isEmpty()
        ? 0
        : Math.max(0, listedAtNanos.getAsLong() + listPauseNanos - nanoTicker.getAsLong());
  }

  private void pause() throws IOException {
    try {
      TimeUnit.NANOSECONDS.sleep(pauseLeftNanos());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("Interrupted before the notebook storage was listed", e);
    }
  }

  private void list(NotebookRepo storage) throws IOException {
    long nowNanos = nanoTicker.getAsLong();
    listed = storage.list(AuthenticationInfo.ANONYMOUS);
    listedAtNanos = OptionalLong.of(nowNanos);
  }
}

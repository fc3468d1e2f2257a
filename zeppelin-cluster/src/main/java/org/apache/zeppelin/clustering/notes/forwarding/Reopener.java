// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.notes.forwarding;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.notes.LocalBrowser;
import org.apache.zeppelin.clustering.notes.LocalNotes;
import org.apache.zeppelin.clustering.notes.NoteOwners;
import org.apache.zeppelin.clustering.servers.SessionListener;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens notes again in this server's browsers when the owner of a note has changed, or when the
 * browsers may show old content.
 */
final class Reopener implements SessionListener {

  private static final Logger LOGGER = LoggerFactory.getLogger(Reopener.class);
  private static final long RETRY_MILLIS = 500;
  private static final long MAX_RETRY_MILLIS = 30_000;

  private final String self;
  private final Supplier<Optional<String>> session;
  private final NoteOwners owners;
  private final LocalNotes notes;
  private final Views views;
  private final Executor executor;
  private final ScheduledExecutorService timer;

  /**
   * Notes that are being opened again, each with the log index of the last change of its owner.
   * There is one attempt at a time for each note, because a failed attempt changes the owner too.
   */
  private final Map<String, Long> moving = new HashMap<>();

  /**
   * @param session this server's session, if it has one
   */
  Reopener(
      String self,
      Supplier<Optional<String>> session,
      NoteOwners owners,
      LocalNotes notes,
      Views views,
      Executor executor,
      ScheduledExecutorService timer) {
    this.self = self;
    this.session = session;
    this.owners = owners;
    this.notes = notes;
    this.views = views;
    this.executor = executor;
    this.timer = timer;
  }

  /**
   * Call this when the note has a new owner or no owner. Does not block.
   *
   * @param index log index of the change
   */
  void moved(String noteId, long index) {
    boolean first;
    synchronized (moving) {
      first = !moving.containsKey(noteId);
      moving.merge(noteId, index, Math::max);
    }
    if (first) {
      start(noteId, RETRY_MILLIS);
    }
  }

  /**
   * Runs work that may change the owner, and only then opens the note for browsers that still need
   * that. Does nothing while the note is being opened again.
   */
  void whilePaused(String noteId, Runnable work) {
    synchronized (moving) {
      if (moving.putIfAbsent(noteId, 0L) != null) {
        return;
      }
    }
    try {
      work.run();
    } finally {
      if (!ended(noteId, 0)) {
        start(noteId, RETRY_MILLIS);
      }
    }
  }

  /**
   * Opens the note again in a browser that may have missed changes. Unlike {@link #moved}, it also
   * does so if a message of the browser reaches the next owner first. Does not block.
   */
  void missed(String noteId, LocalBrowser browser, View view) {
    soon(
        () -> {
          if (view.staysAt(noteId) || notes.viewers(noteId).contains(browser)) {
            browser.reopen(noteId);
          }
        },
        RETRY_MILLIS);
  }

  private long index(String noteId) {
    synchronized (moving) {
      return moving.get(noteId);
    }
  }

  /** Returns false if the owner has changed again since that index. */
  private boolean ended(String noteId, long index) {
    synchronized (moving) {
      return moving.remove(noteId, index);
    }
  }

  /**
   * Call this when messages from that server to browsers of this server were lost. Does not block.
   */
  void lost(String server) {
    for (View view : views.lookingOn(server)) {
      view.noteId().ifPresent(id -> soon(() -> view.reopen(id), RETRY_MILLIS));
    }
  }

  /**
   * Opens notes of other servers again. Their owners closed the remote browsers when this server's
   * former session ended, even if the interruption was short. Does not block.
   */
  @Override
  public void onSessionOpened(String session) {
    soon(() -> renew(session), RETRY_MILLIS);
  }

  private void renew(String opened) {
    if (session.get().filter(present -> !present.equals(opened)).isPresent()) {
      return;
    }
    for (View view : views.before(opened)) {
      view.noteId()
          .filter(this::ready)
          .filter(noteId -> !view.reopen(noteId))
          // The user has logged out, and opens the note again after the next login.
          .ifPresent(view::leaves);
    }
    boolean waiting = !views.before(opened).isEmpty();
    if (waiting && session.get().filter(opened::equals).isPresent() && !timer.isShutdown()) {
      timer.schedule(() -> onSessionOpened(opened), RETRY_MILLIS, TimeUnit.MILLISECONDS);
    }
  }

  /** Opens all notes again, because browsers may show edits that were not saved. Does not block. */
  void doubtful() {
    for (View view : views.all()) {
      view.noteId().ifPresent(id -> soon(() -> view.reopen(id), RETRY_MILLIS));
    }
    for (String noteId : owners.owned()) {
      for (LocalBrowser browser : notes.viewers(noteId)) {
        soon(() -> reopenHere(browser, noteId), RETRY_MILLIS);
      }
    }
  }

  private void soon(Runnable work, long pauseMillis) {
    executor.execute(() -> retry(work, pauseMillis));
  }

  /** Runs the work now, and again later if it needs a majority, as the check of a login does. */
  private void retry(Runnable work, long pauseMillis) {
    try {
      work.run();
    } catch (MetadataException e) {
      LOGGER.info("Note not opened again, retrying reason={}", e.getMessage());
      if (!timer.isShutdown()) {
        long next = Math.min(MAX_RETRY_MILLIS, 2 * pauseMillis);
        timer.schedule(() -> soon(work, next), pauseMillis, TimeUnit.MILLISECONDS);
      }
    }
  }

  /**
   * @param pauseMillis pause before the next attempt, if this one fails
   */
  private void reopen(String noteId, long pauseMillis) {
    long index = index(noteId);
    boolean shown = false;
    try {
      shown = attempt(noteId, index);
    } catch (RuntimeException | Error e) {
      LOGGER.error("Note not opened again after a change of its owner note={}", noteId, e);
    }
    if (shown && ended(noteId, index) || timer.isShutdown()) {
      return;
    }
    if (shown) {
      start(noteId, RETRY_MILLIS);
    } else {
      startLater(noteId, pauseMillis);
    }
  }

  private void start(String noteId, long pauseMillis) {
    try {
      executor.execute(() -> reopen(noteId, pauseMillis));
    } catch (Error e) {
      LOGGER.error("No thread to open a note again, retrying note={}", noteId, e);
      startLater(noteId, pauseMillis);
    }
  }

  private void startLater(String noteId, long pauseMillis) {
    long next = Math.min(MAX_RETRY_MILLIS, 2 * pauseMillis);
    timer.schedule(() -> start(noteId, next), pauseMillis, TimeUnit.MILLISECONDS);
  }

  /** Returns false if another attempt is needed. */
  private boolean attempt(String noteId, long index) {
    // A removed note leaves the tree no later than it loses its owner.
    notes.followed(index);
    if (!notes.listed(noteId)) {
      views.lookingAt(noteId).forEach(view -> view.removed(noteId));
      return true;
    }
    // All of them or none: after the first one, this server may own the note.
    List<LocalBrowser> here = isOwnedHere(noteId) ? List.of() : notes.viewers(noteId);
    if (!here.isEmpty() && !ready(noteId)) {
      return false;
    }
    here.forEach(browser -> retry(() -> reopenHere(browser, noteId), RETRY_MILLIS));
    boolean waiting = false;
    for (View view : views.lookingAt(noteId)) {
      waiting |= !reopen(view, noteId);
    }
    return !waiting;
  }

  private boolean isOwnedHere(String noteId) {
    return owners.known(noteId).filter(self::equals).isPresent() && owners.owns(noteId);
  }

  /** Returns false if another attempt is needed. */
  private boolean reopen(View view, String noteId) {
    String present = owners.known(noteId).orElse(null);
    if (present != null && view.server().filter(present::equals).isPresent()) {
      return true;
    }
    if (!ready(noteId)) {
      return false;
    }
    view.reopen(noteId);
    return view.noteId().filter(noteId::equals).isEmpty()
        || view.server().equals(owners.known(noteId));
  }

  /** Does nothing if the browser does not show the note any more. */
  private void reopenHere(LocalBrowser browser, String noteId) {
    if (notes.viewers(noteId).contains(browser)) {
      browser.reopen(noteId);
    }
  }

  /** True if the note has an owner. If it has none, this server tries to claim it. */
  private boolean ready(String noteId) {
    try {
      owners.otherOwner(noteId, true);
      return true;
    } catch (IOException e) {
      LOGGER.debug("Note has no owner yet note={}", noteId, e);
      return false;
    }
  }
}

// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.notes.forwarding;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.zeppelin.clustering.notes.LocalBrowser;
import org.apache.zeppelin.clustering.notes.LocalNotes;
import org.apache.zeppelin.clustering.notes.NoteOwners;
import org.apache.zeppelin.clustering.reconcile.Reconciler;
import org.apache.zeppelin.clustering.reconcile.Task;
import org.apache.zeppelin.clustering.servers.SessionListener;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens notes again in this server's browsers when the owner of a note has changed, or when the
 * browsers may show old content.
 */
final class Reopener implements SessionListener, AutoCloseable {

  private static final Logger LOGGER = LoggerFactory.getLogger(Reopener.class);
  private static final long RETRY_MILLIS = 500;
  private static final long MAX_RETRY_MILLIS = 30_000;

  /** Enough for claims to share commits. A lost server may have owned hundreds of notes. */
  private static final int TOGETHER = 16;

  private final String self;
  private final Supplier<Optional<String>> session;
  private final NoteOwners owners;
  private final LocalNotes notes;
  private final Views views;
  private final Task moves;
  private final Task renewals;
  private final Task pages;

  /** What opens a note in one browser, by its key in {@link #pages}. */
  private final Map<String, Runnable> openings = new ConcurrentHashMap<>();

  private final AtomicLong opened = new AtomicLong();
  private volatile String lastSession = "";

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
      Reconciler reconciler) {
    this.self = self;
    this.session = session;
    this.owners = owners;
    this.notes = notes;
    this.views = views;
    this.moves =
        reconciler
            .task("reopen-note", this::reopen)
            .parallel(TOGETHER)
            .backOff(RETRY_MILLIS, MAX_RETRY_MILLIS);
    this.renewals =
        reconciler
            .task("renew-pages", this::renew)
            .keys(this::notesToRenew)
            .parallel(TOGETHER)
            .backOff(RETRY_MILLIS, RETRY_MILLIS);
    this.pages = reconciler.task("reopen-page", this::open).parallel(TOGETHER);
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
      moves.wake(noteId);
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
        moves.wake(noteId);
      }
    }
  }

  /**
   * Opens the note again in a browser that may have missed changes. Unlike {@link #moved}, it also
   * does so if a message of the browser reaches the next owner first. Does not block.
   */
  void missed(String noteId, LocalBrowser browser, View view) {
    soon(
        noteId,
        () -> {
          if (view.staysAt(noteId) || notes.viewers(noteId).contains(browser)) {
            browser.reopen(noteId);
          }
        });
  }

  private long index(String noteId) {
    synchronized (moving) {
      return moving.getOrDefault(noteId, 0L);
    }
  }

  /** Returns false if the owner has changed again since that index. */
  private boolean ended(String noteId, long index) {
    synchronized (moving) {
      moving.remove(noteId, index);
      return !moving.containsKey(noteId);
    }
  }

  /**
   * Call this when messages from that server to browsers of this server were lost. Does not block.
   */
  void lost(String server) {
    for (View view : views.lookingOn(server)) {
      view.noteId().ifPresent(id -> soon(id, () -> view.reopen(id)));
    }
  }

  /**
   * Opens notes of other servers again. Their owners closed the remote browsers when this server's
   * previous session ended, even if the interruption was short. Does not block.
   */
  @Override
  public void onSessionOpened(String session) {
    lastSession = session;
    renewals.wake();
  }

  /** The views that a previous session has opened. */
  private Stream<View> outdated() {
    String last = lastSession;
    return session.get().orElse(last).equals(last) ? views.before(last).stream() : Stream.empty();
  }

  private Set<String> notesToRenew() {
    return outdated().flatMap(view -> view.noteId().stream()).collect(Collectors.toSet());
  }

  private boolean renew(String noteId) {
    outdated()
        .filter(view -> view.noteId().filter(noteId::equals).isPresent())
        .filter(view -> ready(noteId) && !view.reopen(noteId))
        // The user has logged out, and opens the note again after the next login.
        .forEach(view -> view.leaves(noteId));
    return !notesToRenew().contains(noteId);
  }

  /** Opens all notes again, because browsers may show edits that were not saved. Does not block. */
  void doubtful() {
    for (View view : views.all()) {
      view.noteId().ifPresent(id -> soon(id, () -> view.reopen(id)));
    }
    for (String noteId : owners.owned()) {
      for (LocalBrowser browser : notes.viewers(noteId)) {
        soon(noteId, () -> reopenHere(browser, noteId));
      }
    }
  }

  private void soon(String noteId, Runnable opening) {
    String key = noteId + " #" + opened.incrementAndGet();
    openings.put(key, opening);
    pages.wake(key);
  }

  /** Fails without a majority, which the check of a login needs. */
  private boolean open(String key) {
    Optional.ofNullable(openings.get(key)).ifPresent(Runnable::run);
    openings.remove(key);
    return true;
  }

  private boolean reopen(String noteId) {
    long index = index(noteId);
    boolean shown = attempt(noteId, index);
    if (shown && !ended(noteId, index)) {
      moves.wake(noteId);
    }
    return shown;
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
    for (LocalBrowser browser : here) {
      try {
        reopenHere(browser, noteId);
      } catch (RuntimeException | Error e) {
        soon(noteId, () -> reopenHere(browser, noteId));
      }
    }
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

  @Override
  public void close() {
    moves.close();
    renewals.close();
    pages.close();
  }
}

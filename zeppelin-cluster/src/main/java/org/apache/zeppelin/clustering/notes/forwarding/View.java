// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.notes.forwarding;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.apache.zeppelin.clustering.notes.LocalBrowser;

/**
 * What one browser of this server shows from other servers: its note, and its visits to these
 * servers. Any thread may call.
 */
final class View {

  /** How many previous visits can still deliver errors to the browser's user. */
  private static final int MOST_PREVIOUS = 16;

  private final LocalBrowser browser;
  private final Views views;
  private final Object delivery = new Object();
  private final List<Visit> visits = new ArrayList<>();
  private final Deque<Visit> previous = new ArrayDeque<>();

  /** The visit in which the browser shows its note; null if it shows no note of another server. */
  private Visit present;

  private String noteId;

  View(LocalBrowser browser, Views views) {
    this.browser = browser;
    this.views = views;
  }

  synchronized Optional<String> noteId() {
    return Optional.ofNullable(noteId);
  }

  synchronized Optional<Visit> present() {
    return Optional.ofNullable(present);
  }

  synchronized Optional<String> server() {
    return Optional.ofNullable(present).map(Visit::server);
  }

  /**
   * True if the browser shows a note of another server, but its remote browser there was closed
   * with another session of this server.
   */
  synchronized boolean isBefore(String session) {
    return present != null && !present.session().equals(session);
  }

  /**
   * Returns the visit to which a message for that server belongs. Begins a visit if there is none.
   *
   * @param session this server's session
   * @param opened note that the browser opens with the message; null if it opens none
   */
  synchronized Visit visit(String server, String session, String opened) {
    boolean staysAt = opened == null || opened.equals(noteId);
    if (present != null && present.isAt(server, session) && staysAt) {
      return present;
    }
    for (Visit visit : visits) {
      if (visit.isAt(server, session) && (opened == null || opened.equals(visit.noteId()))) {
        return visit;
      }
    }
    Visit visit = views.begin(this, server, session, opened);
    visits.add(visit);
    return visit;
  }

  /**
   * Records that the browser shows the note in this visit, and ends earlier visits.
   *
   * @return false if this visit has ended, because the browser has opened another note since
   */
  boolean looksAt(String newNoteId, Visit visit) {
    synchronized (this) {
      if (!visits.contains(visit)) {
        return false;
      }
      noteId = newNoteId;
      if (visit == present) {
        return true;
      }
      present = visit;
      end(other -> other.number() < visit.number());
    }
    browser.lookAway();
    return true;
  }

  /**
   * Opens the note again, unless the browser has left it or is about to leave it.
   *
   * @return false if the user is not logged in any more, so that the note cannot be opened
   */
  boolean reopen(String lookedAt) {
    return !staysAt(lookedAt) || browser.reopen(lookedAt);
  }

  synchronized boolean staysAt(String lookedAt) {
    return lookedAt.equals(noteId) && visits.stream().noneMatch(this::opensAnother);
  }

  /** True if the browser is about to leave its present note with this visit. */
  private boolean opensAnother(Visit visit) {
    return visit != present && visit.noteId() != null && !visit.noteId().equals(noteId);
  }

  /** Call this when the browser could not open a note. It keeps the note that it shows. */
  synchronized void failed(String otherNoteId) {
    end(visit -> visit != present && otherNoteId.equals(visit.noteId()));
  }

  /**
   * Call this when the user was denied access to a note that the browser was opening, or showed, in
   * this visit.
   */
  synchronized void refused(String refusedNoteId, Visit visit) {
    if (refusedNoteId.equals(noteId)) {
      leaves(refusedNoteId);
    } else if (visit != present) {
      end(visit::equals);
    }
  }

  /**
   * Call this when the browser cannot show the note any more. Another note that it is opening at
   * the same time is still shown.
   */
  synchronized void leaves(String leftNoteId) {
    if (leftNoteId.equals(noteId)) {
      end(visit -> !opensAnother(visit));
      noteId = null;
      present = null;
    }
  }

  /**
   * Call this when the note was removed. The visit lasts until the browser opens another note,
   * because the owner's Zeppelin tells other users only then that the browser has left.
   */
  synchronized void removed(String removedNoteId) {
    if (removedNoteId.equals(noteId)) {
      noteId = null;
      present = null;
    }
  }

  /** Records that the browser shows no note of another server, and ends all visits. */
  synchronized void looksHere() {
    noteId = null;
    present = null;
    end(visit -> true);
  }

  private void end(Predicate<Visit> which) {
    for (Visit visit : List.copyOf(visits)) {
      if (which.test(visit)) {
        visits.remove(visit);
        previous.add(visit);
        views.ended(visit);
      }
    }
    while (previous.size() > MOST_PREVIOUS) {
      views.forget(previous.remove());
    }
  }

  /** Call this when the browser has disconnected. */
  synchronized void close() {
    looksHere();
    previous.forEach(views::forget);
  }

  /**
   * Sends the browser the messages of a call from another server, unless the call was received
   * before.
   *
   * @param life id of the queue that numbers the calls
   */
  void take(Visit visit, String life, long sequence, List<String> texts) {
    synchronized (delivery) {
      if (visit.isNew(life, sequence)) {
        texts.stream().filter(text -> concerns(visit, text)).forEach(browser::send);
      }
    }
  }

  /** Returns false if the message is late, because the browser shows another note. */
  private boolean concerns(Visit visit, String text) {
    // The first message about a note may arrive before the answer to the request that opens it.
    return isSettled(visit) || browser.isForUser(text) || looksAt(visit.noteId(), visit);
  }

  private synchronized boolean isSettled(Visit visit) {
    return visit == present || visit.noteId() == null && visits.contains(visit);
  }

  synchronized boolean isUnderWay(Visit visit) {
    return visits.contains(visit);
  }
}

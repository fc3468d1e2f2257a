// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.notes.forwarding;

import java.util.OptionalLong;

/**
 * A browser's use of one other server. It begins with the first message for that server, and ends
 * when the browser shows a note elsewhere. The other server has one remote browser for each visit.
 * The number of a visit is never used again, so a late message cannot affect a later visit.
 * Immutable, except for the records of received calls and of attempts to move the note.
 */
final class Visit {

  private final long number;
  private final View view;
  private final String server;
  private final String session;
  private final String noteId;

  private final ReceivedCalls received = new ReceivedCalls();
  private OptionalLong lastMoveMillis = OptionalLong.empty();

  /**
   * @param session this server's session; the remote browser is closed when it ends
   * @param noteId note that the browser opens with the first message; null if it opens none
   */
  Visit(long number, View view, String server, String session, String noteId) {
    this.number = number;
    this.view = view;
    this.server = server;
    this.session = session;
    this.noteId = noteId;
  }

  long number() {
    return number;
  }

  View view() {
    return view;
  }

  String server() {
    return server;
  }

  String session() {
    return session;
  }

  /** Null if the visit did not begin with opening a note. */
  String noteId() {
    return noteId;
  }

  /** False once the browser shows a note elsewhere, or has disconnected. */
  boolean isUnderWay() {
    return view.isUnderWay(this);
  }

  /** True at most once in each period. The first period begins with the first call. */
  synchronized boolean isMoveDue(long nowMillis, long periodMillis) {
    boolean due = nowMillis - lastMoveMillis.orElse(nowMillis) >= periodMillis;
    if (due || lastMoveMillis.isEmpty()) {
      lastMoveMillis = OptionalLong.of(nowMillis);
    }
    return due;
  }

  boolean isAt(String otherServer, String otherSession) {
    return server.equals(otherServer) && session.equals(otherSession);
  }

  /**
   * True if a call with messages is received for the first time. Only the view calls this, with one
   * thread at a time.
   *
   * @param life id of the queue that numbers the calls
   */
  boolean isNew(String life, long sequence) {
    return received.isNew(life, sequence);
  }
}

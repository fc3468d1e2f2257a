// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.web;

import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Optional;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.wire.ClientSessionEntry;
import org.apache.zeppelin.clustering.metadata.wire.ProcessEntry;
import org.apache.zeppelin.clustering.metadata.wire.ProcessState;

/**
 * A client session in the JSON format of Zeppelin's {@code SessionInfo}. Null fields are omitted.
 * Immutable.
 */
final class SessionJson {

  private static final String READY = "READY";
  private static final String RUNNING = "RUNNING";
  private static final String STOPPED = "STOPPED";
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss").withZone(ZoneId.systemDefault());

  final String sessionId;
  final String noteId;
  final String interpreter;
  final String state;
  final String weburl;
  final String startTime;

  /** A session that was just created. */
  SessionJson(String sessionId, ClientSessionEntry session) {
    this(sessionId, session, null, null, null);
  }

  private SessionJson(
      String sessionId, ClientSessionEntry session, String state, String weburl, String startTime) {
    this.sessionId = sessionId;
    this.noteId = session.getNoteId();
    this.interpreter = session.getInterpreter();
    this.state = state;
    this.weburl = weburl;
    this.startTime = startTime;
  }

  /** Derives the session's state from its interpreter process. */
  static SessionJson of(String sessionId, ClientSessionEntry session, MetadataView view) {
    Optional<ProcessEntry> process =
        view.value(Schema.PROCESSES, sessionId)
            .filter(entry -> entry.getState() == ProcessState.RUNNING);
    if (process.isEmpty()) {
      // While a process starts, the session is READY, even if an earlier process has run.
      boolean starting = view.has(Schema.PROCESSES, sessionId);
      String state = session.isRan() && !starting ? STOPPED : READY;
      return new SessionJson(sessionId, session, state, null, null);
    }
    return new SessionJson(
        sessionId,
        session,
        RUNNING,
        process.get().getWebUrl(),
        TIME.format(Instant.ofEpochMilli(process.get().getStartTimeMillis())));
  }

  boolean runs() {
    return RUNNING.equals(state);
  }

  boolean stopped() {
    return STOPPED.equals(state);
  }
}

// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.web;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.metadata.Blocking;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.wire.ClientSessionEntry;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.ResultCode;

/** Reads and writes the metadata entries of client sessions. Thread safe; methods block. */
public final class SessionEntries {

  private final Metadata metadata;

  SessionEntries(Metadata metadata) {
    this.metadata = metadata;
  }

  /** Returns the id of the session whose statements run in the note. */
  public static Optional<String> ofNote(String noteId, MetadataView view) {
    return view.rows(Schema.CLIENT_SESSIONS).stream()
        .filter(entry -> entry.value().getNoteId().equals(noteId))
        .map(Row::id)
        .findFirst();
  }

  /** Returns whether there is such a session, and its process has ended. */
  public static boolean hasStopped(String id, MetadataView view) {
    return view.row(Schema.CLIENT_SESSIONS, id)
        .filter(entry -> SessionJson.of(id, entry.value(), view).stopped())
        .isPresent();
  }

  /** Returns the metadata that this server has applied, at least as new as its latest read. */
  MetadataView view() {
    return metadata.local();
  }

  Optional<Row<ClientSessionEntry>> get(String id) {
    return Blocking.await(metadata.row(Schema.CLIENT_SESSIONS, id));
  }

  /**
   * @param interpreter empty for the sessions of all interpreters
   */
  List<Row<ClientSessionEntry>> list(String interpreter) {
    return Blocking.await(metadata.rows(Schema.CLIENT_SESSIONS)).stream()
        .filter(
            entry -> interpreter.isEmpty() || entry.value().getInterpreter().equals(interpreter))
        .collect(Collectors.toList());
  }

  /** Returns false if the id is taken. */
  boolean create(String id, ClientSessionEntry value) {
    return write(id, 0, value);
  }

  /**
   * Returns the state of the session. Records that its process has run, unless the entry has
   * changed meanwhile.
   */
  SessionJson json(Row<ClientSessionEntry> session, MetadataView now) {
    SessionJson json = SessionJson.of(session.id(), session.value(), now);
    if (json.runs() && !session.value().isRan()) {
      write(session.id(), session.version(), session.value().deepCopy().setRan(true));
    }
    return json;
  }

  /** Returns false if the note of the session was removed. */
  boolean hasNote(Row<ClientSessionEntry> session) {
    return view().hasNote(session.value().getNoteId());
  }

  void remove(Row<ClientSessionEntry> session) {
    Blocking.await(metadata.commit(List.of(Schema.CLIENT_SESSIONS.remove(session.id()))));
  }

  private boolean write(String id, long version, ClientSessionEntry value) {
    Command write = Schema.CLIENT_SESSIONS.set(id, version, value);
    return Blocking.await(metadata.commit(List.of(write))).getCode() == ResultCode.OK;
  }
}

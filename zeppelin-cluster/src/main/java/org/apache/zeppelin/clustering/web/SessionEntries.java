// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.web;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.metadata.Blocking;
import org.apache.zeppelin.clustering.metadata.EntryCommands;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.state.Keys;
import org.apache.zeppelin.clustering.metadata.wire.ClientSessionEntry;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.Entry;
import org.apache.zeppelin.clustering.metadata.wire.EntryValue;
import org.apache.zeppelin.clustering.metadata.wire.ResultCode;

/** Reads and writes the metadata entries of client sessions. Thread safe; methods block. */
public final class SessionEntries {

  private final Metadata metadata;

  SessionEntries(Metadata metadata) {
    this.metadata = metadata;
  }

  /** Returns the id of the session whose statements run in the note. */
  public static Optional<String> ofNote(String noteId, MetadataView view) {
    return view.list(Keys.CLIENT_SESSION_PREFIX).stream()
        .filter(entry -> value(entry).getNoteId().equals(noteId))
        .map(SessionEntries::id)
        .findFirst();
  }

  /** Returns whether there is such a session, and its process has ended. */
  public static boolean hasStopped(String id, MetadataView view) {
    return view.get(Keys.clientSession(id))
        .filter(entry -> SessionJson.of(id, value(entry), view).stopped())
        .isPresent();
  }

  static String id(Entry entry) {
    return entry.getKey().substring(Keys.CLIENT_SESSION_PREFIX.length());
  }

  static ClientSessionEntry value(Entry entry) {
    return entry.getValue().getClientSession();
  }

  /** Returns the metadata that this server has applied, at least as new as its latest read. */
  MetadataView view() {
    return metadata.local();
  }

  Optional<Entry> get(String id) {
    return Blocking.await(metadata.get(Keys.clientSession(id)));
  }

  /**
   * @param interpreter empty for the sessions of all interpreters
   */
  List<Entry> list(String interpreter) {
    return Blocking.await(metadata.list(Keys.CLIENT_SESSION_PREFIX)).stream()
        .filter(entry -> interpreter.isEmpty() || value(entry).getInterpreter().equals(interpreter))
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
  SessionJson json(Entry session, MetadataView now) {
    SessionJson json = SessionJson.of(id(session), value(session), now);
    if (json.runs() && !value(session).isRan()) {
      write(id(session), session.getVersion(), value(session).deepCopy().setRan(true));
    }
    return json;
  }

  /**
   * Returns false if the note of the session was removed. With a shared storage, its permissions
   * stay for a while.
   */
  boolean hasNote(Entry session) {
    MetadataView view = view();
    String noteId = value(session).getNoteId();
    return view.version(Keys.permission(noteId)) > 0
        && (view.version(Keys.STORAGE_LISTED) == 0 || view.notes().path(noteId).isPresent());
  }

  void remove(Entry session) {
    Blocking.await(metadata.commit(List.of(EntryCommands.remove(session.getKey()))));
  }

  private boolean write(String id, long version, ClientSessionEntry value) {
    Command write =
        EntryCommands.set(Keys.clientSession(id), version, EntryValue.clientSession(value));
    return Blocking.await(metadata.commit(List.of(write))).getCode() == ResultCode.OK;
  }
}

// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.release;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.socket.ConnectionManager;
import org.apache.zeppelin.socket.NotebookSocket;

/**
 * Lists the websocket connections that show a note. It reads Zeppelin's own table. Zeppelin only
 * offers a search for the note of one connection. That search compares all connections of all
 * notes, under the lock that is needed for each message to a browser.
 */
@TouchesZeppelin("know who looks at a note")
public final class NoteConnections {

  static final NamedMember TABLE =
      NamedMember.field(
          "know who looks at a note",
          "org.apache.zeppelin.socket.ConnectionManager",
          "noteSocketMap");

  private NoteConnections() {}

  /** The connections that show the note. */
  public static List<NotebookSocket> of(ConnectionManager connections, String noteId) {
    Map<String, Collection<NotebookSocket>> table = table(connections);
    synchronized (table) {
      return new ArrayList<>(table.getOrDefault(noteId, List.of()));
    }
  }

  /** All connections that show a note, each with the note's id. */
  public static Map<NotebookSocket, String> all(ConnectionManager connections) {
    Map<NotebookSocket, String> all = new HashMap<>();
    Map<String, Collection<NotebookSocket>> table = table(connections);
    synchronized (table) {
      table.forEach((noteId, sockets) -> sockets.forEach(socket -> all.put(socket, noteId)));
    }
    return all;
  }

  /**
   * Ends the connection's view of the note.
   *
   * @return false if it does not show this note, or no longer
   */
  public static boolean end(ConnectionManager connections, String noteId, NotebookSocket socket) {
    synchronized (table(connections)) {
      boolean shows = of(connections, noteId).contains(socket);
      if (shows) {
        connections.removeConnectionFromAllNote(socket);
      }
      return shows;
    }
  }

  @SuppressWarnings("unchecked") // A list in 0.10, a set later.
  private static Map<String, Collection<NotebookSocket>> table(ConnectionManager connections) {
    return (Map<String, Collection<NotebookSocket>>) TABLE.read(connections);
  }
}

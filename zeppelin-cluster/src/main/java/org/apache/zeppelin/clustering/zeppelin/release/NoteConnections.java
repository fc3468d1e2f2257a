// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.release;

import com.google.common.base.Throwables;
import java.lang.reflect.InvocationTargetException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.common.Message;
import org.apache.zeppelin.socket.ConnectionManager;
import org.apache.zeppelin.socket.NotebookSocket;

/**
 * Lists the websocket connections that show a note. It reads Zeppelin's own table. Zeppelin only
 * offers a search for the note of one connection. That search compares all connections of all
 * notes, under the lock that is needed for each message to a browser.
 */
@TouchesZeppelin("know who looks at a note")
public final class NoteConnections {

  private static final String TO_SEND = "serialize a message once for all pages of a note";
  private static final String MANAGER = "org.apache.zeppelin.socket.ConnectionManager";
  private static final String MESSAGE = "org.apache.zeppelin.common.Message";
  private static final String STRING = "java.lang.String";

  static final NamedMember TABLE =
      NamedMember.field("know who looks at a note", MANAGER, "noteSocketMap");
  static final NamedMember SERIALIZE =
      new NamedMember(TO_SEND, MANAGER, "serializeMessage", MESSAGE);
  static final NamedMember TO_WATCHERS =
      new NamedMember(TO_SEND, MANAGER, "broadcastToWatchers", STRING, STRING, MESSAGE);

  private NoteConnections() {}

  /** The text that Zeppelin would send to a connection. */
  public static String text(ConnectionManager connections, Message message) {
    return (String) call(SERIALIZE, connections, message);
  }

  /** Sends a message about a note to the connections that watch all notes. */
  public static void tellWatchers(ConnectionManager connections, String noteId, Message message) {
    call(TO_WATCHERS, connections, noteId, "", message);
  }

  private static Object call(NamedMember method, Object target, Object... arguments) {
    try {
      return method.call(target, arguments);
    } catch (InvocationTargetException e) {
      Throwables.throwIfUnchecked(e.getCause());
      throw new IllegalStateException(e.getCause());
    }
  }

  /** The connections that show the note. */
  public static List<NotebookSocket> of(ConnectionManager connections, String noteId) {
    Map<String, Collection<NotebookSocket>> table = table(connections);
    synchronized (table) {
      return new ArrayList<>(table.getOrDefault(noteId, List.of()));
    }
  }

  /** Passes the connections that show the note to a short action, during which they stay. */
  public static void use(
      ConnectionManager connections, String noteId, Consumer<List<NotebookSocket>> action) {
    synchronized (table(connections)) {
      action.accept(of(connections, noteId));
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

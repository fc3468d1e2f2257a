// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.browsers;

import java.util.EnumSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.zeppelin.release.NoteConnections;
import org.apache.zeppelin.common.Message;
import org.apache.zeppelin.common.Message.OP;
import org.apache.zeppelin.interpreter.ManagedInterpreterGroup;
import org.apache.zeppelin.notebook.Note;
import org.apache.zeppelin.notebook.Paragraph;
import org.apache.zeppelin.socket.ConnectionManager;
import org.apache.zeppelin.socket.NotebookServer;
import org.apache.zeppelin.socket.NotebookSocket;

/** Sends what a process reports about a personalised note only to the users whom it concerns. */
@TouchesZeppelin("send a user's output only to the pages of that user")
public final class PersonalPages {

  private static final Set<OP> VARIABLES =
      EnumSet.of(OP.ANGULAR_OBJECT_UPDATE, OP.ANGULAR_OBJECT_REMOVE);

  /** By name, because not all releases have them. */
  private static final Set<String> APPLICATIONS =
      Set.of("APP_APPEND_OUTPUT", "APP_UPDATE_OUTPUT", "APP_LOAD", "APP_STATUS_CHANGE");

  private PersonalPages() {}

  /** Sends the message to the pages on which the user views the note. */
  public static void send(NotebookServer server, String noteId, String user, Message message) {
    send(server, noteId, page -> Objects.equals(page.getUser(), user), message);
  }

  private static void send(
      NotebookServer server, String noteId, Predicate<NotebookSocket> pages, Message message) {
    ConnectionManager connections = server.getConnectionManager();
    NoteConnections.of(connections, noteId).stream()
        .filter(pages)
        .forEach(page -> connections.unicast(message, page));
  }

  /** True if Zeppelin would send all pages a message that {@link #narrow} must send instead. */
  public static boolean concerns(Message message) {
    return VARIABLES.contains(message.op) || APPLICATIONS.contains(String.valueOf(message.op));
  }

  /**
   * A variable goes to the users of its interpreter group, who also get it when they open the note.
   * An application runs in the process of its paragraph's last user.
   *
   * @param except the page that has caused the message; null for none
   */
  public static void narrow(NotebookServer server, Note note, Message message, Object except) {
    String noteId = note.getId();
    if (APPLICATIONS.contains(String.valueOf(message.op))) {
      Optional.ofNullable(note.getParagraph((String) message.get("paragraphId")))
          .map(Paragraph::getUser)
          .ifPresent(user -> send(server, noteId, user, message));
      return;
    }
    ManagedInterpreterGroup group =
        server
            .getNotebook()
            .getInterpreterSettingManager()
            .getInterpreterGroupById((String) message.get("interpreterGroupId"));
    // Without its group, a variable can only be removed, and that message has no value.
    Predicate<NotebookSocket> uses =
        page -> group == null ? message.op == OP.ANGULAR_OBJECT_REMOVE : uses(page, noteId, group);
    send(server, noteId, uses.and(page -> !page.equals(except)), message);
  }

  private static boolean uses(NotebookSocket page, String noteId, ManagedInterpreterGroup group) {
    return Optional.ofNullable(
            group.getInterpreterSetting().getInterpreterGroup(page.getUser(), noteId))
        .filter(own -> own.getId().equals(group.getId()))
        .isPresent();
  }
}

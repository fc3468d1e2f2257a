// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.hooks;

import java.util.Map;
import java.util.Objects;
import net.bytebuddy.asm.Advice;
import org.apache.zeppelin.interpreter.InterpreterGroup;
import org.apache.zeppelin.notebook.Note;
import org.apache.zeppelin.notebook.Paragraph;
import org.apache.zeppelin.socket.ConnectionManager;
import org.apache.zeppelin.socket.NotebookServer;
import org.apache.zeppelin.socket.NotebookSocket;

/**
 * Advice for {@code NotebookServer}, {@code ConnectionManager} and {@code NotebookSocket}: the
 * connections of browsers.
 */
final class SocketHooks {

  private SocketHooks() {}

  static final class Message {
    @Advice.OnMethodEnter(skipOn = Advice.OnDefaultValue.class)
    static String enter(
        @Advice.This NotebookServer server,
        @Advice.Argument(0) NotebookSocket socket,
        @Advice.Argument(value = 1, readOnly = false) String text) {
      Cluster cluster = ClusterHooks.cluster();
      String handled = cluster == null ? "" : cluster.message(server, socket, text);
      if (cluster != null && handled != null) {
        text = handled;
      }
      return handled;
    }

    @Advice.OnMethodExit(onThrowable = Throwable.class)
    static void exit(@Advice.Enter String handled, @Advice.Argument(0) NotebookSocket socket) {
      Cluster cluster = ClusterHooks.cluster();
      if (cluster != null && handled != null) {
        cluster.messageHandled(socket, handled);
      }
    }
  }

  /** Zeppelin reports errors and refusals only to the browser, on the thread of its message. */
  static final class Answer {
    @Advice.OnMethodEnter(skipOn = Advice.OnNonDefaultValue.class)
    static String enter(
        @Advice.FieldValue("gson") Object gson,
        @Advice.Argument(0) org.apache.zeppelin.common.Message message) {
      Cluster cluster = ClusterHooks.cluster();
      if (cluster != null) {
        cluster.answers(message);
      }
      return cluster != null && message.get("note") != null
          ? cluster.notes().json(gson, message)
          : null;
    }

    @Advice.OnMethodExit
    static void exit(@Advice.Enter String json, @Advice.Return(readOnly = false) String result) {
      if (json != null) {
        result = json;
      }
    }
  }

  /** Serializes a note or a paragraph with less memory and work, as {@link Answer} does. */
  static final class Broadcast {
    @Advice.OnMethodEnter(skipOn = Advice.OnNonDefaultValue.class)
    static String enter(
        @Advice.FieldValue("gson") Object gson,
        @Advice.Argument(0) org.apache.zeppelin.common.Message message) {
      Cluster cluster = ClusterHooks.cluster();
      return cluster != null && (message.get("note") != null || message.get("paragraph") != null)
          ? cluster.notes().json(gson, message)
          : null;
    }

    @Advice.OnMethodExit
    static void exit(@Advice.Enter String json, @Advice.Return(readOnly = false) String result) {
      if (json != null) {
        result = json;
      }
    }
  }

  /**
   * The runs of a former owner end after it has lost the note, often with an error. Its browsers
   * show the note of the next owner, where these runs go on.
   */
  static final class Changed {
    @Advice.OnMethodEnter(skipOn = Advice.OnNonDefaultValue.class)
    @SuppressWarnings("ReferenceEquality") // A user's copy is equal to the shared paragraph.
    static boolean enter(@Advice.Argument(0) Note note, @Advice.Argument(1) Paragraph paragraph) {
      Cluster cluster = ClusterHooks.cluster();
      if (cluster != null && note.isPersonalizedMode() && paragraph.getUser() != null) {
        // For a user's copy, Zeppelin sends a copy of it, with the text from the start of the run.
        Paragraph shared = note.getParagraph(paragraph.getId());
        Paragraph sent = paragraph.getUserParagraphMap().get(paragraph.getUser());
        if (shared != null
            && shared != paragraph
            && sent != null
            && !Objects.equals(sent.getText(), paragraph.getText())) {
          sent.setText(paragraph.getText());
        }
      }
      // A server that claims the note again marks its former copy as removed.
      return cluster != null && (note.isRemoved() || !cluster.notes().keepsLoaded(note.getId()));
    }
  }

  static final class Broken {
    @Advice.OnMethodEnter(skipOn = Advice.OnNonDefaultValue.class)
    static boolean enter(
        @Advice.This NotebookSocket socket,
        @Advice.Argument(0) int code,
        @Advice.Argument(1) String reason) {
      Cluster cluster = ClusterHooks.cluster();
      if (cluster == null || !Thread.holdsLock(socket)) {
        return false;
      }
      cluster.brokenWhileSending(socket, code, reason);
      return true;
    }
  }

  static final class Held {
    @Advice.OnMethodEnter(skipOn = Advice.OnNonDefaultValue.class)
    static boolean enter(@Advice.This Object socket, @Advice.Argument(0) String text) {
      Cluster cluster = ClusterHooks.cluster();
      return cluster != null && cluster.holds(socket, text);
    }
  }

  /**
   * Zeppelin iterates over these maps while other threads change them. A user who removes a note
   * then gets an error, and the connection of a closed browser is never removed (0.10.0 to 0.12.1).
   */
  static final class Tables {
    @Advice.OnMethodExit
    static void exit(
        @Advice.FieldValue(value = "noteSocketMap", readOnly = false) Map<String, Object> notes,
        @Advice.FieldValue(value = "userSocketMap", readOnly = false) Map<String, Object> users) {
      notes = ConcurrentTable.withMetric("zeppelin_note_sockets", notes);
      users = ConcurrentTable.withMetric("zeppelin_user_sockets", users);
    }
  }

  /**
   * When a folder is removed, Zeppelin unsubscribes the browsers of all other notes. Their pages
   * then receive no output (0.10.0 to 0.12.1).
   */
  static final class Removed {
    @Advice.OnMethodEnter(skipOn = Advice.OnNonDefaultValue.class)
    static boolean enter(@Advice.Argument(0) String noteId) {
      Cluster cluster = ClusterHooks.cluster();
      return cluster != null && noteId != null && cluster.notes().isListed(noteId);
    }
  }

  static final class Disconnected {
    @Advice.OnMethodExit
    static void exit(@Advice.Argument(0) NotebookSocket socket) {
      Cluster cluster = ClusterHooks.cluster();
      if (cluster != null) {
        cluster.left(socket);
      }
    }
  }

  /** A message for the pages of a note, or of the job manager. */
  static final class ToPages {
    @Advice.OnMethodEnter(skipOn = Advice.OnNonDefaultValue.class)
    static boolean enter(
        @Advice.This ConnectionManager connections,
        @Advice.Argument(0) String noteId,
        @Advice.Argument(1) org.apache.zeppelin.common.Message message,
        @Advice.Argument(value = 2, optional = true) Object except) {
      Cluster cluster = ClusterHooks.cluster();
      return cluster != null && cluster.broadcast(connections, noteId, message, except);
    }
  }

  /** Zeppelin takes the group of the paragraph's last user. */
  static final class Bound {
    @Advice.OnMethodExit
    static void exit(
        @Advice.Argument(0) Note note, @Advice.Return(readOnly = false) InterpreterGroup group) {
      Cluster cluster = ClusterHooks.cluster();
      if (cluster != null && note.isPersonalizedMode()) {
        group = cluster.notes().groupOfSender(note, group);
      }
    }
  }

  static final class Progress {
    @Advice.OnMethodEnter(skipOn = Advice.OnNonDefaultValue.class)
    static boolean enter(@Advice.Argument(0) Object job, @Advice.Argument(1) int percent) {
      Cluster cluster = ClusterHooks.cluster();
      return cluster != null
          && job instanceof Paragraph
          && cluster.notes().narrowsProgress((Paragraph) job, percent);
    }
  }
}

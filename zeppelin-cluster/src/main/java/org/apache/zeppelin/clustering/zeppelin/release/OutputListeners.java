// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.release;

import java.lang.reflect.InvocationTargetException;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.interpreter.InterpreterResult;
import org.apache.zeppelin.interpreter.remote.RemoteInterpreterProcessListener;

/**
 * Has Zeppelin show the output of a running paragraph in the pages of its note. After 0.12.1, the
 * methods also take the user whose copy of a personalised note gets the output.
 */
@TouchesZeppelin(Adaptations.TO_SHOW)
public final class OutputListeners {

  private OutputListeners() {}

  /** Appends to a message, in a note that is not personalised. */
  public static void append(
      RemoteInterpreterProcessListener to, String noteId, String id, int index, String text) {
    if (Adaptations.APPEND_FOR_USER.exists()) {
      call(Adaptations.APPEND_FOR_USER, to, noteId, id, index, null, text);
    } else {
      call(Adaptations.APPEND, to, noteId, id, index, text);
    }
  }

  /** Replaces a message, in a note that is not personalised. */
  public static void update(
      RemoteInterpreterProcessListener to,
      String noteId,
      String id,
      int index,
      InterpreterResult.Type type,
      String text) {
    if (Adaptations.UPDATE_FOR_USER.exists()) {
      call(Adaptations.UPDATE_FOR_USER, to, noteId, id, index, null, type, text);
    } else {
      call(Adaptations.UPDATE, to, noteId, id, index, type, text);
    }
  }

  /**
   * Removes all messages.
   *
   * @param user null unless the note is personalised
   */
  public static void clear(
      RemoteInterpreterProcessListener to, String noteId, String id, String user) {
    if (Adaptations.CLEAR_FOR_USER.exists()) {
      call(Adaptations.CLEAR_FOR_USER, to, noteId, id, user);
    } else {
      call(Adaptations.CLEAR, to, noteId, id);
    }
  }

  private static void call(NamedMember method, Object listener, Object... arguments) {
    try {
      method.call(listener, arguments);
    } catch (InvocationTargetException e) {
      throw new IllegalStateException("The output cannot be shown: " + e.getCause(), e.getCause());
    }
  }
}

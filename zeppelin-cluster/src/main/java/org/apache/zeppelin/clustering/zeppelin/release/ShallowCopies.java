// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.release;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.common.Message;
import org.apache.zeppelin.notebook.Note;
import org.apache.zeppelin.notebook.Paragraph;

/** Copies with the same JSON as their original. Zeppelin's own copies leave out fields. */
@TouchesZeppelin("answer from the records of jobs")
public final class ShallowCopies {
  static final NamedMember PARAGRAPHS =
      NamedMember.field(
          "answer from the records of jobs", "org.apache.zeppelin.notebook.Note", "paragraphs");
  static final NamedMember INFO =
      NamedMember.field(
          "answer from the records of jobs", "org.apache.zeppelin.notebook.Note", "info");

  private ShallowCopies() {}

  /** Reads the status before the result, which is set in the opposite order. */
  public static Paragraph of(Paragraph paragraph) {
    Paragraph copy = new Paragraph(paragraph);
    copy(Paragraph.class, paragraph, copy);
    return copy;
  }

  /** Reads whether the note is running before it reads the paragraphs. */
  public static Note of(Note note, UnaryOperator<Paragraph> replacement) {
    Note copy = new Note();
    copy(Note.class, note, copy);
    synchronized (note.getInfo()) {
      INFO.write(copy, new HashMap<>(note.getInfo()));
    }
    List<Paragraph> paragraphs = new ArrayList<>();
    for (Object each : (List<?>) PARAGRAPHS.read(note)) {
      paragraphs.add(replacement.apply((Paragraph) each));
    }
    PARAGRAPHS.write(copy, new CopyOnWriteArrayList<>(paragraphs));
    return copy;
  }

  static Message of(Message message) {
    Message copy = new Message(message.op);
    copy(Message.class, message, copy);
    copy.data = new HashMap<>(message.data);
    return copy;
  }

  private static void copy(Class<?> type, Object from, Object to) {
    if (type.getSuperclass() != Object.class) {
      copy(type.getSuperclass(), from, to);
    }
    for (Field field : type.getDeclaredFields()) {
      try {
        if (!Modifier.isStatic(field.getModifiers())) {
          field.setAccessible(true);
          field.set(to, field.get(from));
        }
      } catch (IllegalAccessException e) {
        throw new IllegalStateException("Cannot copy " + field, e);
      }
    }
  }
}

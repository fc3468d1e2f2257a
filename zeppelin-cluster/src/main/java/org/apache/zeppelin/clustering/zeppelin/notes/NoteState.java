// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.notes;

import com.google.gson.ExclusionStrategy;
import com.google.gson.FieldAttributes;
import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import com.google.gson.JsonSerializer;
import java.util.ArrayList;
import java.util.Date;
import java.util.List;
import java.util.Set;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.zeppelin.release.PersonalCopies;
import org.apache.zeppelin.notebook.Note;
import org.apache.zeppelin.notebook.Paragraph;
import org.apache.zeppelin.scheduler.Job;

/**
 * Finds out whether a note in memory has changed. A state shares the texts and results with the
 * note, so its cost does not depend on their length.
 */
@TouchesZeppelin("find out whether a note has changed since its last save")
public final class NoteState {

  /** These change while a paragraph runs, which saves the note itself. */
  private static final Set<String> OF_RUN =
      Set.of("status", "dateStarted", "progress", "runtimeInfos");

  private static final Gson GSON =
      new GsonBuilder()
          .registerTypeHierarchyAdapter(
              Date.class,
              (JsonSerializer<Date>) (date, type, context) -> new JsonPrimitive(millis(date)))
          .setExclusionStrategies(new Ignored())
          .create();

  private NoteState() {}

  private static long millis(Date date) {
    return date.toInstant().toEpochMilli();
  }

  /** Two results are equal only if the note has the same content. */
  public static Object of(Note note) {
    try {
      // No run saves this status, and the next owner must report the paragraphs that have it.
      List<String> waiting = new ArrayList<>();
      for (int i = 0; i < note.getParagraphCount(); i++) {
        if (note.getParagraph(i).getStatus() == Job.Status.PENDING) {
          waiting.add(note.getParagraph(i).getId());
        }
      }
      return List.of(GSON.toJsonTree(note), waiting, GSON.toJsonTree(PersonalCopies.of(note)));
    } catch (RuntimeException e) {
      // Another thread has changed a map of the note. This state is equal to no other.
      return new Object();
    }
  }

  /** Zeppelin's own method needs the id of an interpreter group. */
  static boolean hasAngularVariables(Note note) {
    JsonObject groups = GSON.toJsonTree(note).getAsJsonObject().getAsJsonObject("angularObjects");
    return groups != null
        && groups.entrySet().stream()
            .anyMatch(group -> group.getValue().getAsJsonArray().size() > 0);
  }

  private static final class Ignored implements ExclusionStrategy {
    @Override
    public boolean shouldSkipField(FieldAttributes field) {
      Class<?> of = field.getDeclaringClass();
      // The tree has the path, and a save copies it to the note.
      return of == Note.class
          ? field.getName().equals("path")
          : (of == Paragraph.class || of == Job.class) && OF_RUN.contains(field.getName());
    }

    @Override
    public boolean shouldSkipClass(Class<?> type) {
      return false;
    }
  }
}

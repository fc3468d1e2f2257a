// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.browsers;

import com.google.gson.Gson;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.web.JsonDepth;
import org.apache.zeppelin.notebook.Note;
import org.apache.zeppelin.notebook.Paragraph;

/**
 * Keeps users who may run a note but not edit it from changing it through a run. A message that
 * runs paragraphs contains their text, title and configuration, and Zeppelin saves these. Such a
 * user can run only the saved text, with form values of his choice.
 */
@TouchesZeppelin("keep a user who may only run a note from editing it")
final class RunnersText {

  private static final Gson GSON = new Gson();

  private RunnersText() {}

  /**
   * Replaces texts, titles and configurations in the message by the saved ones.
   *
   * @param all true if the message contains a list of paragraphs, which is a JSON text inside the
   *     JSON
   * @return empty if a text differs from the saved text of its paragraph
   */
  static Optional<String> asSaved(String text, boolean all, Note note, String user) {
    try {
      JsonObject message = GSON.fromJson(text, JsonObject.class);
      JsonObject data = message.getAsJsonObject("data");
      boolean same =
          data != null && (all ? allAsSaved(data, note, user) : asSaved(data, note, user));
      return same ? Optional.of(message.toString()) : Optional.empty();
    } catch (JsonParseException
        | IllegalStateException
        | ClassCastException
        | UnsupportedOperationException e) {
      // An invalid message does not match the saved text.
      return Optional.empty();
    }
  }

  private static boolean allAsSaved(JsonObject data, Note note, String user) {
    JsonElement given = data.get("paragraphs");
    if (given == null || given.isJsonNull()) {
      // Without a list, Zeppelin runs the saved paragraphs.
      return true;
    }
    if (!JsonDepth.sane(given.getAsString())) {
      return false;
    }
    JsonArray paragraphs = GSON.fromJson(given.getAsString(), JsonArray.class);
    for (JsonElement paragraph : paragraphs) {
      if (!asSaved(paragraph.getAsJsonObject(), note, user)) {
        return false;
      }
    }
    data.addProperty("paragraphs", paragraphs.toString());
    return true;
  }

  private static boolean asSaved(JsonObject wanted, Note note, String user) {
    Paragraph saved = wanted.has("id") ? note.getParagraph(wanted.get("id").getAsString()) : null;
    if (saved == null) {
      // Zeppelin reports the missing paragraph.
      return true;
    }
    String code = Objects.toString(saved.getText(), "");
    // In a personalised note, his page shows his copy, which can be older.
    Paragraph shown =
        note.isPersonalizedMode() ? saved.getUserParagraphMap().getOrDefault(user, saved) : saved;
    if (Stream.of(code, Objects.toString(shown.getText(), ""))
        .map(RunnersText::lines)
        .noneMatch(lines(text(wanted))::equals)) {
      return false;
    }
    wanted.addProperty("paragraph", code);
    wanted.addProperty("title", saved.getTitle());
    wanted.add("config", GSON.toJsonTree(saved.getConfig()));
    return true;
  }

  /** Editors unify the ends of lines, and drop a byte order mark. */
  private static String lines(String text) {
    return text.replaceFirst("^\\uFEFF", "").replaceAll("\r\n?", "\n");
  }

  private static String text(JsonObject wanted) {
    JsonElement text = wanted.get("paragraph");
    return text == null || text.isJsonNull() ? "" : text.getAsString();
  }
}

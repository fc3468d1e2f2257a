// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.pages;

import com.google.common.base.Splitter;
import com.google.gson.Gson;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Predicate;
import org.apache.zeppelin.clustering.notes.saves.TextDigest;

/** Leaves the code and the results that a page already has out of a message with its note. */
final class KnownTexts {
  /** The same limit is in note.js. */
  private static final int LONG_TEXT = 128;

  private static final Gson GSON = new Gson();

  private KnownTexts() {}

  /**
   * @param digests of the texts that the page has, separated by spaces
   */
  static String leaveOut(String message, String digests) {
    Set<String> known = new HashSet<>(Splitter.on(' ').splitToList(digests));
    return leaveOut(GSON.fromJson(message, JsonElement.class), known::contains).toString();
  }

  /**
   * Leaves out the long texts of all results. A page that lacks one of them opens the note again.
   */
  static String withoutResults(String message) {
    JsonObject whole = GSON.fromJson(message, JsonObject.class);
    JsonObject note = whole.getAsJsonObject("data").getAsJsonObject("note");
    for (JsonElement paragraph : note.getAsJsonArray("paragraphs")) {
      JsonObject fields = paragraph.getAsJsonObject();
      if (fields.has("results")) {
        fields.add("results", leaveOut(fields.get("results"), digest -> true));
      }
    }
    return whole.toString();
  }

  private static JsonElement leaveOut(JsonElement value, Predicate<String> known) {
    if (value.isJsonObject()) {
      value.getAsJsonObject().entrySet().forEach(e -> e.setValue(leaveOut(e.getValue(), known)));
    } else if (value.isJsonArray()) {
      JsonArray shorter = new JsonArray();
      value.getAsJsonArray().forEach(item -> shorter.add(leaveOut(item, known)));
      return shorter;
    } else if (value.isJsonPrimitive() && value.getAsString().length() >= LONG_TEXT) {
      String digest = TextDigest.of(value.getAsString());
      if (known.test(digest)) {
        JsonObject reference = new JsonObject();
        reference.addProperty("clusterKnown", digest);
        return reference;
      }
    }
    return value;
  }
}

// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.pages;

import com.google.common.base.Splitter;
import com.google.gson.Gson;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.util.HashSet;
import java.util.Set;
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
    return leaveOut(GSON.fromJson(message, JsonElement.class), known).toString();
  }

  private static JsonElement leaveOut(JsonElement value, Set<String> known) {
    if (value.isJsonObject()) {
      value.getAsJsonObject().entrySet().forEach(e -> e.setValue(leaveOut(e.getValue(), known)));
    } else if (value.isJsonArray()) {
      JsonArray shorter = new JsonArray();
      value.getAsJsonArray().forEach(item -> shorter.add(leaveOut(item, known)));
      return shorter;
    } else if (value.isJsonPrimitive() && value.getAsString().length() >= LONG_TEXT) {
      String digest = TextDigest.of(value.getAsString());
      if (known.contains(digest)) {
        JsonObject reference = new JsonObject();
        reference.addProperty("clusterKnown", digest);
        return reference;
      }
    }
    return value;
  }
}

// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.util.regex.Pattern;

/**
 * Separates the output of a paragraph from the message that a cluster adds to the first result
 * after the end of a process. A result is the JSON with the fields {@code code} and {@code msg}.
 */
public final class ResultMessages {

  private static final Pattern AFRESH =
      Pattern.compile("Interpreter \\S+ has started afresh, without its earlier variables\\. .*");

  private ResultMessages() {}

  /** The messages that the paragraph itself has written. */
  public static JsonArray output(JsonObject result) {
    JsonArray output = new JsonArray();
    if (result.has("msg")) {
      output.addAll(result.getAsJsonArray("msg"));
    }
    if (!afresh(result).isEmpty()) {
      output.remove(output.size() - 1);
    }
    return output;
  }

  /** The added message; empty if there is none, or if the object is no result. */
  public static String afresh(JsonObject result) {
    JsonElement all = result.get("msg");
    if (!(all instanceof JsonArray) || all.getAsJsonArray().size() == 0) {
      return "";
    }
    JsonElement last =
        all.getAsJsonArray().get(all.getAsJsonArray().size() - 1).getAsJsonObject().get("data");
    return last != null && AFRESH.matcher(last.getAsString()).matches() ? last.getAsString() : "";
  }

  /** Removes the added message from the result of the paragraph, and returns the paragraph. */
  static JsonObject withOutputOnly(JsonObject paragraph) {
    JsonObject result = paragraph.getAsJsonObject("results");
    if (result != null && !afresh(result).isEmpty()) {
      result.add("msg", output(result));
    }
    return paragraph;
  }
}

// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import java.util.regex.Pattern;

/**
 * Separates the output of a paragraph from the messages that a cluster appends to an error: the
 * hint about machines, and then the reason for a new process. A result is the JSON with the fields
 * {@code code} and {@code msg}.
 */
public final class ResultMessages {

  private static final Pattern AFRESH =
      Pattern.compile("Interpreter \\S+ has started afresh, without its earlier variables\\. .*");
  private static final Pattern HINT = Pattern.compile("This paragraph ran on machine \\S+, but .*");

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
    if (!hint(result).isEmpty()) {
      output.remove(output.size() - 1);
    }
    return output;
  }

  /** True if the object is a result with a message of the cluster. */
  public static boolean hasAdded(JsonObject result) {
    return !afresh(result).isEmpty() || !hint(result).isEmpty();
  }

  /** The reason for a new process; empty if there is none, or if the object is no error. */
  public static String afresh(JsonObject result) {
    return fromEnd(result, 1, AFRESH);
  }

  /** The hint that files may be on another machine; empty unless the result is an error with it. */
  static String hint(JsonObject result) {
    return fromEnd(result, afresh(result).isEmpty() ? 1 : 2, HINT);
  }

  private static String fromEnd(JsonObject result, int position, Pattern pattern) {
    JsonElement all = result.get("msg");
    if (!new JsonPrimitive("ERROR").equals(result.get("code"))
        || !(all instanceof JsonArray)
        || all.getAsJsonArray().size() < position) {
      return "";
    }
    JsonArray messages = all.getAsJsonArray();
    JsonElement data = messages.get(messages.size() - position).getAsJsonObject().get("data");
    return data != null && pattern.matcher(data.getAsString()).matches() ? data.getAsString() : "";
  }

  /** Removes the added messages from the result of the paragraph, and returns the paragraph. */
  static JsonObject withOutputOnly(JsonObject paragraph) {
    JsonObject result = paragraph.getAsJsonObject("results");
    if (result != null && hasAdded(result)) {
      result.add("msg", output(result));
    }
    return paragraph;
  }
}

// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.transcript;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.util.List;

/** Creates JSON for requests and messages. */
final class Json {

  private static final Gson GSON =
      new GsonBuilder().disableHtmlEscaping().serializeNulls().create();

  private Json() {}

  /**
   * @param keysAndValues keys and values in turn
   */
  static JsonObject object(Object... keysAndValues) {
    JsonObject object = new JsonObject();
    for (int i = 0; i < keysAndValues.length; i += 2) {
      object.add((String) keysAndValues[i], GSON.toJsonTree(keysAndValues[i + 1]));
    }
    return object;
  }

  /** A field as text; empty if the element is null or no object, or lacks a simple value there. */
  static String field(JsonElement object, String key) {
    JsonElement value = object instanceof JsonObject ? object.getAsJsonObject().get(key) : null;
    return value != null && value.isJsonPrimitive() ? value.getAsString() : "";
  }

  static String text(Object value) {
    return value instanceof String ? (String) value : GSON.toJson(value);
  }

  /**
   * The request for a new note. Zeppelin reads the path from {@code name} up to 0.11, and from
   * {@code notePath} since 0.12.
   */
  static JsonObject note(String path) {
    return object("name", path, "notePath", path);
  }

  /** The request for a new note with paragraphs. */
  static JsonObject note(String path, String... texts) {
    JsonObject note = note(path);
    JsonObject[] paragraphs = new JsonObject[texts.length];
    for (int i = 0; i < texts.length; i++) {
      paragraphs[i] = object("title", "", "text", texts[i]);
    }
    note.add("paragraphs", GSON.toJsonTree(List.of(paragraphs)));
    return note;
  }
}

// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.runs;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.ByteArrayInputStream;
import java.io.InputStreamReader;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * Turns the JSON of a saved note into the version of a run. The saved note has its own form values,
 * the edits since the start, and results of other runs. Returns the same array if nothing differs.
 *
 * <p>The version has the id of the run, so a server that continues the run adds no second one. If
 * the heap has no room for a copy, a run that has succeeded without parameters keeps the saved
 * note, and any other keeps no version.
 */
final class RunVersion implements UnaryOperator<byte[]> {
  /** Writes as Zeppelin does, so that the version shares its unchanged chunks with the note. */
  private static final Gson GSON = new GsonBuilder().setPrettyPrinting().create();

  private static final List<String> RESULT =
      List.of("results", "errorMessage", "dateStarted", "dateFinished", "runtimeInfos");

  private final Map<String, Consumer<JsonObject>> changes = new LinkedHashMap<>();
  private Map<String, Object> noteValues = Map.of();

  /**
   * Adds the next paragraph of the run.
   *
   * @param text null if it has none
   * @param ownResult false if the run has not produced the saved result
   */
  void add(String paragraphId, String text, Map<String, Object> values, boolean ownResult) {
    changes.put(
        paragraphId,
        paragraph -> {
          if (text == null) {
            paragraph.remove("text");
          } else {
            paragraph.addProperty("text", text);
          }
          paragraph.getAsJsonObject("settings").add("params", GSON.toJsonTree(values));
          if (!ownResult) {
            RESULT.forEach(paragraph::remove);
            paragraph.addProperty("status", "READY");
          }
        });
  }

  void setNoteValues(Map<String, Object> values) {
    noteValues = values;
  }

  @Override
  public byte[] apply(byte[] text) {
    JsonObject saved =
        JsonParser.parseReader(new InputStreamReader(new ByteArrayInputStream(text), UTF_8))
            .getAsJsonObject();
    JsonObject version = saved.deepCopy();
    Map<String, JsonObject> byId = new HashMap<>();
    for (JsonElement each : version.getAsJsonArray("paragraphs")) {
      byId.put(each.getAsJsonObject().get("id").getAsString(), each.getAsJsonObject());
    }
    JsonArray paragraphs = new JsonArray();
    changes.forEach(
        (id, change) -> {
          if (byId.containsKey(id)) {
            change.accept(byId.get(id));
            paragraphs.add(byId.get(id));
          }
        });
    version.add("paragraphs", paragraphs);
    version.add("noteParams", GSON.toJsonTree(noteValues));
    return version.equals(saved) ? text : GSON.toJson(version).getBytes(UTF_8);
  }
}

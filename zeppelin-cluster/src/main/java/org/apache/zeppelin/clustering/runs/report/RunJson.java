// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.runs.report;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import java.time.Instant;
import java.util.Locale;
import org.apache.zeppelin.clustering.metadata.records.Run;

/** A run as the REST API and the webhook show it. Unknown values are missing. Pure functions. */
public final class RunJson {

  private RunJson() {}

  /**
   * @param servers false to leave out the addresses of servers
   */
  public static JsonObject of(Run run, boolean servers) {
    JsonObject json = new JsonObject();
    json.addProperty("id", run.id());
    json.addProperty("noteId", run.noteId());
    json.addProperty("outcome", word(run.outcome()));
    json.addProperty("trigger", word(run.trigger()));
    addText(json, "user", run.user());
    addTime(json, "due", run.dueMillis());
    addTime(json, "start", run.startMillis());
    addTime(json, "end", run.endMillis());
    json.addProperty("done", run.position());
    json.addProperty("paragraphs", run.count());
    json.addProperty("attempt", run.attempt());
    json.addProperty("continued", !run.continuedOn().isEmpty());
    addText(json, "failedParagraph", run.failedParagraph());
    addText(json, "error", run.error());
    addText(json, "warning", run.warning());
    addText(json, "parameterWarning", run.parameterWarning());
    addText(json, "version", run.version());
    if (servers) {
      addText(json, "server", run.server());
      JsonArray continued = new JsonArray();
      run.continuedOn().forEach(continued::add);
      json.add("continuedOn", continued);
    }
    return json;
  }

  /** The name of an outcome or trigger in JSON, metrics and settings. */
  public static String word(Enum<?> value) {
    return value.name().toLowerCase(Locale.ROOT);
  }

  /** Adds a time in the format of ISO-8601, unless it is 0. */
  public static void addTime(JsonObject json, String field, long millis) {
    if (millis != 0) {
      json.addProperty(field, Instant.ofEpochMilli(millis).toString());
    }
  }

  private static void addText(JsonObject json, String field, String text) {
    if (!text.isEmpty()) {
      json.addProperty(field, text);
    }
  }
}

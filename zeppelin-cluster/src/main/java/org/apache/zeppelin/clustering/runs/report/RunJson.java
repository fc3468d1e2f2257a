// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.runs.report;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import java.time.Instant;
import java.util.Comparator;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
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
    run.origin().ifPresent(origin -> json.addProperty("origin", word(origin)));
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

  /** As {@link #of}, with the parameters. Only for a reader of the note. */
  public static JsonObject forReader(Run run, boolean servers) {
    JsonObject json = of(run, servers);
    if (!run.parameters().isEmpty()) {
      JsonObject values = new JsonObject();
      run.parameters().forEach(values::addProperty);
      json.add("params", values);
    }
    if (run.lacksParameters()) {
      json.addProperty("paramsIncomplete", true);
    }
    return json;
  }

  /** Returns the run with an error that quotes no value of its parameters as a whole word. */
  static Run withoutValues(Run run) {
    String values =
        run.parameters().values().stream()
            .filter(value -> !value.isBlank())
            .sorted(Comparator.comparingInt(String::length).reversed())
            .map(RunJson::pattern)
            .collect(Collectors.joining("|"));
    String word = "(?<![\\p{L}\\p{N}])(?:" + values + ")(?![\\p{L}\\p{N}])";
    return values.isEmpty()
        ? run
        : run.toBuilder().error(run.error().replaceAll(word, Run.HIDDEN)).build();
  }

  /** The end of a long value is unknown, so the rest of the line counts as a part of it. */
  private static String pattern(String value) {
    return value.endsWith(Run.CUT) && value.length() > Run.CUT.length()
        ? Pattern.quote(value.substring(0, value.length() - Run.CUT.length())) + ".*"
        : Pattern.quote(value);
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

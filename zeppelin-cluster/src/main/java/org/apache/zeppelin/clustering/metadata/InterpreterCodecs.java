// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata;

import com.google.gson.Gson;
import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import org.apache.zeppelin.clustering.metadata.records.Application;

/** The released encodings of the records about interpreter processes. */
final class InterpreterCodecs {

  /** JSON, or an empty text until the application is submitted. */
  static final ValueCodec<Optional<Application>> APPLICATION =
      ValueCodec.text(
          text -> text.isEmpty() ? Optional.empty() : Optional.of(parse(text)),
          application -> application.map(InterpreterCodecs::json).orElse(""));

  private static final Gson GSON = new Gson();

  private InterpreterCodecs() {}

  private static Application parse(String text) {
    JsonObject json = GSON.fromJson(text, JsonObject.class);
    Set<String> tags = new LinkedHashSet<>();
    json.getAsJsonArray("tags").forEach(tag -> tags.add(tag.getAsString()));
    return new Application(
        json.get("id").getAsString(),
        tags,
        Application.State.valueOf(json.get("state").getAsString()),
        json.get("queue").getAsString(),
        json.get("diagnosis").getAsString(),
        json.get("link").getAsString(),
        json.get("pod").getAsBoolean());
  }

  private static String json(Application application) {
    JsonArray tags = new JsonArray();
    application.tags().forEach(tags::add);
    JsonObject json = new JsonObject();
    json.addProperty("id", application.id());
    json.add("tags", tags);
    json.addProperty("state", application.state().name());
    json.addProperty("queue", application.queue());
    json.addProperty("diagnosis", application.diagnosis());
    json.addProperty("link", application.link());
    json.addProperty("pod", application.isPod());
    return GSON.toJson(json);
  }
}

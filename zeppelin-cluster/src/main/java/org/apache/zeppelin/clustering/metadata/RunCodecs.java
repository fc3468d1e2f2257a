// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.apache.zeppelin.clustering.metadata.records.Run;
import org.apache.zeppelin.clustering.metadata.records.RunPlan;
import org.apache.zeppelin.clustering.metadata.records.RunState;

/**
 * Stores runs as JSON. Names and order of the members never change, and a null is left out. A
 * record can lack members.
 */
final class RunCodecs {
  private static final String CANCELLED = "cancelled";

  static final ValueCodec<Run> RUN =
      ValueCodec.text(text -> run(parse(text)), run -> json(run).toString());

  static final ValueCodec<RunPlan> PLAN =
      ValueCodec.text(text -> plan(parse(text)), plan -> json(plan).toString());

  static final ValueCodec<RunState> STATE =
      ValueCodec.texts(
          (text, flag) -> state(parse(text), flag.equals(CANCELLED)),
          state -> json(state).toString(),
          state -> state.cancelled ? CANCELLED : "");

  private RunCodecs() {}

  private static JsonObject json(Run run) {
    JsonObject json = new JsonObject();
    json.addProperty("id", run.id());
    json.addProperty("noteId", run.noteId());
    json.addProperty("user", run.user());
    json.addProperty("trigger", run.trigger().name());
    json.addProperty("dueMillis", run.dueMillis());
    json.addProperty("startMillis", run.startMillis());
    json.addProperty("endMillis", run.endMillis());
    json.addProperty("server", run.server());
    json.add("continuedOn", array(run.continuedOn()));
    json.addProperty("position", run.position());
    json.addProperty("count", run.count());
    json.addProperty("outcome", run.outcome().name());
    json.addProperty("failedParagraph", run.failedParagraph());
    json.addProperty("error", run.error());
    json.addProperty("attempt", run.attempt());
    json.addProperty("warning", run.warning().isEmpty() ? null : run.warning());
    json.addProperty("version", run.version().isEmpty() ? null : run.version());
    json.addProperty(
        "parameterWarning", run.parameterWarning().isEmpty() ? null : run.parameterWarning());
    json.add("parameters", run.parameters().isEmpty() ? null : textObject(run.parameters()));
    json.addProperty("origin", run.origin().map(Run.Trigger::name).orElse(null));
    json.add("readers", run.readers().isEmpty() ? null : array(run.readers()));
    json.add("jsonParameters", run.jsonParameters().isEmpty() ? null : array(run.jsonParameters()));
    json.addProperty("lacksParameters", run.lacksParameters() ? Boolean.TRUE : null);
    return withoutNulls(json);
  }

  private static JsonObject json(RunPlan plan) {
    JsonObject json = new JsonObject();
    json.add("paragraphs", array(plan.paragraphs()));
    // Unused, but part of the stored form.
    json.add("finished", new JsonArray());
    json.addProperty("goesOn", plan.goesOn());
    json.addProperty("restarts", plan.restarts());
    json.addProperty("setup", plan.setup());
    json.addProperty("timeoutMillis", plan.timeoutMillis().orElse(null));
    return withoutNulls(json);
  }

  private static JsonObject json(RunState state) {
    JsonObject json = new JsonObject();
    json.add("run", json(state.run));
    json.addProperty("driver", state.driver);
    json.add("roles", array(state.roles));
    json.addProperty("parameters", state.parameters);
    json.addProperty("isolation", state.isolation);
    json.addProperty("sent", state.sent);
    json.addProperty("started", state.started);
    json.addProperty("mark", state.mark);
    json.add("epochs", numberObject(state.epochs));
    json.add("managers", textObject(state.managers));
    json.add("hosts", textObject(state.hosts));
    json.add("parts", numberObject(state.parts));
    json.add("needed", textObject(state.needed));
    json.addProperty("restarts", state.restarts);
    json.addProperty("ageMillis", state.ageMillis);
    return withoutNulls(json);
  }

  private static Run run(JsonObject json) {
    return Run.builder(json.get("id").getAsString(), json.get("noteId").getAsString())
        .user(text(json, "user"))
        .trigger(Run.Trigger.valueOf(text(json, "trigger")))
        .dueMillis(number(json, "dueMillis"))
        .startMillis(number(json, "startMillis"))
        .endMillis(number(json, "endMillis"))
        .server(text(json, "server"))
        .continuedOn(list(json, "continuedOn"))
        .position((int) number(json, "position"))
        .count((int) number(json, "count"))
        .outcome(Run.Outcome.valueOf(text(json, "outcome")))
        .failedParagraph(text(json, "failedParagraph"))
        .error(text(json, "error"))
        .attempt((int) number(json, "attempt"))
        .warning(text(json, "warning"))
        .version(text(json, "version"))
        .parameterWarning(text(json, "parameterWarning"))
        .parameters(map(json, "parameters", JsonElement::getAsString))
        .origin(Optional.ofNullable(textOrNull(json, "origin")).map(Run.Trigger::valueOf))
        .readers(list(json, "readers"))
        .jsonParameters(list(json, "jsonParameters"))
        .lacksParameters(flag(json, "lacksParameters"))
        .build();
  }

  private static RunPlan plan(JsonObject json) {
    return new RunPlan(
        list(json, "paragraphs"),
        flag(json, "goesOn"),
        (int) number(json, "restarts"),
        json.has("timeoutMillis") ? number(json, "timeoutMillis") : null,
        textOrNull(json, "setup"));
  }

  private static RunState state(JsonObject json, boolean cancelled) {
    RunState state = new RunState(run(json.getAsJsonObject("run")));
    state.driver = text(json, "driver");
    state.roles = new LinkedHashSet<>(list(json, "roles"));
    state.parameters = textOrNull(json, "parameters");
    state.isolation = text(json, "isolation");
    state.sent = text(json, "sent");
    state.started = textOrNull(json, "started");
    state.mark = textOrNull(json, "mark");
    state.epochs = map(json, "epochs", JsonElement::getAsLong);
    state.managers = map(json, "managers", JsonElement::getAsString);
    state.hosts = map(json, "hosts", JsonElement::getAsString);
    state.parts = map(json, "parts", JsonElement::getAsLong);
    state.needed = map(json, "needed", JsonElement::getAsString);
    state.restarts = flag(json, "restarts");
    state.ageMillis = number(json, "ageMillis");
    state.cancelled = cancelled;
    return state;
  }

  private static JsonArray array(Collection<String> texts) {
    JsonArray array = new JsonArray();
    texts.forEach(array::add);
    return array;
  }

  private static JsonObject textObject(Map<String, String> map) {
    JsonObject json = new JsonObject();
    map.forEach(json::addProperty);
    return withoutNulls(json);
  }

  private static JsonObject numberObject(Map<String, Long> map) {
    JsonObject json = new JsonObject();
    map.forEach(json::addProperty);
    return json;
  }

  private static JsonObject withoutNulls(JsonObject json) {
    json.entrySet().removeIf(member -> member.getValue().isJsonNull());
    return json;
  }

  private static JsonObject parse(String text) {
    return JsonParser.parseString(text).getAsJsonObject();
  }

  private static String text(JsonObject json, String name) {
    return json.has(name) ? json.get(name).getAsString() : "";
  }

  private static String textOrNull(JsonObject json, String name) {
    return json.has(name) ? text(json, name) : null;
  }

  private static long number(JsonObject json, String name) {
    return json.has(name) ? json.get(name).getAsLong() : 0;
  }

  private static boolean flag(JsonObject json, String name) {
    return json.has(name) && json.get(name).getAsBoolean();
  }

  private static List<String> list(JsonObject json, String name) {
    List<String> list = new ArrayList<>();
    if (json.has(name)) {
      json.getAsJsonArray(name).forEach(element -> list.add(element.getAsString()));
    }
    return list;
  }

  private static <V> Map<String, V> map(
      JsonObject json, String name, Function<JsonElement, V> value) {
    Map<String, V> map = new LinkedHashMap<>();
    if (json.has(name)) {
      for (Map.Entry<String, JsonElement> member : json.getAsJsonObject(name).entrySet()) {
        map.put(member.getKey(), value.apply(member.getValue()));
      }
    }
    return map;
  }
}

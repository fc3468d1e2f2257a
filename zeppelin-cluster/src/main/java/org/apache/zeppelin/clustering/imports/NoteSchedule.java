// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.imports;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonPrimitive;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The part of a note's configuration that says when and as whom the note runs. Immutable. */
public final class NoteSchedule {
  private static final Gson GSON = new Gson();
  private static final String CRON = "cron";
  private static final String USER = "cronExecutingUser";
  private static final String ROLES = "cronExecutingRoles";
  private static final String RELEASE = "releaseresource";
  private static final List<String> KEYS = List.of(CRON, USER, ROLES, RELEASE);
  private static final String ANONYMOUS = "anonymous";

  public static final NoteSchedule NONE = new NoteSchedule(new JsonObject());

  private final JsonObject values = new JsonObject();

  /** Reads the field {@code config} of a note. */
  public NoteSchedule(JsonObject config) {
    KEYS.stream().filter(config::has).forEach(key -> values.add(key, config.get(key)));
  }

  /** Replaces the schedule in the field {@code config} of a note. */
  public void writeTo(JsonObject config) {
    KEYS.forEach(config::remove);
    values.entrySet().forEach(each -> config.add(each.getKey(), each.getValue()));
  }

  private String text(String key) {
    return values.get(key) instanceof JsonPrimitive ? values.get(key).getAsString() : "";
  }

  boolean exists() {
    return !cron().isBlank();
  }

  String cron() {
    return text(CRON);
  }

  String user() {
    return text(USER).isBlank() ? ANONYMOUS : text(USER);
  }

  /** False for the schedules that the REST API of a plain Zeppelin sets. */
  boolean namesUser() {
    return !user().equals(ANONYMOUS);
  }

  List<String> roles() {
    try {
      String[] roles = GSON.fromJson(text(ROLES), String[].class);
      return roles == null
          ? List.of()
          : Stream.of(roles).filter(Objects::nonNull).collect(Collectors.toList());
    } catch (JsonParseException e) {
      return List.of();
    }
  }

  private List<Object> effect() {
    return exists()
        ? List.of(cron(), user(), roles(), Boolean.parseBoolean(text(RELEASE)))
        : List.of();
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof NoteSchedule && ((NoteSchedule) other).effect().equals(effect());
  }

  @Override
  public int hashCode() {
    return effect().hashCode();
  }

  /** The expression and the user. {@link NoteOrigin} stores this text. */
  @Override
  public String toString() {
    return exists() ? "'" + cron() + "' as " + user() : "none";
  }
}

// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.web;

import com.google.gson.Gson;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.apache.zeppelin.clustering.metadata.Membership;

/**
 * The JSON object in the body of a request. All methods throw {@link IllegalArgumentException} with
 * a message for the user if the body is invalid.
 */
final class JsonBody {

  private final JsonObject fields;

  /**
   * @param content JSON, or empty
   */
  JsonBody(byte[] content) {
    this.fields = parse(new String(content, StandardCharsets.UTF_8).trim());
  }

  private JsonBody(JsonObject fields) {
    this.fields = fields;
  }

  private static JsonObject parse(String text) {
    if (text.isEmpty()) {
      return new JsonObject();
    }
    if (JsonDepth.tooDeep(text)) {
      throw new IllegalArgumentException(
          "The request body nests deeper than " + JsonDepth.MAX + " levels");
    }
    try {
      JsonElement json = new Gson().fromJson(text, JsonElement.class);
      if (json != null && json.isJsonObject()) {
        return json.getAsJsonObject();
      }
    } catch (JsonParseException e) {
      throw new IllegalArgumentException(
          "The request body is not valid JSON: " + e.getMessage(), e);
    }
    throw new IllegalArgumentException("The request body must be a JSON object");
  }

  /** All fields, with the types that Zeppelin's REST API gives to the values of forms. */
  Map<String, Object> values() {
    Gson gson = new Gson();
    Map<String, Object> values = new LinkedHashMap<>();
    for (Map.Entry<String, JsonElement> field : fields.entrySet()) {
      values.put(field.getKey(), gson.fromJson(field.getValue(), Object.class));
    }
    return values;
  }

  Set<String> fieldNames() {
    Set<String> names = new TreeSet<>();
    fields.entrySet().forEach(field -> names.add(field.getKey()));
    return names;
  }

  String text(String field, String otherwise) {
    if (!fields.has(field)) {
      return otherwise;
    }
    JsonElement value = fields.get(field);
    if (!value.isJsonPrimitive()) {
      throw new IllegalArgumentException(field + " must be a string");
    }
    return value.getAsString();
  }

  /** Returns empty if the field is missing or null. */
  Optional<JsonBody> object(String field) {
    JsonElement value = fields.get(field);
    if (value == null || value.isJsonNull()) {
      return Optional.empty();
    }
    if (!value.isJsonObject()) {
      throw new IllegalArgumentException(field + " must be an object");
    }
    return Optional.of(new JsonBody(value.getAsJsonObject()));
  }

  /** Returns a required list of users and roles. */
  Set<String> names(String field) {
    String refusal = field + " must be a list of names";
    if (!fields.has(field) || !fields.get(field).isJsonArray()) {
      throw new IllegalArgumentException(refusal);
    }
    Set<String> names = new HashSet<>();
    for (JsonElement name : fields.getAsJsonArray(field)) {
      if (!name.isJsonPrimitive() || name.getAsString().trim().isEmpty()) {
        throw new IllegalArgumentException(refusal);
      }
      names.add(name.getAsString());
    }
    return names;
  }

  /** Returns a required field with the id of a server. */
  String server(String field) {
    String value = text(field, "");
    if (!Membership.isServer(value)) {
      throw new IllegalArgumentException(
          "The " + field + " must be host:port, not '" + value + "'");
    }
    return value;
  }
}

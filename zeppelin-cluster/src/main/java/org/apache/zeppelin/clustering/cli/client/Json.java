// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.cli.client;

import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.apache.ratis.thirdparty.com.google.gson.JsonElement;
import org.apache.ratis.thirdparty.com.google.gson.JsonNull;
import org.apache.ratis.thirdparty.com.google.gson.JsonObject;
import org.apache.ratis.thirdparty.com.google.gson.JsonParseException;
import org.apache.ratis.thirdparty.com.google.gson.JsonParser;

/**
 * A JSON value. A missing field is read as an absent value without fields, because servers omit
 * what they do not know. Immutable.
 */
public final class Json {

  private static final Json ABSENT = new Json(JsonNull.INSTANCE);
  private static final Pattern NOT_ASCII = Pattern.compile("[^\\x00-\\x7f]");

  private final JsonElement value;

  private Json(JsonElement value) {
    this.value = value;
  }

  /** Creates an object with one text. */
  public static Json object(String field, String text) {
    return empty().with(field, text);
  }

  /** Returns a copy of this object with one more text. */
  public Json with(String field, String text) {
    JsonObject object = value.getAsJsonObject().deepCopy();
    object.addProperty(field, text);
    return new Json(object);
  }

  /** Returns a copy of this object with one more value. */
  public Json with(String field, Json other) {
    JsonObject object = value.getAsJsonObject().deepCopy();
    object.add(field, other.value);
    return new Json(object);
  }

  /** Creates an object without fields. */
  public static Json empty() {
    return new Json(new JsonObject());
  }

  static Json absent() {
    return ABSENT;
  }

  /**
   * @throws IllegalArgumentException if the text is not JSON
   */
  public static Json parse(String text) {
    try {
      return new Json(JsonParser.parseString(text));
    } catch (JsonParseException e) {
      throw new IllegalArgumentException("Invalid JSON: " + e.getMessage(), e);
    }
  }

  /** Returns whether the value is missing or null. */
  public boolean isAbsent() {
    return value.isJsonNull();
  }

  /** Returns an absent value if this is not an object or has no such field. */
  public Json get(String field) {
    boolean present = value.isJsonObject() && value.getAsJsonObject().has(field);
    return present ? new Json(value.getAsJsonObject().get(field)) : ABSENT;
  }

  /** Returns the elements of an array. Other values have none. */
  public List<Json> items() {
    List<Json> items = new ArrayList<>();
    if (value.isJsonArray()) {
      value.getAsJsonArray().forEach(item -> items.add(new Json(item)));
    }
    return items;
  }

  /** Returns the names of the fields of an object. Other values have none. */
  public List<String> names() {
    return value.isJsonObject() ? List.copyOf(value.getAsJsonObject().keySet()) : List.of();
  }

  /** Returns the text of a string, number or boolean, and an empty text for other values. */
  public String text() {
    return value.isJsonPrimitive() ? value.getAsString() : "";
  }

  public boolean isTrue() {
    return text().equals("true");
  }

  /** Returns a number without its fraction, and 0 for other values. */
  public long number() {
    try {
      return value.isJsonPrimitive() ? value.getAsBigDecimal().longValue() : 0;
    } catch (NumberFormatException e) {
      return 0;
    }
  }

  /** Returns a time in the format of ISO-8601; empty for other values. */
  public Optional<Instant> time() {
    try {
      return Optional.of(Instant.parse(text()));
    } catch (DateTimeException e) {
      return Optional.empty();
    }
  }

  /** Returns the value as JSON on one line, in ASCII, so that no terminal setting changes it. */
  @Override
  public String toString() {
    return NOT_ASCII.matcher(value.toString()).replaceAll(found -> escaped(found.group()));
  }

  /** The backslashes are doubled for {@link java.util.regex.Matcher#replaceAll}. */
  private static String escaped(String character) {
    StringBuilder escaped = new StringBuilder();
    for (char unit : character.toCharArray()) {
      escaped.append(String.format("\\\\u%04x", (int) unit));
    }
    return escaped.toString();
  }
}

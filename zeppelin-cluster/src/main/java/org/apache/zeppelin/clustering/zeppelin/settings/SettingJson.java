// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.settings;

import com.google.gson.Gson;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.gson.reflect.TypeToken;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.dep.Dependency;
import org.apache.zeppelin.interpreter.InterpreterOption;
import org.apache.zeppelin.interpreter.InterpreterProperty;
import org.apache.zeppelin.interpreter.InterpreterSetting;

/**
 * Converts an interpreter setting to the JSON that the cluster stores. The format is that of
 * interpreter.json, without the parts that come from a server's installation or are determined by
 * the server itself. Immutable.
 */
@TouchesZeppelin("write and read interpreter settings")
final class SettingJson {

  private static final Gson GSON = new Gson();

  /** Marks the default that a server has given to the cluster. A change by a user lacks it. */
  private static final String UNTOUCHED = "untouchedDefault";

  private final JsonObject json;

  private SettingJson(JsonObject json) {
    this.json = json;
  }

  static SettingJson of(InterpreterSetting setting) {
    return of(
        setting.getId(),
        setting.getGroup(),
        setting.getOption(),
        setting.getProperties(),
        setting.getDependencies());
  }

  static SettingJson of(
      String name,
      String group,
      InterpreterOption option,
      Object properties,
      List<Dependency> dependencies) {
    JsonObject json = new JsonObject();
    // The id of a setting is its name, in every release.
    json.addProperty("id", name);
    json.addProperty("name", name);
    json.addProperty("group", group);
    json.add("properties", GSON.toJsonTree(properties));
    json.add("dependencies", GSON.toJsonTree(dependencies));
    json.add("option", GSON.toJsonTree(option));
    return new SettingJson(json);
  }

  static SettingJson parse(String text) {
    return new SettingJson(JsonParser.parseString(text).getAsJsonObject());
  }

  /** Returns the JSON of a setting with the mark of a default. */
  static String untouched(String text) {
    JsonObject marked = JsonParser.parseString(text).getAsJsonObject();
    marked.addProperty(UNTOUCHED, true);
    return marked.toString();
  }

  static boolean isUntouched(String text) {
    return JsonParser.parseString(text).getAsJsonObject().has(UNTOUCHED);
  }

  String name() {
    return json.get("name").getAsString();
  }

  String group() {
    return json.get("group").getAsString();
  }

  InterpreterOption option() {
    return GSON.fromJson(json.get("option"), InterpreterOption.class);
  }

  /** A new map, in the stored order. */
  Map<String, InterpreterProperty> properties() {
    Map<String, InterpreterProperty> read =
        GSON.fromJson(
            json.get("properties"), new TypeToken<Map<String, InterpreterProperty>>() {}.getType());
    return new LinkedHashMap<>(read);
  }

  List<Dependency> dependencies() {
    return GSON.fromJson(json.get("dependencies"), new TypeToken<List<Dependency>>() {}.getType());
  }

  /**
   * True when the settings are equal except for descriptions, which Zeppelin adds when it starts.
   */
  boolean sameAs(SettingJson other) {
    return withoutDescriptions().equals(other.withoutDescriptions());
  }

  private JsonObject withoutDescriptions() {
    JsonObject copy = json.deepCopy();
    copy.remove(UNTOUCHED);
    for (Map.Entry<String, JsonElement> property : copy.getAsJsonObject("properties").entrySet()) {
      property.getValue().getAsJsonObject().remove("description");
    }
    return copy;
  }

  @Override
  public String toString() {
    return json.toString();
  }
}

// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.transcript;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.apache.zeppelin.clustering.client.RevisionLists;
import org.apache.zeppelin.clustering.real.ResultMessages;

/**
 * Replaces everything in answers and messages that differs between two runs of the same script,
 * such as ids and times.
 */
final class Normaliser {

  /** Longer texts are replaced by their length and hash code. */
  private static final int LONG = 20_000;

  private final Placeholders placeholders = new Placeholders();
  private final Pattern dir;
  private final Set<String> leftovers;

  /** Each answer and each browser repeats the results of a large note. */
  private final Map<String, String> known = new HashMap<>();

  /**
   * @param dir the folder of the servers, which is replaced in paths
   * @param leftovers ids of notes that earlier groups have left; they are removed from lists
   */
  Normaliser(String dir, Set<String> leftovers) {
    this.dir = Pattern.compile(Pattern.quote(dir) + "(/n\\d+\\b)?");
    this.leftovers = Set.copyOf(leftovers);
  }

  /** Starts a step. The placeholders of new ids contain its name. */
  void begin(String step) {
    placeholders.begin(step);
  }

  JsonElement normalise(JsonElement element) {
    return normalise("", element);
  }

  String normalise(String text) {
    return known.computeIfAbsent(text, this::replace);
  }

  private String replace(String text) {
    if (Rules.isRefusal(text)) {
      return Rules.REFUSED;
    }
    String local = dir.matcher(Rules.withoutFrames(text)).replaceAll("<dir>");
    String replaced = placeholders.replace(local);
    return replaced.length() <= LONG
        ? replaced
        : "<" + replaced.length() + " characters with hash code " + replaced.hashCode() + ">";
  }

  private JsonElement normalise(String key, JsonElement element) {
    if (element.isJsonObject()) {
      return object(element.getAsJsonObject());
    }
    if (element.isJsonArray()) {
      return array(key, element.getAsJsonArray());
    }
    return element.isJsonPrimitive() ? primitive(key, element.getAsJsonPrimitive()) : element;
  }

  private JsonObject object(JsonObject object) {
    Map<String, JsonElement> sorted = new TreeMap<>();
    for (Map.Entry<String, JsonElement> entry : object.entrySet()) {
      sorted.put(entry.getKey(), entry.getValue());
    }
    // A plain Zeppelin does not say why variables are lost, or on which machine files are.
    if (ResultMessages.hasAdded(object)) {
      sorted.put("msg", ResultMessages.output(object));
    }
    sorted.keySet().removeAll(Rules.unequalFields(object));
    if (Rules.isCancelled(object)) {
      sorted.put("status", new JsonPrimitive(Rules.CANCELLED));
    }
    if (Rules.isRunningByChance(object)) {
      sorted.put("isRunningJob", new JsonPrimitive(Rules.UNDER_WAY));
    }
    JsonObject normalised = new JsonObject();
    sorted.forEach((key, value) -> normalised.add(normalise(key), normalise(key, value)));
    return normalised;
  }

  private JsonArray array(String key, JsonArray array) {
    List<JsonElement> elements = new ArrayList<>();
    // A plain Zeppelin has no automatic versions.
    for (JsonElement element : key.equals("revisionList") ? RevisionLists.named(array) : array) {
      if (!isLeftover(element)) {
        boolean setting = key.equals("interpreterSettings");
        elements.add(normalise(key, setting ? Rules.namesOfSetting(element) : element));
      }
    }
    if (Rules.isSet(key)) {
      elements.sort((a, b) -> a.toString().compareTo(b.toString()));
    }
    JsonArray normalised = new JsonArray();
    elements.forEach(normalised::add);
    return normalised;
  }

  /** True if the element of a list is a note that an earlier group has left. */
  private boolean isLeftover(JsonElement element) {
    if (!element.isJsonObject()) {
      return false;
    }
    for (String key : List.of("id", "noteId")) {
      JsonElement id = element.getAsJsonObject().get(key);
      if (id != null && id.isJsonPrimitive() && leftovers.contains(id.getAsString())) {
        return true;
      }
    }
    return false;
  }

  private JsonElement primitive(String key, JsonPrimitive primitive) {
    if (Rules.isProgress(key)) {
      return new JsonPrimitive("<progress>");
    }
    if (primitive.isNumber()) {
      String moment = Rules.moment(primitive.getAsDouble());
      return moment == null ? primitive : new JsonPrimitive(moment);
    }
    if (!primitive.isString()) {
      return primitive;
    }
    // Looks like the id of a paragraph, but is none.
    if (key.equals("jobName")) {
      return new JsonPrimitive(placeholders.name("job", primitive.getAsString()));
    }
    if (key.equals("status") && Rules.isPassing(primitive.getAsString())) {
      return new JsonPrimitive(Rules.UNDER_WAY);
    }
    return new JsonPrimitive(normalise(primitive.getAsString()));
  }
}

// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Rebuilds the output of a paragraph from the messages of a browser, by the rules of Zeppelin's
 * classic page. An output is a list of its messages that have text, each as {@code TYPE text}.
 */
final class ShownParagraph {

  private final String id;
  private final Map<Integer, String> messages = new TreeMap<>();
  private final List<List<String>> history = new ArrayList<>();
  private String status = "";

  ShownParagraph(Browser browser, String id) {
    this.id = id;
    for (JsonObject message : browser.messages()) {
      apply(message.get("op").getAsString(), message.getAsJsonObject("data"));
      history.add(output());
    }
  }

  /** The output in the JSON of a paragraph. */
  static List<String> outputOf(JsonObject paragraph) {
    return withText(messagesOf(paragraph));
  }

  List<String> output() {
    return withText(messages);
  }

  /** The output after each message that the browser has received. */
  List<List<String>> history() {
    return history;
  }

  String status() {
    return status;
  }

  private void apply(String operation, JsonObject data) {
    if (operation.equals("NOTE")) {
      for (JsonElement paragraph : data.getAsJsonObject("note").getAsJsonArray("paragraphs")) {
        replace(paragraph.getAsJsonObject(), true);
      }
    } else if (operation.equals("PARAGRAPH")) {
      replace(data.getAsJsonObject("paragraph"), false);
    } else if (operation.matches("PARAGRAPH_(APPEND|UPDATE)_OUTPUT")
        && text(data, "paragraphId").equals(id)) {
      int index = data.get("index").getAsInt();
      if (operation.equals("PARAGRAPH_UPDATE_OUTPUT")) {
        messages.put(index, message(data));
      } else if (status.equals("PENDING") || status.equals("RUNNING")) {
        messages.computeIfPresent(index, (any, before) -> before + text(data, "data"));
      }
    }
  }

  private void replace(JsonObject paragraph, boolean wholeNote) {
    if (text(paragraph, "id").equals(id)) {
      status = text(paragraph, "status");
      if (wholeNote || !status.equals("RUNNING")) {
        messages.clear();
        messages.putAll(messagesOf(paragraph));
      }
    }
  }

  private static Map<Integer, String> messagesOf(JsonObject paragraph) {
    Map<Integer, String> all = new TreeMap<>();
    if (paragraph.has("results")) {
      for (JsonElement each : ResultMessages.output(paragraph.getAsJsonObject("results"))) {
        all.put(all.size(), message(each.getAsJsonObject()));
      }
    }
    return all;
  }

  private static String message(JsonObject json) {
    return text(json, "type") + " " + text(json, "data");
  }

  private static List<String> withText(Map<Integer, String> all) {
    return all.values().stream().filter(m -> !m.matches("[A-Z]+ ")).collect(Collectors.toList());
  }

  private static String text(JsonObject json, String name) {
    return json.get(name).getAsString();
  }
}

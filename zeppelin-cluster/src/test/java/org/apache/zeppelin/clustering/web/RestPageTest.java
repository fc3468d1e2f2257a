// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.web;

import com.google.gson.Gson;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.apache.zeppelin.clustering.fixtures.TestFiles;
import org.junit.Test;

/**
 * Generates docs/rest-api.md. After a change of docs/openapi.json, the test writes the page again
 * and fails once.
 */
public class RestPageTest {

  private static final Map<String, String> CALLERS =
      Map.of("admins", "administrators", "users", "all users", "everybody", "everybody");

  private final StringBuilder page = new StringBuilder();
  private JsonObject api;

  @Test
  public void thePageHasEveryCallAndSchema() throws IOException {
    api = new Gson().fromJson(Files.readString(Path.of("../docs/openapi.json")), JsonObject.class);
    page.append("\n## Errors\n\n");
    for (String status :
        text(at(api, "components/responses/Error"), "description").split("(?<=\\.) ")) {
      page.append("* ").append(status).append('\n');
    }
    for (JsonElement tag : list(api, "tags")) {
      addCalls(tag.getAsJsonObject().get("name"));
    }
    page.append("\n## Fields of the answers\n");
    for (Map.Entry<String, JsonElement> entry : at(api, "components/schemas").entrySet()) {
      JsonObject schema = entry.getValue().getAsJsonObject();
      page.append("\n### " + entry.getKey() + "\n\n" + text(schema, "description") + "\n");
      addTable("| field | meaning |\n|---|---|\n", fields(schema, "", ""));
    }

    TestFiles.assertGenerated(
        "docs/rest-api.md", "<!-- The rest is generated from openapi.json. -->\n", page);
  }

  private void addCalls(JsonElement tag) {
    page.append("\n## ").append(tag.getAsString()).append('\n');
    for (Map.Entry<String, JsonElement> path : at(api, "paths").entrySet()) {
      JsonObject methods = path.getValue().getAsJsonObject();
      for (String method : methods.keySet()) {
        if (!method.equals("parameters") && list(at(methods, method), "tags").contains(tag)) {
          String call = method.toUpperCase(Locale.ROOT) + " " + path.getKey().substring(1);
          addCall(call, at(methods, method), list(methods, "parameters"));
        }
      }
    }
  }

  private void addCall(String title, JsonObject call, JsonArray parametersOfPath) {
    String callers = CALLERS.get(text(call, "x-access"));
    String about = text(call, "summary") + " (for " + callers + "). " + text(call, "description");
    page.append("\n### `" + title + "`\n\n" + about.strip() + "\n");
    List<String> rows = new ArrayList<>();
    parametersOfPath.forEach(parameter -> rows.add(parameter(parameter.getAsJsonObject())));
    list(call, "parameters").forEach(parameter -> rows.add(parameter(parameter.getAsJsonObject())));
    if (call.has("requestBody")) {
      JsonObject content = at(call, "requestBody/content").getAsJsonObject("application/json");
      rows.addAll(fields(at(content, "schema"), "", " | body"));
    }
    addTable("| parameter | in | meaning |\n|---|---|---|\n", rows);
  }

  private String parameter(JsonObject given) {
    JsonObject parameter = given.has("$ref") ? at(api, text(given, "$ref").substring(2)) : given;
    String meaning = text(parameter, "description") + values(at(parameter, "schema"));
    return "`" + text(parameter, "name") + "` | " + text(parameter, "in") + " | " + meaning;
  }

  /** Returns a row for each property, and for each property of those. */
  private static List<String> fields(JsonObject schema, String prefix, String furtherCell) {
    List<String> rows = new ArrayList<>();
    if (schema.has("properties")) {
      for (String name : at(schema, "properties").keySet()) {
        JsonObject field = at(schema, "properties/" + name);
        boolean required = list(schema, "required").contains(new Gson().toJsonTree(name));
        String meaning =
            text(field, "description") + values(field) + (required ? " Required." : "");
        rows.add("`" + prefix + name + "`" + furtherCell + " | " + meaning.strip());
        rows.addAll(fields(field, prefix + name + ".", furtherCell));
      }
    }
    return rows;
  }

  private static String values(JsonObject schema) {
    List<String> values = new ArrayList<>();
    list(schema, "enum").forEach(value -> values.add("`" + value.getAsString() + "`"));
    String type = text(schema, "type");
    return (type.isEmpty() || type.equals("string") ? "" : " Type: " + type + ".")
        + (values.isEmpty() ? "" : " Values: " + String.join(", ", values) + ".")
        + (schema.has("default") ? " Default: `" + text(schema, "default") + "`." : "")
        + (schema.has("maxLength") ? " At most " + text(schema, "maxLength") + " characters." : "");
  }

  private void addTable(String head, List<String> rows) {
    if (!rows.isEmpty()) {
      page.append('\n').append(head);
      rows.forEach(row -> page.append("| ").append(row).append(" |\n"));
    }
  }

  private static JsonObject at(JsonObject root, String path) {
    JsonObject found = root;
    for (String name : path.split("/")) {
      found = found.getAsJsonObject(name);
    }
    return found;
  }

  private static JsonArray list(JsonObject object, String name) {
    return object.has(name) ? object.getAsJsonArray(name) : new JsonArray();
  }

  private static String text(JsonObject object, String name) {
    return object.has(name) ? object.get(name).getAsString() : "";
  }
}

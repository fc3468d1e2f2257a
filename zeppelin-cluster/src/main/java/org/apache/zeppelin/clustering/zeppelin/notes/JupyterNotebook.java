// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.notes;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Handles what Zeppelin's converter of notebooks does not. The converter reports damaged files. */
final class JupyterNotebook {
  private static final String PLAIN = "text/plain";

  /** The other types of outputs that Zeppelin converts. */
  private static final Set<String> SHOWN =
      Set.of("text/html", "text/latex", "image/png", "image/svg+xml", "application/javascript");

  private JupyterNotebook() {}

  /** Changes the outputs on which the converter would fail. Returns warnings for the user. */
  static List<String> prepare(JsonObject notebook) {
    Set<String> warnings = new LinkedHashSet<>();
    String language = language(field(notebook, "metadata"));
    if (!language.matches("(?i).*(python|pyspark).*")) {
      warnings.add(
          "The kernel of the notebook is "
              + language
              + ", but its code is imported as %python. Change the interpreter of the paragraphs");
    }
    for (JsonElement cell : items(notebook, "cells")) {
      for (JsonElement output : items(cell, "outputs")) {
        JsonElement data = field(output, "data");
        if (data instanceof JsonObject && field(data, PLAIN) == null) {
          removeUnknownTypes(data.getAsJsonObject()).ifPresent(warnings::add);
        }
      }
    }
    return List.copyOf(warnings);
  }

  /** For an unknown type, such as Plotly's, the converter requires a plain text. */
  private static Optional<String> removeUnknownTypes(JsonObject data) {
    List<String> unknown = new ArrayList<>();
    data.entrySet().stream().map(Map.Entry::getKey).forEach(unknown::add);
    boolean shown = unknown.removeAll(SHOWN);
    unknown.forEach(data::remove);
    if (shown) {
      return Optional.empty();
    }
    Optional<String> warning =
        unknown.stream().findFirst().map("Zeppelin cannot show an output of the type "::concat);
    data.addProperty(PLAIN, warning.orElse(""));
    return warning;
  }

  private static String language(JsonElement metadata) {
    JsonElement kernel = field(metadata, "kernelspec");
    JsonElement info = field(metadata, "language_info");
    return Stream.of(field(kernel, "language"), field(info, "name"), field(kernel, "name"))
        .filter(name -> name instanceof JsonPrimitive && !name.getAsString().isEmpty())
        .map(JsonElement::getAsString)
        .findFirst()
        .orElse("python");
  }

  /** Null if there is no such field. */
  private static JsonElement field(JsonElement parent, String name) {
    return parent instanceof JsonObject ? parent.getAsJsonObject().get(name) : null;
  }

  private static JsonArray items(JsonElement parent, String name) {
    JsonElement list = field(parent, name);
    return list instanceof JsonArray ? list.getAsJsonArray() : new JsonArray();
  }
}

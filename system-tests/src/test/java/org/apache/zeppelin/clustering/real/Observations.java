// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import com.google.gson.Gson;
import com.google.gson.JsonElement;
import com.google.gson.JsonPrimitive;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * What a program receives from one release, as values by name, without ids, times and sizes. Gson
 * can store it.
 */
final class Observations {
  /** Other fields of JSON are compared by their types. */
  private static final Pattern STABLE_FIELD =
      Pattern.compile(
          ".*\\.(status|state|role|leader|majority|admin|outcome|outcomes\\[]|trigger|error|text|result|valid"
              + "|user|path|cron|done|paragraphs|attempt|continued|setting|interpreterGroupId|code)");

  /** These exist only if a heartbeat happens to be sent during a run. */
  private static final Pattern PASSING_FIELD = Pattern.compile(".*notes\\[]\\.(browsers|runs)");

  private static final Set<String> STABLE_COLUMNS =
      Set.of(
          "ROLE",
          "PROCESS",
          "USER",
          "PATH",
          "SCHEDULE",
          "LAST RUNS",
          "TRIGGER",
          "OUTCOME",
          "VALID",
          "NAME");
  private static final Pattern HEADS = Pattern.compile("[A-Z ]+  [A-Z ]+");
  private static final Pattern HEAD = Pattern.compile("\\S+( \\S+)* *");

  private final Map<String, Set<String>> values = new TreeMap<>();
  private final transient String directory;

  /** The texts can contain this directory. */
  Observations(String directory) {
    this.directory = directory;
  }

  void add(String name, Object value) {
    String text =
        String.valueOf(value)
            .replace(directory, "DIR")
            .replaceAll(
                "[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}|\\b[23][0-9A-Z]{8}\\b|\\b[0-9a-f]{16,32}\\b",
                "ID")
            .replaceAll("zct_\\w+", "TOKEN")
            .replaceAll("(localhost|127\\.0\\.0\\.1):\\d+", "SERVER")
            .replaceAll("\\d{4}-\\d\\d-\\d\\d[T ][\\d:.]+Z?", "TIME")
            .replaceAll("index \\d+", "index N")
            .replace("\n", "\\n");
    values.computeIfAbsent(name, any -> new TreeSet<>()).add(text);
  }

  void addJson(String name, JsonElement json) {
    if (json.isJsonObject()) {
      json.getAsJsonObject()
          .entrySet()
          .forEach(field -> addJson(name + "." + field.getKey(), field.getValue()));
    } else if (json.isJsonArray()) {
      add(name, "list");
      json.getAsJsonArray().forEach(item -> addJson(name + "[]", item));
    } else if (json.isJsonPrimitive() && !PASSING_FIELD.matcher(name).matches()) {
      JsonPrimitive value = json.getAsJsonPrimitive();
      // Which events happen depends on the timing.
      boolean stable = STABLE_FIELD.matcher(name).matches() && !name.contains("events");
      add(
          name,
          stable ? value : value.isString() ? "string" : value.isNumber() ? "number" : "boolean");
    }
  }

  /** A new line is a difference, because scripts read by position. A new last column is none. */
  void addOutput(String name, String output) {
    if (output.startsWith("{") || output.startsWith("[")) {
      addJson(name, new Gson().fromJson(output, JsonElement.class));
      return;
    }
    List<String> lines = new ArrayList<>();
    List<MatchResult> heads = List.of();
    for (String line : output.lines().toArray(String[]::new)) {
      if (HEADS.matcher(line).matches()) {
        heads = HEAD.matcher(line).results().collect(Collectors.toList());
      } else if (line.isEmpty()) {
        heads = List.of();
      }
      lines.add(heads.isEmpty() ? line : "ROW");
      for (int i = 0; i < heads.size(); i++) {
        String head = heads.get(i).group().strip();
        int end =
            i + 1 == heads.size() ? line.length() : Math.min(heads.get(i).end(), line.length());
        String cell = line.substring(Math.min(heads.get(i).start(), end), end).strip();
        add(name + " column " + (i + 1), STABLE_COLUMNS.contains(head) ? cell : head);
      }
    }
    add(name, String.join("\n", lines));
  }

  /** Returns what a later release has changed or lacks. */
  List<String> differences(Observations later) {
    return values.keySet().stream()
        .filter(name -> !values.get(name).equals(later.values.get(name)))
        .map(
            name ->
                name + ": " + values.get(name) + " -> " + later.values.getOrDefault(name, Set.of()))
        .collect(Collectors.toList());
  }
}

// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.runs;

import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.jobs.Code;
import org.apache.zeppelin.clustering.metadata.records.Run;
import org.apache.zeppelin.display.ui.Password;
import org.apache.zeppelin.notebook.Note;
import org.apache.zeppelin.notebook.Paragraph;

/**
 * Decides which form values of a run the readers of its note may see. A parameter without a form is
 * hidden like a password, because it can be one with a misspelled name. For one thread.
 *
 * <p>So the value of a form that code creates is hidden until the end of its first run.
 */
@TouchesZeppelin("keep passwords out of the record of a run")
final class FormValues {
  /** The form of such a call exists only after the code has run. */
  private static final Pattern PASSWORD_CALL =
      Pattern.compile("[pP]assword\\s*\\(\\s*(?:name\\s*=\\s*)?[\"']([^\"']+)[\"']");

  // The parameters are part of each commit of their run.
  private static final int MOST_NAMES = 50;

  private final Map<String, Set<String>> formsByParagraph = new HashMap<>();
  private final Set<String> passwords = new HashSet<>();
  private final Set<Map.Entry<String, Object>> values = new HashSet<>();

  FormValues(Note note) {
    addPasswords(note.getNoteForms());
  }

  /** Adds the forms of a paragraph, and the values with which the run executes it. */
  void add(Paragraph paragraph, Code code) {
    String text = Objects.toString(code.text(), "");
    Set<String> names = new HashSet<>();
    for (Map<String, ?> forms :
        List.of(paragraph.settings.getForms(), UnknownParameters.formsIn(text, false))) {
      names.addAll(forms.keySet());
      addPasswords(forms);
    }
    formsByParagraph.put(paragraph.getId(), names);
    addPasswords(UnknownParameters.formsIn(text, true));
    PASSWORD_CALL.matcher(text).results().forEach(call -> passwords.add(call.group(1)));
    values.addAll(code.values().entrySet());
    values.addAll(code.noteValues(Map.of()).entrySet());
  }

  private void addPasswords(Map<String, ?> forms) {
    // Other jobs can add forms meanwhile.
    for (Object name : forms.keySet().toArray()) {
      if (forms.get(name) instanceof Password) {
        passwords.add((String) name);
      }
    }
  }

  /** True if the paragraph has a form with this name, and no password form has it. */
  boolean shows(String paragraphId, String name) {
    return formsByParagraph.getOrDefault(paragraphId, Set.of()).contains(name)
        && !passwords.contains(name);
  }

  /** See {@link Run#parameters}. */
  Map<String, String> recorded(Map<String, Object> given) {
    Map<String, String> recorded = new TreeMap<>();
    for (String name : new TreeMap<>(given).keySet()) {
      boolean shown = formsByParagraph.keySet().stream().anyMatch(id -> shows(id, name));
      if (recorded.size() < MOST_NAMES) {
        recorded.put(cut(name), shown ? cut(text(given.get(name))) : Run.HIDDEN);
      }
    }
    return recorded;
  }

  private static String text(Object value) {
    return value instanceof Collection || value instanceof Map
        ? ZeppelinRuns.GSON.toJson(value)
        : String.valueOf(value);
  }

  private static String cut(String text) {
    return text.codePointCount(0, text.length()) <= Run.MOST_VALUE_CHARS
        ? text
        : text.substring(0, text.offsetByCodePoints(0, Run.MOST_VALUE_CHARS)) + Run.CUT;
  }

  String withoutPasswords(String output) {
    List<String> longestFirst =
        values.stream()
            .filter(value -> passwords.contains(value.getKey()))
            .map(value -> Objects.toString(value.getValue(), ""))
            .filter(value -> !value.isBlank())
            .sorted(Comparator.comparingInt(String::length).reversed())
            .collect(Collectors.toList());
    String rest = output;
    for (String password : longestFirst) {
      rest = rest.replace(password, Run.HIDDEN);
    }
    return rest;
  }
}

// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.jobs;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;

/** What a user has started. Immutable. The names of the fields are stored as JSON. */
public final class Code {

  private final String text;
  private final Map<String, Object> values;
  private final Map<String, Object> noteValues;

  /** The angular variables that the text names; null if there are none. */
  private final Map<String, String> variables;

  /**
   * @param text null for a paragraph that never had one
   * @param values of the paragraph's forms
   * @param noteValues of the note's forms
   */
  public Code(String text, Map<String, Object> values, Map<String, Object> noteValues) {
    this(text, values, noteValues, Map.of());
  }

  private Code(
      String text,
      Map<String, Object> values,
      Map<String, Object> noteValues,
      Map<String, String> variables) {
    this.text = text;
    this.values = copy(values);
    this.noteValues = copy(noteValues);
    this.variables = variables.isEmpty() ? null : new LinkedHashMap<>(variables);
  }

  private static Map<String, Object> copy(Map<String, Object> map) {
    return map == null ? new LinkedHashMap<>() : new LinkedHashMap<>(map);
  }

  public String text() {
    return text;
  }

  /** Returns a new map. */
  public Map<String, Object> values() {
    return copy(values);
  }

  /** The values of the note's forms. Earlier code can have added forms since the start. */
  public Map<String, Object> noteValues(Map<String, Object> present) {
    Map<String, Object> all = copy(present);
    all.putAll(copy(noteValues));
    return all;
  }

  /** As in Zeppelin, a request without values keeps those of the paragraph. */
  public Code withValues(Map<String, Object> given) {
    return given == null || given.isEmpty() ? this : new Code(text, given, noteValues, variables());
  }

  /** The angular variables that replace forms of the same name. Returns a new map. */
  public Map<String, String> variables() {
    return new LinkedHashMap<>(variables == null ? Map.of() : variables);
  }

  public Code withVariables(Map<String, String> bound) {
    return new Code(text, values, noteValues, bound);
  }

  /** Changes a variable that the code has. Null removes it. */
  Code withVariable(String name, String value) {
    Map<String, String> changed = variables();
    changed.computeIfPresent(name, (any, former) -> value);
    return withVariables(changed);
  }

  Code withNoteValues(Map<String, Object> set) {
    Code changed = withVariables(variables());
    changed.noteValues.putAll(set);
    return changed;
  }

  /**
   * Joins what a job has made of some values with what users have made of them meanwhile. A user's
   * change prevails.
   */
  public static Map<String, Object> join(
      Map<String, Object> atStart, Map<String, Object> ofJob, Map<String, Object> present) {
    Map<String, Object> joined = copy(ofJob);
    joined.putAll(changes(atStart, present));
    return joined;
  }

  /** The entries that are new, or have another value. */
  public static Map<String, Object> changes(Map<String, Object> before, Map<String, Object> after) {
    Map<String, Object> changed = copy(after);
    changed.entrySet().removeIf(each -> Objects.equals(each.getValue(), before.get(each.getKey())));
    return changed;
  }
}

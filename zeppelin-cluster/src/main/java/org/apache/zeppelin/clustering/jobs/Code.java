// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.jobs;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** What a user has started. Immutable. The names of the fields are stored as JSON. */
public final class Code {

  /** The keys in the config of a paragraph that decide whether its code runs. */
  public static final Set<String> SWITCHES = Set.of("enabled", "checkEmpty", "clusterConflict");

  private final String text;
  private final Map<String, Object> values;
  private final Map<String, Object> noteValues;

  // Only a method that has just copied this object sets the following fields.

  /** The angular variables that the text names; null if there are none. */
  private Map<String, String> variables;

  /** The interpreter group of these variables; null in records of 0.3.0. */
  private String variablesGroup;

  /** Both are null in records of 0.3.0, for which the present ones apply. */
  private String defaultInterpreter;

  private Map<String, Object> switches;

  /**
   * @param text null for a paragraph that never had one
   * @param values of the paragraph's forms
   * @param noteValues of the note's forms
   */
  public Code(String text, Map<String, Object> values, Map<String, Object> noteValues) {
    this.text = text;
    this.values = copy(values);
    this.noteValues = copy(noteValues);
  }

  private Code(Code other, Map<String, Object> values) {
    this(other.text, values, other.noteValues);
    variables = other.variables;
    variablesGroup = other.variablesGroup;
    defaultInterpreter = other.defaultInterpreter;
    switches = other.switches;
  }

  /**
   * @param interpreter the default interpreter of the note
   * @param config of the paragraph
   */
  public Code withSettings(String interpreter, Map<String, Object> config) {
    Code changed = new Code(this, values);
    changed.defaultInterpreter = interpreter;
    changed.switches = copy(config);
    changed.switches.keySet().retainAll(SWITCHES);
    return changed;
  }

  public Optional<String> defaultInterpreter() {
    return Optional.ofNullable(defaultInterpreter);
  }

  /** The present config of the paragraph, with the {@link #SWITCHES} of the start. */
  public Map<String, Object> config(Map<String, Object> present) {
    Map<String, Object> config = copy(present);
    if (switches != null) {
      config.keySet().removeAll(SWITCHES);
      config.putAll(switches);
    }
    return config;
  }

  public boolean isDisabled(Map<String, Object> presentConfig) {
    return Objects.equals(false, config(presentConfig).get("enabled"));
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
    return given == null || given.isEmpty() ? this : new Code(this, given);
  }

  /** The angular variables that replace forms of the same name. Returns a new map. */
  public Map<String, String> variables() {
    return new LinkedHashMap<>(variables == null ? Map.of() : variables);
  }

  public Code withVariables(String group, Map<String, String> bound) {
    Code changed = new Code(this, values);
    changed.variables = bound.isEmpty() ? null : new LinkedHashMap<>(bound);
    changed.variablesGroup = bound.isEmpty() ? null : group;
    return changed;
  }

  boolean hasVariablesOf(String group) {
    return group.equals(variablesGroup);
  }

  /** Changes a variable that the code has. Null removes it. */
  Code withVariable(String name, String value) {
    Map<String, String> changed = variables();
    changed.computeIfPresent(name, (any, previous) -> value);
    return withVariables(variablesGroup, changed);
  }

  Code withNoteValues(Map<String, Object> set) {
    Code changed = new Code(this, values);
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

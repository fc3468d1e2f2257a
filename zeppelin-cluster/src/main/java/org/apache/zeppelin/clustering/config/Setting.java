// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.config;

import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** One row of {@link Settings}. Its {@code toString} is the key, for messages. Immutable. */
public final class Setting<T> {

  /** Where a setting is set, and whether servers may differ in it. */
  public enum Scope {
    /** All servers need the same value. */
    SAME,
    /** Like {@link #SAME}, and an interpreter property of the same name overrides it. */
    OVERRIDABLE,
    /** Each server can have its own value. */
    PER_SERVER,
    /** Only a property of an interpreter. */
    INTERPRETER
  }

  private final String key;
  final Scope scope;
  private final T otherwise;
  final Type<T> type;
  final String defaultText;
  final String description;

  Setting(String key, Scope scope, Type<T> type, String defaultText, String description) {
    this.key = key;
    this.scope = scope;
    this.type = type;
    this.defaultText = defaultText;
    this.description = description;
    this.otherwise = type.parse(defaultText, Path.of(""));
  }

  /** A value that administrators cannot set. Tests replace it with {@link Config#with}. */
  public static <T> Setting<T> fixed(T value) {
    return new Setting<>("", Scope.SAME, Type.exact("", text -> value), "", "");
  }

  public String key() {
    return key;
  }

  /** The environment variable of a key. */
  public static String variable(String key) {
    return key.toUpperCase(Locale.ROOT).replace('.', '_');
  }

  public boolean isOfServers() {
    return scope != Scope.INTERPRETER;
  }

  public boolean isOfInterpreters() {
    return scope == Scope.INTERPRETER || scope == Scope.OVERRIDABLE;
  }

  public boolean isSameOnAllServers() {
    return scope == Scope.SAME || scope == Scope.OVERRIDABLE;
  }

  T defaultValue() {
    return otherwise;
  }

  /**
   * @param base of a relative path
   * @throws InvalidSettingException if the text is invalid
   */
  public T parse(String text, Path base) {
    T value;
    try {
      value = type.parse(text.trim(), base);
    } catch (Type.Refusal e) {
      throw new InvalidSettingException(this, quotable(text), e.getMessage(), e.remedy);
    } catch (IllegalArgumentException | ArithmeticException e) {
      throw new InvalidSettingException(this, quotable(text), "invalid value", "use " + type.forms);
    }
    Optional<String> doubt = type.doubt(text.trim());
    if (doubt.isPresent()) {
      String literal = show(value);
      throw new InvalidSettingException(
          this,
          quotable(text),
          doubt.get() + ", so it would mean '" + literal + "'",
          remedy(literal));
    }
    return value;
  }

  /** A server can have files at the literal path. Another path would hide them. */
  private String remedy(String literal) {
    if (!type.forms.equals(Types.PATH.forms)) {
      return "use " + type.forms;
    }
    return "use "
        + type.forms
        + ". If that path has files, "
        + (type.doubt(literal).isEmpty() ? "set exactly that path, or " : "")
        + "move them while the server is stopped";
  }

  /** A refused URL can have a secret. */
  private String quotable(String text) {
    return key.contains(".url") ? "..." : text.trim();
  }

  /**
   * Reads this property of an interpreter.
   *
   * @return empty if it has no value
   * @throws InvalidSettingException if the value is invalid
   */
  public Optional<T> in(Map<String, String> properties) {
    return Optional.ofNullable(properties.get(key))
        .filter(text -> !text.isBlank())
        .map(text -> parse(text, Path.of("")));
  }

  /** Like {@link #in}, but empty for an invalid value, which only an earlier release has saved. */
  public Optional<T> validIn(Map<String, String> properties) {
    try {
      return in(properties);
    } catch (InvalidSettingException e) {
      return Optional.empty();
    }
  }

  /** The one spelling of a value, in the unit of its key. */
  static String show(Object value) {
    if (value instanceof Optional) {
      return ((Optional<?>) value).map(Setting::show).orElse("");
    }
    if (value instanceof Collection) {
      return ((Collection<?>) value).stream().map(Setting::show).collect(Collectors.joining(","));
    }
    return value instanceof Double
        ? BigDecimal.valueOf((Double) value).stripTrailingZeros().toPlainString()
        : value.toString();
  }

  @Override
  public String toString() {
    return key;
  }
}

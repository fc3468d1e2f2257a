// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.config;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/** The values of all {@link Settings} on one server. Immutable. */
public final class Config {

  public static final Config DEFAULTS = new Config(Map.of(), Map.of());

  /** What an administrator has set. */
  public interface Source {

    /** Returns the text of a setting, or {@code otherwise} if it is not set. */
    String text(String key, String otherwise);

    /** Where the text is set; completes "It is set in ...". */
    String place(String key);

    /**
     * Reads one setting, whatever the others are.
     *
     * @param base of a relative path
     * @throws InvalidSettingException if its value is invalid
     */
    default <T> T get(Setting<T> setting, Path base) {
      try {
        return setting.parse(text(setting.key(), setting.defaultText), base);
      } catch (InvalidSettingException e) {
        throw e.at(place(setting.key()));
      }
    }
  }

  private final Map<Setting<?>, Object> values;

  /** Of the settings whose value differs from the default, by key. */
  private final Map<String, String> places;

  private Config(Map<Setting<?>, Object> values, Map<String, String> places) {
    this.values = values;
    this.places = places;
  }

  /**
   * @param home the base of relative paths
   * @throws InvalidSettingException for the first invalid value
   */
  public static Config read(Source source, Path home) {
    return read(
        source,
        home,
        error -> {
          throw error;
        });
  }

  /**
   * @param invalid gets the error of each invalid value, whose setting then has its default
   */
  public static Config read(Source source, Path home, Consumer<InvalidSettingException> invalid) {
    Map<Setting<?>, Object> values = new HashMap<>();
    Map<String, String> places = new HashMap<>();
    for (Setting<?> setting : Settings.ofServers()) {
      String key = setting.key();
      Path base = setting == Settings.NOTES_COPY_DIR ? (Path) values.get(Settings.DIR) : home;
      Object otherwise = setting.parse(setting.defaultText, base);
      try {
        values.put(setting, source.get(setting, base));
      } catch (InvalidSettingException e) {
        invalid.accept(e);
        values.put(setting, otherwise);
        continue;
      }
      if (!values.get(setting).equals(otherwise)) {
        places.put(key, source.place(key));
      }
    }
    return new Config(values, places);
  }

  @SuppressWarnings("unchecked") // Only values of the setting's type are stored.
  public <T> T get(Setting<T> setting) {
    return (T) values.getOrDefault(setting, setting.defaultValue());
  }

  /**
   * The value for an interpreter with these properties.
   *
   * @throws InvalidSettingException if its property is invalid
   */
  public <T> T get(Setting<T> setting, Map<String, String> properties) {
    return setting.in(properties).orElseGet(() -> get(setting));
  }

  /** Returns a copy with another value, whose range is not checked. */
  public <T> Config with(Setting<T> setting, T value) {
    Map<Setting<?>, Object> changed = new HashMap<>(values);
    changed.put(setting, value);
    return new Config(changed, places);
  }

  public Config with(Setting<Long> setting, long value) {
    return with(setting, Long.valueOf(value));
  }

  /** The value in the unit of its key, and in one spelling. No valid value is a secret. */
  public String text(Setting<?> setting) {
    return Setting.show(get(setting));
  }

  /** Where a value is set; empty for a default. */
  public Optional<String> place(Setting<?> setting) {
    return Optional.ofNullable(places.get(setting.key()));
  }

  /** The {@link #text} of each setting that all servers need alike, unless it has its default. */
  public SortedMap<String, String> sameOnAllServers() {
    SortedMap<String, String> same = new TreeMap<>();
    for (Setting<?> setting : Settings.ofServers()) {
      if (setting.isSameOnAllServers() && !get(setting).equals(setting.defaultValue())) {
        same.put(setting.key(), text(setting));
      }
    }
    return same;
  }

  /**
   * The error for a value that does not fit another setting.
   *
   * @param expected completes the sentence "use ..."
   */
  public InvalidSettingException wrong(Setting<?> setting, String expected) {
    return new InvalidSettingException(setting, text(setting), "invalid value", "use " + expected);
  }

  /** Adds the place of the refused value, unless it is a default. */
  public InvalidSettingException located(InvalidSettingException error) {
    return Optional.ofNullable(places.get(error.key())).map(error::at).orElse(error);
  }
}

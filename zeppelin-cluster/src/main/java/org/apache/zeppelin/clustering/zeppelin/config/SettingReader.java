// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.config;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.interpreters.placement.PlacementSettings;
import org.apache.zeppelin.conf.ZeppelinConfiguration;

/**
 * Reads settings in the same order as Zeppelin: environment variables (ZEPPELIN_CLUSTER_...),
 * system properties, zeppelin-site.xml. Throws {@link InvalidSettingException} for invalid numbers.
 */
@TouchesZeppelin("read the settings")
final class SettingReader implements PlacementSettings.Source {

  private final ZeppelinConfiguration configuration;
  private final Environment environment;
  private final Set<String> names = new TreeSet<>();

  SettingReader(ZeppelinConfiguration configuration) {
    this(configuration, new Environment(System.getenv()));
  }

  SettingReader(ZeppelinConfiguration configuration, Environment environment) {
    this.configuration = configuration;
    this.environment = environment;
  }

  /** The environment variable of a setting. */
  static String variable(String name) {
    return name.toUpperCase(Locale.ROOT).replace('.', '_');
  }

  /** The names of all settings that were read so far. */
  Set<String> names() {
    return Set.copyOf(names);
  }

  @Override
  public String text(String name, String otherwise) {
    names.add(name);
    // No variable has an empty name.
    String variable = environment.isOfService(variable(name)) ? "" : variable(name);
    String value = configuration.getString(variable, name, otherwise);
    return value == null ? otherwise : value.trim();
  }

  /** Empty if the setting has no value. */
  Optional<String> optional(String name) {
    return Optional.of(text(name, "")).filter(value -> !value.isEmpty());
  }

  /** The default is false. */
  boolean flag(String name) {
    return flag(name, false);
  }

  boolean flag(String name, boolean otherwise) {
    String value = text(name, String.valueOf(otherwise));
    if (!value.equals("true") && !value.equals("false")) {
      throw wrong(name, value, "true or false");
    }
    return value.equals("true");
  }

  long number(String name, long otherwise, long least) {
    String value = text(name, String.valueOf(otherwise));
    try {
      long number = Long.parseLong(value);
      if (number >= least) {
        return number;
      }
    } catch (NumberFormatException e) {
      throw wrong(name, value, "a whole number");
    }
    throw wrong(name, value, "at least " + least);
  }

  @Override
  public int whole(String name, int otherwise, int least) {
    long number = number(name, otherwise, least);
    if (number > Integer.MAX_VALUE) {
      throw wrong(name, String.valueOf(number), "at most " + Integer.MAX_VALUE);
    }
    return (int) number;
  }

  @Override
  public double threshold(String name, double otherwise) {
    double value = fraction(name, otherwise);
    if (value == 0) {
      throw wrong(name, "0", "a fraction above 0, such as 0.9 for 90%");
    }
    return value;
  }

  double fraction(String name, double otherwise) {
    double value = decimal(name, otherwise);
    if (value > 1) {
      throw wrong(name, String.valueOf(value), "a fraction from 0 to 1");
    }
    return value;
  }

  @Override
  public double decimal(String name, double otherwise) {
    String value = text(name, String.valueOf(otherwise));
    try {
      double number = Double.parseDouble(value);
      if (number >= 0 && Double.isFinite(number)) {
        return number;
      }
    } catch (NumberFormatException e) {
      throw wrong(name, value, "a number, such as " + otherwise);
    }
    throw wrong(name, value, "zero or more");
  }

  Set<String> words(String name) {
    return Arrays.stream(text(name, "").split(","))
        .map(String::trim)
        .filter(word -> !word.isEmpty())
        .collect(Collectors.toCollection(TreeSet::new));
  }

  static InvalidSettingException wrong(String name, String value, String expected) {
    return new InvalidSettingException(name, value, "invalid value", "use " + expected);
  }
}

// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.cli;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.apache.zeppelin.clustering.config.Quantity;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Reads the values of options and parameters that have several usual spellings. */
final class Arguments {

  private Arguments() {}

  /** A shell replaces {@code ~} neither after {@code --option=} nor in quotes. */
  static Path path(String text) {
    return text.startsWith("~/") && !Files.exists(Path.of(text))
        ? Path.of(
            System.getenv().getOrDefault("HOME", System.getProperty("user.home")),
            text.substring(2))
        : Path.of(text);
  }

  /** Java replaces the bytes that the locale cannot decode, which would name somebody else. */
  static String text(String text) {
    if (text.indexOf('\uFFFD') >= 0) { // The replacement character.
      throw new TypeConversionException(
          "the locale cannot read '" + text + "'. Set one for UTF-8, such as LC_ALL=C.UTF-8");
    }
    return text;
  }

  private static long time(String text, TimeUnit unit, String forms) {
    try {
      return Quantity.TIME.parse(text.strip(), unit.toMillis(1));
    } catch (IllegalArgumentException | ArithmeticException e) {
      throw new TypeConversionException("'" + text + "': use " + forms);
    }
  }

  static final class Seconds implements ITypeConverter<Long> {
    @Override
    public Long convert(String text) {
      return time(text, TimeUnit.SECONDS, "seconds, or a time such as 90s, 15min or 2h");
    }
  }

  static final class Days implements ITypeConverter<Long> {
    @Override
    public Long convert(String text) {
      return time(text, TimeUnit.DAYS, "whole days, such as 30, 30d or 2w");
    }
  }
}

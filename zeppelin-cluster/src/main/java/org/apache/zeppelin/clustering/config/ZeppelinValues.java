// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.config;

import com.google.common.primitives.Ints;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Checks values of Zeppelin's own settings, which do not pass the module's parsers. Pure. */
public final class ZeppelinValues {

  private static final Pattern RANGE = Pattern.compile("(\\d{1,5})?:(\\d{1,5})?");
  private static final Pattern ANY_TEXT = Pattern.compile("(?i)password|secret|token|\\.html\\.");

  private ZeppelinValues() {}

  /**
   * Completes "use ..." if Zeppelin would fail with the value or misread it. Has no part of it.
   *
   * @param type as which Zeppelin reads the value
   */
  public static Optional<String> expected(String key, Class<?> type, String value) {
    if (key.endsWith(".encryptKey")) {
      int bytes = value.getBytes(StandardCharsets.UTF_8).length;
      return unless(Set.of(0, 16, 24, 32).contains(bytes), "16, 24 or 32 ASCII characters");
    }
    if (key.endsWith(".portRange")) {
      return unless(value.isEmpty() || isRange(value), "FIRST:LAST, such as 7002:7199");
    }
    if (key.equals("zeppelin.server.addr")) {
      return unless(value.matches(Types.HOST_FORM), Types.HOST.forms);
    }
    if (type == Boolean.class) {
      return unless(value.matches("(?i)true|false|yes|no|on|off"), "true or false");
    }
    if (type == Integer.class) {
      Integer number = Ints.tryParse(value);
      boolean port = key.endsWith(".port");
      int most = port ? Types.LAST_PORT : Integer.MAX_VALUE;
      return unless(
          number != null && number <= most && !(port && number < 0),
          "a whole number without a unit, at most " + most);
    }
    if (type == Long.class) {
      return unless(value.matches("-?\\d{1,18}"), "milliseconds without a unit");
    }
    if (type == Duration.class) {
      return unless(
          value.matches("-?\\d{1,18}(ms)?|(?i)(?=.)(\\d+h)?(\\d+m)?(\\d+s)?"),
          "milliseconds, or a time such as 90s, 10m or 2h");
    }
    boolean path = key.matches(".*\\.(dir|path)");
    boolean plain =
        value.isBlank() || (value.equals(value.strip()) && Types.TEXT.doubt(value).isEmpty());
    return unless(
        ANY_TEXT.matcher(key).find() || (plain && !(path && Doubt.VARIABLE.isIn(value))),
        "it without quotes, spaces around it, a comment, ~ and variables");
  }

  /** Zeppelin permits missing bounds. */
  private static boolean isRange(String value) {
    Matcher range = RANGE.matcher(value);
    if (!range.matches()) {
      return false;
    }
    int first = range.group(1) == null ? 1_024 : Integer.parseInt(range.group(1));
    int last = range.group(2) == null ? Types.LAST_PORT : Integer.parseInt(range.group(2));
    return first <= last && last <= Types.LAST_PORT;
  }

  private static Optional<String> unless(boolean valid, String forms) {
    return valid ? Optional.empty() : Optional.of(forms);
  }
}

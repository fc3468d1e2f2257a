// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.config;

import java.math.BigDecimal;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads numbers with units, such as {@code 1h 30min} or {@code 1.5 GB}. Immutable. */
public final class Quantity {

  static final Quantity COUNT = new Quantity(Map.of());
  static final Quantity PERCENT = new Quantity(Map.of("%", 1L));
  public static final Quantity TIME =
      new Quantity(
          Map.of(
              "ms msec millis millisecond milliseconds", 1L,
              "s sec secs second seconds", 1_000L,
              "m min mins minute minutes", 60_000L,
              "h hr hrs hour hours", 3_600_000L,
              "d day days", 86_400_000L,
              "w week weeks", 604_800_000L));
  static final Quantity SIZE =
      new Quantity(
          Map.of(
              "b byte bytes", 1L,
              "k kb ki kib", 1L << 10,
              "m mb mi mib", 1L << 20,
              "g gb gi gib", 1L << 30,
              "t tb ti tib", 1L << 40));

  private static final Pattern BARE = Pattern.compile("[+-]?(\\p{Nd}+|\\d{1,3}([_ ]\\d{3}){1,6})");

  /** Zeppelin turns a number in the JSON of an interpreter setting into 300.0 or 1.2E7. */
  private static final Pattern FROM_JSON = Pattern.compile("\\d+\\.0|\\d\\.\\d+E\\d{1,2}");

  /** In much of the world, 1.500 is one thousand five hundred. */
  private static final Pattern PART =
      Pattern.compile("(?![1-9]\\d{0,2}\\.\\d{3}\\D)(\\d{1,19}(?:\\.\\d{1,9})?) ?([A-Za-z%]+) ?");

  private final Map<String, Long> units = new HashMap<>();

  private Quantity(Map<String, Long> spellings) {
    spellings.forEach(
        (names, factor) -> {
          for (String name : names.split(" ", -1)) {
            units.put(name, factor);
          }
        });
  }

  /**
   * @param unit of a bare number and of the result, as a multiple of the smallest unit
   * @throws IllegalArgumentException if the text is not such a quantity
   * @throws ArithmeticException if the result is not a whole number, or too large
   */
  public long parse(String text, long unit) {
    if (BARE.matcher(text).matches()) {
      return Long.parseLong(text.replaceAll("[_ ]", ""));
    }
    if (FROM_JSON.matcher(text).matches()) {
      return new BigDecimal(text).longValueExact();
    }
    Matcher part = PART.matcher(text);
    BigDecimal sum = BigDecimal.ZERO;
    long previous = Long.MAX_VALUE;
    int end = 0;
    do {
      Types.require(part.region(end, text.length()).lookingAt());
      long factor = units.getOrDefault(part.group(2).toLowerCase(Locale.ROOT), previous);
      // A capital M can mean months.
      Types.require(factor < previous && !(this == TIME && part.group(2).equals("M")));
      sum = sum.add(new BigDecimal(part.group(1)).multiply(BigDecimal.valueOf(factor)));
      previous = factor;
      end = part.end();
    } while (end < text.length());
    return sum.divide(BigDecimal.valueOf(unit)).longValueExact();
  }
}

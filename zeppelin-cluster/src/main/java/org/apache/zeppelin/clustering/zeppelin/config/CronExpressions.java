// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.config;

import com.google.common.base.CharMatcher;
import com.google.common.base.Splitter;
import com.google.common.primitives.Ints;
import java.text.ParseException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.quartz.CronExpression;

/**
 * Parses schedules. Quartz 2.3.2 accepts some days that a month or a week lacks, and then searches
 * them for ever. Pure functions.
 */
@TouchesZeppelin("find the times of a schedule as Zeppelin does")
public final class CronExpressions {

  private static final Splitter FIELDS = Splitter.on(CharMatcher.anyOf(" \t")).omitEmptyStrings();
  private static final Splitter NUMBERS =
      Splitter.on(CharMatcher.inRange('0', '9').negate()).omitEmptyStrings();

  private static final int DAY_OF_MONTH = 3;
  private static final int DAY_OF_WEEK = 5;

  /** February has no day 28 days before its last. */
  private static final int MOST_DAYS_BEFORE_LAST = 27;

  private CronExpressions() {}

  /** Use this in place of Quartz's constructor. */
  public static CronExpression parse(String text) throws ParseException {
    Optional<String> endless = whyEndless(text);
    if (endless.isPresent()) {
      throw new ParseException(endless.get(), 0);
    }
    return new CronExpression(text);
  }

  /** Empty unless Quartz must not get the text. It finds all other mistakes itself. */
  public static Optional<String> whyEndless(String text) {
    List<String> fields = FIELDS.splitToList(text.toUpperCase(Locale.US));
    if (fields.size() <= DAY_OF_WEEK) {
      return Optional.empty();
    }
    String day = fields.get(DAY_OF_MONTH);
    boolean fromLast = day.contains("L");
    if (day.contains("W") && !(fromLast ? has(day, 0, MOST_DAYS_BEFORE_LAST) : has(day, 1, 31))) {
      return Optional.of("W needs a day from 1 to 31, or from L-27 to L");
    }
    String weekday = fields.get(DAY_OF_WEEK);
    return weekday.contains("#") && !has(weekday, 1, 7)
        ? Optional.of("# needs a day of the week from 1 to 7")
        : Optional.empty();
  }

  /** True if all numbers in the field are in this range. */
  private static boolean has(String field, int least, int most) {
    return NUMBERS.splitToList(field).stream()
        .map(Ints::tryParse)
        .allMatch(number -> number != null && number >= least && number <= most);
  }
}

// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.config;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertNotNull;

import java.text.ParseException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Date;
import java.util.List;
import java.util.SimpleTimeZone;
import org.junit.Test;
import org.quartz.CronExpression;

/** Quartz ends its search for each expression that is accepted. */
public class CronExpressionsTest {

  private static final Instant START = Instant.parse("2027-01-01T00:00:00Z");

  /** Quartz asks its time zone in each step, so this ends an endless search without a clock. */
  private static final class Impatient extends SimpleTimeZone {
    private static final long serialVersionUID = 1;
    private int steps;

    Impatient() {
      super(0, "impatient");
    }

    @Override
    public int getRawOffset() {
      if (++steps > 10_000) {
        throw new IllegalStateException("endless");
      }
      return 0;
    }

    @Override
    public int getOffset(long time) {
      return getRawOffset();
    }
  }

  private static boolean hangs(String text) {
    try {
      CronExpression cron = CronExpressions.parse(text);
      for (int day = 0; day < 730; day += 13) {
        cron.setTimeZone(new Impatient());
        cron.getNextValidTimeAfter(Date.from(START.plus(Duration.ofDays(day))));
      }
      return false;
    } catch (ParseException e) {
      return false;
    } catch (IllegalStateException e) {
      return true;
    }
  }

  @Test
  public void noAcceptedDayHangs() {
    List<String> texts = new ArrayList<>();
    for (int n = 0; n <= 33; n++) {
      for (String day : List.of("@", "@W", "0@w", "5,@W", "@W,5", "5W,@", "L-@", "L-@W", "l-0@w")) {
        texts.add("0 0 3 " + day.replace("@", String.valueOf(n)) + " * ?");
      }
      for (String day : List.of("@", "@L", "@#1", "@#5", "2#@", "1-@#1", "@-2#1", "MON#@")) {
        texts.add(" 0\t0  3 ? * " + day.replace("@", String.valueOf(n)));
      }
    }
    texts.removeIf(text -> !hangs(text));
    assertEquals(List.of(), texts);
  }

  @Test
  public void daysThatExistAreAccepted() throws ParseException {
    for (String days :
        List.of("1W * ?", "31W * ?", "LW * ?", "L-27W * ?", "L-30 * ?", "? * 7#5", "? * WED#1")) {
      CronExpression cron = CronExpressions.parse("0 0 3 " + days);
      assertNotNull(days, cron.getNextValidTimeAfter(Date.from(START)));
    }
  }
}

// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.cron;

import java.text.ParseException;
import java.time.Instant;
import java.util.Date;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TimeZone;
import java.util.function.ObjLongConsumer;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.quartz.CronExpression;

/**
 * Finds the firings that become due as time passes. Quartz's scheduler cannot do that for a
 * cluster, because it reads the clock and the time zone of its machine. Has no clock; not
 * thread-safe.
 */
@TouchesZeppelin("find the times of a schedule as Zeppelin does")
final class Timetable {

  /** The resolution of a schedule. */
  static final long STEP_MILLIS = 1_000;

  /** A larger difference is no delay: the time was set, or the server was suspended. */
  private static final long JUMP_MILLIS = 60_000;

  private final Map<String, Row> rows = new HashMap<>();
  private final Watched watched;
  private long lastMillis;

  /** Receives each schedule that is new to the timetable, before its first firing. */
  @FunctionalInterface
  interface Watched {
    /**
     * @param afterMillis the timetable reports the firings after this time
     */
    void begins(String noteId, String cron, long afterMillis);
  }

  Timetable(Watched watched) {
    this.watched = watched;
  }

  /**
   * Returns the last firing after the first time, up to and including the second. Quartz can only
   * search forward, and a long period can have millions of firings, so this is a binary search.
   */
  static OptionalLong last(String cron, TimeZone zone, long afterMillis, long untilMillis) {
    Row row = new Row(cron, zone, afterMillis);
    if (row.next > untilMillis) {
      return OptionalLong.empty();
    }
    long found = row.next;
    long noneAfter = untilMillis;
    while (found < noneAfter) {
      long middle = found + (noneAfter - found) / 2;
      long next = row.after(middle);
      if (next > middle && next <= untilMillis) {
        found = next;
      } else {
        noneAfter = middle;
      }
    }
    return OptionalLong.of(found);
  }

  private static final class Row {
    private final CronExpression cron;
    private long next;

    Row(String expression, TimeZone zone, long afterMillis) {
      try {
        cron = new CronExpression(expression);
      } catch (ParseException e) {
        throw new IllegalStateException("The scheduler has an invalid schedule: " + expression, e);
      }
      cron.setTimeZone(zone);
      next = after(afterMillis);
    }

    long after(long millis) {
      Date time = cron.getNextValidTimeAfter(Date.from(Instant.ofEpochMilli(millis)));
      return time == null ? Long.MAX_VALUE : time.toInstant().toEpochMilli();
    }

    /** Passes over all due firings but the last, without visiting each one of a long period. */
    void skipToLast(long nowMillis) {
      long back = STEP_MILLIS;
      while (nowMillis - back > next && after(nowMillis - back) > nowMillis) {
        back *= 2;
      }
      for (long time = after(nowMillis - back); time <= nowMillis; time = after(time)) {
        next = time;
      }
    }
  }

  /**
   * Reports the firings since the last call; after a jump forward only the last of each note, as
   * Quartz does. A new schedule begins with the present second.
   *
   * @param schedules the cron expression of each note
   */
  void advance(
      Map<String, String> schedules, TimeZone zone, long nowMillis, ObjLongConsumer<String> due) {
    if (nowMillis < lastMillis - JUMP_MILLIS) {
      rows.clear();
    }
    lastMillis = nowMillis;
    rows.keySet().retainAll(schedules.keySet());
    schedules.forEach(
        (noteId, expression) -> {
          Row row = rows.get(noteId);
          if (row == null
              || !row.cron.getCronExpression().equalsIgnoreCase(expression)
              || !row.cron.getTimeZone().getID().equals(zone.getID())) {
            row = new Row(expression, zone, nowMillis - STEP_MILLIS);
            rows.put(noteId, row);
            watched.begins(noteId, expression, nowMillis - STEP_MILLIS);
          }
          if (row.next < nowMillis - JUMP_MILLIS) {
            row.skipToLast(nowMillis);
          }
          for (; row.next <= nowMillis; row.next = row.after(row.next)) {
            due.accept(noteId, row.next);
          }
        });
  }
}

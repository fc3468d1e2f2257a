// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.cron;

import java.text.ParseException;
import java.time.Instant;
import java.util.Date;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TimeZone;
import java.util.function.ObjLongConsumer;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.zeppelin.config.CronExpressions;
import org.quartz.CronExpression;

/**
 * Finds the firings that become due as time passes. Quartz's scheduler cannot do that for a
 * cluster, because it reads the clock and the time zone of its machine. Has no clock; not
 * thread-safe.
 *
 * <p>If the time jumps forward, only the last firing runs, and the five before it are recorded as
 * missed. A firing in the hour that daylight saving time omits is missed too.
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

  /** Receives a schedule before its first firing, and again if a jump has passed over some. */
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
    private final String expression;
    private final String zoneId;
    private final Optional<CronExpression> cron;
    private long next;

    Row(String expression, TimeZone zone, long afterMillis) {
      this.expression = expression;
      this.zoneId = zone.getID();
      this.cron = parse(expression);
      cron.ifPresent(valid -> valid.setTimeZone(zone));
      next = after(afterMillis);
    }

    private static Optional<CronExpression> parse(String expression) {
      try {
        return Optional.of(CronExpressions.parse(expression));
      } catch (ParseException e) {
        // An earlier release has accepted it. It is never due, and stops no other schedule.
        return Optional.empty();
      }
    }

    long after(long millis) {
      return cron.map(valid -> valid.getNextValidTimeAfter(Date.from(Instant.ofEpochMilli(millis))))
          .map(time -> time.toInstant().toEpochMilli())
          .orElse(Long.MAX_VALUE);
    }

    /**
     * Returns the time before the first unreported firing that the other row has too, as after a
     * late tick; the given time if there is none up to it.
     */
    long beforeShared(Row other, long untilMillis) {
      long first = Math.max(next, after(untilMillis - JUMP_MILLIS));
      for (long time = first; time <= untilMillis; time = after(time)) {
        if (other.after(time - 1) == time) {
          return time - 1;
        }
      }
      return untilMillis;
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
   * Quartz does. A new schedule begins with the present second, and a new time zone with the last
   * call.
   *
   * @param schedules the cron expression of each note
   */
  void advance(
      Map<String, String> schedules, TimeZone zone, long nowMillis, ObjLongConsumer<String> due) {
    if (nowMillis < lastMillis - JUMP_MILLIS) {
      rows.clear();
    }
    long previousMillis = lastMillis;
    lastMillis = nowMillis;
    rows.keySet().retainAll(schedules.keySet());
    schedules.forEach(
        (noteId, expression) -> {
          Row row = rows.get(noteId);
          if (row == null || !row.expression.equalsIgnoreCase(expression)) {
            long from = nowMillis - STEP_MILLIS;
            if (row != null) {
              from = row.beforeShared(new Row(expression, zone, from), from);
            }
            row = begin(noteId, expression, zone, from);
          } else if (!row.zoneId.equals(zone.getID())) {
            row = begin(noteId, expression, zone, previousMillis);
          }
          report(noteId, row, nowMillis, due);
        });
  }

  private Row begin(String noteId, String expression, TimeZone zone, long afterMillis) {
    Row row = new Row(expression, zone, afterMillis);
    rows.put(noteId, row);
    watched.begins(noteId, expression, afterMillis);
    return row;
  }

  private void report(String noteId, Row row, long untilMillis, ObjLongConsumer<String> due) {
    long first = row.next;
    if (first < untilMillis - JUMP_MILLIS) {
      row.skipToLast(untilMillis);
    }
    if (row.next != first) {
      watched.begins(noteId, row.expression, row.next - 1);
    }
    for (; row.next <= untilMillis; row.next = row.after(row.next)) {
      due.accept(noteId, row.next);
    }
  }
}

// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.cron;

import static org.junit.Assert.assertEquals;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TimeZone;
import org.junit.Test;

/** Which firings are due when the time passes or jumps. */
public class TimetableTest {

  private final List<String> watched = new ArrayList<>();
  private final Timetable timetable =
      new Timetable((note, cron, after) -> watched.add(Instant.ofEpochMilli(after).toString()));
  private Map<String, String> schedules = Map.of("note", "0/10 * * * * ?");
  private String zone = "Europe/Berlin";

  private List<String> at(String time) {
    List<String> due = new ArrayList<>();
    timetable.advance(
        schedules,
        TimeZone.getTimeZone(zone),
        Instant.parse(time).toEpochMilli(),
        (note, millis) -> due.add(Instant.ofEpochMilli(millis).toString()));
    return due;
  }

  private void assertDue(String expected, String time) {
    assertEquals(
        expected, String.join(" ", at("2026-03-04T" + time + "Z")).replaceAll("2026-03-04T|Z", ""));
  }

  @Test
  public void eachFiringIsDueOnceAlsoIfTheTimeWavers() {
    assertDue("", "01:00:09.999");
    assertDue("01:00:10", "01:00:10");
    assertDue("", "01:00:08");
    assertDue("01:00:20 01:00:30", "01:00:35");
  }

  @Test
  public void aNewScheduleIsAnnouncedWithTheTimeAfterWhichItFires() {
    assertDue("01:00:10", "01:00:10.500");
    assertDue("01:00:20", "01:00:20");
    assertEquals(List.of("2026-03-04T01:00:09.500Z"), watched);
  }

  private String last(String cron, String after, String until) {
    OptionalLong time =
        Timetable.last(
            cron,
            TimeZone.getTimeZone(zone),
            Instant.parse(after).toEpochMilli(),
            Instant.parse(until).toEpochMilli());
    return time.isPresent() ? Instant.ofEpochMilli(time.getAsLong()).toString() : "none";
  }

  @Test
  public void theLastFiringOfALongPeriodIsFound() {
    String from = "2016-01-01T00:00:00Z";
    String noon = "2026-03-04T11:00:00Z";
    assertEquals(noon, last("* * * * * ?", from, "2026-03-04T11:00:00.999Z"));
    assertEquals("2026-01-31T22:59:59Z", last("* * * * 1 ?", from, noon));
    assertEquals("2020-01-01T11:00:00Z", last("0 0 12 1 1 ? 2020", from, noon));
    assertEquals(noon, last("0 0 12 * * ?", from, noon));
    assertEquals("2026-03-03T11:00:00Z", last("0 0 12 * * ?", from, "2026-03-04T10:59:59.999Z"));
    assertEquals("none", last("0 0 12 * * ?", noon, "2026-03-05T10:00:00Z"));
    assertEquals("none", last("* * * * * ?", noon, from));
  }

  @Test
  public void schedulesGoOnAfterAJump() {
    at("1970-01-02T00:00:00Z");
    assertDue("03:00:00", "03:00:05");
    assertDue("", "01:00:05");
    assertDue("01:00:10", "01:00:10");
  }

  @Test
  public void aLateFiringHasItsScheduledTime() {
    schedules = Map.of("note", "0 0 12 29 2 ?");
    at("2015-01-01T00:00:00Z");
    assertEquals(List.of("2024-02-29T11:00:00Z"), at("2026-03-04T01:00:00Z"));
  }

  @Test
  public void changesOfScheduleAndZoneApplyFromThePresentSecond() {
    assertDue("", "00:59:45");
    schedules = Map.of("note", "0 0 2 4 mar ? 2026");
    assertDue("01:00:00", "01:00:00.002");
    zone = "America/New_York";
    assertDue("", "06:59:59");
    assertDue("07:00:00", "07:00:00");
    assertDue("", "09:00:00");
  }

  @Test
  public void aLateTickLosesNoFiringOfAScheduleThatIsComputedAnew() {
    assertDue("", "01:00:05");
    zone = "Europe/Paris";
    assertDue("01:00:10", "01:00:15");
    schedules = Map.of("note", "0/30 * * * * ?");
    assertDue("01:00:30", "01:00:35");
  }

  @Test
  public void theFiringsThatAJumpPassesOverAreAnnounced() {
    assertDue("", "01:00:05");
    assertDue("03:00:00", "03:00:05");
    assertEquals(List.of("2026-03-04T01:00:04Z", "2026-03-04T02:59:59.999Z"), watched);
  }

  @Test(timeout = 20_000)
  public void anExpressionOnWhichQuartzHangsStopsNoOther() {
    schedules = Map.of("note", "0/10 * * * * ?", "endless", "0 0 3 0W * ?");
    assertDue("01:00:10", "01:00:10");
    assertEquals("none", last("0 0 3 L-29W * ?", "2026-02-01T00:00:00Z", "2027-03-01T00:00:00Z"));
  }

  @Test
  public void nothingIsDueForTheTimeWithoutASchedule() {
    Map<String, String> former = schedules;
    assertDue("", "01:00:05");
    schedules = Map.of();
    assertDue("", "01:00:15");
    schedules = former;
    assertDue("", "01:00:25");
  }

  @Test
  public void aNightlyNoteRunsOnceWhenDaylightSavingTimeEnds() {
    schedules = Map.of("note", "0 30 2 * * ?");
    List<String> due = new ArrayList<>();
    for (int minute = 0; minute < 300; minute++) {
      due.addAll(at(Instant.parse("2026-10-24T23:00:00Z").plusSeconds(60L * minute).toString()));
    }
    assertEquals(due.toString(), 1, due.size());
  }
}

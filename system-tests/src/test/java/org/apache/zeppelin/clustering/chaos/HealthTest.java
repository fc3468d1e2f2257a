// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.chaos;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;

import com.google.gson.Gson;
import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.Test;

public class HealthTest {

  private static final Instant EMPTIED = Instant.parse("2026-12-24T10:00:00Z");

  private static boolean hasNotes(String start, String heartbeat, boolean complete, int lost) {
    return hasNotes(start, heartbeat, complete, lost, 0);
  }

  private static boolean hasNotes(
      String start, String heartbeat, boolean complete, int lost, int toImport) {
    String server =
        String.format(
            "{'startTime':'2026-12-24T%sZ','heartbeat':'2026-12-24T%sZ',"
                + "'notes':{'complete':%b,'lostNotes':%d,'notesToImport':%d}}",
            start, heartbeat, complete, lost, toImport);
    return Health.hasNotes(new Gson().fromJson(server, JsonObject.class), EMPTIED);
  }

  @Test
  public void aServerHasItsNotesWhenItLacksNone() {
    assertTrue(hasNotes("10:00:05", "10:00:09.123", true, 0));
    assertFalse(hasNotes("10:00:05", "10:00:09.123", false, 0));
    assertFalse(hasNotes("10:00:05", "10:00:09.123", true, 1));
    assertFalse(hasNotes("10:00:05", "10:00:09.123", true, 0, 1));
    assertFalse("no report yet", Health.hasNotes(new JsonObject(), EMPTIED));
  }

  @Test
  public void reportsFromBeforeTheLossOfTheDiskDoNotCount() {
    assertFalse(hasNotes("09:00:00", "10:00:01", true, 0));
    assertFalse(hasNotes("10:00:05", "09:59:59", true, 0));
  }

  @Test
  public void aServerIsNotBlamedForTheSilenceOrLagOfAnother() throws InterruptedException {
    assertEquals("", lagOfFirst(Map.of(1, 7, 2, 7)));
    assertEquals("", lagOfFirst(Map.of(1, 7, 2, 7, 3, 6)));
  }

  @Test
  public void lagIsToldApartFromSilence() throws InterruptedException {
    assertEquals(
        "log index 7 is not reached: {1=6, 2=6, 3=7}", lagOfFirst(Map.of(1, 6, 2, 6, 3, 7)));
    assertEquals("only the servers [2, 3] answer", lagOfFirst(Map.of(2, 7, 3, 7)));
    assertEquals("only the servers [1] answer", lagOfFirst(Map.of(1, 7)));
  }

  private static String lagOfFirst(Map<Integer, Integer> indexes) throws InterruptedException {
    return Health.lag(
        List.of(1, 2, 3),
        List.of(1),
        0,
        n -> indexes.containsKey(n) ? new String[] {"OK", indexes.get(n).toString()} : null);
  }

  @Test
  public void disagreementNamesTheEntriesThatDiffer() throws InterruptedException {
    assertEquals("", disagreement("OK 7 a=1 b=2", "OK 7 a=1 b=2"));
    assertEquals(
        "the metadata of the servers differs in these entries: {1=[b=2], 2=[b=3, c=4]}",
        disagreement("OK 7 a=1 b=2", "OK 7 a=1 b=3 c=4"));
    assertEquals(
        "the servers did not reach the same log index: {1=7, 2=8}",
        disagreement("OK 7 a=1", "OK 8 a=1"));
  }

  private static String disagreement(String... answers) throws InterruptedException {
    return Health.disagreement(List.of(1, 2), 0, n -> answers[n - 1].split(" "));
  }

  @Test
  public void lateRunsHideNoOutage() {
    assertEquals("ok", levelOfWarnings("1 run is overdue.", "2 scheduled runs cannot start."));
    assertEquals("warning", levelOfWarnings("2 runs are overdue.", "host2 does not answer."));
  }

  private static String levelOfWarnings(String... titles) {
    JsonArray health = new JsonArray();
    for (String title : titles) {
      health.add(new Gson().fromJson("{level:'warning',title:'" + title + "'}", JsonObject.class));
    }
    return HealthRules.warnings(health).isEmpty() ? "ok" : "warning";
  }
}

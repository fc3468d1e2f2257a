// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.figures;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;

import java.util.List;
import java.util.Map;
import org.junit.Test;

/** The arithmetic of {@code dev/bench.sh team}. */
public class TeamFiguresTest {

  private final Report report = new Report();
  private final TeamFigures figures = new TeamFigures(report);

  private static String stat(int id, String name, int ticks) {
    return id
        + " ("
        + name
        + ") S 1 1 1 0 -1 0 7 7 7 7 "
        + (ticks - ticks / 2)
        + " "
        + ticks / 2
        + " 9 9";
  }

  private static ThreadTimes server(int workTicks, int jitTicks) {
    return new ThreadTimes(
        stat(1, "java", workTicks + jitTicks),
        List.of(stat(2, "C2 CompilerThre", jitTicks), stat(3, "qtp1-1", workTicks)));
  }

  private void settled(int servers, int delay, int ticks, long editMillis) {
    TeamWindow window = new TeamWindow(List.of(server(1, 0), server(ticks, 0)), 1);
    window.failures(0, 0);
    window.work(List.of(editMillis * 1_000_000), List.of(9_000_000L), Map.of());
    figures.add(servers, TeamFigures.SETTLED, delay, window);
  }

  private void assertReports(String part) {
    String text =
        report.text().replaceAll("\\s+", " ").replaceAll(" \\(\\S+ to \\S+\\)| ?, n=1", "");
    assertTrue(text, text.contains(part));
    assertFalse(text, text.contains("NaN") || text.contains("Infinity"));
  }

  @Test
  public void groupsNewAndEndedThreads() {
    ThreadTimes used =
        new ThreadTimes(
                stat(1, "java", 50),
                List.of(stat(2, "C2 CompilerThre", 16), stat(4, "a (b) 1", 3), stat(5, "cut", 4)))
            .since(server(10, 10));
    assertEquals(
        Map.of("C2 CompilerThre", 60L, "a (b) *", 70L, "ended threads", 170L),
        used.groups(Map.of(5L, "a (b) 22")));
    assertEquals(20, used.jitPercent(), 0);
  }

  @Test
  public void comparesWithPlainThreeServersAndAFastDisk() {
    settled(1, 0, 4, 2);
    settled(3, 0, 8, 8);
    settled(3, 5, 8, 23);
    settled(5, 0, 6, 8);
    assertReports("busiest server 40 ms an action 2 times a plain Zeppelin: 20");
    assertReports("8 ms 4 times a plain Zeppelin: 2 goal, at most 3 times baseline: MISSED");
    assertReports("9 ms 1 times a plain Zeppelin: 9 goal, at most 2 times baseline: met");
    assertReports("an edit, median, waits for 3 fsync times goal, at most 1.50: MISSED");
    assertReports("0.75 times 3 servers: 40");
    assertFalse(report.text().replaceAll("\\s+", " ").contains("at most 3 times baseline: met"));
  }

  @Test
  public void reportsAPartialRunInWhichAllActionsFail() {
    TeamWindow window = new TeamWindow(List.of(server(5, 0)), 1);
    window.failures(0, 7);
    window.work(List.of(), List.of(), Map.of());
    figures.add(5, TeamFigures.SETTLED, 5, window);
    assertReports("timed-out actions 7 goal, at most 0: MISSED");
  }

  @Test
  public void idleUseIsAShareOfOneCore() {
    TeamWindow window = new TeamWindow(List.of(server(120, 0)), 60);
    window.idle(Map.of());
    figures.add(3, TeamFigures.IDLE, 0, window);
    assertReports("processor, busiest server 2 % of a core");
    assertFalse(report.text().contains("goal"));
  }

  @Test
  public void warmUpSlowsDownForWorkButNotForCompilers() {
    WarmUp warmUp = new WarmUp();
    warmUp.step(List.of(server(0, 0)), "cpu  0 0 0 0 0 0 0 0 0 0");
    warmUp.step(List.of(server(100, 900)), "cpu  1000 0 0 0 0 0 0 0 0 0");
    assertEquals(1.5, warmUp.speed(), 1e-9);
    warmUp.step(List.of(server(850, 900)), "cpu  1750 0 0 200 50 0 0 0 0 0");
    assertEquals(1.1, warmUp.speed(), 1e-9);
  }

  @Test
  public void warmUpEndsWhenTheLastServerHasSettled() {
    WarmUp warmUp = new WarmUp();
    for (int step = 0; step <= 9; step++) {
      assertFalse(warmUp.isSettled());
      warmUp.step(
          List.of(server(100 * step, 0), server(100 * step, 100 * Math.min(step, 3))),
          "cpu  0 0 0 " + 1000 * step + " 0 0 0 0");
    }
    assertTrue(warmUp.isSettled());
  }
}

// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.figures;

import java.util.HashMap;
import java.util.Map;

/**
 * Reports the windows of {@code dev/bench.sh team} with their baselines and goals. Add fewer
 * servers and shorter delays first. A comparison is left out if its baseline was not measured.
 */
public final class TeamFigures {

  public static final String SETTLED = "JIT settled";
  public static final String IDLE = "idle";

  /** The limit for "one fsync time": a result above it is closer to two. */
  private static final double ONE_FSYNC = 1.5;

  private static final Map<String, Double> TIMES_PLAIN =
      Map.of(TeamWindow.RUN, 2.0, TeamWindow.EDIT, 3.0);
  private static final Map<String, Double> LIMITS =
      Map.of(
          TeamWindow.JIT,
          WarmUp.SETTLED_PERCENT,
          TeamWindow.FAILED,
          0.0,
          TeamWindow.TIMED_OUT,
          0.0);

  private final Report report;
  private final Map<String, Double> known = new HashMap<>();

  public TeamFigures(Report report) {
    this.report = report;
  }

  public static String site(int servers) {
    return servers == 1 ? "plain" : servers + " servers";
  }

  /** The beginning of the names of a window's rows. */
  public static String title(int servers, String period, int fsyncMillis) {
    return site(servers) + ", " + period + ", fsync +" + fsyncMillis + " ms: ";
  }

  public void add(int servers, String period, int fsyncMillis, TeamWindow window) {
    boolean settled = period.equals(SETTLED);
    for (String row : window.values.keySet()) {
      String name = title(servers, period, fsyncMillis) + row;
      String unit = window.units.get(row);
      double value = window.values.get(row);
      double plain = known.getOrDefault(title(1, period, fsyncMillis) + row, 0.0);
      if (plain > 0) {
        report.add(name, unit, value, "a plain Zeppelin", plain);
        if (!period.equals(IDLE) && fsyncMillis == 0 && TIMES_PLAIN.containsKey(row)) {
          report.atMostTimes(name, TIMES_PLAIN.get(row));
        }
      } else {
        report.add(name, unit, value);
      }
      known.put(name, value);
      if (settled && LIMITS.containsKey(row)) {
        report.atMost(name, LIMITS.get(row));
      }
    }
    if (settled && servers > 1 && fsyncMillis > 0) {
      fsyncTimes(servers, fsyncMillis, TeamWindow.EDIT);
      fsyncTimes(servers, fsyncMillis, TeamWindow.RUN);
    }
    if (settled && servers > 3) {
      besideThree(servers, fsyncMillis, TeamWindow.BUSIEST);
      besideThree(servers, fsyncMillis, TeamWindow.WITHOUT_JIT);
    }
  }

  private void fsyncTimes(int servers, int fsyncMillis, String row) {
    String slow = title(servers, SETTLED, fsyncMillis) + row;
    String fast = title(servers, SETTLED, 0) + row;
    if (known.containsKey(slow) && known.containsKey(fast)) {
      String name = slow + ", waits for";
      report.add(name, "fsync times", (known.get(slow) - known.get(fast)) / fsyncMillis);
      if (row.equals(TeamWindow.EDIT)) {
        report.atMost(name, ONE_FSYNC);
      }
    }
  }

  private void besideThree(int servers, int fsyncMillis, String row) {
    String more = title(servers, SETTLED, fsyncMillis) + row;
    double three = known.getOrDefault(title(3, SETTLED, fsyncMillis) + row, 0.0);
    if (known.containsKey(more) && three > 0) {
      String name = more + ", beside three";
      report.add(name, "ms an action", known.get(more), site(3), three);
    }
  }
}

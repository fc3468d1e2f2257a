// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.figures;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Decides how fast users work until the JIT compilers have settled. On a saturated machine, the
 * compiler threads get too little time to finish, so all other work gets only a part of it.
 */
public final class WarmUp {

  static final double SETTLED_PERCENT = 10;

  private static final double WORK_SHARE = 0.55;
  private static final double MAX_GROWTH = 1.5;
  private static final double MAX_SPEED = 10;
  private static final int STEPS = 6;
  private static final int MILLIS_PER_TICK = 10;

  private final List<List<ThreadTimes>> readings = new ArrayList<>();
  private long allTicks;
  private long idleTicks;
  private double speed = 1;

  /** Adds a reading of the servers, and of the first line of {@code /proc/stat}. */
  public void step(List<ThreadTimes> servers, String machine) {
    // user, nice, system, idle, iowait, irq, softirq, steal
    long[] ticks =
        Arrays.stream(machine.split(" +")).skip(1).limit(8).mapToLong(Long::parseLong).toArray();
    long all = Arrays.stream(ticks).sum();
    long idle = ticks[3] + ticks[4];
    readings.add(servers);
    if (readings.size() > 1) {
      double jit = last(1).stream().mapToDouble(ThreadTimes::jit).sum() / MILLIS_PER_TICK;
      double work = 1 - (idle - idleTicks + jit) / (all - allTicks);
      double growth = WORK_SHARE / Math.max(work, WORK_SHARE / MAX_GROWTH);
      speed = Math.max(1, Math.min(MAX_SPEED, speed * growth));
    }
    allTicks = all;
    idleTicks = idle;
  }

  /** The number by which the users divide their pauses. */
  public double speed() {
    return speed;
  }

  /** The largest share of the compilers in the time of a server, over the last six steps. */
  public double jitPercent() {
    return last(STEPS).stream().mapToDouble(ThreadTimes::jitPercent).max().orElseThrow();
  }

  public boolean isSettled() {
    return readings.size() > STEPS && jitPercent() <= SETTLED_PERCENT;
  }

  private List<ThreadTimes> last(int steps) {
    int now = readings.size() - 1;
    return ThreadTimes.between(readings.get(Math.max(0, now - steps)), readings.get(now));
  }
}

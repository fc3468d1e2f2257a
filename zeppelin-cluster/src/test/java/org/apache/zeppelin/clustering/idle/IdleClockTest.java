// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.idle;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Random;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.config.InvalidSettingException;
import org.apache.zeppelin.clustering.config.Settings;
import org.junit.Test;

/** When an idle process gets its notice, and when it is stopped. */
public class IdleClockTest {

  private static final long REPORT = 3_000;
  private static final long LAG = 1_500;

  /** Runs begin and end at any time, their reports are late, and checks come irregularly. */
  @Test
  public void stopsNeitherEarlyNorWithoutAFullNoticeAndNotMuchLater() {
    for (long seed = 0; seed < 300; seed++) {
      Random random = new Random(seed);
      IdleLimit limit = new IdleLimit(10_000 + random.nextInt(60_000), 0, 20_000, true);
      IdleClock clock = new IdleClock(REPORT, 0);
      long uses = 0;
      long begin = 0;
      long end = 0;
      long warned = -1;
      long now = 0;
      IdleClock.Step step = IdleClock.Step.NOTHING;
      while (step != IdleClock.Step.STOP) {
        long pause = 1 + random.nextInt(5_000);
        if (now >= end + LAG && random.nextInt(12) == 0) {
          uses++;
          begin = now + random.nextInt((int) pause);
          end = begin + random.nextInt(random.nextBoolean() ? 2_000 : 200_000);
          warned = -1;
        }
        now += pause;
        clock.observe(uses, now >= begin + LAG && now < end + LAG, now);
        step = clock.next(limit, now);
        if (step == IdleClock.Step.WARN) {
          clock.warned(now);
          warned = now;
        }
        assertTrue("seed " + seed, now <= end + limit.stopMillis + 30_000);
      }
      assertTrue("seed " + seed, now - end >= limit.stopMillis);
      assertTrue("seed " + seed, warned >= end && now - warned >= limit.noticeMillis);
    }
  }

  private static IdleClock idleSinceZero() {
    IdleClock clock = new IdleClock(REPORT, -REPORT);
    clock.observe(0, false, 0);
    return clock;
  }

  @Test
  public void evictionNeedsItsOwnLimitAndANotice() {
    IdleClock clock = idleSinceZero();
    IdleLimit limit = new IdleLimit(0, 10_000, 2_000, true);
    assertFalse(clock.isEvictable(limit, 50_000));
    assertEquals(IdleClock.Step.WARN, clock.next(limit, 50_000));
    clock.warned(50_000);
    assertFalse(clock.isEvictable(limit, 51_999));
    assertTrue(clock.isEvictable(limit, 52_000));
    assertFalse(clock.isEvictable(new IdleLimit(10_000, 0, 2_000, true), 52_000));
    assertEquals(IdleClock.Step.ASK, clock.next(limit, 900_000));
  }

  @Test
  public void onlyWarmProcessesHaveALimitUnlessOneIsSet() {
    Config settings =
        Config.DEFAULTS.with(Settings.IDLE_WARM_TIMEOUT_MS, 600).with(Settings.IDLE_NOTICE_MS, 900);
    IdleClock clock = idleSinceZero();
    assertEquals(
        IdleClock.Step.NOTHING, clock.next(IdleLimit.ofUsed(settings, Map.of(), true), 1L << 40));
    assertEquals(IdleClock.Step.STOP, clock.next(IdleLimit.ofWarm(settings, Map.of(), 0), 600));
    assertEquals(
        IdleClock.Step.NOTHING, clock.next(IdleLimit.ofWarm(settings, Map.of(), 400), 999));
    assertEquals(IdleClock.Step.STOP, clock.next(IdleLimit.ofWarm(settings, Map.of(), 400), 1_000));
  }

  @Test
  public void aPropertyOverridesTheLimitForAll() {
    Config settings =
        Config.DEFAULTS
            .with(Settings.IDLE_TIMEOUT_MS, 5)
            .with(Settings.IDLE_WARM_TIMEOUT_MS, 0)
            .with(Settings.IDLE_NOTICE_MS, 0);
    assertEquals(
        5,
        IdleLimit.ofUsed(settings, Map.of(Settings.IDLE_TIMEOUT_MS.key(), " "), true).stopMillis);
    assertEquals(
        0,
        IdleLimit.ofUsed(settings, Map.of(Settings.IDLE_TIMEOUT_MS.key(), "0"), true).stopMillis);
    assertEquals(
        70,
        IdleLimit.ofUsed(settings, Map.of(Settings.IDLE_TIMEOUT_MS.key(), "70"), true).stopMillis);
    for (String wrong : List.of("-1", "soon", "9".repeat(30))) {
      assertThrows(
          InvalidSettingException.class,
          () -> IdleLimit.ofUsed(settings, Map.of(Settings.IDLE_TIMEOUT_MS.key(), wrong), true));
    }
  }
}

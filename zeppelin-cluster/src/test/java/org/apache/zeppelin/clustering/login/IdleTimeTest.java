// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.login;

import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;

import java.util.Random;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.config.Fixed;
import org.apache.zeppelin.clustering.config.Settings;
import org.junit.Test;

/** No session may end early, even if other servers see its use late and their clocks differ. */
public class IdleTimeTest {

  private static final long TOUCH = 60_000;
  private static final long CLOCKS = 300_000;
  private static final Config SETTINGS =
      Config.DEFAULTS
          .with(Settings.LOGIN_TOUCH_INTERVAL_MS, TOUCH)
          .with(Fixed.CLOCK_DIFFERENCE_MS, CLOCKS);

  @Test
  public void aSessionInUseTimesOutOnNoServer() {
    Random random = new Random(7);
    for (int run = 0; run < 2_000; run++) {
      long timeout = 1 + random.nextInt(3_600_000);
      long clockOfTheOther = random.nextInt((int) CLOCKS);
      long written = 0;
      long now = 0;
      for (int use = 0; use < 50; use++) {
        // The next use comes before the timeout.
        long pause = (long) (random.nextDouble() * timeout);
        long looked = now + (long) (random.nextDouble() * pause);
        assertFalse(
            "timeout " + timeout,
            IdleTime.isOver(looked + clockOfTheOther, written, timeout, SETTINGS));
        now += pause;
        if (IdleTime.isToBeWritten(now, written, timeout, SETTINGS)) {
          written = now;
        }
      }
    }
  }

  @Test
  public void anIdleSessionTimesOut() {
    long timeout = 1_000_000;
    assertFalse(IdleTime.isOver(timeout + TOUCH + CLOCKS, 0, timeout, SETTINGS));
    assertTrue(IdleTime.isOver(timeout + TOUCH + CLOCKS + 1, 0, timeout, SETTINGS));
    assertFalse(IdleTime.isOver(Long.MAX_VALUE, 0, -1, SETTINGS));
  }

  @Test
  public void theUseOfASessionIsWrittenOncePerInterval() {
    assertFalse(IdleTime.isToBeWritten(TOUCH - 1, 0, 86_400_000, SETTINGS));
    assertTrue(IdleTime.isToBeWritten(TOUCH, 0, 86_400_000, SETTINGS));
    // A short timeout needs more frequent writes.
    assertTrue(IdleTime.isToBeWritten(2_500, 0, 10_000, SETTINGS));
    assertTrue(IdleTime.isToBeWritten(TOUCH, 0, -1, SETTINGS));
  }
}

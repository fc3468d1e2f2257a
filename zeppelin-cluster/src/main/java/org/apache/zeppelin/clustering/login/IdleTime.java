// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.login;

import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.config.Fixed;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.metadata.wire.LoginEntry;

/**
 * Decides when a session has timed out, and when its use is written to the metadata.
 *
 * <p>A server sees the use of a session on other servers only in the metadata. That information can
 * be late by the interval between two writes, and has the time of another clock. A session
 * therefore lasts longer than its timeout, by that interval and the possible difference of clocks.
 *
 * <p>Pure functions. Times are wall clock times in milliseconds.
 */
final class IdleTime {

  /** Minimum number of writes within the timeout of a session that is in use. */
  private static final int TOUCHES_PER_TIMEOUT = 4;

  /** How long a user may take on the login page of a provider. */
  static final long BEGUN_MILLIS = 600_000;

  private IdleTime() {}

  /**
   * True if no server can have seen the session used within its timeout. Always false for a
   * negative timeout.
   */
  static boolean isOver(long now, long lastAccess, long timeout, Config settings) {
    return timeout >= 0
        && now - lastAccess
            > timeout + interval(timeout, settings) + settings.get(Fixed.CLOCK_DIFFERENCE_MS);
  }

  /** As the other method, for the login in an entry. */
  static boolean isOver(long now, LoginEntry login, Config settings) {
    long timeout = SessionForm.isBegun(login) ? BEGUN_MILLIS : login.getTimeoutMillis();
    return isOver(now, login.getLastAccessMillis(), timeout, settings);
  }

  /** True if this use must be written to the metadata. */
  static boolean isToBeWritten(long lastAccess, long written, long timeout, Config settings) {
    return lastAccess - written >= interval(timeout, settings);
  }

  private static long interval(long timeout, Config settings) {
    return timeout < 0
        ? settings.get(Settings.LOGIN_TOUCH_INTERVAL_MS)
        : Math.min(settings.get(Settings.LOGIN_TOUCH_INTERVAL_MS), timeout / TOUCHES_PER_TIMEOUT);
  }
}

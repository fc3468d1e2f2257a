// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.health;

import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.apache.zeppelin.clustering.servers.wire.FailingOperation;

/**
 * Failures of one operation that belong together: no success separates them, or they follow each
 * other closely. Times are monotonic nanoseconds. Has no clock; not thread-safe.
 */
final class Spell {

  /** An election or a takeover causes failures for a shorter time. */
  private static final long LASTING_NANOS = TimeUnit.SECONDS.toNanos(10);

  /** A single attempt counts if it takes this long without a success. */
  static final long HANGING_NANOS = TimeUnit.SECONDS.toNanos(25);

  /** If nobody tries again, nothing shows a repair. The report ends between these two times. */
  private static final long MIN_REPORT_NANOS = TimeUnit.SECONDS.toNanos(45);

  private static final long MAX_REPORT_NANOS = TimeUnit.MINUTES.toNanos(10);

  /** Without a success, failures belong together for this time, as those of an hourly run do. */
  private static final long MEMORY_NANOS = TimeUnit.HOURS.toNanos(2);

  private final long begin;
  private long last;
  private long longestPause;
  private int count;
  private boolean succeededSince;
  private String subject = "";
  private String cause = "";

  /**
   * @param begin when the first attempt began
   */
  Spell(long begin) {
    this.begin = begin;
    this.last = begin;
  }

  void failed(String itsSubject, String itsCause, long now) {
    longestPause = Math.max(longestPause, now - last);
    last = now;
    count++;
    succeededSince = false;
    subject = itsSubject;
    cause = itsCause;
  }

  /** One success does not end the spell: an operation can fail for every second user. */
  void succeeded() {
    succeededSince = true;
  }

  long sinceLastFailure(long now) {
    return now - last;
  }

  /** True if a further failure begins another spell. */
  boolean isOver(long now) {
    return now - last > (succeededSince ? LASTING_NANOS : MEMORY_NANOS);
  }

  /** Empty unless the operation keeps failing. Rare attempts are reported for longer. */
  Optional<FailingOperation> report(String operation, long now) {
    boolean lasts = last - begin >= (count == 1 ? HANGING_NANOS : LASTING_NANOS);
    long shown = Math.min(MAX_REPORT_NANOS, Math.max(MIN_REPORT_NANOS, 2 * longestPause));
    if (!lasts || isOver(now) || now - last > shown) {
      return Optional.empty();
    }
    return Optional.of(describe(operation, now));
  }

  FailingOperation describe(String operation, long now) {
    long millis = TimeUnit.NANOSECONDS.toMillis(now - begin);
    return new FailingOperation(operation, subject, count, millis, cause);
  }
}

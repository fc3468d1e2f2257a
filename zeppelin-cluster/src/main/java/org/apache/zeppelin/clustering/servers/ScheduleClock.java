// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.servers;

import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.apache.zeppelin.clustering.servers.wire.Heartbeat;
import org.apache.zeppelin.clustering.servers.wire.HeartbeatReply;

/**
 * The time by which notes are scheduled on this server. It comes from the leader's {@link
 * ClockAgreement}, and advances with the monotonic clock between two answers. Thread-safe.
 */
public final class ScheduleClock {

  /** Within this difference the own wall clock counts, because it lacks the delay of heartbeats. */
  public static final long TOLERANCE_MILLIS = 1_000;

  private final LongSupplier nanoTicker;
  private final LongSupplier wallMillis;

  private OptionalLong offset = OptionalLong.empty();

  /**
   * @param nanoTicker must not follow steps of the wall clock, as {@link ElapsedTime} does
   */
  ScheduleClock(LongSupplier nanoTicker, LongSupplier wallMillis) {
    this.nanoTicker = nanoTicker;
    this.wallMillis = wallMillis;
  }

  synchronized void addTo(Heartbeat heartbeat) {
    heartbeat.setWallMillis(wallMillis.getAsLong());
    offset.ifPresent(known -> heartbeat.setScheduleMillis(tickMillis() + known));
  }

  synchronized void received(HeartbeatReply reply) {

    if (reply.getScheduleMillis() != 0) {
      offset = OptionalLong.of(reply.getScheduleMillis() - tickMillis());
    }
  }

  /** Milliseconds since 1970; empty until the servers have agreed on a time. */
  public synchronized OptionalLong now() {
    long own = wallMillis.getAsLong();
    if (offset.isEmpty()) {
      return OptionalLong.empty();
    }
    long agreed = tickMillis() + offset.getAsLong();
    return OptionalLong.of(Math.abs(own - agreed) <= TOLERANCE_MILLIS ? own : agreed);
  }

  /** Like {@link #now}, with the own wall clock as the last resort. */
  public long estimate() {
    return now().orElseGet(wallMillis);
  }

  private long tickMillis() {
    return TimeUnit.NANOSECONDS.toMillis(nanoTicker.getAsLong());
  }
}

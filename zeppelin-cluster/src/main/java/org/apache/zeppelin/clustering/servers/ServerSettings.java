// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.servers;

import java.util.concurrent.TimeUnit;

/** Interval of heartbeats and timeout of sessions. Must be the same on every server. Immutable. */
public final class ServerSettings {

  /**
   * Highest number of heartbeats that the leader receives per second, if the session timeout allows
   * it. Each one costs it time.
   */
  private static final long HEARTBEATS_PER_SECOND = 30;

  /** Lowest number of renewals within the timeout of a session. */
  private static final int RENEWALS = 3;

  private final long heartbeatIntervalMillis;
  private final long sessionTimeoutMillis;
  private final long loadWindowMillis;
  private final long requestTimeoutMillis;
  private final int format;

  /**
   * @param heartbeatIntervalMillis time between two heartbeats in a cluster of up to 30 servers;
   *     see {@link #heartbeatIntervalNanos(int)}
   * @param sessionTimeoutMillis time without heartbeats after which the leader ends a session; at
   *     least three heartbeat intervals
   * @param loadWindowMillis time over which CPU and memory use are averaged; at least one heartbeat
   *     interval
   * @param requestTimeoutMillis timeout for closing this server's session
   * @param format the highest format of the metadata to which this server agrees. It can be lower
   *     than the one that this release supports
   * @throws IllegalArgumentException if a value is invalid; the message names the setting
   */
  public ServerSettings(
      long heartbeatIntervalMillis,
      long sessionTimeoutMillis,
      long loadWindowMillis,
      long requestTimeoutMillis,
      int format) {
    require(
        heartbeatIntervalMillis > 0,
        "zeppelin.cluster.heartbeat.interval.ms",
        heartbeatIntervalMillis,
        "must be positive");
    require(
        sessionTimeoutMillis >= RENEWALS * heartbeatIntervalMillis,
        "zeppelin.cluster.session.timeout.ms",
        sessionTimeoutMillis,
        "must be at least three times zeppelin.cluster.heartbeat.interval.ms");
    require(
        loadWindowMillis >= heartbeatIntervalMillis,
        "zeppelin.cluster.load.window.ms",
        loadWindowMillis,
        "must be at least zeppelin.cluster.heartbeat.interval.ms");
    require(
        requestTimeoutMillis > 0,
        "zeppelin.cluster.request.timeout.ms",
        requestTimeoutMillis,
        "must be positive");
    this.heartbeatIntervalMillis = heartbeatIntervalMillis;
    this.sessionTimeoutMillis = sessionTimeoutMillis;
    this.loadWindowMillis = loadWindowMillis;
    this.requestTimeoutMillis = requestTimeoutMillis;
    this.format = format;
  }

  private static void require(boolean right, String setting, long value, String rule) {
    if (!right) {
      throw new IllegalArgumentException(setting + " is " + value + " but " + rule);
    }
  }

  public long heartbeatIntervalMillis() {
    return heartbeatIntervalMillis;
  }

  public long sessionTimeoutMillis() {
    return sessionTimeoutMillis;
  }

  public long loadWindowMillis() {
    return loadWindowMillis;
  }

  public long requestTimeoutMillis() {
    return requestTimeoutMillis;
  }

  /**
   * Returns the time between two heartbeats of a server in a cluster of this size. With more than
   * 30 servers it grows, so that the load on the leader stays the same. It is at most a third of
   * the session timeout. A longer interval also delays the detection of a crash.
   */
  long heartbeatIntervalNanos(int servers) {
    long shared = servers * TimeUnit.SECONDS.toNanos(1) / HEARTBEATS_PER_SECOND;
    long longest = sessionTimeoutNanos() / RENEWALS;
    return Math.min(Math.max(heartbeatIntervalNanos(), shared), longest);
  }

  long heartbeatIntervalNanos() {
    return TimeUnit.MILLISECONDS.toNanos(heartbeatIntervalMillis);
  }

  long sessionTimeoutNanos() {
    return TimeUnit.MILLISECONDS.toNanos(sessionTimeoutMillis);
  }

  public int format() {
    return format;
  }
}

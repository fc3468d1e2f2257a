// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.warm;

/** The settings of a server for warm interpreters. Immutable. */
public final class WarmSettings {

  private final boolean on;
  private final double memoryFraction;
  private final long leadMillis;
  private final long timeoutMillis;

  public WarmSettings(boolean on, double memoryFraction, long leadMillis, long timeoutMillis) {
    this.on = on;
    this.memoryFraction = memoryFraction;
    this.leadMillis = leadMillis;
    this.timeoutMillis = timeoutMillis;
  }

  public boolean on() {
    return on;
  }

  /** The part of a machine's memory that unused warm processes may have. */
  public double memoryFraction() {
    return memoryFraction;
  }

  /** How long before a scheduled run its processes are started. */
  public long leadMillis() {
    return leadMillis;
  }

  /** How long the warm-up code of a process may run. */
  public long timeoutMillis() {
    return timeoutMillis;
  }
}

// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.threads;

import java.util.Arrays;

/** A fixed number of monitors for any number of keys. Different keys can have the same monitor. */
public final class StripedLocks {

  private static final int STRIPES = 64;

  private final Object[] monitors = new Object[STRIPES];

  public StripedLocks() {
    Arrays.setAll(monitors, i -> new Object());
  }

  public Object of(String key) {
    return monitors[Math.floorMod(key.hashCode(), STRIPES)];
  }
}

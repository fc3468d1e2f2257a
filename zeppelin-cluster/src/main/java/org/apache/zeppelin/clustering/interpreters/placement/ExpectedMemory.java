// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters.placement;

import java.util.Locale;
import java.util.Map;

/** Estimates the memory of a process from the properties of its interpreter. Pure. */
public final class ExpectedMemory {

  private static final String PROPERTY = "zeppelin.cluster.process.memory.mb";
  private static final long DEFAULT_MEGABYTES = 256;

  private ExpectedMemory() {}

  public static long bytes(Map<String, String> properties) {
    String given = properties.getOrDefault(PROPERTY, "").trim();
    String driver =
        properties.getOrDefault("spark.driver.memory", "").trim().toLowerCase(Locale.ROOT);
    if (given.matches("[0-9]{1,9}")) {
      return Long.parseLong(given) << 20;
    }
    if (driver.matches("[0-9]{1,7}[mg]b?")) {
      return Long.parseLong(driver.replaceAll("\\D", "")) << (driver.contains("g") ? 30 : 20);
    }
    return DEFAULT_MEGABYTES << 20;
  }
}

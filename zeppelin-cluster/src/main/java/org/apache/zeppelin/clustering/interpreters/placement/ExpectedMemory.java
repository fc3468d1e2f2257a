// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters.placement;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;

/** Estimates the memory of a process from the properties of its interpreter. Pure. */
public final class ExpectedMemory {

  private static final String PROPERTY = "zeppelin.cluster.process.memory.mb";
  private static final String DRIVER = "spark.driver.memory";
  private static final long DEFAULT_MEGABYTES = 256;

  private ExpectedMemory() {}

  /** The properties of a user's {@code %conf} paragraph can only raise the setting's estimate. */
  public static long bytes(Map<String, String> setting, Map<String, String> conf) {
    Map<String, String> own = new HashMap<>(conf);
    own.remove(PROPERTY);
    return Math.max(bytes(setting), own.containsKey(DRIVER) ? bytes(own) : 0);
  }

  public static long bytes(Map<String, String> properties) {
    String given = properties.getOrDefault(PROPERTY, "").trim();
    String driver = properties.getOrDefault(DRIVER, "").trim().toLowerCase(Locale.ROOT);
    if (given.matches("[0-9]{1,9}")) {
      return Long.parseLong(given) << 20;
    }
    if (driver.matches("[0-9]{1,7}[mg]b?")) {
      return Long.parseLong(driver.replaceAll("\\D", "")) << (driver.contains("g") ? 30 : 20);
    }
    return DEFAULT_MEGABYTES << 20;
  }
}

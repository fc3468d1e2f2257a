// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters.placement;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.apache.zeppelin.clustering.config.Settings;

/** Estimates the memory of a process from the properties of its interpreter. Pure. */
public final class ExpectedMemory {

  private static final String DRIVER = "spark.driver.memory";
  private static final long DEFAULT_MEGABYTES = 256;

  private ExpectedMemory() {}

  /** The properties of a user's {@code %conf} paragraph can only raise the setting's estimate. */
  public static long bytes(Map<String, String> setting, Map<String, String> conf) {
    Map<String, String> own = new HashMap<>(conf);
    own.remove(Settings.PROCESS_MEMORY_MB.key());
    return Math.max(bytes(setting), own.containsKey(DRIVER) ? bytes(own) : 0);
  }

  public static long bytes(Map<String, String> properties) {
    Optional<Integer> given = Settings.PROCESS_MEMORY_MB.validIn(properties).flatMap(mb -> mb);
    String driver = properties.getOrDefault(DRIVER, "").trim().toLowerCase(Locale.ROOT);
    if (given.isPresent()) {
      return (long) given.get() << 20;
    }
    if (driver.matches("[0-9]{1,7}[mg]b?")) {
      return Long.parseLong(driver.replaceAll("\\D", "")) << (driver.contains("g") ? 30 : 20);
    }
    return DEFAULT_MEGABYTES << 20;
  }
}

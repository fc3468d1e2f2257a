// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.access;

import java.util.HashMap;
import java.util.Map;

/** Applies the changes made to a copy of a map to the map itself. Pure functions. */
public final class Edits {

  private Edits() {}

  /**
   * @param copied the copy before the changes
   * @param edited the copy after the changes
   * @param present the current map
   * @return the current map with the changes
   */
  public static Map<String, String> onto(
      Map<String, String> copied, Map<String, String> edited, Map<String, String> present) {
    Map<String, String> result = new HashMap<>(present);
    copied.keySet().stream().filter(key -> !edited.containsKey(key)).forEach(result::remove);
    edited.forEach(
        (key, value) -> {
          if (!value.equals(copied.get(key))) {
            result.put(key, value);
          }
        });
    return result;
  }
}

// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.apache.zeppelin.clustering.metadata.wire.PropertyDiff;

/** Computes and applies differences between the properties of a process and of its setting. */
public final class PropertyDiffs {

  /**
   * A run of a whole note sets these in its interpreters to select its own queue. If it starts the
   * process, they must not make the paragraphs of other notes wait in that queue.
   */
  public static final Set<String> OF_RUN = Set.of(".execution.mode", ".noteId");

  private PropertyDiffs() {}

  /** An empty difference. */
  public static PropertyDiff none() {
    return new PropertyDiff(new HashMap<>(), new HashSet<>());
  }

  /** Returns the changes that turn the first properties into the second ones. */
  public static PropertyDiff between(Map<String, String> before, Map<String, String> after) {
    Map<String, String> changed = new HashMap<>(after);
    changed.entrySet().removeAll(before.entrySet());
    Set<String> removed = new HashSet<>(before.keySet());
    removed.removeAll(after.keySet());
    return new PropertyDiff(changed, removed);
  }

  /** Applies the changes to the given properties. */
  public static void apply(PropertyDiff diff, Map<? super String, ? super String> properties) {
    properties.keySet().removeAll(diff.getRemoved());
    Map<String, String> changed = new HashMap<>(diff.getChanged());
    changed.keySet().removeAll(OF_RUN);
    properties.putAll(changed);
  }
}

// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.migration;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.words.Words;

/** What health says while the change from a shared storage waits. Immutable. */
public final class SharedHealth {

  public static final String EFFECT = "Notes cannot be used meanwhile. Nothing is converted yet.";

  private final List<String> awaited = new ArrayList<>();
  private final Set<String> steps = new LinkedHashSet<>();

  /**
   * @param names of the members in sentences, by id
   */
  public SharedHealth(MetadataView view, Map<String, String> names) {
    new TreeMap<>(names)
        .forEach(
            (id, name) -> {
              StorageChange.obstacles(view, id).ifPresent(steps::addAll);
              if (StorageChange.obstacles(view, id).filter(List::isEmpty).isEmpty()) {
                awaited.add(name);
              }
            });
    if (steps.isEmpty()) {
      steps.add("All servers must run with this setting. Each reads all notes first.");
    } else {
      steps.add("If the settings of zeppelin.notebook.storage have changed, restore them.");
      steps.add("Repair these files, or do without a note: 'zeppelin-cluster give-up NOTE'.");
    }
    steps.add("To go back, stop all servers, and start release 0.5.0 with its previous settings.");
  }

  public String title() {
    return "The change to own storage waits"
        + (awaited.isEmpty() ? "." : " for " + Words.names(awaited, "and") + ".");
  }

  public String[] steps() {
    return steps.toArray(new String[0]);
  }
}

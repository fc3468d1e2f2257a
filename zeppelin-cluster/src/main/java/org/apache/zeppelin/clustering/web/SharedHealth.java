// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.web;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.servers.StorageChange;
import org.apache.zeppelin.clustering.web.Statement.Level;
import org.apache.zeppelin.clustering.words.Words;

/** The statement about the change from a shared storage. A pure function. */
final class SharedHealth {

  private SharedHealth() {}

  /**
   * For a server with own storage, while the tree is still that of the shared one.
   *
   * @param names of the members in sentences, by id
   */
  static Statement change(MetadataView view, Map<String, String> names) {
    List<String> awaited = new ArrayList<>();
    Set<String> steps = new LinkedHashSet<>();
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
    steps.add("To go back, stop all servers, and start release 0.5.0 with its former settings.");
    return Statement.of(
        Level.ERROR,
        "The change to own storage waits"
            + (awaited.isEmpty() ? "." : " for " + Words.names(awaited, "and") + "."),
        "Notes cannot be used meanwhile. Nothing is converted yet.",
        steps.toArray(new String[0]));
  }
}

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

/** The statements about a shared storage, and about the change to own storage. Pure functions. */
final class SharedHealth {

  private SharedHealth() {}

  /** Only a notice: the cluster works as it was set up, and scripts check the exit status. */
  static Statement unfenced() {
    return Statement.of(
        Level.INFO,
        "The shared storage cannot reject a late write.",
        "A former owner of a note can overwrite newer text, or delete its file.",
        "To end this risk, set zeppelin.cluster.notes.storage=own on all servers, and keep the"
            + " settings of the storage. Then stop all servers, and start them.");
  }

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
    steps.add("To go back, stop all servers, and start them with their former settings.");
    return Statement.of(
        Level.ERROR,
        "The change to own storage waits"
            + (awaited.isEmpty() ? "." : " for " + Words.names(awaited, "and") + "."),
        "Notes cannot be used meanwhile. The former settings still work.",
        steps.toArray(new String[0]));
  }
}

// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.simulation;

import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.zeppelin.clustering.notes.tree.LocalTree;
import org.apache.zeppelin.clustering.simulation.schedule.Scheduler;

/** The list of notes of one server. */
final class SimulatedTree implements LocalTree {

  private final Runnable changed;

  /** The path of each note, by id. Replaced at each change. */
  private volatile Map<String, String> paths = Map.of();

  /**
   * @param changed called after a change of the list
   */
  SimulatedTree(Runnable changed) {
    this.changed = changed;
  }

  @Override
  public Map<String, String> paths() {
    return paths;
  }

  @Override
  public void apply(Map<String, Optional<String>> changes) {
    Map<String, String> next = new TreeMap<>(paths);
    changes.forEach((noteId, path) -> next.compute(noteId, (id, former) -> path.orElse(null)));
    Scheduler.current().step();
    paths = next;
    changed.run();
  }
}

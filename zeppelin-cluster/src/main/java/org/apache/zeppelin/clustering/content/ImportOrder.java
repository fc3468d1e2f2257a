// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.content;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.StoreEntry;

/**
 * Determines when each server imports the notes of its former storage, from the entry {@link
 * Schema#NOTE_STORE}. All first members of a cluster do so, one after another. Immutable.
 *
 * <p>The server with the most notes and permissions is the first. So if a new server has another
 * text of the same note, such as one of Zeppelin's examples, the text of the old server counts. All
 * servers must have counted their notes before.
 */
public final class ImportOrder {

  private static final int NOT_COUNTED = -1;

  private final long version;
  private final StoreEntry store;
  private final Map<String, Integer> left;

  public ImportOrder(Row<StoreEntry> entry) {
    version = entry.version();
    store = entry.value();
    left = store.isSetToImport() ? new TreeMap<>(store.getToImport()) : Map.of();
  }

  /** Returns the value for a new cluster. */
  static Map<String, Integer> of(Collection<String> members) {
    return members.stream().collect(Collectors.toMap(server -> server, server -> NOT_COUNTED));
  }

  /** Returns whether the notes of all servers are imported. */
  public boolean isComplete() {
    return left.isEmpty();
  }

  /** Returns whether the server still has to import its notes. */
  public boolean includes(String server) {
    return left.containsKey(server);
  }

  /** Returns whether the server has counted its notes. */
  public boolean isCounted(String server) {
    return left.getOrDefault(server, 0) != NOT_COUNTED;
  }

  /** Returns the number that a server has {@link #counted}; not positive without one. */
  public int count(String server) {
    return left.getOrDefault(server, 0);
  }

  /**
   * Returns the servers that the others wait for: those that have to count their notes or, if there
   * are none, the one that imports them.
   */
  public Set<String> awaited() {
    Set<String> uncounted = new TreeSet<>(left.keySet());
    uncounted.removeIf(this::isCounted);
    return uncounted.isEmpty()
        ? left.entrySet().stream()
            .max(Map.Entry.comparingByValue())
            .map(next -> Set.of(next.getKey()))
            .orElse(Set.of())
        : uncounted;
  }

  /**
   * Returns the command that stores how much a server has to import. A conflict means that the
   * entry has changed.
   *
   * @param number of notes and permissions
   */
  public List<Command> counted(String server, int number) {
    return change(servers -> servers.replace(server, number));
  }

  /** Returns the command after all notes of a server were imported, as {@link #counted}. */
  public List<Command> imported(String server) {
    return change(servers -> servers.remove(server));
  }

  /**
   * Returns the command that leaves out servers that were removed from the cluster.
   *
   * @return empty if there are none
   */
  public List<Command> retain(Collection<String> members) {
    return members.containsAll(left.keySet())
        ? List.of()
        : change(servers -> servers.keySet().retainAll(members));
  }

  private List<Command> change(Consumer<Map<String, Integer>> change) {
    Map<String, Integer> changed = new TreeMap<>(left);
    change.accept(changed);
    StoreEntry next = store.deepCopy().setToImport(changed);
    return List.of(Schema.NOTE_STORE.set(version, next));
  }
}

// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.content;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.metadata.Membership;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.StoreEntry;

/**
 * The servers that count when a note is saved, from the entry {@link Schema#NOTE_STORE}. They
 * follow the voters of the cluster. Immutable.
 *
 * <p>A save requires the version of the entry under which it counted the replicas. So its commit
 * fails if a replica was replaced or has lost its disk since it answered.
 */
public final class Replicas {

  private final long version;
  private final StoreEntry store;

  public Replicas(Row<StoreEntry> entry) {
    version = entry.version();
    store = entry.value();
  }

  /**
   * Returns the commands that create the entry for a new cluster. A conflict means that it exists.
   *
   * @param id random id of the store
   */
  public static List<Command> create(String id, Membership members) {
    StoreEntry store =
        new StoreEntry(id, members.voters()).setToImport(ImportOrder.of(members.all()));
    return List.of(Schema.NOTE_STORE.set(0, store));
  }

  /** Version of the entry. An answer of a replica counts only for the version it was asked with. */
  public long version() {
    return version;
  }

  /** The present replicas and those that will replace them, sorted. */
  public Set<String> servers() {
    Set<String> all = new TreeSet<>(store.getReplicas());
    if (store.isSetNextReplicas()) {
      all.addAll(store.getNextReplicas());
    }
    return all;
  }

  /** Returns whether these servers include enough replicas, so that a save may be committed. */
  boolean suffice(Collection<String> stored) {
    return isMajority(store.getReplicas(), stored)
        && (!store.isSetNextReplicas() || isMajority(store.getNextReplicas(), stored));
  }

  /**
   * Returns whether a segment cannot be read again, because all replicas lack it. Then it is
   * useless to wait for it.
   *
   * @param lacking the servers that do not have the segment
   */
  public boolean isLost(Collection<String> lacking) {
    return lacking.containsAll(servers());
  }

  private static boolean isMajority(Collection<String> replicas, Collection<String> stored) {
    return replicas.stream().filter(stored::contains).count() > replicas.size() / 2;
  }

  /**
   * Returns the next change that makes the voters the replicas. Call it again until it returns no
   * commands. A conflict means that the entry has changed.
   *
   * <p>The voters become the next replicas first. From then on, they get every save. They replace
   * the others when a majority of them also has everything older.
   *
   * @param complete the log index up to which a server has reported that it lacks no segments; 0 if
   *     it has not reported one
   * @return empty if the voters are the replicas, or if too few of them have all notes yet
   */
  public List<Command> follow(Collection<String> voters, ToLongFunction<String> complete) {
    List<String> next = List.copyOf(new TreeSet<>(voters));
    StoreEntry changed = store.deepCopy();
    if (next.equals(store.getReplicas())) {
      changed.unsetNextReplicas();
      return changed.equals(store) ? List.of() : commands(changed);
    }
    if (!isMajority(next, full(next, complete))) {
      return List.of();
    }
    if (next.equals(store.getNextReplicas())) {
      changed.setReplicas(next).unsetNextReplicas();
    } else {
      changed.setNextReplicas(next);
    }
    return commands(changed);
  }

  /** Returns the servers that have everything that is older than the entry. */
  private List<String> full(Collection<String> servers, ToLongFunction<String> complete) {
    // A report from before this version can be of a disk that was emptied since.
    return servers.stream()
        .filter(server -> complete.applyAsLong(server) >= version)
        .collect(Collectors.toList());
  }

  /**
   * Returns whether the disk of a server can be given up. If it is a replica, the other voters must
   * be the other replicas, and a majority of them must have all notes.
   *
   * @param others the voters without this server
   * @param complete as for {@link #follow}
   */
  public boolean canSpare(
      String server, Collection<String> others, ToLongFunction<String> complete) {
    if (!servers().contains(server)) {
      return true;
    }
    Set<String> voters = new TreeSet<>(others);
    voters.add(server);
    return !store.isSetNextReplicas()
        && voters.equals(new TreeSet<>(store.getReplicas()))
        && isMajority(others, full(others, complete));
  }

  /**
   * Returns the command that a server with a new or emptied directory commits before it stores or
   * reports anything. It gives the entry a new version, so that no save counts what the server had
   * stored before. A conflict has the same effect, because the entry was read after the loss.
   */
  public List<Command> renew() {
    return commands(store);
  }

  /**
   * Returns the command that makes the survivor of a lost majority the only replica. An import that
   * has not ended continues with its notes.
   *
   * @param former the id that the survivor had; empty if it is unknown
   */
  public List<Command> alone(String survivor, Optional<String> former) {
    Map<String, Integer> toImport = new TreeMap<>();
    former
        .filter(id -> store.isSetToImport())
        .map(id -> store.getToImport().get(id))
        .ifPresent(number -> toImport.put(survivor, number));
    return commands(new StoreEntry(store.getId(), List.of(survivor)).setToImport(toImport));
  }

  private List<Command> commands(StoreEntry changed) {
    return List.of(Schema.NOTE_STORE.set(version, changed));
  }
}

// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.web;

import com.google.common.collect.Sets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BinaryOperator;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.RowChange;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.Table;
import org.apache.zeppelin.clustering.metadata.wire.MembersEntry;
import org.apache.zeppelin.clustering.metadata.wire.ServerEntry;
import org.apache.zeppelin.clustering.metadata.wire.Session;
import org.apache.zeppelin.clustering.servers.Drain;

/** The changes of one log entry, from which events follow. Used by one thread. */
final class LogStep {

  /** The reason that a server gives when it ends its own session. */
  static final String STOPPED = "the server was stopped";

  private static final long NOT_YET = Long.MAX_VALUE;

  final long index;
  final long timeMillis;
  private final List<RowChange> changes = new ArrayList<>();

  /** Why a session has ended, by its server. */
  private final Map<String, String> ended = new HashMap<>();

  /** The change of an entry. Immutable. */
  static final class Change<V> {
    final String id;
    final Optional<V> before;
    final Optional<V> after;

    private Change(String id, Optional<V> before, Optional<V> after) {
      this.id = id;
      this.before = before;
      this.after = after;
    }
  }

  /**
   * @param timeMillis wall clock of the leader when the entry was proposed
   */
  LogStep(long index, long timeMillis) {
    this.index = index;
    this.timeMillis = timeMillis;
  }

  void changed(RowChange change) {
    changes.add(change);
  }

  void ended(Session session, String reason) {
    ended.putIfAbsent(session.getOwner(), reason);
  }

  /** Merges the changes of each row. */
  <V> Collection<Change<V>> changes(Table<V> table) {
    Map<String, Change<V>> merged = new LinkedHashMap<>();
    for (RowChange change : changes) {
      if (change.isIn(table)) {
        String id = change.id(table).orElseThrow();
        Optional<V> before =
            merged.containsKey(id) ? merged.get(id).before : change.before(table).map(Row::value);
        merged.put(id, new Change<>(id, before, change.after(table).map(Row::value)));
      }
    }
    return merged.values();
  }

  /**
   * Updates the times since when servers have no session.
   *
   * @param plannedStops when drained servers were stopped in an orderly way. The log can be a
   *     little behind or ahead of a status, so an entry begins with the drain and outlasts the
   *     return.
   */
  void sessions(Map<String, Long> silentSince, Map<String, Long> plannedStops) {
    for (Change<ServerEntry> change : changes(Schema.SERVERS)) {
      String server = change.id;
      if (change.after.isPresent()) {
        silentSince.remove(server);
        plannedStops.remove(server, NOT_YET);
        if (isDrained(change.after)) {
          plannedStops.put(server, NOT_YET);
        }
      } else {
        silentSince.put(server, timeMillis);
        plannedStops.remove(server);
        if (STOPPED.equals(ended.get(server)) && isDrained(change.before)) {
          plannedStops.put(server, timeMillis);
        }
      }
    }
  }

  private static boolean isDrained(Optional<ServerEntry> server) {
    return server.flatMap(Drain::of).isPresent();
  }

  Set<String> addedMembers() {
    return members((before, after) -> Sets.difference(after, before));
  }

  Set<String> removedMembers() {
    return members(Sets::difference);
  }

  /** The first record of the members is no change. */
  private Set<String> members(BinaryOperator<Set<String>> difference) {
    return changes(Schema.MEMBERS).stream()
        .filter(change -> change.before.isPresent() && change.after.isPresent())
        .map(change -> difference.apply(ids(change.before.get()), ids(change.after.get())))
        .findAny()
        .orElse(Set.of());
  }

  private static Set<String> ids(MembersEntry members) {
    return new TreeSet<>(members.getServers());
  }

  /** Returns why the session of the server has ended; empty if it has not. */
  Optional<String> ended(String server) {
    return Optional.ofNullable(ended.get(server));
  }
}

// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.web;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.metadata.state.Keys;
import org.apache.zeppelin.clustering.metadata.wire.Entry;
import org.apache.zeppelin.clustering.metadata.wire.EntryValue;
import org.apache.zeppelin.clustering.metadata.wire.Session;
import org.apache.zeppelin.clustering.servers.Drain;

/** The changes of one log entry that matter for events. Used by one thread. */
final class LogStep {

  /** Has the id of the last leader. */
  static final String LEADER = Keys.LOCK_PREFIX + "leader";

  /** The reason that a server gives when it ends its own session. */
  static final String STOPPED = "the server was stopped";

  private static final long NOT_YET = Long.MAX_VALUE;

  final long index;
  final long timeMillis;
  private final Map<String, Change> changes = new LinkedHashMap<>();

  /** Why a session has ended, by its server. */
  private final Map<String, String> ended = new HashMap<>();

  /** The change of an entry. Immutable. */
  static final class Change {
    final String key;
    final Optional<EntryValue> before;
    final Optional<EntryValue> after;

    private Change(String key, Optional<EntryValue> before, Optional<EntryValue> after) {
      this.key = key;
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

  /** Adds the change, or merges it with an earlier one of the same key. */
  void changed(String key, Optional<Entry> before, Optional<Entry> after) {
    if (matters(key)) {
      Change earlier = changes.get(key);
      changes.put(
          key,
          new Change(
              key,
              earlier == null ? before.map(Entry::getValue) : earlier.before,
              after.map(Entry::getValue)));
    }
  }

  private static boolean matters(String key) {
    return key.startsWith(Keys.SERVER_PREFIX)
        || key.startsWith(Keys.PROCESS_PREFIX)
        || key.startsWith(Keys.NOTE_PREFIX)
        || key.equals(Keys.NOTE_STORE)
        || key.equals(LEADER);
  }

  void ended(Session session, String reason) {
    ended.putIfAbsent(session.getOwner(), reason);
  }

  List<Change> changes(String prefix) {
    return changes.values().stream()
        .filter(change -> change.key.startsWith(prefix))
        .collect(Collectors.toList());
  }

  /**
   * Updates the times since when servers have no session.
   *
   * @param plannedStops when drained servers were stopped in an orderly way. The log can be a
   *     little behind or ahead of a status, so an entry begins with the drain and outlasts the
   *     return.
   */
  void sessions(Map<String, Long> silentSince, Map<String, Long> plannedStops) {
    for (Change change : changes(Keys.SERVER_PREFIX)) {
      String server = change.key.substring(Keys.SERVER_PREFIX.length());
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

  private static boolean isDrained(Optional<EntryValue> server) {
    return server.flatMap(value -> Drain.of(value.getServer())).isPresent();
  }

  /** Returns why the session of the server has ended; empty if it has not. */
  Optional<String> ended(String server) {
    return Optional.ofNullable(ended.get(server));
  }
}

// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.web;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataListener;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.RowChange;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.wire.Session;

/**
 * The latest events of the cluster, derived from the metadata log. Watch the metadata with it
 * before they are started: then it also has the events that are replayed from the log. Thread-safe.
 */
public final class Timeline implements MetadataListener {

  private static final int MOST = 500;

  private final Supplier<List<String>> members;
  private final Deque<EventJson> events = new ArrayDeque<>();
  private final Map<String, Long> silentSince = new HashMap<>();

  /** See {@link LogStep#sessions}. */
  private final Map<String, Long> plannedStops = new HashMap<>();

  /** Changes of the log entry that is being received; null in a snapshot, which has no times. */
  private LogStep step;

  /**
   * @param members ids of all members of the cluster; must not block
   */
  public Timeline(Supplier<List<String>> members) {
    this.members = members;
  }

  @Override
  public synchronized void proposed(long index, long leaderMillis) {
    step = new LogStep(index, leaderMillis);
  }

  @Override
  public synchronized void changed(RowChange change) {
    if (step != null) {
      step.changed(change);
    } else {
      plannedStops.clear();
    }
  }

  @Override
  public synchronized void sessionExpired(long index, Session session, String reason) {
    if (step != null) {
      step.ended(session, reason);
    }
  }

  @Override
  public boolean needsSaves() {
    return false;
  }

  @Override
  public synchronized void completed(long index) {
    if (step == null) {
      return;
    }
    Map<String, String> names = ServerNames.hosts(members.get());
    events.addAll(EventSentences.of(step, id -> names.getOrDefault(id, id), silentSince));
    while (events.size() > MOST) {
      events.removeFirst();
    }
    step.sessions(silentSince, plannedStops);
    step = null;
  }

  /** Returns the events after the log index, the oldest first. */
  synchronized List<EventJson> after(long index) {
    return events.stream().filter(event -> event.id > index).collect(Collectors.toList());
  }

  /** Returns at most this number of events, the newest first. */
  synchronized List<EventJson> newest(int most) {
    List<EventJson> newest = new ArrayList<>();
    events.descendingIterator().forEachRemaining(newest::add);
    return newest.subList(0, Math.min(most, newest.size()));
  }

  /** Returns the servers whose absence is planned, without stops up to this time of the leader. */
  synchronized List<String> stoppedAfterDrain(long millis) {
    return plannedStops.keySet().stream()
        .filter(id -> plannedStops.get(id) > millis)
        .collect(Collectors.toList());
  }

  /**
   * On the leader, writes its id to the log if another server led before. The log has no other
   * trace of an election. Call this about once a second. Does not block.
   */
  @SuppressWarnings("FutureReturnValueIgnored") // The next call repeats a commit that has failed.
  public static void recordLeader(Metadata metadata) {
    Optional<Row<String>> last = metadata.local().row(Schema.LEADER);
    String self = metadata.serverId();
    if (metadata.status().leading() && !last.map(Row::value).equals(Optional.of(self))) {
      metadata.commit(List.of(Schema.LEADER.set(Row.versionOf(last), self)));
    }
  }

  /** Returns when the session of the server ended, by the leader's clock; empty if unknown. */
  synchronized OptionalLong silentSince(String server) {
    Long since = silentSince.get(server);
    return since == null ? OptionalLong.empty() : OptionalLong.of(since);
  }
}

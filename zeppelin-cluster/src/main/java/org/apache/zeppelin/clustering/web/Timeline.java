// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.web;

import com.google.common.collect.Ordering;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataListener;
import org.apache.zeppelin.clustering.metadata.MetadataStatus;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.RowChange;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.wire.MembersEntry;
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

  /** The session of a removed server ends some seconds later, which is no event. */
  private final Set<String> removed = new HashSet<>();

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
      removed.clear();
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
    EventSentences.of(step, id -> names.getOrDefault(id, id), silentSince).stream()
        .filter(
            event ->
                !removed.contains(event.subject) || step.addedMembers().contains(event.subject))
        .forEach(events::add);
    while (events.size() > MOST) {
      events.removeFirst();
    }
    step.sessions(silentSince, plannedStops);
    removed.addAll(step.removedMembers());
    removed.removeAll(step.addedMembers());
    silentSince.keySet().removeAll(removed);
    plannedStops.keySet().removeAll(removed);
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
   * On the leader, writes its id and those of the members to the log if they have changed.
   * Listeners see no other trace of an election, or of a change of the members. Call this about
   * once a second. Does not block.
   */
  @SuppressWarnings("FutureReturnValueIgnored") // The next call repeats a commit that has failed.
  public static void recordLeaderAndMembers(Metadata metadata) {
    MetadataStatus status = metadata.status();
    if (!status.leading()) {
      return;
    }
    MetadataView view = metadata.local();
    String leader = metadata.serverId();
    if (!view.value(Schema.LEADER).equals(Optional.of(leader))) {
      metadata.commit(List.of(Schema.LEADER.set(view.version(Schema.LEADER), leader)));
    }
    MembersEntry members = new MembersEntry(Ordering.natural().sortedCopy(status.servers()));
    if (view.supports(Schema.MEMBERS) && !view.value(Schema.MEMBERS).equals(Optional.of(members))) {
      metadata.commit(List.of(Schema.MEMBERS.set(view.version(Schema.MEMBERS), members)));
    }
  }

  /** Returns when the session of the server ended, by the leader's clock; empty if unknown. */
  synchronized OptionalLong silentSince(String server) {
    Long since = silentSince.get(server);
    return since == null ? OptionalLong.empty() : OptionalLong.of(since);
  }
}

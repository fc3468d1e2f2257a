// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters;

import com.google.common.collect.Iterables;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.apache.zeppelin.clustering.metadata.ClusterIdentity;
import org.apache.zeppelin.clustering.metadata.Commands;
import org.apache.zeppelin.clustering.metadata.Format;
import org.apache.zeppelin.clustering.metadata.state.ApplyResult;
import org.apache.zeppelin.clustering.metadata.state.Keys;
import org.apache.zeppelin.clustering.metadata.state.MetadataState;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.EntryValue;
import org.apache.zeppelin.clustering.metadata.wire.LockEntry;
import org.apache.zeppelin.clustering.metadata.wire.LogRecord;
import org.apache.zeppelin.clustering.metadata.wire.Request;
import org.apache.zeppelin.clustering.metadata.wire.RequestId;
import org.apache.zeppelin.clustering.metadata.wire.Result;

/** The log of one cluster in {@link HistoriesSimulation}, with the real state machine. */
final class SimulatedHistory {

  static final List<String> SERVERS = List.of("127.0.0.11:1", "127.0.0.12:1", "127.0.0.13:1");
  static final ClusterIdentity IDENTITY = ClusterIdentity.NEW.completed(42);

  /** The JVMs that run. */
  final List<HistoryServer> servers = new ArrayList<>();

  /** The machines without a route to the others. They still reach the resource manager. */
  final List<String> cutOff = new ArrayList<>();

  /** True if it runs on other machines than those that the names of its servers lead to. */
  boolean isClone;

  private final List<MetadataState> disks = new ArrayList<>();
  private final Random random;
  private MetadataState state;
  private long term;
  private boolean elected;

  /**
   * @param sameLife true for the defect that the first election begins no life
   */
  SimulatedHistory(MetadataState onDisks, Random random, boolean sameLife) {
    this.state = onDisks;
    this.random = random;
    this.term = Iterables.getLast(onDisks.lineage().lives()).getTerm();
    this.elected = sameLife;
    SERVERS.forEach(any -> disks.add(onDisks));
  }

  static SimulatedHistory create(Random random) {
    SimulatedHistory created = new SimulatedHistory(MetadataState.empty(), random, false);
    created.append(List.of(Commands.raise(Format.UNDERSTOOD, "test")));
    created.append(
        List.of(
            Commands.put(Keys.IDENTITY, EntryValue.lock(new LockEntry(IDENTITY.toString(), ""))),
            ApplicationRecords.firstUse()));
    return created;
  }

  MetadataState state() {
    return state;
  }

  MetadataState disk(String server) {
    return disks.get(SERVERS.indexOf(server));
  }

  boolean hasMajority() {
    return servers.stream().filter(it -> !cutOff.contains(it.id)).count() >= 2;
  }

  boolean reachesMajority(HistoryServer server) {
    return servers.contains(server) && !cutOff.contains(server.id) && hasMajority();
  }

  /** Lets the servers with a majority elect a leader, and open their sessions. */
  void settle() {
    if (!hasMajority()) {
      elected = false;
      return;
    }
    if (!elected) {
      elect();
    }
    servers.stream().filter(this::reachesMajority).forEach(HistoryServer::join);
  }

  void elect() {
    if (hasMajority()) {
      term++;
      elected = true;
      append(List.of());
    }
  }

  /** Ends the sessions of the servers that are down or cut off. */
  void expireSessions() {
    if (hasMajority()) {
      List.copyOf(state.sessions()).stream()
          .filter(open -> servers.stream().noneMatch(it -> it.holds(open.getId())))
          .forEach(open -> append(List.of(Commands.expire(open.getId()))));
    }
  }

  Result append(List<Command> commands) {
    long index = state.index() + 1;
    Request request = new Request(new RequestId("client", index, index), commands);
    ApplyResult applied = state.apply(new LogRecord(request, random.nextInt(1 << 30)), term, index);
    state = applied.state();
    servers.stream()
        .filter(this::reachesMajority)
        .forEach(it -> disks.set(SERVERS.indexOf(it.id), state));
    return applied.results().get(0);
  }
}

// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.raft;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations;
import org.apache.zeppelin.clustering.metadata.Membership;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.SchemaCheck;
import org.apache.zeppelin.clustering.metadata.state.Codec;
import org.apache.zeppelin.clustering.metadata.state.MetadataState;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.LogRecord;
import org.apache.zeppelin.clustering.simulation.schedule.Machine;
import org.apache.zeppelin.clustering.simulation.schedule.Scheduler;

/**
 * The Raft log of a simulated cluster. Only the leader appends records, and only while it reaches a
 * majority. Each server applies them after a random delay.
 */
public final class SimulatedLog {

  private static final long LOOK_NANOS = TimeUnit.MILLISECONDS.toNanos(200);
  private static final int LOOKS_BEFORE_ELECTION = 5;
  private static final int REPLICATION_NANOS = 3_000_000;
  private static final int SLOW_REPLICATION_NANOS = 400_000_000;
  private static final int SLOW_ONE_IN = 20;

  private final Scheduler scheduler;
  private final List<SimulatedMetadata> members = new ArrayList<>();
  private final List<LogEntryProto> records = new ArrayList<>();
  private final List<Message> answers = new ArrayList<>();
  private BiConsumer<List<Command>, MetadataView> listener = (commands, state) -> {};
  private MetadataState committed = MetadataState.empty();
  private MetadataState newest = MetadataState.empty();
  private SimulatedMetadata leader;
  private long term;
  private int silent;
  private boolean handsOver;

  public SimulatedLog(Scheduler scheduler) {
    this.scheduler = scheduler;
  }

  /** Returns the log of a snapshot of the disks, without members. */
  public SimulatedLog copy() {
    SimulatedLog copy = new SimulatedLog(scheduler);
    copy.records.addAll(records.subList(0, answers.size()));
    copy.answers.addAll(answers);
    copy.committed = newest;
    copy.newest = newest;
    copy.term = term;
    return copy;
  }

  /**
   * Sets the listener for the commands of each record and the state after them, which no server has
   * yet.
   */
  public void listen(BiConsumer<List<Command>, MetadataView> onCommit) {
    listener = onCommit;
  }

  /** Adds a server. If it was restarted, it replaces its former instance. */
  void join(SimulatedMetadata member) {
    members.removeIf(former -> former.serverId().equals(member.serverId()));
    members.add(member);
  }

  /** Starts with the first election. Call this method after all members have joined. */
  public void start() {
    look();
  }

  private void look() {
    silent = leader != null && leads(leader) ? 0 : silent + 1;
    if (leader == null || silent >= LOOKS_BEFORE_ELECTION || handsOver) {
      handsOver = false;
      List<SimulatedMetadata> candidates =
          members.stream()
              .filter(member -> member != leader && leads(member))
              .collect(Collectors.toList());
      if (!candidates.isEmpty()) {
        elect(candidates.get(scheduler.random(candidates.size())));
      }
    }
    scheduler.after(LOOK_NANOS, this::look);
  }

  /** Whether the server can lead: it runs and reaches a majority. */
  private boolean leads(SimulatedMetadata member) {
    return !member.machine().suspended()
        && !member.machine().crashed()
        && 2 * members.stream().filter(other -> reaches(member, other)).count() > members.size();
  }

  private boolean reaches(SimulatedMetadata from, SimulatedMetadata to) {
    Machine other = to.machine();
    return !other.suspended()
        && !other.crashed()
        && scheduler.network().connects(from.machine(), other);
  }

  private void elect(SimulatedMetadata next) {
    Optional.ofNullable(leader).ifPresent(SimulatedMetadata::deposed);
    silent = 0;
    leader = next;
    term++;
    next.elected(term, index());
  }

  /** Makes another server the leader, although the present one works. */
  public void handOver() {
    handsOver = true;
  }

  SimulatedMetadata leader() {
    return leader;
  }

  long term() {
    return term;
  }

  Membership membership() {
    return Membership.of(
        members.stream().map(SimulatedMetadata::serverId).collect(Collectors.toList()), List.of());
  }

  List<String> missing(SimulatedMetadata from) {
    return members.stream()
        .filter(other -> !reaches(from, other))
        .map(SimulatedMetadata::serverId)
        .collect(Collectors.toList());
  }

  /** Whether the server leads and reaches a majority. */
  boolean confirms(SimulatedMetadata member) {
    return member == leader && leads(member);
  }

  /** Commits a record and returns its index. The caller must be the confirmed leader. */
  long append(byte[] record) {
    long index = index() + 1;
    records.add(
        LogEntryProto.newBuilder()
            .setTerm(term)
            .setIndex(index)
            .setStateMachineLogEntry(
                StateMachineLogEntryProto.newBuilder()
                    .setLogData(UnsafeByteOperations.unsafeWrap(record)))
            .build());
    LogRecord decoded = Codec.decode(record, new LogRecord());
    MetadataState before = committed;
    committed = before.apply(decoded, term, index).state();
    SchemaCheck.faults(before, committed).forEach(scheduler::broken);
    listener.accept(decoded.getRequest().getCommands(), committed);
    members.forEach(this::replicate);
    return index;
  }

  private void replicate(SimulatedMetadata member) {
    if (member != leader && member.expectsNews()) {
      boolean slow = scheduler.random(SLOW_ONE_IN) == 0;
      later(member, 1 + scheduler.random(slow ? SLOW_REPLICATION_NANOS : REPLICATION_NANOS));
    }
  }

  private void later(SimulatedMetadata member, long delayNanos) {
    scheduler.after(
        delayNanos,
        () -> {
          if (leader != null && scheduler.network().connects(leader.machine(), member.machine())) {
            member.news(index());
          } else {
            later(member, LOOK_NANOS);
          }
        });
  }

  /** Index of the last record. */
  long index() {
    return records.size();
  }

  LogEntryProto record(long index) {
    return records.get((int) index - 1);
  }

  /** Called when a server has applied the record at the index of {@code state}. */
  void applied(MetadataState state, Message results) {
    if (state.index() > newest.index()) {
      newest = state;
      answers.add(results);
    }
  }

  /** Results of the requests in a record, from the first server that applied it. */
  Message answer(long index) {
    return answers.get((int) index - 1);
  }

  /** The state with which a server starts. */
  public MetadataState snapshot() {
    return newest;
  }
}

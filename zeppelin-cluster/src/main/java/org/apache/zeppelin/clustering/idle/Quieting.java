// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.idle;

import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import org.apache.zeppelin.clustering.interpreters.ProcessEnds;
import org.apache.zeppelin.clustering.interpreters.ProcessRuns;
import org.apache.zeppelin.clustering.interpreters.RunRegistry;
import org.apache.zeppelin.clustering.interpreters.RunningProcess;
import org.apache.zeppelin.clustering.interpreters.UseCheck;
import org.apache.zeppelin.clustering.interpreters.life.StopCause;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.wire.ProcessEntry;
import org.apache.zeppelin.clustering.rpc.RpcCall;
import org.apache.zeppelin.clustering.rpc.wire.ProcessRef;
import org.apache.zeppelin.clustering.rpc.wire.ProcessUsage;
import org.apache.zeppelin.clustering.servers.Peers;
import org.apache.zeppelin.clustering.servers.Servers;
import org.apache.zeppelin.clustering.servers.wire.ServerDetails;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Proves that no server uses a process, before it stops as idle, for a drain, or with its last
 * note. Thread-safe; methods block.
 *
 * <p>Every server confirms that it has no run for the process, and holds new ones back. The manager
 * refuses all further runs, unless one has begun. Every server then forgets the process and
 * releases the runs, which get the next process.
 */
final class Quieting implements UseCheck {
  private static final Logger LOGGER = LoggerFactory.getLogger(Quieting.class);

  /** Shorter than the time for which a server waits for a request that it has forwarded. */
  static final long HOLD_MILLIS = 3_000;

  private static final long ASK_MILLIS = 1_500;

  private final Servers servers;
  private final Peers peers;
  private final RunRegistry runs;
  private final LocalIdle local;
  private final ProcessEnds ends;
  private final Predicate<ProcessRef> neededByNoteRuns;
  private final RunGate gate = new RunGate(HOLD_MILLIS);

  /** By interpreter group, the work in the background for which the present drain waits. */
  private final Map<String, String> awaited = new ConcurrentHashMap<>();

  Quieting(
      Servers servers,
      Peers peers,
      RunRegistry runs,
      LocalIdle local,
      ProcessEnds ends,
      Predicate<ProcessRef> neededByNoteRuns) {
    this.servers = servers;
    this.peers = peers;
    this.runs = runs;
    this.local = local;
    this.ends = ends;
    this.neededByNoteRuns = neededByNoteRuns;
  }

  RunGate gate() {
    return gate;
  }

  @Override
  public boolean hold(Row<ProcessEntry> entry, StopCause.Veto veto) {
    ProcessEntry process = entry.value();
    // First without a hold, which delays the runs of all servers.
    if (usersIfUnused(entry, false).isEmpty()) {
      return false;
    }
    if (veto == StopCause.Veto.RUNS) {
      return usersIfUnused(entry, true).isPresent();
    }
    Optional<String> work = local.backgroundWork(process, veto == StopCause.Veto.POSSIBLE_WORK);
    String group = process.getInterpreterGroupId();
    if (servers.drain().isPresent() && !work.equals(Optional.ofNullable(awaited.get(group)))) {
      awaited.compute(group, (any, previous) -> work.orElse(null));
      servers.details().changed();
    }
    return work.isEmpty() && usersIfUnused(entry, true).isPresent();
  }

  /** Names the work for which a drain waits, in the details that the processes have already. */
  void addTo(ServerDetails details) {
    awaited
        .keySet()
        .retainAll(servers.drain().isPresent() ? details.getProcesses().keySet() : Set.of());
    details
        .getProcesses()
        .forEach(
            (group, process) ->
                process.setAwaitedWork(awaited.getOrDefault(group, process.getAwaitedWork())));
  }

  /** Asks all servers. Returns who has used the process; empty if it is in use, or may be. */
  Optional<ProcessUsage> usersIfUnused(Row<ProcessEntry> entry, boolean hold) {
    ProcessRef ref = RunningProcess.of(entry).ref();
    ProcessUsage all = usageHere(ref, hold);
    all.addToNoteIds(entry.value().getNoteId());
    AtomicBoolean silent = new AtomicBoolean();
    Map<String, ProcessUsage> others =
        peers.callOthers(
            servers.id(),
            ASK_MILLIS,
            client -> client.askUsage(ref, hold),
            (server, e) -> {
              LOGGER.info(
                  "Use of a process unknown server={} process={}: {}", server, ref, e.getMessage());
              silent.set(true);
            });
    for (ProcessUsage other : others.values()) {
      all.setInUse(all.isInUse() || other.isInUse());
      all.getNoteIds().addAll(other.getNoteIds());
      all.getUserNames().addAll(other.getUserNames());
    }
    return all.isInUse() || silent.get() || neededByNoteRuns.test(ref)
        ? Optional.empty()
        : Optional.of(all);
  }

  @Override
  public void release(ProcessRef process, boolean stopping) {
    releaseHere(process, stopping);
    peers.callOthers(
        servers.id(),
        ASK_MILLIS,
        RpcCall.of(client -> client.releaseRuns(process, stopping)),
        (server, e) -> LOGGER.debug("Runs not released server={} process={}", server, process, e));
  }

  ProcessUsage usageHere(ProcessRef process, boolean hold) {
    String group = process.getInterpreterGroupId();
    // In the order in which a paragraph passes them.
    boolean inUse =
        (hold && !gate.hold(group)) || local.hasJobs(group) || runs.counts().containsKey(group);
    if (hold && inUse) {
      gate.release(group);
    }
    return usersHere(process).setInUse(inUse);
  }

  ProcessUsage usersHere(ProcessRef process) {
    ProcessRuns recent = runs.ofProcesses();
    ProcessUsage usage =
        new ProcessUsage(false, new HashSet<>(recent.notesIn(process)), recent.usersIn(process));
    ends.addUsers(process, usage);
    return usage;
  }

  void releaseHere(ProcessRef process, boolean stopping) {
    try {
      if (stopping) {
        local.forget(process);
      }
    } finally {
      gate.release(process.getInterpreterGroupId());
    }
  }
}

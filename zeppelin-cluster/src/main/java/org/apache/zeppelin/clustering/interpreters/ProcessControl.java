// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.metadata.Blocking;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.wire.Entry;
import org.apache.zeppelin.clustering.metadata.wire.ProcessEntry;
import org.apache.zeppelin.clustering.metadata.wire.ProcessState;
import org.apache.zeppelin.clustering.metadata.wire.ServerEntry;
import org.apache.zeppelin.clustering.metadata.wire.ServerState;
import org.apache.zeppelin.clustering.rpc.RpcCall;
import org.apache.zeppelin.clustering.rpc.RpcUnreachableException;
import org.apache.zeppelin.clustering.rpc.wire.ProcessRef;
import org.apache.zeppelin.clustering.rpc.wire.RefusedException;
import org.apache.zeppelin.clustering.rpc.wire.StaleException;
import org.apache.zeppelin.clustering.rpc.wire.UnavailableException;
import org.apache.zeppelin.clustering.servers.CallFailure;
import org.apache.zeppelin.clustering.servers.Drain;
import org.apache.zeppelin.clustering.servers.Peers;
import org.apache.zeppelin.clustering.servers.ServerChangeException;
import org.apache.zeppelin.clustering.servers.Servers;
import org.apache.zeppelin.clustering.servers.wire.ServerLoad;
import org.apache.zeppelin.clustering.shaded.thrift.TException;
import org.apache.zeppelin.clustering.threads.DaemonThreads;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stops and moves interpreter processes at the request of an administrator, whichever server
 * manages them, and those of this server while it is drained. Thread-safe, except for {@link
 * #giveAway}; methods block.
 *
 * <p>The public methods throw {@link ServerChangeException} if the state of the process does not
 * allow the request.
 */
public final class ProcessControl {

  private static final Logger LOGGER = LoggerFactory.getLogger(ProcessControl.class);
  // Two heartbeat intervals and the delivery of a third heartbeat.
  private static final long QUIET_MILLIS = 3_000;
  private static final String DRAIN_REASON = "this server is being drained";

  private final Metadata metadata;
  private final Servers servers;
  private final Peers peers;
  private final PendingConf conf;
  private final ProcessUse use;
  private final ManagedProcesses managed;
  private final ProcessManager manager;
  private final RunRegistry runs;
  private final QuietProcesses quiet = new QuietProcesses(QUIET_MILLIS);
  private final InterpreterSettings settings;
  private final LongSupplier nanoTicker;

  ProcessControl(
      Metadata metadata,
      Servers servers,
      Peers peers,
      PendingConf conf,
      ProcessUse use,
      ManagedProcesses managed,
      ProcessManager manager,
      RunRegistry runs,
      InterpreterSettings settings,
      LongSupplier nanoTicker) {
    this.metadata = metadata;
    this.servers = servers;
    this.peers = peers;
    this.conf = conf;
    this.use = use;
    this.managed = managed;
    this.manager = manager;
    this.runs = runs;
    this.settings = settings;
    this.nanoTicker = nanoTicker;
    // The idle time counts only while this server checks the processes.
    servers.addDrainListener(drain -> quiet.forget());
  }

  /**
   * Stops the process of the group.
   *
   * @param reason shown in the paragraphs that run in the process, on all servers
   * @return the entry of the process before the stop; empty if the group has no process
   * @throws IOException if the process may still run
   */
  public Optional<ProcessEntry> stop(String interpreterGroupId, String reason) throws IOException {
    Optional<Entry> entry = running(interpreterGroupId);
    if (entry.isEmpty()) {
      return Optional.empty();
    }
    // As after a restart of the interpreter in Zeppelin.
    conf.drop(interpreterGroupId);
    boolean stopped = use.end(RunningProcess.of(entry.get()), reason);
    Optional<ProcessEntry> left =
        entry(interpreterGroupId)
            .filter(now -> now.getEpoch() == entry.get().getEpoch())
            .map(now -> now.getValue().getProcess());
    if (left.filter(process -> process.getState() == ProcessState.RUNNING).isPresent()) {
      throw new IOException(
          "The process of "
              + interpreterGroupId
              + " was not stopped, because its server "
              + entry.get().getValue().getProcess().getManager()
              + " has failed. Another server takes the process over. Try again in some seconds");
    }
    if (!stopped && left.filter(process -> reason.equals(process.getLost())).isEmpty()) {
      throw new ServerChangeException(
          "The process of "
              + interpreterGroupId
              + " was not stopped, because it has just ended. If the group has a new process, try"
              + " again");
    }
    return entry.map(before -> before.getValue().getProcess());
  }

  /**
   * Makes another server the manager of the process, which keeps running.
   *
   * @return the entry of the process before the change; empty if the group has no process
   * @throws IOException if the manager does not answer
   */
  public Optional<ProcessEntry> move(String interpreterGroupId, String server) throws IOException {
    Optional<Entry> entry = running(interpreterGroupId);
    if (entry.isEmpty()) {
      return Optional.empty();
    }
    RunningProcess process = RunningProcess.of(entry.get());
    if (!peers.isListed(server)) {
      throw new ServerChangeException("Server " + server + " is not online");
    }
    if (!process.manager().equals(server)) {
      move(process, server);
    }
    return entry.map(before -> before.getValue().getProcess());
  }

  private void move(RunningProcess process, String server) throws IOException {
    try {
      if (process.manager().equals(servers.id())) {
        moveHere(process.ref(), server);
      } else {
        // The manager waits for the other server, so this takes up to two calls.
        peers.call(
            process.manager(),
            2 * settings.callTimeoutMillis(),
            RpcCall.of(client -> client.moveProcess(process.ref(), server)));
      }
    } catch (RefusedException | UnavailableException e) {
      throw new ServerChangeException(
          "The process of " + process.interpreterGroupId() + " was not moved: " + e.getMessage());
    } catch (StaleException e) {
      throw new ServerChangeException(
          "The process of "
              + process.interpreterGroupId()
              + " was not moved, because it has changed meanwhile. Try again");
    } catch (TException e) {
      throw new IOException(
          "The process of "
              + process.interpreterGroupId()
              + " was not moved: "
              + CallFailure.reason(process.manager(), e),
          e);
    }
  }

  /**
   * Hands one process over to the given server. Any thread may call.
   *
   * @throws RefusedException if the process cannot be handed over now; the message gives the reason
   */
  void moveHere(ProcessRef ref, String server) throws TException {
    ManagedProcess process = managed.require(ref);
    if (process.process().existing()) {
      throw new RefusedException(
          "an administrator started it, so it reports to the server that the administrator chose");
    }
    // As during a drain: the handover removes the group here.
    Integer running = runs.counts().get(ref.getInterpreterGroupId());
    if (running != null) {
      throw new RefusedException(
          servers.id() + " runs " + running + " of its paragraphs. Try again when they have ended");
    }
    try {
      offer(process, ref, server);
    } catch (RpcUnreachableException e) {
      throw new UnavailableException(e.getMessage());
    }
  }

  private void offer(ManagedProcess process, ProcessRef ref, String server) throws TException {
    process.handOver(
        sessions -> manager.sessions(process, sessions),
        version ->
            peers.callIdempotent(
                server,
                settings.callTimeoutMillis(),
                RpcCall.of(client -> client.takeProcess(ref, version))));
    LOGGER.info("Interpreter process handed over server={} process={}", server, ref);
  }

  private Optional<Entry> running(String interpreterGroupId) {
    Optional<Entry> entry = entry(interpreterGroupId);
    ProcessState state = entry.map(e -> e.getValue().getProcess().getState()).orElse(null);
    if (state != null && state != ProcessState.RUNNING) {
      throw new ServerChangeException(
          "The process of "
              + interpreterGroupId
              + (state == ProcessState.STARTING
                  ? " is still starting. Try again when it runs"
                  : " is already being stopped"));
    }
    return entry;
  }

  private Optional<Entry> entry(String interpreterGroupId) {
    return Blocking.await(metadata.get(ProcessCommands.key(interpreterGroupId)));
  }

  /**
   * Hands over or stops the processes for which this is possible now. For use by one thread.
   *
   * @param all true to hand over also processes in which something runs; they keep running
   * @param usedByRuns are not idle, also if no paragraph runs in them
   * @return how many processes this server still manages
   */
  int giveAway(Drain drain, boolean all, Set<ProcessRef> usedByRuns) {
    List<ManagedProcess> mine = managed.all();
    if (mine.isEmpty()) {
      return 0;
    }
    List<ServerLoad> heard = servers.loads().getServers();
    long nowMillis = TimeUnit.NANOSECONDS.toMillis(nanoTicker.getAsLong());
    List<Runnable> stops = new ArrayList<>();
    for (ManagedProcess process : mine) {
      if (process.stopping()) {
        continue;
      }
      // Other servers do not take over processes that an administrator started.
      boolean ends = process.process().existing() || drain == Drain.RESTART && !all;
      long runsBegun = process.runsBegun();
      if (ends && all) {
        stops.add(() -> manager.stop(process, DRAIN_REASON));
      } else if (ends) {
        String group = process.interpreterGroupId();
        boolean used = usedByRuns.contains(new ProcessRef(group, process.epoch()));
        if (quiet.quiet(group, runsBegun, heard, nowMillis) && !used) {
          stops.add(() -> manager.stopIdle(process, runsBegun, DRAIN_REASON));
        }
      } else if (all || !runs.counts().containsKey(process.interpreterGroupId())) {
        // The handover removes the group here, so it waits for paragraphs that this server runs.
        handOver(process);
      }
    }
    // Together and last, because interpreters can take long to close.
    DaemonThreads.forEach("cluster-process-end", stops, Runnable::run);
    return managed.all().size();
  }

  private void handOver(ManagedProcess process) {
    ProcessRef ref = new ProcessRef(process.interpreterGroupId(), process.epoch());
    for (String server : takers()) {
      try {
        offer(process, ref, server);
        return;
      } catch (StaleException e) {
        LOGGER.info("Handover cancelled, process has changed process={}: {}", ref, e.getMessage());
        return;
      } catch (TException e) {
        LOGGER.info("Handover failed server={} process={}: {}", server, ref, e.getMessage());
      }
    }
  }

  /** Ids of the other servers that are online, the one with the fewest processes first. */
  private List<String> takers() {
    List<String> managers =
        metadata.local().list(ProcessCommands.key("")).stream()
            .map(entry -> entry.getValue().getProcess().getManager())
            .collect(Collectors.toList());
    return metadata.local().list(Servers.KEY_PREFIX).stream()
        .map(entry -> entry.getValue().getServer())
        .filter(server -> server.getState() == ServerState.ONLINE)
        .map(ServerEntry::getId)
        .filter(id -> !id.equals(servers.id()))
        .sorted(
            Comparator.comparing((String id) -> managers.stream().filter(id::equals).count())
                .thenComparing(Comparator.naturalOrder()))
        .collect(Collectors.toList());
  }
}

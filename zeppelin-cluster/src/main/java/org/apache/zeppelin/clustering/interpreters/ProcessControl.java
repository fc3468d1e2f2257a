// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.interpreters.life.StopCause;
import org.apache.zeppelin.clustering.metadata.Blocking;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.wire.ProcessEntry;
import org.apache.zeppelin.clustering.metadata.wire.ProcessState;
import org.apache.zeppelin.clustering.metadata.wire.ServerEntry;
import org.apache.zeppelin.clustering.metadata.wire.ServerState;
import org.apache.zeppelin.clustering.probe.Probe;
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
import org.apache.zeppelin.clustering.servers.wire.ServerDetails;
import org.apache.zeppelin.clustering.shaded.thrift.TException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stops and moves interpreter processes at the request of an administrator, whichever server
 * manages them, and those of this server while it is drained. Thread-safe; methods block.
 *
 * <p>The public methods throw {@link ServerChangeException} if the state of the process does not
 * allow the request.
 */
public final class ProcessControl {

  private static final Logger LOGGER = LoggerFactory.getLogger(ProcessControl.class);

  private final Metadata metadata;
  private final Servers servers;
  private final Peers peers;
  private final ProcessUse use;
  private final Supervisor supervisor;
  private final RunRegistry runs;

  private final Config settings;
  private final LocalInterpreters local;

  /** By interpreter group, why the last step of a drain has left the process here. */
  private volatile Map<String, String> awaited = Map.of();

  ProcessControl(
      Metadata metadata,
      Servers servers,
      Peers peers,
      ProcessUse use,
      Supervisor supervisor,
      RunRegistry runs,
      Config settings,
      LocalInterpreters local) {
    this.metadata = metadata;
    this.servers = servers;
    this.peers = peers;
    this.use = use;
    this.supervisor = supervisor;
    this.runs = runs;
    this.settings = settings;
    this.local = local;
  }

  /**
   * Stops the process of the group.
   *
   * @param reason shown in the paragraphs that run in the process, on all servers
   * @return the entry of the process before the stop; empty if the group has no process
   * @throws IOException if the process may still run
   */
  public Optional<ProcessEntry> stop(String interpreterGroupId, String reason) throws IOException {
    Optional<Row<ProcessEntry>> entry = running(interpreterGroupId);
    if (entry.isEmpty()) {
      return Optional.empty();
    }
    boolean stopped = use.end(RunningProcess.of(entry.get()), reason);
    Optional<ProcessEntry> left =
        entry(interpreterGroupId).filter(now -> now.epoch() == entry.get().epoch()).map(Row::value);
    if (left.filter(process -> process.getState() == ProcessState.RUNNING).isPresent()) {
      throw new IOException(
          "The process of "
              + interpreterGroupId
              + " was not stopped, because its server "
              + entry.get().value().getManager()
              + " has failed. Another server takes the process over. Try again in some seconds");
    }
    if (!stopped && left.filter(process -> reason.equals(process.getLost())).isEmpty()) {
      throw new ServerChangeException(
          "The process of "
              + interpreterGroupId
              + " was not stopped, because it has just ended. If the group has a new process, try"
              + " again");
    }
    return entry.map(Row::value);
  }

  /**
   * Makes another server the manager of the process, which keeps running.
   *
   * @return the entry of the process before the change; empty if the group has no process
   * @throws IOException if the manager does not answer
   */
  public Optional<ProcessEntry> move(String interpreterGroupId, String server) throws IOException {
    Optional<Row<ProcessEntry>> entry = running(interpreterGroupId);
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
    return entry.map(Row::value);
  }

  void move(RunningProcess process, String server) throws IOException {
    try {
      if (process.manager().equals(servers.id())) {
        moveHere(process.ref(), server);
      } else {
        // The manager waits for the other server, so this takes up to two calls.
        peers.call(
            process.manager(),
            2 * settings.get(Settings.CALL_TIMEOUT_MS),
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
    for (Row<ProcessEntry> silent : supervisor.silent()) {
      if (ProcessCommands.ref(silent).equals(ref)) {
        requestTakeover(ref, silent.version(), server);
        return;
      }
    }
    ManagedProcess process = supervisor.require(ref);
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
    process.handOver(supervisor.sessionsOf(ref), version -> requestTakeover(ref, version, server));
    LOGGER.info("Interpreter process handed over server={} process={}", server, ref);
  }

  private void requestTakeover(ProcessRef ref, long version, String server) throws TException {
    peers.callIdempotent(
        server,
        settings.get(Settings.CALL_TIMEOUT_MS),
        RpcCall.of(client -> client.takeProcess(ref, version)));
  }

  /**
   * Takes over a process at the request of its manager.
   *
   * @param version version of the entry that the manager has offered; 0 for any version
   * @throws StaleException when the manager has changed the entry since, and keeps the process
   * @throws UnavailableException when this server cannot take it over; the manager then keeps it
   */
  void take(ProcessRef ref, long version) throws StaleException, UnavailableException {
    Optional<Row<ProcessEntry>> present =
        entry(ref.getInterpreterGroupId()).filter(entry -> entry.epoch() == ref.getEpoch());
    ProcessEntry process = present.map(Row::value).orElse(null);
    if (process == null || process.getState() != ProcessState.RUNNING || process.isExisting()) {
      throw new StaleException(
          ref + " cannot be taken over: it is not running, or an administrator started it", 0);
    }
    if (process.getManager().equals(servers.id())) {
      return;
    }
    if (servers.drain().isPresent()) {
      throw new UnavailableException(servers.id() + " is being drained");
    }
    if (!process.isSilent() && local.probe(process) != Probe.Outcome.ANSWERS) {
      throw new UnavailableException(
          servers.id()
              + " cannot connect to the process at "
              + process.getHost()
              + ":"
              + process.getPort()
              + ". Open this port in the firewall");
    }
    servers.requireSession();
    supervisor.accept(ref, version);
  }

  /** Reports to the manager why a process of this machine ends. */
  void lost(RunningProcess process, String reason) {
    try {
      use.end(process, reason);
    } catch (IOException | MetadataException e) {
      LOGGER.warn("End of a process not reported process={}: {}", process, e.getMessage());
    }
  }

  private Optional<Row<ProcessEntry>> running(String interpreterGroupId) {
    Optional<Row<ProcessEntry>> entry = entry(interpreterGroupId);
    ProcessState state = entry.map(e -> e.value().getState()).orElse(null);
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

  private Optional<Row<ProcessEntry>> entry(String interpreterGroupId) {
    return Blocking.await(metadata.row(Schema.PROCESSES, interpreterGroupId));
  }

  /**
   * Hands over the processes for which this is possible now, or begins their stop.
   *
   * @param all true to hand over also processes in which something runs; they keep running
   * @return how many processes this server still manages
   */
  int giveAway(Drain drain, boolean all) {
    List<Row<ProcessEntry>> mine = new ArrayList<>(supervisor.serving());
    mine.addAll(supervisor.silent());
    Map<String, String> reasons = new HashMap<>();
    for (Row<ProcessEntry> entry : mine) {
      ProcessEntry process = entry.value();
      ProcessRef ref = ProcessCommands.ref(entry);
      boolean restarts =
          drain == Drain.RESTART && !process.isSilent() && !supervisor.isOfAnotherMachine(entry);
      // Other servers do not take over processes that an administrator started.
      if (process.isExisting() && all) {
        supervisor.beginStop(ref, StopCause.DRAIN_LIMIT, servers.id());
      } else if (process.isExisting() || (restarts && !all)) {
        supervisor.stopIfUnused(ref, StopCause.DRAIN, servers.id(), supervisor.uses(ref));
        reasons.put(ref.getInterpreterGroupId(), "ends when no run needs it");
      } else if (all || !runs.counts().containsKey(process.getInterpreterGroupId())) {
        // The handover removes the group here, so it waits for paragraphs that this server runs.
        handOver(entry).ifPresent(why -> reasons.put(ref.getInterpreterGroupId(), why));
      } else {
        reasons.put(ref.getInterpreterGroupId(), "a paragraph runs");
      }
    }
    if (!reasons.equals(awaited)) {
      awaited = reasons;
      servers.details().changed();
    }
    return supervisor.count();
  }

  /** Names what a drain waits for, in the details that the processes have already. */
  void addTo(ServerDetails details) {
    if (servers.drain().isEmpty()) {
      awaited = Map.of();
    }
    details.getProcesses().forEach((group, process) -> process.setAwaitedWork(awaited.get(group)));
  }

  /** Returns the reason if no server takes the process. */
  private Optional<String> handOver(Row<ProcessEntry> entry) {
    String reason = "no other server is online";
    ProcessRef ref = ProcessCommands.ref(entry);
    for (String server : takers()) {
      try {
        if (entry.value().isSilent()) {
          // No session can change before the entry does.
          requestTakeover(ref, entry.version(), server);
        } else {
          offer(supervisor.require(ref), ref, server);
        }
        return Optional.empty();
      } catch (StaleException e) {
        LOGGER.info("Handover cancelled, process has changed process={}: {}", ref, e.getMessage());
        return Optional.empty();
      } catch (TException e) {
        LOGGER.info("Handover failed server={} process={}: {}", server, ref, e.getMessage());
        reason = "no server takes it over: " + e.getMessage();
      }
    }
    return Optional.of(reason);
  }

  /** Ids of the other servers that are online, the one with the fewest processes first. */
  private List<String> takers() {
    List<String> managers =
        metadata.local().rows(Schema.PROCESSES).stream()
            .map(entry -> entry.value().getManager())
            .collect(Collectors.toList());
    return metadata.local().rows(Schema.SERVERS).stream()
        .map(Row::value)
        .filter(server -> server.getState() == ServerState.ONLINE)
        .map(ServerEntry::getId)
        .filter(id -> !id.equals(servers.id()))
        .sorted(
            Comparator.comparing((String id) -> managers.stream().filter(id::equals).count())
                .thenComparing(Comparator.naturalOrder()))
        .collect(Collectors.toList());
  }
}

// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters;

import com.google.common.util.concurrent.Uninterruptibles;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.interpreters.applications.LaunchMark;
import org.apache.zeppelin.clustering.metadata.Membership;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.records.Application;
import org.apache.zeppelin.clustering.metadata.wire.ProcessEntry;
import org.apache.zeppelin.clustering.metadata.wire.ProcessState;
import org.apache.zeppelin.clustering.outside.Proof;
import org.apache.zeppelin.clustering.servers.Peers;
import org.apache.zeppelin.clustering.servers.Servers;
import org.apache.zeppelin.clustering.threads.DaemonThreads;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ends interpreter processes when this server stops. Those that outlive the machine of their
 * manager are left to the other servers, unless these stop too. Thread-safe; methods block.
 *
 * <p>A server first marks itself as stopping, and then tells all others. Of two servers, at least
 * one thus learns that the other stops. Ending a process elsewhere needs a {@link Proof}, so
 * servers that stop together keep their majority until that is done.
 *
 * <p>Servers never get their signal at the same moment, so one whose stop would end the majority
 * waits some seconds for the others. A process without a mark, such as one in Docker, ends with the
 * stop of its manager.
 */
final class ServerStop {

  private static final Logger LOGGER = LoggerFactory.getLogger(ServerStop.class);
  private static final long CALL_MILLIS = 3_000;
  private static final int LAST_LOOKS = 3;
  private static final long POLL_MILLIS = 100;

  /** How long this server keeps the majority for others. Zeppelin's script kills it after 40 s. */
  private static final long TOGETHER_MILLIS = 10_000;

  private final Metadata metadata;
  private final Servers servers;
  private final String serverId;
  private final Peers peers;
  private final Supervisor supervisor;
  private final Handles handles;
  private final Applications applications;
  private final Set<String> stoppedSessions = ConcurrentHashMap.newKeySet();
  private final AtomicBoolean stopping = new AtomicBoolean();

  ServerStop(
      Metadata metadata,
      Servers servers,
      Peers peers,
      Supervisor supervisor,
      Handles handles,
      Applications applications) {
    this.metadata = metadata;
    this.servers = servers;
    this.serverId = servers.id();
    this.peers = peers;
    this.supervisor = supervisor;
    this.handles = handles;
    this.applications = applications;
  }

  /** Records that another server stops. Returns true if this one does too. Does not block. */
  boolean otherStops(String session) {
    stoppedSessions.removeIf(previous -> !peers.sessionOpen(previous));
    stoppedSessions.add(session);
    return stopping.get();
  }

  /** Ends nothing, but lets another server find out that it is the last. */
  void keepProcesses() {
    if (!stopping.getAndSet(true)) {
      tellOthers();
    }
  }

  /** Without a majority, ends only those of this machine. Only the first call has an effect. */
  void endProcesses() {
    if (stopping.getAndSet(true)) {
      return;
    }
    supervisor.stopAll(entry -> !supervisor.isOfAnotherMachine(entry));
    tellOthers();
    if (hasWorkElsewhere()) {
      await(() -> !isNeededByOthers());
      if (servers.session().isEmpty() || staying(metadata.local()).isEmpty()) {
        Proof.fromNow(metadata, servers::session)
            .ifPresentOrElse(this::endTheRest, this::nameTheRest);
      }
    }
    supervisor.awaitStops();
  }

  private boolean hasWorkElsewhere() {
    return !unattended().isEmpty() || !ApplicationRecords.recorded(metadata.local()).isEmpty();
  }

  /** True if the servers that stay so far would have no majority. They may be about to stop. */
  private boolean isNeededByOthers() {
    Set<String> staying = staying(metadata.local());
    Membership members = metadata.status().members();
    return servers.session().isPresent()
        && !staying.isEmpty()
        && members.voters().stream().filter(staying::contains).count() < members.majority();
  }

  /** The other servers with a session that have not said that they stop. */
  private Set<String> staying(MetadataView view) {
    return view.sessions().stream()
        .filter(session -> !stoppedSessions.contains(session.getId()))
        .map(session -> session.getOwner())
        .filter(server -> !server.equals(serverId))
        .collect(Collectors.toSet());
  }

  private void endTheRest(Proof proof) {
    if (!staying(proof.view()).isEmpty()) {
      return;
    }
    LOGGER.info("Last server stops, stopping the processes on other machines");
    supervisor.stopAll(entry -> true);
    DaemonThreads.forEach("cluster-process-stop", unattended(), this::retire);
    // The stops of other servers need the majority too.
    await(() -> servers.session().isEmpty() || !isAnyProcessStopping());
    supervisor.awaitStops();
    killLeftovers(tagsOfOtherServers());
  }

  private boolean isAnyProcessStopping() {
    return metadata.local().rows(Schema.PROCESSES).stream()
        .anyMatch(entry -> entry.value().getState() == ProcessState.STOPPING);
  }

  private void nameTheRest() {
    for (Row<ProcessEntry> entry : unattended()) {
      ProcessEntry process = entry.value();
      LOGGER.warn(
          "Process left running group={}: this server reaches no majority. The servers take it over"
              + " when they start again. If the cluster is stopped for good, {}",
          process.getInterpreterGroupId(),
          ApplicationRecords.of(metadata.local(), entry)
              .filter(any -> process.getPid() == 0)
              .map(application -> "run: " + application.killCommand())
              .orElse("end the process at " + process.getHost() + ":" + process.getPort()));
    }
  }

  private static void await(BooleanSupplier condition) {
    for (long waited = 0;
        waited < TOGETHER_MILLIS && !condition.getAsBoolean();
        waited += POLL_MILLIS) {
      Uninterruptibles.sleepUninterruptibly(POLL_MILLIS, TimeUnit.MILLISECONDS);
    }
  }

  /** Processes that were stopped get a moment to end by themselves. */
  private void killLeftovers(Set<String> spared) {
    List<Application> left = applications.leftovers(spared);
    for (int look = 0; look < LAST_LOOKS && !left.isEmpty(); look++) {
      Uninterruptibles.sleepUninterruptibly(1, TimeUnit.SECONDS);
      left = applications.leftovers(spared);
    }
    DaemonThreads.forEach(
        "cluster-process-stop", left, it -> applications.kill(it, "all servers were stopped"));
  }

  /** Also records which of them stop too. */
  private void tellOthers() {
    MetadataView view = metadata.local();
    String own = view.row(Schema.SERVERS, serverId).map(Row::session).orElse("");
    Map<String, Boolean> stops =
        peers.callOthers(
            serverId,
            CALL_MILLIS,
            client -> client.serverStops(own),
            (server, e) -> LOGGER.info("Stop not announced server={}: {}", server, e.toString()));
    view.sessions().stream()
        .filter(session -> stops.getOrDefault(session.getOwner(), false))
        .forEach(session -> stoppedSessions.add(session.getId()));
  }

  /** The processes that no manager ends: it has left them, or has not connected to them yet. */
  private List<Row<ProcessEntry>> unattended() {
    MetadataView view = metadata.local();
    return view.rows(Schema.PROCESSES).stream()
        .filter(entry -> !supervisor.isStopping(ProcessCommands.ref(entry).getInterpreterGroupId()))
        .filter(entry -> outlivesManager(view, entry) || isSparedHere(entry))
        .collect(Collectors.toList());
  }

  /** Without a lease, this includes a container that has no record. */
  private boolean isSparedHere(Row<ProcessEntry> entry) {
    ProcessEntry process = entry.value();
    return process.getManager().equals(serverId)
        && process.getState() == ProcessState.RUNNING
        && !process.isExisting()
        && supervisor.isOfAnotherMachine(entry);
  }

  /** Another server ends or keeps the processes of its own machine, with their applications. */
  private Set<String> tagsOfOtherServers() {
    MetadataView view = metadata.local();
    return view.rows(Schema.PROCESSES).stream()
        .filter(entry -> entry.value().getState() == ProcessState.RUNNING)
        .filter(entry -> !entry.value().getManager().equals(serverId))
        .filter(entry -> !outlivesManager(view, entry))
        .flatMap(entry -> ApplicationRecords.mark(view, entry).stream())
        .map(LaunchMark::tag)
        .collect(Collectors.toSet());
  }

  private static boolean outlivesManager(MetadataView view, Row<ProcessEntry> entry) {
    ProcessEntry process = entry.value();
    if (process.getState() != ProcessState.RUNNING) {
      return false;
    }
    return process.isSetLauncher()
        ? !Machine.same(
            Membership.host(process.getLauncher()), Membership.host(process.getManager()))
        : ApplicationRecords.isRecorded(view, entry);
  }

  private void retire(Row<ProcessEntry> entry) {
    try {
      handles.of(entry).end();
    } catch (IOException | MetadataException e) {
      LOGGER.warn(
          "Process not stopped group={}: {}",
          ProcessCommands.ref(entry).getInterpreterGroupId(),
          e.getMessage());
    }
  }
}

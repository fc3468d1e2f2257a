// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.interpreters.applications.LaunchMark;
import org.apache.zeppelin.clustering.metadata.Format;
import org.apache.zeppelin.clustering.metadata.Membership;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.state.Keys;
import org.apache.zeppelin.clustering.metadata.wire.Entry;
import org.apache.zeppelin.clustering.metadata.wire.ProcessEntry;
import org.apache.zeppelin.clustering.metadata.wire.ProcessState;
import org.apache.zeppelin.clustering.servers.Peers;
import org.apache.zeppelin.clustering.threads.DaemonThreads;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ends interpreter processes when this server stops. Those that outlive the machine of their
 * manager are left to the other servers, unless these stop too. Thread-safe; methods block.
 *
 * <p>The metadata cannot tell which server is the last, because the majority can go first. So a
 * server first marks itself as stopping, and then tells all others. Of two servers, at least one
 * thus learns that the other stops. A server that has a session and says nothing may be cut off and
 * at work, so it counts as staying.
 */
final class ServerStop {

  private static final Logger LOGGER = LoggerFactory.getLogger(ServerStop.class);
  private static final long CALL_MILLIS = 3_000;

  private final Metadata metadata;
  private final String serverId;
  private final Peers peers;
  private final Supervisor supervisor;
  private final Handles handles;
  private final Applications applications;
  private final Set<String> stoppedSessions = ConcurrentHashMap.newKeySet();
  private final AtomicBoolean stopping = new AtomicBoolean();

  ServerStop(
      Metadata metadata,
      String serverId,
      Peers peers,
      Supervisor supervisor,
      Handles handles,
      Applications applications) {
    this.metadata = metadata;
    this.serverId = serverId;
    this.peers = peers;
    this.supervisor = supervisor;
    this.handles = handles;
    this.applications = applications;
  }

  /** Records that another server stops. Returns true if this one does too. Does not block. */
  boolean otherStops(String session) {
    stoppedSessions.removeIf(former -> !peers.sessionOpen(former));
    stoppedSessions.add(session);
    return stopping.get();
  }

  /** Ends nothing, but lets another server find out that it is the last. */
  void keepProcesses() {
    if (!stopping.getAndSet(true)) {
      tellOthers();
    }
  }

  /** Needs no majority. Only the first call has an effect. */
  void endProcesses() {
    if (stopping.getAndSet(true)) {
      return;
    }
    supervisor.stopAll(entry -> !supervisor.isOfAnotherMachine(entry));
    if (isLast()) {
      LOGGER.info("Last server stops, stopping the processes on other machines");
      supervisor.stopAll(entry -> true);
      DaemonThreads.forEach("cluster-process-stop", unattended(), this::retire);
      supervisor.awaitStops();
      applications.endAllBut(tagsOfOtherServers());
    } else {
      supervisor.awaitStops();
    }
  }

  /** Returns for each server that answers whether it stops too. */
  private Map<String, Boolean> tellOthers() {
    MetadataView view = metadata.local();
    if (view.format().number() < Format.SITES) {
      return Map.of();
    }
    String own = view.get(Keys.server(serverId)).map(Entry::getSession).orElse("");
    return peers.callOthers(
        serverId,
        CALL_MILLIS,
        client -> client.serverStops(own),
        (server, e) -> LOGGER.info("Stop not announced server={}: {}", server, e.toString()));
  }

  private boolean isLast() {
    Map<String, Boolean> answers = tellOthers();
    for (Entry entry : metadata.local().list(Keys.SERVER_PREFIX)) {
      String id = entry.getValue().getServer().getId();
      if (!id.equals(serverId)
          && !answers.getOrDefault(id, stoppedSessions.contains(entry.getSession()))) {
        return false;
      }
    }
    return true;
  }

  /** The processes that no manager ends: it has left them, or has not connected to them yet. */
  private List<Entry> unattended() {
    MetadataView view = metadata.local();
    return view.list(Keys.PROCESS_PREFIX).stream()
        .filter(entry -> !supervisor.isStopping(ProcessCommands.ref(entry).getInterpreterGroupId()))
        .filter(entry -> outlivesManager(view, entry))
        .collect(Collectors.toList());
  }

  /** Another server ends or keeps the processes of its own machine, with their applications. */
  private Set<String> tagsOfOtherServers() {
    MetadataView view = metadata.local();
    return view.list(Keys.PROCESS_PREFIX).stream()
        .filter(entry -> entry.getValue().getProcess().getState() == ProcessState.RUNNING)
        .filter(entry -> !entry.getValue().getProcess().getManager().equals(serverId))
        .filter(entry -> !outlivesManager(view, entry))
        .flatMap(entry -> ApplicationRecords.mark(view, entry).stream())
        .map(LaunchMark::tag)
        .collect(Collectors.toSet());
  }

  private static boolean outlivesManager(MetadataView view, Entry entry) {
    ProcessEntry process = entry.getValue().getProcess();
    if (process.getState() != ProcessState.RUNNING) {
      return false;
    }
    return process.isSetLauncher()
        ? !Machine.same(
            Membership.host(process.getLauncher()), Membership.host(process.getManager()))
        : ApplicationRecords.isRecorded(view, entry);
  }

  private void retire(Entry entry) {
    try {
      handles.of(entry).end();
    } catch (IOException e) {
      LOGGER.warn(
          "Process not stopped group={}: {}",
          ProcessCommands.ref(entry).getInterpreterGroupId(),
          e.getMessage());
    }
  }
}

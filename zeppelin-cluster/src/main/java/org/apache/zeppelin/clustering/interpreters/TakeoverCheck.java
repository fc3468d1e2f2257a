// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.zeppelin.clustering.health.Operations;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.Table;
import org.apache.zeppelin.clustering.metadata.wire.ProcessEntry;
import org.apache.zeppelin.clustering.metadata.wire.ProcessState;
import org.apache.zeppelin.clustering.metadata.wire.ServerEntry;
import org.apache.zeppelin.clustering.probe.PortRange;
import org.apache.zeppelin.clustering.probe.Probe;
import org.apache.zeppelin.clustering.reconcile.Task;
import org.apache.zeppelin.clustering.servers.Servers;
import org.apache.zeppelin.clustering.servers.wire.ServerLoad;
import org.apache.zeppelin.clustering.servers.wire.TakeoverPorts;
import org.apache.zeppelin.clustering.threads.DaemonThreads;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tries the connections that only a takeover uses: to the interpreter processes of other machines,
 * and to the event ports there. Without this check, a firewall would stay unnoticed until a drain
 * or a crash. Health names what keeps failing. Life cycle: new, {@link #start started}, closed.
 */
public final class TakeoverCheck implements AutoCloseable {

  public static final int PROBE_MILLIS = 2_000;

  private static final Logger LOGGER = LoggerFactory.getLogger(TakeoverCheck.class);

  // For each server, so that the leader gets as many questions in a cluster of any size.
  private static final long PAUSE_MILLIS = 10_000;
  private static final long PAUSE_IN_DOUBT_MILLIS = 1_000;

  private final Metadata metadata;
  private final Servers servers;
  private final Predicate<String> isHere;
  private final Probe probe;
  private final Task checks;

  /**
   * @param isHere true for a host that is this machine
   */
  public TakeoverCheck(Metadata metadata, Servers servers, Predicate<String> isHere, Probe probe) {
    this.metadata = metadata;
    this.servers = servers;
    this.checks = servers.reconciler().action("takeover-ports", this::repeat);
    this.isHere = isHere;
    this.probe = probe;
  }

  /** Announces the ports of this server, and begins to check those of the others. */
  public void start(TakeoverPorts own) {
    servers.details().add(details -> details.setPorts(own));
    servers.details().changed();
    checks.wake();
  }

  private void repeat() {
    int members = Math.max(1, metadata.status().servers().size());
    boolean certain = false;
    try {
      List<ServerEntry> online = list(Schema.SERVERS);
      certain = check(online, list(Schema.PROCESSES)) && online.size() >= members;
    } catch (MetadataException e) {
      LOGGER.debug("Ports of other servers not checked: no leader answers", e);
    }
    long pause = members * (certain ? PAUSE_MILLIS : PAUSE_IN_DOUBT_MILLIS);
    checks.wakeAfter(pause);
  }

  private <T> List<T> list(Table<T> table) {
    return metadata.local().rows(table).stream().map(Row::value).collect(Collectors.toList());
  }

  /** Returns true if all these servers have announced their ports, and none is blocked. */
  boolean check(List<ServerEntry> online, List<ProcessEntry> processes) {
    Map<String, ServerEntry> others =
        online.stream()
            .filter(it -> !isHere.test(it.getHost()))
            .collect(Collectors.toMap(ServerEntry::getId, it -> it));
    List<ServerLoad> reports =
        new ArrayList<>(others.isEmpty() ? List.of() : servers.loads().getServers());
    reports.removeIf(
        it ->
            !others.containsKey(it.getServer())
                || !it.isSetDetails()
                || !it.getDetails().isSetPorts());
    Set<String> open = ConcurrentHashMap.newKeySet();
    DaemonThreads.forEach(
        "cluster-ports",
        reports,
        it -> {
          if (isOpen(others.get(it.getServer()), it.getDetails().getPorts(), processes)) {
            open.add(it.getServer());
          }
        });
    return open.size() == others.size();
  }

  private boolean isOpen(ServerEntry server, TakeoverPorts ports, List<ProcessEntry> processes) {
    Operations.Attempt attempt =
        servers.operations().begin(Operations.Kind.TAKEOVER, server.getId());
    List<String> blocked = failures(server, ports, processes);
    if (blocked.isEmpty()) {
      attempt.succeeded();
    } else {
      attempt.failed("The server cannot connect to " + String.join(" and ", blocked));
      LOGGER.warn("Ports for a takeover do not answer ports={}. {}", blocked, PortRange.OPEN);
    }
    return blocked.isEmpty();
  }

  private List<String> failures(
      ServerEntry server, TakeoverPorts ports, List<ProcessEntry> processes) {
    String host = ports.getHost();
    List<String> failed = new ArrayList<>();
    if (!answers(host, ports.getEventPort())) {
      failed.add(host + ":" + ports.getEventPort() + " (events of interpreter processes)");
    }
    // A refusal is the normal answer of an unused port. Only a port in use reveals a firewall that
    // refuses.
    PortRange.of(ports.getProcessRange()).stream()
        .flatMap(range -> Stream.of(range.first(), range.last()))
        .filter(port -> probe.probe(host, port) == Probe.Outcome.SILENT)
        .findFirst()
        .map(port -> host + ":" + port)
        .or(
            () ->
                oneOf(server, processes)
                    .filter(it -> !answers(it.getHost(), it.getPort()))
                    .map(it -> it.getHost() + ":" + it.getPort()))
        .ifPresent(address -> failed.add(address + " (interpreter processes)"));
    // Health has another statement for a server that does not answer at all.
    return failed.isEmpty() || answers(server.getHost(), server.getServicePort())
        ? failed
        : List.of();
  }

  private static Optional<ProcessEntry> oneOf(ServerEntry manager, List<ProcessEntry> processes) {
    return processes.stream()
        .filter(it -> it.getManager().equals(manager.getId()))
        .filter(it -> it.getState() == ProcessState.RUNNING && !it.isSilent() && !it.isExisting())
        .findFirst();
  }

  private boolean answers(String host, int port) {
    return probe.probe(host, port) == Probe.Outcome.ANSWERS;
  }

  @Override
  public void close() {
    checks.close();
  }
}

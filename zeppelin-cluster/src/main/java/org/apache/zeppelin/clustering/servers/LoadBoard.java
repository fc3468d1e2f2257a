// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.servers;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.servers.wire.ClusterLoads;
import org.apache.zeppelin.clustering.servers.wire.Heartbeat;
import org.apache.zeppelin.clustering.servers.wire.ProcessLiveness;
import org.apache.zeppelin.clustering.servers.wire.ServerDetails;
import org.apache.zeppelin.clustering.servers.wire.ServerLoad;

/** Last reported load of each server. The leader keeps it in memory only. */
final class LoadBoard {

  private final Map<String, ServerLoad> loads = new TreeMap<>();

  /** Session and number of the last full report, by server. */
  private final Map<String, String> reports = new HashMap<>();

  private final Map<String, CpuHistory> histories = new HashMap<>();

  /**
   * @param wallMillis wall clock of the leader, only shown to people
   * @return false if the heartbeat refers to a report that is not stored here, so that the server
   *     must send it again
   */
  boolean put(Heartbeat heartbeat, long wallMillis) {
    String server = heartbeat.getServer();
    String report = heartbeat.getSession() + "#" + heartbeat.getReport();
    if (!heartbeat.isSetProcesses() && !report.equals(reports.get(server))) {
      return false;
    }
    reports.put(server, report);
    loads.put(server, load(heartbeat, loads.get(server), wallMillis));
    histories.computeIfAbsent(server, id -> new CpuHistory()).add(heartbeat.getLoad(), wallMillis);
    return true;
  }

  /** Takes from the load before what the heartbeat does not repeat. */
  private static ServerLoad load(Heartbeat heartbeat, ServerLoad before, long wallMillis) {
    ServerLoad load =
        new ServerLoad(
            heartbeat.getServer(), wallMillis, heartbeat.getLoad(), heartbeat.getProcesses());
    if (heartbeat.isSetProcesses()) {
      load.setAttached(heartbeat.getAttached()).setRuns(heartbeat.getRuns());
    } else {
      load.setProcesses(before.getProcesses())
          .setAttached(before.getAttached())
          .setRuns(before.getRuns());
    }
    if (heartbeat.isSetDetails()) {
      load.setDetails(heartbeat.getDetails());
    } else if (before != null) {
      load.setDetails(before.getDetails());
    }
    if (heartbeat.isSetWaiting()) {
      load.setWaiting(heartbeat.getWaiting());
    } else if (before != null) {
      load.setWaiting(before.getWaiting());
    }
    return load;
  }

  /** Takes the samples of a server that has sent a heartbeat. */
  void putHistory(ServerLoad own) {
    if (own.isSetCpuSamples() && histories.containsKey(own.getServer())) {
      histories.get(own.getServer()).replace(own.getCpuSamples());
    }
  }

  /** True if each of these servers reports the fact, and all with the same value. */
  boolean agree(Collection<String> servers, String fact) {
    Set<Optional<String>> values =
        servers.stream()
            .map(
                server ->
                    Optional.ofNullable(loads.get(server))
                        .map(ServerLoad::getDetails)
                        .map(ServerDetails::getFacts)
                        .map(facts -> facts.get(fact)))
            .collect(Collectors.toSet());
    return values.size() == 1 && !values.contains(Optional.empty());
  }

  void retain(Set<String> servers) {
    loads.keySet().retainAll(servers);
    reports.keySet().retainAll(servers);
    histories.keySet().retainAll(servers);
  }

  void clear() {
    loads.clear();
    reports.clear();
    histories.clear();
  }

  /** Returns the loads with the numbers of processes and runs instead of the lists. */
  List<ServerLoad> counts() {
    return counts(loads.values());
  }

  private static List<ServerLoad> counts(Collection<ServerLoad> full) {
    Map<String, ServerLoad> counts = new LinkedHashMap<>();
    for (ServerLoad load : full) {
      counts.put(
          load.getServer(),
          new ServerLoad(load.getServer(), load.getHeardMillis(), load.getLoad(), List.of())
              .setProcessCount(load.getProcessesSize())
              .setMachineProcessCount(0)
              .setRunCount(runs(load)));
    }
    MachineReports reports = new MachineReports(full);
    for (ServerLoad load : full) {
      String manager = load.getServer();
      for (ProcessLiveness process : load.getProcesses()) {
        String group = process.getInterpreterGroupId();
        ServerLoad machine =
            counts.get(reports.measurer(group, process.getEpoch(), manager).orElse(manager));
        machine.setMachineProcessCount(machine.getMachineProcessCount() + 1);
        if (!machine.getServer().equals(manager)) {
          machine.addToGuests(group);
        }
      }
    }
    return new ArrayList<>(counts.values());
  }

  /** Returns full loads in the form of {@link #counts()}. */
  static ClusterLoads counted(ClusterLoads full) {
    return new ClusterLoads(full.getLeader(), counts(full.getServers()));
  }

  private static int runs(ServerLoad load) {
    return load.isSetRuns()
        ? load.getRuns().values().stream().mapToInt(Integer::intValue).sum()
        : 0;
  }

  /** Returns the loads with everything that is known of the servers. */
  List<ServerLoad> all() {
    return loads.values().stream()
        .map(load -> new ServerLoad(load).setCpuSamples(histories.get(load.getServer()).samples()))
        .collect(Collectors.toList());
  }
}

// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.servers;

import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.wire.ProcessEntry;
import org.apache.zeppelin.clustering.servers.wire.ProcessDetails;
import org.apache.zeppelin.clustering.servers.wire.ProcessMeasurement;
import org.apache.zeppelin.clustering.servers.wire.ServerDetails;
import org.apache.zeppelin.clustering.servers.wire.ServerLoad;

/**
 * Tells from the heartbeats on which machine each interpreter process runs, and what it uses. A
 * process that no server measures, as in a container, counts for its manager. Immutable.
 */
public final class MachineReports {

  private final Map<String, ServerDetails> byServer = new TreeMap<>();

  public MachineReports(Collection<ServerLoad> loads) {
    loads.stream()
        .filter(ServerLoad::isSetDetails)
        .forEach(load -> byServer.put(load.getServer(), load.getDetails()));
  }

  /**
   * Id of the server that measures the process. Of several on one machine, the manager is first.
   */
  Optional<String> measurer(String group, long epoch, String manager) {
    return Stream.concat(Stream.of(manager), byServer.keySet().stream())
        .filter(
            server -> measuredBy(server, group).filter(it -> it.getEpoch() == epoch).isPresent())
        .findFirst();
  }

  private Optional<String> measurer(Row<ProcessEntry> entry) {
    ProcessEntry process = entry.value();
    return measurer(process.getInterpreterGroupId(), entry.epoch(), process.getManager());
  }

  private Optional<ProcessMeasurement> measuredBy(String server, String group) {
    return Optional.ofNullable(byServer.get(server))
        .map(ServerDetails::getMeasured)
        .map(all -> all.get(group));
  }

  /** Id of the server on whose machine the process runs; empty if unknown. */
  public Optional<String> machine(Row<ProcessEntry> process) {
    return measurer(process)
        .or(() -> Optional.ofNullable(process.value().getLauncher()))
        .or(() -> ofManager(process).map(ProcessDetails::getMachine));
  }

  /** Id of the server whose load includes the process. */
  public String countsFor(Row<ProcessEntry> process) {
    return machine(process).orElse(process.value().getManager());
  }

  /** Do not modify the result. */
  public Optional<ProcessMeasurement> measurement(Row<ProcessEntry> process) {
    String group = process.value().getInterpreterGroupId();
    return measurer(process).flatMap(server -> measuredBy(server, group));
  }

  /** The report of the manager, with the measurement of the machine. */
  public ProcessDetails details(Row<ProcessEntry> process) {
    ProcessDetails details =
        ofManager(process).map(ProcessDetails::new).orElseGet(ProcessDetails::new);
    measurement(process).ifPresent(measured -> copy(measured, details));
    return details;
  }

  private Optional<ProcessDetails> ofManager(Row<ProcessEntry> entry) {
    ProcessEntry process = entry.value();
    return Optional.ofNullable(byServer.get(process.getManager()))
        .map(ServerDetails::getProcesses)
        .map(all -> all.get(process.getInterpreterGroupId()));
  }

  /** Copies the values that are known. */
  public static void copy(ProcessMeasurement from, ProcessDetails to) {
    if (from.isSetCpuUsed()) {
      to.setCpuUsed(from.getCpuUsed());
    }
    if (from.isSetMemoryUsed()) {
      to.setMemoryUsed(from.getMemoryUsed());
    }
  }
}

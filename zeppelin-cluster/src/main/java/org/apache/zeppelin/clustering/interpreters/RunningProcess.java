// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters;

import java.util.Objects;
import java.util.Optional;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.wire.ProcessEntry;
import org.apache.zeppelin.clustering.metadata.wire.PropertyDiff;
import org.apache.zeppelin.clustering.rpc.wire.ProcessRef;

/** Epoch, manager and address of an interpreter process, as stored in the metadata. Immutable. */
public final class RunningProcess {

  private final String interpreterGroupId;
  private final long epoch;
  private final String manager;
  private final String managerSession;
  private final String host;
  private final int port;
  private final PropertyDiff properties;
  private final boolean onMachine;

  public RunningProcess(
      String interpreterGroupId,
      long epoch,
      String manager,
      String managerSession,
      String host,
      int port,
      PropertyDiff properties) {
    this(interpreterGroupId, epoch, manager, managerSession, host, port, properties, true);
  }

  private RunningProcess(
      String interpreterGroupId,
      long epoch,
      String manager,
      String managerSession,
      String host,
      int port,
      PropertyDiff properties,
      boolean onMachine) {
    this.properties = properties;
    this.onMachine = onMachine;
    this.interpreterGroupId = Objects.requireNonNull(interpreterGroupId);
    this.epoch = epoch;
    this.manager = Objects.requireNonNull(manager);
    this.managerSession = Objects.requireNonNull(managerSession);
    this.host = Objects.requireNonNull(host);
    this.port = port;
  }

  /** Reads the entry of a process that has an address. */
  public static RunningProcess of(Row<ProcessEntry> entry) {
    ProcessEntry process = entry.value();
    return new RunningProcess(
        process.getInterpreterGroupId(),
        entry.epoch(),
        process.getManager(),
        process.getManagerSession(),
        process.getHost(),
        process.getPort(),
        propertiesOf(process),
        process.getPid() != 0);
  }

  /** Differences between the properties of the process and those of its setting. */
  public static PropertyDiff propertiesOf(ProcessEntry process) {
    return process.isSetProperties() ? process.getProperties() : PropertyDiffs.none();
  }

  public String interpreterGroupId() {
    return interpreterGroupId;
  }

  public long epoch() {
    return epoch;
  }

  /** Id of the server that manages the process. */
  public String manager() {
    return manager;
  }

  public String managerSession() {
    return managerSession;
  }

  public String host() {
    return host;
  }

  public int port() {
    return port;
  }

  /** Differences between the properties of the process and those of its setting. Do not modify. */
  public PropertyDiff properties() {
    return properties;
  }

  /** The host on which its files outlive it. Empty for a container, whose files end with it. */
  public Optional<String> hostOfFiles() {
    return onMachine ? Optional.of(host) : Optional.empty();
  }

  public ProcessRef ref() {
    return new ProcessRef(interpreterGroupId, epoch);
  }

  @Override
  public String toString() {
    return interpreterGroupId
        + " (epoch "
        + epoch
        + ", at "
        + host
        + ":"
        + port
        + ", managed by "
        + manager
        + ")";
  }
}

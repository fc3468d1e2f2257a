// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.wire.ProcessEntry;
import org.apache.zeppelin.clustering.metadata.wire.ProcessState;
import org.apache.zeppelin.clustering.rpc.wire.ProcessRef;
import org.apache.zeppelin.clustering.servers.Peers;

/**
 * The interpreter processes of all servers, as of the last log entry that this server has applied.
 * Thread-safe; does not block.
 */
public final class ProcessDirectory {

  private final Metadata metadata;
  private final Peers peers;
  private final String serverId;

  /**
   * @param serverId id of this server
   */
  ProcessDirectory(Metadata metadata, Peers peers, String serverId) {
    this.metadata = metadata;
    this.peers = peers;
    this.serverId = serverId;
  }

  /** All running processes. */
  public List<ProcessEntry> running() {
    return metadata.local().rows(Schema.PROCESSES).stream()
        .map(Row::value)
        .filter(process -> process.getState() == ProcessState.RUNNING)
        .collect(Collectors.toList());
  }

  /** The group's process if it runs. */
  public Optional<ProcessEntry> running(String interpreterGroupId) {
    return process(interpreterGroupId)
        .filter(process -> process.getState() == ProcessState.RUNNING);
  }

  /** True while no server may attach to the group's process: it is unused, or still warms up. */
  public boolean isWarm(String interpreterGroupId) {
    MetadataView view = metadata.local();
    return view.row(Schema.PROCESSES, interpreterGroupId)
        .filter(
            entry ->
                WarmProcesses.isUnused(view, entry) || WarmUps.runsIn(view, interpreterGroupId))
        .isPresent();
  }

  /** True while the manager keeps a process that does not answer. */
  public static boolean isSilent(ProcessEntry process) {
    return process.isSilent() && process.getState() == ProcessState.RUNNING;
  }

  /** The entry of the process if it runs; empty from the beginning of its stop. */
  public Optional<ProcessEntry> entryOf(ProcessRef process) {
    return ProcessCommands.entry(metadata.local(), process)
        .map(Row::value)
        .filter(entry -> entry.getState() == ProcessState.RUNNING);
  }

  /** True while the session of the process's manager is open. */
  public boolean isManaged(RunningProcess process) {
    return peers.sessionOpen(process.managerSession());
  }

  /** Id of the manager of the group's process, if it is another server. */
  public Optional<String> otherManagerOf(String interpreterGroupId) {
    return process(interpreterGroupId)
        .map(ProcessEntry::getManager)
        .filter(manager -> !manager.equals(serverId));
  }

  /**
   * While the group's process is being started, returns all other servers, one of which starts it;
   * otherwise empty.
   */
  public List<String> othersWhileStarting(String interpreterGroupId) {
    return process(interpreterGroupId)
        .filter(process -> process.getState() == ProcessState.STARTING)
        .map(claim -> peers.others(serverId))
        .orElse(List.of());
  }

  /** True when a server has opened the session in the process. */
  public boolean hasSession(RunningProcess process, String sessionId) {
    return process(process.interpreterGroupId())
        .filter(entry -> entry.isSetSessions() && entry.getSessions().containsKey(sessionId))
        .isPresent();
  }

  /** Address of the web page that the process serves, if the process has reported one. */
  public Optional<String> webUrlOf(RunningProcess process) {
    return ProcessCommands.entry(metadata.local(), process.ref())
        .map(entry -> entry.value().getWebUrl());
  }

  /** Why the process is being ended; empty if it is not, or if there is no special reason. */
  public Optional<String> endReason(RunningProcess process) {
    return ProcessCommands.entry(metadata.local(), process.ref())
        .map(entry -> entry.value().getLost());
  }

  private Optional<ProcessEntry> process(String interpreterGroupId) {
    return entry(interpreterGroupId).map(Row::value);
  }

  private Optional<Row<ProcessEntry>> entry(String interpreterGroupId) {
    return metadata.local().row(Schema.PROCESSES, interpreterGroupId);
  }
}

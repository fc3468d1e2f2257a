// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.servers;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.apache.zeppelin.clustering.metadata.Membership;
import org.apache.zeppelin.clustering.metadata.wire.ServerEntry;
import org.apache.zeppelin.clustering.metadata.wire.ServerState;
import org.apache.zeppelin.clustering.servers.wire.Load;
import org.apache.zeppelin.clustering.servers.wire.ServerLoad;

/**
 * One server of the cluster, with data from the metadata and the leader. Do not modify the objects
 * that it returns.
 */
public final class ServerView {

  private final String id;
  private final Optional<ServerEntry> entry;
  private final Optional<ServerLoad> heard;
  private final boolean leader;

  private ServerView(
      String id, Optional<ServerEntry> entry, Optional<ServerLoad> heard, boolean leader) {
    this.id = Objects.requireNonNull(id, "id");
    this.entry = entry;
    this.heard = heard;
    this.leader = leader;
  }

  /**
   * @param entry the server's entry in the metadata
   * @param heard the last load that the server reported to the leader; empty if there is none
   */
  public static ServerView present(ServerEntry entry, Optional<ServerLoad> heard, boolean leader) {
    return new ServerView(entry.getId(), Optional.of(entry), heard, leader);
  }

  /** Returns a member that has no session. */
  public static ServerView offline(String id, boolean leader) {
    return new ServerView(id, Optional.empty(), Optional.empty(), leader);
  }

  /** Raft address {@code host:port}. */
  public String id() {
    return id;
  }

  /** Host at which the server is reached; for an offline server, the host of its id. */
  public String host() {
    return entry.map(ServerEntry::getHost).orElseGet(() -> Membership.host(id));
  }

  /** Port of the web UI and REST; 0 if offline. */
  public int webPort() {
    return entry.map(ServerEntry::getWebPort).orElse(0);
  }

  public ServerState state() {
    return entry.map(ServerEntry::getState).orElse(ServerState.OFFLINE);
  }

  /** True for the leader of the Raft group. */
  public boolean leader() {
    return leader;
  }

  /** Start time by the server's wall clock; 0 if offline. */
  public long startTimeMillis() {
    return entry.map(ServerEntry::getStartTimeMillis).orElse(0L);
  }

  /** Time of the last heartbeat by the leader's wall clock; 0 if there was none. */
  public long heartbeatMillis() {
    return heard.map(ServerLoad::getHeardMillis).orElse(0L);
  }

  /** Average load in the last heartbeat; empty if there was none. */
  public Optional<Load> load() {
    return heard.map(ServerLoad::getLoad);
  }

  /** Number of live interpreter processes that the server manages. */
  public int processes() {
    return heard.map(ServerLoad::getProcessCount).orElse(0);
  }

  /** Number of live interpreter processes on the server's machine. See {@link MachineReports}. */
  public int machineProcesses() {
    return heard
        .filter(ServerLoad::isSetMachineProcessCount)
        .map(ServerLoad::getMachineProcessCount)
        .orElseGet(this::processes);
  }

  /** The groups of the processes on its machine that a server on another machine manages. */
  public List<String> guests() {
    return heard.map(ServerLoad::getGuests).orElse(List.of());
  }

  /** Number of paragraphs that the server is running, in any process. */
  public int runs() {
    return heard.map(ServerLoad::getRunCount).orElse(0);
  }

  /** What happens to the server's processes while it is being drained; otherwise empty. */
  public Optional<Drain> drain() {
    return entry.flatMap(Drain::of);
  }

  public List<String> labels() {
    return entry.map(ServerEntry::getLabels).orElse(List.of());
  }

  /** Share of processes in placement; 1.0 is an ordinary server. */
  public double weight() {
    return entry.map(ServerEntry::getWeight).orElse(1.0);
  }

  /** Highest number of interpreter processes on the server; 0 for no limit. */
  public int maxProcesses() {
    return entry.map(ServerEntry::getMaxProcesses).orElse(0);
  }

  /** Release of this module on the server; empty if offline. */
  public String release() {
    return entry.map(ServerEntry::getRelease).orElse("");
  }

  @Override
  public String toString() {
    return id + " " + state() + (leader ? " (leader)" : "");
  }
}

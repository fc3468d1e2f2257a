// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters.placement;

import java.util.Objects;
import java.util.Set;
import org.apache.zeppelin.clustering.metadata.Membership;
import org.apache.zeppelin.clustering.metadata.wire.ServerState;
import org.apache.zeppelin.clustering.servers.ServerView;
import org.apache.zeppelin.clustering.servers.wire.Load;

/** Load, limits and labels of a server, as input for the placement. Immutable. */
public final class Candidate {

  /** The {@link #distance} of a machine that has none of the files. */
  public static final int WITHOUT_FILES = Integer.MAX_VALUE;

  /** Begins the reason of a server that is {@link #notReady} only for a while. */
  public static final String DOWNLOADING = "is downloading the dependencies of interpreter ";

  private final ServerView server;
  private final Load load;
  private final int processes;
  private final int userProcesses;
  private final String notReady;
  private final int distance;

  /**
   * @param load counts instead of the load that the server has reported
   * @param processes processes that the server has on its machine or was asked to start
   * @param userProcesses those that belong to the requesting user
   * @param distance see {@link #distance()}
   */
  public Candidate(
      ServerView server,
      Load load,
      int processes,
      int userProcesses,
      String notReady,
      int distance) {
    this.distance = distance;
    this.server = server;
    this.load = load;
    this.processes = processes;
    this.userProcesses = userProcesses;
    this.notReady = Objects.requireNonNull(notReady, "notReady");
    if (userProcesses < 0 || userProcesses > processes) {
      throw new IllegalArgumentException(
          userProcesses + " processes of the user must be between 0 and " + processes);
    }
    if (!(weight() > 0)) {
      throw new IllegalArgumentException(
          "the weight of " + server.id() + " must be above 0, but is " + weight());
    }
  }

  /** Id of the server. */
  public String server() {
    return server.id();
  }

  public ServerState state() {
    // A server that has not reported its load yet may be full.
    return server.load().isPresent() ? server.state() : ServerState.OFFLINE;
  }

  /** Measured CPU usage, 0 to 1; 0 if unknown. */
  public double cpu() {
    return fraction(load.getCpuUsed(), load.getCpuCapacity());
  }

  /** Measured memory usage, 0 to 1; 0 if unknown. */
  public double memory() {
    return fraction(load.getMemoryUsed(), load.getMemoryCapacity());
  }

  /**
   * CPU usage, 0 to 1, including the expected usage of pending processes.
   *
   * @param thousandthsEach expected usage of each one, in thousandths of a core
   */
  double cpuWithPending(long thousandthsEach) {
    return fraction(load.getCpuUsed() + pending() * thousandthsEach, load.getCpuCapacity());
  }

  /**
   * Memory usage, 0 to 1, including the expected usage of pending processes.
   *
   * @param bytesEach expected usage of each one
   */
  double memoryWithPending(long bytesEach) {
    return fraction(load.getMemoryUsed() + pending() * bytesEach, load.getMemoryCapacity());
  }

  private static double fraction(long used, long capacity) {
    return capacity <= 0 ? 0 : (double) used / capacity;
  }

  /** Number of cores; at least 1. */
  double cores() {
    return Math.max(1, load.getCpuCapacity() / 1000.0);
  }

  /** Processes that the server has on its machine or was asked to start, including pending ones. */
  public int processes() {
    return processes;
  }

  /** How many of {@link #processes} are too new to appear in the measured load. */
  public int pending() {
    return Math.max(0, processes - server.machineProcesses());
  }

  /** How many of {@link #processes} belong to the requesting user. */
  public int userProcesses() {
    return userProcesses;
  }

  /** Why the server cannot run the interpreter now, such as a download; empty if it can. */
  public String notReady() {
    return notReady;
  }

  /** True if the server is online, and lacks only its first heartbeat or the end of a download. */
  public boolean isSoonReady() {
    return server.state() == ServerState.ONLINE
        && (server.load().isEmpty() || notReady.startsWith(DOWNLOADING));
  }

  String machine() {
    return Membership.host(server.id());
  }

  /** 0 for the home of the process, and more for each machine that has stood in for it. */
  public int distance() {
    return distance;
  }

  public Set<String> labels() {
    return Set.copyOf(server.labels());
  }

  /** Relative share of the processes that the server gets; the default is 1.0. */
  public double weight() {
    return server.weight();
  }

  /** Maximum number of processes that the server itself sets; 0 if it sets none. */
  public int maxProcesses() {
    return server.maxProcesses();
  }

  @Override
  public String toString() {
    return server.id();
  }
}

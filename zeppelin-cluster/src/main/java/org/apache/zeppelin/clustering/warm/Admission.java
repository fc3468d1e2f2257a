// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.warm;

import java.util.Collection;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.servers.wire.Load;

/** Decides where a warm process may start now. It never takes what a real start needs. Pure. */
public final class Admission {

  /** Above this part of its memory, a machine is left to real starts. */
  static final double MOST_MEMORY = 0.8;

  /** A starting JVM keeps at least one processor busy. In thousandths, as in {@link Load}. */
  private static final long WARM_UP_CPU = 1_000;

  private final double memoryFraction;
  private final double cpuThreshold;

  /**
   * @param memoryFraction see zeppelin.cluster.warm.memory.fraction
   * @param cpuThreshold a warm-up must keep the load below it; 1 for no limit
   */
  public Admission(double memoryFraction, double cpuThreshold) {
    this.memoryFraction = memoryFraction;
    this.cpuThreshold = cpuThreshold;
  }

  /** The state of a machine. Immutable. */
  public static final class Machine {
    private final String host;
    private final Load load;
    private final long warmBytes;
    private final boolean occupied;

    /**
     * @param warmBytes memory of its unused warm processes
     * @param occupied true during another warm-up
     */
    public Machine(String host, Load load, long warmBytes, boolean occupied) {
      this.host = host;
      this.load = load;
      this.warmBytes = warmBytes;
      this.occupied = occupied;
    }
  }

  /**
   * Returns the hosts that may start the process.
   *
   * @param bytes its expected memory
   * @param realStarts how many processes are being started for runs; their machines are unknown
   * @param realStartWaits true if one of them waits for room
   */
  public Set<String> hosts(
      long bytes, Collection<Machine> machines, long realStarts, boolean realStartWaits) {
    long free = machines.stream().filter(machine -> !machine.occupied).count();
    if (realStartWaits || realStarts >= free) {
      return Set.of();
    }
    return machines.stream()
        .filter(m -> !m.occupied && hasProcessor(m.load))
        .filter(m -> m.warmBytes + bytes <= memoryFraction * m.load.getMemoryCapacity())
        .filter(m -> m.load.getMemoryUsed() + bytes <= MOST_MEMORY * m.load.getMemoryCapacity())
        .map(m -> m.host)
        .collect(Collectors.toSet());
  }

  /** True if runs need not share a processor with a warm-up. It may use half of a small machine. */
  private boolean hasProcessor(Load load) {
    double usable = cpuThreshold * load.getCpuCapacity();
    return cpuThreshold >= 1 || load.getCpuUsed() + Math.min(WARM_UP_CPU, usable / 2) <= usable;
  }

  /** True if the load is above the threshold. */
  public boolean isBusy(Load load) {
    return cpuThreshold < 1 && load.getCpuUsed() > cpuThreshold * load.getCpuCapacity();
  }
}

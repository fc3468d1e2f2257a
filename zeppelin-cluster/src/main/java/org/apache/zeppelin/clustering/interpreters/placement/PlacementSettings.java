// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters.placement;

/** Settings of the placement, which must be the same on every server. Immutable. */
public final class PlacementSettings {

  /** Name of the setting for {@link #policy}. */
  public static final String POLICY = "zeppelin.cluster.placement.policy";

  private static final String CPU_THRESHOLD = "zeppelin.cluster.placement.threshold.cpu";

  /** Reads the settings of a server by their names. Throws an exception for an invalid value. */
  public interface Source {

    String text(String name, String otherwise);

    /** Zero or more. */
    double decimal(String name, double otherwise);

    /** Above 0, and at most 1. */
    double threshold(String name, double otherwise);

    int whole(String name, int otherwise, int least);
  }

  private final String policy;

  /** Weight of the CPU usage in a server's load. */
  final double cpuWeight;

  /** Weight of the memory usage in a server's load. */
  final double memoryWeight;

  /** Weight of the processes per core in a server's load. */
  final double processWeight;

  private final double cpuThreshold;
  private final double warmCpuThreshold;

  /** Memory usage, 0 to 1, above which a server gets no process; 1 for no limit. */
  final double memoryThreshold;

  /**
   * CPU and memory usage, 0 to 1, up to which {@link Policies#TOGETHER} keeps processes together.
   */
  final double togetherThreshold;

  /** Maximum processes on a server that sets no limit itself; 0 for no limit. */
  final int maxProcessesPerServer;

  /** Maximum processes of a user in the cluster; 0 for no limit. */
  final int maxProcessesPerUser;

  /** Maximum processes of a user on each server; 0 for no limit. */
  final int maxProcessesPerUserPerServer;

  /**
   * Expected CPU usage of a new process, in thousandths of a core, until the measured load includes
   * it.
   */
  final long pendingCpuThousandths;

  /** Expected memory usage of a new process, in bytes, until the measured load includes it. */
  final long pendingMemoryBytes;

  public PlacementSettings(Source source) {
    this(source, 250, 256L << 20);
  }

  PlacementSettings(Source source, long pendingCpuThousandths, long pendingMemoryBytes) {
    this.policy = source.text(POLICY, Policies.TOGETHER);
    this.cpuWeight = source.decimal("zeppelin.cluster.placement.weight.cpu", 1);
    this.memoryWeight = source.decimal("zeppelin.cluster.placement.weight.memory", 1);
    this.processWeight = source.decimal("zeppelin.cluster.placement.weight.processes", 1);
    boolean limitsCpu = !source.text(CPU_THRESHOLD, "").isEmpty();
    this.cpuThreshold = limitsCpu ? source.threshold(CPU_THRESHOLD, 1) : 1;
    this.warmCpuThreshold = limitsCpu ? cpuThreshold : 0.9;
    this.memoryThreshold = source.threshold("zeppelin.cluster.placement.threshold.memory", 0.95);
    this.togetherThreshold = source.threshold("zeppelin.cluster.placement.threshold.together", 1);
    this.maxProcessesPerServer = source.whole("zeppelin.cluster.placement.max", 0, 0);
    this.maxProcessesPerUser = source.whole("zeppelin.cluster.placement.user.max", 0, 0);
    this.maxProcessesPerUserPerServer =
        source.whole("zeppelin.cluster.placement.user.server.max", 0, 0);
    this.pendingCpuThousandths = pendingCpuThousandths;
    this.pendingMemoryBytes = pendingMemoryBytes;
  }

  /** Name of the policy. {@link Policies#named} checks it. */
  public String policy() {
    return policy;
  }

  /** CPU usage, 0 to 1, above which a server gets no process; 1 for no limit. */
  public double cpuThreshold() {
    return cpuThreshold;
  }

  /** Like {@link #cpuThreshold}, for warm processes, which use only spare processors. */
  public double warmCpuThreshold() {
    return warmCpuThreshold;
  }

  /** True if the policy starts processes at their homes. */
  public boolean followsHomes() {
    return policy.equals(Policies.TOGETHER);
  }
}

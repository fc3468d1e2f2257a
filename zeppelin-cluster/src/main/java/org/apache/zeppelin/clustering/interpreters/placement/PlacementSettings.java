// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters.placement;

import java.util.Objects;

/**
 * Settings of the placement, which must be the same on every server. Immutable; created by {@link
 * #builder}.
 */
public final class PlacementSettings {

  private final String policy;
  private final double cpuWeight;
  private final double memoryWeight;
  private final double processWeight;
  private final double cpuThreshold;
  private final double togetherThreshold;
  private final double memoryThreshold;
  private final int maxProcessesPerServer;
  private final int maxProcessesPerUser;
  private final int maxProcessesPerUserPerServer;
  private final long pendingCpuThousandths;
  private final long pendingMemoryBytes;

  private PlacementSettings(Builder builder) {
    this.policy = builder.policy;
    this.cpuWeight = builder.cpuWeight;
    this.memoryWeight = builder.memoryWeight;
    this.processWeight = builder.processWeight;
    this.cpuThreshold = builder.cpuThreshold;
    this.togetherThreshold = builder.togetherThreshold;
    this.memoryThreshold = builder.memoryThreshold;
    this.maxProcessesPerServer = builder.maxProcessesPerServer;
    this.maxProcessesPerUser = builder.maxProcessesPerUser;
    this.maxProcessesPerUserPerServer = builder.maxProcessesPerUserPerServer;
    this.pendingCpuThousandths = builder.pendingCpuThousandths;
    this.pendingMemoryBytes = builder.pendingMemoryBytes;
  }

  public static Builder builder() {
    return new Builder();
  }

  /** Name of the policy; default {@link Policies#TOGETHER}. */
  public String policy() {
    return policy;
  }

  /** Weight of the CPU usage in a server's load; default 1. */
  public double cpuWeight() {
    return cpuWeight;
  }

  /** Weight of the memory usage in a server's load; default 1. */
  public double memoryWeight() {
    return memoryWeight;
  }

  /** Weight of the processes per core in a server's load; default 1. */
  public double processWeight() {
    return processWeight;
  }

  /**
   * CPU and memory usage, 0 to 1, up to which {@link Policies#TOGETHER} keeps processes together;
   * default 0.7.
   */
  public double togetherThreshold() {
    return togetherThreshold;
  }

  /** CPU usage, 0 to 1, above which a server gets no process; default 0.9; 1 for no limit. */
  public double cpuThreshold() {
    return cpuThreshold;
  }

  /** Memory usage, 0 to 1, above which a server gets no process; default 0.95; 1 for no limit. */
  public double memoryThreshold() {
    return memoryThreshold;
  }

  /** Maximum processes on a server that sets no limit itself; default 0, no limit. */
  public int maxProcessesPerServer() {
    return maxProcessesPerServer;
  }

  /** Maximum processes of a user in the cluster; default 0, no limit. */
  public int maxProcessesPerUser() {
    return maxProcessesPerUser;
  }

  /** Maximum processes of a user on each server; default 0, no limit. */
  public int maxProcessesPerUserPerServer() {
    return maxProcessesPerUserPerServer;
  }

  /**
   * Expected CPU usage of a new process, in thousandths of a core, until the measured load includes
   * it; default 250.
   */
  public long pendingCpuThousandths() {
    return pendingCpuThousandths;
  }

  /**
   * Expected memory usage of a new process, in bytes, until the measured load includes it; default
   * 256 MiB.
   */
  public long pendingMemoryBytes() {
    return pendingMemoryBytes;
  }

  /** Settings that are not changed keep their defaults. */
  public static final class Builder {

    private static final long DEFAULT_PENDING_BYTES = 256L * 1024 * 1024;

    private String policy = Policies.TOGETHER;
    private double cpuWeight = 1;
    private double memoryWeight = 1;
    private double processWeight = 1;
    private double cpuThreshold = 0.9;
    private double togetherThreshold = 0.7;
    private double memoryThreshold = 0.95;
    private int maxProcessesPerServer;
    private int maxProcessesPerUser;
    private int maxProcessesPerUserPerServer;
    private long pendingCpuThousandths = 250;
    private long pendingMemoryBytes = DEFAULT_PENDING_BYTES;

    private Builder() {}

    /** {@link Policies#named} checks the name. */
    public Builder policy(String value) {
      this.policy = Objects.requireNonNull(value, "policy");
      return this;
    }

    public Builder weights(double cpu, double memory, double processes) {
      this.cpuWeight = atLeastZero("zeppelin.cluster.placement.weight.cpu", cpu);
      this.memoryWeight = atLeastZero("zeppelin.cluster.placement.weight.memory", memory);
      this.processWeight = atLeastZero("zeppelin.cluster.placement.weight.processes", processes);
      return this;
    }

    public Builder thresholds(double cpu, double memory) {
      this.cpuThreshold = fraction("zeppelin.cluster.placement.threshold.cpu", cpu);
      this.memoryThreshold = fraction("zeppelin.cluster.placement.threshold.memory", memory);
      return this;
    }

    public Builder togetherThreshold(double value) {
      this.togetherThreshold = fraction("zeppelin.cluster.placement.threshold.together", value);
      return this;
    }

    public Builder maxProcessesPerServer(int value) {
      this.maxProcessesPerServer = (int) atLeastZero("zeppelin.cluster.placement.max", value);
      return this;
    }

    public Builder maxProcessesPerUser(int value) {
      this.maxProcessesPerUser = (int) atLeastZero("zeppelin.cluster.placement.user.max", value);
      return this;
    }

    public Builder maxProcessesPerUserPerServer(int value) {
      this.maxProcessesPerUserPerServer =
          (int) atLeastZero("zeppelin.cluster.placement.user.server.max", value);
      return this;
    }

    public Builder pending(long cpuThousandths, long memoryBytes) {
      atLeastZero("zeppelin.cluster.placement.pending.cpu", cpuThousandths);
      atLeastZero("zeppelin.cluster.placement.pending.memory", memoryBytes);
      this.pendingCpuThousandths = cpuThousandths;
      this.pendingMemoryBytes = memoryBytes;
      return this;
    }

    public PlacementSettings build() {
      return new PlacementSettings(this);
    }

    private static double atLeastZero(String setting, double value) {
      if (!(value >= 0) || Double.isInfinite(value)) {
        throw new IllegalArgumentException(setting + " is " + value + " but must be 0 or more");
      }
      return value;
    }

    private static double fraction(String setting, double value) {
      if (!(value > 0 && value <= 1)) {
        throw new IllegalArgumentException(
            setting + " is " + value + " but must be above 0 and at most 1, such as 0.9 for 90%");
      }
      return value;
    }
  }
}

// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.servers;

import com.sun.management.OperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.apache.zeppelin.clustering.servers.wire.Load;

/**
 * Reads the capacity and the use of CPU and memory of this machine or container. Used by one
 * thread.
 */
public final class ResourceSampler implements Supplier<Load> {

  private static final int THOUSANDTHS = 1000;

  private final OperatingSystemMXBean system;
  private final AvailableMemory availableMemory;
  private final CpuQuota quota;
  private final LongSupplier nanoTicker;
  private double lastCpu;

  public ResourceSampler() {
    this(
        ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class),
        Path.of("/"),
        System::nanoTime);
  }

  /**
   * @param root the directory that contains {@code proc} and {@code sys}
   */
  ResourceSampler(OperatingSystemMXBean system, Path root, LongSupplier nanoTicker) {
    this.system = system;
    this.availableMemory = new AvailableMemory(root);
    this.quota = new CpuQuota(root);
    this.nanoTicker = nanoTicker;
  }

  /**
   * Never fails. If the operating system does not report the CPU load, the last known value is
   * used.
   */
  @Override
  public Load get() {
    double cpu = system.getSystemCpuLoad();
    if (cpu >= 0 && cpu <= 1) {
      lastCpu = cpu;
    }
    long cpuCapacity = (long) system.getAvailableProcessors() * THOUSANDTHS;
    long total = system.getTotalPhysicalMemorySize();
    long memory = availableMemory.capacity(total);
    long available = availableMemory.bytes(total).orElseGet(system::getFreePhysicalMemorySize);
    long used = Math.max(0, memory - available);
    return quota
        .sample(cpuCapacity, nanoTicker.getAsLong())
        .orElseGet(() -> new Load(cpuCapacity, Math.round(lastCpu * cpuCapacity), 0, 0))
        .setMemoryCapacity(memory)
        .setMemoryUsed(used);
  }
}

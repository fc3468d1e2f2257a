// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.servers;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import org.apache.zeppelin.clustering.servers.wire.Load;

/**
 * Average CPU and memory use over a sliding time window. The capacities are those of the last
 * sample. Reads no clock.
 */
public final class ResourceWindow {

  private final long windowNanos;
  private final Deque<Map.Entry<Long, Load>> samples = new ArrayDeque<>();
  private long cpuUsedSum;
  private long memoryUsedSum;

  /**
   * @param windowNanos samples older than this do not count
   */
  public ResourceWindow(long windowNanos) {
    this.windowNanos = windowNanos;
  }

  /**
   * @param nowNanos monotonic nanoseconds, not lower than in the last call
   */
  public void add(long nowNanos, Load sample) {
    samples.addLast(Map.entry(nowNanos, sample));
    cpuUsedSum += sample.getCpuUsed();
    memoryUsedSum += sample.getMemoryUsed();
    while (nowNanos - samples.peekFirst().getKey() > windowNanos) {
      Load old = samples.removeFirst().getValue();
      cpuUsedSum -= old.getCpuUsed();
      memoryUsedSum -= old.getMemoryUsed();
    }
  }

  /** Returns the average at the time of the last sample; all values are 0 before the first. */
  public Load load() {
    if (samples.isEmpty()) {
      return new Load(0, 0, 0, 0);
    }
    Load last = samples.peekLast().getValue();
    int count = samples.size();
    return new Load(
        last.getCpuCapacity(), cpuUsedSum / count, last.getMemoryCapacity(), memoryUsedSum / count);
  }
}

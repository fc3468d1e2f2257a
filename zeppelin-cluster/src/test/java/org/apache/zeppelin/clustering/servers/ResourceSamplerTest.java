// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.servers;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import com.sun.management.OperatingSystemMXBean;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.zeppelin.clustering.servers.wire.Load;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

public class ResourceSamplerTest {

  private static final String MEMINFO =
      "MemTotal:        1000 kB\nMemFree:           10 kB\nMemAvailable:     600 kB\n";

  private static final String V2 =
      "30 20 0:26 / /sys/fs/cgroup rw,nosuid shared:4 - cgroup2 cgroup2 rw,nsdelegate\n";
  private static final String V1 =
      "31 20 0:27 /docker/a /sys/fs/cgroup/cpu,cpuacct ro - cgroup cgroup rw,cpu,cpuacct\n"
          + "32 20 0:28 /docker/a /sys/fs/cgroup/memory ro master:9 - cgroup cgroup rw,memory\n"
          + "33 20 0:29 / /sys/fs/cgroup/unified rw - cgroup2 cgroup2 rw\n";
  private static final String SLICE = "sys/fs/cgroup/system.slice/";
  private static final String SERVICE = SLICE + "zeppelin.service/";

  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  private final AtomicLong nanos = new AtomicLong();

  private AvailableMemory memory(String memInfo, String current, String stat) throws IOException {
    process("0::/\n", V2);
    file("proc/meminfo", memInfo);
    file("sys/fs/cgroup/memory.current", current);
    file("sys/fs/cgroup/memory.stat", stat);
    return new AvailableMemory(folder.getRoot().toPath());
  }

  private void process(String groups, String mounts) throws IOException {
    file("proc/meminfo", MEMINFO);
    file("proc/self/cgroup", groups);
    file("proc/self/mountinfo", "20 1 8:1 / / rw shared:1 - ext4 /dev/sda1 rw\n" + mounts);
  }

  private void file(String name, String content) throws IOException {
    Path path = folder.getRoot().toPath().resolve(name);
    Files.createDirectories(path.getParent());
    Files.deleteIfExists(path);
    if (content != null) {
      Files.writeString(path, content);
    }
  }

  /** With a JVM that reports these totals, no free memory, and a load of 90%. */
  @SuppressWarnings("deprecation") // The module is Java 11, which has only these methods.
  private ResourceSampler sampler(int processors, long memory) {
    OperatingSystemMXBean system = mock(OperatingSystemMXBean.class);
    when(system.getAvailableProcessors()).thenReturn(processors);
    when(system.getTotalPhysicalMemorySize()).thenReturn(memory);
    when(system.getSystemCpuLoad()).thenReturn(0.9);
    return new ResourceSampler(system, folder.getRoot().toPath(), nanos::get);
  }

  private static List<Long> memoryOf(Load sample) {
    return List.of(sample.getMemoryUsed(), sample.getMemoryCapacity());
  }

  private static List<Long> cpuOf(Load sample) {
    return List.of(sample.getCpuUsed(), sample.getCpuCapacity());
  }

  @Test
  public void pageCacheIsFreeInAContainerOfVersion1() throws IOException {
    process("4:memory:/docker/a\n3:cpu,cpuacct:/docker/a\n0::/other\n", V1);
    file("sys/fs/cgroup/memory/memory.limit_in_bytes", "500000\n");
    file("sys/fs/cgroup/memory/memory.usage_in_bytes", "490000\n");
    file(
        "sys/fs/cgroup/memory/memory.stat",
        "inactive_file 1\ntotal_cache 400000\ntotal_inactive_file 300000\ntotal_active_file 90000\n");
    assertEquals(List.of(100_000L, 500_000L), memoryOf(sampler(1, 500_000).get()));

    // The limit is that of a group outside of the container.
    file("sys/fs/cgroup/memory/memory.limit_in_bytes", "9223372036854771712\n");
    assertEquals(List.of(100_000L, 500_000L), memoryOf(sampler(1, 500_000).get()));
  }

  @Test
  public void pageCacheIsFreeInAServiceOfSystemd() throws IOException {
    process("0::/system.slice/zeppelin.service\n", V2);
    file(SLICE + "memory.max", "max\n");
    file(SLICE + "memory.current", "900000\n");
    file(SERVICE + "memory.max", "500000\n");
    file(SERVICE + "memory.current", "490000\n");
    file(
        SERVICE + "memory.stat",
        "file 400000\nshmem 20000\ninactive_file 300000\nactive_file 80000\nslab_reclaimable 10000\n");
    assertEquals(List.of(100_000L, 500_000L), memoryOf(sampler(1, 500_000).get()));
  }

  @Test
  public void theLimitOfAGroupAboveCountsWithAllItsProcesses() throws IOException {
    process("0::/system.slice/zeppelin.service\n", V2);
    file(SLICE + "memory.max", "400000\n");
    file(SLICE + "memory.current", "300000\n");
    file(SERVICE + "memory.max", "max\n");
    file(SERVICE + "memory.current", "1000\n");
    assertEquals(List.of(300_000L, 400_000L), memoryOf(sampler(1, 1_024_000).get()));
  }

  @Test
  public void aMountedGroupCanHaveEscapedCharacters() throws IOException {
    process("0::/a\\x2db c/d\n", V2.replace(" / ", " /a\\134x2db\\040c "));
    file("sys/fs/cgroup/d/memory.max", "400000\n");
    assertEquals(400_000, sampler(1, 1_024_000).get().getMemoryCapacity());
  }

  @Test
  public void aQuotaOfVersion2CanBeAPartOfACore() throws IOException {
    process("0::/system.slice/zeppelin.service\n", V2);
    file(SERVICE + "cpu.max", "max 100000\n");
    file(SLICE + "cpu.max", "50000 100000\n");
    file(SLICE + "cpu.stat", "usage_usec 7000000\nnr_periods 3\n");
    ResourceSampler sampler = sampler(1, 1_024_000);
    assertEquals(List.of(0L, 500L), cpuOf(sampler.get()));
    file(SLICE + "cpu.stat", "usage_usec 7200000\nnr_periods 8\n");
    nanos.addAndGet(2_000_000_000L);
    assertEquals(List.of(100L, 500L), cpuOf(sampler.get()));
  }

  @Test
  public void aQuotaOfVersion1CountsWhileItIsSet() throws IOException {
    process("4:memory:/docker/a\n3:cpu,cpuacct:/docker/a\n", V1);
    String group = "sys/fs/cgroup/cpu,cpuacct/";
    file(group + "cpu.cfs_quota_us", "150000\n");
    file(group + "cpu.cfs_period_us", "100000\n");
    file(group + "cpuacct.usage", "0\n");
    ResourceSampler sampler = sampler(2, 1_024_000);
    sampler.get();
    file(group + "cpuacct.usage", "1200000000\n");
    nanos.addAndGet(1_000_000_000L);
    assertEquals(List.of(1_200L, 1_500L), cpuOf(sampler.get()));

    for (String none : List.of("-1\n", "800000\n")) {
      file(group + "cpu.cfs_quota_us", none);
      assertEquals(List.of(1_800L, 2_000L), cpuOf(sampler.get()));
    }
  }

  @Test
  public void theUsedResourcesAreWithinTheCapacityOfThisMachine() {
    ResourceSampler sampler = new ResourceSampler();
    for (int i = 0; i < 3; i++) {
      Load sample = sampler.get();
      assertTrue(sample.getCpuCapacity() >= 1000);
      assertTrue(sample.getCpuUsed() >= 0 && sample.getCpuUsed() <= sample.getCpuCapacity());
      assertTrue(sample.getMemoryCapacity() > 0);
      assertTrue(
          sample.getMemoryUsed() > 0 && sample.getMemoryUsed() <= sample.getMemoryCapacity());
    }
  }

  @Test
  public void pageCacheIsNotUsedMemory() throws IOException {
    assertEquals(Optional.of(600L * 1024), memory(MEMINFO, null, null).bytes(1000 * 1024));
  }

  @Test
  public void aContainerUsesItsOwnLimitAndUsage() throws IOException {
    AvailableMemory memory = memory(MEMINFO, "307200\n", "anon 1\ninactive_file 102400\n");
    assertEquals(Optional.of(500L * 1024 - 200 * 1024), memory.bytes(500 * 1024));
  }

  @Test
  public void theMemoryIsUnknownWithoutReadableFiles() throws IOException {
    assertEquals(Optional.empty(), memory(null, null, null).bytes(1000));
    assertEquals(Optional.empty(), memory("nonsense", "x", "y z").bytes(1000));
  }

  @Test
  public void swapCountsAsFarAsTheGroupMayUseIt() throws IOException {
    AvailableMemory memory = memory(MEMINFO + "SwapFree: 100 kB\n", "400000\n", "");
    assertEquals(Optional.of(202_400L), memory.withSwap(500_000));
    file("sys/fs/cgroup/memory.swap.max", "0\n");
    assertEquals(Optional.of(100_000L), memory.withSwap(500_000));
  }

  @Test
  public void theLimitAtWhichTheKernelThrottlesCounts() throws IOException {
    process("0::/system.slice/zeppelin.service\n", V2);
    file(SERVICE + "memory.high", "400000\n");
    file(SERVICE + "memory.current", "300000\n");
    for (String max : List.of("max\n", "500000\n")) {
      file(SERVICE + "memory.max", max);
      assertEquals(List.of(300_000L, 400_000L), memoryOf(sampler(1, 1_024_000).get()));
    }
  }

  @Test
  public void withoutSwappinessOnlyTheMachineSwaps() throws IOException {
    AvailableMemory memory = memory(MEMINFO + "SwapFree: 100 kB\n", "100000\n", "");
    file("proc/sys/vm/swappiness", "0\n");
    assertEquals(Optional.of(400_000L), memory.withSwap(500_000));
    assertEquals(Optional.of(700 * 1024L), memory.withSwap(1_000_000));
    assertEquals(Optional.of(700 * 1024L), memory.withSwap(1_024_000));
  }
}

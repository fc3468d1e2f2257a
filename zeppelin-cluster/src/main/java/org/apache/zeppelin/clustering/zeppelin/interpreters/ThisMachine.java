// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.interpreters;

import com.sun.management.OperatingSystemMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.apache.zeppelin.clustering.interpreters.LaunchedProcess;
import org.apache.zeppelin.clustering.interpreters.LocalMachine;
import org.apache.zeppelin.clustering.interpreters.Machine;
import org.apache.zeppelin.clustering.interpreters.ProcessMeter;
import org.apache.zeppelin.clustering.metadata.wire.ProcessEntry;
import org.apache.zeppelin.clustering.servers.AvailableMemory;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads the memory of this machine or container, and signals its interpreter processes. */
public final class ThisMachine implements LocalMachine {

  private static final Logger LOGGER = LoggerFactory.getLogger(ThisMachine.class);

  /** The kernel then counts half of all memory on top of what the process uses. */
  private static final int SCORE_ABOVE_SERVER = 500;

  private static final int HIGHEST_SCORE = 1_000;

  private final OperatingSystemMXBean system =
      ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
  private final AvailableMemory memory = new AvailableMemory(Path.of("/"));
  private final ProcessMeter meter = new ProcessMeter();
  private final Machine addresses;
  private final Function<String, Map<String, String>> properties;

  /**
   * @param properties returns those of the interpreter setting with an id
   */
  public ThisMachine(Machine addresses, Function<String, Map<String, String>> properties) {
    this.addresses = addresses;
    this.properties = properties;
  }

  @Override
  public long capacity() {
    return memory.capacity(system.getTotalPhysicalMemorySize());
  }

  @Override
  public Optional<Long> available() {
    return memory.withSwap(system.getTotalPhysicalMemorySize());
  }

  @Override
  public boolean has(ProcessEntry process) {
    return ProcessIdentity.of(process.getPid(), process.getInterpreterGroupId()).isPresent()
        && addresses.has(process.getHost());
  }

  @Override
  public Map<Long, ProcessMeter.Use> measure(Collection<Long> pids) {
    return meter.read(pids);
  }

  @Override
  public void preferAsVictim(LaunchedProcess process) {
    handle(process)
        .ifPresent(
            handle -> {
              // The parent first, because later children inherit its score.
              raiseScore(handle);
              handle.descendants().forEach(ThisMachine::raiseScore);
            });
  }

  private static void raiseScore(ProcessHandle process) {
    try {
      int wanted = Math.min(HIGHEST_SCORE, score(ProcessHandle.current()) + SCORE_ABOVE_SERVER);
      if (score(process) < wanted) {
        Files.writeString(scoreFile(process), Integer.toString(wanted), StandardOpenOption.WRITE);
      }
    } catch (IOException e) {
      LOGGER.debug("oom_score_adj not set pid={}", process.pid(), e);
    }
  }

  private static int score(ProcessHandle process) throws IOException {
    return Integer.parseInt(Files.readAllLines(scoreFile(process)).get(0).trim());
  }

  private static Path scoreFile(ProcessHandle process) {
    return Path.of("/proc", Long.toString(process.pid()), "oom_score_adj");
  }

  @Override
  public void kill(LaunchedProcess process) {
    handle(process).ifPresent(ProcessTermination::kill);
  }

  private static Optional<ProcessHandle> handle(LaunchedProcess process) {
    return ProcessIdentity.of(process.pid(), process.interpreterGroupId());
  }

  @Override
  public Map<String, String> properties(String settingId) {
    return properties.apply(settingId);
  }
}

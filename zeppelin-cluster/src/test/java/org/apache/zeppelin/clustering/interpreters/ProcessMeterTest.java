// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.Assume;
import org.junit.Test;

public class ProcessMeterTest {

  @Test
  public void aDescendantBelongsToItsNearestRoot() {
    Map<Long, Long> parents = Map.of(2L, 1L, 3L, 2L, 4L, 3L, 5L, 1L);
    assertEquals(3, ProcessMeter.root(4, Set.of(2L, 3L), parents));
    assertEquals(2, ProcessMeter.root(2, Set.of(2L, 3L), parents));
    assertEquals(0, ProcessMeter.root(5, Set.of(2L, 3L), parents));
  }

  @Test
  public void aCircleOfReusedPidsHasNoRoot() {
    assertEquals(0, ProcessMeter.root(4, Set.of(9L), Map.of(4L, 5L, 5L, 4L)));
  }

  @Test
  public void theResidentMemoryIsRead() {
    assertEquals(
        2_048_000,
        ProcessMeter.bytes(List.of("VmSize:\t  9000 kB", "VmRSS:\t  2000 kB"), "VmRSS:"));
    assertEquals(0, ProcessMeter.bytes(List.of("Name:\tkthreadd"), "VmRSS:"));
  }

  @Test
  public void pagesThatForkedWorkersShareCountOnce() throws IOException {
    Assume.assumeTrue("needs Linux", Files.exists(Path.of("/proc/self/smaps_rollup")));
    String script =
        "printf -v x %20000000s; echo; read; for i in 1 2 3; do read <&0 & done; echo; wait";
    Process shell = new ProcessBuilder("bash", "-c", script).start();
    try (OutputStream input = shell.getOutputStream()) {
      assertEquals('\n', shell.getInputStream().read());
      long alone = ProcessMeter.read(Set.of(shell.pid())).get(shell.pid()).memoryBytes;
      input.write('\n');
      input.flush();
      assertEquals('\n', shell.getInputStream().read());
      assertEquals(3, shell.children().count());
      long all = ProcessMeter.read(Set.of(shell.pid())).get(shell.pid()).memoryBytes;
      assertTrue(alone + " and " + all, all > 20_000_000 && all < 2 * alone);
    }
  }

  @Test
  public void thisProcessUsesTheProcessor() {
    long self = ProcessHandle.current().pid();
    Map<Long, ProcessMeter.Use> uses = ProcessMeter.read(Set.of(self));
    assertEquals(Set.of(self), uses.keySet());
    assertTrue(uses.get(self).cpuNanos > 0);
    assertEquals(Map.of(), ProcessMeter.read(Set.of()));
  }
}

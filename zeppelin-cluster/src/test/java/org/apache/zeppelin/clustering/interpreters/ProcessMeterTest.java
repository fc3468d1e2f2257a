// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters;

import static org.junit.Assert.assertArrayEquals;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.confinement.Mechanism;
import org.apache.zeppelin.clustering.confinement.OpenFolders;
import org.apache.zeppelin.clustering.confinement.ServerPaths;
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
      long alone = new ProcessMeter().read(Set.of(shell.pid())).get(shell.pid()).memoryBytes;
      input.write('\n');
      input.flush();
      assertEquals('\n', shell.getInputStream().read());
      assertEquals(3, shell.children().count());
      long all = new ProcessMeter().read(Set.of(shell.pid())).get(shell.pid()).memoryBytes;
      assertTrue(alone + " and " + all, all > 20_000_000 && all < 2 * alone);
    }
  }

  @Test
  public void thisProcessUsesTheProcessor() {
    long self = ProcessHandle.current().pid();
    Map<Long, ProcessMeter.Use> uses = new ProcessMeter().read(Set.of(self));
    assertEquals(Set.of(self), uses.keySet());
    assertTrue(uses.get(self).cpuNanos > 0);
    assertEquals(Map.of(), new ProcessMeter().read(Set.of()));
  }

  /**
   * Runs Python. It prints a line after each step, and then waits for one. Returns MB after each.
   */
  private static List<Long> megabytes(String... steps) throws Exception {
    return megabytes(List.of(), steps);
  }

  private static List<Long> megabytes(List<String> runner, String... steps) throws Exception {
    Path python = Path.of("/usr/bin/python3");
    Path shm = Path.of("/dev/shm");
    Assume.assumeTrue("needs Python and tmpfs", Files.exists(python) && Files.isWritable(shm));
    String pause = "\nprint(flush=True); input()\n";
    String script =
        "import mmap, os, subprocess, sys; name = sys.argv[1]; M = 1 << 20"
            + pause
            + String.join(pause, steps)
            + pause;
    Path file = Files.createTempFile(shm, "meter", "");
    List<String> command = new ArrayList<>(runner);
    command.addAll(List.of(python.toString(), "-Sc", script, file.toString()));
    Process process = new ProcessBuilder(command).start();
    ProcessMeter meter = new ProcessMeter();
    List<Long> used = new ArrayList<>();
    try (OutputStream input = process.getOutputStream()) {
      for (int step = 0; step <= steps.length; step++) {
        assertEquals('\n', process.getInputStream().read());
        used.add(meter.read(Set.of(process.pid())).get(process.pid()).memoryBytes >> 20);
        input.write('\n');
        input.flush();
      }
    } finally {
      process.waitFor();
      Files.deleteIfExists(file);
    }
    return used.stream().skip(1).map(it -> it - used.get(0)).collect(Collectors.toList());
  }

  private static void assertAbout(List<Long> used, double... expected) {
    assertArrayEquals(expected, used.stream().mapToDouble(Long::doubleValue).toArray(), 15);
  }

  private static final String WRITE = "f = open(name, 'w+b', 0); f.write(bytes(50 * M))";

  @Test
  public void pagesThatSpawnedWorkersShareCountOnce() throws Exception {
    String worker =
        "import mmap, sys; f = open(sys.argv[1]); m = mmap.mmap(f.fileno(), 0, prot=1);"
            + " m[::4096]; print(flush=True); sys.stdin.read()";
    String spawn =
        "ws = [subprocess.Popen([sys.executable, '-Sc', '"
            + worker
            + "', name], stdin=-1, stdout=-1) for i in range(4)]\n"
            + "for w in ws: w.stdout.readline()";
    // Each worker has some MB of its own.
    assertAbout(megabytes(WRITE, spawn).subList(1, 2), 62);
  }

  @Test
  public void aFileInTmpfsCountsUntilItIsFreed() throws Exception {
    assertAbout(megabytes(WRITE, "f.close()", "os.remove(name)"), 50, 50, 0);
    assertAbout(megabytes(WRITE + "; os.remove(name)", "f.seek(0)", "f.close()"), 50, 50, 0);
  }

  @Test
  public void aFileOfAConfinedProcessCounts() throws Exception {
    List<String> runner = List.of();
    try {
      OpenFolders open = new OpenFolders(new ServerPaths());
      runner = Mechanism.find(open).command(open);
    } catch (IOException e) {
      Assume.assumeNoException("this machine cannot use any mechanism", e);
    }
    assertAbout(megabytes(runner, WRITE, "f.close()", "os.remove(name)"), 50, 50, 0);
  }

  @Test
  public void holesAndFilesThatAreOnlyReadDoNotCount() throws Exception {
    assertAbout(
        megabytes(
            "f = open(name, 'w+b', 0); f.seek(50 * M); f.write(b'x')",
            "m = mmap.mmap(f.fileno(), 0); open(os.devnull, 'wb').write(bytes(50 * M))",
            "m.close(); f.close(); f = open(name, 'rb'); f.read(M)"),
        0,
        0,
        0);
  }

  @Test
  public void onlyTheAppendedPartOfAFileCounts() throws Exception {
    assertAbout(
        megabytes(
            "os.truncate(name, 500 * M); open(os.devnull, 'wb').write(bytes(200 * M))",
            "f = open(name, 'ab', 0); f.write(bytes(20 * M))"),
        0,
        20);
  }
}

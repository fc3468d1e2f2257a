// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;
import static org.junit.Assume.assumeTrue;

import com.google.gson.JsonObject;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.ports.FreePorts;
import org.junit.AfterClass;
import org.junit.BeforeClass;
import org.junit.ClassRule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/**
 * One server as in a pod: with a limit of memory, and with the variables of a Kubernetes Service
 * named zeppelin-cluster. The limit needs the right to create groups in cgroup v1. In v2, a group
 * with processes, such as that of the test, cannot limit the memory of a group below it.
 */
public class ContainerIT {

  @ClassRule public static final TemporaryFolder FOLDER = new TemporaryFolder();

  /** The usual temporary directory can be a tmpfs, whose pages the kernel cannot free. */
  @ClassRule public static final TemporaryFolder DISK = new TemporaryFolder(new File("target"));

  private static final long MIB = 1_024 * 1_024;
  private static final long LIMIT = 1_536 * MIB;
  private static final int FILE_MIB = 64;

  /** The part of the limit that the page cache fills: the module's default threshold. */
  private static final double FULL = 0.95;

  /** Lower, so that processes can exceed it and stay far from the limit. */
  private static final double THRESHOLD = 0.7;

  /** Shows that the variables reach the server, and how it warns of an unknown one. */
  private static final String MISSPELLED = "ZEPPELIN_CLUSTER_WEIGTH";

  private static final List<Path> GROUPS = new ArrayList<>();

  private static RealCluster cluster;
  private static boolean started;
  private static int portOfService;
  private static Path memory;

  /** Why the server has no limits; empty if it has them. */
  private static String unlimited = "";

  @BeforeClass
  public static void start() throws Exception {
    cluster =
        Launcher.with(Unusual.NO_WARMING).plan(FOLDER.newFolder("cluster").toPath(), 1, Map.of());
    portOfService = FreePorts.one();
    List<String> options = new ArrayList<>();
    options.addAll(List.of("--set", "zeppelin.cluster.placement.threshold.memory=" + THRESHOLD));
    options.addAll(List.of("--set", "zeppelin.cluster.placement.wait.ms=30000"));
    for (String setting :
        List.of(
            "warm=true",
            "idle.check.ms=200",
            "idle.cpu.percent=0",
            "memory.reserve.mb=0",
            "heartbeat.interval.ms=300",
            "load.window.ms=300")) {
      options.addAll(List.of("--set", "zeppelin.cluster." + setting));
    }
    options.addAll(List.of("--env", MISSPELLED + "=1"));
    for (String variable : variablesOfService()) {
      options.addAll(List.of("--env", "ZEPPELIN_CLUSTER_" + variable));
    }
    try {
      createLimits();
    } catch (IOException e) {
      unlimited = "Cannot set limits in cgroup v1: " + e;
    }
    if (unlimited.isEmpty()) {
      GROUPS.forEach(group -> options.addAll(List.of("--cgroup", group.toString())));
      // The server reports an average, so the cache must be full before its first sample.
      fillPageCache();
    }
    cluster.up(1, options.toArray(new String[0]));
    started = true;
  }

  @AfterClass
  public static void stop() throws Exception {
    try {
      if (started) {
        cluster.close();
      }
    } finally {
      for (Path group : GROUPS) {
        cluster.await("the removal of " + group, () -> remove(group), removed -> removed);
      }
    }
  }

  @Test
  public void theVariablesOfAServiceAreNoSettings() throws Exception {
    assertTrue("the server listens on the port of the Service", FreePorts.isFree(portOfService));
    // dev/cluster.sh has written this port to zeppelin-site.xml.
    assertFalse("the service port is closed", FreePorts.isFree(cluster.raftPort(1) + 1_000));
    List<String> unknown =
        Pattern.compile("(ZEPPELIN_CLUSTER_\\w+) is unknown")
            .matcher(cluster.log(1))
            .results()
            .map(warning -> warning.group(1))
            .collect(Collectors.toList());
    assertEquals(List.of(MISSPELLED), unknown);
  }

  @Test
  public void anInterpreterStartsAlthoughPageCacheFillsTheMemory() throws Exception {
    assumeTrue(unlimited, unlimited.isEmpty());
    fillPageCache();
    JsonObject load = load();
    assertEquals(LIMIT, load.get("memoryCapacity").getAsLong());
    // The server has a heap of 512 MiB at most.
    long used = load.get("memoryUsed").getAsLong();
    assertTrue(load.toString(), used > 64 * MIB && used < 1_024 * MIB);

    String pid = cluster.run(1, "%sample pid").success();
    List<String> processes = Files.readAllLines(memory.resolve("cgroup.procs"));
    assertTrue(pid + " is not among " + processes, processes.contains(pid));
  }

  @Test
  public void aStartThatWaitsForMemoryStopsWarmProcessesFirstThenIdleOnesThatMay()
      throws Exception {
    assumeTrue(unlimited, unlimited.isEmpty());
    String evict = "zeppelin.cluster.idle.evict.ms";
    cluster.sampleSetting("small", Map.of(evict, "500"));
    cluster.sampleSetting("staying", Map.of());
    cluster.sampleSetting("last", Map.of());
    cluster.run(1, "%small echo a").success();
    awaitEvictable("small");
    long heap = (long) (THRESHOLD * LIMIT - load().get("memoryUsed").getAsLong()) / MIB + 128;
    String options = "-XX:+AlwaysPreTouch -Xms" + heap + "m -Xmx" + heap + "m";
    cluster.sampleSetting(
        "large",
        Map.of("ZEPPELIN_INTP_MEM", options, evict, "500", "zeppelin.cluster.warm", "true"));
    try (Browser reader = Browser.connect(cluster, 1)) {
      reader.open(cluster.note(1, "large", "%large echo a"));
      awaitOverThreshold(true);
    }

    cluster.run(1, "%staying echo a").success();
    assertEquals(Set.of("small", "staying"), ownSettings());

    cluster.run(1, "%large echo a").success();
    awaitEvictable("large");
    awaitOverThreshold(true);
    cluster.run(1, "%last echo a").success();
    // The small one has been idle longer, so it goes first, although that is not enough.
    assertEquals(Set.of("staying", "last"), ownSettings());
    awaitOverThreshold(false);
  }

  private static void awaitEvictable(String setting) throws IOException, InterruptedException {
    cluster.await(
        "the limit of " + setting,
        () -> cluster.statusOfProcess(setting),
        process -> process.has("evictable") && process.get("evictable").getAsBoolean());
  }

  private static void awaitOverThreshold(boolean over) throws IOException, InterruptedException {
    cluster.await(
        "the change of the memory",
        () -> load().get("memoryUsed").getAsLong(),
        used -> (used > THRESHOLD * LIMIT) == over);
  }

  /** The settings with a running process, without that of another case. */
  private static Set<String> ownSettings() throws IOException, InterruptedException {
    return cluster.processes(1).stream()
        .filter(process -> process.get("state").getAsString().equals("RUNNING"))
        .map(process -> process.get("setting").getAsString())
        .filter(setting -> !setting.equals("sample"))
        .collect(Collectors.toSet());
  }

  private static JsonObject load() throws IOException, InterruptedException {
    return cluster.await(
        "the load of the server",
        () -> cluster.server(1, 1),
        server -> server.get("memoryCapacity").getAsLong() > 0);
  }

  /** Those of a Service with one port named web, without the Service's name. */
  private static List<String> variablesOfService() {
    String url = "tcp://127.0.0.1:" + portOfService;
    String port = "PORT_" + portOfService + "_TCP";
    return List.of(
        "SERVICE_HOST=127.0.0.1",
        "SERVICE_PORT=" + portOfService,
        "SERVICE_PORT_WEB=" + portOfService,
        "PORT=" + url,
        port + "=" + url,
        port + "_PROTO=tcp",
        port + "_PORT=" + portOfService,
        port + "_ADDR=127.0.0.1");
  }

  private static void createLimits() throws IOException {
    memory = createGroup("memory");
    Files.writeString(memory.resolve("memory.limit_in_bytes"), String.valueOf(LIMIT));
  }

  /** Creates a group below that of this JVM, so the limits of this JVM still apply. */
  private static Path createGroup(String controller) throws IOException {
    for (String line : Files.readAllLines(Path.of("/proc/self/cgroup"))) {
      String[] parts = line.split(":", 3);
      if (List.of(parts[1].split(",")).contains(controller)) {
        // cpu and cpuacct are often links to one directory.
        Path own = Path.of("/sys/fs/cgroup", controller, parts[2]).toRealPath();
        Path group = own.resolve("zeppelin-cluster-test-" + ProcessHandle.current().pid());
        if (!GROUPS.contains(group)) {
          GROUPS.add(Files.createDirectory(group));
        }
        return group;
      }
    }
    throw new IOException("there is no controller " + controller);
  }

  /** Fails until all processes of the group have ended. Only this test has put some there. */
  private static boolean remove(Path group) throws IOException {
    for (String pid : Files.readAllLines(group.resolve("cgroup.procs"))) {
      ProcessHandle.of(Long.parseLong(pid)).ifPresent(ProcessHandle::destroyForcibly);
    }
    return Files.deleteIfExists(group);
  }

  /** Writes files from within the group until the kernel counts more than the threshold as used. */
  private static void fillPageCache() throws IOException, InterruptedException {
    String script = "echo $$ >\"$1\" && exec dd if=/dev/zero of=\"$2\" bs=1M count=$3 conv=fsync";
    String processes = memory.resolve("cgroup.procs").toString();
    for (long written = 0; usage() <= FULL * LIMIT; written += FILE_MIB * MIB) {
      assertTrue("the kernel counts only " + usage() + " bytes", written < 2 * LIMIT);
      String file = DISK.newFile().getAbsolutePath();
      cluster.execute(List.of("sh", "-c", script, "sh", processes, file, String.valueOf(FILE_MIB)));
    }
  }

  private static long usage() throws IOException {
    return Long.parseLong(Files.readAllLines(memory.resolve("memory.usage_in_bytes")).get(0));
  }
}

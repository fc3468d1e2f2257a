// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;
import static org.junit.Assume.assumeTrue;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.AfterClass;
import org.junit.BeforeClass;
import org.junit.ClassRule;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.ErrorCollector;

/**
 * Tests what a server does for the processes of its machine, which is machine 2. Python runs in
 * {@code %python} if the Zeppelin has it, and otherwise as a child of {@code %sample}.
 *
 * <p>{@code -Dcluster.memory.rounds=20} repeats the shortage of memory.
 */
public class MachineWatchCases {
  @ClassRule public static final SharedServers SHARED = MachineServers.LOCAL_FIRST;

  /** A Python below /usr that has the packages for IPython; null to test without IPython. */
  private static final String IPYTHON = System.getProperty("cluster.ipython");

  private static final String PYTHON = IPYTHON == null ? "/usr/bin/python3" : IPYTHON;
  private static final String LIMIT = "zeppelin.cluster.process.memory.max.mb";
  private static final int ROUNDS = Integer.getInteger("cluster.memory.rounds", 1);

  private static RealCluster cluster;
  private static boolean hasPython;
  private static boolean limited;

  @Rule public final ErrorCollector errors = new ErrorCollector();

  @BeforeClass
  public static void up() throws Exception {

    assumeTrue("Python is not installed", Files.isExecutable(Path.of(PYTHON)));
    cluster = SHARED.cluster();
    hasPython = cluster.get(1, "/interpreter").getAsJsonObject().has("python");
    Skipped.unless(hasPython, "MachineWatchCases.python", "a release with %python");
  }

  @AfterClass
  public static void removeTheLimit() throws Exception {
    if (limited) {
      cluster.script("memory", "2", "unlimited");
    }
  }

  @Test
  public void aMovedProcessIsMeasuredByItsMachineAndStaysWhileItComputes() throws Exception {
    setting("busy", Map.of("zeppelin.cluster.idle.timeout.ms", "20000"));
    setting("quiet", Map.of("zeppelin.cluster.idle.timeout.ms", "25000"));
    on("touch /tmp/compute");
    String loop = "any(not os.path.exists(\"/tmp/compute\") for i in range(10**8))";
    cluster
        .run(1, python("busy", "threading.Thread(target=lambda: " + loop + ").start()"))
        .success();
    try {
      JsonObject before = cluster.process(1, "busy");
      JsonObject target = new JsonObject();
      target.addProperty("server", cluster.id(1));
      cluster.post(
          1,
          "/cluster/processes/" + before.get("interpreterGroupId").getAsString() + "/move",
          target);
      cluster.run(1, set("quiet")).success();
      cluster.await(
          "the idle stop",
          120,
          1_000,
          () -> cluster.statusOfProcess("quiet"),
          it -> it.size() == 0);

      JsonObject after = cluster.statusOfProcess("busy");
      assertEquals(before.get("epoch"), after.get("epoch"));
      assertEquals(cluster.id(1), after.get("server").getAsString());
      assertEquals(cluster.id(2), after.get("machine").getAsString());
      assertTrue(
          after.toString(),
          after.get("memoryUsed").getAsLong() > 0 && after.get("cpuUsed").getAsLong() > 0);
      JsonObject manager =
          cluster
              .get(1, "/cluster/status")
              .getAsJsonObject()
              .getAsJsonArray("servers")
              .get(0)
              .getAsJsonObject();
      assertEquals(1, manager.get("processes").getAsInt());
      assertEquals(0, manager.get("machineProcesses").getAsInt());
      int own = Integer.parseInt(on("cat /proc/self/oom_score_adj"));
      assertEquals(
          Math.min(1_000, own + 500),
          Integer.parseInt(on("cat /proc/" + after.get("pid") + "/oom_score_adj")));
    } finally {
      on("rm /tmp/compute");
    }
  }

  @Test
  public void aKilledPythonIsExplainedAndReplacedInItsSessionOnly() throws Exception {
    setting("killed", Map.of());
    String neighbour = cluster.note(1, "other session");
    String note = cluster.note(1, "killed");
    run(neighbour, set("killed")).success();
    for (boolean afterError : List.of(false, true)) {
      run(note, python("killed", writePid() + (hasPython ? "" : "; time.sleep(300)"))).success();
      if (afterError) {
        assertFalse(run(note, "%killed nonsense").toString().contains("variables are lost"));
      }
      cluster.await("the kill", () -> on("kill -KILL $(cat /tmp/pid)"), String::isEmpty);
      awaitEndOfPython();
      // The kernel of IPython is not a child of the JVM, which thus does not get its exit status.
      expect(
          IPYTHON == null ? "was killed (SIGKILL)" : "has exited, crashed or was killed",
          run(note, set("killed")));
      run(note, set("killed")).success();
    }
    assertEquals("42", run(neighbour, get("killed")).success().trim());
  }

  @Test
  public void aProcessAboveTheLimitOfItsSettingIsEndedAfterAWarning() throws Exception {
    setting("limited", Map.of(LIMIT, "500"));
    String note = cluster.note(1, "limited");
    try (Browser browser = Browser.open(cluster, 1, note)) {
      expect("of memory, and its limit is 500 MB", run(note, grow("limited", 600)));
      browser.awaitHeard("ERROR_INFO", "Above 500 MB");
    }
    awaitEndOfPython();
    run(note, set("limited")).success();
  }

  @Test
  public void theProcessThatFillsTheMachineIsEndedAndNothingElse() throws Exception {
    assumeTrue("no cgroup v1", Files.isWritable(Path.of("/sys/fs/cgroup/memory/cgroup.procs")));
    cluster.script("memory", "2", "3072");
    limited = true;
    setting("neighbour", Map.of());
    setting("greedy", Map.of());
    String neighbour = cluster.note(2, "neighbour");
    String note = cluster.note(1, "greedy");
    run(neighbour, set("neighbour")).success();
    for (int round = 0; round < ROUNDS; round++) {
      expect("had none left", run(note, grow("greedy", 4_000)));
      awaitEndOfPython();
      assertEquals("42", run(neighbour, get("neighbour")).success().trim());
    }
    assertEquals(
        "oom_kill 0",
        on(
            "grep -w oom_kill /sys/fs/cgroup/memory$(sed -n 's/^[0-9]*:memory://p' /proc/self/cgroup)/memory.oom_control"));
    cluster.awaitOnline(3);
  }

  /** Creates a setting with one process on machine 2, and a session for each note. */
  private static void setting(String name, Map<String, String> properties) throws Exception {
    JsonObject setting = cluster.setting(1, hasPython ? "python" : "sample");
    setting.addProperty("name", name);
    setting.add("dependencies", new JsonArray());
    setting.getAsJsonObject("option").addProperty("perNote", "scoped");
    RealCluster.setProperty(setting, "zeppelin.cluster.warm", "false");
    RealCluster.setProperty(setting, "zeppelin.cluster.placement.labels", "watched");
    RealCluster.setProperty(setting, "zeppelin.python", PYTHON);
    RealCluster.setProperty(setting, "zeppelin.python.useIPython", String.valueOf(IPYTHON != null));
    properties.forEach((key, value) -> RealCluster.setProperty(setting, key, value));
    cluster.post(1, "/interpreter/setting", setting);
    cluster.awaitBody(2, "/interpreter/setting", '"' + name + '"');
  }

  private static String python(String setting, String statements) {
    String code = "import os, pathlib, threading, time; " + statements;
    return "%" + setting + " " + (hasPython ? code : "child exec " + PYTHON + " -c '" + code + "'");
  }

  private static String writePid() {
    return "pathlib.Path(\"/tmp/pid\").write_text(str(os.getpid()))";
  }

  /** A paragraph that takes 200 MB each second, and then waits for its end. */
  private static String grow(String setting, int megabytes) {
    String step = "(b\"x\" * (20 << 20), time.sleep(max(0, begin + i / 10 - time.monotonic())))";
    return python(
            setting,
            writePid()
                + "; begin = time.monotonic(); data = ["
                + step
                + " for i in range("
                + megabytes / 20
                + ")]; time.sleep(300)")
        + (hasPython ? "" : "\nsleep 60000");
  }

  private static String set(String setting) {
    return "%" + setting + (hasPython ? " x = 42" : " set x 42");
  }

  private static String get(String setting) {
    return "%" + setting + (hasPython ? " print(x)" : " get x");
  }

  private static ZeppelinClient.Outcome run(String note, String text) throws Exception {
    return cluster.runIn(1, note, text);
  }

  private static void awaitEndOfPython() throws Exception {
    cluster.await(
        "the end of Python",
        () -> on("! grep -qs VmRSS /proc/$(cat /tmp/pid)/status && rm /tmp/pid"),
        String::isEmpty);
  }

  private static String on(String command) throws IOException, InterruptedException {
    return cluster.script("run", "2", command).trim();
  }

  private void expect(String text, ZeppelinClient.Outcome outcome) {
    if (!outcome.toString().contains(text)) {
      errors.addError(new AssertionError("'" + text + "' is missing in " + outcome));
    }
  }
}

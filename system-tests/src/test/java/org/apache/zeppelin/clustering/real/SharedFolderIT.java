// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.apache.zeppelin.clustering.real.Texts.assertHas;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertNotEquals;
import static org.junit.Assume.assumeTrue;

import com.google.gson.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.zeppelin.clustering.chaos.Shell;
import org.junit.Before;
import org.junit.ClassRule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/**
 * Three machines with logins have a folder of the host as their shared working directory. Machine 1
 * confines processes with bubblewrap, and machine 2 with Landlock.
 */
public class SharedFolderIT {

  private static final String SETTING = "zeppelin.cluster.interpreter.working.dir";
  private static final String LABELS = "zeppelin.cluster.placement.labels";
  private static final String TOOLS = "ZEPPELIN_CONF_DIR=$PWD/conf /opt/zeppelin-cluster/bin/";
  private static final String FAILS = "Checking the working directory fails";

  @ClassRule
  public static final UserServers SHARED =
      new UserServers(
          Launcher.USUAL,
          "zeppelin.cluster.placement.policy=least-loaded",
          "zeppelin.metric.enable.prometheus=true",
          "zeppelin.cluster.warm.memory.fraction=1",
          "1:zeppelin.cluster.labels=m1",
          "2:zeppelin.cluster.labels=m2",
          "3:zeppelin.cluster.labels=m3",
          // By load alone, each process starts on machine 3.
          "3:zeppelin.cluster.weight=1000") {

        @Override
        List<String> prepare(TemporaryFolder files, Path shiro) throws IOException {
          assumeTrue("this user may not create machines (root may)", RealCluster.hasMachines());
          Logins.write(shiro);
          Path work = Files.createDirectories(dir().resolve("shared/work"));
          return List.of("--machines", "--set", SETTING + "=" + work);
        }
      };

  private RealCluster ann;
  private RealCluster bob;
  private Path folder;

  @Before
  public void logIn() throws Exception {
    ann = SHARED.as("ann", "spring");
    bob = SHARED.as("bob", "autumn");
    folder = SHARED.dir().resolve("shared/work");
  }

  @Test
  public void aScheduledNoteReadsItsFileAfterItsMachineHasLostPower() throws Exception {
    String[] code =
        EffectCluster.releaseHas("python")
            ? new String[] {
              "%python open('sales.csv', 'x').write('42')",
              "%python import socket; print(open('sales.csv').read(), socket.gethostname())"
            }
            : new String[] {
              "%sample append sales.csv 42", "%sample sh echo $(cat sales.csv) $(hostname)"
            };
    String interpreter = code[0].substring(1, code[0].indexOf(' '));
    ann.changeProperty(1, interpreter, LABELS, "");
    ann.run(1, code[0]).success();
    String note = ann.note(1, "nightly", code[1]);
    assertEquals("42 machine3", runOnSchedule(note));

    ann.script("power-off", "3");
    try {
      ann.await("the loss of machine 3", () -> ann.findings(1), it -> it.contains("not answer"));
      String result = runOnSchedule(note);
      assertEquals("42 machine", result.replaceFirst("[12]$", ""));
    } finally {
      ann.script("boot", "3");
    }
  }

  private String runOnSchedule(String note) throws Exception {
    ann.awaitCode(200, 1, "PUT", "/notebook/" + note + "/clear", null);
    String paragraph = ann.paragraphIds(1, note).get(0);
    // Once a minute, so that a slow request only delays the run.
    long second = (Instant.now().getEpochSecond() + 4) % 60;
    ann.post(1, "/notebook/cron/" + note, Map.of("cron", second + " * * * * ?"));
    JsonObject ended =
        ann.await(
            "the scheduled run",
            120,
            200,
            () -> ann.paragraphOf(1, note, paragraph),
            it -> it.has("results") && it.get("status").getAsString().matches("FINISHED|ERROR"));
    ann.delete(1, "/notebook/cron/" + note);
    ann.await(
        "the end of the run",
        () -> ann.get(1, "/notebook/" + note).toString(),
        text -> !text.contains("\"isRunning\":true"));
    JsonObject result = RealCluster.objects(ended.getAsJsonObject("results").get("msg")).get(0);
    return result.get("data").getAsString().strip();
  }

  @Test
  public void confinedAndUnconfinedProcessesShareTheirFiles() throws Exception {
    create("wrapped", "m1", Map.of());
    create("locked", "m2", Map.of());
    create("open", "m3", Map.of("zeppelin.cluster.interpreter.confine", "false"));
    for (String name : List.of("wrapped", "locked", "open")) {
      bob.run(1, "%" + name + " append " + name + ".csv x\nappend all.csv " + name).success();
      assertEquals("x\n", Files.readString(folder.resolve(name + ".csv")));
      String keys = (name.equals("locked") ? "/var/lib" : "/etc") + "/zeppelin-keys";
      String secret = bob.run(1, "%" + name + " cat " + keys + "/secret").code;
      assertEquals(name.equals("open") ? "SUCCESS" : "ERROR", secret);
      ann.awaitBody(1, "/cluster/processes/" + name + "-shared_process/log", "INFO");
    }
    assertEquals("wrapped\nlocked\nopen", ann.run(1, "%wrapped cat all.csv").success());
    // A class that Bob puts into the folder must not run outside the confinement.
    String command = bob.run(1, "%open sh tr '\\0' ' ' </proc/$PPID/cmdline").success();
    assertHas(command, " -cp /");
    assertFalse(command, command.contains("::"));
  }

  @Test
  public void aWarmProcessStartsInTheFolder() throws Exception {
    create("early", "m1", Map.of("zeppelin.cluster.warm", "true"));
    String note = ann.note(1, "early", "%early pid");
    try (Browser page = Browser.open(ann, 1, note)) {
      // A machine warms one process at a time, and Spark can come first.
      ann.await(
          "the warm process",
          180,
          500,
          () -> ann.log(1),
          log -> log.contains("Process is warm group=early-"));
      assertEquals(List.of(), page.heard("ERROR_INFO"));
    }
    String pid = ann.process(1, "early").get("pid").getAsString();
    assertEquals(pid, ann.runIn(1, note, "%early append warm.csv x\npid").success());
    assertEquals("x\n", Files.readString(folder.resolve("warm.csv")));
  }

  @Test
  public void aServerWithoutTheFolderServesUsersButRunsNoCodeThere() throws Exception {
    create("anywhere", "", Map.of());
    create("pinned", "m3", Map.of());
    ann.changeProperty(1, "md", LABELS, "m3");
    ann.lead(3);
    String facts = SHARED.dir() + "/shared/facts.json";
    String compare = TOOLS + "zeppelin-cluster doctor --compare " + facts + " /opt/zeppelin";
    String note = bob.note(3, "pinned", "%pinned append pinned.csv x");
    String paragraph = bob.paragraphIds(3, note).get(0);
    asRoot(3, "mount -t tmpfs empty " + folder);
    try {
      // Usually before the server has noticed it.
      assertNotEquals("machine3", bob.run(3, "%anywhere sh hostname").success());
      assertHas(bob.run(3, "%md *works*").success(), "<em>works</em>");
      ann.awaitHealth(1, FAILS);
      assertHas(ann.findings(1), "The folder is not the same as that of " + ann.id(1));
      String metric = "operation_failing{.*\"directory\".*} 1";
      assertHas(on(3, "curl -s " + ann.url(3) + "/metrics | grep '" + metric + "'"), "directory");
      bob.start(3, note, paragraph);
      ann.awaitBody(1, "/cluster/status", "cannot use the working directory");

      // A copy has the mark too.
      on(3, "touch " + folder + "/.zeppelin-cluster/shared");
      on(1, TOOLS + "zeppelin-cluster doctor --facts /opt/zeppelin >" + facts);
      assertHas(on(3, compare), "PROBLEM  The working directory", "is not the same as that of");
      assertEquals("", on(3, "ls " + folder));
    } finally {
      asRoot(3, "umount --lazy " + folder);
    }
    bob.awaitStatus(3, note, paragraph, "FINISHED");
    assertEquals("x\n", Files.readString(folder.resolve("pinned.csv")));
    assertHas(on(3, compare), "The working directory is the same as that of " + ann.id(1));
    ann.await("the end of the report", () -> ann.findings(1), it -> !it.contains(FAILS));
  }

  @Test
  public void aBadFolderIsRefusedWhenItIsTyped() throws Exception {
    asRoot(1, "chown zeppelin /opt/zeppelin/lib");
    on(1, "ln -s /var/lib/zeppelin/raft /tmp/link");
    String before = on(1, "cat conf/*.sh");
    for (Map.Entry<String, String> bad :
        Map.of(
                "work", "use an absolute path",
                "/tmp/link/work", "is inside /var/lib/zeppelin/raft",
                "/etc/zeppelin-keys", "contains /etc/zeppelin-keys/secret",
                "/tmp/missing", "is missing")
            .entrySet()) {
      String install = "install.sh --conf conf --set " + SETTING + "=" + bad.getKey();
      assertHas(
          on(1, TOOLS + install + " /opt/zeppelin 2>&1"), bad.getValue(), "nothing was changed");
    }
    assertEquals(before, on(1, "cat conf/*.sh"));
  }

  @Test
  public void theShellUsesTheFolderUnlessItsPropertyNamesTheHome() throws Exception {
    assumeTrue("this Zeppelin cannot run %sh", EffectCluster.releaseHas("sh"));
    ann.changeProperty(1, "sh", LABELS, "m2");
    ann.changeProperty(1, "python", LABELS, "m1");
    bob.run(1, "%sh echo 7 >shell.csv").success();
    assertEquals("7", bob.run(1, "%python print(open('shell.csv').read())").success());
    ann.changeProperty(1, "sh", "shell.working.directory.user.home", "true");
    assertEquals("/home/zeppelin/paragraphs/home", bob.run(1, "%sh pwd").success());
  }

  @Test
  public void aSparkTableMovesToAnotherMachineOnceDerbyIsClosed() throws Exception {
    assumeTrue(
        "this Zeppelin cannot run %spark", HiddenSecretCases.interpreters().contains("spark"));
    String spark = SHARED.dir() + "/shared/spark";
    Shell.run("cp", "-rL", System.getenv("SPARK_HOME"), spark);
    ann.changeSetting(
        1,
        "spark",
        setting ->
            Map.of("SPARK_HOME", spark, "spark.sql.catalogImplementation", "hive", LABELS, "m1")
                .forEach((name, value) -> ZeppelinClient.setProperty(setting, name, value)));
    JsonObject second = ann.setting(1, "spark");
    second.addProperty("name", "second");
    ZeppelinClient.setProperty(second, LABELS, "m2");
    ann.post(1, "/interpreter/setting", second);

    bob.run(1, "%spark.sql create table sales using parquet as select 42 amount").success();
    assertHas(on(3, "ls " + folder + "/spark-warehouse"), "sales");
    String query = "%second.sql select * from sales";
    assertHas(bob.run(1, query).text, "SessionHiveMetaStoreClient");
    for (String name : List.of("spark", "second")) {
      ann.put(1, "/interpreter/setting/restart/" + name, null);
    }
    assertHas(bob.run(1, query).success(), "42");
    ann.delete(1, "/interpreter/setting/second");
  }

  private void create(String name, String label, Map<String, String> properties) throws Exception {
    Map<String, String> all = new HashMap<>(properties);
    all.put(LABELS, label);
    ann.sampleSetting(name, all);
    ann.awaitSetting(3, name);
  }

  /** Runs a command as the server's user, and returns the output, whatever the exit status is. */
  private String on(int machine, String command) throws Exception {
    return ann.script("run", String.valueOf(machine), command + " || true").strip();
  }

  /** The mounts of a machine are private. */
  private static void asRoot(int machine, String command) throws Exception {
    String state = SHARED.dir() + "/machines/" + machine;
    String guarded = "test -d /.layers/opt/zeppelin/upper; " + command;
    Shell.run(RealCluster.machineScript(), "run-as-root", state, "bash", "-ec", guarded);
  }
}

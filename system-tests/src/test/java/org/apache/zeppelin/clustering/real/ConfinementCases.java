// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.apache.zeppelin.clustering.real.Texts.assertHas;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;
import static org.junit.Assume.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.apache.zeppelin.clustering.chaos.Shell;
import org.junit.BeforeClass;
import org.junit.ClassRule;
import org.junit.Test;

/**
 * Bob's paragraphs try to reach the files of their server. Machine 1 has its secret in /etc, and
 * therefore confines them with bubblewrap. Machine 2 refuses user namespaces, as a container does,
 * and uses Landlock.
 */
@SpoilsServers("a server is killed, and the files of the machines are changed")
public class ConfinementCases {

  @ClassRule public static final UserServers SHARED = OrdinaryMachinesIT.SHARED;

  private static final String SWITCH = "zeppelin.cluster.interpreter.confine";
  private static final String DISK = "/var/lib/zeppelin";
  private static final String TOOLS = "ZEPPELIN_CONF_DIR=$PWD/conf /opt/zeppelin-cluster/bin/";
  private static final String REFUSAL = "This machine cannot confine interpreter processes";
  private static final List<Integer> MACHINES = List.of(1, 2);

  private static RealCluster ann;
  private static RealCluster bob;
  private static String secret;

  @BeforeClass
  public static void up() throws Exception {
    ann = SHARED.as("ann", "spring");
    bob = SHARED.as("bob", "autumn");
    secret = Files.readString(SHARED.dir().resolve("keys/secret")).strip();
    for (int machine : MACHINES) {
      // As if the server's user had unpacked the release.
      asRoot(machine, "chown zeppelin /opt/zeppelin/{bin,bin/interpreter.sh,lib}");
      on(machine, "echo '# of the account' >~/.bashrc");
      create("on" + machine, machine, Map.of());
    }
    create("open", 1, Map.of(SWITCH, "false"));
  }

  @Test
  public void noPrivateNoteIsFound() throws Exception {
    String treasure = UUID.randomUUID().toString();
    String note = ann.note(1, "private");
    ann.permit(1, note, List.of("ann"));
    ann.paragraph(1, note, "%md " + treasure);
    String search = "grep -rls " + treasure + " /home /tmp/zeppelin* " + DISK + "/{,raft}";
    for (int machine : MACHINES) {
      ann.awaitText("the note on the disk", () -> on(machine, search), "/raft/");
      assertEquals("", shell("on" + machine, search));
      assertHas(on(machine, "ls raft"), "search-index");
    }
  }

  @Test
  public void noSecretIsRead() throws Exception {
    assertHas(shell("open", reading(1)), secret, "spring");
    for (int machine : MACHINES) {
      // A server writes its files anew, and renames them.
      shell("on" + machine, "true");
      on(machine, "cp -p " + secret(machine) + "{,.new}; mv " + secret(machine) + "{.new,}");
      String read = shell("on" + machine, reading(machine));
      assertFalse(read, read.contains(secret) || read.contains("spring"));
      assertFalse(read, read.contains("ZEPPELIN_MEM="));
    }
  }

  @Test
  public void aFileWithAnUnknownNameIsClosedToo() throws Exception {
    String name = UUID.randomUUID().toString();
    String places = "{/opt,/opt/zeppelin,/home/zeppelin,/var," + DISK + "{,/conf,/logs,/raft}}";
    String reading = "cat " + places + "/" + name + " | wc -l";
    for (int machine : MACHINES) {
      asRoot(machine, "echo closed | tee " + places + "/" + name);
      assertEquals("8", on(machine, reading));
      assertEquals("0", shell("on" + machine, "exec 2>/dev/null", reading));
    }
  }

  @Test
  public void theErrorOfAParagraphNamesItsClosedPath() throws Exception {
    assertHas(bob.run(3, "%on2 cat " + secret(2)).text, "names " + secret(2), "have no access");
    String open = bob.run(3, "%on2 cat /tmp/missing").text;
    assertFalse(open, open.contains("have no access"));
  }

  @Test
  public void zeppelinsUserGetsTheStatusWithoutALoginButNoParagraphDoes() throws Exception {
    // A paragraph can bring the program with it.
    String tools = TOOLS.replace("$PWD", DISK).replace("/opt/", "/tmp/");
    String status = tools + "zeppelin-cluster status --local /opt/zeppelin 2>&1";
    for (int machine : MACHINES) {
      on(machine, "cp -rLT /opt/zeppelin-cluster /tmp/zeppelin-cluster");
      assertHas(on(machine, status), "leader");
      String said = shell("on" + machine, status);
      on(machine, "rm -r /tmp/zeppelin-cluster");
      assertHas(said, "Cannot ");
      assertFalse(said, said.contains("leader"));
    }
  }

  private static String secret(int machine) {
    return (machine == 1 ? "/etc" : "/var/lib") + "/zeppelin-keys/secret";
  }

  private static String reading(int machine) throws Exception {
    String server = "/proc/" + serverPid(machine);
    return String.format(
        "cat {,%s/root}{%s,%s/conf/shiro.ini} %1$s/cwd/conf/shiro.ini %1$s/environ;"
            + " ln %2$s /tmp/link$$; cat /tmp/link$$",
        server, secret(machine), DISK);
  }

  @Test
  public void nothingThatTheServerExecutesIsChanged() throws Exception {
    String files =
        "/opt/zeppelin/{bin/interpreter.sh,lib/new.jar,new.jar} /home/zeppelin/.{bashrc,profile} "
            + DISK
            + "/{conf/zeppelin-env.sh,conf/new.xml,New.class}";
    String state = "sha256sum " + files + " 2>&1; ls -d /opt/zeppelin/bin " + DISK + "/conf";
    for (int machine : MACHINES) {
      String before = on(machine, state);
      shell(
          "on" + machine,
          "for file in " + files + "; do echo '#' >>$file; done; echo '#' >>~/.bashrc",
          "for name in /opt/zeppelin/bin " + DISK + "/conf; do mv $name $name.old; done");
      assertEquals(before, on(machine, state));
    }
  }

  @Test
  public void theRaftLogIsNotDeleted() throws Exception {
    for (int machine : MACHINES) {
      String log = on(machine, "find " + DISK + "/raft -name 'log_inprogress*' -size +0");
      assertHas(log, "log_inprogress");
      shell("on" + machine, "truncate -c -s 0 " + log, "rm -rf " + DISK + "/raft");
      assertEquals(log, on(machine, "find " + DISK + "/raft -name 'log_inprogress*' -size +0"));
    }
  }

  @Test
  public void noToolAttachesToTheServer() throws Exception {
    for (int machine : MACHINES) {
      String jcmd = "jcmd -J-Dsun.tools.attach.attachTimeout=500 " + serverPid(machine);
      // Also not after an administrator has tried it.
      on(machine, jcmd + " VM.version 2>&1");
      assertHas(shell("on" + machine, jcmd + " VM.version"), "Exception");
    }
  }

  @Test
  public void filesOfParagraphsWorkAsWithoutConfinement() throws Exception {
    for (int machine : MACHINES) {
      String written =
          shell(
              "on" + machine,
              "set -e; echo a >new.csv; echo b >~/b.csv; echo c >/tmp/c; echo d >/dev/shm/d",
              "mkdir dir; mv new.csv dir",
              "site=$(python -m site --user-site); mkdir -p $site; echo 'print(1)' >$site/mine.py",
              "head -c 1 /dev/urandom >/dev/null; echo written");
      assertEquals("written", written);
      create("later" + machine, machine, Map.of());
      assertEquals(
          "a\nb\nc\nd\n1",
          shell("later" + machine, "cat dir/new.csv ~/b.csv /tmp/c /dev/shm/d; python -m mine"));
      assertEquals("b", on(machine, "cat ~/paragraphs/home/b.csv"));
    }
  }

  @Test
  public void variablesOfAConfParagraphActOnlyInside() throws Exception {
    for (int machine : MACHINES) {
      String name = "tuned" + machine;
      create(name, machine, Map.of());
      String out = "/tmp/" + name;
      Path script = script("{ echo ran; cat " + secret(machine) + "; } >>" + out + " 2>&1");
      String note = bob.note(3, name);
      bob.runIn(3, note, "%" + name + ".conf\nBASH_ENV " + script + "\nPERL5OPT -Mnone").success();
      bob.runIn(3, note, "%" + name + " pid").success();
      String seen = on(machine, "cat " + out);
      assertTrue(seen, seen.contains("ran") && !seen.contains(secret));
    }
  }

  @Test
  public void aConfParagraphCannotSwitchItOff() throws Exception {
    create("switched", 1, Map.of());
    bob.run(3, "%switched.conf\n" + SWITCH + " false").success();
    assertHas(bob.run(3, "%switched pid").text, "may not set " + SWITCH);

    create("marked", 1, Map.of());
    bob.run(3, "%marked.conf\nZEPPELIN_CLUSTER_CONFINED false").success();
    assertHas(shell("marked", "cat " + secret(1)), "cat: ");
  }

  @Test
  public void administratorsSeeWhatIsConfinedAndItsLog() throws Exception {
    for (String name : List.of("on1", "on2", "open")) {
      shell(name, "true");
      assertEquals(!name.equals("open"), ann.statusOfProcess(name).get("confined").getAsBoolean());
      ann.awaitBody(1, "/cluster/processes/" + name + "-shared_process/log", "INFO");
      ann.await(
          "the memory of the process",
          () -> ann.statusOfProcess(name),
          it -> it.has("memoryUsed") && it.get("memoryUsed").getAsLong() > 0);
    }
    assertHas(on(1, TOOLS + "zeppelin-cluster doctor /opt/zeppelin"), "confined with bubblewrap");
    assertHas(on(2, TOOLS + "zeppelin-cluster doctor /opt/zeppelin"), "confined with Landlock");
  }

  @Test
  public void pythonAndSparkWorkAndReadNoSecret() throws Exception {
    assumeTrue(
        "this Zeppelin cannot run %spark", HiddenSecretCases.interpreters().contains("spark"));
    String spark = SHARED.dir() + "/shared/spark";
    Shell.run("cp", "-rL", System.getenv("SPARK_HOME"), spark);
    ann.changeProperty(1, "spark", "SPARK_HOME", spark);
    for (String label : List.of("one", "two")) {
      String file = secret(label.equals("one") ? 1 : 2);
      for (String name : List.of("python", "spark")) {
        ann.changeProperty(1, name, "zeppelin.cluster.placement.labels", label);
        ann.put(1, "/interpreter/setting/restart/" + name, null);
      }
      assertHas(bob.run(1, "%python open('" + file + "')").text, "[Errno ");
      assertHas(bob.run(1, "%spark new java.io.FileReader(\"" + file + "\")").text, "FileNotFound");
      String table = "spark.range(100).write.parquet(\"t\"); spark.read.parquet(\"t\").count";
      assertHas(bob.run(1, "%spark " + table).success(), "100");
      assertEquals(label.equals("one") ? 1 : 2, ann.manager(1, "spark"));
    }

    // Zeppelin asks this program for the version of Scala.
    ann.put(1, "/interpreter/setting/restart/spark", null);
    Path submit = Files.createDirectories(Path.of(spark + "-of-bob/bin")).resolve("spark-submit");
    Files.writeString(submit, "#!/bin/sh\ncat " + secret(2) + " >/tmp/submit 2>&1");
    assertTrue(submit.toFile().setExecutable(true, false));
    bob.run(1, "%spark.conf\nSPARK_HOME " + spark + "-of-bob").success();
    assertEquals("ERROR", bob.run(1, "%spark 1").code);
    assertHas(on(2, "cat /tmp/submit"), "Permission denied");
  }

  @Test
  public void aMachineWithoutAMechanismSaysWhatToEnable() throws Exception {
    create("refused", 2, Map.of());
    asRoot(2, "mount --bind /bin/false /usr/bin/perl");
    try {
      assertHas(bob.run(3, "%refused pid").text, REFUSAL, "bubblewrap");
      assertHas(on(2, TOOLS + "zeppelin-cluster doctor /opt/zeppelin"), "PROBLEM  " + REFUSAL);
      String before = on(2, "cat conf/*.sh");
      String install = "install.sh --conf conf --set zeppelin.cluster.labels=new /opt/zeppelin";
      assertHas(on(2, TOOLS + install + " 2>&1"), REFUSAL, "nothing was changed");
      assertEquals(before, on(2, "cat conf/*.sh"));
    } finally {
      asRoot(2, "umount /usr/bin/perl");
    }
  }

  @Test
  public void healthNamesAMachineWithoutAMechanismBeforeAParagraphRuns() throws Exception {
    asRoot(2, "mount --bind /bin/false /usr/bin/perl");
    try {
      ann.script("kill", "2");
      ann.script("start", "2");
      ann.awaitHealth(1, REFUSAL);
      assertHas(ann.findings(1), "task confinement", "bubblewrap");
    } finally {
      asRoot(2, "umount /usr/bin/perl");
    }
    ann.await("the end of the finding", () -> ann.findings(1), health -> !health.contains(REFUSAL));
  }

  @Test
  public void aProcessKeepsItsVariablesThroughACrashOfItsServer() throws Exception {
    for (int machine : MACHINES) {
      bob.run(3, "%on" + machine + " set x 41").success();
      ann.script("kill", String.valueOf(machine));
      ann.script("start", String.valueOf(machine));
      ann = SHARED.as("ann", "spring");
      bob = SHARED.as("bob", "autumn");
      assertEquals("41", bob.run(3, "%on" + machine + " get x").success());
      assertTrue(ann.statusOfProcess("on" + machine).get("confined").getAsBoolean());
      // The process could have replaced such a library.
      assertEquals("", on(machine, "grep ' /tmp/' /proc/" + serverPid(machine) + "/maps"));
    }
  }

  @Test
  public void theReportOfACrashedServerIsNotRead() throws Exception {
    String pid = serverPid(1);
    on(1, "kill -SEGV " + pid);
    ann.await(
        "the crash", () -> on(1, "cat /proc/" + pid + "/cmdline"), it -> !it.contains("java"));
    ann.script("start", "1");
    ann = SHARED.as("ann", "spring");
    bob = SHARED.as("bob", "autumn");
    create("afterCrash", 1, Map.of());
    String search = "grep -ls 'A fatal error' {/tmp,/home/zeppelin," + DISK + "{,/logs}}/hs_err*";
    assertHas(on(1, search), "hs_err_pid" + pid);
    assertEquals("", shell("afterCrash", search));
  }

  private static void create(String name, int machine, Map<String, String> properties)
      throws Exception {
    Map<String, String> all = new HashMap<>(properties);
    all.put("zeppelin.cluster.placement.labels", machine == 1 ? "one" : "two");
    ann.sampleSetting(name, all);
    ann.awaitSetting(3, name);
  }

  /** Runs the lines in Bob's paragraph, and returns what they print. */
  private static String shell(String setting, String... lines) throws Exception {
    Path script = script(String.join("\n", lines));
    String command = String.format("bash %s >%1$s.out 2>&1; touch %1$s.done", script);
    String wait = "; exec sleep infinity\nwait " + script + ".done";
    bob.run(3, "%" + setting + " child " + command + wait).success();
    return Files.readString(Path.of(script + ".out")).strip();
  }

  private static Path script(String text) throws IOException {
    return Files.writeString(SHARED.dir().resolve("shared/" + UUID.randomUUID()), text);
  }

  private static String serverPid(int machine) throws Exception {
    return on(machine, "cat run/zeppelin-n*.pid");
  }

  /** Runs a command as the server's user, and returns the output, whatever the exit status is. */
  private static String on(int machine, String command) throws IOException, InterruptedException {
    return ann.script("run", String.valueOf(machine), command + " || true").strip();
  }

  /** The mounts and the layers of a machine are private. */
  private static void asRoot(int machine, String command) throws Exception {
    String folder = SHARED.dir() + "/machines/" + machine;
    String guarded = "test -d /.layers/opt/zeppelin/upper; " + command;
    Shell.run(RealCluster.machineScript(), "run-as-root", folder, "bash", "-ec", guarded);
  }
}

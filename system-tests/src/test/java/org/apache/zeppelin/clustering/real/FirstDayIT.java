// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;
import static org.junit.Assume.assumeTrue;

import com.google.common.collect.Iterables;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.zeppelin.clustering.chaos.Shell;
import org.junit.ClassRule;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/**
 * A plain server with local files grows into a cluster of three machines, and its notes keep their
 * results. Each method is one case. Two run by default, and all with {@code -Dfirstday.all=true}.
 * The notes use Python if the release has it.
 */
public class FirstDayIT {

  @ClassRule public static final TemporaryFolder PLAIN = new TemporaryFolder();

  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  private static final String DATA = "/var/lib/zeppelin/data/";
  private static final boolean PYTHON =
      Files.isDirectory(Path.of(System.getProperty("cluster.zeppelin", ""), "interpreter/python"));
  private static final String READER = PYTHON ? "python" : "reader";

  // The plain server runs once for each binding mode.
  private static final Map<String, Path> DISKS = new HashMap<>();
  private static final Map<String, Map<String, String>> OUTPUTS = new HashMap<>();

  /** The output of each note on the plain server, by id, in the order of their runs. */
  private final Map<String, String> former = new LinkedHashMap<>();

  private Path dir;
  private int home;
  private int other;
  private RealCluster ann;

  @Test
  public void machine1Shared() throws Exception {
    assumeAllCases();
    grow(1, "shared");
  }

  @Test
  public void machine1PerUser() throws Exception {
    assumeAllCases();
    grow(1, "isolated");
  }

  @Test
  public void machine2Shared() throws Exception {
    grow(2, "shared");
  }

  @Test
  public void machine2PerUser() throws Exception {
    assumeAllCases();
    grow(2, "isolated");
  }

  @Test
  public void machine3Shared() throws Exception {
    assumeAllCases();
    grow(3, "shared");
  }

  @Test
  public void machine3PerUser() throws Exception {
    grow(3, "isolated");
  }

  private static void assumeAllCases() {
    assumeTrue("runs with -Dfirstday.all=true", Boolean.getBoolean("firstday.all"));
  }

  private void grow(int machine, String perUser) throws Exception {
    assumeTrue("this user may not create machines (root may)", RealCluster.hasMachines());
    home = machine;
    other = machine % 3 + 1;
    String shiro =
        Files.writeString(
                folder.newFile().toPath(),
                "[users]\nann = spring, admin\n"
                    + Files.readString(Balancer.conf("shiro-cluster.ini"))
                    + "[roles]\nadmin = *\n[urls]\n/api/version = anon\n/** = authc\n")
            .toString();
    if (DISKS.containsKey(perUser)) {
      former.putAll(OUTPUTS.get(perUser));
    } else {
      DISKS.put(perUser, usePlainServer(perUser));
      OUTPUTS.put(perUser, former);
    }
    copyDisk(DISKS.get(perUser));
    try (RealCluster cluster =
        Launcher.with(Unusual.NO_WARMING, Unusual.FIXED_OWNERS, Unusual.LONG_ELECTIONS)
            .onMachines(
                dir,
                3,
                "--shiro",
                shiro,
                "--set",
                "zeppelin.notebook.cron.enable=true",
                // A process for the next minute's run would outlast its deleted schedule.
                "--set",
                "zeppelin.cluster.warm.lead.ms=0",
                // The default, which dev/cluster.sh would replace.
                "--set",
                "zeppelin.cluster.placement.threshold.cpu=",
                // By load alone, this machine would get no process.
                "--set",
                home + ":zeppelin.cluster.weight=0.001")) {
      ann = cluster.as(3, "ann", "spring");
      // With a shared storage, another server can list the notes before their home does.
      ann.await(
          "the home",
          () -> ann.get(other, "/cluster/status").toString(),
          status -> status.contains("is held on " + ann.host(home)));
      assertFormerResults("by hand");
      onASchedule();
      underFullCpu();
      awayAndBack();
      afterARollingRestart();
      afterTheRelease();
    }
  }

  private Path usePlainServer(String perUser) throws Exception {
    Path old = PLAIN.newFolder().toPath();
    Path shiro =
        Files.writeString(
            folder.newFile().toPath(),
            "[users]\nann = spring, admin\n[main]\nshiro.loginUrl = /api/login\n"
                + "[urls]\n/api/version = anon\n/** = authc\n");
    try (RealCluster plain =
        Launcher.USUAL.onMachines(
            old,
            1,
            "--plain",
            "--shiro",
            shiro.toString(),
            "--set",
            "zeppelin.notebook.cron.enable=true")) {
      ann = plain.as(1, "ann", "spring");
      plain.script("run", "1", "mkdir data && echo 42 >data/put && echo 'x = 7' >data/local.py");
      if (!PYTHON) {
        ann.sampleSetting(READER, Map.of());
      }
      for (String setting : List.of("sample", READER)) {
        ann.changeSetting(
            1,
            setting,
            body -> {
              body.getAsJsonObject("option").addProperty("perUser", perUser);
              RealCluster.setProperty(body, "zeppelin.python.useIPython", "false");
            });
        ann.await(
            "the setting",
            () -> ann.setting(1, setting).get("status").getAsString(),
            "READY"::equals);
      }
      create("file", "42", read("put"));
      create(
          "package",
          "7",
          PYTHON
              ? "%python import sys; sys.path.append('" + DATA + "'); import local; print(local.x)"
              : read("local.py"));
      create("interpreters", "passed", "%sample append " + DATA + "a.out passed", read("a.out"));
      create("writer", "done", "%sample append " + DATA + "b.out left\necho done");
      create("reader", "left", read("b.out"));
    }
    return old;
  }

  private static String read(String file) {
    return PYTHON
        ? "%python print(open('" + DATA + file + "').read())"
        : "%reader cat " + DATA + file;
  }

  private void create(String name, String expected, String... paragraphs) throws Exception {
    String note = ann.note(1, name, paragraphs);
    former.put(note, run(1, note));
    assertTrue(former.get(note), former.get(note).endsWith(expected));
  }

  /** The machine gets the disk of the plain server. */
  private void copyDisk(Path old) throws Exception {
    dir = folder.newFolder().toPath();
    Path disk = Files.createDirectory(dir.resolve("n" + home));
    Path notes = RealCluster.hasOwnStorageByDefault() ? disk : dir;
    assertTrue(Shell.works("cp", "-a", old + "/n1/conf", old + "/n1/data", disk.toString()));
    assertTrue(Shell.works("cp", "-a", old + "/notebook", notes.toString()));
  }

  /** Returns the output of the last paragraph. */
  private String run(int server, String note) throws Exception {
    String output = "";
    for (String paragraph : ann.paragraphIds(server, note)) {
      output = ann.run(server, note, paragraph).success();
    }
    return output;
  }

  private void assertFormerResults(String when) throws Exception {
    ann.script("run", String.valueOf(home), "rm data/*.out");
    for (Map.Entry<String, String> note : former.entrySet()) {
      assertEquals(when, note.getValue(), run(other, note.getKey()));
    }
  }

  private void onASchedule() throws Exception {
    ann.script("run", String.valueOf(home), "rm data/*.out");
    // Only the last note needs another one to run before it.
    for (List<String> notes : Iterables.partition(former.keySet(), former.size() - 1)) {
      assertScheduledResults(notes);
    }
    ann.await(
        "the end of the scheduled runs",
        () -> ann.processes(other).toString(),
        all -> !all.contains("-isolated-"));
  }

  private void assertScheduledResults(List<String> notes) throws Exception {
    for (String note : notes) {
      ann.put(other, "/notebook/" + note + "/clear", null);
      // Once a minute, so that a slow request only delays the run.
      long second = (Instant.now().getEpochSecond() + 3) % 60;
      ann.post(other, "/notebook/cron/" + note, Map.of("cron", second + " * * * * ?"));
    }
    List<String> waiting = new ArrayList<>(notes);
    ann.await("the scheduled runs", 120, 200, () -> removeEnded(waiting), List::isEmpty);
  }

  /** Checks the notes that have a result, and deletes their schedules. Returns the others. */
  private List<String> removeEnded(List<String> notes) throws IOException, InterruptedException {
    for (String note : List.copyOf(notes)) {
      JsonObject last =
          ann.paragraphOf(other, note, Iterables.getLast(ann.paragraphIds(other, note)));
      if (last.has("results") && last.get("status").getAsString().matches("FINISHED|ERROR")) {
        ann.delete(other, "/notebook/cron/" + note);
        JsonObject result = last.getAsJsonObject("results");
        assertEquals(
            result.toString(),
            former.get(note),
            result.getAsJsonArray("msg").get(0).getAsJsonObject().get("data").getAsString().trim());
        notes.remove(note);
      }
    }
    return notes;
  }

  /** The machines share the processors of this host. */
  private void underFullCpu() throws Exception {
    List<Process> loops = new ArrayList<>();
    try {
      for (int i = 0; i < Runtime.getRuntime().availableProcessors(); i++) {
        loops.add(
            new ProcessBuilder(
                    "nice", "-n", "19", "bash", "-c", "while ((SECONDS < 120)); do :; done")
                .start());
      }
      restart("sample", READER);
      ann.await(
          "busy processors",
          () -> ann.servers(other),
          all ->
              all.stream()
                  .allMatch(
                      s -> s.get("cpuUsed").getAsLong() > 0.9 * s.get("cpuCapacity").getAsLong()));
      assertFormerResults("under full CPU");
    } finally {
      loops.forEach(Process::destroyForcibly);
    }
  }

  private void awayAndBack() throws Exception {
    String drain = "/cluster/servers/" + ann.id(home) + "/drain";
    restart("sample");
    ann.post(other, drain, Map.of());
    String note = ann.note(other, "away", "%sample echo fine");
    try (Browser page = Browser.open(ann, other, note)) {
      assertEquals("fine", run(other, note));
      awaitNotice(page, "is " + ann.host(home) + ", which is not available");
      assertEquals("fine", run(other, note));
      ann.delete(other, drain);
      ann.awaitOnline(3);
      assertEquals("fine", run(other, note));
      awaitNotice(page, "Restart the interpreter");
      assertEquals(
          2,
          page.heard("NOTICE").stream().filter(n -> n.toString().contains("the home of")).count());
    }
    ann.post(other, "/notebook/job/" + note + "?blocking=true", null);
    ann.await(
        "the warning of the run",
        () -> ann.get(other, "/cluster/runs/" + note).toString(),
        runs -> runs.contains("Interpreter sample was not on its home machine"));
    restart("sample");
    assertFormerResults("after the return");
  }

  private void awaitNotice(Browser page, String text) throws Exception {
    ann.await("the notice", () -> page.heard("NOTICE").toString(), all -> all.contains(text));
  }

  private void afterARollingRestart() throws Exception {
    String script =
        "'" + System.getProperty("cluster.script") + "' %s ${h##*.} --dir '" + dir + "'";
    command(
        "rolling-restart",
        "--command",
        "h={host}; " + script.replace("%s", "stop") + " && " + script.replace("%s", "start"));
    ann.awaitOnline(3);
    assertFormerResults("after a rolling restart");
    restart("sample", READER);
    assertFormerResults("in new processes after a rolling restart");
  }

  /** Also shows that the other machines lack the files. */
  private void afterTheRelease() throws Exception {
    String homes = command("homes");
    assertTrue(homes, homes.matches("(?s).*ann +" + ann.host(home) + " +user ann.*"));
    command("homes", "--release-all");
    restart("sample");
    assertEquals("ERROR", ann.run(other, "%sample cat " + DATA + "put").code);
  }

  private void restart(String... settings) throws Exception {
    for (String setting : settings) {
      ann.put(other, "/interpreter/setting/restart/" + setting, null);
      ann.await(
          "the end of " + setting,
          () -> ann.processes(other),
          all -> all.stream().noneMatch(p -> p.get("setting").getAsString().equals(setting)));
    }
  }

  private String command(String... arguments) throws Exception {
    Path login = Files.writeString(dir.resolve("login"), "ann:spring");
    Files.setPosixFilePermissions(login, PosixFilePermissions.fromString("rw-------"));
    List<String> command = CommandLine.command(arguments);
    command.addAll(
        List.of("--login", login.toString(), "--url", ann.url(home) + "," + ann.url(other)));
    return ann.execute(command);
  }
}

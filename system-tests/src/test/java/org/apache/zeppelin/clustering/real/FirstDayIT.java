// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;
import static org.junit.Assume.assumeTrue;

import com.google.common.collect.Iterables;
import com.google.gson.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.zeppelin.clustering.chaos.Shell;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/**
 * A plain server with local files grows into a cluster of three machines, and its notes keep their
 * results. The notes use a shared process and one per user, which is Python if the release has it.
 */
public class FirstDayIT {

  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  private static final String DATA = "/var/lib/zeppelin/data/";
  private static final boolean PYTHON =
      Skipped.unless(
          EffectCluster.releaseHas("python"), "FirstDayIT.python", "a release with %python");
  private static final String READER = PYTHON ? "python" : "reader";

  /** This machine gets the disk of the plain server. */
  private static final int HOME = 2;

  private static final int OTHER = 3;

  /** The output of each note on the plain server, by id, in the order of their runs. */
  private final Map<String, String> former = new LinkedHashMap<>();

  private Path dir;
  private RealCluster ann;

  @Test
  public void notesKeepTheirResults() throws Exception {
    assumeTrue("this user may not create machines (root may)", RealCluster.hasMachines());
    String shiro =
        Files.writeString(
                folder.newFile().toPath(),
                "[users]\nann = spring, admin\n"
                    + Logins.MAIN
                    + "[roles]\nadmin = *\n[urls]\n/api/version = anon\n/** = authc\n")
            .toString();
    copyDisk(usePlainServer());
    try (RealCluster cluster =
        Launcher.with(Unusual.NO_WARMING, Unusual.FIXED_OWNERS, Unusual.LONG_ELECTIONS)
            .onMachines(
                dir,
                3,
                "--shiro",
                shiro,
                "--set",
                "zeppelin.notebook.cron.enable=true",
                "--set",
                "zeppelin.cluster.interpreter.folders=" + DATA,
                "--set",
                "zeppelin.cluster.interpreter.home=none",
                // A process for the next minute's run would outlast its deleted schedule.
                "--set",
                "zeppelin.cluster.warm.lead.ms=0",
                // The default, which dev/cluster.sh would replace.
                "--set",
                "zeppelin.cluster.placement.threshold.cpu=",
                // By load alone, this machine would get no process.
                "--set",
                HOME + ":zeppelin.cluster.weight=0.001")) {
      ann = cluster.as(3, "ann", "spring");
      ann.awaitBody(OTHER, "/cluster/status", "is held on " + ann.host(HOME));
      assertFormerResults("by hand");
      onASchedule();
      awayAndBack();
      afterARollingRestart();
      afterTheRelease();
    }
  }

  private Path usePlainServer() throws Exception {
    Path old = folder.newFolder().toPath();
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
      if (PYTHON) {
        ann.changeProperty(1, READER, "zeppelin.python.useIPython", "false");
      } else {
        ann.sampleSetting(READER, Map.of());
      }
      ann.changeOption(1, READER, option -> option.addProperty("perUser", "isolated"));
      ann.awaitSetting(1, READER);
      create("file", "42", "%sample cat " + DATA + "put", read("put"));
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

  private void copyDisk(Path old) throws Exception {
    dir = folder.newFolder().toPath();
    Path disk = Files.createDirectory(dir.resolve("n" + HOME));
    assertTrue(Shell.works("cp", "-a", old + "/n1/conf", old + "/n1/data", disk.toString()));
    assertTrue(Shell.works("cp", "-a", old + "/notebook", disk.toString()));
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
    ann.script("run", String.valueOf(HOME), "rm data/*.out");
    for (Map.Entry<String, String> note : former.entrySet()) {
      assertEquals(when, note.getValue(), run(OTHER, note.getKey()));
    }
  }

  private void onASchedule() throws Exception {
    String note = Iterables.get(former.keySet(), 0);
    String last = Iterables.getLast(ann.paragraphIds(OTHER, note));
    ann.put(OTHER, "/notebook/" + note + "/clear", null);
    // Once a minute, so that a slow request only delays the run.
    long second = (Instant.now().getEpochSecond() + 3) % 60;
    ann.post(OTHER, "/notebook/cron/" + note, Map.of("cron", second + " * * * * ?"));
    JsonObject ended =
        ann.await(
            "the scheduled run",
            120,
            200,
            () -> ann.paragraphOf(OTHER, note, last),
            it -> it.has("results") && it.get("status").getAsString().matches("FINISHED|ERROR"));
    ann.delete(OTHER, "/notebook/cron/" + note);
    JsonObject result = RealCluster.objects(ended.getAsJsonObject("results").get("msg")).get(0);
    assertEquals(ended.toString(), former.get(note), result.get("data").getAsString().trim());
    ann.await(
        "the end of the scheduled runs",
        () -> ann.processes(OTHER).toString(),
        all -> !all.contains("-isolated-"));
  }

  private void awayAndBack() throws Exception {
    String drain = "/cluster/servers/" + ann.id(HOME) + "/drain";
    restart("sample");
    ann.post(OTHER, drain, Map.of());
    String note = ann.note(OTHER, "away");
    try (Browser page = Browser.open(ann, OTHER, note)) {
      runInPage(page, note);
      awaitNotice(page, "is " + ann.host(HOME) + ", which is not available");
      runInPage(page, note);
      ann.delete(OTHER, drain);
      ann.awaitOnline(3);
      runInPage(page, note);
      awaitNotice(page, "Restart the interpreter");
      assertEquals(
          2,
          page.heard("NOTICE").stream().filter(n -> n.toString().contains("the home of")).count());
      String first = ann.paragraphIds(OTHER, note).get(0);
      RunStarts.runAll(page, note, List.of(Map.of("id", first, "paragraph", "%sample echo fine")));
      ann.awaitBody(
          OTHER, "/cluster/runs/" + note, "sample was not on its home machine", "succeeded");
    }
    restart("sample");
    assertFormerResults("after the return");
  }

  private void runInPage(Browser page, String note) throws Exception {
    String paragraph = ann.paragraph(OTHER, note, "");
    page.run(paragraph, "%sample echo fine");
    page.awaitStatus(paragraph, "FINISHED");
  }

  private void awaitNotice(Browser page, String text) throws Exception {
    page.awaitHeard("NOTICE", text);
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
    assertTrue(homes, homes.matches("(?s).*ann +" + ann.host(HOME) + " +user ann.*"));
    command("homes", "--release-all");
    restart("sample");
    assertEquals("ERROR", ann.run(OTHER, "%sample cat " + DATA + "put").code);
  }

  private void restart(String... settings) throws Exception {
    for (String setting : settings) {
      ann.put(OTHER, "/interpreter/setting/restart/" + setting, null);
      ann.await(
          "the end of " + setting,
          () -> ann.processes(OTHER),
          all -> all.stream().noneMatch(p -> p.get("setting").getAsString().equals(setting)));
    }
  }

  private String command(String... arguments) throws Exception {
    Path login = Secrets.write(dir.resolve("login"), "ann:spring");
    List<String> command = CommandLine.command(arguments);
    command.addAll(
        List.of("--login", login.toString(), "--url", ann.url(HOME) + "," + ann.url(OTHER)));
    return ann.execute(command);
  }
}

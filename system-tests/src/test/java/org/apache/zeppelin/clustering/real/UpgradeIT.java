// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertNotEquals;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/**
 * Upgrades three servers of the last release one at a time, with unchanged settings, while a user
 * works. Nobody logs in again.
 */
public class UpgradeIT {

  private static final int SERVERS = 3;

  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  private RealCluster ann;

  /** A used process passes through managers of both releases. An unused warm one is replaced. */
  @Test
  public void withDrains() throws Exception {
    String[] options =
        options("zeppelin.cluster.warm.memory.fraction=1", "zeppelin.cluster.idle.check.ms=200");
    try (RealCluster cluster =
        Launcher.with(Unusual.FIXED_OWNERS, Unusual.LONG_ELECTIONS).up(dir(), SERVERS, options)) {
      ann = cluster.as(SERVERS, "ann", "spring");
      RealCluster bob = cluster.as(SERVERS, "bob", "autumn");
      ann.sampleSetting("used", Map.of());
      ann.sampleSetting("restarted", Map.of());
      ann.sampleSetting("idle", Map.of("zeppelin.cluster.idle.timeout.ms", "1000"));
      ann.sampleSetting("warm", Map.of("zeppelin.cluster.warm", "true"));
      String pid = ann.run(1, "%used set x 42\npid").success();
      ann.run(1, "%idle pid").success();
      ann.await("the idle stop", () -> ann.statusOfProcess("idle"), p -> p.size() == 0);
      // The runs of ann would end a process that was warmed for her.
      String warmNote = bob.note(1, "warm", "%warm pid");
      Browser browser = Browser.open(bob, 1, warmNote);
      try (browser) {
        ann.awaitText("a warm process", () -> cluster.log(1), "Process is warm group=warm-");
      }
      String warmPid = ann.process(1, "warm").get("pid").getAsString();

      RollingUpgrade upgrade = new RollingUpgrade(ann, dir());
      upgrade.roll(
          ann.note(1, "busy"),
          upgrade::drain,
          server -> {
            assertProcessKept(pid);
            if (server == 1) {
              // An older server reads the record of an upgraded one.
              ann.run(1, "%restarted pid").success();
              ann.put(1, "/interpreter/setting/restart/restarted", null);
              String reason = ann.run(SERVERS, "%restarted get missing").afresh;
              assertTrue(reason, reason.contains("was restarted"));
            }
          });
      assertProcessKept(pid);
      assertNotEquals(warmPid, bob.run(1, "%warm pid").success());
      assertFalse(ann.statusOfProcess("warm").get("warm").getAsBoolean());
      String status =
          ann.awaitText(
              "the process of the last release", () -> status(cluster), "without the small jar");
      assertTrue(status, status.contains("convenient): used-shared_process\n"));
      String reason = ann.run(2, "%idle get missing").afresh;
      assertTrue(reason, reason.contains("without use"));
      useReleasedCommandLine(cluster);
    }
  }

  @Test
  @SuppressWarnings("try") // The servers start again after close().
  public void release040NeedsAStopOfAllServers() throws Exception {
    String jar = Released.jar("c1dc1a7f");
    try (RealCluster cluster =
        Launcher.with(Unusual.NO_WARMING, Unusual.LONG_ELECTIONS)
            .up(dir(), 2, "--module", "1:" + jar, "--module", "2:" + jar)) {
      String note = cluster.note(1, "kept", "%md before");
      cluster.script("stop", "2");
      Path released = dir().resolve("module/2/zeppelin-cluster.jar");
      Files.delete(released);
      assertThrows(IOException.class, () -> cluster.script("start", "2"));
      assertTrue(cluster.log(2), cluster.log(2).contains("Stop all servers, upgrade all"));

      Files.copy(Path.of(jar), released);
      cluster.script("start", "2");
      cluster.awaitOnline(2);
      cluster.paragraph(2, note, "%md after the refusal");

      cluster.close();
      cluster.up(2);
      cluster.paragraph(1, note, "%md upgraded");
      cluster.awaitText(
          "the note",
          () -> cluster.raw(2, "/notebook/" + note),
          "%md before",
          "%md after the refusal",
          "%md upgraded");
    }
  }

  private String login() throws IOException {
    // Only the owner can read a temporary file.
    Path login = Files.createTempFile(folder.getRoot().toPath(), "login", "");
    return Files.writeString(login, "ann:spring").toString();
  }

  private String status(RealCluster cluster) throws IOException, InterruptedException {
    return new Printed(
            System.getProperty("cluster.jar"),
            Map.of(),
            "status",
            "--url",
            cluster.url(1),
            "--login",
            login())
        .out;
  }

  private void useReleasedCommandLine(RealCluster cluster) throws Exception {
    String jar = Released.jar(Released.LAST);
    Map<List<String>, String> expected =
        Map.of(
            List.of("servers"),
            ann.server(1, SERVERS).get("id").getAsString(),
            List.of("processes"),
            "used");
    for (Map.Entry<List<String>, String> each : expected.entrySet()) {
      List<String> command = CommandLine.command(each.getKey().toArray(new String[0]));
      command.set(command.indexOf("-jar") + 1, jar);
      command.addAll(List.of("--url", cluster.url(1), "--login", login()));
      String output = cluster.execute(command);
      assertTrue(output, output.contains(each.getValue()));
    }
  }

  private void assertProcessKept(String pid) throws Exception {
    for (int server = 1; server <= SERVERS; server++) {
      RealCluster.Outcome run = ann.run(server, "%used get x\npid");
      assertEquals("42\n" + pid, run.success());
      assertEquals("", ann.run(server, "%used get missing").afresh);
    }
  }

  private Path dir() {
    return folder.getRoot().toPath().resolve("cluster");
  }

  private String[] options(String... settings) throws Exception {
    Path shiro = folder.newFile("shiro.ini").toPath();
    Logins.writeWithStore(shiro);
    List<String> options = new ArrayList<>(List.of("--shiro", shiro.toString()));
    options.addAll(Released.lastOn(SERVERS));
    List<String> all = new ArrayList<>(List.of("zeppelin.cluster.notes.storage=auto"));
    all.addAll(List.of(settings));
    all.add("zeppelin.notebook.cron.enable=true");
    all.add("zeppelin.cluster.placement.policy=local-first");
    all.forEach(setting -> options.addAll(List.of("--set", setting)));
    return options.toArray(new String[0]);
  }
}

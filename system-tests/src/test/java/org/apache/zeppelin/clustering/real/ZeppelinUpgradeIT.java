// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertNotEquals;
import static org.junit.Assert.assertTrue;
import static org.junit.Assume.assumeFalse;

import com.google.gson.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.apache.zeppelin.clustering.threads.DaemonThreads;
import org.junit.After;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/** Upgrades Zeppelin itself, between unpacked releases that a property names as FROM,TO. */
public class ZeppelinUpgradeIT {

  private static final int SERVERS = 3;

  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  private RealCluster cluster;
  private RealCluster ann;
  private RealCluster bob;
  private String next;
  private String secret;

  /** Held during each request of the working user, as a load balancer completes its requests. */
  private final Lock balancer = new ReentrantLock(true);

  private int entrance = 2;
  private volatile boolean working = true;

  private void up(String property) throws Exception {
    String[] releases = System.getProperty(property, "").split(",");
    assumeFalse("needs -D" + property + "=FROM,TO", releases.length < 2);
    next = releases[1];
    Path shiro = folder.newFile().toPath();
    Logins.write(shiro);
    cluster =
        Launcher.with(Unusual.NO_WARMING, Unusual.FIXED_OWNERS, Unusual.LONG_ELECTIONS)
            .up(
                folder.newFolder().toPath(),
                SERVERS,
                "--zeppelin",
                releases[0],
                "--shiro",
                shiro.toString(),
                "--set",
                "zeppelin.notebook.cron.enable=true");
    ann = cluster.as(SERVERS, "ann", "spring");
    bob = cluster.as(SERVERS, "bob", "autumn");

    ann.changeProperty(1, "python", "zeppelin.python.useIPython", "false");
    ann.put(1, "/credential", Map.of("entity", "db", "username", "ann", "password", "any"));
    secret = ann.note(1, "plans/secret one");
    ann.run(1, secret, ann.paragraph(1, secret, "%python x = 41\nprint(x)")).success();
    ann.post(1, "/notebook/cron/" + secret, Map.of("cron", "0 0 0 1 1 ? 2098"));
    try (Browser browser = Browser.open(ann, 1, secret)) {
      browser.say("CHECKPOINT_NOTE", Map.of("noteId", secret, "commitMessage", "first"));
      ann.await("a revision", () -> browser.heard("LIST_REVISION_HISTORY"), l -> !l.isEmpty());
    }
    List<String> her = List.of("ann");
    ann.permit(1, secret, her);
  }

  @After
  public void down() throws IOException {
    working = false;
    if (cluster != null) {
      cluster.close();
    }
  }

  @Test
  public void withinALineOneServerAfterTheOther() throws Exception {
    up("cluster.upgrade.rolling");
    String former = version(1);
    String pid = ann.process(1, "python").get("pid").getAsString();
    createImpersonatedSetting();
    storeVariable(bob);
    String busy = ann.note(1, "busy");
    FutureTask<List<String>> user = new FutureTask<>(() -> work(busy));
    DaemonThreads.start("user", user);
    for (int server = 1; server <= SERVERS; server++) {
      int drained = server;
      balancer.lock();
      try {
        entrance = server % SERVERS + 1;
      } finally {
        balancer.unlock();
      }
      ann.post(1, "/cluster/servers/" + cluster.id(server) + "/drain", Map.of("processes", "stay"));
      ann.awaitText("the drain", () -> cluster.log(drained), "Drain complete");
      cluster.script("stop", String.valueOf(server));
      cluster.script("start", String.valueOf(server), "--zeppelin", next);
      ann.awaitOnline(SERVERS);
      assertNotEquals(former, version(server));
      assertEquals("41", ann.run(server, "%python print(x)").success());
    }
    working = false;
    List<String> accepted = user.get();
    assertFalse(accepted.isEmpty());
    assertEquals(accepted, ann.paragraphIds(1, busy));
    assertNothingIsLost();

    // A process keeps the former release until it is restarted.
    assertEquals(pid, ann.process(1, "python").get("pid").getAsString());
    assertFalse(usesNextRelease());
    ann.put(1, "/interpreter/setting/restart/python", null);
    assertEquals("1", ann.run(2, "%python print(1)").success());
    assertTrue(usesNextRelease());

    // The launch would run with this variable as the server's user.
    String seen = bob.run(3, "%impersonated import os\nprint(os.environ['STORED'])").text;
    assertTrue(seen, seen.contains("STORED") && !seen.contains("from-conf"));
  }

  /** Its command keeps the user, because the machine has no account for Bob. */
  private void createImpersonatedSetting() throws Exception {
    Path command = folder.newFile().toPath();
    Files.writeString(command, ImpersonationCases.SCRIPT);
    assertTrue(command.toFile().setExecutable(true));
    JsonObject setting = ann.setting(1, "python");
    setting.addProperty("name", "impersonated");
    setting.getAsJsonObject("option").addProperty("perUser", "isolated");
    setting.getAsJsonObject("option").addProperty("isUserImpersonate", true);
    ZeppelinClient.setProperty(setting, "ZEPPELIN_IMPERSONATE_CMD", command.toString());
    ann.post(1, "/interpreter/setting", setting);
  }

  /** After 0.12.1, Zeppelin itself refuses this variable for the next process of the user. */
  private static void storeVariable(RealCluster user) throws Exception {
    user.run(1, "%impersonated.conf\nSTORED from-conf");
  }

  @Test
  public void toAnotherLineOnlyWithAStopOfAll() throws Exception {
    up("cluster.upgrade.stopped");
    cluster.script("stop", "3");
    cluster.script("start", "3", "--zeppelin", next);
    ann.awaitText(
        "the refusal", () -> cluster.log(3), "stop all servers and start them with Zeppelin");
    ann.awaitReadiness(3, 500, "has not joined the cluster");
    assertEquals("OFFLINE", ann.server(1, 3).get("state").getAsString());
    assertEquals("1", ann.run(2, "%python print(1)").success());

    cluster.script("down");
    for (int server = 1; server <= SERVERS; server++) {
      cluster.script("start", String.valueOf(server), "--zeppelin", next);
    }
    ann.awaitOnline(SERVERS);
    assertNothingIsLost();
    assertEquals("1", ann.run(2, "%python print(1)").success());
    assertTrue(usesNextRelease());
  }

  /** Adds and runs paragraphs. Any error fails the test. */
  private List<String> work(String note) throws Exception {
    List<String> accepted = new ArrayList<>();
    while (working) {
      balancer.lock();
      try {
        String paragraph = ann.paragraph(entrance, note, "%python import time\ntime.sleep(1)");
        ann.run(entrance, note, paragraph).success();
        accepted.add(paragraph);
      } finally {
        balancer.unlock();
      }
    }
    return accepted;
  }

  private void assertNothingIsLost() throws Exception {
    for (int server = 1; server <= SERVERS; server++) {
      String note = ann.raw(server, "/notebook/" + secret);
      for (String part : List.of("/plans/secret one", "print(x)", "\"41\\n\"", "2098")) {
        assertTrue(part + " in " + note, note.contains(part));
      }
      assertEquals(403, bob.call(server, "GET", "/notebook/" + secret, null).statusCode());
      assertTrue(ann.raw(server, "/credential").contains("\"db\""));
      JsonObject properties = ann.setting(server, "python").getAsJsonObject("properties");
      assertTrue(properties.get("zeppelin.python.useIPython").toString().contains("false"));
    }
    try (Browser browser = Browser.open(ann, 2, secret)) {
      browser.say("LIST_REVISION_HISTORY", Map.of("noteId", secret));
      browser.awaitHeard("LIST_REVISION_HISTORY", "first");
    }
  }

  private boolean usesNextRelease() throws Exception {
    String pid = ann.process(1, "python").get("pid").getAsString();
    String command = Files.readString(Path.of("/proc", pid, "cmdline"));
    // cluster.sh links the interpreters of the next release into the folder of each server.
    return command.contains(next + "/interpreter/zeppelin")
        && command.matches("(?s).*/n[0-9]/interpreter/python/.*");
  }

  private String version(int server) throws Exception {
    return ann.get(server, "/version").getAsJsonObject().get("version").getAsString();
  }
}

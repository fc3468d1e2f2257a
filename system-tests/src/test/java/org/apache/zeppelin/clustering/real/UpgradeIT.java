// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;

import com.google.gson.JsonElement;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.zeppelin.clustering.metadata.Format;
import org.apache.zeppelin.clustering.metadata.raft.MetadataServer;
import org.apache.zeppelin.clustering.threads.DaemonThreads;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/**
 * Upgrades three servers of the last release one at a time, with unchanged settings, while a user
 * works. Nobody logs in again.
 */
public class UpgradeIT {

  private static final int SERVERS = 3;
  private static final String FRAME = "zeppelin.cluster.rpc.frame.max.bytes";

  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  private volatile RealCluster ann;

  /** The server that the working user's load balancer selects. */
  private volatile int entrance = 2;

  private final Belongings team = new Belongings();

  private volatile boolean working = true;
  private final List<String> accepted = new CopyOnWriteArrayList<>();

  private interface Step {
    void at(int server) throws Exception;
  }

  /** Each mix of releases is used under a leader of either release. */
  @Test
  public void withOwnStorageAndWithoutDrains() throws Exception {
    try (RealCluster cluster =
        Launcher.with(Unusual.NO_WARMING, Unusual.FIXED_OWNERS, Unusual.LONG_ELECTIONS)
            .up(dir(), SERVERS, options())) {
      team.logIn(cluster, SERVERS);
      ann = team.ann();
      Released.awaitImport(ann);
      // Each note starts a process of its own.
      ann.changeOption(SERVERS, "sample", option -> option.addProperty("perNote", "isolated"));
      team.fill();
      roll(
          cluster,
          server -> {},
          server -> {
            if (server < SERVERS) {
              ann.lead(server == 1 ? SERVERS : 1);
              assertServersWorkTogether(cluster);
              team.rename(
                  SERVERS, team.note(1, "bob", "/during/" + server, true), "/renamed/" + server);
            }
          });
      team.compare(SERVERS);
    }
  }

  /** A used and a warm process of the older release pass through managers of both releases. */
  @Test
  public void withASharedStorageAndDrains() throws Exception {
    Path notes = folder.newFolder("notes").toPath();
    String[] options =
        options(
            RealCluster.SHARED_STORAGE,
            "zeppelin.notebook.dir=" + notes,
            "zeppelin.cluster.warm=true",
            "zeppelin.cluster.warm.memory.fraction=1",
            "zeppelin.cluster.idle.check.ms=200");
    try (RealCluster cluster =
        Launcher.with(Unusual.NO_WARMING, Unusual.FIXED_OWNERS, Unusual.LONG_ELECTIONS)
            .up(dir(), SERVERS, options)) {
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
        ann.await(
            "a warm process",
            () -> cluster.log(1),
            log -> log.contains("Process is warm group=warm-"));
      }
      String warmPid = ann.process(1, "warm").get("pid").getAsString();

      roll(
          cluster,
          this::drain,
          server -> {
            assertProcessesKept(pid);
            if (server == 1) {
              // An older server reads the record of an upgraded one.
              ann.run(1, "%restarted pid").success();
              ann.put(1, "/interpreter/setting/restart/restarted", null);
              String reason = ann.run(SERVERS, "%restarted get missing").afresh;
              assertTrue(reason, reason.contains("was restarted"));
            }
          });
      assertTrue(
          "the directory is still in use", contains(notes, accepted.get(accepted.size() - 1)));
      assertProcessesKept(pid);
      assertEquals(warmPid, bob.run(1, "%warm pid").success());
      assertFalse(ann.statusOfProcess("warm").get("warm").getAsBoolean());
      String reason = ann.run(2, "%idle get missing").afresh;
      assertTrue(reason, reason.contains("without use"));
      useReleasedCommandLine(cluster);
    }
  }

  private void useReleasedCommandLine(RealCluster cluster) throws Exception {
    // Only the owner can read a temporary file.
    Path login = Files.createTempFile(folder.getRoot().toPath(), "login", "");
    Files.writeString(login, "ann:spring");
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
      command.addAll(List.of("--url", cluster.url(1), "--login", login.toString()));
      String output = cluster.execute(command);
      assertTrue(output, output.contains(each.getValue()));
    }
  }

  private void drain(int server) throws Exception {
    String id = ann.server(1, server).get("id").getAsString();
    ann.post(1, "/cluster/servers/" + id + "/drain", Map.of("processes", "stay"));
    ann.await("the drain", () -> ann.log(server), log -> log.contains("Drain complete"));
  }

  private void assertProcessesKept(String pid) throws Exception {
    for (int server = 1; server <= SERVERS; server++) {
      RealCluster.Outcome run = ann.run(server, "%used get x\npid");
      assertEquals("42\n" + pid, run.success());
      assertEquals("", ann.run(server, "%used get missing").afresh);
    }
    assertTrue(ann.statusOfProcess("warm").get("warm").getAsBoolean());
  }

  private void roll(RealCluster cluster, Step beforeStop, Step afterStart) throws Exception {
    String busy = note(1, "busy");
    FutureTask<Void> user = new FutureTask<>(() -> work(busy));
    DaemonThreads.start("user", user);
    try {
      for (int server = 1; server <= SERVERS; server++) {
        entrance = server % SERVERS + 1;
        beforeStop.at(server);
        cluster.script("stop", String.valueOf(server));
        awaitWork();
        startUpgraded(cluster, server);
        ann.awaitOnline(SERVERS);
        afterStart.at(server);
        awaitWork();
      }
    } finally {
      working = false;
    }
    user.get();
    for (int server = 1; server <= SERVERS; server++) {
      List<String> found = texts(ann.get(server, "/notebook/" + busy));
      found.retainAll(accepted);
      assertEquals(accepted, found);
    }
    ann.await(
        "the present format",
        () -> MetadataServer.storedFormat(dir().resolve("n1/raft")).orElseThrow(),
        format -> format >= Format.UNDERSTOOD - 1);
  }

  private String note(int server, String name) throws Exception {
    String id = ann.note(server, name);
    team.expect(id, "/" + name);
    return id;
  }

  /**
   * The upgraded server 1 and the older server 3 each own a note and start a process. A login at
   * server 1 uses them through all servers, as behind a load balancer with round robin.
   */
  private void assertServersWorkTogether(RealCluster cluster) throws Exception {
    String cookie = "JSESSIONID=" + cluster.as(1, "ann", "spring").sessionId(1);
    RestClient roaming = new RestClient(cluster.port, Map.of(1, cookie, 2, cookie, 3, cookie));
    String ticket =
        roaming.get(1, "/security/ticket").getAsJsonObject().get("ticket").getAsString();
    for (int owner : List.of(1, SERVERS)) {
      String note = note(owner, "together-" + UUID.randomUUID());
      String paragraph = ann.paragraph(owner, note, "%sample echo started");
      assertEquals("started", ann.run(owner, note, paragraph).success());
      for (int server = 1; server <= SERVERS; server++) {
        String processes = roaming.get(server, "/cluster/processes").toString();
        assertTrue(processes, processes.contains(note));
        try (Browser browser = Browser.of(ann, cluster.url(server), "ann", ticket)) {
          browser.open(note);
        }
      }
    }
  }

  private Path dir() {
    return folder.getRoot().toPath().resolve("cluster");
  }

  private void startUpgraded(RealCluster cluster, int server) throws Exception {
    // Without a jar of its own, a server gets that of this build.
    Files.delete(dir().resolve("module/" + server + "/zeppelin-cluster.jar"));
    cluster.script("start", String.valueOf(server));
    assertTrue(cluster.log(server).contains(FRAME + " has no effect any more"));
  }

  private static boolean contains(Path notes, String text) throws IOException {
    try (Stream<Path> files = Files.list(notes)) {
      for (Path file : files.filter(Files::isRegularFile).collect(Collectors.toList())) {
        if (Files.readString(file).contains(text)) {
          return true;
        }
      }
    }
    return false;
  }

  private String[] options(String... settings) throws Exception {
    Path shiro = folder.newFile("shiro.ini").toPath();
    Logins.writeShared(shiro);
    List<String> options = new ArrayList<>(List.of("--shiro", shiro.toString()));
    String jar = Released.jar(Released.LAST);
    for (int server = 1; server <= SERVERS; server++) {
      options.addAll(List.of("--module", server + ":" + jar));
    }
    List<String> all = new ArrayList<>(List.of("zeppelin.cluster.notes.storage=auto"));
    all.addAll(List.of(settings));
    all.add("zeppelin.notebook.cron.enable=true");
    all.add("zeppelin.cluster.placement.policy=local-first");
    all.add(FRAME + "=33554432");
    all.forEach(setting -> options.addAll(List.of("--set", setting)));
    return options.toArray(new String[0]);
  }

  private static List<String> texts(JsonElement note) {
    List<String> texts = new ArrayList<>();
    for (JsonElement paragraph : note.getAsJsonObject().getAsJsonArray("paragraphs")) {
      JsonElement text = paragraph.getAsJsonObject().get("text");
      if (text != null) {
        texts.add(text.getAsString());
      }
    }
    return texts;
  }

  /** Adds paragraphs. A request may fail while a server stops, but an accepted one must be kept. */
  private Void work(String note) throws Exception {
    AtomicInteger number = new AtomicInteger();
    // The pauses of await leave processor time to the servers.
    while (working) {
      int until = accepted.size() + 20;
      ann.await(
          "accepted paragraphs",
          () -> {
            String text = "%md edit " + number.incrementAndGet() + ".";
            String path = "/notebook/" + note + "/paragraph";
            if (ann.call(entrance, "POST", path, Map.of("text", text)).statusCode() == 200) {
              accepted.add(text);
            }
            return accepted.size();
          },
          count -> count >= until || !working);
    }
    return null;
  }

  private void awaitWork() throws Exception {
    int before = accepted.size();
    ann.await("the user can work", accepted::size, count -> count > before + 1);
  }
}

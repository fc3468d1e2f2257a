// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.zeppelin.clustering.metadata.Format;
import org.apache.zeppelin.clustering.threads.DaemonThreads;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/** Upgrades three servers from each released commit, with unchanged settings. */
public class UpgradeIT {

  private static final int SERVERS = 3;
  private static final String FRAME = "zeppelin.cluster.rpc.frame.max.bytes";
  private static final String SCHEDULE = "0/10 * * * * ?";
  private static final List<String> ANN = List.of("ann");

  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  private volatile RealCluster ann;
  private RealCluster bob;
  private String secret;
  private String scheduled;

  /** Notes without an owner, for the time in which upgraded servers add none. */
  private final Deque<String> spare = new ArrayDeque<>();

  /** The server that the working user's load balancer selects. */
  private volatile int entrance = 2;

  private volatile boolean working = true;
  private final List<String> accepted = new CopyOnWriteArrayList<>();

  /** Each mix of releases is used under a leader of either release. Nobody logs in again. */
  @Test
  public void rollingFromTheReleaseWithASharedDirectory() throws Exception {
    Path notes = folder.newFolder("notes").toPath();
    try (RealCluster cluster = up("6b85c655", "zeppelin.notebook.dir=" + notes)) {
      // Each note starts a process of its own.
      ann.changeOption(SERVERS, "sample", option -> option.addProperty("perNote", "isolated"));
      Files.writeString(
          dir().resolve("n1/conf/helium.json"),
          "{\"enabled\":{},\"packageConfig\":{\"map\":{\"zoom\":\"for years\"}}}");
      roll(
          cluster,
          upgraded -> {
            if (upgraded == 1) {
              lead(SERVERS);
              assertServersWorkTogether(cluster);
              lead(1);
              assertServersWorkTogether(cluster);
              String refusal = configure().body();
              assertTrue(refusal, refusal.contains("Upgrade zeppelin-cluster on all servers"));
              lead(SERVERS);
            } else if (upgraded == 2) {
              assertServersWorkTogether(cluster);
            } else {
              ann.await(
                  "the Helium packages of server 1, which need the next format",
                  () -> ann.raw(SERVERS, "/helium/config"),
                  packages -> packages.contains("for years"));
              assertTrue(configure().body().contains("SUCCESS"));
            }
          });
      assertTrue(
          "the directory is still in use", contains(notes, accepted.get(accepted.size() - 1)));
      for (int server = 1; server <= SERVERS; server++) {
        assertFalse(ann.get(server, "/notebook").toString().contains("~Trash"));
      }
      awaitScheduledRun();
    }
  }

  @Test
  public void rollingFromTheReleaseWithOwnStorage() throws Exception {
    try (RealCluster cluster = up("59e6c84c")) {
      roll(cluster, upgraded -> ann.awaitOnline(SERVERS));
      assertFalse("not in use", contains(dir().resolve("n1/notebook"), accepted.get(0)));
      String health = ann.get(1, "/cluster/status").getAsJsonObject().get("health").toString();
      assertFalse(health, health.contains("did not take over") || health.contains("locked"));
      awaitScheduledRun();
    }
  }

  @Test
  public void rollingFromTheReleaseWithOwnStorageWhoseNotesAreShared() throws Exception {
    Path notes = folder.newFolder("notes").toPath();
    try (RealCluster cluster =
        up("59e6c84c", "zeppelin.notebook.dir=" + notes, RealCluster.SHARED_STORAGE)) {
      roll(cluster, upgraded -> ann.awaitOnline(SERVERS));
      assertTrue(
          "the directory is still in use", contains(notes, accepted.get(accepted.size() - 1)));
      awaitScheduledRun();
    }
  }

  @Test
  public void rollingWithDrainsKeepsProcessesAndTheirRecords() throws Exception {
    rollWithDrains("c87ebdd7");
  }

  @Test
  public void rollingFromRelease010() throws Exception {
    rollWithDrains("c40c2a2e");
  }

  /** A used and a warm process of the older release pass through managers of both releases. */
  private void rollWithDrains(String commit) throws Exception {
    String[] options =
        options(
            commit,
            "zeppelin.cluster.warm=true",
            "zeppelin.cluster.warm.memory.fraction=1",
            "zeppelin.cluster.idle.check.ms=200");
    try (RealCluster cluster = RealCluster.up(dir(), SERVERS, options)) {
      logIn(cluster);
      ann.awaitOnline(SERVERS);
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

      for (int server = 1; server <= SERVERS; server++) {
        drain(server);
        cluster.script("stop", String.valueOf(server));
        startUpgraded(cluster, server);
        ann.awaitOnline(SERVERS);
        assertProcessesKept(pid);
        if (server == 1) {
          // An older server reads the record of an upgraded one.
          ann.run(1, "%restarted pid").success();
          ann.put(1, "/interpreter/setting/restart/restarted", null);
          String reason = ann.run(SERVERS, "%restarted get missing").afresh;
          assertTrue(reason, reason.contains("was restarted"));
        }
      }
      ann.await(
          "the next format",
          () -> Files.readString(dir().resolve("n1/raft/member")),
          member -> member.contains("format=" + Format.UNDERSTOOD));
      assertProcessesKept(pid);
      assertEquals(warmPid, bob.run(1, "%warm pid").success());
      assertFalse(ann.statusOfProcess("warm").get("warm").getAsBoolean());
      String reason = ann.run(2, "%idle get missing").afresh;
      assertTrue(reason, reason.contains("without use"));
      useReleasedCommandLine(cluster, commit);
    }
  }

  private void useReleasedCommandLine(RealCluster cluster, String commit) throws Exception {
    // Only the owner can read a temporary file.
    Path login = Files.createTempFile(folder.getRoot().toPath(), "login", "");
    Files.writeString(login, "ann:spring");
    String jar = releasedJar(commit);
    Map<List<String>, String> expected =
        Map.of(
            List.of("servers"), ann.server(1, SERVERS).get("id").getAsString(),
            List.of("processes"), "used",
            List.of("backup", folder.newFolder().toString()), "is complete");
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

  private interface Step {
    void after(int upgraded) throws Exception;
  }

  /** Upgrades one server after the other while a user works. */
  private void roll(RealCluster cluster, Step step) throws Exception {
    Map<String, Object> before = state(1);
    JsonArray revisions = revisions(1);
    String busy = ann.note(1, "busy");
    for (int i = 0; i < 10; i++) {
      spare.add(ann.note(1, "spare/" + i));
    }
    FutureTask<Void> user = new FutureTask<>(() -> work(busy));
    DaemonThreads.start("user", user);
    try {
      for (int server = 1; server <= SERVERS; server++) {
        entrance = server % SERVERS + 1;
        cluster.script("stop", String.valueOf(server));
        awaitWork();
        startUpgraded(cluster, server);
        awaitServers();
        step.after(server);
        awaitWork();
        String note = spare.remove();
        assertEquals(
            "new",
            ann.run(server, note, ann.paragraph(server, note, "%sample echo new")).success());
        if (server == 1) {
          assertOnlyOlderServersChangeTheTree();
        }
        assertKept(before, revisions);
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
    ann.await("a new note", () -> ann.note(2, "after/new"), id -> true);
    ann.put(1, "/notebook/" + secret + "/rename", Map.of("name", "/after/secret"));
    for (int server = 1; server <= SERVERS; server++) {
      String list = ann.get(server, "/notebook").toString();
      for (String path : List.of("/after/new", "/after/secret", "/during/renamed", "/spare/7")) {
        assertTrue(path + " in " + list, list.contains(path));
      }
      assertEquals(before, state(server));
    }
  }

  private void assertOnlyOlderServersChangeTheTree() throws Exception {
    Map<String, String> name = Map.of("name", "/refused", "notePath", "/refused");
    String refusal = ann.call(1, "POST", "/notebook", name).body();
    assertTrue(refusal, refusal.contains("Upgrade zeppelin-cluster on all servers"));
    String note = ann.note(SERVERS, "during/added", "%md during");
    ann.put(SERVERS, "/notebook/" + note + "/rename", Map.of("name", "/during/renamed"));
    ann.await(
        "the list of the upgraded server",
        () -> ann.get(1, "/notebook").toString(),
        list -> list.contains("/during/renamed"));
    assertEquals(List.of("%md during"), texts(ann.get(1, "/notebook/" + note)));
  }

  private void lead(int server) throws Exception {
    String id = ann.server(1, server).get("id").getAsString();
    ann.await(
        "server " + server + " leads",
        () -> {
          ann.post(1, "/cluster/leader", Map.of("server", id));
          return ann.server(1, server).get("leader").getAsBoolean();
        },
        leads -> leads);
  }

  private HttpResponse<String> configure() throws Exception {
    String note = spare.remove();
    String paragraph = ann.paragraph(1, note, "%sample.conf\nsize 5");
    return ann.call(1, "POST", "/notebook/run/" + note + "/" + paragraph, null);
  }

  /**
   * The upgraded server 1 and the older server 3 each own a note and start a process. A login at
   * server 1 uses them through all servers, as behind a load balancer with round robin.
   */
  private void assertServersWorkTogether(RealCluster cluster) throws Exception {
    String cookie = "JSESSIONID=" + cluster.asSoonAsPossible(1, "ann", "spring").sessionId(1);
    RestClient roaming = new RestClient(cluster.port, Map.of(1, cookie, 2, cookie, 3, cookie));
    String ticket =
        roaming.get(1, "/security/ticket").getAsJsonObject().get("ticket").getAsString();
    for (int owner : List.of(1, SERVERS)) {
      String note = owner == 1 ? spare.remove() : ann.note(owner, "together-" + UUID.randomUUID());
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

  private RealCluster up(String commit, String... settings) throws Exception {
    RealCluster cluster = RealCluster.up(dir(), SERVERS, options(commit, settings));
    boolean filled = false;
    try {
      logIn(cluster);
      awaitServers();
      fill();
      filled = true;
      return cluster;
    } finally {
      if (!filled) {
        cluster.close();
      }
    }
  }

  private void startUpgraded(RealCluster cluster, int server) throws Exception {
    // Without a jar of its own, a server gets that of this build.
    Files.delete(dir().resolve("module/" + server + "/zeppelin-cluster.jar"));
    cluster.script("start", String.valueOf(server));
    assertTrue(cluster.log(server).contains(FRAME + " has no effect any more"));
  }

  private void assertKept(Map<String, Object> before, JsonArray revisions) throws Exception {
    for (int server = 1; server <= SERVERS; server++) {
      assertEquals("server " + server, before, state(server));
      assertEquals("server " + server, revisions, revisions(server));
    }
  }

  private void awaitScheduledRun() throws Exception {
    String run = lastScheduledRun();
    ann.await("a scheduled run", this::lastScheduledRun, last -> !last.equals(run));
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

  static String releasedJar(String commit) throws Exception {
    Path script = Path.of(System.getProperty("cluster.script")).resolveSibling("released-jar.sh");
    Process build =
        new ProcessBuilder(script.toString(), commit)
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    String jar = new String(build.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertEquals("exit status of " + script, 0, build.waitFor());
    return jar.trim();
  }

  private String[] options(String commit, String... settings) throws Exception {
    Path shiro = folder.newFile("shiro.ini").toPath();
    Logins.writeShared(shiro);
    List<String> options = new ArrayList<>(List.of("--shiro", shiro.toString()));
    String jar = releasedJar(commit);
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

  private void logIn(RealCluster cluster) throws Exception {
    ann = cluster.asSoonAsPossible(SERVERS, "ann", "spring");
    bob = cluster.asSoonAsPossible(SERVERS, "bob", "autumn");
  }

  /** The first release has no readiness check, which {@link RealCluster#awaitOnline} needs. */
  private void awaitServers() throws Exception {
    for (int server = 1; server <= SERVERS; server++) {
      int asked = server;
      ann.await(
          "all servers online at server " + server,
          () -> ann.servers(asked),
          all ->
              all.stream().filter(s -> s.get("state").getAsString().equals("ONLINE")).count()
                  == SERVERS);
    }
  }

  private void fill() throws Exception {
    secret = ann.await("the first note", () -> ann.note(1, "team/secret"), id -> true);
    String paragraph = ann.paragraph(2, secret, "%md first");
    try (Browser browser = Browser.open(ann, 1, secret)) {
      ask(browser, "CHECKPOINT_NOTE", "LIST_REVISION_HISTORY", "commitMessage", "first");
    }
    ann.put(3, "/notebook/" + secret + "/paragraph/" + paragraph, Map.of("text", "%md second"));
    ann.put(
        1,
        "/notebook/" + secret + "/permissions",
        Map.of("owners", ANN, "writers", ANN, "runners", ANN, "readers", ANN));
    ann.put(1, "/credential", Map.of("entity", "db", "username", "ann", "password", "autumn"));
    ann.changeSetting(1, "md", setting -> RealCluster.setProperty(setting, "tuned", "yes"));
    scheduled = ann.note(1, "scheduled", "%sample echo due");
    ann.post(1, "/notebook/cron/" + scheduled, Map.of("cron", SCHEDULE, "releaseResource", false));
  }

  /** What {@link #fill} has stored, without the revisions, as the server shows it. */
  private Map<String, Object> state(int server) throws Exception {
    Map<String, Object> state = new TreeMap<>();
    String note = "/notebook/" + secret;
    state.put("texts", texts(ann.get(server, note)));
    state.put("permissions", ann.get(server, note + "/permissions"));
    assertEquals(403, bob.call(server, "GET", note, null).statusCode());
    state.put("credentials", ann.get(server, "/credential"));
    assertTrue(state.get("credentials").toString().contains("autumn"));
    state.put("setting", ann.setting(server, "md").getAsJsonObject("properties").get("tuned"));
    assertTrue(state.get("setting").toString().contains("yes"));
    state.put("schedule", ann.get(server, "/notebook/cron/" + scheduled));
    assertTrue(state.get("schedule").toString().contains(SCHEDULE));
    return state;
  }

  private JsonArray revisions(int server) throws Exception {
    try (Browser browser = Browser.open(ann, server, secret)) {
      JsonArray revisions =
          ask(browser, "LIST_REVISION_HISTORY", "LIST_REVISION_HISTORY", "noteId", secret)
              .getAsJsonArray("revisionList");
      String id = revisions.get(0).getAsJsonObject().get("id").getAsString();
      JsonElement old =
          ask(browser, "NOTE_REVISION", "NOTE_REVISION", "revisionId", id).get("note");
      assertEquals(List.of("%md first"), texts(old));
      return revisions;
    }
  }

  private JsonObject ask(Browser browser, String op, String answer, String key, String value)
      throws Exception {
    JsonObject request = new JsonObject();
    request.addProperty("noteId", secret);
    request.addProperty(key, value);
    browser.say(op, request);
    return ann.await(answer, () -> browser.heard(answer), all -> !all.isEmpty()).get(0);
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

  private String lastScheduledRun() throws IOException, InterruptedException {
    String paragraph = ann.paragraphIds(1, scheduled).get(0);
    return String.valueOf(ann.paragraphOf(1, scheduled, paragraph).get("dateFinished"));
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

// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertNotEquals;
import static org.junit.Assert.assertTrue;
import static org.junit.Assume.assumeFalse;
import static org.junit.Assume.assumeTrue;

import com.google.gson.JsonObject;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.BeforeClass;
import org.junit.ClassRule;
import org.junit.FixMethodOrder;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;
import org.junit.runner.RunWith;
import org.junit.runners.MethodSorters;
import org.junit.runners.Parameterized;

/**
 * Runs the same short suite on unpacked releases of Zeppelin, unmodified or built with {@code
 * -Pcluster}. Each runs on three machines as a package does: its home belongs to root, and its data
 * are in /var/lib. CONTRIBUTING.md has the command.
 *
 * <p>{@code SERVER_JAVA_HOME} names the JDK of the servers, {@code -Dcluster.interpreter.java} that
 * of the Python interpreter, and {@code -Dcluster.python} the program {@code python}. The machines
 * see only paths below {@code /usr}. Zeppelin 0.10.0 needs Python 3.7 or older, and 0.10.1 needs
 * 3.9 or older.
 */
@RunWith(Parameterized.class)
@FixMethodOrder(MethodSorters.NAME_ASCENDING)
public class ReleaseIT {

  @ClassRule public static final TemporaryFolder FOLDER = new TemporaryFolder();

  private static final int SERVERS = 3;
  private static final String RELEASES =
      System.getProperty("cluster.releases", System.getProperty("cluster.zeppelin", ""));
  private static final String PROCESS_JAVA =
      System.getProperty("cluster.interpreter.java", Launcher.JAVA);
  private static final String PYTHON = System.getProperty("cluster.python", "python");

  private static Path dir;
  private static RealCluster cluster;
  private static RealCluster ann;
  private static RealCluster bob;

  @Parameterized.Parameter public String release;

  @Parameterized.Parameters(name = "{0}")
  public static List<String> releases() {
    return List.of(RELEASES.split(","));
  }

  @BeforeClass
  public static void requireReleases() {
    assumeFalse("needs -Dcluster.releases=DIR,...", RELEASES.isEmpty());
    assumeTrue("machines need root", RealCluster.hasMachines());
  }

  @Parameterized.BeforeParam
  public static void up(String release) throws Exception {
    dir = FOLDER.newFolder().toPath();
    Path shiro = FOLDER.newFile().toPath();
    Logins.write(shiro);
    useUrlsOfTheExample(shiro);
    cluster =
        Launcher.with(Unusual.NO_WARMING, Unusual.FIXED_OWNERS, Unusual.LONG_ELECTIONS)
            .up(
                dir,
                SERVERS,
                "--machines",
                "--zeppelin",
                release,
                "--shiro",
                shiro.toString(),
                "--set",
                "zeppelin.notebook.cron.enable=true");
    ann = cluster.as(SERVERS, "ann", "spring");
    bob = cluster.as(SERVERS, "bob", "autumn");
    ann.changeSetting(
        1,
        "python",
        setting -> {
          RealCluster.setProperty(setting, "JAVA_HOME", PROCESS_JAVA);
          RealCluster.setProperty(setting, "zeppelin.python", PYTHON);
          RealCluster.setProperty(setting, "zeppelin.python.useIPython", "false");
        });
  }

  private static void useUrlsOfTheExample(Path shiro) throws IOException {
    String own = Files.readString(shiro);
    String example = Files.readString(Balancer.conf("shiro-ldap.ini"));
    String urls = "\n[urls]\n";
    Files.writeString(
        shiro, own.substring(0, own.indexOf(urls)) + example.substring(example.indexOf(urls)));
  }

  @Parameterized.AfterParam
  public static void down() throws IOException {
    if (cluster != null) {
      cluster.close();
      cluster = null;
    }
  }

  @Test
  public void aCommandLineFindsTheInstallationInOrder() throws Exception {
    boolean builtIn = isBuiltIn();
    String command =
        (builtIn ? "/opt/zeppelin" : "/opt/zeppelin-cluster") + "/bin/zeppelin-cluster";
    String said =
        cluster.script(
            "run",
            "1",
            String.format(
                "export ZEPPELIN_CONF_DIR=/var/lib/zeppelin/conf JAVA_TOOL_OPTIONS='%2$s';"
                    + " %1$s verify -q /opt/zeppelin && %1$s doctor /opt/zeppelin",
                command, RealCluster.FAST_START));
    assertTrue(said, said.contains("has all members") && said.contains("No problem found"));
    assertFalse(said, said.contains("can attach"));
    String arguments = Files.readString(Path.of("/proc/" + cluster.pid(1) + "/cmdline"));
    assertEquals(arguments, !builtIn, arguments.contains("-javaagent"));
    for (String file : List.of("conf/shiro-ldap.ini", "zeppelin-cluster/bin/make-certs.sh")) {
      assertEquals(file, builtIn, Files.exists(Path.of(release, file)));
    }
  }

  @Test
  public void aStartPrintsNoWarningOfTheJvm() throws Exception {
    String printed = Files.readString(dir.resolve("n1/logs/console.log"));
    assertFalse(printed, printed.contains("sun.misc.Unsafe") || printed.contains("native-access"));
  }

  @Test
  public void aToolOfTheSameUserCannotAttachToTheServer() throws Exception {
    String said =
        cluster.script(
            "run",
            "1",
            "jcmd -J-Dsun.tools.attach.attachTimeout=3000 $(cat run/*.pid) VM.version 2>&1 || true");
    assertTrue(said, said.contains("AttachNotSupportedException"));
  }

  /** After 0.12.1, the export button of each user's page reads the route "client". */
  @Test
  public void configurationOfPagesNeedsNoAdministrator() throws Exception {
    assertEquals(ann.raw(1, "/configurations/client"), bob.raw(1, "/configurations/client"));
    assertEquals(200, ann.call(1, "GET", "/configurations/all", null).statusCode());
    assertNotEquals(200, bob.call(1, "GET", "/configurations/all", null).statusCode());
  }

  /** Zeppelin has a filter for content types since 0.12.1. */
  @Test
  public void contentTypesAreRefusedAsByZeppelin() throws Exception {
    boolean filtered = refusesPlainText("/notebook");
    assertEquals(filtered, refusesPlainText("/cluster/tokens"));
    assertEquals(!filtered, bob.raw(1, "/cluster/tokens").contains("plain-text"));
    assertEquals(filtered, refusesPlainText("/session"));
  }

  private static boolean refusesPlainText(String path) throws IOException, InterruptedException {
    String body = "{\"name\": \"plain-text\"}";
    String address = bob.url(1) + "/api" + path;
    return bob.caller(1).send("POST", address, "text/plain", body, 60).statusCode() == 415;
  }

  @Test
  public void notesAreUsedThroughAnyServer() throws Exception {
    String note = ann.note(1, "plans/first draft");
    String paragraph = ann.paragraph(2, note, "%python # pelican");
    try (Browser browser = Browser.open(ann, 3, note)) {
      browser.run(paragraph, "%python print('x' * 5) # pelican");
      browser.awaitStatus(paragraph, "FINISHED");
      browser.say("CHECKPOINT_NOTE", Map.of("noteId", note, "commitMessage", "first"));
      JsonObject history =
          ann.await("a revision", () -> browser.heard("LIST_REVISION_HISTORY"), l -> !l.isEmpty())
              .get(0);
      String revision =
          RealCluster.objects(history.get("revisionList")).get(0).get("id").getAsString();
      browser.say("NOTE_REVISION", Map.of("noteId", note, "revisionId", revision));
      awaitText(() -> browser.heard("NOTE_REVISION"), "pelican");
    }
    ann.put(2, "/notebook/" + note + "/rename", Map.of("name", "/done/report"));
    for (int server = 1; server <= SERVERS; server++) {
      int asked = server;
      assertTrue(ann.paragraphOf(asked, note, paragraph).toString().contains("xxxxx"));
      awaitText(() -> ann.get(asked, "/notebook"), "/done/report");
      awaitText(() -> ann.get(asked, "/notebook/search?q=pelican"), note);
    }
    ann.delete(3, "/notebook/" + note);
    ann.await("the removal", () -> ann.raw(1, "/notebook"), notes -> !notes.contains(note));
  }

  @Test
  public void loginsAndRightsHoldOnAllServers() throws Exception {
    Person eve = Person.login(cluster, cluster.url(1), "eve", "winter");
    String note = ann.note(1, "private", "%md walrus");
    List<String> her = List.of("ann");
    ann.permit(2, note, her);
    for (int server = 1; server <= SERVERS; server++) {
      int asked = server;
      assertEquals(200, eve.status(cluster.url(server)));
      assertEquals(403, bob.call(server, "GET", "/notebook/" + note, null).statusCode());
      awaitText(() -> ann.get(asked, "/notebook/search?q=walrus"), note);
      assertFalse(bob.get(server, "/notebook/search?q=walrus").toString().contains(note));
    }
  }

  /** After 0.12.1, Zeppelin checks the rights before it takes the best 20 hits. */
  @Test
  public void privateHitsHideOthersOnlyAsInZeppelin() throws Exception {
    String secret = ann.note(1, "many hits");
    ann.permit(1, secret, List.of("ann"));
    for (int i = 0; i < 25; i++) {
      ann.paragraph(1, secret, "%md narwhal narwhal narwhal");
    }
    String open = ann.note(1, "one hit", "%md a narwhal among many other words of a longer text");
    boolean filters = classOfRelease("search/SearchService").contains("function/Predicate");
    for (int server = 1; server <= SERVERS; server++) {
      int asked = server;
      awaitText(() -> ann.get(asked, "/notebook/search?q=narwhal"), secret);
      String hits = bob.raw(server, "/notebook/search?q=narwhal");
      assertFalse(hits, hits.contains(secret));
      assertTrue(hits, !filters || hits.contains(open));
    }
  }

  /** Up to 0.12.1, Zeppelin clones the open note. Later, it clones the one in the message. */
  @Test
  public void theCloneOfAPrivateNoteIsCurrentAndPrivate() throws Exception {
    String open = ann.note(1, "open", "%md first");
    String named = ann.note(2, "named", "%md second");
    String paragraph = ann.paragraph(2, named, "%md outdated");
    for (String note : List.of(open, named)) {
      ann.permit(1, note, List.of("ann"));
    }
    boolean later = !classOfRelease("rest/AssistantConversationRestApi").isEmpty();
    try (Browser page = Browser.open(ann, 3, open);
        Browser author = Browser.open(ann, 2, named)) {
      author.ask("PARAGRAPH_REMOVE", Map.of("id", paragraph), "PARAGRAPH_REMOVED");
      JsonObject clone =
          page.ask("CLONE_NOTE", Map.of("id", named, "name", "/the clone"), "NEW_NOTE")
              .getAsJsonObject("note");
      String path = "/notebook/" + clone.get("id").getAsString();
      String text = ann.raw(1, path);
      assertTrue(text, text.contains(later ? "%md second" : "%md first"));
      assertFalse(text, text.contains("outdated"));
      assertEquals(403, bob.call(2, "GET", path, null).statusCode());
    }
  }

  /** A release without the assistant has none of these routes. */
  @Test
  public void routesThatKnowOnlyOneServerAreRefused() throws Exception {
    boolean exist = !classOfRelease("rest/AssistantConversationRestApi").isEmpty();
    String note = ann.note(1, "assisted");
    for (String route : List.of("/interpreter/status", "/notes/" + note + "/conversations")) {
      String answer = ann.raw(2, route);
      assertEquals(answer, exist, answer.startsWith("403") && answer.contains("cluster"));
    }
    if (exist) {
      try (Browser page = Browser.open(ann, 2, note)) {
        page.say("ASSISTANT_SEND_MESSAGE", Map.of("noteId", note, "content", "hello"));
        page.awaitHeard("ERROR_INFO", "not supported in a cluster");
      }
    }
  }

  /** Returns the bytes of a class in the server's jar as text; empty if the jar lacks it. */
  private String classOfRelease(String name) throws IOException {
    try (var jars = Files.newDirectoryStream(Path.of(release, "lib"), "zeppelin-server-*.jar");
        var jar = FileSystems.newFileSystem(jars.iterator().next())) {
      Path file = jar.getPath("org/apache/zeppelin/" + name + ".class");
      return Files.exists(file) ? Files.readString(file, StandardCharsets.ISO_8859_1) : "";
    }
  }

  @Test
  public void pagesHaveTheScriptAndTheConsole() throws Exception {
    String index = cluster.page(2, "/");
    assertTrue(index, index.contains("<script>/*zeppelin-cluster*/"));
    assertEquals(200, ann.call(2, "GET", "/cluster/console/", null).statusCode());
    awaitText(() -> ann.get(2, "/cluster/status").getAsJsonObject().get("health"), "All is well");
  }

  @Test
  public void repositoriesOfDependenciesAreShared() throws Exception {
    Map<String, Object> repository = Map.of("id", "ours", "url", "file:///ours", "snapshot", false);
    ann.post(1, "/interpreter/repository", repository);
    awaitText(() -> ann.get(3, "/interpreter/repository"), "file:///ours");
  }

  @Test
  public void schedulesRun() throws Exception {
    Path ran = dir.resolve("shared/ran");
    String note = ann.note(1, "scheduled", "%python open('" + ran + "', 'w').close()");
    Map<String, Object> schedule = Map.of("cron", "0/2 * * * * ?", "releaseResource", false);
    ann.post(2, "/notebook/cron/" + note, schedule);
    ann.await("a scheduled run", () -> Files.exists(ran), exists -> exists);
    ann.delete(3, "/notebook/cron/" + note);
  }

  @Test
  public void deadPythonIsReplaced() throws Exception {
    String note = ann.note(1, "exit");
    String paragraph = ann.paragraph(1, note, "%python import os\nos._exit(3)");
    ann.start(1, note, paragraph);
    awaitText(() -> ann.paragraphOf(1, note, paragraph), "has ended with exit status 3");
    assertEquals("2", ann.run(2, "%python print(1 + 1)").success());
  }

  @Test
  public void killOfAServerIsSurvivedByPython() throws Exception {
    String java =
        "%python x = 41\nz.put('kept', 'value')\n"
            + "import os\nprint(os.readlink('/proc/%d/exe' % os.getppid()))";
    String program = ann.run(1, java).success();
    assertTrue(program, Path.of(program).startsWith(Path.of(PROCESS_JAVA).toRealPath()));
    String list = "%python print(os.popen('ls -l /proc/%d/fd' % os.getppid()).read())";
    String open = ann.run(1, list).success();
    assertTrue(open, open.contains("/lib/zeppelin-cluster.process"));
    assertFalse(open, open.matches("(?s).*/zeppelin-cluster-[^/\\s]*\\.jar.*"));
    int manager = ann.numberOf(1, ann.process(1, "python").get("server").getAsString());
    int other = manager % SERVERS + 1;
    assertEquals("42", ann.run(other, "%python print(x + 1)").success());

    Path began = dir.resolve("shared/began");
    Path gate = dir.resolve("shared/gate");
    String note = ann.note(manager, "long");
    String code =
        "%%python import time\nx += 1\nopen('%s', 'w').close()\n"
            + "while not os.path.exists('%s'): time.sleep(0.1)\nprint('end', x)";
    String paragraph = ann.paragraph(manager, note, String.format(code, began, gate));
    ann.start(manager, note, paragraph);
    ann.await("the start", () -> Files.exists(began), exists -> exists);
    if (!isBuiltIn()) {
      installNextVersion(manager);
    }
    cluster.script("kill", String.valueOf(manager));
    ann.await(
        "the takeover",
        () -> ann.process(other, "python").get("server").getAsString(),
        server -> !server.equals(cluster.id(manager)));
    Files.createFile(gate);
    awaitText(() -> ann.paragraphOf(other, note, paragraph).get("status"), "FINISHED");
    assertTrue(ann.paragraphOf(other, note, paragraph).toString().contains("end 42"));
    assertEquals("42 value", ann.run(other, "%python print(x, z.get('kept'))").success());

    cluster.script("start", String.valueOf(manager));
    ann.awaitOnline(SERVERS);
    assertTrue(ann.paragraphOf(manager, note, paragraph).toString().contains("end 42"));
  }

  private boolean isBuiltIn() {
    return Files.exists(Path.of(release, "bin/zeppelin-cluster"));
  }

  /** This replaces the jars under the running server and its process. */
  private static void installNextVersion(int server) throws IOException, InterruptedException {
    String install =
        "cd /opt/zeppelin-cluster; cp lib/*.jar /tmp/zeppelin-cluster-99.jar;"
            + " cp lib/*.process /tmp; bin/install.sh --no-verify --jar /tmp/zeppelin-cluster-99.jar /opt/zeppelin";
    String machine = dir + "/machines/" + server;
    cluster.execute(
        List.of(RealCluster.machineScript(), "run-as-root", machine, "bash", "-ec", install));
  }

  private static void awaitText(ZeppelinClient.Question<Object> question, String text)
      throws IOException, InterruptedException {
    ann.await(text, question, answer -> String.valueOf(answer).contains(text));
  }
}

// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.After;
import org.junit.Before;
import org.junit.ClassRule;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/** The backup of a cluster in use is restored on another one, which has the same settings. */
public class RestoredClusterCases {

  @ClassRule public static final MirrorServers SHARED = MirrorServers.TWO;

  private static final String TAKEN = "Another cluster owns the Git mirror";
  private static final String CURRENT = "The Git mirror was up to date";
  private static final String REHEARSAL = "the rehearsal of a restore";

  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  private final List<String> posts = new CopyOnWriteArrayList<>();
  private HttpServer receiver;
  private Path dir;
  private Path login;
  private RealCluster production;
  private String scheduled;

  @Before
  public void up() throws Exception {
    receiver = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    receiver.createContext(
        "/",
        exchange -> {
          posts.add(new String(exchange.getRequestBody().readAllBytes(), UTF_8));
          exchange.sendResponseHeaders(204, -1);
          exchange.close();
        });
    receiver.start();
    dir = folder.newFolder().toPath();
    login = Secrets.write(folder.newFile().toPath(), "ann:spring");
    production = SHARED.cluster().as(2, "ann", "spring");
  }

  @After
  public void down() {
    receiver.stop(0);
  }

  @Test
  public void itActsOutsideOnlyAsFarAsAnAdministratorAllows() throws Exception {
    scheduled = production.note(1, "reports/often");
    production.post(1, "/notebook/cron/" + scheduled, Map.of("cron", "* * * * * ?"));
    String manual = production.note(1, "reports/manual");
    Path backup = ClosedFolder.at(folder.getRoot().toPath().resolve("backup"));
    manage(production, 0, "backup", backup.toString());
    String newer = production.note(1, "newer");
    awaitInMirror(newer);

    List<String> settings = settings();
    List<String> offline = new ArrayList<>(settings);
    offline.add("zeppelin.cluster.addr=127.0.0.1:6000");
    CommandLine.configure(dir, "n1/notebook", offline);
    assertRestoreLists(backup);

    try (RealCluster restored = start(settings)) {
      RealCluster test = restored.as(1, "ann", "spring");
      rehearse(test, manual);

      String own = test.note(1, "only-in-the-test");
      test.await(
          "a round of the mirror",
          () -> test.findings(1),
          health -> health.contains(TAKEN) || health.contains(CURRENT));
      assertEquals("Removed from the mirror", "", removals(newer));
      String status = manage(test, 1, "status");
      assertHas(status, TAKEN, "'zeppelin-cluster take-over mirror'", "The owner is ");
      awaitInMirror(production.note(1, "newest"));
      assertEquals("", git("log", "--format=%s", "--", "*" + own + ".zpln"));
      assertFalse(production.findings(2), production.findings(2).contains(TAKEN));

      manage(test, 0, "take-over", "mirror");
      awaitInMirror(own);
      test.awaitHealth(1, CURRENT);
      production.awaitHealth(1, TAKEN);
      production.awaitHealth(2, TAKEN);
      assertFalse(files().contains(newer));

      manage(production, 0, "take-over", "mirror");
      awaitInMirror(newer);
      test.awaitHealth(1, TAKEN);
      awaitInMirror(production.note(1, "back"));
      assertEquals("Removals of the newer note", 1, removals(newer).lines().count());
      // Without a commit, fsck reports one as missing that is pushed while it runs.
      git("fsck", "--strict", git("rev-parse", "HEAD"));
    }
  }

  private void assertRestoreLists(Path backup) throws Exception {
    String[] all = {"1 schedule", "/reports/often", "webhook", "Git mirror"};
    String earnest = CommandLine.at(dir, 1, 0, "restore", backup.toString());
    assertHas(earnest, all);
    assertHas(earnest, "will act outside", "--rehearsal");
    String paused = CommandLine.at(dir, 1, 0, "restore", backup.toString(), "--rehearsal");
    assertHas(paused, all);
    assertHas(paused, "are paused", "end-rehearsal");
  }

  private void rehearse(RealCluster test, String manual) throws Exception {
    assertHas(manage(test, 0, "status"), REHEARSAL, "end-rehearsal");
    assertHas(manage(test, 5, "take-over", "mirror"), "end-rehearsal");
    String restoredRuns = runs(test, scheduled);
    test.post(1, "/cluster/runs/" + manual, null);
    test.awaitText("the run by hand", () -> runs(test, manual), "succeeded");
    for (int firing = 0; firing < 3; firing++) {
      String before = runs(production, scheduled);
      production.await("a firing", () -> runs(production, scheduled), now -> !now.equals(before));
    }
    assertEquals(restoredRuns, runs(test, scheduled));
    production.delete(1, "/notebook/cron/" + scheduled);

    manage(test, 0, "end-rehearsal");
    test.awaitText("the report of a scheduled run", () -> posts, scheduled);
    assertFalse(posts.toString(), posts.toString().contains(manual));
    assertFalse(test.findings(1), test.findings(1).contains(REHEARSAL));
    test.delete(1, "/notebook/cron/" + scheduled);
  }

  private static String runs(RealCluster cluster, String noteId)
      throws IOException, InterruptedException {
    return cluster.get(1, "/cluster/runs/" + noteId).getAsJsonObject().get("history").toString();
  }

  private List<String> settings() throws IOException {
    String url = "http://127.0.0.1:" + receiver.getAddress().getPort() + "/runs";
    List<String> settings = new ArrayList<>();
    SHARED.host().settings().stream()
        .filter(setting -> !setting.startsWith("2:"))
        .forEach(setting -> settings.add(setting.replaceFirst("^1:", "")));
    settings.addAll(
        List.of(
            "zeppelin.cluster.notes.storage=auto",
            "zeppelin.cluster.mirror.interval.ms=500",
            "zeppelin.notebook.cron.enable=true",
            "zeppelin.cluster.runs.webhook.outcomes=succeeded",
            "zeppelin.cluster.runs.webhook.url.file="
                + Secrets.write(folder.newFolder().toPath().resolve("url"), url)));
    return settings;
  }

  private RealCluster start(List<String> settings) throws Exception {
    Path shiro = folder.newFile().toPath();
    Logins.write(shiro);
    List<String> options = new ArrayList<>(List.of("--shiro", shiro.toString()));
    settings.forEach(setting -> options.addAll(List.of("--set", setting)));
    String java = RealCluster.FAST_START + " " + SHARED.host().trust();
    return Launcher.USUAL.up(
        dir, 1, Map.of("ZEPPELIN_JAVA_OPTS", java), options.toArray(new String[0]));
  }

  private String manage(RealCluster cluster, int status, String... command) throws Exception {
    List<String> arguments = new ArrayList<>(List.of(command));
    arguments.addAll(List.of("--login", login.toString(), "--url", cluster.url(1)));
    return CommandLine.at(dir, 1, status, arguments.toArray(new String[0]));
  }

  private String git(String... arguments) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of("git", "-C", SHARED.remote().toString()));
    command.addAll(List.of(arguments));
    return production.execute(command).strip();
  }

  private String files() throws IOException, InterruptedException {
    return git("ls-tree", "-r", "--name-only", "HEAD");
  }

  private String removals(String noteId) throws IOException, InterruptedException {
    return git("log", "--diff-filter=D", "--format=%h %s", "--", "*" + noteId + ".zpln");
  }

  private void awaitInMirror(String noteId) throws IOException, InterruptedException {
    production.awaitText(noteId + " in the mirror", this::files, noteId);
  }

  private static void assertHas(String text, String... parts) {
    for (String part : parts) {
      assertTrue(part + " is not in " + text, text.contains(part));
    }
  }
}

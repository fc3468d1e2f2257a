// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertNotEquals;
import static org.junit.Assert.assertTrue;

import com.google.gson.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.chaos.Shell;
import org.junit.AfterClass;
import org.junit.BeforeClass;
import org.junit.FixMethodOrder;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;
import org.junit.rules.TestWatcher;
import org.junit.runner.Description;
import org.junit.runners.MethodSorters;

/**
 * Runs the commands of docs/containers.md with a real Docker. Cases share a cluster where they can.
 * In the order of their names, they need the fewest starts.
 */
@FixMethodOrder(MethodSorters.NAME_ASCENDING)
public class DockerIT {

  private static final String START = "Three servers with Compose";
  private static final String BACKUP = "Backup and restore with Compose";
  private static final String CLI = "/opt/zeppelin-cluster/bin/zeppelin-cluster";
  private static final int SERVERS = 3;

  private static Rig rig;
  private static ManualPage page;
  private static RealCluster cluster;

  /** True while the cluster of {@link #start} runs. */
  private static boolean running;

  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  @Rule
  public final TestWatcher afterFailure =
      new TestWatcher() {
        @Override
        protected void failed(Throwable failure, Description test) {
          try {
            Path log = Path.of(System.getProperty("cluster.logs"), test.getMethodName() + ".log");
            Files.createDirectories(log.getParent());
            Files.writeString(log, type("docker compose ps -a; docker compose logs").output);
            remove();
          } catch (IOException | InterruptedException e) {
            failure.addSuppressed(e);
          }
        }
      };

  @BeforeClass
  public static void startDocker() throws Exception {
    page = ManualPage.read("docs/containers.md");
    rig = Rig.docker();
    cluster = rig.published(8081, SERVERS);
  }

  @AfterClass
  public static void stopDocker() throws Exception {
    if (rig != null) {
      rig.close();
    }
  }

  @Test
  public void aBackupAfterARemovalIsRestoredAndHoldsNoWork() throws Exception {
    // Earlier runs would have given the backup homes.
    remove();
    start();
    String kept = cluster.note(1, "kept", "%md first");
    String removed = cluster.note(2, "removed", "%md second");
    backUp();
    cluster.delete(3, "/notebook/" + removed);
    Map<String, String> notes = cluster.notePaths(3);
    String backup = backUp();
    cluster.paragraph(1, kept, "%md later");

    restore(backup).success();
    awaitAll(cluster);
    for (int server = 1; server <= SERVERS; server++) {
      assertEquals(notes, cluster.notePaths(server));
      assertEquals(1, cluster.paragraphIds(server, kept).size());
    }
    assertFalse(cluster.findings(1), cluster.findings(1).contains("is held on"));

    cluster.delete(2, "/notebook/" + kept);
    type("backup=" + backup + "\n" + page.blocks(BACKUP).get(2).replace("/team/Plan", "/kept"))
        .success();
    assertEquals(notes, cluster.notePaths(1));
  }

  @Test
  public void aCrashedServerRestarts() throws Exception {
    start();
    String note = cluster.note(1, "crash", "%sample echo again");
    String paragraph = cluster.paragraphIds(1, note).get(0);
    cluster.run(1, note, paragraph).success();
    int crashed = cluster.manager(1, "sample");
    String restarts = "docker inspect -f {{.RestartCount}} $(docker compose ps -aq zeppelin%d)";
    // The end of the container can end this command, too.
    type("docker compose exec zeppelin" + crashed + " sh -c 'kill -KILL $(pgrep -o -P 1)'");
    cluster.awaitText("a restart", () -> type(String.format(restarts, crashed)).success(), "1");
    awaitAll(cluster);
    assertEquals("again", cluster.run(crashed, note, paragraph).success());
  }

  @Test
  public void aKilledContainerDoesNotBlockTheUsersOfItsInterpreters() throws Exception {
    start();
    // Otherwise a REST call waits for the home.
    cluster.changeProperty(1, "sample", "zeppelin.cluster.placement.policy", "least-loaded");
    cluster.run(1, "%sample pid").success();
    int killed = cluster.manager(1, "sample");
    int other = killed % SERVERS + 1;
    type("docker compose kill zeppelin" + killed).success();
    String note = cluster.await("a note", () -> cluster.note(other, name()), id -> true);
    String paragraph = cluster.paragraph(other, note, "%sample echo elsewhere");
    cluster.start(other, note, paragraph);
    // This waits for half of the usual grace time.
    cluster.awaitStatus(other, note, paragraph, "FINISHED");
    type("docker compose start").success();
    awaitAll(cluster);
  }

  @Test
  public void aLostVolumeIsFilledByTheOtherServers() throws Exception {
    start();
    String text = UUID.randomUUID().toString();
    String note = cluster.note(2, name(), "%md " + text);
    type("docker compose rm -sf zeppelin2 && docker volume rm zeppelin-cluster_cluster2").success();
    type(page.blocks("A lost server").get(0)).success();
    awaitAll(cluster);
    cluster.awaitBody(2, "/notebook/" + note, text);
    String search = "docker compose exec zeppelin2 grep -rl " + text + " cluster";
    cluster.await("the note on the new volume", () -> type(search), found -> found.status == 0);
    cluster.awaitHealth(2, "All is well");
  }

  @Test
  public void aRefusedBackupLeavesAllServersTheirData() throws Exception {
    start();
    String backup = backUp();
    String note = cluster.note(1, name(), "%md after the backup");
    type("echo damaged >>" + backup + "/conf/interpreter.json").success();
    Rig.Result refused = restore(backup);
    assertNotEquals(refused.toString(), 0, refused.status);
    assertTrue(refused.output, refused.output.contains("Nothing was changed"));
    assertFalse(refused.output, refused.output.contains("Former data moved"));
    type("docker compose up --detach").success();
    awaitAll(cluster);
    cluster.awaitBody(3, "/notebook/" + note, "after the backup");
  }

  @Test
  public void eachServerHasTheWebInterfaceAndAllShareAProcess() throws Exception {
    assertEquals(
        page.blocks(START).get(0), ManualPage.read("README.md").blocks("With Docker").get(0));
    start();
    String value = name();
    cluster.run(1, "%sample set x " + value).success();
    String note = cluster.note(1, name(), "%sample get x");
    for (int server = 1; server <= SERVERS; server++) {
      String start = cluster.page(server, "/");
      List<MatchResult> files =
          Pattern.compile("(?:src|href)=\"/?([\\w./-]+\\.(?:js|css))\"")
              .matcher(start)
              .results()
              .collect(Collectors.toList());
      assertFalse(start, files.isEmpty());
      for (MatchResult file : files) {
        assertFalse(file.group(), cluster.page(server, "/" + file.group(1)).isEmpty());
      }
      Browser.open(cluster, server, note).close();
      assertEquals(value, cluster.runIn(server, note, "%sample get x").success());
    }
  }

  /** One case, because it needs two starts of its own. */
  @Test
  public void loginsAndNotesSurviveTheUpgradeAndParagraphsAreConfined() throws Exception {
    remove();
    Path old = unpackLastRelease();
    Path shiro = folder.getRoot().toPath().resolve("shiro.ini");
    Logins.writeWithStore(shiro);
    rig.copy(shiro, old + "/shiro.ini");
    rig.write(old + "/compose.override.yaml", page.blocks("Logins", "yaml").get(0));
    String inOld = "cd " + old + "\n";
    type(inOld + "(umask 077 && openssl rand -base64 32 >secret) && docker compose build")
        .success();
    type(inOld + "{ " + page.blocks("Logins").get(0) + "} <<<ann:spring").success();
    Released.awaitReady(cluster, Released.LAST, SERVERS, true);
    RealCluster ann = cluster.as(SERVERS, "ann", "spring");
    String treasure = UUID.randomUUID().toString();
    String note = ann.note(1, "private", "%md " + treasure);
    ann.permit(1, note, List.of("ann"));

    // The settings of a site: the audit log, the folders of paragraphs, and limits.
    type("sed -i.original -e 's/# JAVA_OPTS/JAVA_OPTS/'"
            + " -e '/ZEPPELIN_CLUSTER_ADDR/a\\    ZEPPELIN_CLUSTER_INTERPRETER_HOME: none'"
            + " -e '/ZEPPELIN_CLUSTER_ADDR/a\\    ZEPPELIN_CLUSTER_INTERPRETER_FOLDERS: none'"
            + " -e 's/^  stop_grace_period.*/&\\n  cpus: 1.5\\n  mem_limit: 4g/' compose.yaml")
        .success();
    // By accident, without the logins.
    type("cp -p " + old + "/secret . && docker compose up --build --detach").success();
    for (int server = 1; server <= SERVERS; server++) {
      cluster.awaitReadiness(server, 500, "the cluster requires a login");
      assertEquals(503, cluster.call(server, "GET", "/notebook/" + note, null).statusCode());
    }
    String format = "Raise the format of the metadata";
    ann.awaitText("the new format", () -> type("docker compose logs").success(), format);
    type("old=" + old + "\n" + page.blocks("Upgrade").get(0)).success();
    awaitAll(ann);
    RealCluster bob = cluster.as(SERVERS, "bob", "autumn");
    for (int server = 1; server <= SERVERS; server++) {
      ann.awaitBody(server, "/notebook/" + note, treasure);
      assertEquals(403, bob.call(server, "GET", "/notebook/" + note, null).statusCode());
    }
    String url = cluster.url(2) + "/api/notebook/" + note;
    assertTrue("a login is valid on all servers", ann.caller(1).get(url, 60).body().contains(note));

    assertConfined(ann, bob, treasure);
    assertTrue(type("grep -rl " + treasure + " " + backUp()).success().contains(note));
    type("docker compose exec zeppelin1 sh -c 'grep bob logs/*audit*'").success();
    JsonObject load = ann.server(1, 1);
    assertEquals(4L << 30, load.get("memoryCapacity").getAsLong());
    // The JVM rounds it up to two cores.
    assertEquals(1_500, load.get("cpuCapacity").getAsLong());
    remove();
  }

  private static void assertConfined(RealCluster ann, RealCluster bob, String treasure)
      throws Exception {
    String secret = type("cat secret").success().strip();
    String read =
        "id -u; cat /run/secrets/* /opt/zeppelin/conf/shiro.ini"
            + " /var/lib/zeppelin-secrets/login; grep -raho "
            + treasure
            + " /opt/zeppelin/cluster; true";
    String said = bob.run(2, "%sample sh " + read).success();
    assertTrue(said, said.contains("1000"));
    String server = "zeppelin" + ann.manager(1, "sample");
    String unconfined = type("docker compose exec " + server + " sh -c '" + read + "'").success();
    for (String hidden : List.of(secret, "ann = spring", "ann:spring", treasure)) {
      assertTrue(hidden, unconfined.contains(hidden));
      assertFalse(said, said.contains(hidden));
    }
  }

  @Test
  public void theImageOfAPrivateArchiveHasTheCommandLineAndSsh() throws Exception {
    rig.unpack("private", "077");
    rig.sh("cd ../private/conf/docker; touch secret; docker compose build zeppelin1");
    String run = "docker run --rm zeppelin-cluster-zeppelin1 ";
    assertTrue(rig.sh(run + CLI + " --help").contains("restore"));
    // ssh fails for a user without a name.
    assertTrue(rig.sh(run + "ssh -G git").contains("user zeppelin"));
    remove();
  }

  @Test
  public void theSecretOfAnotherUserIsRefusedWithTheReason() throws Exception {
    remove();
    rig.shAsRoot("cd conf/docker; umask 077; openssl rand -base64 32 >secret; chown 1001 secret");
    Rig.Result start = type("docker compose run --build --rm zeppelin1");
    assertEquals(start.toString(), 78, start.status);
    assertTrue(start.output, start.output.contains("may not read /run/secrets/zeppelin-cluster"));
    remove();
  }

  private static void start() throws Exception {
    if (!running) {
      StartedClusters.CLUSTERS.incrementAndGet();
      StartedClusters.SERVERS.addAndGet(SERVERS);
      rig.attempt(page.blocks(START).get(0)).success();
      awaitAll(cluster);
      running = true;
    }
  }

  private static void awaitAll(RealCluster administrator) throws Exception {
    administrator.awaitOnline(SERVERS);
    Released.awaitImport(administrator);
  }

  /** Removes the cluster with its volumes, and what a case has changed in the folder. */
  private static void remove() throws IOException, InterruptedException {
    running = false;
    type("docker compose kill; docker compose down --volumes").success();
    type("rm -f secret shiro.ini login compose.override.yaml; mv compose.yaml{.original,}");
  }

  /** Returns the folder of the new backup. */
  private static String backUp() throws Exception {
    List<String> lines =
        type(page.blocks(BACKUP).get(0).strip() + " && echo && echo \"$backup\"")
            .success()
            .lines()
            .collect(Collectors.toList());
    return lines.get(lines.size() - 1);
  }

  private static Rig.Result restore(String backup) throws Exception {
    return type("backup=" + backup + "\n" + page.blocks(BACKUP).get(1));
  }

  /** Runs commands in the folder of the Compose file, with the variable that the page sets. */
  private static Rig.Result type(String commands) throws IOException, InterruptedException {
    return rig.attempt("cd conf/docker; cli=" + CLI + "\n" + commands);
  }

  /** Puts together what the image needs of that release's archive. Returns its conf/docker. */
  private Path unpackLastRelease() throws Exception {
    Path old = rig.archive().resolveSibling("old");
    Path files = folder.getRoot().toPath().resolve("old.tar");
    String repository = Released.ROOT.toString();
    Shell.run("git", "-C", repository, "archive", "-o" + files, Released.LAST, "conf", "dev");
    rig.copy(files, old + ".tar");
    rig.sh("cd ..; mkdir -p old/lib; tar -xf old.tar -C old; mv old/dev old/bin");
    rig.copy(Path.of(Released.jar(Released.LAST)), old + "/lib/zeppelin-cluster-last.jar");
    return old.resolve("conf/docker");
  }

  private static String name() {
    return "note-" + UUID.randomUUID();
  }
}

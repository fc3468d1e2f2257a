// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.apache.zeppelin.clustering.real.Texts.assertHas;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertNotEquals;
import static org.junit.Assert.assertTrue;
import static org.junit.Assume.assumeTrue;

import com.google.gson.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.zeppelin.clustering.chaos.Shell;
import org.apache.zeppelin.clustering.client.Caller;
import org.junit.AfterClass;
import org.junit.BeforeClass;
import org.junit.ClassRule;
import org.junit.FixMethodOrder;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;
import org.junit.rules.TestRule;
import org.junit.runners.MethodSorters;
import org.junit.runners.model.Statement;

/**
 * Types the procedures of the manual on the machines of a {@link Site}. After each, users log in,
 * and compare their notes, rights, credentials and schedules with what they have put in.
 *
 * <p>The cases pass one cluster on, in the order of their names. A case that runs alone, or after a
 * failure, gets a new one. {@code dev/drill.sh} runs this class.
 */
@FixMethodOrder(MethodSorters.NAME_ASCENDING)
public class DrillIT {

  @ClassRule public static final TemporaryFolder FOLDER = new TemporaryFolder();

  /** The module of the installation, which the upgrade replaces; empty for the last release. */
  private static final String FIRST = System.getProperty("drill.first", "");

  private static final String DRAIN = "operations.md#taking-a-server-out";
  private static final String STOP_ALL = "operations.md#stop-all-servers";
  private static final String SYSTEMD = "operations.md#with-systemd";
  private static final String ROLLING = "operations.md#rolling-restart";
  private static final String PATCH = "operations.md#patch-the-operating-system";
  private static final String ADD = "operations.md#add-a-server";
  private static final String REMOVE = "operations.md#remove-a-server";
  private static final String NOTICE = "operations.md#send-a-message-to-all-users";
  private static final String DAILY = "backup.md#backup-and-restore";
  private static final String BACKUP = "backup.md#make-a-backup";
  private static final String RESTORE_ONE = "backup.md#restore-one-note";
  private static final String RESTORE_ALL = "backup.md#restore-all-notes";
  private static final String TAKE_OVER = "copy.md#one-owner-of-a-mirror-or-copy";
  private static final String ROLLBACK = "disasters.md#roll-the-disks-back";
  private static final String RECOVER = "disasters.md#a-majority-has-lost-its-disks";
  private static final String PLAIN = "installation.md#back-to-a-plain-zeppelin";
  private static final String FIRST_START = "installation.md#first-start";
  private static final String BY_HAND = "installation.md#install-it-by-hand";
  private static final String UPGRADE = "upgrade.md#upgrade-the-module";
  private static final String LOCK_OUT = "operations.md#lock-a-user-out";
  private static final String END_LOGIN = "operations.md#when-a-login-ends";
  private static final String RENAME = "operations.md#rename-a-user";
  private static final String NEW_KEY = "security.md#replace-the-key-of-the-credentials";

  private static final int SERVERS = 3;
  private static final String KEY = "zeppelin.credentials.encryptKey=0123456789abcdef";
  private static final String CRON = "zeppelin.notebook.cron.enable=true";
  private static final String DAMAGED = "Cut_2DAMAGED1.zpln";
  private static final String MIRRORED = "The Git mirror was up to date";
  private static final String MEMBERS = "zeppelin.cluster.addr=host1:6000,host2:6000,host3:6000";

  /** All servers share one real machine, so there is no less busy one to wait for. */
  private static final List<String> SETTINGS =
      List.of(
          "zeppelin.cluster.secret.file=/var/lib/zeppelin-secrets/cluster-secret",
          "zeppelin.cluster.mirror.url=file:///mirror/notes.git",
          "zeppelin.cluster.mirror.interval.ms=2000",
          "zeppelin.cluster.warm=false",
          // As in first-cluster.md.
          "zeppelin.cluster.placement.policy=least-loaded",
          "zeppelin.cluster.placement.threshold.cpu=1",
          "zeppelin.cluster.placement.threshold.memory=1");

  /** Null if the next case needs new machines. */
  private static Site site;

  /** The choice of a site whose notes are older than the cluster. A new site needs none. */
  private static List<String> folders = List.of();

  private static Belongings team;
  private static String plan;

  /** The blocks that the running case has yet to type, by section. */
  private final Map<String, Deque<Manual.Block>> blocks = new HashMap<>();

  @Rule
  public final TestRule procedure =
      (test, description) ->
          new Statement() {
            @Override
            public void evaluate() throws Throwable {
              for (Executes each :
                  DrillIT.class
                      .getMethod(description.getMethodName())
                      .getAnnotationsByType(Executes.class)) {
                blocks.put(each.section(), blocksOf(each.section()));
              }
              boolean passed = false;
              try {
                test.evaluate();
                blocks.forEach((section, left) -> assertEquals(section, 0, left.size()));
                passed = true;
              } finally {
                if (!passed) {
                  removeMachines();
                }
              }
            }
          };

  @BeforeClass
  public static void requireMachines() throws Exception {
    assumeTrue("machines need root", RealCluster.hasMachines());
    assumeTrue(
        "needs sshd, systemd and cgroup v2",
        Files.exists(Path.of("/usr/sbin/sshd"))
            && Files.exists(Path.of("/lib/systemd/systemd"))
            && Shell.works("findmnt", "-t", "cgroup2"));
  }

  @AfterClass
  public static void removeMachines() throws IOException {
    Site used = site;
    site = null;
    if (used != null) {
      used.close();
    }
  }

  @Test
  @Executes(section = SYSTEMD)
  @Executes(section = FIRST_START)
  @Executes(section = UPGRADE)
  public void aPlainZeppelinBecomesAClusterAndIsUpgraded() throws Exception {
    addMachines();
    usePlainZeppelin();
    Path jar = Path.of(FIRST.isEmpty() ? Released.jar(Released.LAST) : FIRST);
    Files.copy(jar, site.shared("zeppelin-cluster-0.6.0.jar"));
    site.onEach(
        Site.SERVERS,
        host -> {
          site.run(
              host + "#",
              "cd /opt && cp -a zeppelin-cluster/ former && rm former/lib/*"
                  + " && cp /shared/*.jar former/lib && ln -sfn former zeppelin-cluster");
          install(host);
        });
    type(SYSTEMD);
    team.logIn(site.cluster, SERVERS);
    ann().awaitHealth(1, DAMAGED);
    site.run("host1$", "cd /opt/zeppelin/cluster/before-cluster && mv report.txt read.txt");
    type(FIRST_START);
    work("before");

    Manual.Block upgrade = blocks.get(UPGRADE).remove();
    folders =
        List.of(
            "zeppelin.cluster.interpreter.home=none", "zeppelin.cluster.interpreter.folders=none");
    String install = "install.sh --set " + String.join(" --set ", folders) + " /opt";
    for (String host : Site.SERVERS) {
      type(upgrade, text -> text.replace("host1", host).replace("install.sh /opt", install));
      if (!host.equals("host3")) {
        // Each release leads while the releases are mixed.
        ann().lead(host.equals("host1") ? SERVERS : 1);
        work("after " + host);
        assertLoginIsValidOnAllServers();
      }
    }
    ann().put(1, "/interpreter/setting/restart/sample", null);
    assertUsersCanWork();
  }

  @Test
  @Executes(section = NEW_KEY, blocks = 3)
  public void credentialsGetANewKey() throws Exception {
    useCluster();
    type(NEW_KEY);
    type(NEW_KEY);
    ann().awaitHealth(1, "bob");
    saveCookies();
    team.storeAgain("ann");
    assertHas(type(NEW_KEY), "bob");
    team.storeAgain("bob");
    assertUsersCanWork();
    site.run("admin$", "zeppelin-cluster backup /backup/new-key");
  }

  @Test
  @Executes(section = STOP_ALL)
  @Executes(section = ROLLBACK, blocks = 3)
  @Executes(section = TAKE_OVER)
  public void disksAreRolledBack() throws Exception {
    useCluster();
    String note = team.note(1, "bob", "/bob/public at first", false);
    Bearer token = Bearer.of(ann());
    Person bob = login("bob", "autumn");
    site.onEach(
        Site.SERVERS,
        host ->
            site.run(
                host + "#",
                "systemctl kill -s STOP zeppelin"
                    + " && tar -cf /backup/snapshot.tar -C /opt/zeppelin cluster conf"
                    + " && systemctl kill -s CONT zeppelin"));
    site.cluster.awaitOnline(SERVERS);
    team.makePrivate(1, note);
    ann().delete(1, "/cluster/tokens/" + token.id);
    bob.logout(site.cluster.url(1));
    ann().post(1, "/cluster/lockouts", Map.of("user", "eve"));

    type(ROLLBACK);
    site.onEach(
        Site.SERVERS,
        host -> {
          site.reboot(host);
          site.run(host + "#", "cd /opt/zeppelin && rm -r cluster conf && tar -xf /backup/*.tar");
        });
    type(STOP_ALL);
    type(ROLLBACK);
    type(ROLLBACK);
    takeOver();

    assertUsersCanWork();
    assertEquals(401, token.status(site.cluster.url(2), "/notebook"));
    assertNotEquals(200, bob.status(site.cluster.url(2)));
    assertEquals(403, loginStatus("eve", "winter"));
    ann().delete(1, "/cluster/lockouts/eve");
  }

  @Test
  @Executes(section = BACKUP, blocks = 2)
  @Executes(section = RESTORE_ONE)
  @Executes(section = STOP_ALL)
  @Executes(section = RESTORE_ALL, blocks = 3)
  @Executes(section = TAKE_OVER)
  public void everythingIsRestoredFromABackup() throws Exception {
    useCluster();
    Bearer token = Bearer.of(ann());
    Person bob = login("bob", "autumn");
    team.rename(1, plan, "/team/Plan");
    String paragraph = team.write(1, plan, "%sample echo mine");
    ann().run(1, plan, paragraph).success();
    type(BACKUP);
    ann().delete(2, "/notebook/" + plan);
    type(RESTORE_ONE);
    team.compareNote(3, plan);
    ann().paragraph(2, plan, "%md a mistake after the backup");

    type(STOP_ALL);
    assertHas(type(BACKUP), "has all data");
    site.run("host1$", "grep -q 'a mistake' /backup/export/notebook/team/Plan_*");
    Manual.Block restore = blocks.get(RESTORE_ALL).remove();
    assertHas(type(restore, text -> text), "repeat the command with --logins");
    type(restore, text -> text.replace(" restore ", " restore --logins "));
    type(RESTORE_ALL);
    type(RESTORE_ALL);
    takeOver();

    assertUsersCanWork();
    assertEquals("ann", ann().paragraphOf(2, plan, paragraph).get("user").getAsString());
    assertEquals(200, bob.status(site.cluster.url(2)));
    assertEquals(200, token.status(site.cluster.url(3), "/notebook/" + plan));
    ann().delete(3, "/cluster/tokens/" + token.id);
    assertEquals(401, token.status(site.cluster.url(3), "/notebook/" + plan));
    assertParagraphsCannotReadFormerSettings();
  }

  @Test
  @Executes(section = BY_HAND)
  @Executes(section = SYSTEMD)
  @Executes(section = ADD)
  @Executes(section = REMOVE)
  public void fourthServerIsAddedAndRemoved() throws Exception {
    useCluster();
    site.add("host4");
    UnaryOperator<String> onHost4 = text -> text.equals("all") ? "host4" : text;
    type(blocks.get(BY_HAND).remove(), onHost4);
    String key = site.run("host1$", "cut -c 4- /opt/zeppelin/conf/*.options | tr -d '\"'").strip();
    String properties =
        Stream.of(SETTINGS, folders, List.of(MEMBERS + ",host4:6000", CRON, key))
            .flatMap(List::stream)
            .map(each -> each.replaceFirst("=", "</name><value>"))
            .map(each -> "<property><name>" + each + "</value></property>")
            .collect(Collectors.joining());
    site.run("host4$", "sed -i '1a " + properties + "' /opt/zeppelin/conf/zeppelin-site.xml");
    type(blocks.get(SYSTEMD).remove(), onHost4);
    StartedClusters.SERVERS.incrementAndGet();
    ann().awaitText("the new server", () -> site.cluster.log(4), "waits to be added");
    type(ADD);
    site.cluster.awaitOnline(4);
    team.logIn(site.cluster, 4);
    team.run(4, plan, "fourth");
    team.compareNote(4, plan);

    type(REMOVE);
    // A removed server is listed until its session has ended.
    ann().await("three servers", () -> ann().servers(1).size(), listed -> listed == SERVERS);
    assertUsersCanWork();
  }

  /** Of the servers, the case names only the one on whose machine a paragraph runs. */
  @Test
  @Executes(section = PATCH)
  public void machineIsPatched() throws Exception {
    useCluster();
    String paragraph = team.write(1, plan, "%sample wait /shared/go");
    ann().start(1, plan, paragraph);
    ann().awaitStatus(1, plan, paragraph, "RUNNING");
    String machine = processOfPlan().get("machine").getAsString();
    int server = ann().numberOf(1, machine);
    String host = "host" + server;
    Manual.Block patch = blocks.get(PATCH).remove();
    FutureTask<Void> command =
        Site.inBackground(host, any -> type(patch, text -> only(host, text)));

    ann().awaitText("the drain", () -> ann().server(1, server), "ends when no run needs it");
    Path reboot = site.shared("reboot-" + host);
    assertFalse(Files.exists(reboot));
    Files.createFile(site.shared("go"));
    ann().await("the reboot", () -> Files.exists(reboot) || command.isDone(), asked -> asked);
    site.run(host + "#", "systemctl stop zeppelin");
    site.reboot(host);
    site.run(host + "#", "systemctl start zeppelin");
    command.get();

    assertUsersCanWork();
    assertEquals("FINISHED", ann().statusOf(1, plan, paragraph));
  }

  @Test
  @Executes(section = NOTICE)
  @Executes(section = END_LOGIN)
  @Executes(section = LOCK_OUT, blocks = 2)
  @Executes(section = RENAME, blocks = 2)
  public void peopleAreInformedLockedOutAndRenamed() throws Exception {
    useCluster();
    type(NOTICE);
    ann().awaitBody(2, "/cluster/status", "Zeppelin stops at 17:00.");

    Person bob = login("bob", "autumn");
    saveCookies();
    type(END_LOGIN);
    ann().await("the end of the login", () -> bob.status(site.cluster.url(2)), it -> it != 200);
    type(LOCK_OUT);
    assertEquals(403, loginStatus("bob", "autumn"));
    type(LOCK_OUT);

    RealCluster eve = site.cluster.as(1, "eve", "winter");
    String note = eve.note(1, "diary", "%md private");
    eve.permit(1, note, List.of("eve"));
    eve.put(1, "/credential", Map.of("entity", "db", "username", "e", "password", "s3cret"));
    type(RENAME);
    assertHas(eve.raw(1, "/notebook/" + note), "%md private");
    type(RENAME);
    RealCluster eva = site.cluster.as(2, "eva", "summer");
    assertHas(eva.raw(2, "/notebook/" + note), "%md private");
    assertHas(eva.get(2, "/credential"), "s3cret");
    assertUsersCanWork();
  }

  /** Nothing in this command says that it ends the processes. */
  @Test
  public void restartThatEndsTheProcessesIsNoSuccess() throws Exception {
    useCluster();
    team.run(1, plan, "started");
    String host = processOfPlan().get("runsOn").getAsString();
    String printed =
        site.run(
            "admin$",
            "! zeppelin-cluster rolling-restart "
                + host
                + " --command 'ssh root@{host} \"systemctl stop zeppelin"
                + " && systemctl kill -s KILL zeppelin && systemctl start zeppelin\"'");
    assertHas(printed, "has lost all interpreter processes", "--processes restart");
    assertUsersCanWork();
  }

  @Test
  @Executes(section = DRAIN)
  @Executes(section = DAILY)
  @Executes(section = ROLLING)
  public void serversAreDrainedAndRestarted() throws Exception {
    useCluster();
    String note = team.note(1, "ann", "/variables", false);
    ann().run(1, note, team.write(1, note, "%sample set kept 42")).success();
    type(DRAIN);
    site.run("admin$", "zeppelin-cluster undrain host2");

    type(DAILY);
    type(blocks.get(ROLLING).remove(), text -> only("host1", text));
    assertUsersCanWork();
    ann().awaitHealth(1, "/backup/daily");
    assertEquals("42", ann().run(1, note, team.write(1, note, "%sample get kept")).success());
  }

  /** The new cluster has other host names. */
  @Test
  @Executes(section = STOP_ALL)
  @Executes(section = RECOVER, blocks = 3)
  @Executes(section = TAKE_OVER)
  public void twoOfThreeDisksAreLost() throws Exception {
    useCluster();
    work("the disaster");
    ann()
        .await(
            "all notes on host1",
            () -> ann().server(1, 1).getAsJsonObject("notes").get("complete").getAsBoolean(),
            complete -> complete);
    site.onEach(
        List.of("host2", "host3"),
        host -> {
          site.reboot(host);
          site.run(host + "$", "cd /opt/zeppelin && rm -r cluster conf/*.json");
        });
    type(STOP_ALL);
    while (!blocks.get(RECOVER).isEmpty()) {
      type(blocks.get(RECOVER).remove(), text -> text.replaceAll("host(\\d:6000)", "site$1"));
    }
    takeOver();
    assertUsersCanWork();
  }

  @Test
  @Executes(section = STOP_ALL)
  @Executes(section = PLAIN, blocks = 3)
  public void wayBackToAPlainZeppelin() throws Exception {
    useCluster();
    work("the end");
    type(STOP_ALL);
    for (String host : Site.SERVERS) {
      assertEquals("", site.run(host + "#", "ps -o args= -C java || true"));
    }
    type(PLAIN);
    // Zeppelin 0.10 logs to the same file, which has the lines of the cluster.
    site.run("host1$", ": >/opt/zeppelin/logs/zeppelin.log");
    type(PLAIN);
    type(PLAIN);
    awaitPlainZeppelin();
    team.compare(1);
    assertFalse(ann().raw(1, "/cluster/status").contains("majority"));
    removeMachines();
  }

  private static RealCluster ann() {
    return team.ann();
  }

  private static Deque<Manual.Block> blocksOf(String section) throws IOException {
    Deque<Manual.Block> all = new ArrayDeque<>(Manual.blocks(section.split("#")[0]));
    all.removeIf(block -> !block.section.equals(section));
    return all;
  }

  /** Types the next block of the section, and returns its output. */
  private String type(String section) throws Exception {
    return type(blocks.get(section).remove(), text -> text);
  }

  private static String type(Manual.Block block, UnaryOperator<String> change) throws Exception {
    StringBuilder printed = new StringBuilder();
    for (Manual.Command each : block.commands) {
      printed.append(site.type(each.with(change)));
    }
    return printed.toString();
  }

  private static String only(String host, String text) {
    return text.replace("rolling-restart", "rolling-restart " + host);
  }

  private static void addMachines() throws Exception {
    removeMachines();
    site = new Site(FOLDER.newFolder().toPath());
    team = new Belongings();
    folders = List.of();
    site.addMachines();
  }

  /** Goes on with the cluster of the last case, or installs one. */
  private static void useCluster() throws Exception {
    if (site == null) {
      addMachines();
      site.onEach(Site.SERVERS, DrillIT::install);
      type(blocksOf(SYSTEMD).remove(), text -> text);
      team.logIn(site.cluster, SERVERS);
      fill();
      ann().awaitHealth(1, MIRRORED);
    }
  }

  private static void install(String host) throws Exception {
    String settings = String.join("\n", MEMBERS, KEY, String.join("\n", SETTINGS));
    site.run(
        host + "$",
        "/opt/zeppelin-cluster/bin/install.sh --no-verify --set "
            + CRON
            + " --set-from - /opt/zeppelin <<<'"
            + settings
            + "'");
  }

  private static void usePlainZeppelin() throws Exception {
    Logins.write(site.shared("plain.ini"));
    StartedClusters.SERVERS.incrementAndGet();
    site.run(
        "host1$",
        "cd /opt/zeppelin && mv conf/shiro.ini /backup && cp /shared/plain.ini conf/shiro.ini;"
            + " ZEPPELIN_HOME=$PWD ZEPPELIN_JAVA_OPTS='-D"
            + KEY
            + " -D"
            + CRON
            + "' setsid bin/zeppelin.sh >logs/plain.out 2>&1 & echo $! >run/plain.pid");
    awaitPlainZeppelin();
    fill();
    // Zeppelin saves a schedule only with the first run, for which this waits.
    team.compare(1);
    site.run(
        "host1$",
        "cd /opt/zeppelin && kill $(<run/plain.pid) && tail -s 0.1 --pid $(<run/plain.pid) -f /dev/null"
            + " && mv /backup/shiro.ini conf && echo '{\"paragraphs\":[{\"te' >notebook/"
            + DAMAGED);
  }

  private static void awaitPlainZeppelin() throws Exception {
    site.cluster.await("a login", 120, 500, () -> loginStatus("ann", "spring"), it -> it == 200);
    team.logIn(site.cluster, 1);
    // Zeppelin 0.10 then reads its schedules, and unloads notes that are being sent.
    ann().get(1, "/notebook");
    site.cluster.await(
        "the schedules",
        () -> site.cluster.log(1),
        log -> log.contains("Starting init cronjobs") == log.contains("Complete init cronjobs"));
  }

  private static void fill() throws Exception {
    team.tune(1, "default.url", "jdbc:postgresql://db/sales?ssl=true&größe=1");
    team.store(1, "ann", "db", "früh");
    team.store(1, "bob", "db", "p\"a'ss");
    plan = team.note(1, "ann", "/Übersicht/Plan (final), v2", true);
    team.note(1, "bob", "/日本語/a.b & c's_2A94M5J1Z", false);
    team.run(1, team.note(1, "bob", "/bob/salaries", true), "result");
    team.schedule(1, "/nightly");
  }

  private static void work(String when) throws Exception {
    team.run(1, team.note(2, "bob", "/team/" + when + " – ½", when.startsWith("after")), "done");
    team.revise(3, plan, when);
    team.rename(1, plan, "/Übersicht/" + when + "/Plan (final), v2");
    team.tune(2, when.replace(' ', '.'), "tuned");
    team.store(3, "ann", when, "secret");
  }

  private void takeOver() throws Exception {
    team.logIn(site.cluster, SERVERS);
    ann().awaitHealth(1, "'zeppelin-cluster take-over mirror'");
    type(TAKE_OVER);
  }

  private static void assertUsersCanWork() throws Exception {
    site.cluster.awaitOnline(SERVERS);
    team.logIn(site.cluster, SERVERS);
    team.compare(SERVERS);
    ann()
        .await(
            "good health",
            30,
            500,
            () -> ann().findings(1),
            health -> health.contains("All is well") && health.contains(MIRRORED));
  }

  /** Each firing of the schedule has a short-lived process of the same setting. */
  private static JsonObject processOfPlan() throws Exception {
    String group = "sample-shared_process";
    JsonObject status = ann().get(1, "/cluster/status").getAsJsonObject();
    return ZeppelinClient.objects(status.get("processes")).stream()
        .filter(process -> process.get("interpreterGroupId").getAsString().equals(group))
        .findFirst()
        .orElseThrow();
  }

  private static void assertParagraphsCannotReadFormerSettings() throws Exception {
    team.run(1, plan, "started");
    String host = processOfPlan().get("runsOn").getAsString();
    String file =
        site.run(
            host + "$", "ls /opt/zeppelin/conf/.before-restore-*/interpreter.json | head -n 1");
    assertHas(file, "interpreter.json");
    String paragraph = team.write(1, plan, "%sample cat " + file.strip());
    assertEquals("ERROR", ann().run(1, plan, paragraph).code);
  }

  /** As behind a load balancer with round robin. */
  private static void assertLoginIsValidOnAllServers() throws Exception {
    Person ann = login("ann", "spring");
    for (int server = 1; server <= SERVERS; server++) {
      assertTrue(ann.ask(site.cluster.url(server), "/cluster/processes").body().contains("sample"));
      try (Browser browser = ann.browser(site.cluster.url(server))) {
        browser.open(plan);
      }
    }
  }

  private static Person login(String user, String password) throws Exception {
    return Person.login(site.cluster, site.cluster.url(1), user, password);
  }

  private static int loginStatus(String user, String password)
      throws IOException, InterruptedException {
    return new Caller().requestLogin(site.cluster.url(1), user, password, 60).statusCode();
  }

  private static void saveCookies() throws Exception {
    site.run(
        "admin$",
        "curl -fsS -c cookies -d 'userName=ann&password=spring' http://host1:8080/api/login");
  }
}

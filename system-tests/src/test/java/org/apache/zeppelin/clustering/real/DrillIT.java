// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;

import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/**
 * Takes a team's data through the procedures of the manual: installation, upgrade, disaster, backup
 * and the way back. After each, it compares them with what went in. {@code dev/drill.sh} runs it.
 */
public class DrillIT {

  /** The module of the installation, which the upgrade replaces; empty for the last release. */
  private static final String FIRST = System.getProperty("drill.first", "");

  private static final int SERVERS = 3;
  private static final String KEY = "zeppelin.credentials.encryptKey=0123456789abcdef";
  private static final String DAMAGED = "Cut_2DAMAGED1.zpln";
  private static final List<String> ZEPPELINS_FILES =
      List.of("interpreter.json", "notebook-authorization.json", "credentials.json");

  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  private final Belongings team = new Belongings();
  private Map<String, String> environment;
  private Path plainLogins;
  private Path sharedLogins;
  private Path login;
  private String plan;
  private String draft;

  @Test
  public void nothingIsLost() throws Exception {
    prepare();
    Path old = dir("old");
    try (RealCluster plain = plain(old)) {
      use(plain);
      compare("A plain Zeppelin is used", 1);
      plain.script("stop", "1");
    }
    Files.writeString(old.resolve("notebook").resolve(DAMAGED), "{\"paragraphs\":[{\"te");

    Path first = dir("first");
    try (RealCluster cluster = install(old, first)) {
      Released.awaitImport(team.ann());
      compare("It becomes three servers", SERVERS);
      work("before");
      upgrade(cluster, first);
      team.remove(3, draft);
      work("after");
      compare("The servers are upgraded", SERVERS);
      cluster.script("kill", "1");
      cluster.script("kill", "3");
      NoteBackups.delete(first.resolve("n1"));
      NoteBackups.delete(first.resolve("n3"));
      cluster.script("stop", "2");
    }

    Path backup = folder.getRoot().toPath().resolve("backup");
    Bearer token;
    Person bob;
    String paragraph;
    try (RealCluster cluster = recover(first.resolve("n2/raft"), dir("site"))) {
      compare("Two machines are lost, and the third is recovered under another name", SERVERS);
      work("recovered");
      token = Bearer.of(team.ann());
      bob = Person.login(cluster, cluster.url(1), "bob", "autumn");
      paragraph = team.write(1, plan, "%sample echo mine");
      team.ann().run(1, plan, paragraph).success();
      String report = manage(cluster, 2, "backup", backup.toString());
      assertTrue(report, report.contains("is complete"));
    }

    Path elsewhere = dir("elsewhere");
    restore(backup, elsewhere, "n1/notebook", "zeppelin.cluster.addr=127.0.0.1:6000");
    try (RealCluster cluster = online(cluster(elsewhere).up(SERVERS, options(sharedLogins)))) {
      compare("It is restored on other servers", SERVERS);
      assertEquals("ann", team.ann().paragraphOf(2, plan, paragraph).get("user").getAsString());
      assertEquals(200, bob.status(cluster.url(2)));
      assertEquals(200, token.status(cluster.url(3), "/notebook/" + plan));
      team.ann().delete(3, "/cluster/tokens/" + token.id);
      assertEquals(401, token.status(cluster.url(3), "/notebook/" + plan));
      work("restored");
      for (int server : List.of(1, 2, 3)) {
        cluster.script("stop", String.valueOf(server));
      }
    }

    Path export = folder.getRoot().toPath().resolve("export");
    String data = elsewhere.resolve("n3/raft").toString();
    CommandLine.at(elsewhere, 3, 0, "export", data, export.toString());
    Path last = dir("last");
    restore(export, last, "notebook");
    try (RealCluster plain = plain(last)) {
      team.logIn(plain, 1);
      // Zeppelin 0.10 then reads its schedules, and unloads notes that are being sent.
      team.ann().get(1, "/notebook");
      plain.await(
          "the schedules",
          () -> plain.log(1),
          log -> log.contains("Starting init cronjobs") == log.contains("Complete init cronjobs"));
      compare("It is exported to a plain Zeppelin", 1);
    }
  }

  private void prepare() throws Exception {
    Path hosts = folder.newFile("hosts").toPath();
    String machine = InetAddress.getLocalHost().getHostName();
    Files.writeString(
        hosts, "127.0.0.1 localhost " + machine + " site1 site2 site3 work1 work2 work3\n");
    String options = RealCluster.FAST_START + " -Djdk.net.hosts.file=" + hosts;
    environment =
        Map.of(
            "LC_ALL", "C.UTF-8", "ZEPPELIN_JAVA_OPTS", options, "ZEPPELIN_INTP_JAVA_OPTS", options);
    plainLogins = folder.newFile("plain.ini").toPath();
    Logins.write(plainLogins);
    sharedLogins = folder.newFile("shared.ini").toPath();
    Logins.writeShared(sharedLogins);
    login = Secrets.write(folder.newFile("login").toPath(), "ann:spring\n");
  }

  private void compare(String step, int servers) throws Exception {
    try {
      team.compare(servers);
    } catch (AssertionError e) {
      throw new AssertionError(step + ": " + e.getMessage(), e);
    }
    System.out.println(step + ": everything is there.");
  }

  private void use(RealCluster plain) throws Exception {
    team.logIn(plain, 1);
    team.tune(1, "default.url", "jdbc:postgresql://db/sales?ssl=true&größe=1");
    team.store(1, "ann", "db", "früh");
    team.store(1, "bob", "db", "p\"a'ss");
    plan = team.note(1, "ann", "/Übersicht/Plan (final), v2", true);
    draft = team.note(1, "bob", "/日本語/a.b & c's_2A94M5J1Z", false);
    team.run(1, team.note(1, "bob", "/bob/salaries", true), "result");
    team.schedule(1, "/nightly");
  }

  private void work(String when) throws Exception {
    team.run(1, team.note(2, "bob", "/team/" + when + " – ½", when.equals("after")), when);
    team.revise(3, plan, when);
    team.rename(1, plan, "/Übersicht/" + when + "/Plan (final), v2");
    team.tune(2, when, "tuned");
    team.store(3, "ann", when, "secret");
  }

  /** The used server is the last of the three, and the other two are fresh. */
  private RealCluster install(Path old, Path dir) throws Exception {
    Files.move(
        old.resolve("notebook"), Files.createDirectories(dir.resolve("n3")).resolve("notebook"));
    Path conf = Files.createDirectories(dir.resolve("n3/conf"));
    for (String name : ZEPPELINS_FILES) {
      Files.copy(old.resolve("n1/conf").resolve(name), conf.resolve(name));
    }
    String jar = FIRST.isEmpty() ? Released.jar(Released.LAST) : FIRST;
    // During the upgrade, a server of each release must start a process.
    List<String> more =
        new ArrayList<>(List.of("--set", "zeppelin.cluster.placement.policy=local-first"));
    for (int server = 1; server <= SERVERS; server++) {
      more.addAll(List.of("--module", server + ":" + jar));
    }
    return online(cluster(dir).up(SERVERS, options(sharedLogins, more.toArray(new String[0]))));
  }

  /** Only one server is drained first. Each release leads while the releases are mixed. */
  private void upgrade(RealCluster cluster, Path dir) throws Exception {
    RealCluster ann = team.ann();
    ann.changeOption(SERVERS, "sample", option -> option.addProperty("perNote", "isolated"));
    RollingUpgrade upgrade = new RollingUpgrade(ann, dir);
    upgrade.roll(
        note(1, "busy"),
        server -> {
          if (server == 2) {
            manage(cluster, 3, "drain", cluster.id(server), "--wait");
          }
        },
        server -> {
          if (server < SERVERS) {
            ann.lead(server == 1 ? SERVERS : 1);
            assertServersWorkTogether(cluster);
            team.rename(3, team.note(1, "bob", "/during/" + server, true), "/renamed/" + server);
          }
        });
    ann.changeOption(SERVERS, "sample", option -> option.addProperty("perNote", "shared"));
    String report =
        team.ann()
            .await(
                "the report of the damaged file",
                () -> team.ann().get(1, "/cluster/status").toString(),
                status -> status.contains(DAMAGED));
    assertFalse(report, report.contains("another note with this id"));
  }

  private String note(int server, String name) throws Exception {
    String id = team.ann().note(server, name);
    team.expect(id, "/" + name);
    return id;
  }

  /**
   * The upgraded server 1 and the older server 3 each own a note and start a process. A login at
   * server 1 uses them through all servers, as behind a load balancer with round robin.
   */
  private void assertServersWorkTogether(RealCluster cluster) throws Exception {
    RealCluster ann = team.ann();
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

  private RealCluster recover(Path survivor, Path dir) throws Exception {
    RealCluster cluster = cluster(dir);
    Path data = Files.move(survivor, Files.createDirectories(dir.resolve("n1")).resolve("raft"));
    String members =
        IntStream.rangeClosed(1, SERVERS)
            .mapToObj(server -> "site" + server + ":" + cluster.raftPort(server))
            .collect(Collectors.joining(","));
    CommandLine.at(dir, 1, 0, "recover", data.toString(), "--members", members);
    String here = "127.0.0.1,127.0.0.1,127.0.0.1";
    return online(
        cluster.up(SERVERS, options(sharedLogins, "--hosts", here, "--names", "site,work")));
  }

  private static void restore(Path backup, Path dir, String notebook, String... more)
      throws Exception {
    List<String> settings = new ArrayList<>(List.of(more));
    settings.add(KEY);
    CommandLine.configure(dir, notebook, settings);
    CommandLine.restore(dir, backup, "--logins");
  }

  private String manage(RealCluster cluster, int server, String... command) throws Exception {
    List<String> arguments = new ArrayList<>(List.of(command));
    arguments.addAll(List.of("--login", login.toString()));
    return CommandLine.run(cluster, server, arguments.toArray(new String[0]));
  }

  private Path dir(String name) throws Exception {
    return folder.newFolder(name).toPath();
  }

  private RealCluster cluster(Path dir) throws Exception {
    return Launcher.with(Unusual.NO_WARMING, Unusual.FIXED_OWNERS, Unusual.LONG_ELECTIONS)
        .plan(dir, SERVERS, environment);
  }

  private RealCluster plain(Path dir) throws Exception {
    return Launcher.USUAL.up(dir, 1, environment, options(plainLogins, "--plain"));
  }

  private RealCluster online(RealCluster cluster) throws Exception {
    boolean online = false;
    try {
      team.logIn(cluster, SERVERS);
      online = true;
      return cluster;
    } finally {
      if (!online) {
        cluster.close();
      }
    }
  }

  private static String[] options(Path shiro, String... more) {
    List<String> options = new ArrayList<>(List.of(more));
    options.addAll(List.of("--shiro", shiro.toString()));
    for (String setting :
        List.of(KEY, "zeppelin.notebook.cron.enable=true", "zeppelin.cluster.notes.storage=auto")) {
      options.addAll(List.of("--set", setting));
    }
    return options.toArray(new String[0]);
  }
}

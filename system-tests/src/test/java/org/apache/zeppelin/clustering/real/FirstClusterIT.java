// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.apache.zeppelin.clustering.real.Texts.assertHas;
import static org.apache.zeppelin.clustering.real.Texts.assertLacks;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;
import static org.junit.Assume.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.metadata.Await;
import org.junit.After;
import org.junit.Before;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/**
 * Forms clusters with init and join, on machines with systemd and Debian's /etc/hosts. {@code
 * -Dcluster.zeppelin} can also name a distribution that was built with -Pcluster.
 */
public class FirstClusterIT {

  private static final String INIT = "zeppelin-cluster init /opt/zeppelin --url http://proxy";
  private static final boolean BUILT_IN =
      Files.exists(Path.of(System.getProperty("cluster.zeppelin", "none"), "bin/zeppelin-cluster"));
  private static final String TOKEN = "token.*:\n +(\\S+)";
  private static final String WITHOUT_LOGIN = "unset ZEPPELIN_CLUSTER_LOGIN; ";
  private static final String DAEMON = "/opt/zeppelin/bin/zeppelin-daemon.sh";
  private static final String PID = "cat /opt/zeppelin/run/zeppelin-zeppelin-$HOSTNAME.pid";

  /** All that a refused command must leave as it is. */
  private static final String STATE =
      "cd /opt/zeppelin; find . ~ /var/lib/zeppelin-secrets -type f ! -path './logs/*' ! -name '*.json'"
          + " ! -path './webapps/*' ! -path './notebook/*' ! -path './local-repo/*' -printf '%p %s %m\\n' | sort";

  private static final String PRIVATE_NOTES =
      "<configuration><property><name>zeppelin.notebook.public</name><value>false</value></property>"
          + "<property><name>zeppelin.server.addr</name><value>0.0.0.0</value></property></configuration>";

  /** For the Zeppelin from the Maven repository, which has no scripts. */
  private static final String OWN_DAEMON =
      String.join(
          "\n",
          "#!/bin/bash",
          "file=/opt/zeppelin/run/zeppelin-$USER-$HOSTNAME.pid",
          "[[ $1 == start ]] || { kill $(<$file); exec tail --pid=$(<$file) -f /dev/null; }",
          "ZEPPELIN_HOME=/opt/zeppelin /opt/zeppelin/bin/zeppelin.sh >>/opt/zeppelin/logs/zeppelin.out 2>&1 &",
          "echo $! >$file");

  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  private Site site;
  private String token;

  /** The machines have only Zeppelin, and the archive in /tmp. */
  @Before
  public void bootMachines() throws Exception {
    assumeTrue("machines need root", RealCluster.hasMachines());
    assumeTrue("needs HAProxy", Files.exists(Path.of("/usr/sbin/haproxy")));
    assumeTrue("needs nginx", Files.exists(Path.of("/usr/sbin/nginx")));
    site = new Site(folder.getRoot().toPath());
    site.addMachines();
    Files.copy(Manual.archive(), site.shared(Manual.archive().getFileName().toString()));
    Files.writeString(site.shared("daemon"), OWN_DAEMON);
    if (System.getProperty("cluster.zeppelin", "").isEmpty()) {
      Skipped.part("FirstClusterIT.daemon", "a release with zeppelin-daemon.sh");
    }
    site.onEach(
        Site.SERVERS,
        host ->
            site.run(
                host + "#",
                "set -e; rm -r /opt/zeppelin-cluster* /opt/bin/zeppelin-cluster /var/lib/zeppelin-secrets/*"
                    + " /etc/systemd/system/zeppelin.service /opt/zeppelin/conf/{shiro.ini,zeppelin-site.xml};"
                    + " systemctl daemon-reload; cp /shared/*.tar.gz /tmp;"
                    + (" [ -e " + DAEMON + " ] || install /shared/daemon " + DAEMON + ";")
                    + " echo \"export JAVA_TOOL_OPTIONS='$JAVA_TOOL_OPTIONS'\" >>/opt/zeppelin/conf/zeppelin-env.sh;"
                    + " hosts=$(grep -vw $HOSTNAME /etc/hosts); printf '%s\\n' \"$hosts\" \"127.0.1.1 $HOSTNAME\" >/etc/hosts"));
    StartedClusters.SERVERS.addAndGet(Site.SERVERS.size());
  }

  @After
  public void removeMachines() throws IOException {
    if (site != null) {
      site.close();
    }
  }

  private static List<Manual.Command> commands(String section) throws IOException {
    return Manual.blocks("first-cluster.md").stream()
        .filter(block -> block.section.endsWith(section))
        .flatMap(block -> block.commands.stream())
        .map(step -> step.with(text -> text.replace("/usr/local/bin/", "/opt/bin/")))
        .map(step -> step.with(text -> text.equals("proxy") ? "admin" : text))
        .collect(Collectors.toList());
  }

  private void type(String section) throws Exception {
    for (Manual.Command command : commands(section)) {
      site.type(command);
    }
  }

  private void unpack() throws Exception {
    if (BUILT_IN) {
      site.onEach(
          Site.SERVERS,
          host -> site.run(host + "#", "ln -s /opt/zeppelin/bin/zeppelin-cluster /opt/bin/"));
    } else {
      type("unpack-the-module");
    }
  }

  private static String found(String pattern, String text) {
    Matcher match = Pattern.compile(pattern).matcher(text);
    assertTrue(text, match.find());
    return match.group(1);
  }

  private String refused(String prompt, String command) throws Exception {
    String before = site.run(prompt, STATE);
    String said = site.run(prompt, "! " + command);
    System.out.print(said);
    assertEquals(before, site.run(prompt, STATE));
    return said;
  }

  @Test
  public void thePageLeadsFromAServerWithNotesUsersAndFiles() throws Exception {
    site.run(
        "host1#",
        "install -d -o zeppelin /data; echo 1000 >/data/total; echo 10 >/home/zeppelin/more");
    site.run(
        "host1#",
        "set -e; ip link add docker0 up type bridge; ip address add 198.19.0.1/24 dev docker0;"
            + " ip route add default dev eth0");
    Logins.write(site.shared("shiro.ini"));
    site.run(
        "host1$",
        "cd /opt/zeppelin/conf; cp /shared/shiro.ini .; echo '"
            + PRIVATE_NOTES
            + "' >zeppelin-site.xml;"
            + (" chmod 700 .; cd; TZ=Asia/Tokyo " + DAEMON + " start >/dev/null 2>&1"));
    RealCluster plain = site.at("host1", 8080);
    plain.awaitText("the plain server", () -> plain.raw(1, "/version"), "version");
    RealCluster owner = plain.as(1, "bob", "autumn");
    String sales = owner.note(1, "Sales", "%sample sh cat /data/total more | tr -d '\\n'");
    String paragraph = owner.paragraphIds(1, sales).get(0);
    String total = owner.run(1, sales, paragraph).success();
    assertHas(total, "100010");

    unpack();
    String question = refused("host1#", INIT);
    assertHas(owner.raw(1, "/notebook/" + sales), "100010");
    assertHas(found("missing or different: (.*)", question), "TZ");
    assertHas(lines(question, "--set .*", " "), "home=/home/zeppelin", "folders=/data");
    site.run("host1$", DAEMON + " stop >/dev/null 2>&1");
    List<Manual.Command> forming = commands("form-the-cluster");
    // At a terminal: Enter for both proposals, a slip, other files, and the move of the account.
    String dialogue =
        site.run(
            "host1#",
            ("script -qec '"
                    + forming.get(0).text
                    + " --set zeppelin.cluster.backup.interval.ms=20s'")
                + " /dev/null <<<$'\\n\\nperhaps\\nno\\nyes'");
    System.out.print(dialogue);
    assertHas(dialogue, "[/home/zeppelin]", "[/data]", "Do all machines have");
    token = found(TOKEN, dialogue.replace("\r", ""));
    String homes = "zeppelin-cluster homes --login /var/lib/zeppelin-account/.zeppelin-login";
    assertHas(site.run("host1$", homes), "host1");
    assertHas(
        site.run("host1$", "grep -ah 'Event server announced' /opt/zeppelin/logs/*.log"),
        site.cluster.host(1));
    // The other machines have neither the folder nor another home for the account.
    assertHas(refused("host2#", forming.get(1).text + " <<<" + token), "--move-account");
    for (Manual.Command join : forming.subList(1, forming.size())) {
      site.run(join.machine + "#", "install -d -o zeppelin /data");
      typeWith(join, " --move-account <<<" + token);
    }

    List<Manual.Command> balancer = commands("start-the-load-balancer");
    site.run("host1$", WITHOUT_LOGIN + balancer.get(0).text);
    site.run("host1$", "cp zeppelin.cfg /shared");
    // The machine has the program, but not the user of its package.
    site.run(
        "admin#", "cp /shared/zeppelin.cfg /etc/haproxy; useradd --system --no-user-group haproxy");
    site.type(balancer.get(1));
    RealCluster bob = site.at("admin", 80).as(1, "bob", "autumn");
    assertEquals(total, bob.run(1, sales, paragraph).success());
    RealCluster eve = site.at("host3", 8080).as(1, "eve", "winter");
    assertEquals(403, eve.call(1, "GET", "/notebook/" + sales, null).statusCode());

    site.run(
        "host1$",
        WITHOUT_LOGIN + balancer.get(0).text.replace("haproxy", "nginx") + "; cp *.cfg /shared");
    site.run(
        "host3#",
        "mkdir -p /var/{lib,log}/nginx; nginx -g 'user zeppelin root;' -c /shared/zeppelin.cfg &>/tmp/said || ! cat /tmp/said");
    assertHas(site.at("host3", 80).as(1, "bob", "autumn").raw(1, "/notebook/" + sales), "100010");
    assertSafeDefaults(bob, sales);

    List<Manual.Command> crash = commands("kill-a-server");
    site.type(crash.get(0));
    bob.awaitText("a run", () -> bob.run(1, sales, paragraph).text, "100010");
    site.at("host2", 8080).awaitOnline(1);
    Manual.Command status = crash.get(1);
    Await.until(
        "good health",
        () -> status.shows(site.run("host3$", WITHOUT_LOGIN + status.text + " || true")));
    assertEquals("600\n", site.run("host3#", "stat -c %a /opt/zeppelin/conf/shiro.ini"));
    assertHas(site.run("host3#", "systemctl cat zeppelin"), "drain --wait --local /opt/zeppelin");
    assertLacks(
        site.run("host3#", "find /opt/zeppelin/conf /opt/zeppelin/cluster -user root"), "/");

    assertHas(site.run("host1#", INIT + " --same-files"), "running already");
    assertHas(site.run("host1$", homes), "There are no homes");
  }

  private void assertSafeDefaults(RealCluster bob, String sales) throws Exception {
    for (String host : Site.SERVERS) {
      assertHas(site.run(host + "#", "ss -Hltn sport 7001"), "LISTEN");
    }
    RealCluster ann = site.at("host2", 8080).as(1, "ann", "spring");
    int port = ann.process(1, "sample").get("port").getAsInt();
    assertTrue("port " + port, port > 7001 && port <= 7199);

    String later = bob.note(1, "Later", "%md after the import");
    // The purge spares this test the minute for which the files wait after a change.
    bob.delete(1, "/cluster/history/" + later + "/all");
    String search =
        "cd /opt/zeppelin; grep -rl 'after the import' notebook cluster/backups || true";
    for (String host : List.of("host1", "host3")) {
      bob.await(
          "the note in the files of " + host,
          180,
          2_000,
          () -> site.run(host + "$", search),
          found -> found.contains("cluster/backups/") && found.matches("(?s)notebook/Later_.*"));
    }
    site.run("host1$", "test -f /opt/zeppelin/notebook/.before-cluster/Sales_" + sales + ".zpln");
    assertLacks(bob.run(1, "%sample sh " + search + " 2>&1").success(), later);
  }

  private String typeWith(Manual.Command command, String input) throws Exception {
    return site.type(command.with(text -> text.equals(command.text) ? text + input : text));
  }

  private static String lines(String text, String form, String between) {
    return text.lines()
        .map(String::strip)
        .filter(line -> line.matches(form))
        .collect(Collectors.joining(between));
  }

  @Test
  public void zeppelinsUserBeginsWithAnEmptyServerAndReplacesAMachine() throws Exception {
    unpack();
    site.onEach(Site.SERVERS, host -> site.run(host + "#", "chown root /var/lib/zeppelin-secrets"));
    site.run("host1$", "printf '[urls]\\n/** = anon\\n' >/opt/zeppelin/conf/shiro.ini");
    assertHas(refused("host1$", INIT), "--anonymous");
    site.run("host1$", "rm /opt/zeppelin/conf/shiro.ini");

    assertHas(refused("host1$", INIT.replaceFirst(" --url.*", "")), "--url");
    // As from Git, without a file of permissions.
    site.run("host1$", "echo '{\"paragraphs\":[]}' >/opt/zeppelin/notebook/Put_2PUT00001.zpln");
    String none = " --set=zeppelin.cluster.interpreter.{home,folders}=none";
    String printed = site.run("host1$", INIT + " --same-files" + none);
    System.out.print(printed);
    String password = found("password: (\\S+)", printed);
    token = found(TOKEN, printed);
    assertLacks(site.run("host1$", "cat /opt/zeppelin/conf/shiro.ini"), password);
    RealCluster first = site.at("host1", 8080);
    assertLacks(first.call(1, "GET", "/notebook", null).body(), "\"OK\"");
    String note = first.as(1, "admin", password).note(1, "first", "%md kept");
    assertHas(first.as(1, "admin", password).get(1, "/notebook/2PUT00001/permissions"), "admin");
    String read = "%sample sh cat /opt/zeppelin/.secrets/* 2>&1; echo read";
    String seen = first.as(1, "admin", password).run(1, read).success();
    assertTrue(seen, seen.contains("read") && !seen.contains(token));
    assertHas(site.run("host1$", "cat /opt/zeppelin/.secrets/*"), token);
    String pid = site.run("host1$", PID);
    assertHas(site.run("host1$", INIT), "running already", token);
    assertEquals(pid, site.run("host1$", PID));

    String join = "zeppelin-cluster join host1 /opt/zeppelin";
    assertHas(refused("host2$", join + " <<<another-token-of-some-length"), "Check the token");
    site.run("host2$", "echo {} >/opt/zeppelin/notebook/Own_2OWN00001.zpln");
    assertHas(refused("host2$", join + " <<<" + token), "notes of its own");
    site.run("host2$", "rm /opt/zeppelin/notebook/Own*; mkdir /opt/zeppelin/interpreter/extra");
    assertHas(
        refused("host2$", join + " <<<" + token), "Interpreters missing on host1:6000: extra");
    site.run("host2$", "rmdir /opt/zeppelin/interpreter/extra");
    String unsafe = " --set zeppelin.cluster.interpreter.folders=/opt";
    // The cluster has another file of this name, which the refusal must bring back.
    site.run("host1$", "echo of the cluster >/opt/zeppelin/conf/key.json");
    site.run("host2$", "echo own >/opt/zeppelin/conf/key.json");
    assertHas(refused("host2$", join + unsafe + " <<<" + token), "Nothing was changed");
    assertEquals("own\n", site.run("host2$", "cat /opt/zeppelin/conf/key.json"));

    String interrupted =
        join
            + " <<<"
            + token
            + " >said & until grep -q Installing said; do sleep 0.1; done;"
            + " kill -KILL -- -$!";
    site.run("host2$", "set -m; touch said; " + interrupted);
    assertHas(site.run("host2$", join + " <<<" + token), "Join a third");
    site.run("host3$", "cp -a /opt/zeppelin/conf ~/unpacked; echo " + token + " >~/token");
    assertHas(site.run("host3$", join + " --token-file token"), "has 3 servers");
    for (String host : Site.SERVERS) {
      assertHas(
          site.run(host + "$", "zeppelin-cluster settings /opt/zeppelin"),
          "zeppelin.cluster.addr=host1:6000,host2:6000,host3:6000");
    }

    site.run(
        "host3$",
        "set -e; kill -KILL $("
            + PID
            + "); cd /opt/zeppelin;"
            + (" rm -r cluster conf lib/zeppelin-cluster" + (BUILT_IN ? ".installed" : "*"))
            + "; mv ~/unpacked conf");
    assertHas(refused("host3$", INIT), "use 'join'");
    site.run("host3$", "rm -r /opt/zeppelin/.secrets");
    RealCluster admin = first.as(1, "admin", password);
    admin.awaitHealth(1, "host3 does not answer");
    assertHas(
        site.run("host3$", "zeppelin-cluster join host2 /opt/zeppelin <token"), "has 3 servers");
    assertHas(site.at("host3", 8080).as(1, "admin", password).raw(1, "/notebook/" + note), "kept");
    admin.awaitHealth(1, "All is well: 3 of 3");
  }
}

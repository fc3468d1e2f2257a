// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.apache.zeppelin.clustering.real.Texts.assertHas;
import static org.apache.zeppelin.clustering.real.Texts.assertLacks;
import static org.junit.Assert.assertEquals;
import static org.junit.Assume.assumeTrue;

import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.chaos.Shell;
import org.junit.After;
import org.junit.Before;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/**
 * A machine with the manual's paths, logins and files gets the module. Bob's paragraphs must then
 * do with the files what they did on the plain server, under both mechanisms of confinement.
 */
public class RealFilesIT {

  private static final String USER = "host1$";
  private static final String ROOT = "host1#";
  private static final String SETTINGS =
      " --set zeppelin.cluster.addr=host1:6000 --set zeppelin.cluster.warm=false"
          + " --set zeppelin.cluster.secret.file=/var/lib/zeppelin-secrets/cluster-secret"
          + " --set zeppelin.cluster.placement.threshold.cpu=1 /opt/zeppelin";
  private static final String INSTALL = "/opt/zeppelin-cluster/bin/install.sh";
  private static final String UNDECIDED = "no confined interpreter starts until an administrator";
  private static final String FOLDERS = "zeppelin.cluster.interpreter.folders=";
  private static final String CLOSED =
      "/backup /mirror /shared /srv /run /var/lib/zeppelin-{secrets,account} /opt"
          + " /opt/zeppelin{,/conf,/notebook,/logs,/cluster,/run}";

  /** The output of each paragraph on the plain server, and the files afterwards. */
  private static Map<String, String> plainOutput;

  private static Set<String> plainFiles;

  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  private Site site;
  private RealCluster ann;
  private RealCluster bob;

  @Before
  public void boot() throws Exception {
    assumeTrue("this user may not create machines (root may)", RealCluster.hasMachines());
    assumeTrue(
        "this Zeppelin cannot run %spark", HiddenSecretCases.interpreters().contains("spark"));
    Path top = folder.getRoot().toPath();
    Files.createFile(top.resolve("user-namespaces"));
    site = new Site(top);
    site.add("host1");
    Shell.run("cp", "-rL", System.getenv("SPARK_HOME"), top + "/disks/host1/opt/spark");
    Logins.write(top.resolve("n1/conf/shiro.ini"));
    Path user = top.resolve("machines/host1/user");
    Files.writeString(user, Files.readString(user).replace("--groups=1000", "--groups=1000,1001"));
    site.run(
        ROOT,
        "ln -s /usr/bin/python3 /opt/bin/python; install -d -o zeppelin /data /archive /srv;"
            + " mkdir -p /reference /etc/ssh/ssh_config.d; echo 7 >/reference/rates.csv;"
            + " echo 'Include /etc/ssh/ssh_config.d/*.conf' >>/etc/ssh/ssh_config;"
            + " echo 'Port 2222' >/etc/ssh/ssh_config.d/site.conf;"
            + " echo export SPARK_HOME=/opt/spark >>/opt/zeppelin/conf/zeppelin-env.sh");
  }

  @After
  public void powerOff() throws Exception {
    if (site != null) {
      site.close();
    }
  }

  @Test
  public void aSiteFromAPlainServer() throws Exception {
    runPlainServer();
    site.run(USER, "echo 1 | tee /opt/zeppelin/sales.csv /opt/zeppelin/conf/db.keytab");
    String refusal = refusedInstallation();
    assertHas(refusal, "  /opt/zeppelin/sales.csv\n", "  /opt/zeppelin/conf/db.keytab\n");

    user(INSTALL + " --no-verify" + SETTINGS);
    start("/home/zeppelin");
    assertHas(bob.run(1, "%md text").text, UNDECIDED);
    ann.awaitHealth(1, "Background work");
    assertHas(user("zeppelin-cluster doctor /opt/zeppelin || true"), UNDECIDED, "usermod -d");
    stop();

    follow(refusal);
    start("/home/zeppelin");
    compareUnderBothMechanisms();

    assertHas(bob.run(1, "%python open('/opt/zeppelin/sales.csv')").text, "have no access there");
    assertLacks(bob.run(1, "%python open('/data/missing.csv')").text, "have no access there");
    assertEquals("ERROR", bob.run(1, "%sh touch /reference/new").code);
    for (String open : List.of("/tmp/backup", "/home/zeppelin/backup", "/data/backup")) {
      String said = ann.call(1, "POST", "/cluster/backup", Map.of("directory", open)).body();
      assertHas(said, "each paragraph could read");
      user("test ! -e " + open);
    }
    ann.post(1, "/cluster/backup", Map.of("directory", "/backup/first"));
    assertEquals("ERROR", bob.run(1, "%sh ls /backup/first/notebook").code);
    startBesideAHungMount();
    stop();
    String export = "zeppelin-cluster export /opt/zeppelin/cluster ";
    assertHas(user("! " + export + "/data/export && test ! -e /data/export"), "could read");
    user(export + "/backup/export");
  }

  @Test
  public void aSiteFromRelease060() throws Exception {
    runPlainServer();
    Shell.run(
        "bash",
        "-c",
        "git -C \"$0\" archive 978d03066 dev | tar -x -C \"$1\"",
        Released.ROOT.toString(),
        site.shared("").toString());
    Files.copy(Path.of(Released.jar("978d03066")), site.shared("zeppelin-cluster-0.6.0.jar"));
    // That release starts no process beside so many files.
    user("rm many-*");
    user("/shared/dev/install.sh --jar /shared/zeppelin-cluster-0.6.0.jar" + SETTINGS);
    start("/opt/zeppelin");
    bob.run(1, "%sh echo w >new.csv; echo h >~/own.csv; sed -i s/old/edited/ ~/stock.csv")
        .success();
    stop();

    String former = "/home/zeppelin/paragraphs/";
    String refusal = refusedInstallation();
    moveAccount(refusal);
    String left = user("! " + INSTALL + proposed(refusal) + SETTINGS);
    assertHas(left, former + "work: new.csv.", former + "home: own.csv, stock.csv.");
    assertHas(left, "exist twice, so compare the files first: stock.csv.");
    user("cd " + former + "; mv work/new.csv home/own.csv home/stock.csv /home/zeppelin");
    user(INSTALL + proposed(refusal) + SETTINGS);
    start("/home/zeppelin");
    assertEquals("w\nh\nedited", bob.run(1, "%sh cat new.csv ~/own.csv stock.csv").success());
    ann.await("no links", () -> user("find " + former + " -type l"), String::isEmpty);
    compareUnderBothMechanisms();
  }

  @Test
  public void aNewSiteGetsAnEmptyHomeAndNoQuestion() throws Exception {
    String tutorials = System.getProperty("cluster.zeppelin") + "/notebook/.";
    Shell.run("cp", "-r", tutorials, folder.getRoot() + "/n1/notebook");
    site.run(ROOT, "chown -R zeppelin /opt/zeppelin/notebook");
    user(INSTALL + SETTINGS);
    start("/home/zeppelin");
    assertEquals("/home/zeppelin/paragraphs/home", bob.run(1, "%sh ls -A; pwd; touch a").success());
    stop();
    user(INSTALL + " --set zeppelin.cluster.labels=later /opt/zeppelin");
    start("/home/zeppelin");
    assertEquals("a", bob.run(1, "%sh ls ~").success());
  }

  /** Leaves notes, and the files as they were before them. */
  private void runPlainServer() throws Exception {
    user(FileOperations.SEED);
    site.run(ROOT, "tar -cf /backup/seed.tar --exclude=.ssh --exclude='.zeppelin*' -C / home data");
    start("/home/zeppelin");
    if (plainOutput == null) {
      plainOutput = operate();
      plainFiles = files();
      assertEquals(Map.of(), Maps.filterValues(plainOutput, text -> !text.startsWith("SUCCESS")));
    } else {
      bob.note(1, "earlier", FileOperations.all().values().toArray(new String[0]));
      bob.run(1, "%md saved").success();
    }
    stop();
    restoreFiles();
  }

  private String refusedInstallation() throws Exception {
    String state = "cat /opt/zeppelin/conf/*.sh; ls /opt/zeppelin/lib";
    String before = user(state);
    String refusal = user("! " + INSTALL + SETTINGS);
    System.out.println(refusal);
    assertHas(refusal, UNDECIDED, "nothing was changed", FOLDERS + "/archive,/data,/reference\n");
    assertEquals(before, user(state));
    return refusal;
  }

  private void follow(String refusal) throws Exception {
    moveAccount(refusal);
    user(INSTALL + proposed(refusal) + SETTINGS);
  }

  private void moveAccount(String refusal) throws Exception {
    site.run(ROOT, "set -e\n" + String.join("\n", lines(refusal, "(install|find|usermod) .*")));
  }

  private static String proposed(String refusal) {
    return " "
        + String.join(" ", lines(refusal, "--set .*")).replace("/reference", "/reference:ro");
  }

  private static List<String> lines(String text, String form) {
    return text.lines()
        .map(String::strip)
        .filter(line -> line.matches(form))
        .collect(Collectors.toList());
  }

  private void compareUnderBothMechanisms() throws Exception {
    String treasure = UUID.randomUUID().toString();
    String places = "for place in " + CLOSED + "; do ";
    site.run(ROOT, places + "echo " + treasure + " >$place/" + treasure + "; done");
    String reading = places + "cat $place/" + treasure + "; done 2>&1; true";
    assertLacks(user(reading), "cat: ");
    for (String mechanism : List.of("Landlock", "bubblewrap")) {
      assertHas(user("zeppelin-cluster doctor /opt/zeppelin || true"), "with " + mechanism);
      restoreFiles();
      Map<String, String> output = operate();
      Map<String, String> expected = new LinkedHashMap<>(plainOutput);
      if (mechanism.equals("bubblewrap")) {
        String manual = Files.readString(Released.ROOT.resolve("docs/security.md"));
        FileOperations.NOT_WITH_BUBBLEWRAP.forEach(
            (name, words) -> {
              assertHas(manual, words);
              assertHas(output.remove(name), "ERROR ");
              expected.remove(name);
            });
      }
      assertEquals(mechanism, Map.of(), Maps.difference(expected, output).entriesDiffering());
      assertEquals(mechanism, Set.of(), Sets.symmetricDifference(plainFiles, files()));
      assertEquals(List.of(), lines(bob.run(1, "%sh " + reading).success(), treasure));
      // As useradd does.
      site.run(ROOT, "cp -p /etc/passwd{,+}; mv /etc/passwd{+,}");
      assertEquals("zeppelin", bob.run(1, "%sh id -un").success());

      for (String interpreter : List.of("sh", "python", "spark")) {
        ann.put(1, "/interpreter/setting/restart/" + interpreter, null);
      }
      // The next processes cannot use Landlock.
      site.run(ROOT, "mount --bind /bin/false /usr/bin/perl");
    }
  }

  /** No program answers the requests of this mount. First with bubblewrap, then with Landlock. */
  private void startBesideAHungMount() throws Exception {
    site.run(
        ROOT,
        "set -e; mkdir /home/zeppelin/hung; mknod /dev/hung c 10 229; exec 3<>/dev/hung;"
            + " mount -ic -t fuse -o fd=3,rootmode=40000,user_id=1000,group_id=1000,allow_other"
            + " hung /home/zeppelin/hung; setsid -f sleep infinity >/dev/null 2>&1");
    for (String next : List.of("while umount /usr/bin/perl; do :; done", ":")) {
      for (String interpreter : List.of("sh", "md")) {
        ann.put(1, "/interpreter/setting/restart/" + interpreter, null);
      }
      assertEquals("tuesday", bob.run(1, "%sh cat orders.csv").success());
      assertHas(bob.run(1, "%md text").success(), "text");
      site.run(ROOT, next);
    }
  }

  private Map<String, String> operate() throws Exception {
    Map<String, String> output = new LinkedHashMap<>();
    String note = bob.note(1, "files " + UUID.randomUUID());
    for (Map.Entry<String, String> operation : FileOperations.all().entrySet()) {
      ZeppelinClient.Outcome outcome = bob.runIn(1, note, operation.getValue());
      output.put(operation.getKey(), outcome.code + " " + outcome.text.strip());
    }
    return output;
  }

  private Set<String> files() throws Exception {
    return Set.copyOf(lines(site.run(ROOT, FileOperations.LISTING), ".+"));
  }

  private void restoreFiles() throws Exception {
    site.run(
        ROOT,
        "find /home/zeppelin /data /archive -mindepth 1 -maxdepth 1 ! -name .ssh"
            + " ! -name .zeppelin-login -exec rm -r {} +; tar -xf /backup/seed.tar -C /");
  }

  private void start(String directory) throws Exception {
    user("cd " + directory + "; setsid -w /opt/zeppelin/bin/zeppelin-daemon.sh start >/dev/null");
    site.cluster.awaitOnline(1);
    ann = site.cluster.as(1, "ann", "spring");
    bob = site.cluster.as(1, "bob", "autumn");
  }

  private void stop() throws Exception {
    user("/opt/zeppelin/bin/zeppelin-daemon.sh stop");
    site.cluster.await(
        "the end of all processes",
        () -> site.run(ROOT, "find /proc -maxdepth 1 -user zeppelin 2>/dev/null || true"),
        String::isEmpty);
  }

  /** As after a new login, which takes the home from the list of users. */
  private String user(String command) throws IOException, InterruptedException {
    return site.run(USER, "export HOME=~zeppelin\n" + command);
  }
}

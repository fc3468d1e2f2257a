// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;
import static org.junit.Assume.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.metadata.Await;
import org.junit.After;
import org.junit.Before;
import org.junit.Test;

/**
 * Types the commands of docs/first-cluster.md on four simulated machines, and compares their output
 * with the page. The machines have no ssh, so the test itself copies the files of {@code scp}. A
 * folder of the host stands in for NFS.
 */
public class FirstClusterIT extends InstallScripts {

  private static final List<String> SERVERS = List.of("host1", "host2", "host3");
  private static final List<String> MACHINES = List.of("host1", "host2", "host3", "proxy");
  private static final String JAVA = System.getProperty("java.home");
  private static final String ZEPPELIN =
      System.getProperty("cluster.zeppelin", System.getProperty("zeppelin.home"));

  private static final Pattern COPY = Pattern.compile("scp -pq (\\w+):(\\S+) (\\S+)");

  private static final String NOTE =
      "{'id':'2A94M5J2Z','name':'Sales','defaultInterpreterGroup':'md','paragraphs':"
          + "[{'id':'p','jobName':'p','status':'READY','config':{},'text':'%md hello'}]}";

  private static final String SITE =
      "<configuration><property><name>zeppelin.notebook.public</name><value>false</value>"
          + "</property></configuration>";

  /** For the Zeppelin from the Maven repository, which has no scripts. */
  private static final String DAEMON =
      "cd /opt/zeppelin; ZEPPELIN_HOME=$PWD ZEPPELIN_WAR=$PWD/war bin/zeppelin.sh"
          + " >>logs/zeppelin.out 2>&1 & echo $! >run/zeppelin-$USER-$HOSTNAME.pid";

  private final List<String> booted = new ArrayList<>();
  private String subnet;
  private Path archive;
  private Outcome last;

  @Before
  public void bootMachines() throws Exception {
    assumeTrue("machines need root", RealCluster.hasMachines());
    assumeTrue("needs HAProxy", Files.exists(Path.of("/usr/sbin/haproxy")));
    archive = Manual.archive();
    environment.put("JAVA_HOME", JAVA);
    script(top.resolve("daemon"), "#!/bin/bash", DAEMON);
    subnet = succeed(command(RealCluster.machineScript(), "add-subnet", top)).strip();
    for (String host : MACHINES) {
      boot(host);
    }
    String write =
        "cd /opt/zeppelin/notebook; mkdir Reports; echo '%s' >Reports/Sales_2A94M5J2Z.zpln";
    succeed(shell("host1", "$", String.format(write, NOTE.replace('\'', '"'))));
    // Unless the page copies this setting, the servers differ, and not all is well.
    succeed(shell("host1", "$", "echo '" + SITE + "' >/opt/zeppelin/conf/zeppelin-site.xml"));
    StartedClusters.CLUSTERS.incrementAndGet();
    StartedClusters.SERVERS.addAndGet(SERVERS.size());
  }

  private void boot(String host) throws Exception {
    List<String> boot = machine("boot", host, host, address(host), "1000:1000");
    boot.addAll(command("--layer", ZEPPELIN, "/opt/zeppelin"));
    boot.addAll(command("--layer", "/usr/local/bin", "/usr/local/bin"));
    boot.addAll(command("--bind", archive, "/tmp/" + archive.getFileName()));
    if (!Files.exists(Path.of(ZEPPELIN, "bin/zeppelin-daemon.sh"))) {
      Skipped.part("FirstClusterIT.daemon", "a release with zeppelin-daemon.sh");
      boot.addAll(command("--bind", top.resolve("daemon"), "/opt/zeppelin/bin/zeppelin-daemon.sh"));
      for (String name : List.of("bin/common.sh", "bin/zeppelin.sh")) {
        boot.addAll(command("--bind", DEV.resolve("machine/" + name), "/opt/zeppelin/" + name));
      }
    }
    if (SERVERS.contains(host)) {
      boot.addAll(command("--bind", Files.createDirectories(top.resolve("nfs")), "/shared"));
    }
    succeed(boot);
    booted.add(host);
    for (String other : MACHINES) {
      if (!other.equals(host)) {
        succeed(shell(host, "#", "echo " + address(other) + " " + other + " >>/etc/hosts"));
      }
    }
    succeed(
        shell(
            host,
            "#",
            "cd /opt/zeppelin; mkdir -p logs notebook run; chown zeppelin lib;"
                + " chown -hR zeppelin conf logs notebook run"));
  }

  @After
  public void removeMachines() throws Exception {
    for (String host : booted) {
      succeed(machine("remove", host));
    }
    if (subnet != null) {
      succeed(command(RealCluster.machineScript(), "remove-subnet", top, subnet));
    }
  }

  @Test
  public void eachCommandPrintsWhatThePageShows() throws Exception {
    String version = Manual.version();
    List<Manual.Command> steps =
        Manual.blocks("first-cluster.md").stream()
            .flatMap(block -> block.commands.stream())
            .map(step -> step.with(text -> text.replace("VERSION", version)))
            .collect(Collectors.toList());
    assertFalse("the page has no commands", steps.isEmpty());
    for (Manual.Command step : steps) {
      if (step.text.endsWith("zeppelin-daemon.sh start")) {
        Turns.inTurn(() -> start(step));
      } else {
        play(step);
      }
    }
    for (String host : SERVERS) {
      List<String> proof = shell(host, "$", "grep -q 'directory is shared' /opt/zeppelin/logs/*");
      Await.until("the shared folder on " + host, () -> run(proof).status == 0);
    }
  }

  /** Waits without the command line, whose JVMs would take the processors from the servers. */
  private void start(Manual.Command step) throws IOException, InterruptedException {
    play(step);
    Launcher.USUAL.at(top, server -> address("host1"), 8080, Map.of()).awaitOnline(1);
  }

  private void play(Manual.Command step) throws IOException, InterruptedException {
    for (String host : step.machine.equals("all") ? SERVERS : List.of(step.machine)) {
      try {
        type(host, step);
      } catch (Exception | AssertionError e) {
        String logs = run(shell(host, "#", "tail -n 30 /opt/zeppelin/logs/*")).said;
        throw new AssertionError(
            step + "but " + host + " printed:\n" + last.said + "Its logs:\n" + logs, e);
      }
    }
  }

  private void type(String host, Manual.Command step) throws Exception {
    String line = step.text;
    Matcher copy = COPY.matcher(line);
    List<String> command = shell(host, step.prompt, copy.matches() ? withoutSsh(copy) : line);
    if (line.startsWith("zeppelin-cluster status") || line.startsWith("curl")) {
      // These only read, and a person repeats them while servers start or take over.
      Await.until("the shown output", () -> prints(command, step));
    } else {
      assertTrue(prints(command, step));
      assertEquals(0, last.status);
    }
  }

  private boolean prints(List<String> command, Manual.Command step)
      throws IOException, InterruptedException {
    last = run(command);
    return step.shows(last.said);
  }

  private String withoutSsh(Matcher copy) throws Exception {
    String content = succeed(shell(copy.group(1), "$", "base64 -w 0 " + copy.group(2)));
    String mode = succeed(shell(copy.group(1), "$", "stat --printf %a " + copy.group(2)));
    return String.format("base64 -d <<<%1$s >%3$s; chmod %2$s %3$s", content, mode, copy.group(3));
  }

  private List<String> shell(String host, String prompt, String line) {
    return machine(
        prompt.equals("#") ? "run-as-root" : "run",
        host,
        "env",
        "-i",
        "--chdir=/home/zeppelin",
        "PATH=" + JAVA + "/bin:/usr/local/bin:/usr/bin:/bin:/usr/sbin",
        "JAVA_HOME=" + JAVA,
        "HOME=/home/zeppelin",
        "USER=zeppelin",
        "LANG=C.UTF-8",
        "ZEPPELIN_MEM=-Xmx512m " + RealCluster.FAST_START,
        "bash",
        "--norc",
        "-ec",
        line);
  }

  private List<String> machine(String action, String host, String... arguments) {
    List<String> command = command(RealCluster.machineScript(), action, top.resolve(host));
    command.addAll(List.of(arguments));
    return command;
  }

  private String address(String host) {
    return "198.18." + subnet + "." + (MACHINES.indexOf(host) + 1);
  }
}

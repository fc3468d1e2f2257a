// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;
import static org.junit.Assume.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.zeppelin.clustering.chaos.Shell;
import org.junit.BeforeClass;
import org.junit.ClassRule;
import org.junit.FixMethodOrder;
import org.junit.Rule;
import org.junit.Test;
import org.junit.runners.MethodSorters;

/** Three machines with the README's ranges of ports, a firewall, and a running systemd. */
@FixMethodOrder(MethodSorters.NAME_ASCENDING)
public class FirewallAndSystemdCases {

  @ClassRule @Rule public static final SharedServers SHARED = MachineServers.THREE;

  private static final String DISK = "/var/lib/zeppelin";

  private static Path dir;
  private static RealCluster cluster;
  private static String pid;

  /** The server on whose machine the interpreter process runs. */
  private static int home;

  private static int other;

  @BeforeClass
  public static void up() throws Exception {

    assumeTrue("nft is missing", Shell.works("nft", "--version"));
    dir = SHARED.dir();
    cluster = SHARED.cluster();
    pid = cluster.run(1, "%sample pid").success();
    home = cluster.numberOf(1, cluster.process(1, "sample").get("server").getAsString());
    other = home % 3 + 1;
  }

  @Test
  public void aFirewallIsReportedAndADrainNamesIt() throws Exception {
    String process = cluster.host(home) + ":" + cluster.process(1, "sample").get("port");
    try {
      firewall("");
      String doctor = doctor();
      assertTrue(doctor, doctor.contains(cluster.host(home) + ":7001 does not answer"));
      assertTrue(doctor, doctor.contains(cluster.host(home) + ":7002 does not answer"));
      cluster.awaitHealth(other, "cannot connect to " + cluster.host(home) + ":7001");
      cluster.post(other, drain(), Map.of());
      cluster.awaitHealth(other, "cannot connect to the process at " + process);
      firewall(", 7001-7199");
      cluster.awaitHealth(other, "is drained. You can stop it now");
      assertEquals(pid, cluster.run(other, "%sample pid").success());
    } finally {
      firewall(", 7001-7199");
      cluster.call(other, "DELETE", drain(), null);
    }
    cluster.awaitHealth(other, "All is well");
    String doctor = doctor();
    assertTrue(doctor, doctor.contains("No problem found"));
  }

  @Test
  @SpoilsServers("a machine is shut down")
  public void systemdKeepsTheInterpretersUntilAShutdown() throws Exception {
    assumeTrue(
        "needs systemd and cgroup v2",
        Files.exists(Path.of("/lib/systemd/systemd")) && Shell.works("findmnt", "-t", "cgroup2"));
    cluster.put(other, "/interpreter/setting/restart/sample", null);
    cluster.script("kill", String.valueOf(home));
    writeUnits();
    machine("systemd", DISK + "/units");
    Turns.inTurn(FirewallAndSystemdCases::startCrashAndRestart);

    String note = cluster.note(other, "last");
    String paragraph = cluster.paragraph(other, note, "%sample sleep 8000");
    cluster.start(other, note, paragraph);
    cluster.awaitStatus(other, note, paragraph, "RUNNING");
    machine("systemctl", "start", "--no-block", "poweroff.target");
    cluster.await(
        "the end of the network",
        () -> machine("run-as-root", "ip", "link", "show", "eth0"),
        link -> link.contains("state DOWN"));
    assertEquals("FINISHED", cluster.statusOf(other, note, paragraph));
    assertEquals(List.of(), cluster.processes(other));
    // Otherwise a REST call waits for the home.
    cluster.changeProperty(other, "sample", "zeppelin.cluster.placement.policy", "least-loaded");
    cluster.run(other, "%sample pid").success();
  }

  private static void startCrashAndRestart() throws IOException, InterruptedException {
    machine("systemctl", "start", "network", "zeppelin");
    cluster.awaitOnline(3);
    cluster.run(home, "%sample set kept 42").success();
    awaitProcessAtHome();

    String crashed = unit("MainPID");
    String users = machine("run-as-root", "ps", "-o", "user=", "-C", "java");
    assertTrue(users, users.matches("(zeppelin\\s+)+"));
    machine("systemctl", "kill", "--signal=KILL", "--kill-who=main", "zeppelin");
    cluster.await("a new server", () -> unit("MainPID"), it -> !it.matches("0|" + crashed));
    awaitProcessAtHome();

    failUntilTheExit();
    awaitProcessAtHome();

    machine("systemctl", "stop", "zeppelin");
    assertEquals("success", unit("Result"));
    machine("systemctl", "start", "zeppelin");
    awaitProcessAtHome();
  }

  /**
   * Raft stops for an empty file, and finds another name at each start. The unit mends that name.
   */
  private static void failUntilTheExit() throws IOException, InterruptedException {
    Path exits = dir.resolve("n" + home + "/exits");
    cluster.script(
        "run",
        String.valueOf(home),
        "cd "
            + DISK
            + "/raft && sed -i s/^cluster=/wrong=/ member && truncate -s 0 raft/*/current/raft-meta.conf");
    cluster.await("status 75", () -> Files.readAllLines(exits), all -> all.contains("75"));
  }

  private static void awaitProcessAtHome() throws IOException, InterruptedException {
    cluster.awaitOnline(3);
    cluster.await(
        "the process at its server",
        () -> cluster.process(other, "sample").get("server").getAsString(),
        cluster.id(home)::equals);
    assertEquals("42", cluster.run(home, "%sample get kept").success());
  }

  /** A unit like Zeppelin's, the drop-in as it ships, and a network that ends at a shutdown. */
  private static void writeUnits() throws IOException {
    Path units = dir.resolve("n" + home + "/units");
    String dropIn = "zeppelin.service.d/zeppelin-cluster.conf";
    Files.createDirectories(units.resolve(dropIn).getParent());
    Files.copy(Balancer.conf(dropIn), units.resolve(dropIn));
    String oneshot = "[Service]\nType=oneshot\nRemainAfterExit=yes";
    Files.write(
        units.resolve("zeppelin.service"),
        List.of(
            oneshot,
            "ExecStart=/opt/zeppelin/bin/zeppelin-daemon.sh start",
            "ExecStop=/opt/zeppelin/bin/zeppelin-daemon.sh stop",
            "ExecStopPost=sed -i s/^wrong=/cluster=/ " + DISK + "/raft/member",
            "ExecStopPost=/bin/sh -c 'echo $$EXIT_STATUS >>" + DISK + "/exits'",
            "StandardOutput=append:" + DISK + "/logs/service.log",
            "Environment=ZEPPELIN_HOME=/opt/zeppelin JAVA_HOME=" + Launcher.JAVA,
            "Environment=ZEPPELIN_CONF_DIR=" + DISK + "/conf ZEPPELIN_LOG_DIR=" + DISK + "/logs",
            "Environment=ZEPPELIN_PID_DIR=" + DISK + "/run ZEPPELIN_IDENT_STRING=n" + home,
            "Environment='ZEPPELIN_JAVA_OPTS=" + RealCluster.FAST_START + "'"));
    Files.write(
        units.resolve("network.service"),
        List.of("[Unit]\nBefore=network-online.target", oneshot, "ExecStop=ip link set eth0 down"));
  }

  private static String unit(String property) throws IOException, InterruptedException {
    return machine("systemctl", "show", "--value", "--property=" + property, "zeppelin").trim();
  }

  private static String machine(String command, String... arguments)
      throws IOException, InterruptedException {
    List<String> all =
        new ArrayList<>(List.of(RealCluster.machineScript(), command, dir + "/machines/" + home));
    all.addAll(List.of(arguments));
    return cluster.execute(all);
  }

  /** Drops new connections, except to the web port, the module's ports, and these. */
  private static void firewall(String further) throws Exception {
    int raft = cluster.raftPort(home);
    String open = (raft - 1000) + ", " + raft + ", " + (raft + 1000) + further;
    machine(
        "run-as-root",
        "nft",
        "add table ip wall; flush table ip wall;"
            + " add chain ip wall in { type filter hook input priority 0; };"
            + " add rule ip wall in iifname eth0 tcp flags & (syn | ack) == syn"
            + " tcp dport != { "
            + open
            + " } drop");
  }

  private static String doctor() throws Exception {
    return cluster.script(
        "run",
        String.valueOf(other),
        "ZEPPELIN_CONF_DIR="
            + DISK
            + "/conf /opt/zeppelin-cluster/bin/zeppelin-cluster doctor /opt/zeppelin || true");
  }

  private static String drain() {
    return "/cluster/servers/" + cluster.id(home) + "/drain";
  }
}

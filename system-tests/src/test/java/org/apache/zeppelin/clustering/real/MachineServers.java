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
import org.apache.zeppelin.clustering.chaos.Shell;
import org.junit.rules.TemporaryFolder;

/** Shared servers, each on its own simulated machine. Without root, their tests are skipped. */
final class MachineServers extends SharedServers {

  /** With the README's ranges of ports. By load alone, each process would start on machine 2. */
  static final MachineServers THREE =
      new MachineServers(
          // While all disks hang, no server can store a vote, so the leader must stay.
          Launcher.with(Unusual.LONG_ELECTIONS),
          "zeppelin.server.rpc.portRange=7001:7001",
          "zeppelin.interpreter.rpc.portRange=7002:7199",
          "zeppelin.cluster.notes.storage=own",
          "zeppelin.metric.enable.prometheus=true",
          "1:zeppelin.cluster.labels=one",
          "2:zeppelin.cluster.labels=two",
          "2:zeppelin.cluster.weight=1000");

  /** The cases choose the machine of each process and the owner of each note, also with a page. */
  static final MachineServers LOCAL_FIRST =
      new MachineServers(
          Launcher.with(Unusual.NO_WARMING, Unusual.FIXED_OWNERS),
          "zeppelin.cluster.placement.policy=local-first",
          "2:zeppelin.cluster.labels=watched",
          "zeppelin.cluster.idle.check.ms=500",
          "zeppelin.cluster.interpreter.grace.ms=50000",
          "zeppelin.cluster.interpreter.tls="
              + System.getProperty("cluster.interpreter.tls", "prefer"));

  /** With room for the reserve of own storage. Only what is written takes memory. */
  static final String DISK_SIZE = "size=8g";

  private final List<Path> disks = new ArrayList<>();

  private MachineServers(Launcher launcher, String... settings) {
    super(launcher, settings);
  }

  @Override
  protected void before() throws Throwable {
    assumeTrue("this user may not create machines (root may)", RealCluster.hasMachines());
    try {
      super.before();
    } finally {
      if (cluster() == null) {
        unmountDisks();
      }
    }
  }

  @Override
  String[] options(TemporaryFolder files) throws IOException {
    for (int server = 1; this == THREE && server <= SERVERS; server++) {
      mountDisk(server);
    }
    return settingsAnd("--machines");
  }

  /** A file system for each machine, which a case can fill. */
  private void mountDisk(int server) throws IOException {
    Path disk = Files.createDirectories(dir().resolve("n" + server));
    try {
      Shell.run("mount", "-t", "tmpfs", "-o", DISK_SIZE + ",mode=755", "disk", disk.toString());
      disks.add(disk);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException(e);
    }
  }

  private void unmountDisks() throws IOException, InterruptedException {
    while (!disks.isEmpty()) {
      Shell.run("umount", "--lazy", disks.remove(0).toString());
    }
  }

  /** Also checks that no packet for a machine can leave this host afterwards. */
  @Override
  void stop() throws IOException, InterruptedException {
    try {
      super.stop();
      assertEquals("off", cluster().status(SERVERS).get("state").getAsString());
      String route = Shell.run("ip", "route", "show", "match", cluster().host(SERVERS));
      assertTrue(route, route.contains("unreachable"));
    } finally {
      unmountDisks();
    }
  }
}

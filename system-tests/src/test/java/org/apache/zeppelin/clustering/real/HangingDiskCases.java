// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertNotEquals;
import static org.junit.Assert.assertTrue;
import static org.junit.Assume.assumeTrue;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.After;
import org.junit.BeforeClass;
import org.junit.ClassRule;
import org.junit.Test;

/** Lets fsync hang on separate machines. */
public class HangingDiskCases {
  @ClassRule public static final SharedServers SHARED = MachineServers.THREE;

  private static RealCluster cluster;

  @BeforeClass
  public static void start() {

    assumeTrue("gcc is not installed", LocalProgram.find("gcc").isPresent());
    cluster = SHARED.cluster();
  }

  @After
  public void recover() throws Exception {
    fsync("0", 1, 2, 3);
    for (int server = 1; server <= 3; server++) {
      cluster.awaitReadiness(server, 200, "cluster");
      cluster.awaitHealth(server, "All is well");
    }
  }

  @Test
  public void othersTakeOverTheWorkOfALeader() throws Exception {
    String name = "leader";
    cluster.sampleSetting(name, Map.of());
    cluster.sampleSetting(name + "2", Map.of("zeppelin.cluster.placement.policy", "least-loaded"));
    String askPid = "%" + name + " pid";
    String pid = cluster.run(1, askPid).success();
    int sick = cluster.manager(1, name);
    int other = sick % 3 + 1;
    cluster.script("lead", String.valueOf(sick));
    String note = cluster.note(sick, name);
    List<String> accepted = new ArrayList<>(List.of(cluster.paragraph(sick, note, askPid)));
    String file = "/tmp/" + name;
    String running =
        cluster.paragraph(
            sick, note, "%" + name + " append " + file + " once\nwait " + file + ".end");
    cluster.start(sick, note, running);
    cluster.await("the start of the run", () -> on(sick, "cat " + file), "once"::equals);
    assertEquals(cluster.id(sick), cluster.owner(other, note));

    fsync("hang", sick);
    cluster.await(
        "an edit at a new owner",
        () -> {
          accepted.add(cluster.paragraph(other, note, askPid));
          return cluster.owner(other, note);
        },
        owner -> !owner.isEmpty() && !owner.equals(cluster.id(sick)));
    cluster.await("a new manager", () -> cluster.manager(other, name), manager -> manager != sick);
    // From Zeppelin 0.11 on, a session runs one paragraph at a time.
    on(sick, "touch " + file + ".end");
    assertEquals(pid, cluster.run(other, note, accepted.get(0)).success());
    cluster.awaitStatus(other, note, running, "FINISHED");
    assertEquals("once", on(sick, "cat " + file));

    cluster.awaitHealth(other, " of " + cluster.host(sick) + " hangs.");
    cluster.awaitHealth(sick, "Use another server");
    cluster.awaitReadiness(sick, 500, "its disk with the");
    for (String disk : List.of("metadata", "notes")) {
      cluster.await("the metric", () -> metric(sick, disk), line -> line.endsWith(" 1.0"));
      assertTrue(metric(other, disk).endsWith(" 0.0"));
    }
    cluster.run(other, "%" + name + "2 pid").success();
    assertNotEquals(sick, cluster.manager(other, name + "2"));

    recover();
    assertTrue(cluster.paragraphIds(sick, note).containsAll(accepted));
    assertEquals(pid, cluster.run(sick, askPid).success());
  }

  @Test
  public void ifAllDisksHangThePageSaysSoAndNotesStayReadable() throws Exception {
    String note = cluster.note(1, "all", "text");
    List<String> paragraphs = cluster.paragraphIds(1, note);
    fsync("hang", 1, 2, 3);
    for (int server = 1; server <= 3; server++) {
      cluster.awaitHealth(1, " of " + cluster.host(server) + " hangs.");
    }
    for (int server = 1; server <= 3; server++) {
      cluster.awaitHealth(server, "Edits and runs wait or fail");
      cluster.awaitReadiness(server, 200, "cluster");
      assertEquals(paragraphs, cluster.paragraphIds(server, note));
    }
  }

  private static void fsync(String delay, int... machines) throws Exception {
    for (int machine : machines) {
      cluster.script("fsync", String.valueOf(machine), delay);
    }
  }

  private static String on(int machine, String command) throws IOException, InterruptedException {
    return cluster.script("run", String.valueOf(machine), command).trim();
  }

  private static String metric(int server, String disk) throws IOException, InterruptedException {
    return cluster
        .metrics(server)
        .lines()
        .filter(line -> line.startsWith("zeppelin_cluster_disk_hanging{") && line.contains(disk))
        .findFirst()
        .orElse("");
  }
}

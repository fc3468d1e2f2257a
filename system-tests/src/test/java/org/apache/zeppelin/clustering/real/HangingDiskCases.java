// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertNotEquals;
import static org.junit.Assert.assertTrue;
import static org.junit.Assume.assumeTrue;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.After;
import org.junit.BeforeClass;
import org.junit.ClassRule;
import org.junit.Test;

/** Lets fsync hang on separate machines, and prints the time until work goes on. */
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
    othersTakeOver(true);
  }

  @Test
  public void othersTakeOverTheWorkOfAFollower() throws Exception {
    othersTakeOver(false);
  }

  private void othersTakeOver(boolean leads) throws Exception {
    String role = leads ? "leader" : "follower";
    cluster.sampleSetting(role, Map.of());
    cluster.sampleSetting(role + "2", Map.of());
    String askPid = "%" + role + " pid";
    String pid = cluster.run(1, askPid).success();
    int sick = cluster.manager(1, role);
    int other = sick % 3 + 1;
    cluster.script("lead", String.valueOf(leads ? sick : other));
    String note = cluster.note(sick, role);
    List<String> accepted = new ArrayList<>(List.of(cluster.paragraph(sick, note, askPid)));
    String file = "/tmp/" + role;
    String running =
        cluster.paragraph(
            sick, note, "%" + role + " append " + file + " once\nwait " + file + ".end");
    cluster.start(sick, note, running);
    cluster.await("the start of the run", () -> on(sick, "cat " + file), "once"::equals);
    assertEquals(cluster.id(sick), owner(other, note));

    fsync("hang", sick);
    long begin = System.nanoTime();
    cluster.await(
        "an edit at a new owner",
        () -> {
          accepted.add(cluster.paragraph(other, note, askPid));
          return owner(other, note);
        },
        owner -> !owner.isEmpty() && !owner.equals(cluster.id(sick)));
    print(role, "edits", begin);
    cluster.await("a new manager", () -> cluster.manager(other, role), manager -> manager != sick);
    // From Zeppelin 0.11 on, a session runs one paragraph at a time.
    on(sick, "touch " + file + ".end");
    assertEquals(pid, cluster.run(other, note, accepted.get(0)).success());
    print(role, "runs", begin);
    cluster.await(
        "the end of the run",
        () -> cluster.paragraphOf(other, note, running).get("status").getAsString(),
        "FINISHED"::equals);
    assertEquals("once", on(sick, "cat " + file));

    cluster.awaitHealth(other, " of " + cluster.host(sick) + " hangs.");
    cluster.awaitHealth(sick, "Use another server");
    cluster.awaitReadiness(sick, 500, "its disk with the");
    for (String disk : List.of("metadata", "notes")) {
      cluster.await("the metric", () -> metric(sick, disk), line -> line.endsWith(" 1.0"));
      assertTrue(metric(other, disk).endsWith(" 0.0"));
    }
    cluster.run(other, "%" + role + "2 pid").success();
    assertNotEquals(sick, cluster.manager(other, role + "2"));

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

  private static void print(String role, String work, long beginNanos) {
    System.out.printf(
        "fsync hangs on a %s: %s go on after %d ms%n",
        role, work, TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - beginNanos));
  }

  private static void fsync(String delay, int... machines) throws Exception {
    for (int machine : machines) {
      cluster.script("fsync", String.valueOf(machine), delay);
    }
  }

  private static String on(int machine, String command) throws IOException, InterruptedException {
    return cluster.script("run", String.valueOf(machine), command).trim();
  }

  private static JsonArray status(int asked, String list) throws IOException, InterruptedException {
    return cluster.get(asked, "/cluster/status").getAsJsonObject().getAsJsonArray(list);
  }

  private static String owner(int asked, String note) throws IOException, InterruptedException {
    for (JsonElement each : status(asked, "notes")) {
      if (each.getAsJsonObject().get("id").getAsString().equals(note)) {
        return each.getAsJsonObject().get("owner").getAsString();
      }
    }
    return "";
  }

  private static String metric(int server, String disk) throws IOException {
    try (InputStream text = URI.create(cluster.url(server) + "/metrics").toURL().openStream()) {
      return new String(text.readAllBytes(), StandardCharsets.UTF_8)
          .lines()
          .filter(line -> line.startsWith("zeppelin_cluster_disk_hanging{") && line.contains(disk))
          .findFirst()
          .orElse("");
    }
  }
}

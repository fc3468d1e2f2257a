// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.apache.zeppelin.clustering.real.OnYarn.SPARK;
import static org.apache.zeppelin.clustering.real.Texts.assertHas;
import static org.junit.Assert.assertEquals;

import com.google.gson.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/**
 * Switches off the machine of each server in turn, while two impersonated users work with Spark on
 * a YARN with Kerberos. {@code -Dcluster.hadoop.rounds=N} sets the number of power-offs.
 */
public class HadoopTrialIT {

  private static final int ROUNDS = Integer.getInteger("cluster.hadoop.rounds", 3);

  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  private RealCluster cluster;
  private Hadoop hadoop;
  private RealCluster ann;
  private RealCluster bob;

  @Test
  public void noPowerOffLosesAVariableOrRepeatsAParagraph() throws Exception {
    HadoopServers.assumePossible();
    List.of("kinit", "krb5kdc", "kadmin.local").forEach(LocalProgram::require);
    Path dir = folder.newFolder("cluster").toPath();
    Path shiro = folder.newFile().toPath();
    Logins.write(shiro);
    try (RealCluster started =
        HadoopServers.LAUNCHER.onMachines(
            dir, 3, "--hadoop", "--kerberos", "--shiro", shiro.toString())) {
      cluster = started;
      hadoop = new Hadoop(cluster, dir);
      logIn();
      startDrivers();

      for (int round = 1; round <= ROUNDS; round++) {
        powerOff((round - 1) % 3 + 1, round);
      }

      assertEquals("true", start(bob, 1, "println(query.isActive)").awaitEnd("FINISHED"));
      assertEquals("55", start(bob, 2, "println(sc.range(1, 11).sum.toInt)").awaitEnd("FINISHED"));
      hadoop.awaitOnlyApplicationsIn(() -> ann.processes(1));
      ann.delete(1, "/interpreter/setting/yarn");
      ann.await("the end of the processes", () -> ann.processes(1), List::isEmpty);
      hadoop.awaitOnlyApplicationsIn(() -> ann.processes(1));
    }
  }

  /** The logins of a server end with it. */
  private void logIn() throws Exception {
    ann = cluster.as(3, "ann", "spring");
    bob = cluster.as(3, "bob", "autumn");
  }

  private void startDrivers() throws Exception {
    JsonObject setting = SPARK.setting(ann, "yarn", Map.of());
    setting.getAsJsonObject("option").addProperty("perUser", "isolated");
    setting.getAsJsonObject("option").addProperty("isUserImpersonate", true);
    ann.post(1, "/interpreter/setting", setting);
    cancelInAFullQueue();
    start(ann, 1, "var rounds = 0").awaitEnd("FINISHED");
    start(bob, 2, "var rounds = 0\n" + OnYarn.START_QUERY).awaitEnd("FINISHED");
    assertOneDriverForEachUser();
  }

  /** YARN's ACLs let only Ann see and kill her application. */
  private void cancelInAFullQueue() throws Exception {
    String filler = hadoop.fillQueue();
    StartedParagraph waiting = start(ann, 1, "1");
    ann.await(
        "the reason of the wait",
        () -> waiting.read().toString(),
        shown -> shown.contains("waits in queue default") && shown.contains("not yet activated"));
    waiting.cancel();
    waiting.awaitEnd("ABORT");
    ann.await("the kill", hadoop::launched, all -> all.get(0).state.equals("KILLED"));
    hadoop.kill(filler);
  }

  /** Ann's note is on the machine that loses power, and Bob's is on another. */
  private void powerOff(int lost, int round) throws Exception {
    int survivor = lost % 3 + 1;
    String gate = "/tmp/gate" + round;
    List<Path> runs = List.of(onNode("/tmp/ann" + round), onNode("/tmp/bob" + round));
    List<StartedParagraph> printing =
        List.of(
            start(ann, lost, "rounds += 1\n" + SPARK.printUntil("/tmp/ann" + round, gate)),
            start(bob, survivor, "rounds += 1\n" + SPARK.printUntil("/tmp/bob" + round, gate)));
    cluster.await("the begin of both", () -> runs.stream().allMatch(Files::exists), all -> all);

    cluster.script("power-off", String.valueOf(lost));
    Files.createFile(onNode(gate));

    for (StartedParagraph run : printing) {
      assertHas(run.through(survivor).awaitEnd("FINISHED"), "line", "done");
    }
    for (Map.Entry<String, RealCluster> user : Map.of("ann", ann, "bob", bob).entrySet()) {
      assertEquals(
          user.getKey() + " " + round,
          start(user.getValue(), survivor % 3 + 1, "println(sc.sparkUser + \" \" + rounds)")
              .awaitEnd("FINISHED"));
    }
    for (Path file : runs) {
      assertEquals(List.of("ran"), Files.readAllLines(file));
    }
    cluster.script("boot", String.valueOf(lost));
    cluster.awaitOnline(3);
    logIn();
    assertOneDriverForEachUser();
  }

  private Path onNode(String path) {
    return hadoop.disk().resolve(path.substring(1));
  }

  private void assertOneDriverForEachUser() throws Exception {
    assertEquals(
        List.of("ann KILLED", "ann RUNNING", "bob RUNNING"),
        hadoop.launched().stream()
            .map(application -> application.user + " " + application.state)
            .collect(Collectors.toList()));
  }

  private static StartedParagraph start(RealCluster user, int server, String code)
      throws Exception {
    return new StartedParagraph(user, server, "%yarn\n" + code);
  }
}

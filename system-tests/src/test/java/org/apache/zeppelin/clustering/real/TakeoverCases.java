// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertNotEquals;

import com.google.gson.JsonObject;
import java.util.List;
import org.junit.BeforeClass;
import org.junit.ClassRule;
import org.junit.Test;

/** Tests interpreter processes whose manager is killed. */
public class TakeoverCases {

  private static final int SERVERS = 3;
  private static final String SETTING = "sample";

  @ClassRule public static final SharedServers SHARED = SharedServers.USUAL;

  private static RealCluster cluster;

  @BeforeClass
  public static void up() {
    cluster = SHARED.cluster();
  }

  @Test
  public void confValuesOutliveADrainAndARestartBeforeTheFirstCode() throws Exception {
    String restart = "/interpreter/setting/restart/" + SETTING;
    cluster.put(1, restart, null);
    cluster.run(1, "%sample.conf\ntarget staging").success();
    for (String step : List.of("drain", "stop", "start")) {
      cluster.script(step, "1");
    }
    cluster.awaitOnline(SERVERS);
    assertEquals("staging", cluster.run(1, "%sample property target").success());
    cluster.put(1, restart, null);
  }

  @Test
  public void processKeepsItsVariablesWhenItsManagerIsKilled() throws Exception {
    String pid = cluster.run(1, "%sample pid").success();
    cluster.run(2, "%sample set colour green").success();
    JsonObject before = cluster.process(1, SETTING);
    int first = cluster.manager(1, SETTING);
    cluster.script("kill", String.valueOf(first));

    for (int server : GuardedServers.others(first)) {
      assertEquals("green", cluster.run(server, "%sample get colour").success());
      assertEquals(pid, cluster.run(server, "%sample pid").success());
      assertEquals(before.get("epoch"), cluster.process(server, SETTING).get("epoch"));
    }
    int second = cluster.manager(GuardedServers.others(first).get(0), SETTING);
    assertNotEquals(first, second);

    cluster.script("start", String.valueOf(first));
    cluster.awaitOnline(SERVERS);
    assertEquals("green", cluster.run(first, "%sample get colour").success());
    assertEquals(second, cluster.manager(first, SETTING));

    // The new manager can stop the process.
    cluster.put(first, "/interpreter/setting/restart/" + SETTING, null);
    cluster.await("the process is removed", () -> cluster.processes(first), List::isEmpty);
    cluster.await(
        "the process has ended",
        () -> ProcessHandle.of(Long.parseLong(pid)).filter(ProcessHandle::isAlive).isPresent(),
        alive -> !alive);
    assertNotEquals(pid, cluster.run(second, "%sample pid").success());
  }

  @Test
  public void processThatIsLostWithItsManagerIsReplaced() throws Exception {
    String pid = cluster.run(1, "%sample pid").success();
    int first = cluster.manager(1, SETTING);
    ProcessHandle.of(Long.parseLong(pid)).orElseThrow().destroyForcibly();
    cluster.script("kill", String.valueOf(first));
    int other = GuardedServers.others(first).get(0);
    String next =
        cluster
            .await(
                "a run in a new process",
                () -> cluster.run(other, "%sample pid"),
                run -> run.code.equals("SUCCESS"))
            .success();
    assertNotEquals(pid, next);
    cluster.script("start", String.valueOf(first));
    cluster.awaitOnline(SERVERS);
    assertEquals(next, cluster.run(first, "%sample pid").success());
  }
}

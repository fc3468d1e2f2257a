// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertNotEquals;

import com.google.gson.JsonObject;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.ClassRule;
import org.junit.Test;

/**
 * Tests a real Spark driver, which Zeppelin's launcher starts with {@code spark-submit}, on three
 * servers.
 */
@SpoilsServers("a server is drained")
public class SparkCases {

  /** The folder of the interpreter, for the option {@code --interpreter}. */
  static final String INTERPRETER =
      Path.of(System.getProperty("cluster.script"))
          .resolveSibling("spark/target/interpreter/spark")
          .toString();

  /** The Spark of that interpreter. The one in the caller's SPARK_HOME can need an older Java. */
  static final String HOME =
      Path.of(System.getProperty("cluster.script"))
          .resolveSibling("spark/target/spark-" + System.getProperty("spark.version"))
          .toString();

  private static final int SERVERS = 3;
  private static final int ROWS = 50;

  @ClassRule public static final SharedServers SHARED = UnequalServers.THREE;

  private final RealCluster cluster = SHARED.cluster();

  private static String text(JsonObject paragraph) {
    JsonObject results = paragraph.getAsJsonObject("results");
    return results == null || results.getAsJsonArray("msg").size() == 0
        ? ""
        : results.getAsJsonArray("msg").get(0).getAsJsonObject().get("data").getAsString();
  }

  @Test
  public void sharedDriverSurvivesTheLossOfItsManagerAndEndsWithARestartOrADrain()
      throws Exception {
    cluster.run(1, "%spark create temporary view numbers as select id from range(10)").success();
    assertEquals("45", cluster.run(2, "%spark select sum(id) from numbers").success());
    JsonObject process = cluster.process(3, "spark");
    ProcessHandle driver = ProcessHandle.of(process.get("pid").getAsLong()).orElseThrow();
    int manager = cluster.numberOf(3, process.get("server").getAsString());
    int owner = manager % SERVERS + 1;
    int third = owner % SERVERS + 1;
    long pid = Long.parseLong(cluster.run(1, "%sample pid").success());
    ProcessHandle neighbour = ProcessHandle.of(pid).orElseThrow();
    assertEquals(manager, cluster.manager(1, "sample"));
    // The query returns a row about every 250 ms.
    String note = cluster.note(owner, "long");
    String query = "%spark select id, pause(250 + id) from range(0, " + ROWS + ", 1, " + ROWS + ")";
    String paragraph = cluster.paragraph(owner, note, query);
    Browser browser = Browser.open(cluster, third, note);
    try {
      cluster.start(owner, note, paragraph);
      cluster.await("rows", () -> browser.pieces(paragraph), pieces -> pieces.size() > 2);
    } finally {
      browser.close();
    }
    cluster.awaitStatus(third, note, paragraph, "RUNNING");
    cluster.script("kill", String.valueOf(manager));
    cluster.awaitStatus(third, note, paragraph, "FINISHED");
    List<String> ids =
        text(cluster.paragraphOf(third, note, paragraph))
            .lines()
            .map(line -> line.split("\t")[0])
            .collect(Collectors.toList());
    assertEquals(
        LongStream.range(0, ROWS).mapToObj(String::valueOf).collect(Collectors.toList()), ids);
    assertEquals("45", cluster.run(third, "%spark select sum(id) from numbers").success());
    assertEquals(driver.pid(), cluster.process(third, "spark").get("pid").getAsLong());
    assertNotEquals(process.get("server"), cluster.process(third, "spark").get("server"));

    // A restart of the interpreter also ends a process that was taken over.
    assertEquals(String.valueOf(pid), cluster.run(third, "%sample pid").success());
    cluster.put(third, "/interpreter/setting/restart/sample", null);
    cluster.await("end of the other process", neighbour::isAlive, alive -> !alive);
    cluster.script("start", String.valueOf(manager));
    cluster.awaitOnline(SERVERS);
    assertNotEquals(manager, cluster.manager(third, "spark"));
    assertEquals("45", cluster.run(third, "%spark select sum(id) from numbers").success());
    cluster.put(third, "/interpreter/setting/restart/spark", null);
    cluster.await("end of the driver", driver::isAlive, alive -> !alive);
    cluster.await("the end of the process", () -> cluster.processes(owner), List::isEmpty);

    drainDuringAStreamingQuery(owner);
  }

  /** The drain waits for the query and names it. */
  private void drainDuringAStreamingQuery(int server) throws Exception {
    cluster.run(server, "%spark stream sales").success();
    long pid = cluster.process(server, "spark").get("pid").getAsLong();
    ProcessHandle driver = ProcessHandle.of(pid).orElseThrow();
    int manager = cluster.manager(server, "spark");
    int other = manager % SERVERS + 1;
    String[] command = {"drain", String.valueOf(manager), "--restart-processes"};
    FutureTask<String> drain = new FutureTask<>(() -> cluster.script(command));
    new Thread(drain, "drain").start();
    cluster.awaitText(
        "the name of the query",
        () -> CommandLine.run(cluster, other, "servers"),
        "waiting for spark-shared_process (streaming queries: sales)");
    cluster.await(
        "a waiting driver below the default of idle.cpu.percent",
        () -> cluster.statusOfProcess("spark"),
        it -> it.has("cpuUsed") && it.get("cpuUsed").getAsLong() < 100);
    cluster.run(other, "%spark stop").success();
    cluster.await("the end of the process", () -> cluster.processes(other), List::isEmpty);
    cluster.await("end of the driver", driver::isAlive, alive -> !alive);
    drain.get();
  }
}

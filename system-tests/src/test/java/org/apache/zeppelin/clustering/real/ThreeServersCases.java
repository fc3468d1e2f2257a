// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import org.junit.BeforeClass;
import org.junit.ClassRule;
import org.junit.Test;

/** Tests interpreter processes that three real servers share. */
@NeedsUnusedServers("no process has run")
public class ThreeServersCases {

  private static final int SERVERS = 3;
  private static final String SETTING = "sample";
  // An interpreter process logs these for each call of init, and for each new interpreter.
  private static final String INITIALISED = "Creating RemoteInterpreterEventClient";
  private static final String INSTANTIATED =
      "Instantiate interpreter org.apache.zeppelin.clustering.sample";

  @ClassRule public static final SharedServers SHARED = SharedServers.THREE;

  private static final Set<String> PIDS = new TreeSet<>();

  private static RealCluster cluster;
  private static Path dir;

  /** Runs that begin at the same time on all servers start the process of all cases. */
  @BeforeClass
  public static void runAtOnce() throws Exception {
    cluster = SHARED.cluster();
    dir = SHARED.dir();
    List<Callable<String>> runs = new ArrayList<>();
    for (int i = 0; i < 5 * SERVERS; i++) {
      int server = 1 + i % SERVERS;
      // Not concurrently, because Zeppelin itself cannot create two notes at the same time.
      String note = cluster.note(server, "at-once-" + i);
      String paragraph = cluster.paragraph(server, note, "%sample pid");
      runs.add(() -> cluster.run(server, note, paragraph).success());
    }
    ExecutorService threads = Executors.newCachedThreadPool();
    try {
      for (Future<String> run : threads.invokeAll(runs)) {
        PIDS.add(run.get());
      }
    } finally {
      threads.shutdownNow();
    }
  }

  @Test
  public void paragraphsAtOnceStartAndInitialiseOneProcess() throws Exception {
    JsonObject process = cluster.process(1, SETTING);
    assertEquals(Set.of(process.get("pid").getAsString()), PIDS);
    assertEquals("RUNNING", process.get("state").getAsString());
    assertEquals(1, SHARED.liveProcesses("sample-shared_process"));

    cluster.run(2, "%sample set colour green").success();
    assertEquals("green", cluster.run(3, "%sample get colour").success());
    assertEquals(1, processesSaid(INITIALISED));
    assertEquals(1, processesSaid(INSTANTIATED));
  }

  /** The number of lines in all log files that contain the text. */
  private static long processesSaid(String text) throws Exception {
    long count = 0;
    for (Path log : logs()) {
      count += Files.readAllLines(log).stream().filter(line -> line.contains(text)).count();
    }
    return count;
  }

  @Test
  public void errorMessageOfTheInterpreterIsShown() throws Exception {
    RealCluster.Outcome outcome = cluster.run(2, "%sample throw the tank is empty");
    assertEquals("ERROR", outcome.code);
    assertTrue(outcome.text, outcome.text.contains("the tank is empty"));
  }

  @Test
  public void clusterModeOfZeppelinIsNotStarted() throws Exception {
    int logs = 0;
    for (Path log : logs()) {
      logs++;
      String said = Files.readString(log);
      for (String word :
          List.of(
              "ClusterManagerServer.java",
              "ClusterManagerClient.java",
              "Cluster mode is enabled",
              "io.atomix")) {
        assertFalse(word + " in " + log, said.contains(word));
      }
    }
    assertTrue("only " + logs + " logs", logs > SERVERS);
  }

  /** Reads only the directories of logs. In others, files can disappear while they are listed. */
  private static List<Path> logs() throws Exception {
    List<Path> logs = new ArrayList<>();
    for (int server = 1; server <= SERVERS; server++) {
      Path directory = dir.resolve("n" + server).resolve("logs");
      try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, "*.log")) {
        files.forEach(logs::add);
      }
    }
    return logs;
  }

  @Test
  public void allServersReturnTheSameServersAndProcesses() throws Exception {
    List<String> ids =
        cluster.servers(1).stream()
            .map(s -> s.get("id").getAsString())
            .collect(Collectors.toList());
    for (int server = 1; server <= SERVERS; server++) {
      assertEquals(
          ids,
          cluster.servers(server).stream()
              .map(s -> s.get("id").getAsString())
              .collect(Collectors.toList()));
      assertEquals(
          1, cluster.servers(server).stream().filter(s -> s.get("leader").getAsBoolean()).count());
      assertEquals(
          cluster.process(1, SETTING).get("epoch"), cluster.process(server, SETTING).get("epoch"));
    }
  }

  @Test
  public void restApiOfZeppelinsClusterModeIsSupported() throws Exception {
    JsonObject process = cluster.process(1, SETTING);
    String manager = process.get("server").getAsString();
    String group = process.get("interpreterGroupId").getAsString();
    for (int server = 1; server <= SERVERS; server++) {
      int named = 0;
      for (JsonElement node : cluster.get(server, "/cluster/nodes").getAsJsonArray()) {
        JsonObject properties = node.getAsJsonObject().getAsJsonObject("properties");
        for (JsonElement name : properties.getAsJsonArray("INTP_PROCESS_LIST")) {
          assertEquals(group, name.getAsString());
          assertEquals(manager, node.getAsJsonObject().get("NODE_NAME").getAsString());
          named++;
        }
      }
      assertEquals(1, named);
      for (String asked : List.of("all", group)) {
        JsonArray found =
            cluster.get(server, "/cluster/node/" + manager + "/" + asked).getAsJsonArray();
        assertEquals(1, found.size());
        assertEquals(
            process.get("port"),
            found.get(0).getAsJsonObject().getAsJsonObject("properties").get("INTP_TSERVER_PORT"));
      }
    }
  }
}

// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;

import java.util.List;
import java.util.Map;
import org.junit.ClassRule;
import org.junit.Test;

/** Tests conf paragraphs, which set properties of an interpreter process before it starts. */
public class ConfCases {

  private static final int SERVERS = 3;
  private static final String STARTED = "already been launched";

  @ClassRule public static final SharedServers SHARED = UnequalServers.THREE;

  private final RealCluster cluster = SHARED.cluster();

  @Test
  public void propertiesApplyOnEveryServerAndOutliveTheirProcessUntilARestart() throws Exception {
    // A restart on another server also ends properties that no process has yet.
    cluster.run(1, "%sample.conf\nearly yes").success();
    restart(null);
    assertEquals("", cluster.run(1, "%sample.conf\nsize 5").success());
    assertEquals("", cluster.run(2, "%sample.conf\ncolour red").success());
    for (int server = SERVERS; server >= 1; server--) {
      assertEquals("5", cluster.run(server, "%sample property size").success());
      assertEquals("red", cluster.run(server, "%sample property colour").success());
    }
    for (int server = 1; server <= SERVERS; server++) {
      RealCluster.Outcome late = cluster.run(server, "%sample.conf\nsize 6");
      assertEquals(late.toString(), "ERROR", late.code);
      assertTrue(late.text, late.text.contains(STARTED));
      assertEquals("", cluster.run(server, "%sample.conf\nsize 5").success());
    }
    assertEquals("none", cluster.run(1, "%sample property early").success());
    // The libraries are in the folder of the server that started the process.
    String manager = cluster.process(1, "sample").get("server").getAsString();
    String folder = "/n" + cluster.numberOf(1, manager) + "/";
    String libraries = cluster.run(1, "%sample property zeppelin.interpreter.localRepo").success();
    assertTrue(libraries, libraries.contains(folder));
    process().destroyForcibly();
    assertEquals("5", sizeInNextProcess(1));
    process().destroy();
    assertEquals("5", sizeInNextProcess(2));
    cluster.post(1, "/cluster/processes/sample-shared_process/stop", null);
    assertEquals("5", sizeInNextProcess(3));
    restart(Map.of("noteId", cluster.note(3, "restarts conf")));
    assertEquals("none", sizeInNextProcess(1));
  }

  private void restart(Map<String, String> note) throws Exception {
    cluster.put(3, "/interpreter/setting/restart/sample", note);
  }

  private ProcessHandle process() throws Exception {
    return ProcessHandle.of(cluster.process(1, "sample").get("pid").getAsLong()).orElseThrow();
  }

  private String sizeInNextProcess(int server) throws Exception {
    cluster.await("the end of the process", () -> cluster.processes(server), List::isEmpty);
    return cluster.run(server, "%sample property size").success();
  }
}

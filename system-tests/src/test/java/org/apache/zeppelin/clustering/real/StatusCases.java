// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertNotEquals;
import static org.junit.Assert.assertTrue;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.util.stream.StreamSupport;
import org.junit.BeforeClass;
import org.junit.ClassRule;
import org.junit.Test;

/** Tests the status and the events, through REST and the command line of the jar. */
public class StatusCases {

  private static final int SERVERS = 3;

  @ClassRule public static final SharedServers SHARED = StoppedServersIT.SHARED;

  private static RealCluster cluster;

  @BeforeClass
  public static void up() {
    cluster = SHARED.cluster();
  }

  private static JsonObject status(int server) throws IOException, InterruptedException {
    return cluster.get(server, "/cluster/status").getAsJsonObject();
  }

  private static String level(JsonObject status) {
    return status.getAsJsonArray("health").get(0).getAsJsonObject().get("level").getAsString();
  }

  private static JsonObject find(JsonArray all, String field, String value) {
    return StreamSupport.stream(all.spliterator(), false)
        .map(JsonElement::getAsJsonObject)
        .filter(each -> each.has(field) && each.get(field).getAsString().equals(value))
        .findFirst()
        .orElseGet(JsonObject::new);
  }

  @Test
  public void everyServerShowsUseAndEventsOfAProcess() throws Exception {
    // A server that was away at the start of a process need not have its event.
    cluster.put(1, "/interpreter/setting/restart/sample", null);
    String note = cluster.note(1, "status-" + System.nanoTime(), "%sample pid");
    cluster.run(1, note, cluster.paragraphIds(1, note).get(0)).success();
    String group = cluster.process(1, "sample").get("interpreterGroupId").getAsString();
    for (int server = 1; server <= SERVERS; server++) {
      int asked = server;
      JsonObject status =
          cluster.await(
              "the use and the event of the process",
              () -> status(asked),
              s -> {
                JsonObject process =
                    find(s.getAsJsonArray("processes"), "interpreterGroupId", group);
                return process.has("memoryUsed")
                    && process.has("cpuUsed")
                    && process.has("lastUse")
                    && find(s.getAsJsonArray("events"), "subject", group).has("id");
              });
      assertEquals("ok", level(status));
      assertTrue(status.get("majority").getAsBoolean());
      assertEquals(SERVERS, status.getAsJsonArray("servers").size());
      for (JsonElement each : status.getAsJsonArray("servers")) {
        JsonObject shown = each.getAsJsonObject();
        assertTrue(shown.toString(), shown.get("diskFree").getAsLong() > 0);
        assertTrue(shown.toString(), shown.getAsJsonArray("cpuSamples").size() > 0);
      }
      assertTrue(
          find(status.getAsJsonArray("notes"), "id", note).get("path").getAsString().length() > 1);
      JsonObject started = find(status.getAsJsonArray("events"), "subject", group);
      long id = started.get("id").getAsLong();
      assertEquals(
          started,
          find(
              cluster.get(server, "/cluster/events?after=" + (id - 1)).getAsJsonArray(),
              "subject",
              group));
    }
  }

  /** {@code CommandsTest} has all commands, with a mock of the server. */
  @Test
  public void theCommandLineUnderstandsTheAnswers() throws Exception {
    String note = cluster.note(2, "shown", "%sample pid");
    String pid = cluster.run(2, "%sample pid").success();

    assertTrue(CommandLine.run(cluster, 1, "servers").contains(cluster.id(3)));
    assertTrue(CommandLine.run(cluster, 1, "processes").contains(pid));
    assertTrue(CommandLine.run(cluster, 1, "notes").contains(note));
    assertNotEquals("", CommandLine.run(cluster, 1, "logs", "sample-shared_process"));
    assertNotEquals("", CommandLine.run(cluster, 1, "events"));
  }
}

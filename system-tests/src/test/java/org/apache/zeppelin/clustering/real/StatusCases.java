// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.StreamSupport;
import org.junit.BeforeClass;
import org.junit.ClassRule;
import org.junit.Test;

/** Tests {@code GET /api/cluster/status} and {@code GET /api/cluster/events}. */
public class StatusCases {

  private static final int SERVERS = 3;
  private static final Duration LONGEST_ANSWER = Duration.ofSeconds(3);

  @ClassRule public static final SharedServers SHARED = SharedServers.USUAL;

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

  @Test
  public void withoutAMajorityErrorsNameTheMissingServersAndTheStatusStays() throws Exception {
    String note = cluster.note(1, "minority");
    String paragraph = cluster.paragraph(1, note, "%sample pid");
    status(1);
    cluster.script("kill", "2");
    cluster.script("kill", "3");

    List<String> refusals =
        List.of(
            assertThrows(IOException.class, () -> cluster.note(1, "nowhere")).getMessage(),
            cluster.await(
                "an error for the open note",
                () -> cluster.raw(1, "/notebook/" + note),
                answer -> answer.startsWith("503")),
            cluster.refused(1, "/notebook/run/" + note + "/" + paragraph, Map.of()));
    for (String refusal : refusals) {
      assertTrue(refusal, refusal.contains(cluster.id(2)) && refusal.contains(cluster.id(3)));
    }
    JsonObject status = cluster.await("the loss", () -> status(1), s -> level(s).equals("error"));
    assertFalse(status.get("majority").getAsBoolean());
    assertEquals(SERVERS, status.getAsJsonArray("servers").size());
    long before = System.nanoTime();
    assertEquals("error", level(status(1)));
    Duration took = Duration.ofNanos(System.nanoTime() - before);
    assertTrue("answered after " + took, took.compareTo(LONGEST_ANSWER) < 0);

    cluster.script("start", "2");
    cluster.await(
        "a run with a majority",
        () -> cluster.run(1, "%sample pid"),
        run -> run.code.equals("SUCCESS"));
    cluster.script("start", "3");
    cluster.awaitOnline(SERVERS);
    status = cluster.await("all is well", () -> status(1), s -> level(s).equals("ok"));
    assertTrue(status.get("majority").getAsBoolean());
    assertTrue(status.toString(), status.getAsJsonArray("events").toString().contains("again"));
  }
}

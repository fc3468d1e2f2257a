// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;

import com.google.gson.JsonObject;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;
import org.junit.ClassRule;
import org.junit.Test;

/** A user's mistake gets a clear error, and breaks nothing else. */
public class MistakesCases {
  @ClassRule public static final SharedServers SHARED = StoppedServersIT.SHARED;

  private static final String HALF_TYPED = "%sample(a=1";
  private static final String FULL = "zeppelin.cluster.jobs.waiting.max";

  private final RealCluster cluster = SHARED.cluster();

  private static void assertHas(Object whole, String part) {
    assertTrue(whole.toString(), whole.toString().contains(part));
  }

  private static void assertRefused(int status, String reason, HttpResponse<String> answer) {
    assertEquals(answer.body(), status, answer.statusCode());
    assertHas(answer.body(), reason);
  }

  @Test
  public void aHalfTypedHeaderFailsOnlyItsParagraph() throws Exception {
    String note = cluster.note(1, "half-typed", "%sample echo former", "%sample echo other");
    String broken = cluster.paragraphIds(1, note).get(0);
    String revision;
    try (Browser page = Browser.open(cluster, 1, note)) {
      page.commitText(note, broken, HALF_TYPED);
      page.awaitHeard("PARAGRAPH", HALF_TYPED);
      JsonObject history =
          page.ask(
              "CHECKPOINT_NOTE",
              Map.of("noteId", note, "commitMessage", "half"),
              "LIST_REVISION_HISTORY");
      revision = ZeppelinClient.objects(history.get("revisionList")).get(0).get("id").getAsString();
    }
    String clone =
        cluster
            .post(1, "/notebook/" + note, Map.of("name", "clone", "notePath", "/clone"))
            .getAsString();
    try (Browser page = Browser.open(cluster, 1, clone)) {
      page.ask("UPDATE_PERSONALIZED_MODE", Map.of("id", clone, "personalized", "true"), "NOTE");
      // This job ends before Zeppelin would clear its paragraph for the start.
      page.run(cluster.paragraphIds(1, clone).get(1), "%nosuch code");
      page.run(broken, HALF_TYPED);
      page.awaitHeard("PARAGRAPH", "its header cannot be read");
    }
    String file = cluster.get(1, "/notebook/export/" + note).getAsString();
    String imported =
        RestClient.body(cluster.callText(1, "POST", "/notebook/import?notePath=/imported", file))
            .getAsString();

    cluster.script("drain", "1");
    cluster.script("undrain", "1");

    try (Browser page = Browser.open(cluster, 2, clone)) {
      // Only the user's copies have these results.
      assertHas(page.awaitFirst("NOTE"), "its header cannot be read");
      assertHas(page.awaitFirst("NOTE"), "nosuch not found");
    }
    try (Browser page = Browser.open(cluster, 2, note)) {
      Map<String, String> which = Map.of("noteId", note, "revisionId", revision);
      assertHas(page.ask("NOTE_REVISION", which, "NOTE_REVISION"), HALF_TYPED);
      assertHas(page.ask("SET_NOTE_REVISION", which, "SET_NOTE_REVISION"), "true");
    }
    for (String each : List.of(note, imported)) {
      List<String> ids = cluster.paragraphIds(2, each);
      assertEquals(HALF_TYPED, cluster.paragraphOf(2, each, ids.get(0)).get("text").getAsString());
      cluster.post(2, "/notebook/job/" + each + "?blocking=true", null);
      cluster.awaitBody(2, "/cluster/runs/" + each, "failed", "its header cannot be read");
      assertEquals("READY", cluster.statusOf(2, each, ids.get(1)));
      assertEquals("other", cluster.run(2, each, ids.get(1)).success());
    }
    cluster.put(
        2,
        "/notebook/" + note + "/paragraph/" + broken,
        Map.of("text", HALF_TYPED + ") echo mended"));
    assertEquals("mended", cluster.run(2, note, broken).success());
    cluster.awaitOnline(SharedServers.SERVERS);
  }

  @Test
  public void aRefusedPropertyIsABadRequest() throws Exception {
    JsonObject setting = cluster.setting(1, "sample");
    setting.addProperty("name", "refused");
    ZeppelinClient.setProperty(setting, "zeppelin.cluster.process.memory.max.mb", "lots");
    assertRefused(
        400, "Nothing was saved", cluster.call(1, "POST", "/interpreter/setting", setting));
    String path = "/interpreter/setting/sample";
    assertRefused(400, "Nothing was saved", cluster.call(1, "PUT", path, setting));
    assertRefused(
        400, "needs an option", cluster.call(1, "PUT", path, Map.of("properties", Map.of())));
    assertFalse(cluster.get(1, "/interpreter/setting").toString().contains("\"lots\""));
  }

  @Test
  public void aStartBeyondAThousandWaitingOnesIsRefusedWithoutAnEffect() throws Exception {
    cluster.sampleSetting("busy", Map.of());
    String note = cluster.note(1, "full");
    String slow = cluster.paragraph(1, note, "%busy sleep 600000");
    String job = "/notebook/job/" + note + "/" + slow;
    cluster.start(1, note, slow);
    cluster.awaitStatus(1, note, slow, "RUNNING");
    cluster.run(1, "%sample call " + note + (" " + slow).repeat(999)).success();
    cluster.start(2, note, slow);

    Map<String, ?> values = Map.of("params", Map.of("day", "refused"));
    assertRefused(429, FULL, cluster.call(1, "POST", job, values));
    assertRefused(429, FULL, cluster.call(2, "POST", job.replace("/job/", "/run/"), values));
    assertHas(cluster.run(1, "%sample call " + note + " " + slow), FULL);
    try (Browser page = Browser.open(cluster, 3, note)) {
      page.run(slow, "%busy echo refused");
      page.awaitHeard("ERROR_INFO", FULL);
    }
    assertFalse(cluster.paragraphOf(1, note, slow).toString().contains("refused"));

    cluster.delete(2, job);
    assertEquals("again", cluster.runIn(2, note, "%busy echo again").success());
  }
}

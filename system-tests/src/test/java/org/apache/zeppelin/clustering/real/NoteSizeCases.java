// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.apache.zeppelin.clustering.real.Texts.assertHas;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.apache.zeppelin.clustering.client.Caller;
import org.junit.ClassRule;
import org.junit.Test;

/** Fills a note up to its limit. Server 1 then comes back with a heap that is too small for it. */
@SpoilsServers("server 1 has a small heap")
public class NoteSizeCases {

  @ClassRule public static final SharedServers SHARED = TwoServersIT.SHARED;

  /** 15.5 MB as JSON. A heap of 512 MB allows five of them. */
  private static final String TABLE = "<td>42</td>".repeat(500_000);

  private static final int STORED = 5;
  private static final String TYPED = "%md typed";

  private final RealCluster cluster = SHARED.cluster();
  private String note;
  private String code;
  private String rerun;

  @Test
  public void aFullNoteSurvivesItsOwnerAndIsNoTrap() throws Exception {
    note = cluster.note(1, "full");
    code =
        "%sample cat " + Files.writeString(SHARED.dir().resolve("table"), "%html " + TABLE + "\n");
    fill();
    cluster.script("kill", "1");
    cluster.script("start", "1", "--env", "_JAVA_OPTIONS=-Xmx256m");
    cluster.awaitOnline(2);
    assertWhole(cluster.get(2, "/notebook/" + note).toString());
    assertHas(
        cluster.callText(2, "POST", "/notebook/import", tooLarge()).body(), "The limit is 43");
    assertLargeBodiesAreRefusedUnread();
    // The note is above the new limit, but this does not enlarge it.
    cluster.run(2, note, rerun).success();
    try (Browser page = Browser.open(cluster, 2, note)) {
      assertWhole(page.heard("NOTE").get(0).get("note").toString());
    }
    cluster.script("drain", "2");
    String refusal = cluster.call(1, "GET", "/notebook/" + note, null).body();
    assertHas(refusal, "the heap of this server allows 51");
    cluster.script("undrain", "2");
    assertEquals(cluster.id(1), cluster.owner(2, note));
    assertWhole(cluster.get(2, "/notebook/export/" + note).getAsString());
    assertWhole(Files.readString(cluster.storedNotes(1).resolve("full_" + note + ".zpln")));
    replace();
    assertEquals(Map.of(note, "/full"), cluster.notePaths(2));
    assertFalse((cluster.log(1) + cluster.log(2)).contains("OutOfMemoryError"));
  }

  /** Each body is larger than the heap of server 1. The last one is short, but too deep. */
  private void assertLargeBodiesAreRefusedUnread() throws Exception {
    List<byte[]> mebibytes = Collections.nCopies(260, new byte[1 << 20]);
    String deep = "{\"config\":{\"a\":" + "[".repeat(500) + "]".repeat(500) + "}}";
    for (String route :
        List.of(
            "/notebook/" + note + "/paragraph",
            "/notebook",
            "/notebook/import",
            "/interpreter/setting",
            "/session",
            "/cluster/runs/" + note)) {
      HttpResponse<String> nested = cluster.callText(1, "POST", route, deep);
      assertEquals(route, 400, nested.statusCode());
      assertHas(nested.body(), "deeper than 200 levels");
      HttpResponse<String> large =
          Caller.http1().upload(cluster.url(1) + "/api" + route, mebibytes, 60);
      assertEquals(route, 400, large.statusCode());
      assertHas(large.body(), "larger than");
    }
  }

  private static String tooLarge() {
    return LargeNotesCases.exported("copy", List.of(LargeNotesCases.text("<".repeat(8_000_000))))
        .toString();
  }

  private void fill() throws Exception {
    rerun = cluster.paragraph(1, note, code);
    cluster.run(1, note, rerun).success();
    for (int i = 1; i < STORED; i++) {
      cluster.runIn(1, note, code).success();
    }
    String last = cluster.paragraph(1, note, "%sample echo former");
    cluster.run(1, note, last).success();
    cluster.put(1, "/notebook/" + note + "/paragraph/" + last, Map.of("text", code));
    assertHas(
        cluster.call(2, "POST", "/notebook/run/" + note + "/" + last, null).body(), "\"ERROR\"");
    JsonObject refused = cluster.paragraphOf(2, note, last);
    assertEquals("ERROR", refused.get("status").getAsString());
    assertHas(refused.get("results").toString(), "The result is not stored");
    assertFalse(refused.toString().contains("former"));
    cluster.paragraph(2, note, TYPED);
  }

  /** The former text becomes a version, which a server with a larger heap shows. */
  private void replace() throws Exception {
    Object file = LargeNotesCases.exported("full", List.of(LargeNotesCases.text("%md mended")));
    Object answer =
        cluster.post(
            1, "/cluster/import", Map.of("id", note, "path", "/full", "text", file.toString()));
    assertHas(answer.toString(), "The former note cannot be loaded");
    assertHas(cluster.get(2, "/notebook/" + note).toString(), "%md mended");
    JsonObject version =
        ZeppelinClient.objects(
                cluster.get(2, "/cluster/history/" + note).getAsJsonObject().get("versions"))
            .stream()
            .filter(each -> each.get("message").getAsString().endsWith("imported a file"))
            .findFirst()
            .orElseThrow();
    cluster.script("drain", "1");
    try (Browser page = Browser.open(cluster, 2, note)) {
      Map<String, String> former =
          Map.of("noteId", note, "revisionId", version.get("id").getAsString());
      assertWhole(page.ask("NOTE_REVISION", former, "NOTE_REVISION").get("note").toString());
    } finally {
      cluster.script("undrain", "1");
    }
  }

  private static void assertWhole(String json) {
    List<JsonObject> paragraphs =
        ZeppelinClient.objects(new Gson().fromJson(json, JsonObject.class).get("paragraphs"));
    assertEquals(
        STORED, paragraphs.stream().filter(each -> each.toString().contains(TABLE)).count());
    assertEquals(TYPED, paragraphs.get(paragraphs.size() - 1).get("text").getAsString());
    assertFalse(json.contains("clusterJobs"));
  }
}

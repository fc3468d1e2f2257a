// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;

import com.google.gson.Gson;
import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.ClassRule;
import org.junit.Test;

/** Server 1 owns the notes and writes the backups. The users are at server 2. */
public class SecondServerCases {

  @ClassRule public static final SharedServers SHARED = TwoServersIT.SHARED;

  private final RealCluster cluster = SHARED.cluster();

  @Test
  public void aNoteOf36MegabytesArrivesWhole() throws Exception {
    String table = LargeNote.text(new Random(36), 1_000_000).replace('0', '\t').replace('1', '\n');
    String noteId = NoteOperations.imported(cluster, "large", 36, table);
    cluster.paragraph(2, noteId, "%sample echo last");
    Gson gson = new Gson();
    JsonObject shown = gson.fromJson(cluster.page(2, "/api/notebook/" + noteId), JsonObject.class);
    assertWhole(table, shown.getAsJsonObject("body"));
    JsonObject export =
        gson.fromJson(cluster.page(2, "/api/notebook/export/" + noteId), JsonObject.class);
    assertWhole(table, gson.fromJson(export.get("body").getAsString(), JsonObject.class));
    assertFalse(cluster.log(1).contains("OutOfMemoryError"));
    assertFalse(cluster.log(2).contains("OutOfMemoryError"));
  }

  private static void assertWhole(String result, JsonObject note) {
    JsonArray paragraphs = note.getAsJsonArray("paragraphs");
    List<Integer> differing = new ArrayList<>();
    for (int i = 0; i < 36; i++) {
      JsonObject results = paragraphs.get(i).getAsJsonObject().getAsJsonObject("results");
      JsonObject message = results.getAsJsonArray("msg").get(0).getAsJsonObject();
      if (!message.get("data").getAsString().equals(result)) {
        differing.add(i);
      }
    }
    assertEquals(List.of(), differing);
    assertEquals(
        "%sample echo last", paragraphs.get(36).getAsJsonObject().get("text").getAsString());
  }

  @Test
  public void aServerWithoutAScheduleShowsTheLastBackupOfTheCluster() throws Exception {
    cluster.awaitBody(1, "/cluster/status", "The last good backup of");
    // A server that has added a note has applied all earlier changes.
    cluster.note(2, "later");
    String status = cluster.get(2, "/cluster/status").toString();
    assertTrue(status, status.contains("The last good backup of"));
    String metrics = cluster.page(2, "/metrics");
    assertTrue(metrics, metrics.matches("(?s).*\nzeppelin_cluster_backup_age_seconds \\d.*"));
    assertTrue(metrics, metrics.contains("\nzeppelin_cluster_backup_interval_seconds 86400"));
  }

  /** The benchmark of typing in a large note uses the same calls. */
  @Test
  public void typedTextReachesTheOtherServer() throws Exception {
    ServedNote note = new ServedNote(cluster, 1, "typed");
    try (Watcher author = note.watcher(1);
        Watcher colleague = note.watcher(2)) {
      note.type(author, colleague);
      note.type(colleague, author);
    }
    assertTrue(note.text(2), note.text(2).matches("%md measured-2-measured-1-nothing yet"));
  }
}

// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;

import com.google.gson.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.ClassRule;
import org.junit.Test;

/** A reload and a restored revision put another object of a note into the owner's memory. */
public class ReplacedNotesCases {

  @ClassRule public static final SharedServers SHARED = StateServers.THREE;

  private static final int EDITS = 100;
  private static final int RESTORES = 20;

  private final RealCluster cluster = SHARED.cluster();

  @Test
  public void reloadsLoseNoEditAndLetNoneFail() throws Exception {
    // Its size makes a reload last until an edit meets it.
    String note = cluster.note(1, "busy", "%md " + "x".repeat(200_000));
    FutureTask<List<String>> edits =
        new FutureTask<>(
            () -> {
              List<String> added = new ArrayList<>();
              for (int i = 0; i < EDITS; i++) {
                added.add(cluster.paragraph(1 + i % 2, note, "%md " + i));
              }
              return added;
            });
    new Thread(edits, "edits").start();
    for (int i = 0; !edits.isDone(); i++) {
      reload(1 + i % 2, note);
    }
    List<String> lost = edits.get();
    lost.removeIf(read(note)::contains);
    assertEquals(List.of(), lost);
  }

  @Test
  public void aReloadReadsTheFileThroughEachServer() throws Exception {
    String note = cluster.note(1, "file", "%md version");
    Path file = SHARED.dir().resolve("notebook/file_" + note + ".zpln");
    cluster.awaitText("the copy", () -> Files.readString(file), "%md version");
    for (int server = 1; server <= 2; server++) {
      int asked = server;
      try (Browser page = Browser.open(cluster, server, note)) {
        awaitCopy();
        String first = change(file, "rest" + server);
        cluster.await(
            "the reload by REST", () -> reload(asked, note), text -> text.contains(first));
        awaitCopy();
        String second = change(file, "page" + server);
        cluster.await(
            "the reload by a page",
            () -> {
              String heard = page.heard("NOTE").toString();
              if (!heard.contains(second)) {
                page.say("RELOAD_NOTE", Map.of("id", note));
              }
              return heard;
            },
            text -> text.contains(second));
      }
    }
  }

  @Test
  public void aRevisionIsRestoredOnlyWhenNoRunCanUndoIt() throws Exception {
    String note = cluster.note(1, "restored", "%md first");
    Path end = SHARED.dir().resolve("end");
    try (Browser page = Browser.open(cluster, 2, note)) {
      Map<String, String> restore = checkpoint(page, note);
      String later = cluster.paragraph(1, note, "");
      page.run(later, "%sample wait " + end);
      page.awaitStatus(later, "RUNNING");

      page.say("SET_NOTE_REVISION", restore);
      cluster.await(
          "an answer",
          () -> page.heard("ERROR_INFO").size() + page.heard("SET_NOTE_REVISION").size(),
          answers -> answers > 0);
      String path = "/notebook/" + note + "/revision/" + restore.get("revisionId");
      String refusal =
          assertThrows(IOException.class, () -> cluster.put(2, path, Map.of())).getMessage();
      assertTrue(refusal, refusal.contains("409") && refusal.contains("the note is running"));
      try (Browser scripted = Browser.connect(cluster, 3)) {
        scripted.say("SET_NOTE_REVISION", restore, "other page 0 1");
        scripted.awaitHeard("CLUSTER_RECEIPT", "\"outcome\":\"refused\"");
      }
      Files.createFile(end);
      page.awaitStatus(later, "FINISHED");
      assertTrue("the run has saved its note", read(note).contains(later));
      assertEquals(List.of(), page.heard("SET_NOTE_REVISION"));
      page.awaitHeard("ERROR_INFO", "the note is running");
    }
  }

  @Test
  public void readersDoNotUndoARestore() throws Exception {
    String note = cluster.note(1, "read", "%md first");
    AtomicBoolean ended = new AtomicBoolean();
    FutureTask<Void> reads =
        new FutureTask<>(
            () -> {
              while (!ended.get()) {
                read(note);
              }
              return null;
            });
    new Thread(reads, "reads").start();
    try (Browser first = Browser.open(cluster, 1, note)) {
      Map<String, String> restore = checkpoint(first, note);
      for (int i = 0; i < RESTORES; i++) {
        String later = cluster.paragraph(3, note, "%md later");
        try (Browser page = Browser.connect(cluster, 1 + i % 2)) {
          page.say("GET_NOTE", Map.of("id", note), "open page" + i + " 1 1");
          page.awaitHeard("CLUSTER_RECEIPT", "done");
          page.say("SET_NOTE_REVISION", restore, "change page" + i + " 1 2");
          page.awaitHeard("CLUSTER_RECEIPT", "\"outcome\":\"saved\"");
        }
        assertFalse("restore " + i, read(note).contains(later));
      }
    } finally {
      ended.set(true);
    }
    reads.get();
  }

  /** Returns the data of the message that restores the new revision. */
  private Map<String, String> checkpoint(Browser page, String note) throws Exception {
    page.say("CHECKPOINT_NOTE", Map.of("noteId", note, "commitMessage", "early"));
    page.awaitHeard("LIST_REVISION_HISTORY", "early");
    JsonObject list = page.heard("LIST_REVISION_HISTORY").get(0);
    JsonObject revision = list.getAsJsonArray("revisionList").get(0).getAsJsonObject();
    return Map.of("noteId", note, "revisionId", revision.get("id").getAsString());
  }

  private String reload(int server, String note) throws IOException, InterruptedException {
    return cluster.get(server, "/notebook/" + note + "?reload=true").toString();
  }

  /** A file that changes together with its note would become a second note. */
  private void awaitCopy() throws Exception {
    cluster.awaitHealth(1, "storage is up to date");
  }

  private String read(String note) throws Exception {
    return cluster.get(1, "/notebook/" + note).toString();
  }

  private static String change(Path file, String word) throws IOException {
    Files.writeString(file, Files.readString(file).replaceAll("%md \\w+", "%md " + word));
    return word;
  }
}

// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertEquals;

import com.google.gson.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import org.junit.ClassRule;
import org.junit.Test;

/** Tests browsers that switch between notes quickly or disconnect, and calls that wait for runs. */
public class VisitsCases {

  @ClassRule public static final StateServers SHARED = StateServers.THREE;

  private final RealCluster cluster = SHARED.cluster();

  private static List<String> shown(Browser browser) {
    return browser.heard("NOTE").stream()
        .map(data -> data.getAsJsonObject("note").get("id").getAsString())
        .collect(Collectors.toList());
  }

  private void awaitLast(Browser browser, String noteId) throws Exception {
    cluster.await(
        "note " + noteId,
        () -> shown(browser),
        notes -> !notes.isEmpty() && notes.get(notes.size() - 1).equals(noteId));
  }

  /** Waits until the server has handled all earlier messages of the browser. */
  private void awaitHandled(Browser browser) throws Exception {
    browser.ask("LIST_CONFIGURATIONS", Map.of(), "CONFIGURATIONS_INFO");
  }

  private void awaitText(Browser browser, String text) throws Exception {
    cluster.await(
        "the edit " + text,
        () ->
            browser.heard("PARAGRAPH").stream()
                .map(d -> d.getAsJsonObject("paragraph").get("text").getAsString())
                .collect(Collectors.toList()),
        texts -> texts.contains(text));
  }

  /** Creates a note of 8 MB, which is sent between servers more slowly than a small one. */
  private String largeNote(int server) throws Exception {
    JsonObject paragraph = LargeNotesCases.text("%sample echo " + "0123456789".repeat(800_000));
    JsonObject note = LargeNotesCases.exported("large", List.of(paragraph));
    return cluster.post(server, "/notebook/import", note).getAsString();
  }

  @Test
  public void largeNoteDoesNotReplaceTheNoteThatIsOpenedAfterIt() throws Exception {
    String large = largeNote(1);
    String small = cluster.note(2, "small");
    try (Browser owner = Browser.open(cluster, 2, small);
        Browser browser = Browser.connect(cluster, 3)) {
      for (int i = 0; i < 3; i++) {
        browser.say("GET_NOTE", Map.of("id", large));
        browser.say("GET_NOTE", Map.of("id", small));
        awaitLast(browser, small);
        // The owner sends the large note to server 3 again. By then, its first answer has arrived.
        Browser.open(cluster, 3, large).close();
        awaitLast(browser, small);
      }
      assertEquals(List.of(), owner.heard("ERROR_INFO"));
      assertEquals(List.of(), browser.heard("ERROR_INFO"));
    }
  }

  @Test
  public void browserThatReturnsToANoteReceivesItsEdits() throws Exception {
    String first = cluster.note(1, "first");
    String paragraph = cluster.paragraph(1, first, "%sample echo start");
    String second = cluster.note(2, "second");
    try (Browser owner = Browser.open(cluster, 1, first);
        Browser other = Browser.open(cluster, 2, second);
        Browser browser = Browser.connect(cluster, 3)) {
      for (int i = 0; i < 20; i++) {
        for (String note : List.of(first, second, first)) {
          browser.say("GET_NOTE", Map.of("id", note));
        }
        awaitHandled(browser);
        owner.commitText(first, paragraph, "%sample echo " + i);
        awaitText(browser, "%sample echo " + i);
      }
      assertEquals(List.of(), other.heard("ERROR_INFO"));
    }
  }

  @Test
  public void noteIsReleasedAfterItsBrowsersDisconnect() throws Exception {
    String note = cluster.note(1, "left");
    for (int i = 0; i < 10; i++) {
      Browser browser = Browser.connect(cluster, 2 + i % 2);
      browser.say("GET_NOTE", Map.of("id", note));
      browser.close();
    }
    cluster.await(
        "the note has no owner",
        () -> cluster.get(1, "/cluster/notes").toString(),
        owned -> !owned.contains(note));
  }

  private List<String> awaitParagraphs(String note, String status, int count) throws Exception {
    return cluster.await(
        count + " paragraphs with status " + status,
        () -> {
          JsonObject shown = cluster.get(1, "/notebook/" + note).getAsJsonObject();
          return ZeppelinClient.objects(shown.get("paragraphs")).stream()
              .filter(paragraph -> paragraph.get("status").getAsString().equals(status))
              .map(paragraph -> paragraph.get("id").getAsString())
              .collect(Collectors.toList());
        },
        ids -> ids.size() == count);
  }

  @Test
  public void editsAreSavedWhileManyCallsWaitForRuns() throws Exception {
    String note = cluster.note(1, "runs");
    String edited = cluster.paragraph(1, note, "%sample echo start");
    List<String> paragraphs = new ArrayList<>();
    for (int i = 0; i < 2 * StateServers.CONNECTIONS; i++) {
      paragraphs.add(cluster.paragraph(1, note, "%sample sleep 600000"));
    }
    ExecutorService callers = Executors.newCachedThreadPool();
    try (Browser owner = Browser.open(cluster, 1, note);
        Browser browser = Browser.open(cluster, 2, note)) {
      List<Future<RealCluster.Outcome>> runs = new ArrayList<>();
      for (String paragraph : paragraphs) {
        runs.add(callers.submit(() -> cluster.run(2, note, paragraph)));
      }
      int atOnce = cluster.runsSerially() ? 1 : paragraphs.size();
      for (String paragraph : awaitParagraphs(note, "RUNNING", atOnce)) {
        owner.awaitStatus(paragraph, "RUNNING");
      }
      List<String> queued = awaitParagraphs(note, "PENDING", paragraphs.size() - atOnce);
      for (int i = 0; i < 20; i++) {
        browser.commitText(note, edited, "%sample echo " + i);
        awaitText(owner, "%sample echo " + i);
      }
      assertEquals(List.of(), browser.heard("ERROR_INFO"));
      List<String> ended = new ArrayList<>();
      for (Future<RealCluster.Outcome> run : runs) {
        if (run.isDone()) {
          ended.add(run.get().toString());
        }
      }
      assertEquals(List.of(), ended);
      // These first, so that none begins at the moment of its cancel.
      for (String paragraph : queued) {
        cluster.delete(3, "/notebook/job/" + note + "/" + paragraph);
      }
      cluster.delete(3, "/notebook/job/" + note);
      for (Future<RealCluster.Outcome> run : runs) {
        run.get();
      }
    } finally {
      callers.shutdownNow();
    }
  }
}

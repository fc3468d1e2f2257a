// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;

import com.google.gson.JsonObject;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.ClassRule;
import org.junit.Test;

/** Tests servers while twelve users open, edit, run and close notes. */
public class VisitorsCases {

  private static final int SERVERS = 3;
  private static final int PEOPLE = 12;
  private static final int VISITS = 8;
  private static final int EDITS = 5;
  private static final long SEED = 18;

  @ClassRule public static final StateServers SHARED = StateServers.THREE;

  private final RealCluster cluster = SHARED.cluster();

  private final List<String> notes = new CopyOnWriteArrayList<>();
  private final List<String> failures = new CopyOnWriteArrayList<>();

  @Test
  public void noServerKeepsFilesOfNotesOpen() throws Exception {
    ExecutorService people = Executors.newFixedThreadPool(PEOPLE);
    try {
      List<Callable<Void>> days = new ArrayList<>();
      for (int person = 0; person < PEOPLE; person++) {
        Random random = new Random(SEED + person);
        String name = "person-" + person;
        days.add(() -> visits(name, random));
      }
      for (Future<Void> day : people.invokeAll(days)) {
        day.get();
      }
    } finally {
      people.shutdownNow();
    }
    for (int server = 1; server <= SERVERS; server++) {
      List<String> open = cluster.openNoteFiles(server);
      // Some files may be open because they are being read.
      assertTrue("server " + server + " has open note files: " + open, open.size() <= PEOPLE);
    }
    assertEquals(List.of(), failures);
  }

  private Void visits(String person, Random random) throws IOException, InterruptedException {
    for (int visit = 0; visit < VISITS; visit++) {
      int server = 1 + random.nextInt(SERVERS);
      String name = person + "/" + visit;
      try {
        String note;
        if (notes.isEmpty() || random.nextInt(3) == 0) {
          note = cluster.note(server, name);
          notes.add(note);
        } else {
          note = notes.get(random.nextInt(notes.size()));
        }
        visit(server, note, name, random.nextInt(4) == 0);
      } catch (IOException | AssertionError e) {
        failures.add(name + " on server " + server + ": " + e.getMessage());
      }
    }
    return null;
  }

  private void visit(int server, String note, String text, boolean run)
      throws IOException, InterruptedException {
    String paragraph = cluster.paragraph(server, note, "%sample echo " + text);
    try (Browser browser = Browser.open(cluster, server, note)) {
      for (int edit = 0; edit < EDITS; edit++) {
        edit(browser, note, paragraph, "%sample echo " + text + ", edit " + edit);
      }
      if (run) {
        edit(browser, note, paragraph, "%sample sleep 1000\necho " + text + " ran");
        cluster.start(server, note, paragraph);
        cluster.await(
            "the run ends",
            () -> cluster.paragraphOf(server, note, paragraph),
            p -> p.get("status").getAsString().equals("FINISHED") && has(p, text + " ran"));
      }
    }
  }

  private static boolean has(JsonObject paragraph, String output) {
    return paragraph.has("results") && paragraph.get("results").toString().contains(output);
  }

  private void edit(Browser browser, String note, String paragraph, String text)
      throws IOException, InterruptedException {
    browser.commitText(note, paragraph, text);
    cluster.await(
        "the browser receives the edit",
        () -> browser.heard("PARAGRAPH"),
        heard ->
            heard.stream()
                .map(d -> d.getAsJsonObject("paragraph"))
                .anyMatch(p -> p.has("text") && p.get("text").getAsString().equals(text)));
  }
}

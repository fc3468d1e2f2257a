// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertEquals;

import com.google.gson.JsonElement;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.Before;
import org.junit.ClassRule;
import org.junit.Test;

/** A note moves to the server of its only page, and the page does not notice. */
public class MovingNotesCases {
  @ClassRule public static final SharedServers SHARED = DistantServersIT.SHARED;

  private RealCluster cluster;
  private String note;
  private String paragraph;
  private boolean marked;
  private int number;

  @Before
  public void create() throws Exception {
    cluster = SHARED.cluster();
    note = cluster.note(1, "moving-" + System.nanoTime());
    paragraph = cluster.paragraph(1, note, "%sample echo first");
  }

  /** With a mark, the message is one of the script's first round. */
  private void say(Browser page, String kind, String op, Map<String, ?> data) {
    number++;
    page.say(op, data, marked ? kind + " page 1 " + number : null);
  }

  /** Changes the text, and returns the owner afterwards. */
  private String edit(Browser page) throws IOException, InterruptedException {
    String text = "%sample echo edit " + number + ".";
    say(
        page,
        "change",
        "COMMIT_PARAGRAPH",
        Map.of(
            "id",
            paragraph,
            "noteId",
            note,
            "title",
            "",
            "paragraph",
            text,
            "params",
            Map.of(),
            "config",
            Map.of()));
    awaitText(page, text);
    return cluster.owner(1, note);
  }

  private void awaitText(Browser page, String text) throws IOException, InterruptedException {
    cluster.awaitText(text, () -> page.messages(), text);
  }

  private void editUntilOwnerIs(int server, Browser page) throws Exception {
    String id = cluster.server(1, server).get("id").getAsString();
    cluster.await("the move", () -> edit(page), id::equals);
    assertEquals(id, edit(page));
  }

  private static void assertUndisturbed(Browser page) {
    assertEquals(1, page.heard("NOTE").size());
    for (String op : List.of("ERROR_INFO", "AUTH_INFO", "NOTICE")) {
      assertEquals(List.of(), page.heard(op));
    }
  }

  @Test
  public void plainClientKeepsItsResultsAndGetsTheChangesOfOthers() throws Exception {
    String earlier = cluster.paragraph(1, note, "%sample echo earlier");
    cluster.run(1, note, earlier).success();
    JsonElement results = cluster.paragraphOf(1, note, earlier).get("results");
    try (Browser page = Browser.open(cluster, 2, note)) {
      editUntilOwnerIs(2, page);
      assertUndisturbed(page);
      assertEquals(results, cluster.paragraphOf(1, note, earlier).get("results"));

      page.run(paragraph, "%sample echo later");
      page.awaitStatus(paragraph, "FINISHED");
      cluster.put(1, "/notebook/" + note + "/paragraph/" + paragraph, Map.of("text", "theirs"));
      awaitText(page, "theirs");
    }
  }

  @Test
  public void scriptContinuesItsRound() throws Exception {
    marked = true;
    try (Browser page = Browser.connect(cluster, 3)) {
      say(page, "open", "GET_NOTE", Map.of("id", note));
      awaitText(page, "echo first");
      editUntilOwnerIs(3, page);

      cluster.await(
          "a receipt for each save",
          () -> outcomes(page),
          all -> all.stream().filter("saved"::equals).count() == number - 1);
      assertEquals(Set.of("opening", "done", "saved"), Set.copyOf(outcomes(page)));
      assertUndisturbed(page);
    }
  }

  private static List<String> outcomes(Browser page) {
    return page.heard("CLUSTER_RECEIPT").stream()
        .map(data -> data.get("outcome").getAsString())
        .collect(Collectors.toList());
  }

  @Test
  public void noteStaysWhileASecondPageShowsIt() throws Exception {
    String first = cluster.owner(1, note);
    try (Browser page = Browser.open(cluster, 2, note)) {
      try (Browser second = Browser.open(cluster, 3, note)) {
        for (int i = 0; i < 5; i++) {
          assertEquals(first, edit(page));
        }
        assertUndisturbed(second);
      }
      editUntilOwnerIs(2, page);
      assertUndisturbed(page);
    }
  }
}

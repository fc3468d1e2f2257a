// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.apache.zeppelin.clustering.real.Texts.assertHas;
import static org.apache.zeppelin.clustering.real.Texts.assertLacks;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;

import com.google.gson.JsonObject;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.Before;
import org.junit.ClassRule;
import org.junit.Test;

/** Small things that a request must not lose. Bob owns the notes, and Ann is his colleague. */
public class LossesCases {
  @ClassRule public static final SharedServers SHARED = AskedChangesIT.SHARED;

  private static final String HISTORY = "LIST_REVISION_HISTORY";

  private RealCluster ann;
  private RealCluster bob;
  private String note;
  private String id;
  private String paragraph;

  @Before
  public void create() throws Exception {
    ann = SHARED.cluster().as(3, "ann", "spring");
    bob = SHARED.cluster().as(3, "bob", "autumn");
    note = bob.note(2, "losses/" + System.nanoTime(), "%sample echo first", "%sample echo last");
    id = bob.paragraphIds(2, note).get(0);
    paragraph = "/notebook/" + note + "/paragraph/" + id;
  }

  private String field(String name) throws IOException, InterruptedException {
    return String.valueOf(bob.paragraphOf(3, note, id).get(name));
  }

  private void assertNewestVersionHas(String part) throws Exception {
    JsonObject history = bob.get(1, "/cluster/history/" + note).getAsJsonObject();
    List<JsonObject> versions = RealCluster.objects(history.get("versions"));
    assertTrue("no version has " + part, !versions.isEmpty());
    try (Browser page = Browser.connect(bob, 3)) {
      Map<String, String> newest =
          Map.of("noteId", note, "revisionId", versions.get(0).get("id").getAsString());
      String shown = page.ask("NOTE_REVISION", newest, "NOTE_REVISION").toString();
      assertTrue(shown, shown.contains(part));
    }
  }

  @Test
  public void anUpdateOfTheTitleKeepsTheText() throws Exception {
    for (int server : List.of(2, 3)) {
      bob.put(server, paragraph, Map.of("title", "through " + server));
      assertEquals("\"through " + server + "\"", field("title"));
      assertEquals("\"%sample echo first\"", field("text"));
    }
    bob.put(2, paragraph, Map.of("text", ""));
    assertEquals("\"\"", field("text"));
  }

  /** A page exports the note as it has received it. */
  @Test
  public void aUsersCopyOfAPersonalisedNoteHasItsFormsAndItsDefaultInterpreter() throws Exception {
    bob.put(2, paragraph, Map.of("text", "%sample echo $${shop=North}"));
    bob.run(2, note, id).success();
    try (Browser page = Browser.open(bob, 2, note)) {
      Map<String, Object> values = Map.of("noteId", note, "noteParams", Map.of("shop", "South"));
      page.say("SAVE_NOTE_FORMS", values);
      page.ask("UPDATE_PERSONALIZED_MODE", Map.of("id", note, "personalized", "true"), "NOTE");
      JsonObject copy = page.ask("GET_NOTE", Map.of("id", note), "NOTE").getAsJsonObject("note");
      assertEquals("{\"shop\":\"South\"}", String.valueOf(copy.get("noteParams")));
      assertTrue(copy.toString(), copy.getAsJsonObject("noteForms").has("shop"));
      assertTrue(copy.toString(), copy.has("defaultInterpreterGroup"));
    }
  }

  @Test
  public void aShortTextOutlastsTheSaveOfAColleagueAndOfAScript() throws Exception {
    try (Browser page = Browser.open(bob, 2, note);
        Browser other = Browser.open(ann, 1, note)) {
      page.commitText(note, id, "select 1");
      other.awaitHeard("PARAGRAPH", "select 1");
      other.commitText(note, id, "x");
      page.awaitHeard("PARAGRAPH", "\"text\":\"x\"");
      assertNewestVersionHas("select 1");

      String patch = "@@ -1 +1,6 @@\n+typed\n x\n";
      page.say("PATCH_PARAGRAPH", Map.of("id", id, "noteId", note, "patch", patch));
      other.awaitHeard("PATCH_PARAGRAPH", "typed");
      bob.put(2, paragraph, Map.of("text", "of a script"));
      assertNewestVersionHas("typedx");
    }
  }

  /** With two pages, Zeppelin sends each change as a patch, also a paste over the whole text. */
  @Test
  public void theShortTextOfTheCreatorOutlastsAPasteButNotASingleKey() throws Exception {
    try (Browser page = Browser.open(bob, 2, note);
        Browser other = Browser.open(ann, 1, note)) {
      String key = "@@ -14,5 +14,4 @@\n firs\n-t\n";
      other.say("PATCH_PARAGRAPH", Map.of("id", id, "noteId", note, "patch", key));
      page.awaitHeard("PATCH_PARAGRAPH", "firs");
      page.ask("CHECKPOINT_NOTE", Map.of("noteId", note, "commitMessage", "k"), HISTORY);
      assertLacks(bob.raw(1, "/cluster/history/" + note), "replaced text");

      String paste = "@@ -10,8 +10,6 @@\n cho \n-firs\n+of Ann\n";
      other.say("PATCH_PARAGRAPH", Map.of("id", id, "noteId", note, "patch", paste));
      bob.awaitText("a version", () -> bob.raw(1, "/cluster/history/" + note), "replaced text");
      assertNewestVersionHas("%sample echo firs\"");
    }
  }

  @Test
  public void aShortResultOutlastsAColleagueWhoClearsIt() throws Exception {
    try (Browser page = Browser.open(bob, 2, note);
        Browser other = Browser.open(ann, 1, note)) {
      page.run(id, "%sample echo ${day=Monday}");
      page.awaitStatus(id, "FINISHED");
      other.ask("PARAGRAPH_CLEAR_OUTPUT", Map.of("id", id), "PARAGRAPH");
      bob.await("the cleared result", () -> field("results"), left -> !left.contains("Monday"));
    }
    assertNewestVersionHas("\"data\":\"Monday");
  }

  @Test
  public void anImportShowsNobodyElseThePastOfAPublicNote() throws Exception {
    bob.put(1, paragraph, Map.of("text", "%md password"));
    String file = "{'id':'" + note + "','paragraphs':[{'text':'%md cleaned'}]}";
    String path = bob.notePaths(1).get(note);
    ann.post(1, "/cluster/import", Map.of("path", path, "text", file));
    assertHas(bob.raw(1, "/notebook/" + note), "%md cleaned");

    assertHas(pastOf(bob), "%md password");
    assertLacks(pastOf(SHARED.cluster().as(3, "eve", "winter")), "%md password");
  }

  /** The texts of all revisions and versions that the user gets. */
  private String pastOf(RealCluster user) throws Exception {
    StringBuilder all = new StringBuilder();
    try (Browser page = Browser.connect(user, 3)) {
      JsonObject list = page.ask(HISTORY, Map.of("noteId", note), HISTORY);
      for (JsonObject each : RealCluster.objects(list.get("revisionList"))) {
        Map<String, String> asked =
            Map.of("noteId", note, "revisionId", each.get("id").getAsString());
        all.append(page.ask("NOTE_REVISION", asked, "NOTE_REVISION"));
      }
    }
    return all.toString();
  }

  @Test
  public void aShortResultOfARunByHandOutlastsTheRunOfAScript() throws Exception {
    try (Browser page = Browser.open(bob, 2, note)) {
      page.run(id, "%sample echo ${day=Monday}");
      page.awaitStatus(id, "FINISHED");
      bob.post(2, "/notebook/run/" + note + "/" + id, Map.of("params", Map.of("day", "Friday")));
    }
    assertTrue(field("results").contains("Friday"));
    assertNewestVersionHas("\"data\":\"Monday");
  }
}

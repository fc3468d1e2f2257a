// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.apache.zeppelin.clustering.real.Texts.assertHas;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;

import com.google.gson.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.BeforeClass;
import org.junit.ClassRule;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/** Bob owns notes that everybody may edit. Eve's changes run as Bob only if he confirms them. */
public class ConfirmedCodeCases {
  @ClassRule public static final UserServers SHARED = SecurityIT.SHARED;

  private static final String REFUSAL = "bob must confirm";
  private static final String FIRST = "%sample echo first ${word=own,own|offered} $${region=own}";
  private static final String OF_EVE = "%sample echo of-eve";

  private static RealCluster bob;
  private static RealCluster eve;

  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  @BeforeClass
  public static void up() throws Exception {
    bob = SHARED.as("bob", "s3cret-b");
    eve = SHARED.as("eve", "s3cret-e");
  }

  /** A note on server 1 whose paragraphs have last run as Bob. */
  private static final class Open {
    private final String id = bob.note(1, "open/" + System.nanoTime());
    private final String first = bob.paragraph(1, id, FIRST);
    private final String second = bob.paragraph(1, id, "%sample echo second");

    Open() throws Exception {
      nameWriters();
      bob.post(1, "/notebook/job/" + id + "?blocking=true", null);
    }

    void nameWriters(String... writers) throws Exception {
      List<String> all = List.of();
      bob.put(
          1,
          "/notebook/" + id + "/permissions",
          Map.of("owners", List.of("bob"), "writers", writers, "runners", all, "readers", all));
    }

    String path(String paragraph) {
      return "/notebook/" + id + "/paragraph/" + paragraph;
    }

    void write(RealCluster user, String paragraph, String text) throws Exception {
      user.put(2, path(paragraph), Map.of("text", text));
    }

    /** Sends a message of a page, and waits until the note has the text. */
    void say(RealCluster user, String op, Map<String, Object> data, String text) throws Exception {
      try (Browser page = Browser.open(user, 2, id)) {
        page.say(op, data);
        bob.awaitBody(1, "/notebook/" + id, text);
      }
    }

    String commit(RealCluster user) throws Exception {
      try (Browser page = Browser.open(user, 2, id)) {
        Map<String, String> name = Map.of("noteId", id, "commitMessage", "kept");
        JsonObject list = page.ask("CHECKPOINT_NOTE", name, "LIST_REVISION_HISTORY");
        return RealCluster.objects(list.get("revisionList")).get(0).get("id").getAsString();
      }
    }

    void setRevision(RealCluster user, String revision) throws Exception {
      try (Browser page = Browser.open(user, 2, id)) {
        // A running note refuses the request.
        bob.await(
            "the revision",
            () -> {
              if (page.heard("SET_NOTE_REVISION").isEmpty()) {
                page.say("SET_NOTE_REVISION", Map.of("noteId", id, "revisionId", revision));
              }
              return page.heard("SET_NOTE_REVISION");
            },
            answers -> !answers.isEmpty());
      }
    }

    JsonObject runs() throws IOException, InterruptedException {
      return bob.get(2, "/cluster/runs/" + id).getAsJsonObject();
    }

    void assertRefused(String door) throws Exception {
      RealCluster.Outcome call = eve.run(2, "%sample run " + id);
      assertEquals(door, "ERROR", call.code);
      assertHas(call.text, REFUSAL);
    }

    void assertRuns() throws Exception {
      int before = bob.await("no run", this::runs, Open::isIdle).getAsJsonArray("history").size();
      eve.run(2, "%sample run " + id).success();
      JsonObject after =
          bob.await("the run", this::runs, now -> now.getAsJsonArray("history").size() > before);
      assertEquals("succeeded", after.getAsJsonObject("last").get("outcome").getAsString());
    }

    /** Bob sets a schedule that is never due. */
    void confirm() throws Exception {
      bob.post(2, "/notebook/cron/" + id, Map.of("cron", "0 0 0 1 1 ? 2099"));
    }

    /** Returns the error of the first firing after this call; empty if the run succeeds. */
    String nextFiring() throws Exception {
      String former = bob.await("no run", this::runs, Open::isIdle).get("last").toString();
      JsonObject runs =
          bob.await(
              "a firing",
              this::runs,
              now ->
                  !now.get("last").toString().equals(former)
                      && now.get("last").toString().matches(".*\"(failed|succeeded)\".*"));
      JsonObject last = runs.getAsJsonObject("last");
      return last.has("error") ? last.get("error").getAsString() : "";
    }

    private static boolean isIdle(JsonObject runs) {
      return runs.getAsJsonArray("running").size() == 0;
    }
  }

  @Test
  public void aScheduleFailsUntilItsUserConfirms() throws Exception {
    Path effect = folder.getRoot().toPath().resolve("effect");
    Open note = new Open();
    Map<String, String> often = Map.of("cron", "0/5 * * * * ?");
    try (WebhookReceiver webhook = new WebhookReceiver()) {
      bob.post(1, "/notebook/cron/" + note.id, often);
      note.write(eve, note.first, "%sample append " + effect + " ran");
      note.write(bob, note.second, "%sample echo another paragraph");

      String error = note.nextFiring();
      assertFalse(error, Files.exists(effect));
      assertHas(error, "eve has changed");
      assertHas(webhook.awaitPost(note.id, "failed").get("text").getAsString(), REFUSAL);

      bob.post(1, "/notebook/cron/" + note.id, often);
      bob.await("the effect", () -> Files.exists(effect), exists -> exists);
    } finally {
      bob.delete(1, "/notebook/" + note.id);
    }
  }

  @Test
  public void eachChangeOfWhatRunsNeedsAConfirmation() throws Exception {
    Open note = new Open();
    String id = note.id;
    Map<String, Object> none = Map.of();

    note.say(
        eve,
        "COMMIT_PARAGRAPH",
        Map.of(
            "id",
            note.first,
            "paragraph",
            FIRST,
            "params",
            Map.of("word", "value-of-eve"),
            "config",
            none),
        "value-of-eve");
    note.assertRefused("a form");
    note.confirm();

    Map<String, String> region = Map.of("region", "region-of-eve");
    note.say(eve, "SAVE_NOTE_FORMS", Map.of("noteId", id, "noteParams", region), "region-of-eve");
    note.assertRefused("a form of the note");
    note.confirm();

    String patch = "@@ -0,0 +1,19 @@\n+%25sample echo typed%0A\n";
    note.say(eve, "PATCH_PARAGRAPH", Map.of("id", note.second, "patch", patch), "typed");
    note.assertRefused("a patch");
    note.write(bob, note.second, "%sample echo replaced");
    note.assertRuns();

    eve.put(2, note.path(note.second) + "/config", Map.of("enabled", false));
    note.assertRefused("a switch");
    note.confirm();

    eve.post(2, note.path(note.second) + "/move/0", null);
    note.assertRefused("a move");
    note.confirm();
    note.assertRuns();

    eve.delete(2, note.path(note.second));
    note.assertRefused("a deletion");
    try (Browser page = Browser.open(bob, 1, id)) {
      RunStarts.runAll(page, id, List.of(Map.of("id", note.first, "paragraph", FIRST)));
      page.awaitStatus(note.first, "FINISHED");
    }
    note.assertRuns();
  }

  @Test
  public void aValueThatIsSetDuringARunStaysOutOfIt() throws Exception {
    Path pipe = folder.getRoot().toPath().resolve("pipe");
    assertEquals(0, new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor());
    Open note = new Open();
    note.write(bob, note.first, "%sample append " + pipe + " x");
    note.write(bob, note.second, "%sample echo in-$${late=own}");
    eve.run(2, "%sample run " + note.id).success();
    Map<String, String> late = Map.of("late", "of-eve");
    note.say(eve, "SAVE_NOTE_FORMS", Map.of("noteId", note.id, "noteParams", late), "of-eve");
    assertEquals("x\n", Files.readString(pipe));
    bob.await("the end", note::runs, Open::isIdle);
    assertHas(bob.paragraphOf(1, note.id, note.second).get("results").toString(), "in-own");
  }

  @Test
  public void whatChangesNoCodeNeedsNoConfirmation() throws Exception {
    Open note = new Open();
    eve.put(2, note.path(note.first), Map.of("text", FIRST, "title", "a title"));
    eve.put(2, note.path(note.first) + "/config", Map.of("enabled", true, "colWidth", 6));
    eve.put(2, "/notebook/" + note.id + "/clear", null);
    // A page sends the values of all forms, and Zeppelin adds an empty paragraph at the end.
    Map<String, Object> values = Map.of("params", Map.of("word", "offered", "unused", "any"));
    eve.post(2, "/notebook/run/" + note.id + "/" + note.first, values);
    eve.paragraph(2, note.id, "%sample\n");
    try (Browser page = Browser.open(eve, 2, note.id)) {
      page.ask(
          "COMPLETION", Map.of("id", note.second, "buf", OF_EVE, "cursor", 9), "COMPLETION_LIST");
    }
    assertFalse(bob.raw(1, "/notebook/" + note.id).contains(OF_EVE));
    // Bob's run confirms nothing, and makes him the user of all paragraphs again.
    bob.post(1, "/notebook/job/" + note.id + "?blocking=true", null);
    note.assertRuns();
  }

  @Test
  public void zRunNeedsAConfirmationOfItsParagraph() throws Exception {
    Open note = new Open();
    note.write(eve, note.first, OF_EVE);
    String call = "%sample call " + note.id + " ";
    assertHas(eve.run(2, call + note.first).text, REFUSAL);
    assertFalse(bob.paragraphOf(1, note.id, note.first).get("results").toString().contains("eve"));
    eve.run(2, call + note.second).success();

    bob.run(1, note.id, note.second).success();
    assertHas(eve.run(2, call + note.first).text, REFUSAL);
    bob.run(1, note.id, note.first).success();
    eve.run(2, call + note.first).success();
  }

  @Test
  public void aUserRunsTheirOwnCodeAndThatOfNamedWriters() throws Exception {
    Open note = new Open();
    note.write(eve, note.first, OF_EVE);
    eve.run(2, note.id, note.first).success();
    note.assertRuns();

    note.write(eve, note.second, OF_EVE);
    note.assertRefused("an edit");
    note.nameWriters("eve");
    note.assertRuns();
    note.write(eve, note.second, OF_EVE + " again");
    note.nameWriters();
    note.assertRuns();
  }

  @Test
  public void aRevisionHasTheUnconfirmedChangesOfItsTime() throws Exception {
    Open note = new Open();
    bob.post(1, "/notebook/cron/" + note.id, Map.of("cron", "0/5 * * * * ?"));
    try {
      note.write(eve, note.first, OF_EVE);
      String ofEve = note.commit(eve);
      note.setRevision(bob, ofEve);
      assertHas(note.nextFiring(), REFUSAL);
    } finally {
      bob.delete(1, "/notebook/" + note.id);
    }
  }

  @Test
  public void settingARevisionIsAChange() throws Exception {
    Open note = new Open();
    bob.post(1, "/notebook/cron/" + note.id, Map.of("cron", "0/5 * * * * ?"));
    try {
      String former = note.commit(bob);
      note.write(bob, note.first, "%sample echo mended");
      note.setRevision(eve, former);
      assertHas(note.nextFiring(), REFUSAL);
    } finally {
      bob.delete(1, "/notebook/" + note.id);
    }
  }

  @Test
  public void theRecordOutlastsItsServerAndIsCloned() throws Exception {
    Open note = new Open();
    note.write(eve, note.first, OF_EVE);
    SHARED.cluster().script("kill", "1");
    SHARED.cluster().script("start", "1");
    up();
    note.assertRefused("the next owner");
    Map<String, String> name = Map.of("name", "clone" + note.id, "notePath", "clone" + note.id);
    String clone = bob.post(2, "/notebook/" + note.id, name).getAsString();
    assertHas(bob.run(2, "%sample run " + clone).text, REFUSAL);
  }
}

// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertNotEquals;
import static org.junit.Assert.assertTrue;

import com.google.gson.JsonObject;
import java.io.IOException;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.FutureTask;
import java.util.stream.Collectors;
import org.junit.Before;
import org.junit.ClassRule;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/**
 * Automatic versions and removed notes. Bob owns the notes on server 2, and Ann is an
 * administrator.
 */
public class HistoryCases {
  @ClassRule public static final SharedServers SHARED = AskedChangesIT.SHARED;

  private static final String LIST = "LIST_REVISION_HISTORY";

  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  private RealCluster ann;
  private RealCluster bob;

  @Before
  public void logIn() throws Exception {
    ann = SHARED.cluster().as(3, "ann", "spring");
    bob = SHARED.cluster().as(3, "bob", "autumn");
  }

  private String command(String... words) throws Exception {
    List<String> all = new ArrayList<>(List.of(words));
    all.addAll(
        List.of("--login", Secrets.write(folder.newFile().toPath(), "bob:autumn").toString()));
    return CommandLine.run(bob, 3, all.toArray(new String[0]));
  }

  /** A field of each version, the newest first. */
  private List<String> versions(String note, String field)
      throws IOException, InterruptedException {
    return RealCluster.objects(
            bob.get(1, "/cluster/history/" + note).getAsJsonObject().get("versions"))
        .stream()
        .map(version -> version.get(field).getAsString())
        .collect(Collectors.toList());
  }

  private static String view(Browser page, String note, String version) throws Exception {
    return page.ask("NOTE_REVISION", Map.of("noteId", note, "revisionId", version), "NOTE_REVISION")
        .toString();
  }

  private static void assertHas(Object text, String part) {
    assertTrue(text.toString(), text.toString().contains(part));
  }

  private static void assertLacks(Object text, String part) {
    assertFalse(text.toString(), text.toString().contains(part));
  }

  private static Set<String> files(int server, String note) {
    String[] names = SHARED.dir().resolve("n" + server + "/raft/notes/" + note).toFile().list();
    return names == null ? Set.of() : Set.of(names);
  }

  @Test
  public void aDeletedParagraphComesBackWithItsLastKeys() throws Exception {
    String note = bob.note(2, "slips/paragraph", "%sample echo first", "%sample echo second");
    String second = bob.paragraphIds(2, note).get(1);
    try (Browser page = Browser.open(bob, 3, note);
        Browser other = Browser.open(bob, 1, note)) {
      page.ask("CHECKPOINT_NOTE", Map.of("noteId", note, "commitMessage", "named"), LIST);
      page.say(
          "PATCH_PARAGRAPH",
          Map.of("id", second, "noteId", note, "patch", "@@ -0,0 +1,9 @@\n+%25md typed\n"));
      page.ask("PARAGRAPH_REMOVE", Map.of("id", second), "PARAGRAPH_REMOVED");
      JsonObject newest =
          RealCluster.objects(other.ask(LIST, Map.of("noteId", note), LIST).get("revisionList"))
              .get(0);
      assertEquals("Before bob deleted a paragraph", newest.get("message").getAsString());
      String id = newest.get("id").getAsString();
      String compare = "NOTE_REVISION_FOR_COMPARE";
      assertHas(
          page.ask(compare, Map.of("noteId", note, "revisionId", id, "position", "first"), compare),
          "typed%sample echo second");
      page.ask("SET_NOTE_REVISION", Map.of("noteId", note, "revisionId", id), "SET_NOTE_REVISION");
    }
    assertHas(bob.get(1, "/notebook/" + note), "typed%sample echo second");
    assertEquals(
        List.of("Before bob restored a revision", "Before bob deleted a paragraph", "named"),
        versions(note, "message"));
    assertHas(command("history", "/slips/paragraph"), "automatic  Before bob deleted a paragraph");
    assertLacks(bob.raw(1, "/notebook/" + note + "/revision"), "Before bob");
    ann.await(
        "the share",
        () -> ann.get(1, "/cluster/status").getAsJsonObject().getAsJsonObject("history"),
        share -> share.get("versions").getAsInt() >= 2);
    StringWriter status = new StringWriter();
    String login = Secrets.write(folder.newFile().toPath(), "ann:spring").toString();
    CommandLine.runHere(List.of("status", "--url", ann.url(1), "--login", login), status, status);
    assertHas(status, "  HISTORY\n");
  }

  @Test
  public void eachRunNamesTheNoteAsItLeftIt() throws Exception {
    String note = bob.note(2, "slips/run", "%sample echo on-${day}");
    for (String day : List.of("monday", "tuesday")) {
      command("runs", note, "--start", "--wait", "--param", "day=" + day);
    }
    List<String> ids =
        RealCluster.objects(bob.get(1, "/cluster/runs/" + note).getAsJsonObject().get("history"))
            .stream()
            .map(run -> run.get("version").getAsString())
            .collect(Collectors.toList());
    assertEquals(ids, versions(note, "id"));
    assertHas(command("runs", note), "succeeded  " + ids.get(1));
    try (Browser page = Browser.connect(bob, 3)) {
      assertHas(view(page, note, ids.get(0)), "on-tuesday");
      assertHas(view(page, note, ids.get(1)), "on-monday");
      bob.post(2, "/notebook/cron/" + note, Map.of("cron", "0/2 * * * * ?"));
      bob.awaitBody(1, "/cluster/history/" + note, "After a scheduled run as bob");
      bob.delete(2, "/notebook/cron/" + note);
      assertHas(view(page, note, versions(note, "id").get(0)), "\"inIsolatedMode\":false");
    }
    bob.delete(2, "/notebook/" + note);
  }

  @Test
  public void aScheduledRunKeepsTheResultsOfARunByHandOnce() throws Exception {
    String note = bob.note(2, "slips/by-hand", "%sample echo printed");
    String before = "Before a scheduled run as bob";
    String id = bob.paragraphIds(2, note).get(0);
    try (Browser page = Browser.connect(bob, 2)) {
      // After a new claim, an edit would keep the results itself.
      page.open(note);
      bob.post(2, "/notebook/run/" + note + "/" + id, null);
      bob.put(2, "/notebook/" + note + "/paragraph/" + id, Map.of("text", "%sample echo nightly"));
      bob.post(2, "/notebook/cron/" + note, Map.of("cron", "0/2 * * * * ?"));
    }
    bob.await(
        "two scheduled runs",
        () -> versions(note, "message"),
        all -> Collections.frequency(all, "After a scheduled run as bob") >= 2);
    bob.delete(2, "/notebook/cron/" + note);

    List<JsonObject> kept =
        RealCluster.objects(
                bob.get(1, "/cluster/history/" + note).getAsJsonObject().get("versions"))
            .stream()
            .filter(version -> version.get("message").getAsString().equals(before))
            .collect(Collectors.toList());
    assertEquals(kept.toString(), 1, kept.size());
    try (Browser page = Browser.connect(bob, 3)) {
      assertHas(view(page, note, kept.get(0).get("id").getAsString()), "\"data\":\"printed");
    }
    bob.delete(2, "/notebook/" + note);
  }

  @Test
  public void aVersionShowsNoPersonalCopy() throws Exception {
    String note = bob.note(2, "slips/personal", "%sample echo ${v}", "%sample echo other");
    bob.permit(2, note, List.of("bob"), List.of("bob"), List.of("ann"));
    List<String> ids = bob.paragraphIds(2, note);
    try (Browser own = Browser.open(bob, 2, note);
        Browser other = Browser.connect(ann, 1)) {
      own.ask("UPDATE_PERSONALIZED_MODE", Map.of("id", note, "personalized", "true"), "NOTE");
      own.open(note);
      own.say(
          "RUN_PARAGRAPH",
          Map.of(
              "id",
              ids.get(0),
              "title",
              "",
              "config",
              Map.of(),
              "paragraph",
              "%sample echo ${v}",
              "params",
              Map.of("v", "of-bob")));
      own.awaitStatus(ids.get(0), "FINISHED");
      own.awaitHeard("PARAGRAPH", "\"data\":\"of-bob");
      bob.delete(3, "/notebook/" + note + "/paragraph/" + ids.get(1));
      String shown = view(other, note, versions(note, "id").get(0));
      assertHas(shown, "echo other");
      assertLacks(shown, "of-bob");
    }
  }

  @Test
  public void aPersonalCopyKeepsAPurgedTextUntilTheModeIsSwitchedOff() throws Exception {
    String note = bob.note(2, "slips/personal-secret", "%sample echo hunter2");
    String id = bob.paragraphIds(2, note).get(0);
    String purge = "/cluster/history/" + note + "/all";
    try (Browser own = Browser.open(bob, 2, note)) {
      own.ask("UPDATE_PERSONALIZED_MODE", Map.of("id", note, "personalized", "true"), "NOTE");
      try (Browser other = Browser.open(ann, 1, note)) {
        bob.put(2, "/notebook/" + note + "/paragraph/" + id, Map.of("text", "%sample echo safe"));
        bob.delete(2, purge);
        assertHas(other.ask("GET_NOTE", Map.of("id", note), "NOTE"), "hunter2");
      }
      own.ask("UPDATE_PERSONALIZED_MODE", Map.of("id", note, "personalized", "false"), "NOTE");
      bob.delete(2, purge);
      own.ask("UPDATE_PERSONALIZED_MODE", Map.of("id", note, "personalized", "true"), "NOTE");
    }
    try (Browser other = Browser.connect(ann, 1)) {
      JsonObject shown = other.ask("GET_NOTE", Map.of("id", note), "NOTE");
      assertHas(shown, "echo safe");
      assertLacks(shown, "hunter2");
    }
  }

  @Test
  public void aVersionHasTheOutputThatAPageHasCleared() throws Exception {
    String note = bob.note(2, "slips/cleared", "%sample echo printed");
    bob.post(2, "/notebook/run/" + note + "/" + bob.paragraphIds(2, note).get(0), null);
    try (Browser page = Browser.open(bob, 3, note)) {
      page.ask("PARAGRAPH_CLEAR_ALL_OUTPUT", Map.of("id", note), "NOTE");
      bob.awaitBody(1, "/cluster/history/" + note, "Before bob cleared all output");
      assertHas(view(page, note, versions(note, "id").get(0)), "\"data\":\"printed");
    }
  }

  @Test
  public void onlyAnOwnerPurgesAndAllDisksFollow() throws Exception {
    String note = bob.note(2, "slips/secret", "%sample echo stays", "%md password", "%md other");
    bob.permit(2, note, List.of("bob"), List.of("bob"), List.of("ann"));
    for (String id : bob.paragraphIds(2, note).subList(1, 3)) {
      bob.delete(1, "/notebook/" + note + "/paragraph/" + id);
    }
    String path = "/cluster/history/" + note;
    List<String> ids = versions(note, "id");
    assertEquals(
        404, SHARED.cluster().as(1, "eve", "winter").call(1, "GET", path, null).statusCode());
    assertHas(ann.get(1, path), ids.get(1));
    assertEquals(403, ann.call(1, "DELETE", path + "/all", null).statusCode());
    assertEquals(404, bob.call(1, "DELETE", path + "/", null).statusCode());
    assertEquals(404, bob.call(1, "DELETE", path + "/unknown", null).statusCode());
    Set<String> former = files(2, note);
    assertFalse(former.isEmpty());

    command("history", note, "--purge", ids.get(1));
    assertEquals(ids.subList(0, 1), versions(note, "id"));
    bob.awaitOnEach(
        3,
        "only new files",
        server -> files(server, note),
        names -> Collections.disjoint(names, former));
    bob.delete(2, path + "/all");
    assertEquals(List.of(), versions(note, "id"));
    bob.paragraph(1, note, "%md later");
    assertHas(bob.get(3, "/notebook/" + note), "echo stays");

    bob.delete(2, "/notebook/" + note);
    assertEquals(404, ann.call(1, "DELETE", "/cluster/removed/" + note, null).statusCode());
    command("removed", "--purge", note);
    bob.awaitOnEach(3, "no files", server -> files(server, note), Set::isEmpty);
  }

  @Test
  public void aNoteIsSavedWhileAPurgeCopiesItsRevisions() throws Exception {
    String note = bob.note(2, "slips/many-revisions", "%sample echo password");
    String paragraph = "/notebook/" + note + "/paragraph/" + bob.paragraphIds(2, note).get(0);
    try (Browser page = Browser.open(bob, 2, note)) {
      for (int i = 0; i < 200; i++) {
        page.ask("CHECKPOINT_NOTE", Map.of("noteId", note, "commitMessage", "r" + i), LIST);
        bob.put(2, paragraph, Map.of("text", "%sample echo " + i));
      }
    }
    List<String> before = versions(note, "id");
    String first = before.get(before.size() - 1);
    Set<String> former = files(2, note);
    FutureTask<?> purge =
        new FutureTask<>(() -> bob.delete(3, "/cluster/history/" + note + "/" + first));
    new Thread(purge).start();

    int savedDuringCopy = 0;
    String text = "";
    for (int i = 0; !purge.isDone(); i++) {
      // The edits themselves write only a few files.
      boolean copying = files(2, note).size() > former.size() + 10;
      text = "%sample echo typed " + i;
      bob.put(1, paragraph, Map.of("text", text));
      if (copying && versions(note, "id").contains(first)) {
        savedDuringCopy++;
        assertNotEquals(
            200, bob.call(1, "PUT", "/notebook/" + note + "/revision/" + first, null).statusCode());
      }
    }
    purge.get();
    assertNotEquals(0, savedDuringCopy);
    assertHas(bob.get(3, "/notebook/" + note), text);
    List<String> after = versions(note, "id");
    assertFalse(after.contains(first));
    assertTrue(after.containsAll(before.subList(0, before.size() - 1)));
    bob.awaitOnEach(
        3,
        "only new files",
        server -> files(server, note),
        names -> Collections.disjoint(names, former));
    try (Browser page = Browser.connect(bob, 3)) {
      assertHas(view(page, note, before.get(0)), "echo 198");
    }
    bob.delete(2, "/cluster/history/" + note + "/all");
  }

  @Test
  public void aFolderComesBackFromTheEmptiedTrashForItsOwner() throws Exception {
    Map<String, String> paths = new HashMap<>();
    for (int i = 0; i < 20; i++) {
      String path = "emptied/" + i % 2 + "/note" + i;
      String note = bob.note(1 + i % 3, path, "%sample echo text" + i);
      bob.permit(2, note, List.of("bob"));
      paths.put(note, "/" + path);
    }
    try (Browser page = Browser.connect(bob, 2)) {
      page.say("MOVE_FOLDER_TO_TRASH", Map.of("id", "emptied"));
      bob.await("the trash", () -> bob.notePaths(2), all -> !all.containsValue("/emptied/0/note0"));
      page.say("EMPTY_TRASH", Map.of());
      bob.awaitBody(1, "/cluster/removed?filter=/emptied/", "note19");
    }
    String restore = "/cluster/removed/restore";
    assertEquals(404, ann.call(1, "POST", restore, Map.of("folder", "/emptied")).statusCode());
    assertHas(bob.post(2, restore, Map.of("folder", "/emptied/0")), "/emptied/0/note18");
    assertHas(command("removed", "--restore-folder", "/emptied"), "Restored 10 notes.");
    assertTrue(bob.notePaths(3).entrySet().containsAll(paths.entrySet()));
    for (Map.Entry<String, String> note : paths.entrySet()) {
      String path = "/notebook/" + note.getKey();
      assertHas(bob.get(1, path), note.getValue().replaceAll(".*/note", "echo text"));
      assertEquals(403, ann.call(1, "GET", path, null).statusCode());
    }
  }

  @Test
  public void aRemovedNoteComesBackForItsOwnerWithoutItsSchedule() throws Exception {
    String note = bob.note(2, "slips/removed", "%sample echo albatross", "%md other");
    bob.permit(2, note, List.of("bob"));
    bob.post(2, "/notebook/cron/" + note, Map.of("cron", "0 0 0 1 1 ? 2090"));
    bob.delete(2, "/notebook/" + note + "/paragraph/" + bob.paragraphIds(2, note).get(1));
    String restore = "/cluster/removed/" + note + "/restore";
    bob.delete(1, "/notebook/" + note);
    // On the former owner, at once.
    bob.post(2, restore, null);
    assertEquals("/slips/removed", bob.notePaths(1).get(note));
    bob.paragraph(2, note, "%md edited");
    bob.delete(1, "/notebook/" + note);

    assertLacks(ann.get(1, "/cluster/removed"), note);
    assertEquals(404, ann.call(1, "POST", restore, null).statusCode());
    assertEquals(404, bob.call(1, "GET", "/cluster/history/" + note, null).statusCode());
    assertHas(command("removed"), note);
    bob.note(1, "slips/removed");
    assertHas(command("removed", "--restore", note), "back as /slips/removed_" + note);
    bob.awaitBody(1, "/notebook/search?q=albatross", note);
    assertHas(bob.get(1, "/notebook/" + note), "edited");
    assertLacks(bob.get(1, "/notebook/" + note), "? 2090");
    assertLacks(bob.get(2, "/cluster/runs/" + note), "? 2090");
    assertHas(versions(note, "message"), "Before bob deleted a paragraph");
    assertEquals(403, ann.call(1, "GET", "/notebook/" + note, null).statusCode());
    assertEquals(404, bob.call(1, "POST", restore, null).statusCode());
  }
}

// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.apache.zeppelin.clustering.real.AccessRace.PASSWORD;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.real.AccessMatrix.Place;
import org.apache.zeppelin.clustering.real.AccessMatrix.Right;
import org.apache.zeppelin.clustering.real.AccessStage.Secret;
import org.junit.AfterClass;
import org.junit.BeforeClass;
import org.junit.ClassRule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/**
 * What users get of a private note while it appears or changes its permissions, and what they get
 * of its past. The races load the servers too much to share them with other classes.
 */
public class ReadersIT {
  @ClassRule public static final TemporaryFolder FOLDER = new TemporaryFolder();

  private static final String LIST = "LIST_REVISION_HISTORY";
  private static final String WRITER = AccessRole.WRITER.user;
  private static final String GONE = "This version of the note is gone";
  private static final int ROUNDS = 3;

  private static AccessStage stage;
  private static RealCluster owner;
  private static RealCluster writer;
  private static RealCluster admin;

  /** Since Zeppelin 0.11. */
  private static boolean revisionsByRest;

  @BeforeClass
  public static void up() throws Exception {
    stage =
        AccessStage.open(
            FOLDER.newFolder().toPath(),
            false,
            List.of(),
            List.of(AccessStage.stored(1, Place.REVISED, AccessRole.OWNER)),
            AccessStage.stored(0, Place.FOLDER, AccessRole.OWNER));
    owner = stage.as(AccessStage.OWNER);
    writer = stage.as(WRITER);
    admin = stage.as(AccessRole.ADMINISTRATOR.user);
    revisionsByRest = AccessApi.calls().contains("GET /notebook/{noteId}/revision/{revisionId}");
  }

  @AfterClass
  public static void down() throws Exception {
    if (stage != null) {
      stage.close();
    }
  }

  private static void assertHas(Object text, String part) {
    assertTrue(text.toString(), text.toString().contains(part));
  }

  private static void assertLacks(Object text, String part) {
    assertFalse(text.toString(), text.toString().contains(part));
  }

  private static String command(String user, String... words) throws Exception {
    List<String> all = new ArrayList<>(List.of(words));
    all.add("--login");
    all.add(Secrets.write(FOLDER.newFile().toPath(), user + ":secret").toString());
    return CommandLine.run(owner, 1, all.toArray(new String[0]));
  }

  private static Path backUp() throws Exception {
    Path backup = ClosedFolder.at(FOLDER.newFolder().toPath().resolve("backup"));
    admin.post(1, "/cluster/backup", Map.of("directory", backup.toString()));
    return backup;
  }

  private static void restore(Path backup, String note) throws Exception {
    command(AccessRole.ADMINISTRATOR.user, "restore", backup.toString(), "--only", note);
  }

  /** Returns the id of a new named revision. */
  private static String commit(String note, String message) throws Exception {
    try (Browser page = Browser.open(owner, 1, note)) {
      page.say("CHECKPOINT_NOTE", Map.of("noteId", note, "commitMessage", message));
      page.awaitHeard(LIST, message);
    }
    return ids(owner, note).get(0);
  }

  @Test
  public void aStrangerGetsNothingOfANoteWhileItAppears() throws Exception {
    Secret note = stage.make(10, Place.FOLDER, Map.of());
    String path = "/notebook/" + note.id;
    owner.paragraph(1, note.id, "%md " + PASSWORD);
    commit(note.id, PASSWORD);
    List<String> paragraphs = texts(note.id);
    String text = owner.get(1, "/notebook/export/" + note.id).getAsString();
    Path backup = backUp();
    try (AccessRace race = new AccessRace(stage, AccessRole.STRANGER, any -> true)) {
      for (int server = 1; server <= ROUNDS; server++) {
        int asked = server;
        owner.delete(asked, path);
        race.during(note, () -> bringBack(asked, note.id));
        assertEquals(Set.of(), race.leaks());
        assertEquals(paragraphs, texts(note.id));
      }
      owner.delete(1, path);
      race.during(note, () -> restore(backup, note.id));
      race.during(note, () -> owner.get(2, path + "?reload=true"));
      assertEquals(paragraphs, texts(note.id));
      assertEquals(List.of(), ids(stage.as(AccessRole.STRANGER.user), note.id));

      Secret file = AccessStage.stored(11, Place.FOLDER, AccessRole.OWNER);
      Map<String, String> request = Map.of("id", file.id, "path", pathOf(file), "text", text);
      race.during(file, () -> admin.post(2, "/cluster/import", request));
      assertLacks(admin.get(1, "/notebook/" + file.id), AccessRace.MARK);

      // The id of such a note cannot be known before, but its path can.
      Secret clone = AccessStage.stored(12, Place.FOLDER, AccessRole.OWNER);
      race.during(clone, () -> owner.post(3, path, named(clone)));
      Secret created = AccessStage.stored(13, Place.FOLDER, AccessRole.OWNER);
      Map<String, Object> body = named(created);
      body.put("paragraphs", List.of(Map.of("text", "%md " + PASSWORD)));
      race.during(created, () -> owner.post(1, "/notebook", body));

      assertEquals(Set.of(), race.leaks());
      assertTrue(owner.notePaths(1).values().containsAll(List.of(pathOf(clone), pathOf(created))));
      assertEquals(pathOf(note), owner.notePaths(1).get(note.id));
    }
  }

  private static List<String> texts(String note) throws IOException, InterruptedException {
    JsonObject shown = owner.get(1, "/notebook/" + note).getAsJsonObject();
    assertLacks(shown, AccessRace.MARK);
    return RealCluster.objects(shown.get("paragraphs")).stream()
        .map(paragraph -> paragraph.get("text") + " " + paragraph.get("status"))
        .collect(Collectors.toList());
  }

  /** Is refused while the former owner has not released the note. */
  private static void bringBack(int server, String note) throws Exception {
    owner.awaitCode(200, server, "POST", "/cluster/removed/" + note + "/restore", null);
  }

  private static String pathOf(Secret note) {
    return "/" + note.folder + "/n" + AccessStage.word(note.number);
  }

  private static Map<String, Object> named(Secret note) {
    return new HashMap<>(Map.of("name", pathOf(note), "notePath", pathOf(note)));
  }

  @Test
  public void aFormerReaderGetsNothingThatIsWrittenAfterTheRevocation() throws Exception {
    Secret note = stage.make(20, Place.FOLDER, Map.of());
    // A reader needs some time to get to the last paragraph.
    owner.paragraph(1, note.id, "%md " + "long ".repeat(200_000));
    String paragraph = "/notebook/" + note.id + "/paragraph/" + owner.paragraph(1, note.id, "");
    Map<String, List<String>> shared = Map.of("readers", List.of(AccessRole.READER.user));
    try (AccessRace race = new AccessRace(stage, AccessRole.READER, Right.READ::equals)) {
      for (int round = 0; round < 2 * ROUNDS; round++) {
        owner.put(1, paragraph, Map.of("text", "%md harmless"));
        stage.permit(note.id, shared);
        race.during(
            note,
            () -> {
              stage.permit(note.id, Map.of());
              owner.put(1, paragraph, Map.of("text", "%md " + PASSWORD));
            });
      }
      assertEquals(Set.of(), race.leaks());
    }
  }

  @Test
  public void aNoteThatDoesNotExistIsReportedAsZeppelinDoes() throws Exception {
    Secret missing = AccessStage.stored(30, Place.FOLDER, AccessRole.OWNER);
    try (AccessRace race = new AccessRace(stage, AccessRole.RUNNER, it -> it != Right.ANYBODY)) {
      Map<String, String> answers = race.answers(missing);
      Map<String, String> unusual =
          Map.of(
              "GET /notebook/export/{noteId}", "500",
              "POST /notebook/{noteId}", "500",
              "GET /notebook/{noteId}/permissions", "200");
      answers.forEach(
          (operation, answer) -> {
            if (operation.contains(" /")) {
              assertEquals(operation, unusual.getOrDefault(operation, "404"), answer);
            }
          });
      for (String operation :
          List.of(
              "GET_NOTE", "NOTE_REVISION", "COMMIT_PARAGRAPH", "RUN_ALL_PARAGRAPHS", "DEL_NOTE")) {
        assertEquals(operation, "ERROR_INFO", answers.get(operation));
      }
    }
  }

  /** The ids of the versions that the user sees, the newest first; none without a right. */
  private static List<String> ids(RealCluster user, String note)
      throws IOException, InterruptedException {
    HttpResponse<String> answer = user.call(3, "GET", "/cluster/history/" + note, null);
    return answer.statusCode() == 404
        ? List.of()
        : ids(RestClient.body(answer).getAsJsonObject().get("versions"));
  }

  private static List<String> ids(JsonElement versions) {
    return RealCluster.objects(versions).stream()
        .map(version -> version.get("id").getAsString())
        .collect(Collectors.toList());
  }

  /** Adds a paragraph and deletes it. Returns the id of the version that has it. */
  private static String slip(String note, String text) throws Exception {
    owner.delete(1, "/notebook/" + note + "/paragraph/" + owner.paragraph(1, note, "%md " + text));
    return ids(owner, note).get(0);
  }

  /** Which of these versions the user sees. */
  private static List<String> seen(RealCluster user, String note, String... versions)
      throws Exception {
    List<String> seen = new ArrayList<>(List.of(versions));
    seen.retainAll(ids(user, note));
    return seen;
  }

  /** Asks for a version in each way. Returns the answers, all of which must name it as gone. */
  private static List<String> refusals(RealCluster user, String note, String id) throws Exception {
    List<String> answers = new ArrayList<>();
    Map<String, String> data = Map.of("noteId", note, "revisionId", id, "position", "first");
    try (Browser page = Browser.open(user, 2, note)) {
      for (String op : List.of("NOTE_REVISION", "NOTE_REVISION_FOR_COMPARE", "SET_NOTE_REVISION")) {
        page.say(op, data);
        user.await(
            "the answer to " + op,
            () -> page.heard("ERROR_INFO").size() + page.heard(op).size(),
            count -> count > answers.size());
        assertEquals(List.of(), page.heard(op));
        answers.add(page.heard("ERROR_INFO").get(answers.size()).get("info").getAsString());
      }
    }
    if (revisionsByRest) {
      String path = "/notebook/" + note;
      for (HttpResponse<String> answer :
          List.of(
              user.call(1, "GET", path + "/revision/" + id, null),
              user.call(2, "PUT", path + "/revision/" + id, null),
              user.call(3, "POST", path, Map.of("notePath", "/of-" + id, "revisionId", id)))) {
        assertEquals(answer.body(), 404, answer.statusCode());
        answers.add(answer.body());
      }
    }
    answers.forEach(answer -> assertHas(answer, GONE));
    return answers;
  }

  @Test
  public void sharingANoteDoesNotShareItsPast() throws Exception {
    String note = owner.note(1, "past/shared", "%md stays");
    String named = commit(note, "draft");
    String secret = slip(note, PASSWORD);
    stage.permit(note, Map.of("writers", List.of(WRITER)));

    assertEquals(List.of(named), ids(writer, note));
    assertEquals(
        refusals(writer, note, "0".repeat(secret.length())), refusals(writer, note, secret));
    assertLacks(command(WRITER, "history", note), secret);
    assertHas(command(AccessStage.OWNER, "history", note), secret);
    assertEquals(List.of(secret), seen(stage.as(AccessRole.KEEPER.user), note, secret));
    try (Browser page = Browser.open(writer, 2, note);
        Browser own = Browser.open(owner, 3, note)) {
      String later = slip(note, "later");
      JsonElement list = page.ask(LIST, Map.of("noteId", note), LIST).get("revisionList");
      assertEquals(ids(writer, note), ids(list));
      assertEquals(List.of(later, named), seen(writer, note, later, secret, named));
      assertHas(view(page, note, later), "%md later");
      assertHas(view(page, note, named), "%md stays");
      assertHas(view(own, note, secret), PASSWORD);
      assertLacks(page.messages(), secret);
    }
    assertLacks(writer.get(1, "/notebook/" + note), PASSWORD);
  }

  private static JsonObject view(Browser page, String note, String id) throws Exception {
    return page.ask("NOTE_REVISION", Map.of("noteId", note, "revisionId", id), "NOTE_REVISION");
  }

  @Test
  public void theListThatAPageGetsUnaskedIsThatOfItsUser() throws Exception {
    String note = owner.note(1, "past/pushed");
    String secret = slip(note, PASSWORD);
    stage.permit(note, Map.of("writers", List.of(WRITER)));
    try (Browser page = Browser.connect(writer, 2);
        Browser own = Browser.connect(owner, 1)) {
      for (Browser each : List.of(page, own)) {
        each.greet();
        each.open(note);
      }
      String later = slip(note, "later");
      assertHas(own.awaitHeard(LIST, later), secret);
      assertLacks(page.awaitHeard(LIST, later), secret);
      // After 0.12.1, a page ignores a list without the id of its note.
      assertEquals(note, page.heard(LIST).getLast().get("noteId").getAsString());
    }
  }

  @Test
  public void keysThatAreNotSavedYetCountAsBeforeTheSharing() throws Exception {
    String note = owner.note(1, "past/typed");
    String id = owner.paragraph(1, note, PASSWORD);
    // After a new claim, the first edit keeps a version.
    stage.awaitUnowned(Set.of(note));
    try (Browser page = Browser.open(owner, 1, note)) {
      String patch = "@@ -1,7 +0,0 @@\n-" + PASSWORD + "\n";
      page.ask("GET_NOTE", Map.of("id", note), "NOTE");
      page.say("PATCH_PARAGRAPH", Map.of("id", id, "noteId", note, "patch", patch));
      assertLacks(page.ask("GET_NOTE", Map.of("id", note), "NOTE"), PASSWORD);
      stage.permit(note, Map.of("writers", List.of(WRITER)));
      String version =
          owner.await("the version", () -> ids(owner, note), it -> !it.isEmpty()).get(0);
      assertHas(view(page, note, version), PASSWORD);
      assertEquals(List.of(), ids(writer, note));
    }
  }

  @Test
  public void aVersionIsForThoseWhoWereNamedAtItsTimeAlsoAfterRestores() throws Exception {
    String note = owner.note(1, "past/periods");
    String first = slip(note, "private");
    stage.permit(note, Map.of("readers", List.of("role-" + WRITER)));
    String byRole = slip(note, "for the role");
    stage.permit(note, Map.of());
    String between = slip(note, "private again");
    owner.permit(1, note, List.of(AccessStage.OWNER), List.of(), List.of());
    String open = slip(note, "public");
    RealCluster other = stage.as(AccessRole.ADMINISTRATOR.user);
    Path backup = backUp();
    List<AccessRace.Event> returns =
        List.of(
            () -> {},
            () -> {
              owner.delete(1, "/notebook/" + note);
              bringBack(2, note);
            },
            () -> {
              owner.delete(1, "/notebook/" + note);
              owner.delete(1, "/cluster/removed/" + note);
              restore(backup, note);
            });
    for (AccessRace.Event each : returns) {
      each.run();
      assertEquals(List.of(byRole), seen(writer, note, first, byRole, between, open));
      assertEquals(List.of(), seen(other, note, first, byRole, between, open));
      assertEquals(List.of(first, between, open), seen(owner, note, first, between, open));
    }
    stage.permit(note, Map.of("owners", List.of(WRITER)));
    assertEquals(List.of(first, between), seen(writer, note, first, between));
  }

  @Test
  public void aRenamedReaderKeepsHisVersions() throws Exception {
    String note = owner.note(1, "past/renamed");
    String secret = slip(note, PASSWORD);
    stage.permit(note, Map.of("readers", List.of("former")));
    String shared = slip(note, "shared");
    // A rename ends logins, and no account has the old name. So the new one is a role.
    String runner = AccessRole.RUNNER.user;
    admin.post(
        2,
        "/cluster/users/rename",
        Map.of("from", "former", "to", "role-" + runner, "force", true));
    assertEquals(List.of(shared), seen(stage.as(runner), note, secret, shared));
  }

  @Test
  public void whoeverTakesANoteWithoutOwnersDoesNotGetItsPrivatePast() throws Exception {
    String note = owner.note(1, "past/given-away");
    String secret = slip(note, PASSWORD);
    owner.permit(1, note, List.of());
    String open = slip(note, "public");
    assertEquals(List.of(open), seen(writer, note, secret, open));
    assertEquals(List.of(secret, open), seen(owner, note, secret, open));

    writer.permit(2, note, List.of(WRITER));
    assertEquals(List.of(open), seen(writer, note, secret, open));
    refusals(writer, note, secret);
    writer.delete(2, "/notebook/" + note);
  }

  @Test
  public void aVersionThatIsGoneIsNamedAsGoneOnlyToReaders() throws Exception {
    String note = owner.note(1, "past/purged");
    String purged = slip(note, "purged");
    String kept = slip(note, "kept");
    owner.delete(1, "/cluster/history/" + note + "/" + purged);
    refusals(owner, note, purged);

    try (Browser page = Browser.connect(writer, 2)) {
      List<JsonObject> answers = new ArrayList<>();
      for (String id : List.of(purged, kept)) {
        answers.add(
            page.ask("NOTE_REVISION", Map.of("noteId", note, "revisionId", id), "AUTH_INFO"));
        assertEquals(
            403, writer.call(2, "GET", "/notebook/" + note + "/revision/" + id, null).statusCode());
      }
      assertEquals(answers.get(0), answers.get(1));
    }
  }

  /** All parts of the schedule in the note. */
  private static String schedule(String note) throws IOException, InterruptedException {
    JsonObject config =
        owner.get(2, "/notebook/" + note).getAsJsonObject().getAsJsonObject("config");
    List<Object> parts = new ArrayList<>();
    for (String key :
        List.of("cron", "cronExecutingUser", "cronExecutingRoles", "releaseresource")) {
      parts.add(config.get(key));
    }
    return parts.toString();
  }

  private static void setRevision(String note, String id) throws Exception {
    try (Browser page = Browser.open(writer, 3, note)) {
      page.ask("SET_NOTE_REVISION", Map.of("noteId", note, "revisionId", id), "SET_NOTE_REVISION");
    }
  }

  @Test
  public void setRevisionKeepsThePresentSchedule() throws Exception {
    String note = owner.note(1, "past/scheduled", "%md first");
    stage.permit(note, Map.of("writers", List.of(WRITER)));
    String cron = "/notebook/cron/" + note;
    String unscheduled = commit(note, "unscheduled");
    writer.post(1, cron, Map.of("cron", "0 0 0 1 1 ? 2097", "releaseResource", true));
    String scheduled = slip(note, "second");
    owner.post(1, cron, Map.of("cron", "0 0 0 1 1 ? 2098", "releaseResource", false));
    String present = schedule(note);
    assertHas(present, "2098\", \"" + AccessStage.OWNER);

    for (String id : List.of(unscheduled, scheduled)) {
      setRevision(note, id);
      assertEquals(present, schedule(note));
      owner.awaitOnEach(
          stage.servers,
          "the present schedule",
          server -> owner.get(server, "/cluster/runs/" + note).toString(),
          runs -> runs.contains("? 2098"));
    }
    assertHas(owner.get(1, "/notebook/" + note), "%md second");

    owner.delete(1, cron);
    String none = schedule(note);
    setRevision(note, scheduled);
    // The next owner reads what was stored.
    stage.awaitUnowned(Set.of(note));
    assertEquals(none, schedule(note));
    assertLacks(owner.get(1, "/cluster/runs/" + note), "? 209");
  }
}

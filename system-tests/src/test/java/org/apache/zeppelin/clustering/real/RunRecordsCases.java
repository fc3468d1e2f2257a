// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.apache.zeppelin.clustering.real.Texts.assertHas;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assume.assumeTrue;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.AfterClass;
import org.junit.BeforeClass;
import org.junit.ClassRule;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/** The record, the version and the message of a run are true, and reveal nothing. */
public class RunRecordsCases {
  @ClassRule public static final UserServers SHARED = SecurityIT.SHARED;

  private static final String RUNS = "/cluster/runs/";

  private static WebhookReceiver webhook;
  private static RealCluster bob;

  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  @BeforeClass
  public static void up() throws Exception {
    webhook = new WebhookReceiver();
    bob = SHARED.as("bob", "s3cret-b");
  }

  @AfterClass
  public static void down() {
    webhook.close();
  }

  private static void assertLacks(Object text, String part) {
    assertFalse(text.toString(), text.toString().contains(part));
  }

  private static String start(String note, Map<String, String> params) throws Exception {
    JsonObject run = bob.post(2, RUNS + note, Map.of("params", params)).getAsJsonObject();
    return RUNS + note + "/" + run.get("id").getAsString();
  }

  private static JsonObject end(String run) throws Exception {
    return bob.await("the end", () -> bob.get(1, run).getAsJsonObject(), now -> now.has("end"));
  }

  private static JsonObject run(String note, Map<String, String> params) throws Exception {
    return end(start(note, params));
  }

  private static JsonObject version(JsonObject run) throws Exception {
    try (Browser page = Browser.connect(bob, 2)) {
      Map<String, Object> wanted =
          Map.of("noteId", run.get("noteId"), "revisionId", run.get("version"));
      return page.ask("NOTE_REVISION", wanted, "NOTE_REVISION").getAsJsonObject("note");
    }
  }

  /** The status, the form "day" and the output of each paragraph. */
  private static List<String> shown(JsonObject note) {
    return RealCluster.objects(note.get("paragraphs")).stream()
        .filter(paragraph -> paragraph.toString().contains("${day"))
        .map(
            paragraph ->
                paragraph.get("status").getAsString()
                    + " "
                    + paragraph.getAsJsonObject("settings").getAsJsonObject("params").get("day")
                    + paragraph.toString().replaceAll(".*(total [0-9-]{5}).*|.+", " $1"))
        .map(line -> line.replace("\"", "").strip())
        .collect(Collectors.toList());
  }

  private static List<String> versions(String note) throws Exception {
    JsonObject history = bob.get(1, "/cluster/history/" + note).getAsJsonObject();
    return RealCluster.objects(history.get("versions")).stream()
        .map(version -> version.get("message").getAsString())
        .collect(Collectors.toList());
  }

  @Test
  public void aVersionHasTheInputsAndOnlyTheResultsOfItsRun() throws Exception {
    Path files = folder.getRoot().toPath();
    Files.writeString(files.resolve("02-02"), "loaded");
    String note =
        bob.note(
            1,
            "records/days",
            "%sample cat " + files + "/${day=01-01}",
            "%sample echo total ${day=01-01}");
    JsonObject february = run(note, Map.of("day", "02-02"));
    JsonObject march = run(note, Map.of("day", "03-03"));

    assertEquals(List.of("FINISHED 02-02", "FINISHED 02-02 total 02-02"), shown(version(february)));
    assertEquals(List.of("ERROR 03-03", "READY 03-03"), shown(version(march)));
    assertEquals(
        List.of("ERROR null", "FINISHED null total 02-02"),
        shown(bob.get(2, "/notebook/" + note).getAsJsonObject()));

    // The version of February has the result that these runs could replace.
    run(note, Map.of("day", "03-03"));
    run(note, Map.of("day", "03-03"));
    assertLacks(versions(note), "Before a run");

    try (Browser page = Browser.open(bob, 1, note)) {
      Map<String, Object> wanted = Map.of("noteId", note, "revisionId", february.get("version"));
      page.ask("SET_NOTE_REVISION", wanted, "SET_NOTE_REVISION");
    }
    assertEquals(
        shown(version(february)), shown(bob.get(2, "/notebook/" + note).getAsJsonObject()));
  }

  @Test
  public void aResultThatARunLeavesOutIsKeptOnce() throws Exception {
    String note = bob.note(1, "records/disabled", "%sample echo first");
    String off = bob.paragraph(1, note, "%sample echo total ${day=01-01}");
    bob.paragraph(1, note, "%sample echo last");
    bob.run(1, note, off).success();
    bob.put(1, "/notebook/" + note + "/paragraph/" + off + "/config", Map.of("enabled", false));
    for (int i = 0; i < 3; i++) {
      assertEquals(List.of("READY null"), shown(version(run(note, Map.of()))));
    }
    assertEquals(1, Collections.frequency(versions(note), "Before a run by bob"));
  }

  @Test
  public void aVersionLacksTheEditsDuringItsRun() throws Exception {
    Path gate = folder.getRoot().toPath().resolve("gate");
    String note = bob.note(1, "records/edited", "%sample wait " + gate);
    String last = bob.paragraph(1, note, "%sample echo in $${region=none}");
    String run;
    try (Browser page = Browser.open(bob, 1, note)) {
      setNoteForm(page, note, "east");
      run = start(note, Map.of());
      setNoteForm(page, note, "west");
    }
    bob.put(1, "/notebook/" + note + "/paragraph/" + last, Map.of("text", "%sample echo later"));
    Files.createFile(gate);

    JsonObject version = version(end(run));
    assertEquals("{\"region\":\"east\"}", version.get("noteParams").toString());
    assertHas(version.toString(), "in east");
    assertLacks(version, "echo later");
    bob.awaitBody(2, "/notebook/" + note, "west", "echo later");
  }

  private static void setNoteForm(Browser page, String note, String value) throws Exception {
    page.say("SAVE_NOTE_FORMS", Map.of("noteId", note, "noteParams", Map.of("region", value)));
    bob.awaitBody(1, "/notebook/" + note, value);
  }

  @Test
  public void onlyReadersGetTheParametersAndNobodyAPassword() throws Exception {
    String note = bob.note(1, "records/secret", "%sample echo ${day}");
    bob.paragraph(1, note, "%sample set key ${password:key}");
    JsonObject run = run(note, Map.of("day", "02-02", "key", "hunter2", "kye", "hunter3"));

    assertEquals(
        new Gson().fromJson("{day:'02-02',key:'***',kye:'***'}", JsonObject.class),
        run.get("params"));
    String login = "--login=" + Secrets.write(folder.newFile().toPath(), "bob:s3cret-b");
    assertHas(CommandLine.run(bob, 2, "runs", note, login), "day=02-02");
    assertLacks(version(run), "hunter");
    RealCluster administrator = SHARED.as("ann", "s3cret-a");
    for (String path : List.of("runs", "runs/" + note, "status", "notes")) {
      assertLacks(administrator.call(2, "GET", "/cluster/" + path, null).body(), "02-02\"");
    }

    bob.permit(1, note, List.of("bob"), List.of(), List.of());
    bob.paragraph(1, note, "%sample throw refused ${password:key} on ${day}");
    JsonObject failed = run(note, Map.of("day", "the day", "key", "hunter2"));
    assertHas(failed.get("error").getAsString(), "refused *** on the day");
    JsonObject post = webhook.awaitPost(note, "failed");
    assertHas(post.get("text").getAsString(), "refused *** on ***");
    assertLacks(post, "the day");
  }

  @Test
  public void aPurgeDeletesTheParametersAndKeepsTheOtherVersions() throws Exception {
    String note = bob.note(1, "records/purged", "%sample echo total ${day}");
    JsonObject february = run(note, Map.of("day", "02-02"));
    JsonObject march = run(note, Map.of("day", "03-03"));
    bob.delete(1, "/cluster/history/" + note + "/" + february.get("version").getAsString());

    String runs = bob.get(2, RUNS + note).toString();
    assertLacks(runs, "02-02\"");
    assertHas(runs, "03-03\"");
    assertEquals(List.of("FINISHED 03-03 total 03-03"), shown(version(march)));
  }

  @Test
  public void aPurgeWaitsForARunAndRevivesNoFailure() throws Exception {
    Path gate = folder.getRoot().toPath().resolve("gate");
    String note = bob.note(1, "records/mended", "%sample throw hunter2");
    run(note, Map.of());
    String paragraph = "/notebook/" + note + "/paragraph/" + bob.paragraphIds(1, note).get(0);
    bob.put(1, paragraph, Map.of("text", "%sample wait " + gate));
    String run = start(note, Map.of());
    String purge = "/cluster/history/" + note + "/all";
    assertHas(bob.call(2, "DELETE", purge, null).body(), "the note is running");
    Files.createFile(gate);
    end(run);

    bob.delete(2, purge);
    JsonObject runs = bob.get(2, RUNS + note).getAsJsonObject();
    assertEquals("[\"succeeded\",\"failed\"]", runs.get("outcomes").toString());
    assertLacks(runs, "hunter2");
  }

  @Test
  public void aLaterReaderGetsNoTextOfAnEarlierRun() throws Exception {
    String note = bob.note(1, "records/shared", "%sample throw hunter2 on ${day}");
    run(note, Map.of("day", "the day"));
    bob.permit(1, note, List.of("bob"), List.of("bob"), List.of("ann"));

    RealCluster ann = SHARED.as("ann", "s3cret-a");
    String runs = ann.get(2, RUNS + note).toString();
    assertHas(runs, "The error is only for the users");
    assertLacks(runs, "hunter2");
    assertLacks(runs, "the day");
    assertHas(bob.get(2, RUNS + note).toString(), "hunter2 on the day");
    run(note, Map.of("day", "the next day"));
    assertHas(ann.get(2, RUNS + note).toString(), "hunter2 on the next day");
  }

  @Test
  public void aCallOfSomethingUnknownFails() throws Exception {
    String note = bob.note(1, "records/called", "%sample echo called");
    for (String call : List.of("/Load p", "2UNKNOWN1 p", note + " unknown")) {
      assertEquals(call, "ERROR", bob.run(1, "%sample call " + call).code);
    }
    assertHas(bob.run(2, "%sample call " + note + " gone").text, "has no paragraph gone");
  }

  @Test
  public void aCallOfSomethingUnknownFailsInPython() throws Exception {
    RealCluster ann = SHARED.as("ann", "s3cret-a");
    assumeTrue(
        "this Zeppelin has no Python", ann.get(1, "/interpreter").getAsJsonObject().has("python"));
    for (String call : List.of("z.runNote('/Load')", "z.z.run(7)", "z.z.run('unknown')")) {
      String note = bob.note(1, "records/python" + System.nanoTime(), "%python " + call);
      assertEquals(call, "failed", run(note, Map.of()).get("outcome").getAsString());
    }
  }

  @Test
  public void aCalledNoteIsReportedLikeItsCaller() throws Exception {
    String broken = bob.note(2, "records/broken", "%sample throw broken");
    bob.run(1, "%sample run " + broken).success();
    bob.awaitBody(1, RUNS + broken, "\"failure\"");
    String middle = bob.note(1, "records/middle", "%sample run " + broken);
    run(bob.note(2, "records/top", "%sample run " + middle), Map.of());

    List<JsonObject> runs =
        bob.await(
            "both runs",
            () -> RealCluster.objects(bob.get(1, RUNS + broken).getAsJsonObject().get("history")),
            all -> all.size() == 2);
    assertHas(runs.get(0).toString(), "\"origin\":\"cluster\"");
    assertEquals(runs.get(0).get("id"), webhook.awaitPost(broken, "failed").get("id"));
  }

  @Test
  public void aCalledNoteIsReportedAlsoIfItWasRunning() throws Exception {
    Path gate = folder.getRoot().toPath().resolve("gate");
    String busy = bob.note(2, "records/busy", "%md first", "%sample wait " + gate);
    String first = start(busy, Map.of());
    List<String> ids = bob.paragraphIds(2, busy);
    bob.awaitStatus(2, busy, ids.get(1), "RUNNING");
    // The present run keeps the code of its start.
    for (String id : ids) {
      bob.put(2, "/notebook/" + busy + "/paragraph/" + id, Map.of("text", "%sample throw broken"));
    }
    run(bob.note(1, "records/second caller", "%sample run " + busy), Map.of());
    Files.createFile(gate);

    assertEquals("succeeded", end(first).get("outcome").getAsString());
    JsonObject post = webhook.awaitPost(busy, "failed");
    assertEquals("paragraph", post.get("trigger").getAsString());
    assertEquals("cluster", post.get("origin").getAsString());
    assertEquals(ids.get(0), post.get("failedParagraph").getAsString());
    bob.awaitStatus(2, busy, ids.get(1), "ERROR");
    assertEquals(2, bob.get(2, RUNS + busy).getAsJsonObject().getAsJsonArray("history").size());
  }
}

// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.web;

import static org.apache.zeppelin.clustering.metadata.records.Run.Outcome.CANCELLED;
import static org.apache.zeppelin.clustering.metadata.records.Run.Outcome.FAILED;
import static org.apache.zeppelin.clustering.metadata.records.Run.Outcome.MISSED;
import static org.apache.zeppelin.clustering.metadata.records.Run.Outcome.SKIPPED;
import static org.apache.zeppelin.clustering.metadata.records.Run.Outcome.SUCCEEDED;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;
import static org.mockito.Mockito.when;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.access.Right;
import org.apache.zeppelin.clustering.hooks.ClusterRest.Answer;
import org.apache.zeppelin.clustering.hooks.ClusterRest.Asker;
import org.apache.zeppelin.clustering.metadata.records.Run;
import org.apache.zeppelin.clustering.runs.report.FakeRuns;
import org.junit.Test;

/** Ann may run all notes. All may read those whose ids begin with "R". Root is an administrator. */
public class RunRequestsTest {

  private final FakeRuns runs = new FakeRuns();
  private final Map<String, String> paths = new HashMap<>();
  private boolean majority = true;
  private int permissionReads;

  private final RestAnswers answers =
      new RestAnswers(
          null,
          null,
          null,
          null,
          null,
          null,
          new RunRequests(
              () -> runs,
              this::permitted,
              names -> names.contains("boss"),
              id -> id.equals("Rowned") ? List.of("ann") : List.of(),
              id -> Optional.ofNullable(paths.get(id)),
              path -> paths.keySet().stream().filter(id -> paths.get(id).equals(path)).findFirst()),
          null,
          null,
          null,
          null,
          new Rights(() -> Set.of("admin")),
          "");

  private Collection<String> permitted(Right right, Collection<String> ids, Set<String> names)
      throws IOException {
    permissionReads++;
    if (!majority) {
      throw new IOException("no majority");
    }
    return ids.stream()
        .filter(id -> names.contains("ann") || right == Right.READ && id.startsWith("R"))
        .collect(Collectors.toList());
  }

  private String note(String id) {
    paths.put(id, "/reports/" + id);
    return id;
  }

  private Answer call(String user, String request, String content) {
    String role = user.equals("root") ? "admin" : "readers";
    Asker asker = RightsTest.asker(true, !user.isEmpty(), role);
    when(asker.name()).thenReturn(user);
    String[] parts = (request + "?").split("[ ?]", -1);
    return answers.answer(
        parts[0], parts[1], parts[2], content.getBytes(StandardCharsets.UTF_8), asker);
  }

  private String expect(int status, String user, String request) {
    Answer answer = call(user, request, "");
    assertEquals(request + ": " + answer.json(), status, answer.status());
    return answer.json();
  }

  private JsonObject body(String user, String request) {
    return new Gson()
        .fromJson(expect(200, user, request), JsonObject.class)
        .getAsJsonObject("body");
  }

  private List<String> listed(String user, String query) {
    List<String> ids = new ArrayList<>();
    body(user, "GET runs?" + query)
        .getAsJsonArray("notes")
        .forEach(note -> ids.add(note.getAsJsonObject().get("id").getAsString()));
    return ids;
  }

  @Test
  public void failuresComeFirstUntilARunSucceeds() {
    List.of("calm", "mended", "night", "outage").forEach(id -> runs.schedule(note(id)));
    runs.end("mended", FAILED, SUCCEEDED);
    runs.end("night", SUCCEEDED, FAILED, SKIPPED, CANCELLED);
    runs.end("outage", MISSED);
    runs.end(note("early"), SUCCEEDED);
    runs.end(note("late"), SUCCEEDED);
    runs.end(note("attempt"), FAILED);
    expect(200, "ann", "POST runs/" + note("working"));
    assertEquals(
        List.of("night", "outage", "attempt", "working", "calm", "mended", "late", "early"),
        listed("ann", ""));
    assertEquals(List.of("night", "outage", "attempt"), listed("ann", "only=failed"));
    assertEquals(List.of("working"), listed("ann", "only=running"));

    JsonObject night = body("ann", "GET runs/night");
    assertEquals(
        "[\"cancelled\",\"skipped\",\"failed\",\"succeeded\"]", night.get("outcomes").toString());
    assertEquals("r4", night.getAsJsonObject("failure").get("id").getAsString());
    assertEquals("1970-01-01T02:00:00Z", night.get("next").getAsString());
    assertEquals(4, night.getAsJsonArray("history").size());
  }

  @Test
  public void aLaterReaderGetsNeitherTheErrorNorTheParameters() {
    runs.end(
        runs.next(note("R1"))
            .outcome(FAILED)
            .error("wrong password hunter2")
            .parameters(Map.of("customer", "Miller"))
            .readers(List.of("ann", "bob")));
    for (String request : List.of("GET runs", "GET runs/R1", "GET runs/R1/r1")) {
      for (String user : List.of("bob", "boss", "carol")) {
        String answer = expect(200, user, request);
        assertEquals(answer, !user.equals("carol"), answer.contains("hunter2"));
        assertEquals(answer, !user.equals("carol"), answer.contains("Miller"));
      }
    }
  }

  @Test
  public void aRunFromAPublicTimeIsForTheOwnersAndItsUser() {
    runs.end(runs.next(note("Rowned")).user("bob").outcome(FAILED).error("wrong hunter2"));
    for (String user : List.of("ann", "bob", "boss", "carol")) {
      String answer = expect(200, user, "GET runs/Rowned");
      assertEquals(answer, !user.equals("carol"), answer.contains("hunter2"));
    }
  }

  @Test
  public void usersLearnNothingOfNotesThatTheyMayNotRead() {
    runs.schedule(note("secret"));
    runs.end("secret", FAILED);
    runs.end(runs.next(note("R1")).outcome(FAILED).continuedOn(List.of("host2:6000")));
    expect(200, "ann", "POST runs/secret");

    String list = expect(200, "bob", "GET runs");
    assertFalse(list, list.contains("secret") || list.contains("host"));
    assertTrue(list, list.contains("\"continued\":true") && list.contains("\"mayRun\":false"));
    assertEquals(
        new Gson().fromJson("{all:1,failed:1,running:0,scheduled:0}", JsonObject.class),
        body("bob", "GET runs").get("counts"));
    assertEquals(List.of(), listed("bob", "path=/reports/secret"));
    for (String request :
        List.of("GET runs/@", "GET runs/@/r1", "POST runs/@", "DELETE runs/@/r3")) {
      assertEquals(
          expect(404, "bob", request.replace("@", "Rabsent")).replace("Rabsent", "secret"),
          expect(404, "bob", request.replace("@", "secret")));
      expect(401, "", request.replace("@", "R1"));
    }
    expect(404, "bob", "GET runs/R1/r1");
    expect(401, "", "GET runs");
  }

  @Test
  public void onlyUsersWhoMayRunANoteStartAndCancelItsRuns() {
    note("R1");
    expect(403, "bob", "POST runs/R1");
    expect(403, "root", "POST runs/R1");
    assertEquals(List.of(), runs.running());
    assertEquals("ann", body("ann", "POST runs/R1").get("user").getAsString());
    expect(409, "ann", "POST runs/R1");
    expect(403, "bob", "DELETE runs/R1/r1");
    expect(403, "root", "DELETE runs/R1/r1");
    assertEquals("running", body("bob", "GET runs/R1/r1").get("outcome").getAsString());
    assertEquals("cancelled", body("ann", "DELETE runs/R1/r1").get("outcome").getAsString());
    expect(409, "ann", "DELETE runs/R1/r1");
    expect(404, "ann", "DELETE runs/R1/r2");
  }

  @Test
  public void administratorsSeeServersButNoRunOfAPrivateNote() {
    String error = "<b>\"salary\"</b> \\ \u001b";
    runs.end(runs.next(note("secret")).outcome(FAILED).error(error));
    runs.end(runs.next(note("R1")).outcome(FAILED));
    expect(404, "root", "GET runs/secret");
    expect(404, "root", "GET runs/secret/r1");
    for (String request : List.of("GET runs", "GET runs/R1")) {
      String answer = expect(200, "root", request);
      assertTrue(answer, answer.contains("host1:6000") && !answer.contains("secret"));
    }
    assertEquals(error, body("ann", "GET runs/secret/r1").get("error").getAsString());
  }

  @Test
  public void aFailedRunNamesItsNextAttempt() {
    runs.end(note("R1"), FAILED, FAILED);
    runs.end(runs.next("R1").dueMillis(2_000).attempt(2).outcome(FAILED));
    assertFalse(body("ann", "GET runs/R1/r1").has("nextAttempt"));
    assertEquals("r3", body("ann", "GET runs/R1/r2").get("nextAttempt").getAsString());
    assertFalse(body("ann", "GET runs/R1/r3").has("nextAttempt"));
  }

  @Test
  public void removedNotesAndThoseInTheTrashAreNotListed() {
    runs.end("removed", FAILED);
    runs.end("trashed", FAILED);
    paths.put("trashed", "/~Trash/night");
    assertEquals(List.of(), listed("root", ""));
    expect(404, "ann", "GET runs/removed");
  }

  @Test
  public void aThousandSchedulesAreCutAndFilteredByTheServer() {
    for (int i = 1_000; i < 2_000; i++) {
      runs.schedule(note("R" + i));
      for (int run = 0; run < 20; run++) {
        runs.end("R" + i, i == 1_987 ? FAILED : SUCCEEDED);
      }
    }
    String page = expect(200, "bob", "GET runs?limit=50");
    assertEquals(2, permissionReads);
    assertTrue("bytes: " + page.length(), page.length() < 40_000);
    assertTrue(page, page.contains("\"matching\":1000"));
    assertEquals(List.of("R1987", "R1000"), listed("bob", "limit=2"));
    assertEquals(List.of("R1987", "R1980"), listed("bob", "limit=2&filter=Reports%2Fr198"));
    assertEquals(1_000, listed("bob", "").size());
    assertEquals(List.of(), listed("bob", "limit=0"));
  }

  @Test
  public void aNoteWithoutRunsIsFoundByItsPath() {
    note("new");
    assertEquals(List.of("new"), listed("ann", "path=/reports/new"));
  }

  @Test
  public void badRequestsStartNothing() {
    note("R1");
    for (String query : List.of("limit=-1", "limit=x", "limit=99999999999", "only=all")) {
      expect(400, "ann", "GET runs?" + query);
    }
    for (String request : List.of("POST runs", "DELETE runs/R1", "PUT runs/R1", "POST runs/R1/a")) {
      expect(404, "ann", request);
    }
    for (String content : List.of("{\"params\":[]}", "{\"day\":\"1\"}", "[]", "{")) {
      assertEquals(content, 400, call("ann", "POST runs/R1", content).status());
    }
    expect(403, "bob", "GET runsx");
    assertEquals(List.of(), runs.running());
  }

  /** Another server may have a newer state, and a command then asks that one. */
  @Test
  public void aServerWithoutAMajorityShowsNothing() {
    runs.end(note("R1"), SUCCEEDED);
    majority = false;
    for (String request : List.of("GET runs", "GET runs/R1", "GET runs/R1/r1", "POST runs/R1")) {
      assertTrue(expect(503, "root", request).contains("no majority"));
    }
  }

  @Test
  public void aStartTakesParameters() {
    String content = "{\"params\":{\"day\":\"<1>\",\"boxes\":[\"a\"]}}";
    assertEquals(200, call("ann", "POST runs/" + note("R1"), content).status());
    assertEquals(Map.of("day", "<1>", "boxes", List.of("a")), runs.lastParameters());
  }

  @Test
  public void delayedRunsComeFirstWithTheirReasons() {
    List.of("calm", "queued", "slow").forEach(id -> runs.schedule(note(id)));
    expect(200, "ann", "POST runs/slow");
    runs.delay(runs.running().get(0).toBuilder(), Run.Outcome.OVERDUE, "hangs");
    runs.delay(runs.next("queued"), Run.Outcome.WAITING, "no slot");

    assertEquals(List.of("slow", "queued", "calm"), listed("ann", ""));
    assertTrue(body("ann", "GET runs/slow").get("overdue").toString().contains("hangs"));
    assertTrue(body("ann", "GET runs/queued").get("waiting").toString().contains("no slot"));
    assertEquals("running", body("ann", "GET runs/slow/r1").get("outcome").getAsString());
  }

  @Test
  public void aNoteAtTheTopIsFoundByItsNameUnlessThatIsAnId() {
    paths.putAll(Map.of("secret", "/Sales", "R1", "/R2", "R2", "/Plan"));
    assertEquals("secret", body("ann", "GET runs/Sales").get("id").getAsString());
    assertEquals("R2", body("ann", "GET runs/R2").get("id").getAsString());
    assertFalse(expect(404, "bob", "GET runs/Sales").contains("secret"));
  }

  @Test
  public void aRepetitionHasTheParametersOfItsRun() {
    runs.end(
        runs.next(note("R1"))
            .outcome(FAILED)
            .parameters(Map.of("day", "friday", "boxes", "[\"a\"]", "text", "[1]", "key", "***"))
            .jsonParameters(List.of("boxes")));

    Answer refused = call("ann", "POST runs/R1", "{\"repeat\":\"r1\"}");
    assertEquals(400, refused.status());
    assertTrue(refused.json(), refused.json().contains("value of key"));
    assertEquals(404, call("ann", "POST runs/R1", "{\"repeat\":\"r9\"}").status());
    String content = "{\"repeat\":\"r1\",\"params\":{\"key\":\"k\"}}";
    assertEquals(403, call("bob", "POST runs/R1", content).status());
    assertEquals(List.of(), runs.running());

    assertEquals(200, call("ann", "POST runs/R1", content).status());
    assertEquals(
        Map.of("day", "friday", "boxes", List.of("a"), "text", "[1]", "key", "k"),
        runs.lastParameters());
  }

  @Test
  public void noRunIsRepeatedWithParametersThatItsUserCannotSee() {
    Map<String, String> miller = Map.of("customer", "Miller");
    runs.end(runs.next(note("R1")).outcome(FAILED).parameters(miller).readers(List.of("bob")));
    runs.end(runs.next("R1").outcome(FAILED).lacksParameters(true));
    runs.end(runs.next("R1").outcome(FAILED).parameters(Map.of("sql", "x".repeat(200) + "...")));

    for (String run : List.of("r1", "r2", "r3")) {
      Answer refused = call("ann", "POST runs/R1", "{\"repeat\":\"" + run + "\"}");
      assertEquals(refused.json(), 400, refused.status());
      assertTrue(refused.json(), refused.json().contains(run + " cannot be repeated"));
      assertFalse(refused.json(), refused.json().matches(".*(Miller|customer).*"));
    }
    assertEquals(List.of(), runs.running());
    assertTrue(body("ann", "GET runs/R1/r1").get("paramsIncomplete").getAsBoolean());
  }
}

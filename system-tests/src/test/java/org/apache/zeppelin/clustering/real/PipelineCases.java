// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;

import com.google.gson.Gson;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import org.junit.After;
import org.junit.Before;
import org.junit.ClassRule;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/**
 * What Zeppelin's own routes tell a pipeline about a note that has last run with day 1. Server 1
 * owns the note, and the pipeline calls server 2.
 */
public class PipelineCases {
  @ClassRule public static final SharedServers SHARED = StoppedServersIT.SHARED;
  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  private RealCluster cluster;
  private String drain;
  private String note;
  private List<String> ids;

  private interface Step {
    void take() throws Exception;
  }

  @Before
  public void runDayOne() throws Exception {
    cluster = SHARED.cluster();
    drain = "/cluster/servers/" + cluster.id(1) + "/drain";
    note = cluster.note(1, folder.getRoot().getName(), gated("first"), gated("second"));
    ids = cluster.paragraphIds(1, note);
    open("first1", "second1");
    cluster.post(2, "/notebook/job/" + note + "?blocking=true", day("1"));
  }

  @After
  public void endRun() throws Exception {
    open("first2", "second2", "second3");
    cluster.call(1, "DELETE", drain, null);
    cluster.awaitOnline(3);
  }

  private String gated(String gate) {
    return "%sample wait " + file(gate) + "${day=0}\necho day ${day=0}";
  }

  private Path file(String name) {
    return folder.getRoot().toPath().resolve(name);
  }

  private void open(String... gates) throws IOException {
    for (String gate : gates) {
      Files.writeString(file(gate), "");
    }
  }

  private static Map<String, Object> day(String day) {
    return Map.of("params", Map.of("day", day));
  }

  private String path(String paragraphId) {
    return "/notebook/" + note + "/paragraph/" + paragraphId;
  }

  /** Returns the first paragraph when it is saved as running. */
  private JsonObject startDayTwo() throws Exception {
    cluster.post(2, "/notebook/job/" + note, day("2"));
    JsonObject running = cluster.awaitStatus(2, note, ids.get(0), "RUNNING");
    cluster.put(2, path(ids.get(0)) + "/config", Map.of("saved", true));
    return running;
  }

  private void handOver() throws Exception {
    cluster.post(1, drain, Map.of("processes", "stay"));
    cluster.awaitState(1, "DRAINING");
    open("first2");
  }

  private void awaitContinuation() throws Exception {
    cluster.awaitBody(2, "/cluster/runs/" + note, "\"continued\":true");
  }

  private static boolean runs(Object note) {
    return note.toString().contains("\"isRunning\":true");
  }

  /** Status and output of each paragraph, in the first answer that shows no run. */
  private List<String> awaitEnd() throws Exception {
    open("first2", "second2");
    JsonElement ended =
        cluster.await("the end", () -> cluster.get(2, "/notebook/" + note), read -> !runs(read));
    List<String> ends = new ArrayList<>();
    RealCluster.objects(ended.getAsJsonObject().get("paragraphs"))
        .forEach(each -> ends.add(end(each)));
    return ends;
  }

  private static String end(JsonObject paragraph) {
    return withOutput(paragraph.get("status"), paragraph.getAsJsonObject("results"));
  }

  private static String withOutput(JsonElement status, JsonObject result) {
    StringBuilder text = new StringBuilder(status.getAsString());
    if (result != null) {
      for (JsonElement part : ResultMessages.output(result)) {
        text.append(' ').append(part.getAsJsonObject().get("data").getAsString().strip());
      }
    }
    return text.toString();
  }

  /** Reads each route without a pause, from the fault until another server has the run. */
  private void assertAnswersDuring(Step fault, Map<String, Predicate<String>> routes)
      throws Exception {
    AtomicBoolean over = new AtomicBoolean();
    List<FutureTask<String>> readers = new ArrayList<>();
    routes.forEach(
        (route, right) ->
            readers.add(
                new FutureTask<>(
                    () -> {
                      String answer;
                      do {
                        answer = cluster.raw(2, route);
                      } while (right.test(answer) && !over.get());
                      return right.test(answer) ? "" : route + ": " + answer + "\n";
                    })));
    readers.forEach(reader -> new Thread(reader).start());
    try {
      fault.take();
      awaitContinuation();
    } finally {
      over.set(true);
    }
    StringBuilder wrong = new StringBuilder();
    for (FutureTask<String> reader : readers) {
      wrong.append(reader.get());
    }
    assertEquals("", wrong.toString());
    assertEquals(List.of("FINISHED day 2", "FINISHED day 2"), awaitEnd());
  }

  @Test
  public void aNoteRunsThroughoutADrain() throws Exception {
    startDayTwo();
    assertAnswersDuring(
        this::handOver,
        Map.of(
            "/notebook/" + note,
            PipelineCases::runs,
            "/notebook/job/" + note,
            PipelineCases::runs));
  }

  @Test
  public void readsWaitForTheSuccessorOfAPausedOwner() throws Exception {
    cluster.lead(3);
    loseOwner("pause", "resume");
  }

  @Test
  public void theFirstReadAfterACrashShowsTheRun() throws Exception {
    loseOwner("kill", "start");
  }

  private void loseOwner(String fault, String repair) throws Exception {
    JsonElement started = startDayTwo().get("dateStarted");
    Predicate<String> running = answer -> answer.contains("\"status\":\"RUNNING\"");
    String listed = ids.get(0) + "\",\"status\":\"RUNNING\"";
    try {
      assertAnswersDuring(
          () -> cluster.script(fault, "1"),
          Map.of(
              "/notebook/" + note,
              running.and(PipelineCases::runs),
              "/notebook/job/" + note,
              running.and(PipelineCases::runs),
              path(ids.get(0)),
              running,
              "/notebook/jobmanager/",
              answer -> answer.contains(listed)));
    } finally {
      cluster.script(repair, "1");
    }
    JsonObject first = cluster.paragraphOf(2, note, ids.get(0));
    assertEquals(started, first.get("dateStarted"));
    assertEquals("{}", values(first));
  }

  @Test
  public void callsThatWaitGetTheirResultsFromTheNextOwner() throws Exception {
    cluster.lead(3);
    Future<String> forwarded = awaited(2, ids.get(0), "2");
    Future<String> atOwner = awaited(1, ids.get(1), "3");
    cluster.put(2, path(ids.get(0)) + "/config", Map.of("saved", true));
    cluster.script("pause", "1");
    try {
      // A read waits for the next owner.
      cluster.get(2, "/notebook/" + note);
      open("first2", "second3");
      cluster.awaitStatus(2, note, ids.get(1), "FINISHED");
      // The second caller asks when its paragraph shows another result.
      cluster.post(2, "/notebook/run/" + note + "/" + ids.get(1), day("1"));
    } finally {
      cluster.script("resume", "1");
    }
    assertEquals(
        List.of("SUCCESS day 2", "SUCCESS day 3"),
        List.of(forwarded.get(1, TimeUnit.MINUTES), atOwner.get(1, TimeUnit.MINUTES)));
  }

  /** Returns when the paragraph has the job of a call that waits for it. */
  private Future<String> awaited(int server, String paragraphId, String day) throws Exception {
    String run = "/notebook/run/" + note + "/" + paragraphId;
    FutureTask<String> call =
        new FutureTask<>(
            () -> {
              HttpResponse<String> answer = cluster.call(server, "POST", run, day(day));
              if (answer.statusCode() != 200) {
                return answer.statusCode() + " " + answer.body();
              }
              JsonObject result =
                  new Gson().fromJson(answer.body(), JsonObject.class).getAsJsonObject("body");
              return withOutput(result.get("code"), result);
            });
    new Thread(call).start();
    cluster.await(
        "the job",
        () -> cluster.paragraphOf(2, note, paragraphId).get("status").getAsString(),
        status -> !status.equals("FINISHED"));
    return call;
  }

  private static String values(JsonObject paragraph) {
    return paragraph.getAsJsonObject("settings").get("params").toString();
  }

  @Test
  public void aTakeoverKeepsAFormValueThatEqualsAParameter() throws Exception {
    startDayTwo();
    try (Browser page = Browser.open(cluster, 1, note)) {
      page.say(
          "COMMIT_PARAGRAPH",
          Map.of(
              "id",
              ids.get(1),
              "paragraph",
              gated("second"),
              "config",
              Map.of(),
              "params",
              Map.of("day", "2")));
      cluster.awaitBody(2, path(ids.get(1)), "\"day\":\"2\"");
    }
    handOver();
    awaitContinuation();
    awaitEnd();
    assertEquals("{\"day\":\"2\"}", values(cluster.paragraphOf(2, note, ids.get(1))));
  }

  @Test
  public void laterChangesReachNoStepOnAnyOwner() throws Exception {
    String binding = cluster.paragraph(1, note, "%sample bind region north\nbind sum 1");
    cluster.run(1, note, binding).success();
    cluster.put(1, path(binding), Map.of("text", "%sample bind sum 2"));
    String unnamed = cluster.paragraph(1, note, "%sample");
    cluster.paragraph(1, note, "%sample echo ${region} ${sum}");
    String retyped = cluster.paragraph(1, note, "%sample echo started");
    try (Browser page = Browser.open(cluster, 1, note)) {
      useDefault(page, "sample");
      cluster.put(1, path(unnamed), Map.of("text", "echo default"));
      startDayTwo();
      page.say(
          "ANGULAR_OBJECT_UPDATED",
          Map.of(
              "noteId",
              note,
              "name",
              "region",
              "value",
              "south",
              "interpreterGroupId",
              "sample-shared_process"));
      useDefault(page, "md");
    }
    cluster.put(2, path(ids.get(1)) + "/config", Map.of("enabled", false));
    cluster.put(2, path(retyped) + "/config", Map.of("enabled", "perhaps"));
    cluster.call(2, "PUT", path(retyped), Map.of("text", "%sample(runTimeoutSeconds="));
    handOver();
    awaitContinuation();
    assertEquals(
        List.of(
            "FINISHED day 2",
            "FINISHED day 2",
            "FINISHED",
            "FINISHED default",
            "FINISHED north 2",
            "FINISHED started"),
        awaitEnd());
  }

  private void useDefault(Browser page, String setting) throws Exception {
    page.say(
        "SAVE_INTERPRETER_BINDINGS",
        Map.of("noteId", note, "selectedSettingIds", List.of(setting)));
    cluster.awaitBody(2, "/notebook/" + note, "\"defaultInterpreterGroup\":\"" + setting);
  }

  @Test
  public void aStartThroughTheClusterHasTakenItsCodeWhenItIsAnswered() throws Exception {
    cluster.post(2, "/cluster/runs/" + note, day("2"));
    assertTrue(runs(cluster.get(1, "/notebook/" + note)));
    cluster.put(1, path(ids.get(1)), Map.of("text", "%sample echo later"));
    assertEquals(List.of("FINISHED day 2", "FINISHED day 2"), awaitEnd());
  }

  @Test
  public void aRunThatEndsBetweenTwoParagraphsDoesNotLookLikeASuccess() throws Exception {
    cluster.runIn(1, note, "%sample echo day ${day=1}").success();
    startDayTwo();
    cluster.delete(2, path(ids.get(1)));
    String last = awaitEnd().get(1);
    assertTrue(last, last.startsWith("ERROR") && last.contains(ids.get(1)));
  }

  @Test
  public void aPersonalisedNoteShowsTheRunAndTheJobOfItsCaller() throws Exception {
    try (Browser page = Browser.open(cluster, 1, note)) {
      page.say("UPDATE_PERSONALIZED_MODE", Map.of("id", note, "personalized", "true"));
      cluster.awaitBody(2, "/notebook/" + note, "\"personalizedMode\":\"true\"");
    }
    startDayTwo();
    assertTrue(runs(cluster.get(2, "/notebook/" + note)));
    assertEquals(List.of("FINISHED day 2", "FINISHED day 2"), awaitEnd());

    cluster.post(2, "/notebook/job/" + note + "/" + ids.get(0), day("3"));
    open("first3");
    assertEquals("FINISHED day 3", end(cluster.awaitStatus(2, note, ids.get(0), "FINISHED")));

    cluster.post(2, "/notebook/job/" + note, day("1"));
    assertEquals(List.of("FINISHED day 1", "FINISHED day 1"), awaitEnd());
  }

  @Test
  public void aSessionWithoutItsVariablesRunsNothing() throws Exception {
    JsonObject session = cluster.post(1, "/session?interpreter=sample", null).getAsJsonObject();
    String id = session.get("sessionId").getAsString();
    String statements = session.get("noteId").getAsString();
    String query = "?sessionId=" + id;
    String pid =
        cluster
            .run(1, statements, cluster.paragraph(1, statements, "%sample pid") + query)
            .success();
    cluster.awaitBody(1, "/session/" + id, "RUNNING");
    ProcessHandle.of(Long.parseLong(pid.strip())).orElseThrow().destroyForcibly();
    cluster.awaitBody(1, "/session/" + id, "STOPPED");

    String next = cluster.paragraph(1, statements, "%sample append " + file("ran") + " line");
    String answer =
        cluster.post(1, "/notebook/run/" + statements + "/" + next + query, null).toString();
    cluster.delete(1, "/session/" + id);
    assertFalse(Files.exists(file("ran")));
    assertTrue(answer, answer.contains("ERROR") && answer.contains("Start a new session"));
  }
}

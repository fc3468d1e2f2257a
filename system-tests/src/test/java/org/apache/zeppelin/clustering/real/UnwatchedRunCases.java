// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;

import com.google.gson.JsonObject;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.After;
import org.junit.Before;
import org.junit.ClassRule;
import org.junit.Test;

/** Code that nobody watches runs with the files of its home, machine 3, or it fails. */
public class UnwatchedRunCases {

  @ClassRule public static final UserServers SHARED = OrdinaryMachinesIT.SHARED;

  private static final String POLICY = "zeppelin.cluster.placement.policy";
  private static final String WAITS = "waits for its home";

  private final String name = "inbox" + System.nanoTime();
  private final String file = "/tmp/" + name;
  private final String addOne = "%" + name + " append " + file + " 1\ncat " + file;
  private RealCluster ann;
  private RealCluster eve;
  private String drain;

  @Before
  public void aTotalAtHome() throws Exception {
    ann = SHARED.as("ann", "spring");
    eve = SHARED.as("eve", "winter");
    drain = drainOf(3);
    UserServers.endSampleProcesses(ann);
    ann.post(1, "/cluster/homes", Map.of("name", "shared_process", "machine", "machine3"));
    ann.sampleSetting(name, Map.of());
    eve.run(1, "%" + name + " append " + file + " 1009").success();
  }

  @After
  public void removeDrainProcessesAndHomes() throws Exception {
    ann.call(1, "DELETE", drain, null);
    ann.call(1, "DELETE", drainOf(2), null);
    ann.delete(1, "/interpreter/setting/" + name);
    ann.delete(1, "/cluster/homes");
  }

  @Test
  public void aScheduleWaitsForItsDrainedHome() throws Exception {
    String note = eve.note(1, name, addOne);
    String display = eve.note(1, "text-of-" + name, "%md text");
    for (String scheduled : List.of(note, display)) {
      eve.post(1, "/notebook/cron/" + scheduled, Map.of("cron", "0 0 0 29 2 ?"));
    }
    String answer = drainHome();
    // The process that was there before the drain still serves.
    assertEquals("1009", eve.run(1, "%" + name + " cat " + file).success());

    RunStarts.schedule(eve, 1, note, () -> !runs(note, "running").isEmpty() || hasEnded(note));
    eve.await("a wait or an end", () -> shown(note).contains(WAITS) || hasEnded(note), it -> it);
    ann.delete(1, drain);
    JsonObject run = awaitEnd(note);
    eve.delete(1, "/notebook/cron/" + note);
    eve.delete(1, "/notebook/cron/" + display);

    assertEquals(run.toString(), 1010, total(note));
    assertEquals(run.toString(), "succeeded", run.get("outcome").getAsString());
    assertTrue(answer, answer.contains("/" + name) && !answer.contains("/text-of-"));
  }

  @Test
  public void onlyPagesUseAProcessAwayFromItsHome() throws Exception {
    drainHome();
    restart();
    String byRest = eve.note(1, name + "-rest", addOne);
    String byCommand = eve.note(1, name + "-command", addOne);
    String called = eve.note(1, name + "-called", addOne);
    String single = eve.note(1, name + "-single", addOne);
    String configured =
        eve.note(1, name + "-conf", "%" + name + ".conf\n" + POLICY + " least-loaded", addOne);
    String paragraph = eve.note(1, name + "-paragraph", addOne);
    String watched = eve.note(1, name + "-page");

    eve.start(1, single, eve.paragraphIds(1, single).get(0));
    eve.awaitText("the reason", () -> shown(single), WAITS);
    // The waiting paragraph holds neither the start of the process nor its queue.
    inPage(watched, "%" + name + " append " + file + " page\nrun " + called);
    inPage(
        watched, "%" + name + " call " + paragraph + " " + eve.paragraphIds(1, paragraph).get(0));
    eve.post(1, "/notebook/job/" + byRest, null);
    eve.post(1, "/cluster/runs/" + byCommand, Map.of());
    eve.post(1, "/notebook/job/" + configured + "?isolated=true", null);

    for (String note : List.of(called, byRest, byCommand, configured)) {
      JsonObject run = awaitEnd(note);
      assertEquals(run.toString(), "failed", run.get("outcome").getAsString());
      String error = run.get("error").getAsString();
      assertTrue(error, error.contains("machine3") && error.contains(POLICY + "=least-loaded"));
    }
    for (String note : List.of(single, paragraph)) {
      eve.awaitText("the failure", () -> shown(note), POLICY);
    }
    // A user also watches what her paragraph starts in the same note.
    String next = eve.paragraph(1, watched, "%" + name + " append " + file + " again");
    inPage(watched, "%" + name + " call " + watched + " " + next);
    eve.awaitStatus(1, watched, next, "FINISHED");
    assertEquals(List.of("again", "page"), linesElsewhere());

    ann.changeProperty(1, name, POLICY, "least-loaded");
    eve.post(1, "/notebook/job/" + byRest + "?blocking=true", null);
    eve.awaitBody(1, "/cluster/runs/" + byRest, "succeeded");
    assertEquals(List.of("1", "again", "page"), linesElsewhere());
  }

  @Test
  public void aRunChangesItsOwnerAndGoesOnWhenAProcessElsewhereIsRestarted() throws Exception {
    drainHome();
    restart();
    inPage(eve.note(1, name + "-page"), "%" + name + " pid");
    ann.delete(1, drain);
    ann.awaitOnline(3);
    String note = eve.note(2, name, addOne);
    String single = eve.note(2, name + "-single", addOne);
    eve.post(2, "/notebook/job/" + note, null);
    eve.start(2, single, eve.paragraphIds(2, single).get(0));
    for (String waiting : List.of(note, single)) {
      eve.awaitText("the reason", () -> shown(waiting), WAITS, "Restart the interpreter");
      assertTrue(ann.owner(1, waiting).startsWith("machine2:"));
    }

    // The waiting code does not delay a drain, and the next owner keeps the rule.
    ann.post(1, drainOf(2), Map.of());
    ann.await(
        "the waits at the next owners",
        () ->
            (ann.log(1) + ann.log(3)).lines().filter(it -> it.contains(name + " " + WAITS)).count(),
        count -> count >= 2);
    ann.put(1, "/interpreter/setting/restart/" + name, null);

    JsonObject run = awaitEnd(note);
    assertEquals(run.toString(), "succeeded", run.get("outcome").getAsString());
    eve.awaitStatus(1, single, eve.paragraphIds(1, single).get(0), "FINISHED");
    assertEquals("1009\n1\n1", ann.script("run", "3", "cat " + file).strip());
    assertEquals(List.of(), linesElsewhere());
  }

  private String drainOf(int server) {
    return "/cluster/servers/machine" + server + ":" + ann.raftPort(server) + "/drain";
  }

  private String drainHome() throws Exception {
    String answer = ann.call(1, "POST", drain, Map.of()).body();
    ann.awaitBody(1, "/cluster/servers", "DRAINING");
    return answer;
  }

  private void restart() throws Exception {
    ann.put(1, "/interpreter/setting/restart/" + name, null);
    ann.await("no process", () -> ann.processes(1).toString(), all -> !all.contains(name));
  }

  private void inPage(String note, String text) throws Exception {
    String paragraph = eve.paragraph(1, note, text);
    try (Browser page = Browser.open(eve, 1, note)) {
      page.run(paragraph, text);
      page.awaitStatus(paragraph, "FINISHED");
    }
  }

  /** The sorted lines of the files on the two other machines. */
  private List<String> linesElsewhere() throws Exception {
    List<String> lines = new ArrayList<>();
    for (String machine : List.of("1", "2")) {
      ann.script("run", machine, "cat " + file + " 2>/dev/null || true")
          .lines()
          .forEach(lines::add);
    }
    lines.sort(null);
    return lines;
  }

  private String shown(String note) throws IOException, InterruptedException {
    return eve.get(1, "/notebook/" + note).toString();
  }

  private int total(String note) throws Exception {
    JsonObject paragraph = eve.paragraphOf(1, note, eve.paragraphIds(1, note).get(0));
    JsonObject result = RealCluster.objects(paragraph.getAsJsonObject("results").get("msg")).get(0);
    return result.get("data").getAsString().strip().lines().mapToInt(Integer::parseInt).sum();
  }

  private List<JsonObject> runs(String note, String list) throws IOException, InterruptedException {
    return RealCluster.objects(eve.get(1, "/cluster/runs/" + note).getAsJsonObject().get(list));
  }

  private boolean hasEnded(String note) throws IOException, InterruptedException {
    return !runs(note, "history").isEmpty();
  }

  private JsonObject awaitEnd(String note) throws Exception {
    return eve.await("the end of a run", () -> runs(note, "history"), all -> !all.isEmpty()).get(0);
  }
}

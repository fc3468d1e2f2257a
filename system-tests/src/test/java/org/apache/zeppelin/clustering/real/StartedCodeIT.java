// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;
import static org.junit.Assume.assumeTrue;

import com.google.gson.JsonObject;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.After;
import org.junit.AfterClass;
import org.junit.BeforeClass;
import org.junit.ClassRule;
import org.junit.FixMethodOrder;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.ErrorCollector;
import org.junit.rules.TemporaryFolder;
import org.junit.runners.MethodSorters;

/**
 * A started paragraph runs once, with the code that was started, and its outcome is true. Server 2
 * owns the notes, the interpreter with a queue is on machine 1, and the shell on machine 3.
 */
@FixMethodOrder(MethodSorters.NAME_ASCENDING)
public class StartedCodeIT {
  private static final String QUEUE = "queue";
  private static final String SHELL = EffectCluster.SHELL;
  private static final int OWNER = 2;

  @ClassRule public static final TemporaryFolder FOLDER = new TemporaryFolder();
  @Rule public final ErrorCollector errors = new ErrorCollector();

  private static EffectCluster cluster;
  private static RealCluster ann;
  private static RunPage page;

  private final List<Office.Event> repairs = new ArrayList<>();

  @BeforeClass
  public static void up() throws Exception {
    assumeTrue("needs root, chromedriver, nginx and haproxy", Office.isPossible());
    cluster = new EffectCluster(FOLDER.getRoot().toPath());
    cluster.open("1:zeppelin.cluster.labels=one", "3:zeppelin.cluster.labels=three");
    ann = cluster.ann;
    cluster.addInterpreter(QUEUE, "one");
    cluster.addInterpreter(SHELL, "three");
    page = cluster.page("ann");
  }

  @AfterClass
  public static void down() throws Exception {
    if (cluster != null) {
      cluster.close();
    }
  }

  @After
  public void repair() throws Exception {
    for (Office.Event repair : repairs) {
      repair.happen();
    }
  }

  private void suffer(EffectCluster.Fault fault, int server) throws Exception {
    repairs.add(() -> cluster.end(fault, server));
    cluster.begin(fault, server);
    cluster.awaitLoss(server);
  }

  /** A note whose first paragraph waits until {@link #release}. */
  private final class Note {
    final String name;
    final String id;
    final List<String> ids = new ArrayList<>();
    final List<String> texts = new ArrayList<>();
    final String spare;
    String query = "";

    Note(String name, String... interpreters) throws Exception {
      this(name, ann.note(OWNER, name), List.of(interpreters));
    }

    Note(String name, String id, List<String> interpreters) throws Exception {
      this.name = name;
      this.id = id;
      for (String interpreter : interpreters) {
        String text = cluster.code(interpreter, name + "." + ids.size(), "started", 0);
        texts.add(text);
        ids.add(ann.paragraph(OWNER, id, text));
      }
      spare = ann.paragraph(OWNER, id, "%" + QUEUE + " ");
      String notes = ann.get(OWNER, "/cluster/notes").toString();
      assertTrue(
          notes,
          Stream.of(notes.split("}", -1))
              .anyMatch(
                  each -> each.contains(id) && each.contains("\"owner\":\"" + ann.id(OWNER))));
      cluster.closeGate(name + ".0");
      repairs.add(this::release);
    }

    void press(int... indexes) {
      for (int i : indexes) {
        page.run(ids.get(i), texts.get(i), "form");
      }
    }

    void send(RunPage.Loss loss) throws Exception {
      page.send(loss, ann, spare);
    }

    void post(RealCluster user, int index, String form) throws Exception {
      EffectCluster.confirmed(
          user,
          "POST",
          "/notebook/job/" + id + "/" + ids.get(index) + query,
          Map.of("params", Map.of("f", form)));
    }

    String edited(int index) {
      return texts.get(index).replace(" started ", " edited ");
    }

    void edit(int index) throws Exception {
      ann.put(1, "/notebook/" + id + "/paragraph/" + ids.get(index), Map.of("text", edited(index)));
    }

    void release() throws IOException {
      cluster.openGate(name + ".0");
    }

    List<String> effects() throws IOException {
      return cluster.effects().stream()
          .filter(each -> each.subject.startsWith(name + "."))
          .map(
              each ->
                  each.kind + " " + each.subject.substring(name.length() + 1) + " " + each.inputs)
          .collect(Collectors.toList());
    }

    void awaitStart() throws Exception {
      ann.await("the start of " + name, this::effects, all -> !all.isEmpty());
    }

    JsonObject outcome() throws Exception {
      return ann.await(
              "the outcome of " + name, () -> EffectCluster.history(ann, id), all -> all.size() > 0)
          .get(0)
          .getAsJsonObject();
    }

    /**
     * Each job is "INDEX TEXT USER FORM". A later job in the same queue shows that no more come.
     */
    Void assertRan(String... jobs) throws Exception {
      release();
      String last =
          ann.await(
              "the owner of " + name,
              () -> ann.paragraph(1, id, cluster.code(QUEUE, "last", "started", 0)),
              any -> true);
      EffectCluster.confirmed(ann, "POST", "/notebook/run/" + id + "/" + last + query, null);
      List<String> expected = new ArrayList<>();
      for (String job : jobs) {
        expected.addAll(List.of("start " + job + " default", "end " + job + " default"));
      }
      assertEquals(name, expected, effects());
      return null;
    }
  }

  /** The first paragraph runs, and the page shows it. */
  private Note busyNote(String name) throws Exception {
    Note note = new Note(name, QUEUE, QUEUE, QUEUE, QUEUE);
    page.show(note.id);
    note.press(0);
    note.send(RunPage.Loss.NONE);
    note.awaitStart();
    return note;
  }

  @Test
  public void textThatIsTypedAfterTheStartDoesNotRun() throws Exception {
    Note note = busyNote("typed");
    note.press(1, 2);
    page.edit(note.ids.get(1), note.edited(1), "edited")
        .edit(note.ids.get(2), note.edited(2), "edited");
    note.send(RunPage.Loss.REQUESTS);
    note.assertRan("0 started ann form", "1 started ann form", "2 started ann form");
    assertEquals(
        note.edited(2), ann.paragraphOf(1, note.id, note.ids.get(2)).get("text").getAsString());
  }

  @Test
  public void threeStartsInADisconnectedPageRunOnce() throws Exception {
    Note note = busyNote("impatient");
    note.press(1, 1, 1);
    note.send(RunPage.Loss.REQUESTS);
    note.assertRan("0 started ann form", "1 started ann form");
  }

  @Test
  public void buttonsInADisconnectedPageRunWithTheirOwnValues() throws Exception {
    Note note = busyNote("buttons");
    clickThrice(note, "sh");
    note.assertRan("0 started ann form", "1 started ann A", "1 started ann B", "1 started ann C");
  }

  /** Python can also call z.angular, which has only the last value. */
  @Test
  public void aDisconnectedPageRefusesAValueThatWouldOvertakeAnEarlierRun() throws Exception {
    Note note = busyNote("overtaking");
    page.takeNotices();
    clickThrice(note, "python");
    String notices = page.takeNotices();
    assertTrue(notices, notices.contains("Your paragraph was not run"));
    note.assertRan("0 started ann form", "1 started ann A");
  }

  private static void clickThrice(Note note, String language) throws Exception {
    for (String value : List.of("A", "B", "C")) {
      page.click(note.ids.get(1), note.texts.get(1), language, "form", Map.entry("f", value));
    }
    note.send(RunPage.Loss.REQUESTS);
  }

  @Test
  public void parametersOfARunAreNoConflictForAnOpenPage() throws Exception {
    Note note = new Note("pipeline", QUEUE);
    note.release();
    page.show(note.id);
    note.press(0);
    note.send(RunPage.Loss.NONE);
    note.assertRan("0 started ann form");
    ann.post(
        1, "/notebook/job/" + note.id + "?blocking=true", Map.of("params", Map.of("f", "tue")));
    page.show(note.id);
    page.takeNotices();

    page.run(note.ids.get(0), note.texts.get(0), "wed");
    note.send(RunPage.Loss.NONE);
    assertEquals("", page.takeNotices());
    note.assertRan("0 started ann form", "0 started ann tue", "0 started ann wed");
  }

  @Test
  public void cancelDuringASilenceStopsTheCodeWhenItsMachineIsBack() throws Exception {
    Note note = new Note("silent", SHELL);
    note.post(ann, 0, "form");
    note.awaitStart();
    String id = note.ids.get(0);
    cluster.begin(EffectCluster.Fault.UNPLUG, 3);
    try {
      ann.awaitText("the silence", () -> ann.paragraphOf(1, note.id, id), "Waiting for machine");
      errors.checkSucceeds(
          () ->
              EffectCluster.confirmed(ann, "DELETE", "/notebook/job/" + note.id + "/" + id, null));
    } finally {
      cluster.end(EffectCluster.Fault.UNPLUG, 3);
    }
    ann.awaitStatus(1, note.id, id, "ABORT");
    assertTrue(ann.paragraphOf(1, note.id, id).toString().contains("SIGTERM"));
    assertEquals(List.of("start 0 started ann form default"), note.effects());
  }

  @Test
  public void jobThatIsCancelledInADisconnectedPageDoesNotRun() throws Exception {
    Note note = new Note("cancelled", QUEUE, QUEUE);
    ann.run(OWNER, cluster.code(QUEUE, "warm", "started", 0)).success();
    page.show(note.id);
    note.press(0, 1);
    page.cancel(note.ids.get(0));
    note.send(RunPage.Loss.REQUESTS);
    note.assertRan("1 started ann form");
  }

  @Test
  public void jobThatIsCancelledInTheQueueOfItsProcessDoesNotRun() throws Exception {
    Note note = new Note("sent", QUEUE, QUEUE, QUEUE, QUEUE);
    // Zeppelin 0.12 sends one job at a time, so another server's note must occupy the process.
    String other = ann.note(1, "other", note.texts.get(0));
    ann.start(1, other, ann.paragraphIds(1, other).get(0));
    note.awaitStart();
    note.post(ann, 1, "form");

    String sent = "Run paragraph [paragraph_id: " + note.ids.get(1);
    ann.await("the job's turn", () -> ann.log(OWNER).contains(sent), found -> found);
    note.post(ann, 2, "form");
    note.post(ann, 3, "form");
    ann.delete(1, "/notebook/job/" + note.id + "/" + note.ids.get(1));
    note.assertRan("0 started ann none", "2 started ann form", "3 started ann form");
  }

  @Test
  public void runAllKeepsItsTextsAndOutlivesAStopOfItsOwner() throws Exception {
    Note note = new Note("restart", SHELL, QUEUE);
    page.show(note.id);
    page.runAll(note.ids, note.texts, "form").send(RunPage.Loss.NONE);
    note.awaitStart();
    note.edit(1);
    suffer(EffectCluster.Fault.RESTART, OWNER);
    note.release();
    JsonObject run = note.outcome();
    assertEquals(run.toString(), "succeeded", run.get("outcome").getAsString());
    note.assertRan("0 started ann form", "1 started ann form");
  }

  /** The last test by its name, because the machine stays off. */
  @Test
  public void whereAShutdownEndsItsShellARunFails() throws Exception {
    Note note = new Note("shutdown", SHELL, QUEUE);
    ann.post(1, "/notebook/job/" + note.id, null);
    note.awaitStart();
    cluster.begin(EffectCluster.Fault.SHUTDOWN, 3);
    cluster.awaitLoss(3);
    JsonObject run = note.outcome();
    assertEquals(run.toString(), List.of("start 0 started ann none default"), note.effects());
    assertEquals("failed", run.get("outcome").getAsString());
    assertEquals(note.ids.get(0), run.get("failedParagraph").getAsString());
    assertTrue(run.toString(), run.has("error"));
  }

  /** One loss of power serves all kinds of queues. */
  @Test
  public void queuedJobsOutliveTheirOwner() throws Exception {
    Note pressed = busyNote("page");
    pressed.press(3, 1, 2);
    pressed.send(RunPage.Loss.NONE);

    Note rest = new Note("rest", QUEUE, QUEUE);
    rest.post(cluster.bob, 1, "first");
    rest.post(ann, 0, "second");
    rest.edit(1);

    JsonObject created = ann.post(OWNER, "/session?interpreter=" + QUEUE, null).getAsJsonObject();
    Note session =
        new Note("session", created.get("noteId").getAsString(), List.of(QUEUE, QUEUE, QUEUE));
    session.query = "?sessionId=" + created.get("sessionId").getAsString();
    for (int i = 0; i < 3; i++) {
      session.post(ann, i, "form" + i);
    }
    session.awaitStart();
    session.edit(2);

    Note personal = new Note("personal", QUEUE);
    try (Browser browser = Browser.open(ann, OWNER, personal.id)) {
      browser.say("UPDATE_PERSONALIZED_MODE", Map.of("id", personal.id, "personalized", "true"));
      browser.awaitHeard("NOTE", "\"personalizedMode\":\"true\"");
    }
    personal.post(cluster.bob, 0, "his");
    personal.edit(0);
    personal.post(ann, 0, "hers");

    Note denied = new Note("denied", QUEUE);
    queueAndDeny(denied);

    suffer(EffectCluster.Fault.POWER_OFF, OWNER);
    // The usual process is still blocked, so these jobs can only run in that of the session.
    errors.checkSucceeds(
        () ->
            session.assertRan("0 started ann form0", "1 started ann form1", "2 started ann form2"));
    for (Note note : List.of(rest, personal, denied)) {
      note.release();
    }
    errors.checkSucceeds(
        () ->
            pressed.assertRan(
                "0 started ann form",
                "3 started ann form",
                "1 started ann form",
                "2 started ann form"));
    errors.checkSucceeds(() -> rest.assertRan("1 started bob first", "0 started ann second"));
    errors.checkSucceeds(() -> personal.assertRan("0 started bob his", "0 edited ann hers"));
    errors.checkSucceeds(denied::assertRan);
    errors.checkSucceeds(() -> assertDenied(denied));
    for (String id : pressed.ids) {
      errors.checkSucceeds(
          () -> {
            assertEquals("FINISHED", ann.statusOf(1, pressed.id, id));
            return null;
          });
    }
  }

  private static void queueAndDeny(Note note) throws Exception {
    note.post(cluster.bob, 0, "form");
    List<String> only = List.of("ann");
    ann.permit(1, note.id, only);
  }

  private static Void assertDenied(Note note) throws Exception {
    JsonObject paragraph = ann.paragraphOf(1, note.id, note.ids.get(0));
    assertTrue(paragraph.toString(), paragraph.get("status").getAsString().matches("ERROR|ABORT"));
    assertTrue(paragraph.toString(), String.valueOf(paragraph.get("results")).contains("bob"));
    return null;
  }
}

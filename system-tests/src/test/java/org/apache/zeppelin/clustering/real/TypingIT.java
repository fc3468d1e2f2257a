// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.hamcrest.CoreMatchers.is;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;
import static org.junit.Assume.assumeTrue;

import com.google.common.collect.Lists;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpHeaders;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.apache.zeppelin.clustering.client.Caller;
import org.apache.zeppelin.clustering.client.Line;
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
 * Users type and run in Chromium while machines are drained, restarted and lost. Two work alone in
 * their notes, and two in one paragraph. With {@code -Dcluster.zeppelin}, they use both web
 * interfaces of that release. In the tests that begin with "daily", no server fails.
 */
@FixMethodOrder(MethodSorters.NAME_ASCENDING)
public class TypingIT {
  private static final String UNSAVED = "Your changes are not saved yet";

  @ClassRule public static final TemporaryFolder FOLDER = new TemporaryFolder();

  @Rule public final ErrorCollector failures = new ErrorCollector();

  private static final List<Typist> ALL = new ArrayList<>();
  private static Office office;
  private static RealCluster cluster;
  private static HealthWitness health;
  private static List<Typist> singles;
  private static List<Typist> pair;
  private static List<List<Typist>> teams;

  /** Brings the servers back after a test. */
  private final List<Office.Event> repairs = new ArrayList<>();

  /** When each server was lost. Drains and planned restarts are no faults. */
  private final Map<Integer, Long> faults = new HashMap<>();

  /** How many servers run after the test. */
  private int running = Office.SERVERS;

  @BeforeClass
  public static void up() throws Exception {
    assumeTrue("needs root, chromedriver, nginx and haproxy", Office.isPossible());
    office =
        new Office(
            Launcher.with(
                Unusual.NO_WARMING, Unusual.FIXED_OWNERS, Unusual.LONG_ELECTIONS, Unusual.NO_HOMES),
            FOLDER.getRoot().toPath());
    office.open(
        "zeppelin.cluster.page.backlog.max.bytes=4MB", "zeppelin.interpreter.group.default=sample");
    cluster = office.cluster;
    ALL.add(office.arrive("ann", office.nginx, false));
    ALL.add(office.arrive("bob", office.haproxy, true));
    ALL.add(office.arrive("ann", office.haproxy, false));
    ALL.add(office.arrive("bob", office.nginx, true));
    singles = ALL.subList(0, 2);
    pair = ALL.subList(2, 4);
    teams = List.of(ALL.subList(0, 1), ALL.subList(1, 2), pair);
    health = new HealthWitness(cluster, Office.SERVERS);
  }

  @AfterClass
  public static void down() throws Exception {
    HealthWitness witness = health;
    try (witness) {
      for (Typist typist : ALL) {
        typist.close();
      }
    } finally {
      if (office != null) {
        office.close();
      }
    }
  }

  @After
  public void repair() throws Exception {
    for (Office.Event repair : repairs) {
      repair.happen();
    }
    cluster.awaitOnline(running);
    faults.forEach((server, begin) -> health.fault(begin, server));
    for (Typist typist : ALL) {
      typist.leaveEditor();
      typist.ask("document.querySelectorAll('#cluster-banner button').forEach(b => b.click())");
    }
  }

  private void lose(String command, int server) throws Exception {
    faults.put(server, System.nanoTime());
    office.machine(command, server);
  }

  private static void seatAll(int owner, int server) throws Exception {
    for (List<Typist> team : teams) {
      office.seat(team, owner, server);
    }
    typeAll(2);
  }

  private static void typeAll(int words) throws Exception {
    for (Typist typist : ALL) {
      typist.type(words);
    }
  }

  private static void runAll() throws Exception {
    for (List<Typist> team : teams) {
      team.get(0).run();
    }
  }

  /** Types until the runs have ended, and checks that nothing is lost, doubled or reported. */
  private static void finish(int server) throws Exception {
    Office.typeDuring(
        ALL,
        () -> {
          for (Typist typist : ALL) {
            String box = "probe.box('" + typist.paragraphs.get(1) + "').textContent";
            typist.await("the run", () -> typist.ask(box), text -> text.contains("FINISHED"));
          }
        });
    typeAll(2);
    for (List<Typist> team : teams) {
      office.awaitAllWords(team, server);
      assertEquals("runs of " + team, 1, office.runs(team.get(0).note));
    }
    for (Typist typist : ALL) {
      typist.await("no notice", typist::notices, String::isEmpty);
    }
  }

  private static void assertOneInsertionEach(int server) throws Exception {
    for (List<Typist> team : teams) {
      List<String> ids = cluster.paragraphIds(server, team.get(0).note);
      assertEquals("paragraphs of " + team, 3 + team.size(), ids.size());
      for (Typist typist : team) {
        assertEquals(ids.size(), typist.editors());
      }
    }
  }

  @Test
  public void ownerCrashes() throws Exception {
    seatAll(2, 1);
    repairs.add(() -> office.machine("start", 2));
    Office.typeDuring(pair, () -> lose("kill", 2));
    runAll();
    finish(1);
  }

  @Test
  public void pagesAndNotesLeaveADrainedServerBeforeItStops() throws Exception {
    seatAll(2, 2);
    Office.typeDuring(ALL, () -> office.drain(2));
    for (Typist typist : ALL) {
      typist.await("the move", typist::port, port -> port > 0 && port != cluster.port + 1);
    }
    repairs.add(() -> office.machine("start", 2));
    runAll();
    Office.typeDuring(ALL, () -> office.machine("stop", 2));
    finish(1);
  }

  /** The last test by its name, because the machine stays off. */
  @Test
  public void workGoesOnAfterTheMachineOfPagesAndNotesLosesPower() throws Exception {
    // A process on that machine would let the runs wait for the grace time.
    office.drain(3);
    cluster.put(1, "/interpreter/setting/restart/sample", Map.of());
    cluster.run(1, "%sample pid").success();
    // An error takes the notice of the restart, which a page would show otherwise.
    assertEquals("ERROR", cluster.run(1, "%sample get missing").code);
    office.undrain(3);
    seatAll(3, 3);
    running = 2;
    Office.typeDuring(pair, () -> lose("power-off", 3));
    // Only the first change of each page goes to the lost machine.
    singles.get(0).run();
    for (Typist typist : ALL) {
      typist.insertParagraph();
    }
    singles.get(1).run();
    pair.get(0).run();
    finish(1);
    assertOneInsertionEach(1);
  }

  @Test
  public void restartOfAllServersLosesNothing() throws Exception {
    seatAll(1, 2);
    runAll();
    Office.typeDuring(ALL, office::rollingRestart);
    finish(1);
  }

  @Test
  public void changesWaitForAMajority() throws Exception {
    seatAll(1, 1);
    Typist first = ALL.get(0);
    int end = first.count("probe.beats.cut") + 20;
    try {
      lose("unplug", 2);
      lose("unplug", 3);
      runAll();
      Office.typeDuring(
          ALL,
          () -> first.await("20 heartbeats", () -> first.count("probe.beats.cut"), n -> n >= end));
      for (Typist typist : ALL) {
        typist.awaitNotice(UNSAVED);
      }
    } finally {
      office.machine("plug", 2);
      office.machine("plug", 3);
    }
    finish(1);
  }

  /** The next owner has only the saved note to tell what its predecessor has executed. */
  @Test
  public void changesWhoseAnswersAreLostAreNotRepeated() throws Exception {
    seatAll(2, 1);
    for (Typist typist : ALL) {
      typist.await(
          "the saves",
          () -> typist.ask("performance.now() - probe.saves.at(-1) < 500"),
          "false"::equals);
      typist.ask("probe.throttled = probe.wire.deaf = true");
    }
    // Only the first change of each page leaves it.
    singles.get(0).run();
    for (Typist typist : ALL) {
      typist.insertParagraph();
    }
    singles.get(1).run();
    pair.get(0).run();
    try {
      cluster.await("the run", () -> office.runs(singles.get(0).note), runs -> runs == 1);
      cluster.await(
          "the insertion",
          () -> cluster.paragraphIds(1, singles.get(1).note),
          ids -> ids.size() == 4);
      repairs.add(() -> office.undrain(2));
      office.drain(2);
    } finally {
      for (Typist typist : ALL) {
        typist.ask("probe.throttled = false");
      }
    }
    finish(1);
    assertOneInsertionEach(1);
  }

  @Test
  public void selectionScrollPositionAndUndoHistoryStay() throws Exception {
    for (Typist typist : singles) {
      office.seat(List.of(typist), 2, 2);
      typist.type(2);
      typist.browser.press(Typist.SHIFT + Typist.LEFT);
      typist.ask("(document.body.style.minHeight = '3000px', scrollTo(0, 40), probe.openings = 0)");
      typist.ask("probe.active = document.activeElement");
    }
    repairs.add(() -> office.undrain(2));
    office.drain(2);
    for (Typist typist : singles) {
      typist.await("the new round", () -> typist.count("probe.openings"), count -> count > 0);
      typist.awaitHeartbeats(2);
      assertEquals("40,true", typist.ask("[scrollY, probe.active === document.activeElement]"));
      typist.browser.type("_");
      typist.awaitText(String.format(Typist.FORM, typist.typed().trim() + "_", ""));
      typist.await(
          "the undo",
          () -> {
            typist.browser.press(Typist.CONTROL + "z");
            return typist.text();
          },
          String.format(Typist.FORM, "", "")::equals);
    }
  }

  @Test
  public void paragraphThatArrivesAfterAnInterruptionTakesNeitherCursorNorShortcuts()
      throws Exception {
    for (Typist typist : pair) {
      office.seat(pair, 2, 1);
      Typist colleague = pair.get(1 - pair.indexOf(typist));
      typist.ask("(probe.openings = 0, probe.wire.close())");
      typist.await("the new round", () -> typist.count("probe.openings"), count -> count > 0);
      colleague.insertParagraph();
      typist.await("the paragraph", typist::editors, count -> count == 4);
      typist.type(2);
      typist.browser.press(Typist.SHIFT + Typist.ENTER);
      JsonObject run =
          typist.await(
              "the run",
              () -> cluster.paragraphOf(1, typist.note, typist.paragraphs.get(0)),
              each -> each.has("results"));
      assertTrue(run.toString(), run.get("text").getAsString().contains("<" + typist.typed()));
    }
  }

  /** The request has the editor's text, which the page has not sent as a change. */
  @Test
  public void codeCompletionIsNotTakenForAnEdit() throws Exception {
    Typist typist = singles.get(1);
    office.seat(List.of(typist), 2, 1);
    typist.type(2);
    typist.browser.press(Typist.CONTROL + ".");
    typist.await(
        "the answer", () -> typist.ask("probe.log"), log -> log.contains("COMPLETION_LIST"));
    typist.browser.type(Typist.ESCAPE + Typist.LEFT.repeat(2) + "_");
    String text = typist.text();
    typist.leaveEditor();

    assertEquals(
        text,
        typist.await("the save", () -> office.savedText(1, typist), saved -> saved.contains("_")));
    assertEquals("", typist.notices());
  }

  /** Runs the check in both interfaces, and reports the failures of both. */
  private void inBothInterfaces(Check check) {
    for (Typist typist : singles) {
      failures.checkSucceeds(
          () -> {
            check.run(typist);
            return null;
          });
    }
  }

  private interface Check {
    void run(Typist typist) throws Exception;
  }

  /** Opens a new note of server 1, with the cursor in the last paragraph. */
  private static void seatAtEnd(Typist typist, String... texts) throws Exception {
    String note = cluster.note(1, "day-" + System.nanoTime(), texts);
    typist.show(note, Lists.reverse(cluster.paragraphIds(1, note)), texts[texts.length - 1]);
    typist.moveToLine(1);
  }

  @Test
  public void dailyKeysAfterARunStayOnASlowLine() throws Exception {
    cluster.run(1, "%sample pid").success();
    inBothInterfaces(
        typist -> {
          String form = "%%sample sleep 700\necho <%s>";
          seatAtEnd(typist, String.format(form, ""));
          repairs.add(() -> typist.ask("probe.latency = 0"));
          typist.ask("probe.latency = 400");
          for (int i = 0; i < 6; i++) {
            typist.type(2);
            typist.browser.press(Typist.SHIFT + Typist.ENTER);
          }
          String text = String.format(form, typist.typed());
          assertEquals(typist.toString(), text, typist.text());
          typist.leaveEditor();
          typist.await("the save", () -> office.savedText(1, typist), text::equals);
          assertEquals(text, typist.text());
          assertEquals("", typist.notices());
        });
  }

  @Test
  public void dailyFormsKeepWhatWasTypedAfterARequest() throws Exception {
    if (singles.get(1).ask("'angular' in window").equals("false")) {
      Skipped.part("Typist.interface", "a release with a web interface");
      return;
    }
    inBothInterfaces(
        typist -> {
          String code = "%sample echo $${n=y} ${u=w} ${v=x}.";
          String note = cluster.note(1, "form-" + System.nanoTime(), code, "%sample echo");
          List<String> ids = cluster.paragraphIds(1, note);
          String paragraph = "/notebook/" + note + "/paragraph/" + ids.get(0);
          cluster.run(1, note, ids.get(0)).success();
          cluster.put(1, paragraph + "/config", Map.of("runOnSelectionChange", false));
          typist.show(note, ids, code);
          typist.awaitHeartbeats(2);
          repairs.add(() -> typist.ask("probe.latency = 0"));
          typist.ask("probe.latency = 400");

          enterTextBox(typist, "x");
          // The new interface locks the box at its own start, so there the run is another's.
          if (typist == singles.get(0)) {
            typist.browser.type("abc");
            cluster.run(1, note, ids.get(0)).success();
            typist.awaitHeartbeats(2);
            enterTextBox(typist, "xabc");
          } else {
            typist.browser.type("a" + Typist.ENTER + "bc");
            awaitResult(typist, "y w xa.");
          }
          typist.browser.type("d" + Typist.ENTER);
          awaitResult(typist, "y w xabcd.");

          enterTextBox(typist, "y");
          typist.browser.type("a");
          typist.await(
              "the request",
              () -> typist.ask("probe.log"),
              log -> log.contains("> SAVE_NOTE_FORMS"));
          typist.browser.type("bcdef");
          typist.await(
              "the save",
              () -> cluster.get(1, "/notebook/" + note).getAsJsonObject().get("noteParams"),
              values -> values.toString().contains("yabcdef"));
          assertEquals("yabcdef", typist.ask("document.activeElement.value"));
        });
  }

  @Test
  public void dailyTitlesKeepWhatIsBeingTyped() throws Exception {
    if (singles.get(1).ask("'angular' in window").equals("false")) {
      Skipped.part("Typist.interface", "a release with a web interface");
      return;
    }
    inBothInterfaces(
        typist -> {
          String code = "%sample echo $${n=y}.";
          String note = cluster.note(1, "title-" + System.nanoTime(), code, "%sample echo");
          List<String> ids = cluster.paragraphIds(1, note);
          String path = "/notebook/" + note;
          String paragraph = path + "/paragraph/" + ids.get(0);
          cluster.run(1, note, ids.get(0)).success();
          cluster.put(1, paragraph + "/config", Map.of("title", true));
          typist.show(note, ids, code);
          typist.awaitHeartbeats(2);

          typeTitle(
              typist,
              "zeppelin-notebook-paragraph zeppelin-elastic-input p, .paragraph .title > div",
              () -> cluster.run(1, note, ids.get(0)).success(),
              () -> cluster.get(1, paragraph).getAsJsonObject().get("title"));
          typeTitle(
              typist,
              "zeppelin-note-form-block zeppelin-elastic-input p, .notebook-form-title",
              () -> cluster.put(1, path + "/rename", Map.of("name", note)),
              () ->
                  cluster
                      .get(1, path)
                      .getAsJsonObject()
                      .getAsJsonObject("config")
                      .get("noteFormTitle"));
        });
  }

  /** Clicks on an empty title, and types it before and after an event. */
  private void typeTitle(
      Typist typist,
      String selector,
      Office.Event event,
      ZeppelinClient.Question<JsonElement> saved)
      throws Exception {
    typist.leaveEditor();
    typist.ask("document.querySelector('" + selector + "').click()");
    typist.await("the box", () -> typist.ask("document.activeElement.tagName"), "INPUT"::equals);
    typist.browser.type("ab");
    event.happen();
    typist.awaitHeartbeats(2);
    typist.browser.type("cd" + Typist.ENTER);
    JsonElement title = typist.await("the save", saved, any -> String.valueOf(any).contains("cd"));
    failures.checkThat(typist + ": " + selector, title.getAsString(), is("abcd"));
  }

  /** Puts the cursor at the end of the text box that has this text. */
  private static void enterTextBox(Typist typist, String text) throws Exception {
    String box =
        "[...document.querySelectorAll('input')].find(box => box.value === '" + text + "')";
    typist.leaveEditor();
    typist.await(
        "the box with " + text,
        () -> typist.ask("document.activeElement === " + box + " || " + box + "?.focus()"),
        "true"::equals);
    typist.browser.type(Typist.END);
  }

  private static void awaitResult(Typist typist, String result) throws Exception {
    typist.await(
        "the result " + result,
        () -> typist.ask("probe.box('" + typist.paragraphs.get(0) + "').textContent"),
        text -> text.contains(result) && text.contains("FINISHED"));
  }

  @Test
  public void dailyEndOfAPersonalRunLeavesTheLaterText() {
    inBothInterfaces(
        typist -> {
          String form = "%%sample sleep 600000\necho <%s>";
          seatAtEnd(typist, String.format(form, ""));
          cluster.paragraph(1, typist.note, "%sample echo so that the run adds no paragraph");
          String id = typist.paragraphs.get(0);
          typist.ask(
              "probe.say('UPDATE_PERSONALIZED_MODE', {id: '"
                  + typist.note
                  + "', personalized: 'true'})");
          typist.awaitHeartbeats(2);
          typist.moveToLine(1);
          typist.browser.press(Typist.SHIFT + Typist.ENTER);
          ZeppelinClient.Question<String> box =
              () -> typist.ask("probe.box('" + id + "').innerText");
          try {
            typist.await("the run", box, shown -> shown.contains("RUNNING"));
            typist.type(2);
            assertEquals(String.format(form, typist.typed()), typist.text());
            typist.leaveEditor();
            typist.awaitHeartbeats(2);
          } finally {
            typist.ask("probe.say('CANCEL_PARAGRAPH', {id: '" + id + "'})");
          }
          typist.await("the end", box, shown -> !shown.contains("RUNNING"));
          assertEquals(String.format(form, typist.typed()), typist.text());
        });
  }

  @Test
  public void dailyChangesOfTheNoteLeaveEditorAndCursor() {
    inBothInterfaces(
        typist -> {
          seatAtEnd(typist, "%sample echo", String.format(Typist.FORM, "", ""));
          String note = "/notebook/" + typist.note;
          String name = "renamed-" + typist.note;
          typist.type(1);
          assertEquals(String.format(Typist.FORM, typist.typed(), ""), typist.text());
          typist.ask("probe.active = document.activeElement");
          cluster.put(2, note + "/rename", Map.of("name", name));
          for (String place : List.of("document.body.innerText", "document.title")) {
            typist.await("the name", () -> typist.ask(place), text -> text.contains(name));
          }
          // The new interface can move the focus much later, when it next draws the first
          // paragraph.
          typist.awaitHeartbeats(3);
          List<Office.Event> changes =
              List.of(
                  () -> cluster.run(2, typist.note, typist.paragraphs.get(1)),
                  () ->
                      cluster.post(
                          2, note + "/paragraph", Map.of("text", "%sample echo new", "index", 0)),
                  () ->
                      cluster.post(
                          2, note + "/paragraph/" + typist.paragraphs.get(0) + "/move/0", Map.of()),
                  () -> cluster.delete(2, note + "/paragraph/" + typist.paragraphs.get(1)));
          for (Office.Event change : changes) {
            Office.typeDuring(List.of(typist), change);
            typist.type(2);
            assertEquals(
                typist.toString(), String.format(Typist.FORM, typist.typed(), ""), typist.text());
          }
          assertEquals("true", typist.ask("probe.active === document.activeElement"));
          assertEquals(2, typist.editors());
          office.awaitAllWords(List.of(typist), 1);
        });
  }

  @Test
  public void dailyPermissionsReachThePageWhenItsUserLeavesTheEditor() {
    inBothInterfaces(
        typist -> {
          office.seat(List.of(typist), 1, 2);
          typist.type(1);
          typist.ask("probe.active = document.activeElement");
          cluster.permit(1, typist.note, List.of("ann", "bob"));
          typist.type(4);
          assertEquals("true", typist.ask("probe.active.isConnected"));
          office.awaitAllWords(List.of(typist), 1);
          typist.await(
              "the whole note", () -> typist.ask("probe.active.isConnected"), "false"::equals);
        });
  }

  @Test
  public void dailyRenameShowsAReaderOfTheClassicInterfaceNoCode() throws Exception {
    Typist bob = singles.get(1);
    if (bob.ask("'angular' in window").equals("false")) {
      Skipped.part("Typist.interface", "a release with a web interface");
      return;
    }
    office.seat(List.of(bob), 1, 1);
    bob.leaveEditor();
    bob.ask(
        "probe.say('NOTE_UPDATE', {id: '"
            + bob.note
            + "', name: '"
            + cluster.get(1, "/notebook/" + bob.note).getAsJsonObject().get("name").getAsString()
            + "', config: {looknfeel: 'simple'}})");
    bob.await("the look", () -> bob.ask("probe.log"), log -> log.contains("NOTE_UPDATED"));
    List<String> ann = List.of("ann");
    String note = "/notebook/" + bob.note;
    cluster.put(
        1,
        note + "/permissions",
        Map.of("owners", ann, "writers", ann, "runners", ann, "readers", List.of("bob")));
    bob.await("no editor", bob::editors, count -> count == 0);
    cluster.put(1, note + "/rename", Map.of("name", bob.note));
    bob.await("the name", () -> bob.ask("document.title"), title -> title.contains(bob.note));
    assertEquals(0, bob.count("document.querySelectorAll('code-editor').length"));
  }

  /** One page is on the owner of its note, and one is not. */
  @Test
  public void dailyInsertionsWaitBehindASlowCompletion() throws Exception {
    Path gate = Files.createFile(FOLDER.getRoot().toPath().resolve("cluster/shared/gate"));
    try {
      cluster.changeProperty(1, "sample", "sample.open.gate", gate.toString());
      for (Typist typist : singles) {
        // The new interface asks for completions only in Python and Scala.
        repairs.add(() -> typist.ask("probe.language = undefined"));
        typist.ask("probe.language = 'python'");
        office.seat(List.of(typist), 1, 1 + singles.indexOf(typist));
        typist.browser.press(
            Typist.CONTROL + (typist.ask("'monaco' in window").equals("true") ? " " : "."));
        typist.await(
            "the request", () -> typist.ask("probe.log"), log -> log.contains("> COMPLETION"));
        typist.insertParagraph();
        typist.insertParagraph();
      }
      singles.get(1).awaitHeartbeats(13);
      assertEquals(3, singles.get(1).editors());
    } finally {
      Files.delete(gate);
    }
    // An error takes the notice of the restart, which a page would show otherwise.
    assertEquals("ERROR", cluster.run(1, "%sample get missing").code);
    inBothInterfaces(
        typist -> {
          assertFalse(typist.notices(), typist.notices().contains("interrupted"));
          typist.await("both paragraphs", typist::editors, count -> count == 5);
          typist.await("no notice", typist::notices, String::isEmpty);
          assertEquals(5, cluster.paragraphIds(1, typist.note).size());
        });
  }

  /** Editors unify the ends of lines, and Zeppelin saves a changed editor after 10 s. */
  @Test
  public void dailyUserChangesNoTextByLookingAtIt() throws Exception {
    String mixed = "%sample echo a\necho b\r\necho c\necho d";
    try (Typist inNew = office.arrive("bob", office.nginx, false)) {
      List<Typist> runners = List.of(inNew, singles.get(1));
      for (Typist typist : runners) {
        String note = cluster.note(1, "mixed-" + System.nanoTime(), mixed, "%sample echo");
        List<String> ids = cluster.paragraphIds(1, note);
        // The classic interface has editors only for writers.
        List<String> others = List.of(typist == inNew ? "eve" : "bob");
        cluster.post(1, "/notebook/" + note + "/paragraph", Map.of());
        cluster.put(
            1,
            "/notebook/" + note + "/permissions",
            Map.of(
                "owners",
                List.of("ann"),
                "writers",
                others,
                "runners",
                List.of("bob"),
                "readers",
                others));
        typist.show(note, ids, mixed.replace("\r", ""));
        cluster.put(
            1,
            "/notebook/" + note + "/paragraph/" + ids.get(1),
            Map.of("text", "%sample echo other"));
      }
      inNew.awaitHeartbeats(12);
      for (Typist typist : runners) {
        typist.run(0);
        typist.await(
            "the answer",
            () -> cluster.statusOf(1, typist.note, typist.paragraphs.get(0)) + typist.notices(),
            status -> !status.matches("READY|PENDING|RUNNING"));
        failures.checkThat(typist.toString(), typist.notices(), is(""));
        assertEquals(mixed, office.savedText(1, typist));
      }
    }
  }

  /** The other client keeps sending, so that no timeout ends its connection. */
  @Test
  public void dailyPageThatHasStoppedReadingIsClosedAndCatchesUp() throws Exception {
    Typist frozen = singles.get(1);
    office.seat(List.of(frozen), 1, 2);
    frozen.type(2);
    String note = "/notebook/" + frozen.note;
    JsonObject id = new JsonObject();
    id.addProperty("id", frozen.note);
    CompletableFuture<Void> awake = new CompletableFuture<>();
    List<String> processes = frozen.browser.processIds();
    JsonObject ticket = cluster.get(1, "/security/ticket").getAsJsonObject();
    try (Line other =
        new Line(HttpClient.newHttpClient(), cluster.url(1), ticket, any -> awake.join())) {
      signal("-STOP", processes);
      other.say("GET_NOTE", id);
      cluster.put(
          1,
          note + "/paragraph/" + frozen.paragraphs.get(2) + "/config",
          Map.of("ballast", LargeNote.text(new Random(1), 2_000_000)));
      for (int i = 0; i <= 20; i++) {
        cluster.put(1, note + "/rename", Map.of("name", frozen.note + "-" + i));
      }
      assertThrows(
          CompletionException.class,
          () ->
              cluster.await(
                  "the end",
                  20,
                  200,
                  () -> {
                    other.say("PING", id);
                    return false;
                  },
                  ended -> ended));
      cluster.awaitText("the log", () -> cluster.log(2), "has stopped reading");
    } finally {
      awake.complete(null);
      signal("-CONT", processes);
    }
    frozen.await(
        "the last name",
        () -> frozen.ask("document.title"),
        title -> title.contains(frozen.note + "-20"));
    frozen.type(1);
    office.awaitAllWords(List.of(frozen), 1);
    frozen.await(
        "the end of the former connections", () -> frozen.ask("probe.together"), "false"::equals);
  }

  @Test
  public void dailyFilesAreCompressedAndKeptButTheStartPageIsNot() throws Exception {
    Caller http = Caller.http1().withHeader("Accept-Encoding", "gzip");
    for (Balancer balancer : List.of(office.nginx, office.haproxy)) {
      HttpResponse<String> start = http.get(balancer.url() + "/", 60);
      assertEquals(List.of("no-cache"), start.headers().allValues("Cache-Control"));
      for (String path : List.of("/api/version", "/main.0123456789abcdef.js")) {
        String headers = http.get(balancer.url() + path, 60).headers().toString();
        assertFalse(headers, headers.contains("max-age=31536000") || headers.contains("gzip"));
      }
    }
    if (http.get(cluster.url(1) + "/", 60).body().contains("has no web interface")) {
      Skipped.part("Typist.interface", "a release with a web interface");
      return;
    }
    for (Typist typist : ALL) {
      String script =
          typist.ask("[...document.scripts].find(each => /(main|app)[.]/.test(each.src)).src");
      HttpHeaders headers = http.get(script, 60).headers();
      assertEquals(script, List.of("gzip"), headers.allValues("Content-Encoding"));
      assertEquals(script, List.of("max-age=31536000"), headers.allValues("Cache-Control"));
    }
  }

  /** Types into a dead connection, which the page detects only after the event. */
  private static void typeUnheard(Typist typist, Office.Event meanwhile) throws Exception {
    office.seat(List.of(typist), 2, 1);
    typist.ask("probe.throttled = probe.wire.deaf = probe.wire.mute = true");
    try {
      typist.type(2);
      typist.leaveEditor();
      meanwhile.happen();
    } finally {
      typist.ask("probe.throttled = false");
    }
  }

  @Test
  public void bothTextsStayIfAColleagueHasChangedTheSameLine() throws Exception {
    for (Typist typist : singles) {
      typeUnheard(
          typist,
          () ->
              cluster.put(
                  1,
                  "/notebook/" + typist.note + "/paragraph/" + typist.paragraphs.get(0),
                  Map.of("text", "%sample echo\ntheirs")));
      typist.awaitNotice("Somebody else has changed the same lines");
      typist.awaitText(
          typist.await(
              "both texts",
              () -> office.savedText(1, typist),
              text -> text.contains("theirs") && text.contains(typist.typed())));
    }
  }

  @Test
  public void nothingIsRepeatedWithoutTheRight() throws Exception {
    List<String> ann = List.of("ann");
    Map<String, List<String>> rights =
        Map.of("owners", ann, "writers", ann, "runners", ann, "readers", List.of("eve"));
    try (Typist eve = office.arrive("eve", office.nginx, false)) {
      assertRefusedAfter(
          eve, () -> cluster.put(1, "/notebook/" + eve.note + "/permissions", rights));
    }
  }

  @Test
  public void nothingIsRepeatedAfterALogout() throws Exception {
    try (Typist eve = office.arrive("eve", office.haproxy, false)) {
      assertRefusedAfter(
          eve,
          () ->
              eve.browser.run(
                  "return fetch('/api/login/logout', {method: 'POST'}).then(a => a.status)"));
    }
  }

  private static void assertRefusedAfter(Typist typist, Office.Event event) throws Exception {
    typeUnheard(
        typist,
        () -> {
          typist.run();
          event.happen();
        });
    typist.awaitNotice(typist.typed());
    typist.awaitHeartbeats(2);
    assertEquals(String.format(Typist.FORM, "", ""), office.savedText(1, typist));
    assertEquals("READY", cluster.statusOf(1, typist.note, typist.paragraphs.get(1)));
  }

  @Test
  public void pageWorksAfterAnErrorOfTheScript() throws Exception {
    try (Typist eve = office.arrive("eve", office.nginx, true)) {
      office.seat(List.of(eve), 2, 1);
      eve.ask("probe.active = document.activeElement");
      eve.ask(
          "probe.wire.dispatchEvent(new MessageEvent('message', {data: '{\"op\":\"CLUSTER_RECEIPT\"}'}))");
      eve.await("the whole note", () -> eve.ask("probe.active.isConnected"), "false"::equals);
      eve.awaitText(String.format(Typist.FORM, "", ""));
      eve.moveToLine(1);
      eve.type(2);
      office.awaitAllWords(List.of(eve), 1);
    }
  }

  @Test
  public void idleThrottledSleepingAndSlowPagesKeepTheirConnections() throws Exception {
    seatAll(1, 1);
    Typist slow = ALL.get(0);
    Typist sleeping = ALL.get(1);
    Typist throttled = ALL.get(3);
    String large = importLargeNote();
    for (Typist typist : ALL) {
      typist.ask("probe.connections = probe.chars = 0");
    }
    List<String> sleepers = sleeping.browser.processIds();
    throttled.ask("probe.throttled = true");
    try {
      signal("-STOP", sleepers);
      slow.browser.limitDownloads(1_000_000);
      // The limit applies to later connections.
      slow.ask("(probe.connections--, probe.wire.close())");
      slow.show(large, cluster.paragraphIds(1, large));
    } finally {
      signal("-CONT", sleepers);
      throttled.ask("probe.throttled = false");
      slow.browser.limitDownloads(-1);
    }
    assertTrue(slow.count("probe.chars") > 30_000_000);
    for (Typist typist : ALL) {
      typist.awaitHeartbeats(2);
      assertEquals("new connections of " + typist, 0, typist.count("probe.connections"));
    }

    slow.ask("(probe.chars = probe.openings = 0, probe.wire.close())");
    slow.moveToLine(1);
    slow.type(1);
    office.awaitAllWords(List.of(slow), 1);
    assertTrue("the note was sent again", slow.count("probe.chars") < 100_000);
    office.seat(List.of(slow), 1, 1);
    cluster.delete(1, "/notebook/" + large);
  }

  private static void signal(String signal, List<String> pids) throws Exception {
    cluster.execute(List.of("bash", "-c", "kill " + signal + " " + String.join(" ", pids)));
  }

  /** Its 30 MB are in a field that no page draws. */
  private static String importLargeNote() throws Exception {
    List<Object> paragraphs = new ArrayList<>();
    for (int i = 0; i < 4; i++) {
      Map<String, String> config =
          Map.of("ballast", ("part " + i + " of ").repeat(i == 0 ? 0 : 1_000_001));
      paragraphs.add(
          Map.of(
              "id",
              "large" + i,
              "text",
              String.format(Typist.FORM, "", ""),
              "config",
              config,
              "status",
              "READY"));
    }
    return cluster
        .post(1, "/notebook/import", Map.of("name", "large", "paragraphs", paragraphs))
        .getAsString();
  }

  @Test
  public void balancersEndOnlyTheConnectionsOfOtherClientsToALostMachine() throws Exception {
    JsonObject ticket = cluster.get(1, "/security/ticket").getAsJsonObject();
    Map<Line, Boolean> lost = new HashMap<>();
    Typist clock = ALL.get(0);
    // After a failure, a load balancer leaves a server out for some seconds.
    clock.awaitHeartbeats(6);
    try {
      for (Balancer balancer : List.of(office.nginx, office.haproxy)) {
        Set<Boolean> kinds = new HashSet<>();
        cluster.await(
            "connections to several servers",
            () -> {
              Line line = new Line(HttpClient.newHttpClient(), balancer.url(), ticket);
              line.sync();
              lost.put(line, line.after(0).toString().contains("\"" + (cluster.port + 2) + "\""));
              kinds.add(lost.get(line));
              return kinds.size();
            },
            size -> size == 2);
      }
      repairs.add(() -> office.machine("plug", 3));
      lose("unplug", 3);
      for (Line line : lost.keySet()) {
        if (lost.get(line)) {
          line.say("PING", new JsonObject());
        }
      }
      clock.awaitHeartbeats(12);
      for (Line line : lost.keySet()) {
        if (lost.get(line)) {
          IOException end = assertThrows(IOException.class, () -> line.await(0, 10, any -> false));
          assertTrue(end.getMessage(), end.getMessage().startsWith("The connection was closed"));
        } else {
          line.sync();
        }
      }
    } finally {
      lost.keySet().forEach(Line::close);
    }
  }
}

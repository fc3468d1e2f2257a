// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.After;
import org.junit.Before;
import org.junit.BeforeClass;
import org.junit.ClassRule;
import org.junit.FixMethodOrder;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;
import org.junit.runners.MethodSorters;

/**
 * Tests that a scheduled note runs once for each scheduled time, also after a crash of its owner.
 */
@FixMethodOrder(MethodSorters.NAME_ASCENDING)
public class CronCases {

  private static final int SERVERS = 3;
  private static final long PERIOD_MILLIS = 10_000;
  private static final String EVERY_PERIOD = "0/10 * * * * ?";
  private static final String FAR_AWAY = "0 0 0 1 1 ? 2098";
  private static final String EXISTING = "2EXISTING";

  @ClassRule public static final UserServers SHARED = SchedulesIT.SHARED;
  @ClassRule public static final TemporaryFolder FOLDER = new TemporaryFolder();

  private static final List<String> NOTES = new ArrayList<>();
  private static RealCluster cluster;
  private static String userOfExistingSchedule;
  private static RealCluster ann;

  @BeforeClass
  public static void up() {
    cluster = SHARED.cluster();
  }

  private static Path runsOfExistingNote() {
    return SHARED.dir().resolveSibling("existing-ran");
  }

  /** Writes a note with a schedule, before the first start of the servers. */
  static void writeExistingNote(Path dir) throws IOException {
    for (int server = 1; server <= SERVERS; server++) {
      OldNotes.writePublic(dir.resolve("n" + server + "/conf"), EXISTING);
    }
    Map<String, Object> paragraph =
        Map.of("id", "p1", "text", "%sample append " + runsOfExistingNote() + " ran");
    Map<String, Object> config =
        Map.of("cron", EVERY_PERIOD, "cronExecutingUser", "ann", "cronExecutingRoles", "[]");
    Files.writeString(
        Files.createDirectories(RealCluster.notebook(dir))
            .resolve("existing_" + EXISTING + ".zpln"),
        new Gson()
            .toJson(
                Map.of(
                    "id",
                    EXISTING,
                    "name",
                    "existing",
                    "config",
                    config,
                    "paragraphs",
                    List.of(paragraph))));
  }

  /** Called after the first start, because the runs of this note would disturb all cases. */
  static void endExistingSchedule() throws IOException, InterruptedException {
    cluster = SHARED.cluster();
    ann = SHARED.as("ann", "spring");
    cluster.await("a run of the existing note", () -> Files.exists(runsOfExistingNote()), it -> it);
    userOfExistingSchedule = userAndRoles(EXISTING);
    ann.delete(1, "/notebook/cron/" + EXISTING);
  }

  @Test
  public void aNoteFromBeforeTheFirstStartKeepsItsSchedule() throws Exception {
    assertTrue(Files.readString(runsOfExistingNote()).contains("ran"));
    assertEquals("ann []", userOfExistingSchedule);
  }

  /** A login ends with the server on which it began, and one test kills a server. */
  @Before
  public void login() throws Exception {
    ann = SHARED.as("ann", "spring");
  }

  /** Each schedule starts a process every ten seconds. Some notes are already removed. */
  @After
  public void endSchedules() throws Exception {
    login();
    for (String id : NOTES) {
      ann.call(1, "DELETE", "/notebook/cron/" + id, null);
    }
    NOTES.clear();
  }

  /** Note that appends a line to a file each time it runs. */
  private static final class Scheduled {
    private final Path file;
    private final String name;
    private final String id;

    Scheduled(int server) throws Exception {
      file = FOLDER.getRoot().toPath().resolve("ran-" + System.nanoTime());
      name = "scheduled-" + System.nanoTime();
      id = ann.note(server, name, "%sample append " + file + " ran");
      NOTES.add(id);
    }

    /** Sets the schedule through the REST API of this server. */
    void schedule(int server) throws Exception {
      schedule(server, EVERY_PERIOD);
    }

    void schedule(int server, String schedule) throws Exception {
      ann.post(server, "/notebook/cron/" + id, Map.of("cron", schedule, "releaseResource", false));
    }

    /** Moves the note to the trash, and waits until all servers list it there. */
    void moveToTrash() throws Exception {
      Map<String, String> note = Map.of("id", id);
      try (Browser browser = Browser.connect(ann, 1)) {
        browser.say("MOVE_NOTE_TO_TRASH", note);
        for (int server = 1; server <= SERVERS; server++) {
          ann.awaitBody(server, "/notebook", "/~Trash/" + name);
        }
      }
    }

    int runs() throws IOException {
      return Files.exists(file) ? Files.readAllLines(file).size() : 0;
    }

    void awaitRuns(int more) throws Exception {
      int wanted = runs() + more;
      cluster.await(wanted + " runs", this::runs, runs -> runs >= wanted);
    }

    /** Returns the scheduled times at which the note ran, from the logs of all servers. */
    List<Long> firings() throws IOException {
      // The next owner logs a firing again if the former one was lost before the run began.
      return said("Firing taken by this server note=" + id + " scheduled=(\\d+)\\b(?! takenOver)");
    }

    private List<Long> said(String line) throws IOException {
      List<Long> firings = new ArrayList<>();
      for (int server = 1; server <= SERVERS; server++) {
        Matcher said = Pattern.compile(line).matcher(ann.log(server));
        while (said.find()) {
          firings.add(Long.parseLong(said.group(1)));
        }
      }
      return firings;
    }

    /**
     * Checks that each scheduled time since the first one was handled exactly once. It counts as
     * handled if it was skipped because the note was still running.
     */
    void assertEachOnce() throws IOException {
      List<Long> points = firings();
      points.addAll(said("Firing skipped note=" + id + " scheduled=(\\d+)"));
      Collections.sort(points);
      for (int i = 1; i < points.size(); i++) {
        assertEquals(points.toString(), PERIOD_MILLIS, points.get(i) - points.get(i - 1));
      }
    }

    /** Waits until each firing has appended its line, unless its schedule has ended before. */
    void awaitAsManyRunsAsFirings() throws Exception {
      cluster.await(
          "equal numbers of runs and firings",
          () ->
              runs()
                  + said("Firing cancelled note=" + id + " scheduled=(\\d+)").size()
                  - firings().size(),
          difference -> difference == 0);
    }
  }

  /** Server 3 must not show what its own index had before the crash. */
  @Test
  public void schedulesGoOnAfterACrashAndTheServerCatchesUp() throws Exception {
    // Zeppelin indexes the text of an imported note, but not a text that was set through REST.
    Map<String, Object> note =
        Map.of("name", "edited-while-down", "paragraphs", List.of(Map.of("text", "%md heron")));
    String edited = ann.post(3, "/notebook/import", note).getAsString();
    String paragraph = "/notebook/" + edited + "/paragraph/" + ann.paragraphIds(3, edited).get(0);
    String removed = ann.note(3, "ostrich");
    awaitFound("heron", edited, true);
    awaitFound("ostrich", removed, true);
    Scheduled scheduled = new Scheduled(1);
    Scheduled trashed = new Scheduled(1);
    trashed.schedule(1, FAR_AWAY);
    trashed.moveToTrash();
    String drain = "/cluster/servers/" + ann.server(1, 1).get("id").getAsString() + "/drain";
    Scheduled running = new Scheduled(3);
    // Server 2 forwards the call, and the other servers get the schedule.
    running.schedule(2);
    // Just after a run, so that the owner is lost before the next scheduled time.
    running.awaitRuns(1);
    assertTrue(ann.log(3).contains("Firing taken by this server note=" + running.id));

    cluster.script("kill", "3");
    int logged = cluster.log(3).length();
    try {
      running.awaitRuns(2);
      running.awaitAsManyRunsAsFirings();
      running.assertEachOnce();
      ann.delete(1, "/notebook/cron/" + running.id);

      awaitUnowned(edited, removed);
      ann.put(1, paragraph, Map.of("text", "%md pelican"));
      ann.delete(1, "/notebook/" + removed);
      scheduled.schedule(1, "0 0 0 1 1 ? 2099");
      ann.post(1, drain, Map.of("processes", "stay"));
      awaitUnowned(edited);
      ann.delete(1, drain);
    } finally {
      cluster.script("start", "3");
      ann = SHARED.as("ann", "spring");
    }
    awaitFound("pelican", edited, true);
    awaitFound("heron", edited, false);
    awaitFound("ostrich", removed, false);
    ann.await(
        "the schedule on server 3",
        () -> ann.get(3, "/cluster/runs/" + scheduled.id).getAsJsonObject(),
        runs -> runs.has("cron"));

    assertFalse(cluster.log(3).substring(logged).contains("Skip refresh cron"));
    assertReadWithoutClaim(edited, paragraph);
    ann.delete(1, "/notebook/cron/" + scheduled.id);

    Map<String, String> restore = Map.of("id", trashed.id);
    try (Browser browser = Browser.connect(ann, 1)) {
      browser.say("RESTORE_NOTE", restore);
      awaitSchedule(trashed.id, FAR_AWAY);
    }
  }

  @Test
  public void anExpressionOnWhichQuartzHangsIsInvalid() throws Exception {
    String endless = "0 0 3 0W * ?";
    String id = ann.note(1, "endless");
    ann.post(1, "/notebook/cron/" + id, Map.of("cron", FAR_AWAY));
    Map<String, String> body = Map.of("cron", endless);
    assertEquals(400, ann.call(2, "POST", "/notebook/cron/" + id, body).statusCode());
    assertTrue(ann.raw(2, "/cluster/runs/" + id).contains(FAR_AWAY));

    Map<String, String> config =
        Map.of("cron", endless, "cronExecutingUser", "ann", "cronExecutingRoles", "[]");
    try (Browser browser = Browser.open(ann, 2, id)) {
      browser.say("NOTE_UPDATE", Map.of("id", id, "name", "endless", "config", config));
      ann.awaitBody(1, "/notebook/" + id, "W needs a day");
    }
    ann.await("no schedule", () -> ann.raw(3, "/cluster/runs/" + id), it -> !it.contains(FAR_AWAY));
  }

  @Test
  public void aPageCannotNameAnotherUser() throws Exception {
    RealCluster bob = cluster.as(SERVERS, "bob", "autumn");
    Scheduled note = new Scheduled(1);
    // Zeppelin 0.12.1 refuses other users itself, but accepts a role of the sender as a user.
    Map<String, Object> config =
        Map.of("cron", FAR_AWAY, "cronExecutingUser", "guest", "cronExecutingRoles", "[]");
    try (Browser browser = Browser.open(bob, 2, note.id)) {
      Map<String, Object> update = Map.of("id", note.id, "name", note.name, "config", config);
      JsonObject shown = browser.ask("NOTE_UPDATE", update, "NOTE_UPDATED");
      assertEquals("bob", shown.getAsJsonObject("config").get("cronExecutingUser").getAsString());
    }
    assertEquals("bob [\"guest\"]", userAndRoles(note.id));
  }

  @Test
  public void aCloneHasNoScheduleUntilAUserSetsOne() throws Exception {
    RealCluster bob = cluster.as(SERVERS, "bob", "autumn");
    String original = ann.note(1, "original", "%sample echo hi");
    ann.post(1, "/notebook/cron/" + original, Map.of("cron", FAR_AWAY));
    String clone =
        bob.post(2, "/notebook/" + original, Map.of("name", "clone", "notePath", "/clone"))
            .getAsString();
    assertEquals("ann [\"admin\"]", userAndRoles(original));
    awaitSchedule(original, FAR_AWAY);
    JsonObject config =
        bob.get(3, "/notebook/" + clone).getAsJsonObject().getAsJsonObject("config");
    assertFalse(config.toString(), config.has("cron") || config.has("cronExecutingUser"));

    bob.post(2, "/notebook/cron/" + clone, Map.of("cron", EVERY_PERIOD));
    bob.awaitBody(3, "/cluster/runs/" + clone, "\"user\":\"bob\"");
    // In Zeppelin 0.10, a clone has the owners of its original.
    bob.post(1, "/notebook/cron/" + clone, Map.of("cron", FAR_AWAY));
  }

  @Test
  public void aNoteThatBecomesPrivateLeavesTheMetricAndTheListOfDoctor() throws Exception {
    Scheduled note = new Scheduled(1);
    note.schedule(1);
    cluster.await("the name", CronCases::metrics, all -> all.contains(note.name));
    note.schedule(1, FAR_AWAY);
    ann.permit(1, note.id, List.of("ann", "bob"), List.of(), List.of());
    String listed = note.name + " (" + note.id + ") runs as ann, but bob";
    cluster.await("the schedule", CronCases::doctor, output -> output.contains(listed));

    List<String> only = List.of("ann");
    ann.permit(2, note.id, only);
    cluster.await("no name", CronCases::metrics, all -> !all.contains(note.name));
    cluster.await("no schedule", CronCases::doctor, output -> !output.contains(listed));
  }

  private static String metrics() throws IOException, InterruptedException {
    StringBuilder all = new StringBuilder();
    for (int server = 1; server <= SERVERS; server++) {
      all.append(cluster.metrics(server));
    }
    return all.toString();
  }

  /** Returns the output for server 3, also if it has problems. */
  private static String doctor() throws InterruptedException {
    try {
      return cluster.execute(
          List.of(
              "env",
              "ZEPPELIN_CONF_DIR=" + SHARED.dir().resolve("n3/conf"),
              Path.of(Launcher.JAVA, "bin", "java").toString(),
              "-jar",
              System.getProperty("cluster.jar"),
              "doctor",
              CommandLine.zeppelinHome()));
    } catch (IOException e) {
      return e.getMessage();
    }
  }

  private static String userAndRoles(String noteId) throws IOException, InterruptedException {
    JsonObject config =
        ann.get(1, "/notebook/" + noteId).getAsJsonObject().getAsJsonObject("config");
    return config.get("cronExecutingUser").getAsString()
        + " "
        + config.get("cronExecutingRoles").getAsString();
  }

  private static void awaitSchedule(String noteId, String cron) throws Exception {
    ann.awaitOnEach(
        SERVERS,
        cron,
        server -> ann.get(server, "/cluster/runs/" + noteId).getAsJsonObject(),
        runs -> runs.has("cron") && runs.get("cron").getAsString().equals(cron));
  }

  private static void awaitUnowned(String... noteIds) throws Exception {
    ann.await(
        "the end of the claims",
        () -> ann.call(1, "GET", "/cluster/notes", null),
        all -> all.statusCode() == 200 && Stream.of(noteIds).noneMatch(all.body()::contains));
  }

  private static void awaitFound(String word, String noteId, boolean found) throws Exception {
    ann.await(
        (found ? "a hit for " : "no hit for ") + word,
        () -> ann.get(3, "/notebook/search?q=" + word).toString(),
        hits -> hits.contains(noteId) == found);
  }

  private static void assertReadWithoutClaim(String noteId, String paragraph) throws Exception {
    for (int server = 1; server <= SERVERS; server++) {
      assertTrue(ann.get(server, "/notebook/" + noteId).toString().contains("pelican"));
    }
    assertFalse(ann.get(1, "/cluster/notes").toString().contains(noteId));
    ann.put(2, paragraph, Map.of("text", "%md stork"));
    assertTrue(ann.get(3, paragraph).toString().contains("stork"));
  }

  @Test
  public void removingTheScheduleOrTheNoteEndsItsScheduledRuns() throws Exception {
    Scheduled taken = new Scheduled(2);
    Scheduled removed = new Scheduled(2);
    Scheduled trashed = new Scheduled(2);
    for (Scheduled each : List.of(taken, removed, trashed)) {
      each.schedule(1);
    }
    for (Scheduled each : List.of(taken, removed, trashed)) {
      cluster.await("a run", each::runs, runs -> runs > 0);
    }
    trashed.schedule(3);
    ann.delete(3, "/notebook/cron/" + taken.id);
    ann.delete(1, "/notebook/" + removed.id);
    trashed.moveToTrash();
    taken.awaitAsManyRunsAsFirings();
    trashed.awaitAsManyRunsAsFirings();
    int takenRuns = taken.runs();
    int removedFirings = removed.firings().size();
    int trashedRuns = trashed.runs();
    Scheduled clock = new Scheduled(3);
    clock.schedule(1);
    clock.awaitRuns(2);
    assertEquals(takenRuns, taken.runs());
    assertEquals(removedFirings, removed.firings().size());
    // The removal cancels a run whose interpreter is still starting.
    assertTrue(removed.runs() <= removedFirings);
    assertEquals(trashedRuns, trashed.runs());

    String end = "Schedule removed note=" + trashed.id;
    for (int server = 1; server <= SERVERS; server++) {
      assertFalse("replacing a schedule does not remove it", cluster.log(server).contains(end));
    }
    try (Browser browser = Browser.connect(ann, 2)) {
      browser.say("EMPTY_TRASH", new JsonObject());
      cluster.awaitOnEach(
          SERVERS, "the schedule is removed", cluster::log, log -> log.contains(end));
    }
  }
}

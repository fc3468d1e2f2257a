// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.storage;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.apache.zeppelin.clustering.content.VersionCause.EDIT;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.metadata.Format;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.records.Run;
import org.apache.zeppelin.interpreter.InterpreterResult;
import org.apache.zeppelin.notebook.Note;
import org.apache.zeppelin.notebook.Paragraph;
import org.junit.After;
import org.junit.Before;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/** Which results get a version before a run replaces them. */
public class ReplacedResultsTest {
  private static final String BEFORE = "Before a scheduled run as bob: ";
  private static final String AFTER = "After a scheduled run as bob: ";
  private static final String NEVER_RUN = "{\"paragraphs\":[{\"id\":\"p\",\"text\":\"code\"}]}";

  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  private VersionedNote note;

  @Before
  public void create() throws IOException {
    note = new VersionedNote(folder.newFolder().toPath(), Format.UNDERSTOOD);
    note.create("/report", NEVER_RUN);
  }

  @After
  public void close() {
    note.close();
  }

  private static String result(String day) {
    return ("{'paragraphs':[{'text':'code','results':{'msg':[{'data':'of DAY'}]},'id':'p',"
            + "'dateFinished':'DAY'},{'id':'empty'}],'info':{}}")
        .replace("DAY", day)
        .replace('\'', '"');
  }

  private void start(Run.Trigger trigger) throws IOException {
    note.versions.keepBefore(
        Run.builder(Run.newId(), VersionedNote.ID).user("bob").trigger(trigger).build(),
        note.claim());
  }

  private void scheduled(String day) throws IOException {
    start(Run.Trigger.SCHEDULE);
    note.run(Run.Trigger.SCHEDULE, Run.Outcome.SUCCEEDED, result(day));
    // The end of a run changes the note once more.
    note.save(result(day).replace("\"info\":{}", "\"info\":{\"isRunning\":false}"));
  }

  private List<String> keptBefore() throws IOException {
    return note.shown().stream()
        .filter(version -> version.startsWith("Before a "))
        .collect(Collectors.toList());
  }

  @Test
  public void theResultsOfARunByHandOutlastAWeekOfHourlyRuns() throws IOException {
    scheduled("Monday");
    note.change(EDIT, result("by hand"));
    note.failOver();
    for (int hour = 0; hour < 7 * 24; hour++) {
      note.pass(Duration.ofHours(1));
      scheduled("hour " + hour);
    }
    assertEquals(List.of(BEFORE + result("by hand")), keptBefore());
  }

  @Test
  public void aVersionWithItsOwnTextLeavesTheFormerResultToTheFormerVersion() throws IOException {
    scheduled("Monday");
    Run failed =
        Run.builder(Run.newId(), VersionedNote.ID).user("bob").outcome(Run.Outcome.FAILED).build();
    note.versions.keepAfter(failed, note.claim(), saved -> NEVER_RUN.getBytes(UTF_8));
    note.failOver();
    start(Run.Trigger.SCHEDULE);
    assertEquals(
        List.of(AFTER + result("Monday"), "After a failed run by bob: " + NEVER_RUN), note.shown());
  }

  @Test
  public void aPurgeDeletesTheParametersOfARunThatHasSucceeded() throws IOException {
    String row = VersionedNote.ID + "/run";
    Run run =
        Run.builder("run", VersionedNote.ID)
            .outcome(Run.Outcome.SUCCEEDED)
            .parameters(Map.of("day", "Monday"))
            .build();
    note.metadata.commit(List.of(Schema.ENDED_RUNS.put(row, run))).join();
    note.versions.keepAfter(run, note.claim(), saved -> result("Monday").getBytes(UTF_8));
    note.versions.purge(VersionedNote.ID, note.claim(), Optional.of("run"));

    Run purged = note.metadata.latest().value(Schema.ENDED_RUNS, row).orElseThrow();
    assertEquals(Map.of(), purged.parameters());
    assertEquals("", purged.error());
  }

  @Test
  public void aRunByRestKeepsThemTooAndOnlyOnce() throws IOException {
    note.change(EDIT, result("by hand"));
    start(Run.Trigger.BROWSER);
    assertEquals(List.of(), note.shown());
    start(Run.Trigger.REST);
    start(Run.Trigger.SCHEDULE);
    assertEquals(List.of("Before a run by bob: " + result("by hand")), note.shown());
  }

  @Test
  public void resultsThatAreKeptAlreadyGetNoSecondVersion() throws IOException {
    scheduled("Monday");
    scheduled("Tuesday");
    assertEquals(List.of(AFTER + result("Monday"), AFTER + result("Tuesday")), note.shown());

    note.change(EDIT, result("Tuesday").replace("code", "edited"));
    long index = note.metadata.local().index();
    start(Run.Trigger.SCHEDULE);
    assertEquals(index, note.metadata.local().index());
  }

  @Test
  public void theResultsInTheTextOfZeppelinAreToldApart() throws IOException {
    Note real = new Note();
    Paragraph paragraph = new Paragraph("p", real, null);
    real.addParagraph(paragraph);
    List<Integer> counts = new ArrayList<>();
    for (long finished : List.of(1_000L, 1_000L, 1_001L)) {
      paragraph.setText("edit " + counts.size());
      paragraph.setResult(new InterpreterResult(InterpreterResult.Code.SUCCESS, "at " + finished));
      paragraph.setDateFinished(Date.from(Instant.ofEpochMilli(finished)));
      note.save(real.toJson());
      start(Run.Trigger.SCHEDULE);
      counts.add(keptBefore().size());
    }
    assertEquals(List.of(1, 1, 2), counts);
  }

  @Test
  public void aDamagedVersionHasNoResults() throws IOException {
    note.save("[damaged");
    note.name("named");
    note.save(result("by hand"));
    start(Run.Trigger.SCHEDULE);
    assertEquals(List.of(BEFORE + result("by hand")), keptBefore());
  }

  @Test
  public void nothingIsKeptIfAUseIsSwitchedOff() throws IOException {
    note.save(result("by hand"));
    for (Config off :
        List.of(
            Config.DEFAULTS.with(Settings.HISTORY_RUNS_MS, 0L),
            Config.DEFAULTS.with(Settings.HISTORY_CHANGES_MS, 0L))) {
      note.restartWith(off);
      start(Run.Trigger.SCHEDULE);
      assertTrue(note.shown().isEmpty());
    }
  }
}

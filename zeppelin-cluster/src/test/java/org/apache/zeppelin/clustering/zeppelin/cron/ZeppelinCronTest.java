// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.cron;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyLong;
import static org.mockito.ArgumentMatchers.eq;
import static org.mockito.Mockito.RETURNS_DEEP_STUBS;
import static org.mockito.Mockito.doReturn;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.spy;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import io.micrometer.core.instrument.Metrics;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TimeZone;
import org.apache.zeppelin.clustering.access.StricterSettings;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.metadata.AppliedLog;
import org.apache.zeppelin.clustering.metadata.records.Run;
import org.apache.zeppelin.clustering.metadata.state.Keys;
import org.apache.zeppelin.clustering.metadata.wire.EntryValue;
import org.apache.zeppelin.clustering.metadata.wire.FiringEntry;
import org.apache.zeppelin.clustering.metadata.wire.PathEntry;
import org.apache.zeppelin.clustering.metadata.wire.PermissionEntry;
import org.apache.zeppelin.clustering.runs.Schedule;
import org.apache.zeppelin.clustering.zeppelin.release.ZeppelinRelease;
import org.apache.zeppelin.clustering.zeppelin.runs.ZeppelinRuns;
import org.apache.zeppelin.clustering.zeppelin.services.ClusterServices;
import org.apache.zeppelin.conf.ZeppelinConfiguration;
import org.apache.zeppelin.notebook.Note;
import org.apache.zeppelin.notebook.NoteManager;
import org.apache.zeppelin.notebook.repo.NotebookRepo;
import org.junit.After;
import org.junit.Before;
import org.junit.Test;

/** What a server in Berlin records about firings that do not run. */
public class ZeppelinCronTest {

  private static final Instant SPRING = Instant.parse("2024-03-31T01:00:00Z");
  private static final Instant AUTUMN = Instant.parse("2024-10-27T01:00:00Z");

  private final AppliedLog log = new AppliedLog();
  private final NoteManager notes = mock(NoteManager.class);
  private final ZeppelinRelease zeppelin = mock(ZeppelinRelease.class);
  private final ZeppelinRuns runs = mock(ZeppelinRuns.class, RETURNS_DEEP_STUBS);
  private ZeppelinCron local;

  @Before
  public void up() {
    ClusterServices services = mock(ClusterServices.class, RETURNS_DEEP_STUBS);
    when(services.config()).thenReturn(Config.DEFAULTS);
    when(services.metadata()).thenReturn(log.metadata());
    when(notes.getNotesInfo()).thenReturn(Map.of("N", "/Staff/Layoffs", "again", "/Sales"));
    local = new ZeppelinCron(zeppelin, services, notes, null, null, null, runs);
  }

  private StricterSettings withFolders(String folders) {
    return new StricterSettings(
        log.metadata(),
        Map.of(StricterSettings.CRON_FOLDERS, folders, StricterSettings.LOGINS, "missing"),
        false);
  }

  @After
  public void down() {
    Metrics.globalRegistry.find("cronjob").timers().forEach(Metrics.globalRegistry::remove);
  }

  /** Saves notes whose text mentions a schedule. */
  private void store(ClusterServices services, String... noteIds) throws IOException {
    when(services.storage().read(any())).thenReturn("\"cron\"".getBytes(StandardCharsets.UTF_8));
    for (String noteId : noteIds) {
      log.save(noteId);
      log.put(Keys.path(noteId), EntryValue.path(new PathEntry("/" + noteId)));
    }
  }

  @Test
  public void aMissedFiringGoesToTheHistory() {
    local.missed("N", 1_000);
    verify(runs.coordinator()).missed("N", 1_000);
  }

  @Test
  public void aScheduleIsActiveOnlyIfItsNoteWouldRun() throws IOException {
    ClusterServices services = mock(ClusterServices.class, RETURNS_DEEP_STUBS);
    when(services.metadata()).thenReturn(log.metadata());
    store(services, "a", "b", "N");
    doReturn(withFolders("")).when(services).stricter();
    ZeppelinConfiguration settings = services.settings().zeppelin();
    when(settings.isZeppelinNotebookCronEnable()).thenReturn(true);
    when(notes.getNotesInfo()).thenReturn(Map.of("a", "/Jobs/a", "b", "/b", "c", "/~Trash/c"));
    QuartzJobs jobs = mock(QuartzJobs.class);
    when(jobs.expressions()).thenReturn(Map.of("a", "1", "b", "2", "c", "3"));
    NotebookRepo storage = mock(NotebookRepo.class);
    Note note = mock(Note.class);
    when(note.getConfig()).thenReturn(Map.of("cron", "0 0 5 * * ?"));
    when(storage.get(any(), any(), any())).thenReturn(note);
    local = new ZeppelinCron(zeppelin, services, notes, storage, null, jobs, runs);

    assertEquals(Optional.empty(), local.activeSchedules());
    local.beginsToFire();
    assertEquals(Optional.of(Map.of("a", "1", "b", "2")), local.activeSchedules());
    doReturn(withFolders("/Other,/Jobs")).when(services).stricter();
    assertEquals(Optional.of(Map.of("a", "1")), local.activeSchedules());
    assertEquals(
        List.of(true, false), List.of(local.hasStoredSchedule("a"), local.hasStoredSchedule("b")));
    when(settings.isZeppelinNotebookCronEnable()).thenReturn(false);
    assertEquals(Optional.of(Map.of()), local.activeSchedules());

    when(settings.isZeppelinNotebookCronEnable()).thenReturn(true);
    StricterSettings closed = spy(withFolders(""));
    doReturn(Optional.of("no logins")).when(closed).missingLogins();
    doReturn(closed).when(services).stricter();
    assertEquals(Optional.of(Map.of()), local.activeSchedules());
  }

  @Test
  public void aNoteThatCannotBeReadMayStillHaveItsSchedule() throws IOException {
    ClusterServices services = mock(ClusterServices.class, RETURNS_DEEP_STUBS);
    when(services.metadata()).thenReturn(log.metadata());
    store(services, "a", "b", "N");
    doReturn(withFolders("")).when(services).stricter();
    when(services.settings().zeppelin().isZeppelinNotebookCronEnable()).thenReturn(true);
    NotebookRepo storage = mock(NotebookRepo.class);
    when(storage.get(any(), any(), any()))
        .thenThrow(new IOException("The storage is not there yet"))
        .thenReturn(mock(Note.class));
    local = new ZeppelinCron(zeppelin, services, notes, storage, null, null, runs);

    assertTrue("unreadable", local.hasStoredSchedule("N"));
    assertFalse("read, and without a schedule", local.hasStoredSchedule("N"));
    assertFalse("removed", local.hasStoredSchedule("gone"));
  }

  @Test
  public void theMetricNamesOnlyPublicNotes() {
    assertEquals("N", nameInMetric());
    setReaders();
    assertEquals("Layoffs", nameInMetric());
    setReaders("ann");
    assertEquals("N", nameInMetric());
  }

  @Test
  public void theMetricLosesTheNameWhenTheNoteBecomesPrivate() {
    SimpleMeterRegistry exported = new SimpleMeterRegistry();
    Metrics.addRegistry(exported);
    try {
      setReaders();
      local.skipped("N", 0);
      local.hidePrivateNames();
      assertEquals(1, exported.find("cronjob").tag("name", "Layoffs").meters().size());

      setReaders("ann");
      local.skipped("N", 0);
      local.hidePrivateNames();
      assertEquals(0, exported.find("cronjob").tag("name", "Layoffs").meters().size());
      assertEquals(1, exported.find("cronjob").tag("name", "N").meters().size());
    } finally {
      Metrics.removeRegistry(exported);
    }
  }

  private void setReaders(String... readers) {
    PermissionEntry entry = new PermissionEntry(List.of(), List.of(), List.of(), List.of());
    log.put(Keys.permission("N"), EntryValue.permission(entry.setReaders(List.of(readers))));
  }

  private String nameInMetric() {
    local.skipped("N", 0);
    Timer timer = Metrics.globalRegistry.get("cronjob").tag("nodeid", "N").timer();
    Metrics.globalRegistry.remove(timer);
    return timer.getId().getTag("name");
  }

  @Test
  public void aTimeThatDaylightSavingOmitsIsMissedOnce() {
    Map.of("0 30 2 * * ?", "02:30", "0 0/5 2 * * ?", "02:00", "0 59 2 31 3 ? 2024", "02:59")
        .forEach(
            (cron, time) -> {
              List<Run> missed = pass(SPRING, cron);
              assertEquals(cron, 1, missed.size());
              assertEquals(SPRING.toEpochMilli(), missed.get(0).dueMillis());
              assertTrue(cron, missed.get(0).error().contains(time + " in Europe/Berlin"));
            });
  }

  /** Compares the history with the firings that the timetable really has. */
  @Test
  public void aFrequentSchedulePausesWhenDaylightSavingEndsAndTheHistorySaysSo() {
    TimeZone berlin = TimeZone.getTimeZone("Europe/Berlin");
    Instant begin = AUTUMN.minusSeconds(3_600);
    for (String cron : List.of("0 0/5 * * * ?", "0 0 * * * ?", "* * * * * ?")) {
      Timetable timetable = new Timetable((note, expression, after) -> {});
      List<Long> fired = new ArrayList<>();
      for (long time = begin.toEpochMilli() - 60_000;
          time < AUTUMN.toEpochMilli();
          time += 30_000) {
        timetable.advance(Map.of("N", cron), berlin, time, (note, due) -> fired.add(due));
      }
      assertTrue(cron, fired.stream().allMatch(time -> time < begin.toEpochMilli()));
      List<Run> missed = pass(AUTUMN, cron);
      assertEquals(cron, 1, missed.size());
      assertEquals(begin.toEpochMilli(), missed.get(0).dueMillis());
      assertTrue(missed.get(0).error().contains("from 02:00 to 03:00 in Europe/Berlin"));
    }
  }

  @Test
  public void otherSchedulesMissNothing() {
    for (String cron :
        List.of("0 30 * * * ?", "* * * * * ?", "0 0 3 * * ?", "59 59 1 * * ?", "0 0 2 ? * MON")) {
      assertEquals(cron, List.of(), pass(SPRING, cron));
    }
    for (String cron : List.of("0 30 2 * * ?", "0 0/5 2 * * ?", "0 0 0/2 * * ?", "0 0 3 * * ?")) {
      assertEquals(cron, List.of(), pass(AUTUMN, cron));
    }
  }

  /** Checks as often as the timer, from a second before the change to a second after it. */
  private static List<Run> pass(Instant change, String cron) {
    List<Run> missed = new ArrayList<>();
    for (long millis = -1_000; millis < 1_000; millis += 250) {
      missed.addAll(
          ZeppelinCron.omitted(
              () -> List.of(new Schedule("N", cron, 0)),
              TimeZone.getTimeZone("Europe/Berlin"),
              change.plusMillis(millis),
              change.plusMillis(millis + 250)));
    }
    return missed;
  }

  @Test
  public void aTimeThatPassesAgainRunsWithAWarningUnlessTheHistoryHasIt() throws Exception {
    log.put(Keys.firing("again"), EntryValue.firing(new FiringEntry(0, List.of(900_000L))));
    // For each firing, the note has a schedule, and is not busy.
    doReturn(true, false, true, false, true, false)
        .when(zeppelin)
        .withNote(eq(notes), any(), eq(false), any());
    when(runs.coordinator().hasStarted("again", 2)).thenReturn(true);
    List<String> started = new ArrayList<>();
    when(runs.runScheduled(any(), anyLong(), any()))
        .then(
            call -> {
              started.add(
                  call.getArgument(1) + " " + call.<String>getArgument(2).contains("set back"));
              return "succeeded";
            });
    List.of(1L, 2L, 960_000L).forEach(time -> local.run("again", time));
    assertEquals(List.of("1 true", "960000 false"), started);
  }
}

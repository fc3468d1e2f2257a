// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.storage;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.apache.zeppelin.clustering.content.VersionCause.DELETE_PARAGRAPH;
import static org.apache.zeppelin.clustering.content.VersionCause.EDIT;
import static org.apache.zeppelin.clustering.storage.VersionedNote.ID;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;

import com.google.common.collect.Iterables;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.InflaterInputStream;
import org.apache.zeppelin.clustering.access.FirstPermissions;
import org.apache.zeppelin.clustering.access.Permission;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.content.Pointers;
import org.apache.zeppelin.clustering.heap.Streamed;
import org.apache.zeppelin.clustering.metadata.Format;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.records.Run;
import org.apache.zeppelin.clustering.metadata.records.RunState;
import org.apache.zeppelin.clustering.metadata.wire.TreeCommand;
import org.apache.zeppelin.clustering.metadata.wire.TreeStep;
import org.apache.zeppelin.clustering.segments.AllChunks;
import org.apache.zeppelin.clustering.segments.SegmentId;
import org.apache.zeppelin.clustering.segments.SegmentStore;
import org.apache.zeppelin.clustering.storage.transfer.BackupRestore;
import org.apache.zeppelin.clustering.storage.transfer.CredentialsFile;
import org.apache.zeppelin.clustering.storage.transfer.HistoryBackup;
import org.junit.After;
import org.junit.Before;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;
import org.mockito.Mockito;

/** When versions and removed notes are kept, and when they go. */
public class NoteVersionsTest {
  private static final String CHANGED = "Before ann changed the note: ";
  private static final String DELETED = "Before ann deleted a paragraph: ";

  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  private final Random random = new Random(1);
  private Path directory;
  private VersionedNote note;

  @Before
  public void create() throws IOException {
    directory = folder.newFolder().toPath();
    note = new VersionedNote(directory, Format.UNDERSTOOD);
    note.create("/~Trash/team/plan", "0");
  }

  @After
  public void close() {
    note.close();
  }

  private String scheduled(String results) throws IOException {
    return note.run(Run.Trigger.SCHEDULE, Run.Outcome.SUCCEEDED, results).orElse("");
  }

  @Test
  public void anEditKeepsAVersionAfterAPauseAFailoverOrTenMinutesOfWork() throws IOException {
    for (int minute = 1; minute <= 21; minute++) {
      note.pass(Duration.ofMinutes(1));
      note.change(EDIT, "" + minute);
    }
    note.pass(Duration.ofMinutes(2));
    note.change(EDIT, "21");
    note.change(EDIT, "22");
    note.change(EDIT, "23");
    note.failOver();
    note.change(EDIT, "24");
    note.pass(Duration.ofHours(1));
    note.save("output");
    assertEquals(List.of(CHANGED + 9, CHANGED + 19, CHANGED + 21, CHANGED + 23), note.shown());
  }

  @Test
  public void aLossAndItsVersionAreOneCommit() throws IOException {
    note.change(EDIT, "typed");
    note.versions.announce(ID, EDIT, "bob");
    note.versions.announce(ID, DELETE_PARAGRAPH, "ann");
    note.save("typed");
    long index = note.metadata.local().index();
    note.save("rest");
    assertEquals(index + 1, note.metadata.local().index());
    assertEquals(List.of(DELETED + "typed"), note.shown());
    assertEquals(List.of(), note.revisions.list(ID));
  }

  @Test
  public void aChangeThatDidNotHappenLeavesNoVersion() throws IOException {
    note.versions.announce(ID, DELETE_PARAGRAPH, "ann").run();
    note.change(EDIT, "1");
    assertEquals(List.of(), note.shown());
  }

  @Test
  public void onlyUnattendedRunsKeepAVersion() throws IOException {
    scheduled("1");
    note.run(Run.Trigger.REST, Run.Outcome.FAILED, "2");
    assertEquals(Optional.empty(), note.run(Run.Trigger.BROWSER, Run.Outcome.FAILED, "3"));
    assertEquals(
        List.of("After a scheduled run as bob: 1", "After a failed run by bob: 2"), note.shown());
  }

  @Test
  public void versionsThinOutAndExpireButRevisionsStay() throws IOException {
    note.name("named");
    for (int hour = 0; hour < 96; hour++) {
      note.run(
          Run.Trigger.SCHEDULE, hour == 5 ? Run.Outcome.FAILED : Run.Outcome.SUCCEEDED, "h" + hour);
      note.pass(Duration.ofHours(1));
    }
    List<String> kept = new ArrayList<>(List.of("0", "h0", "h5", "h24", "h48"));
    IntStream.range(72, 96).forEach(hour -> kept.add("h" + hour));
    assertEquals(kept, List.copyOf(note.history().values()));
    assertFalse(note.expire());
    note.pass(Duration.ofDays(30));
    assertTrue(note.expire());
    assertEquals(List.of("named: 0"), note.shown());
    assertFalse(note.expire());
  }

  @Test
  public void resultsStayWithinTheLimitAndDisplaceNoDeletedParagraph() throws IOException {
    note.restartWith(Config.DEFAULTS.with(Settings.HISTORY_NOTE_MAX_BYTES, 100_000L));
    note.change(DELETE_PARAGRAPH, "1");
    for (int run = 0; run < 10; run++) {
      scheduled(VersionedNote.letters(random, 40_000));
      assertTrue(note.collect() < 100_000 + 32_000);
    }
    assertEquals(5, note.shown().size());
    note.save("small");
    note.fold(0);
    assertTrue("the last results now count", note.expire());
    assertTrue(note.collect() < 100_000);
    assertEquals(note.collect(), note.pointer().getHistory().getBytes(), 2_000);
    assertEquals(DELETED + 0, note.shown().get(0));
  }

  @Test
  public void zeroSwitchesEachUseOff() throws IOException {
    note.change(DELETE_PARAGRAPH, "1");
    note.restartWith(Config.DEFAULTS.with(Settings.HISTORY_CHANGES_MS, 0L));
    note.change(DELETE_PARAGRAPH, "2");
    scheduled("3");
    assertEquals(List.of("3"), List.copyOf(note.history().values()));
    note.restartWith(Config.DEFAULTS.with(Settings.HISTORY_RUNS_MS, 0L));
    assertEquals("", scheduled("4"));
    note.change(DELETE_PARAGRAPH, "5");
    assertEquals(List.of(DELETED + 4), note.shown());
    note.restartWith(
        Config.DEFAULTS
            .with(Settings.HISTORY_NOTE_MAX_BYTES, 0L)
            .with(Settings.HISTORY_REMOVED_MS, 0L));
    note.expire();
    assertEquals(List.of(), note.shown());
    note.remove();
    note.expire();
    assertEquals(0, note.collect());
  }

  @Test
  public void aRemovedNoteComesBackOutsideTheTrashAndRunsNothing() throws IOException {
    note.change(
        DELETE_PARAGRAPH,
        "{'paragraphs':[{'text':'ä','status':'RUNNING'}],'config':{'cron':'x','a':1.0},'clusterJobs':{},'clusterPersonal':[1]}"
            .replace('\'', '"'));

    note.remove();
    note.metadata.addNote("other", "/team/plan");
    note.expire();
    assertFalse(note.pointer().isSetPatch());
    note.collect();
    note.restore();
    assertEquals(Map.of("other", "/team/plan", ID, "/team/plan_" + ID), note.metadata.paths());
    assertEquals(
        JsonParser.parseString(
            "{'paragraphs':[{'text':'ä','status':'ABORT'}],'config':{'a':1.0},'clusterPersonal':[1]}"),
        JsonParser.parseString(note.text()));
    assertEquals(DELETED + 0, note.shown().get(0));

    assertEquals(Optional.empty(), note.removed());
  }

  @Test
  public void aFileOfARemovedNoteGetsItsPermissionsAndItsHistory() throws IOException {
    note.name("named");
    note.save("last");
    note.remove();
    assertEquals(
        Set.of("ann"),
        new FirstPermissions(note.metadata.local(), true)
            .byImport(ID, false, Permission.PUBLIC)
            .names(Permission.Kind.OWNERS));
    note.create("/file", "older");
    assertEquals(List.of("named: 0", "Before somebody removed the note: last"), note.shown());
  }

  @Test
  public void theHistoryOfARemovedNoteComesBackOnlyWithItsPermissions() throws IOException {
    note.name("named");
    note.metadata.setOwners(ID, "Ann");
    note.remove();
    // As an import with zeppelin.username.force.lowercase, this names the owner "ann".
    note.create("/file", "of ann");
    assertEquals(List.of("named: 0", "Before somebody removed the note: 0"), note.shown());
    assertEquals(
        List.of("Ann"),
        note.metadata.local().value(Schema.PERMISSIONS, ID).orElseThrow().getOwners());
  }

  @Test
  public void aRemovedNoteGoesAfterThirtyDays() throws IOException {
    note.remove();
    note.pass(Duration.ofDays(30).minusSeconds(1));
    assertFalse(note.expire());
    note.pass(Duration.ofSeconds(1));
    note.expire();
    assertEquals(0, note.collect());
  }

  @Test
  public void aLeaderWhoseClockIsBehindDoesNotShortenTheThirtyDays() throws IOException {
    Duration behind = Duration.ofDays(365);
    note.pass(behind);
    note.metadata.apply(new TreeCommand(TreeStep.REMOVE_NOTE, ID).setTimeMillis(behind.toMillis()));
    assertFalse(note.expire());
  }

  @Test
  public void aRemovedNoteMakesRoomAtTheLimitOfNotes() throws IOException {
    note.restartWith(Config.DEFAULTS.with(Settings.NOTES_MAX, 1));
    note.remove();
    assertFalse(note.expire());
    note.metadata.addNote("other", "/other");
    note.expire();
    assertEquals(Optional.empty(), note.removed());
  }

  @Test
  public void theNoteOfAClientSessionIsNotKept() throws IOException {
    note.metadata.apply(
        new TreeCommand(TreeStep.MOVE_NOTE, ID).setPath("/_ZSession/spark/spark_1"));
    note.remove();
    note.expire();
    assertEquals(Optional.empty(), note.removed());
  }

  @Test
  public void noVersionExpiresUntilTheServersAgreeOnTheTime() throws IOException {
    note.change(DELETE_PARAGRAPH, "1");
    note.clocksAgree = false;
    note.pass(Duration.ofDays(365));
    note.change(DELETE_PARAGRAPH, "2");
    assertEquals(List.of(DELETED + 0, DELETED + 1), note.shown());
  }

  /** Leaves the revision "named" and one version whole. A revision and a version are lost. */
  private void loseAText() throws IOException {
    note.name("named");
    scheduled(VersionedNote.letters(random, 40_000));
    note.name("large");
    SegmentId large = Pointers.heads(note.pointer()).get(0).id();
    note.save("1");
    note.fold(0);
    note.change(DELETE_PARAGRAPH, "2");
    note.disk.store().delete(ID, large);
  }

  @Test
  public void aRestoredNoteKeepsWhatIsWholeOfItsHistory() throws IOException {
    loseAText();
    note.remove();
    note.restore();
    assertEquals(0, note.lostNotes());
    assertEquals(
        List.of("named: 0", DELETED + 1, "Before somebody removed the note: 2"), note.shown());
  }

  @Test
  public void aLossDoesNotPreventThePurgeOfASecret() throws IOException {
    loseAText();
    assertTrue(
        note.versions.purge(ID, note.claim(), Optional.of(note.versions.list(ID).get(0).getId())));
    assertEquals(List.of(DELETED + 1), note.shown());
  }

  @Test
  public void aBackupNamesThePurgeThatMakesItCompleteAgain() throws IOException {
    loseAText();
    Path target = folder.newFolder().toPath();
    List<String> lacks = lacksOfBackup(target);
    assertEquals(2, lacks.size());
    lacks.forEach(each -> assertTrue(each, each.contains("history " + ID + " --purge lost")));
    assertTrue(note.versions.purge(ID, note.claim(), Optional.of("lost")));
    assertEquals(0, note.lostNotes());
    assertEquals(List.of("named: 0", DELETED + 1), note.shown());
    backUp(target);

    note.disk.store().delete(ID, Pointers.lists(note.pointer()).get(1).id());
    assertTrue(note.versions.purge(ID, note.claim(), Optional.of("lost")));
    assertEquals(List.of("named: 0"), note.shown());
    backUp(target);
  }

  @Test
  public void aShortDiskCostsTheHistoryUnlessThatWouldNotHelp() throws IOException {
    note.name("named");
    scheduled(VersionedNote.letters(random, 40_000));
    scheduled(VersionedNote.letters(random, 40_000));
    HistorySpace space = new HistorySpace(note.metadata, note.disk, note.bin);
    space.count();
    assertEquals(2, space.share().versions);
    assertFalse(space.makeRoom(0));
    assertFalse(space.makeRoom(101_000));
    long before = note.collect();
    assertTrue(space.makeRoom(1));
    assertEquals(space.share().versionBytes, before - note.collect(), 2_000);
    note.change(EDIT, "the owner goes on");
    assertEquals(List.of("named: 0"), note.shown());

    note.remove();
    long removed = note.collect();
    space.count();
    assertEquals(
        List.of(0L, 0L, 1L, removed),
        List.of(
            space.share().versions,
            space.share().versionBytes,
            space.share().removedNotes,
            space.share().removedBytes));
    space.makeRoom(1);
    assertEquals(0, note.collect());
  }

  @Test
  public void onlyAMajorityOfFullDisksNeedsSpace() {
    assertTrue(HistorySpace.missing(36 << 20).isEmpty());
    assertEquals(0, HistorySpace.needed(3, List.of(9L)));
    assertEquals(5, HistorySpace.needed(3, List.of(9L, 5L)));
    assertEquals(5, HistorySpace.needed(3, List.of(1L, 9L, 5L)));
    assertEquals(9, HistorySpace.needed(2, List.of(9L)));
    assertEquals(0, HistorySpace.needed(5, List.of(9L, 5L)));
  }

  private static String json(String first, String second, String finished, String result) {
    return String.format(
        "{'paragraphs':[{'text':'%s','id':'a'},{'text':'%s','id':'b','dateFinished':'%s',"
                .replace('\'', '"')
            + "'results':{'data':'%s'}}]}".replace('\'', '"'),
        first,
        second,
        finished,
        result);
  }

  private String newest() throws IOException {
    return Iterables.getLast(note.versions.list(ID)).getMessage();
  }

  @Test
  public void anEditThatDestroysMuchKeepsAVersionWithoutAPause() throws IOException {
    String work = VersionedNote.letters(random, 3_600);
    String other = VersionedNote.letters(random, 3_600);
    note.change(EDIT, json(work, other, "1", ""));
    int before = note.shown().size();
    note.change(EDIT, json(work.substring(50), other + "more", "1", ""));
    assertEquals("small edits", before, note.shown().size());
    for (String replacement : List.of("x", other, VersionedNote.letters(random, 30_000))) {
      note.change(EDIT, json(work, other, "1", ""));
      note.change(EDIT, json(replacement, other, "1", ""));
      assertEquals("Before ann replaced text", newest());
      assertTrue(Iterables.getLast(note.shown()).contains(work));
    }
  }

  @Test
  public void resultsThatNobodySeesReplacedAreKept() throws IOException {
    note.save(json("", "", "1", VersionedNote.letters(random, 2_000)));
    String byHand = VersionedNote.letters(random, 2_000);
    note.save(json("", "", "2", byHand));
    assertEquals(List.of(), note.shown());
    note.versions.followPages(any -> true);
    note.save(json("", "", "3", "short"));
    note.save(json("", "", "4", "short too"));
    assertTrue(Iterables.getOnlyElement(note.shown()).contains(byHand));
  }

  @Test
  public void anUnwatchedRunOfManyParagraphsKeepsOneVersion() throws IOException {
    List<String> paragraphs = new ArrayList<>();
    for (int id = 0; id < 30; id++) {
      paragraphs.add(withResult(id, "Monday"));
    }
    String monday = "{\"paragraphs\":" + paragraphs + "}";
    note.save(monday);
    note.versions.followPages(any -> true);
    for (int id = 0; id < paragraphs.size(); id++) {
      paragraphs.set(id, withResult(id, "Tuesday"));
      note.save("{\"paragraphs\":" + paragraphs + "}");
    }
    assertEquals(1, note.history().size());
    assertTrue(note.history().containsValue(monday));
  }

  private String withResult(int id, String day) {
    return String.format(
        "{'id':'p%d','dateFinished':'%s','results':{'data':'%s'}}".replace('\'', '"'),
        id,
        day,
        VersionedNote.letters(random, 1_000));
  }

  @Test
  public void aPurgeKeepsTheOrderOfTheRuns() throws IOException {
    for (String id : List.of("b", "failed", "c", "a")) {
      Run.Builder run = Run.builder(id, ID).outcome(Run.Outcome.SUCCEEDED);
      if (id.equals("failed")) {
        run.outcome(Run.Outcome.FAILED).error("hunter2");
      }
      note.metadata.apply(Schema.ENDED_RUNS.put(ID + "/" + id, run.build()));
    }
    note.versions.purge(ID, note.claim(), Optional.empty());

    // The log index of a record is its place in the list.
    Map<Long, String> runs = new TreeMap<>();
    for (Row<Run> row : note.metadata.local().rows(Schema.ENDED_RUNS)) {
      runs.put(row.version(), row.value().id());
      assertFalse(row.value().error().contains("hunter2"));
      assertTrue(row.version() <= note.metadata.local().version(Schema.PURGE));
    }
    assertEquals(List.of("b", "failed", "c", "a"), List.copyOf(runs.values()));
  }

  @Test
  public void aPurgeIsRefusedWhileARunCanBringTheTextBack() throws IOException {
    note.metadata.apply(Schema.RUNS.put(ID, new RunState(Run.builder("run", ID).build())));
    note.change(DELETE_PARAGRAPH, "without the secret");
    IOException refusal =
        assertThrows(
            IOException.class, () -> note.versions.purge(ID, note.claim(), Optional.empty()));
    assertTrue(refusal.getMessage(), refusal.getMessage().contains("cancel"));
    assertEquals(List.of(DELETED + "0"), note.shown());
    assertTrue(note.versions.purge(ID, note.claim(), Optional.of(NoteVersions.LOST)));
  }

  @Test
  public void aVersionThatCannotBeWrittenRefusesNoSave() throws IOException {
    Files.delete(directory.resolve(".unfinished"));
    note.change(DELETE_PARAGRAPH, "1");
    assertEquals("1", note.text());
    assertEquals(List.of(), note.shown());
  }

  @Test
  public void lostVersionsAreNoLostNoteAndBlockNoNewOnes() throws IOException {
    note.change(DELETE_PARAGRAPH, "1");
    note.disk.store().delete(ID, Pointers.lists(note.pointer()).get(0).id());
    assertEquals(0, note.lostNotes());
    note.change(DELETE_PARAGRAPH, "2");
    assertEquals(List.of(DELETED + 1), note.shown());
    note.disk.store().delete(ID, Pointers.heads(note.pointer()).get(0).id());
    assertEquals(1, note.lostNotes());
  }

  private List<String> lacksOfBackup(Path target) throws IOException {
    CredentialsFile clear = Mockito.mock(CredentialsFile.class, call -> call.getArgument(0));
    return note.export().write(target, clear, List.of());
  }

  private HistoryBackup backUp(Path target) throws IOException {
    assertEquals(List.of(), lacksOfBackup(target));
    assertEquals(List.of(), BackupRestore.faults(target));
    return HistoryBackup.read(target.resolve("notebook"), any -> true);
  }

  @Test
  public void aBackupCarriesVersionsAndRemovedNotesUntilTheirPurge() throws IOException {
    Path target = folder.newFolder().toPath();
    note.change(DELETE_PARAGRAPH, "1");
    scheduled("2");
    try (VersionedNote restored =
        new VersionedNote(folder.newFolder().toPath(), Format.UNDERSTOOD)) {
      restore(restored, backUp(target), "2");
      restored.collect();
      assertEquals(note.history(), restored.history());

      restored.remove();
      restored.bin.purge(restored.removed().orElseThrow());
      note.name("named");
      note.save("last");
      note.remove();
      restored.bin.importFrom(backUp(target), ID, restored.claim());
      restored.collect();
      assertEquals(note.history(), restored.history());
      restored.restore();
      assertEquals("last", restored.text());
    }
    note.bin.purge(note.removed().orElseThrow());
    assertEquals(Map.of(), backUp(target).removed());
    assertFalse(Files.exists(target.resolve("notebook/.history/" + ID)));
  }

  private static void restore(VersionedNote target, HistoryBackup backup, String text)
      throws IOException {
    target.creation.add(
        VersionedNote.ofAnn("/n").withHistory(sink -> {}, backup),
        target.claim(),
        Streamed.of(text.getBytes(ISO_8859_1)));
  }

  /** The present readers may not see that version. */
  @Test
  public void aRestoreNeverStoresAVersionAsTheTextOfItsNote() throws IOException {
    note.save("{\"paragraphs\":[{\"id\":\"p\",\"text\":\"" + "secret ".repeat(100) + "\"}]}");
    String shared = "{\"paragraphs\":[]}";
    note.change(DELETE_PARAGRAPH, shared);
    try (VersionedNote restored =
        new VersionedNote(folder.newFolder().toPath(), Format.UNDERSTOOD)) {
      HistoryBackup backup = backUp(folder.newFolder().toPath());
      restore(restored, backup, shared);
      assertEquals(shared, restored.text());
      assertEquals(note.history(), restored.history());
    }
  }

  @Test
  public void theNextBackupDropsAPurgedRevisionAndAPurgedVersion() throws IOException {
    Path target = folder.newFolder().toPath();
    note.save("hunter2");
    note.name("named");
    note.change(DELETE_PARAGRAPH, "1");
    backUp(target);
    assertEquals(Set.of(".git", ".history"), placesWith(target, "hunter2"));
    note.versions.purge(ID, note.claim(), Optional.empty());
    note.change(DELETE_PARAGRAPH, "2");
    assertEquals(1, backUp(target).versions(ID).size());
    assertEquals(Set.of(), placesWith(target, "hunter2"));
  }

  /** The entries of the backup's notebook directory that have the text, also compressed. */
  private static Set<String> placesWith(Path backup, String text) throws IOException {
    Path notebook = backup.resolve("notebook");
    Set<String> places = new HashSet<>();
    if (AllChunks.of(SegmentStore.readOnly(notebook.resolve(".history")), ID).contains(text)) {
      places.add(".history");
    }
    try (Stream<Path> all = Files.walk(notebook)) {
      for (Path file : all.filter(Files::isRegularFile).collect(Collectors.toList())) {
        try (InputStream raw = Files.newInputStream(file);
            InputStream in =
                file.startsWith(notebook.resolve(".git/objects"))
                    ? new InflaterInputStream(raw)
                    : raw) {
          if (new String(in.readAllBytes(), ISO_8859_1).contains(text)) {
            places.add(notebook.relativize(file).getName(0).toString());
          }
        }
      }
    }
    return places;
  }

  @Test
  public void aDamagedHistoryInABackupIsReportedAndWrittenAgain() throws IOException {
    Path target = folder.newFolder().toPath();
    note.change(DELETE_PARAGRAPH, "1");
    backUp(target);
    Path file =
        target.resolve("notebook/.history/" + ID + "/" + Pointers.heads(note.pointer()).get(0));
    Files.write(file, new byte[(int) Files.size(file)]);
    assertEquals(1, BackupRestore.faults(target).size());
    HistoryBackup damaged = HistoryBackup.read(target.resolve("notebook"), any -> true);
    assertEquals(1, damaged.damage().size());
    assertEquals(List.of(), damaged.versions(ID));
    assertEquals(1, backUp(target).versions(ID).size());
  }

  @Test
  public void aLossDoesNotComeBackWithTheFileOfARemovedNote() throws IOException {
    note.name("named");
    note.disk.store().delete(ID, Pointers.heads(note.pointer()).get(0).id());
    note.remove();
    assertEquals(0, note.lostNotes());
    note.create("/file", "from a backup");
    assertEquals(0, note.lostNotes());
  }
}

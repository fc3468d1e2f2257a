// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.notes;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;
import static org.mockito.AdditionalAnswers.answerVoid;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyCollection;
import static org.mockito.ArgumentMatchers.anyString;
import static org.mockito.ArgumentMatchers.argThat;
import static org.mockito.ArgumentMatchers.eq;
import static org.mockito.Mockito.doAnswer;
import static org.mockito.Mockito.doThrow;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.times;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import com.google.common.collect.Lists;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.Slow;
import org.apache.zeppelin.clustering.access.Permission;
import org.apache.zeppelin.clustering.install.InstallReport;
import org.apache.zeppelin.clustering.install.OriginalFiles;
import org.apache.zeppelin.clustering.interpreters.HomeEntries;
import org.apache.zeppelin.clustering.metadata.AppliedLog;
import org.apache.zeppelin.clustering.metadata.Commands;
import org.apache.zeppelin.clustering.metadata.EntryCommands;
import org.apache.zeppelin.clustering.metadata.Format;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.metadata.NoteRows;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.state.Keys;
import org.apache.zeppelin.clustering.metadata.wire.ContentEntry;
import org.apache.zeppelin.clustering.metadata.wire.EntryValue;
import org.apache.zeppelin.clustering.metadata.wire.FileEntry;
import org.apache.zeppelin.clustering.metadata.wire.LockEntry;
import org.apache.zeppelin.clustering.metadata.wire.PermissionEntry;
import org.apache.zeppelin.clustering.metadata.wire.RemovedEntry;
import org.apache.zeppelin.clustering.metadata.wire.SegmentPointer;
import org.apache.zeppelin.clustering.metadata.wire.StoreEntry;
import org.apache.zeppelin.clustering.migration.StorageChange;
import org.apache.zeppelin.clustering.notes.NoteClaimer;
import org.apache.zeppelin.clustering.notes.wire.StoredRevision;
import org.apache.zeppelin.clustering.segments.SegmentStore;
import org.apache.zeppelin.clustering.servers.Servers;
import org.apache.zeppelin.clustering.storage.NewNote;
import org.apache.zeppelin.clustering.storage.transfer.RestoredMetadata;
import org.apache.zeppelin.notebook.Note;
import org.apache.zeppelin.notebook.NoteInfo;
import org.apache.zeppelin.notebook.repo.NotebookRepo;
import org.eclipse.jgit.lib.ObjectId;
import org.junit.Before;
import org.junit.Rule;
import org.junit.Test;
import org.junit.experimental.categories.Category;
import org.junit.rules.TemporaryFolder;

public class NoteImportTest {

  private static final String SERVER = "a:1";
  private static final String OTHER = "b:1";

  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  private final AppliedLog log = new AppliedLog();
  private final Metadata metadata = log.metadata();
  private final OwnNotebookRepo storage = mock(OwnNotebookRepo.class);
  private final NoteClaimer claimer = mock(NoteClaimer.class);
  private final GitHistory history = mock(GitHistory.class);
  private final NoteImport.Schedules schedules = mock(NoteImport.Schedules.class);
  private final Map<String, NoteInfo> notes = notes("n1", "/one", "n2", "/two");
  private final Set<String> damaged = new HashSet<>();

  /** Notes that are claimed, so that they cannot be imported. */
  private final Set<String> claimed = new HashSet<>();

  /** Runs before a note is claimed. */
  private Runnable meanwhile = () -> {};

  private boolean interrupted;

  /** The JSON of all small notes in the former storages. */
  private String text = "first";

  /** True if no server has a session. */
  private boolean lost;

  private final List<String> steps = new ArrayList<>();

  private final Map<String, List<StoredRevision>> revisions = new TreeMap<>();
  private NoteImport imports;

  /** A server after its start, with a new session. */
  private NoteImport create(
      String server, OwnNotebookRepo storage, Map<String, NoteInfo> notes, int permissions)
      throws IOException {
    NotebookRepo former = mock(NotebookRepo.class);
    when(storage.former()).thenReturn(former);
    when(former.list(any())).thenReturn(notes);
    when(former.get(anyString(), anyString(), any())).thenAnswer(call -> read(call.getArgument(0)));
    doAnswer(answerVoid((NewNote first, Note note) -> save(first))).when(storage).add(any(), any());
    doAnswer(answerVoid((Map<NewNote, Note> all) -> saveAll(all.keySet())))
        .when(storage)
        .addAll(any());
    String session = server + log.state().index();
    log.apply(List.of(Commands.open(session, server)));
    Servers servers = mock(Servers.class);
    when(servers.id()).thenReturn(server);
    when(servers.session()).thenReturn(Optional.of(session));
    when(servers.requireSession()).thenAnswer(call -> requireSession());
    return new NoteImport(
        metadata,
        servers,
        storage,
        claimer,
        new NoteImport.Permissions() {
          @Override
          public void adopt(Map<String, String> paths) {
            steps.add("permissions " + paths.keySet());
            for (String noteId : paths.keySet()) {
              if (NoteRows.permission(log.state(), noteId).isEmpty()) {
                log.commit(Schema.AWAITED_NOTES.put(noteId, Permission.PUBLIC.entry()));
              }
            }
          }

          @Override
          public int count(Collection<String> noteIds) {
            return permissions;
          }
        },
        new FormerNotes(storage, history, Optional.empty(), StandardCharsets.UTF_8),
        schedules,
        report(server),
        new RestoredMetadata(metadata, folder.getRoot().toPath()));
  }

  private InstallReport report() {
    return report(SERVER);
  }

  private InstallReport report(String server) {
    Path cluster = folder.getRoot().toPath().resolve(server.replace(':', '-'));
    assertTrue(cluster.toFile().mkdir() || Files.isDirectory(cluster));
    return new InstallReport(new OriginalFiles(cluster));
  }

  private String requireSession() {
    if (lost) {
      throw new MetadataException("no session");
    }
    return "";
  }

  private static Map<String, NoteInfo> notes(String... idsAndPaths) {
    Map<String, NoteInfo> notes = new TreeMap<>();
    for (int i = 0; i < idsAndPaths.length; i += 2) {
      notes.put(idsAndPaths[i], new NoteInfo(idsAndPaths[i], idsAndPaths[i + 1]));
    }
    return notes;
  }

  /** Sets the servers that have to import their notes. */
  private void toImport(Map<String, Integer> servers) {
    StoreEntry store = new StoreEntry("id", List.of(SERVER, OTHER)).setToImport(servers);
    log.put(Keys.NOTE_STORE, EntryValue.store(store));
  }

  private List<String> paths() {
    return log.state().list(Keys.PATH_PREFIX).stream()
        .map(entry -> entry.getValue().getPath().getPath())
        .collect(Collectors.toList());
  }

  @Before
  public void up() throws IOException {
    when(claimer.whileUnused(anyCollection(), any()))
        .thenAnswer(call -> closed(call.getArgument(0), call.getArgument(1)));
    when(claimer.helping(any())).thenReturn(Runnable::run);
    log.apply(List.of(Commands.raise(Format.UNDERSTOOD, "test")));
    imports = create(SERVER, storage, notes, 0);
    toImport(Map.of(SERVER, 2));
  }

  private Note read(String noteId) throws IOException {
    if (noteId.equals("huge")) {
      throw new OutOfMemoryError("on purpose");
    }
    if (damaged.contains(noteId)) {
      throw new IOException("damaged");
    }
    Note note = mock(Note.class);
    when(note.getId()).thenReturn(noteId.replace("copy-of-", ""));
    doAnswer(call -> when(note.getId()).thenReturn(call.getArgument(0)))
        .when(note)
        .setId(anyString());
    when(note.toJson()).thenReturn(noteId.startsWith("large") ? "x".repeat(5 << 20) : text);
    doAnswer(call -> when(note.getPath()).thenReturn(call.getArgument(0)))
        .when(note)
        .setPath(anyString());
    return note;
  }

  /** Passes one note at a time, so that their order is fixed. */
  private List<String> closed(Collection<String> noteIds, NoteClaimer.UnusedAction action)
      throws IOException {
    meanwhile.run();
    List<String> unused = new ArrayList<>(noteIds);
    unused.removeAll(claimed);
    if (!unused.isEmpty()) {
      action.run(unused);
    }
    return unused;
  }

  private static boolean succeeds(NoteImport server) {
    try {
      server.attempt();
      return true;
    } catch (IOException | MetadataException e) {
      return false;
    }
  }

  private void saveAll(Collection<NewNote> all) throws IOException {
    for (NewNote note : all) {
      save(note);
    }
  }

  private void save(NewNote note) throws IOException {
    if (note.id().equals("deep")) {
      throw new StackOverflowError("on purpose");
    }
    List<StoredRevision> staged = new ArrayList<>();
    note.revisions().readInto((name, revised) -> stage(staged, name));
    revisions.put(note.id(), staged);
    steps.add(note.id());
    log.apply(List.of(EntryCommands.found(note.id(), 0, note.path())));
  }

  @Test
  public void aServerWithRealNotesBecomesTheirHome() {
    assertTrue(succeeds(imports));
    assertEquals(List.of("a"), HomeEntries.ofBroughtNotes(log.state()));
  }

  /** Leaves the metadata as the change from a shared storage with this note does. */
  private void hadShared(String noteId, String path) {
    log.put(Keys.STORAGE_LISTED, EntryValue.lock(new LockEntry(SERVER, "")));
    log.put(Keys.file(noteId), EntryValue.file(new FileEntry(List.of(path))));
  }

  @Test
  public void notesOfASharedStorageFoundNoHome() {
    hadShared("n1", "/one");
    assertTrue(succeeds(imports));
    assertEquals(List.of(), log.state().list(Keys.HOME_PREFIX));
  }

  @Test
  public void aNoteOfASharedStorageIsAwaitedUntilItIsGivenUp() {
    hadShared("vanished", "/three");
    String failure = assertThrows(IOException.class, imports::attempt).getMessage();
    assertTrue(failure, failure.contains("/three (vanished)"));
    assertEquals(List.of("/one", "/two"), paths());
    assertFalse(NoteImport.isComplete(metadata));
    log.apply(StorageChange.givingUp(log.state(), "vanished"));
    assertTrue(succeeds(imports));
    assertTrue(NoteImport.isComplete(metadata));
  }

  @Test
  public void aNoteOfASharedStorageDoesNotStayBehindAfterAnOutage() {
    hadShared("n1", "/one");
    damaged.add("n1");
    for (int i = 0; i < 2 * NoteCopier.MAX_READS; i++) {
      assertFalse(succeeds(imports));
    }
    damaged.clear();
    assertTrue(succeeds(imports));
    assertEquals(List.of("/one", "/two"), paths());
    assertTrue(NoteImport.isComplete(metadata));
  }

  @Test
  public void examplesFoundNoHome() {
    notes.replaceAll((id, note) -> new NoteInfo(id, "/Spark Tutorial/" + id));
    assertTrue(succeeds(imports));
    assertEquals(List.of(), log.state().list(Keys.HOME_PREFIX));
  }

  @Test
  public void restoredNotesFoundNoHome() {
    log.put(Keys.RESTORED, EntryValue.lock(new LockEntry("1", "")));
    assertTrue(succeeds(imports));
    assertEquals(List.of(), log.state().list(Keys.HOME_PREFIX));
  }

  /** Another server makes a note public if it lists the note before its permissions. */
  @Test
  public void thePermissionsOfAllNotesAreCommittedBeforeTheFirstNote() {
    succeeds(imports);
    assertEquals(List.of("permissions [n1, n2]", "n1", "n2"), steps);
  }

  @Test
  public void smallNotesWithoutRevisionsAreSavedTogether() throws IOException {
    assertTrue(succeeds(imports));
    verify(storage).addAll(argThat(together -> together.size() == 2));
    verify(storage, times(0)).add(any(), any());
  }

  /** Only such a save takes over the history. Otherwise the next removal would replace it. */
  @Test
  public void aNoteWithTheIdOfARemovedOneIsSavedAlone() throws IOException {
    PermissionEntry rights = new PermissionEntry(List.of(), List.of(), List.of(), List.of());
    ContentEntry text = new ContentEntry(new SegmentPointer(1, 1, 1, ByteBuffer.allocate(32)));
    log.apply(List.of(Schema.REMOVED_NOTES.put("n1", new RemovedEntry("/one", rights, text, 0))));
    assertTrue(succeeds(imports));
    verify(storage).add(argThat(note -> note.id().equals("n1")), any());
    verify(storage).addAll(argThat(together -> together.size() == 1));
  }

  @Test
  public void notesThatCannotBeSavedTogetherAreSavedOneByOne() throws IOException {
    doThrow(new IOException("no answer")).when(storage).addAll(any());
    assertTrue(succeeds(imports));
    verify(storage, times(2)).add(any(), any());
    assertEquals(2, log.state().notes().size());
  }

  @Test
  public void theStorageGetsAllNotesForTheProgress() throws IOException {
    succeeds(imports);
    verify(storage).imports(List.of("n1", "n2"));
  }

  @Test
  public void notesCanBeRemovedWhenAllAreImported() throws IOException {
    damaged.add("n1");
    claimed.add("n2");
    succeeds(imports);
    assertThrows(IOException.class, () -> NoteImport.requireComplete(metadata));
    damaged.clear();
    succeeds(imports);
    assertThrows(IOException.class, () -> NoteImport.requireComplete(metadata));
    claimed.clear();
    succeeds(imports);
    NoteImport.requireComplete(metadata);
    assertEquals(2, log.state().list(Keys.PATH_PREFIX).size());
  }

  /** Zeppelin 0.10 reads the id of the original from the file. */
  @Test
  public void aFileThatWasCopiedByHandIsImportedWithTheIdInItsName() throws IOException {
    notes.put("copy-of-n1", new NoteInfo("copy-of-n1", "/copy"));
    succeeds(imports);
    assertEquals(List.of("/copy", "/one", "/two"), paths());
    NoteImport.requireComplete(metadata);
  }

  @Test
  public void aNoteWhoseIdIsNoFileNameIsNotSentToOtherServers() {
    notes.put("n1 (1)", new NoteInfo("n1 (1)", "/copy"));
    assertTrue(succeeds(imports));
    assertEquals(List.of("/one", "/copy", "/two"), paths());
    assertTrue(steps.toString(), steps.stream().skip(1).allMatch(SegmentStore::isNoteId));
  }

  @Test
  public void aFileThatStaysUnreadableIsReportedAndTheImportEnds() throws IOException {
    damaged.add("n1");
    for (int read = 1; read < NoteCopier.MAX_READS; read++) {
      assertFalse(succeeds(imports));
      assertEquals(List.of(), report().lines());
    }
    assertTrue(succeeds(imports));
    NoteImport.requireComplete(metadata);
    assertEquals(1, report().lines().size());
    assertTrue(report().lines().get(0).startsWith("one_n1.zpln cannot be imported"));
  }

  private void importWithout(String noteId) throws IOException {
    damaged.add(noteId);
    for (int read = 0; read < NoteCopier.MAX_READS; read++) {
      succeeds(imports);
    }
    NoteImport.requireComplete(metadata);
  }

  private void restart() throws IOException {
    assertTrue(succeeds(create(SERVER, storage, notes, 0)));
  }

  private void remove(String noteId) {
    log.apply(
        List.of(
            Commands.delete(Keys.path(noteId)),
            Commands.delete(Keys.permission(noteId)),
            Schema.AWAITED_NOTES.remove(noteId)));
  }

  @Test
  public void aMendedFileIsImportedAtTheNextStartAndRemovedNotesAreNot() throws IOException {
    importWithout("n1");
    remove("n2");
    restart();
    assertEquals(List.of(), paths());
    assertEquals(1, report().lines().size());

    damaged.clear();
    restart();
    assertEquals(List.of("/one"), paths());
    assertEquals(List.of(), report().lines());
    verify(schedules).importedLater("n1");

    remove("n1");
    restart();
    assertEquals(List.of(), paths());
  }

  @Test
  public void aMendedFileThatCannotBeLoadedKeepsNoOtherFromItsSchedule() throws IOException {
    damaged.add("n2");
    importWithout("n1");
    damaged.clear();
    doThrow(new IOException("too large")).when(schedules).importedLater("n1");
    assertFalse(succeeds(create(SERVER, storage, notes, 0)));
    verify(schedules).importedLater("n2");
    assertEquals(Set.of("n1"), report().leftBehind());
  }

  @Test
  public void aMendedFileIsImportedAlthoughTheReportWasRenamed() throws IOException {
    importWithout("n1");
    Files.move(report().file(), folder.getRoot().toPath().resolve("read.txt"));
    restart();
    assertEquals(List.of(), report().lines());
    damaged.clear();
    restart();
    assertEquals(List.of("/one", "/two"), paths());
  }

  @Test
  public void aFileThatIsMendedDuringTheImportLeavesTheReport() throws IOException {
    damaged.add("n1");
    claimed.add("n2");
    for (int read = 0; read < NoteCopier.MAX_READS; read++) {
      assertFalse(succeeds(imports));
    }
    assertReported(SERVER, "one_n1.zpln", "cannot be read");
    damaged.clear();
    claimed.clear();
    restart();
    assertEquals(List.of("/one", "/two"), paths());
    assertEquals(List.of(), report().lines());
    assertEquals(Set.of(), report().leftBehind());
  }

  /** Another server has imported it, or this one has crashed after the import. */
  @Test
  public void aMendedFileDoesNotBringBackItsRemovedNote() throws IOException {
    importWithout("n1");
    damaged.clear();
    remove("n1");
    restart();
    assertEquals(List.of("/two"), paths());
    assertEquals(List.of(), report().lines());
  }

  @Test
  public void aMendedFileDoesNotReplaceTheNoteOfAnotherServer() throws IOException {
    toImport(Map.of(SERVER, 2, OTHER, 1));
    damaged.add("n1");
    for (int read = 0; read < NoteCopier.MAX_READS; read++) {
      succeeds(imports);
    }
    damaged.clear();
    succeeds(create(OTHER, mock(OwnNotebookRepo.class), notes("n1", "/theirs"), 0));
    text = "mended";
    when(storage.get(anyString(), anyString(), any())).thenReturn(mock(Note.class));
    restart();
    assertEquals(List.of("/theirs", "/two"), paths());
    assertReported(SERVER, "one_n1.zpln", "another note with this id");
  }

  private void assertReported(String server, String file, String reason) throws IOException {
    List<String> lines = report(server).lines();
    assertEquals(lines.toString(), 1, lines.size());
    assertTrue(lines.get(0), lines.get(0).startsWith(file) && lines.get(0).contains(reason));
  }

  @Test
  public void anotherNoteWithTheSameIdIsReported() throws IOException {
    toImport(Map.of(SERVER, 2, OTHER, 1));
    succeeds(imports);
    text = "another";
    assertTrue(succeeds(create(OTHER, mock(OwnNotebookRepo.class), notes("n1", "/mine"), 0)));
    NoteImport.requireComplete(metadata);
    assertReported(OTHER, "mine_n1.zpln", "Import the file on Zeppelin's start page");
    assertEquals(List.of(), log.state().list(Keys.LOCK_PREFIX));
  }

  /** Users can edit the note while the import waits for the other server. */
  @Test
  public void anEqualFileIsNoConflictWhateverTheClusterHasByNow() throws IOException {
    toImport(Map.of(SERVER, 2, OTHER, 1));
    succeeds(imports);
    OwnNotebookRepo edited = mock(OwnNotebookRepo.class);
    when(edited.get(anyString(), anyString(), any())).thenReturn(mock(Note.class));
    assertTrue(succeeds(create(OTHER, edited, notes, 0)));
    NoteImport.requireComplete(metadata);
    assertEquals(List.of(), report(OTHER).lines());
  }

  @Test
  public void anEqualFileWithOtherRevisionsIsReported() throws IOException {
    toImport(Map.of(SERVER, 2, OTHER, 1));
    succeeds(imports);
    when(history.versions("n1")).thenReturn(versions(1));
    assertTrue(succeeds(create(OTHER, mock(OwnNotebookRepo.class), notes, 0)));
    assertReported(OTHER, "one_n1.zpln", "revisions");
  }

  @Test
  public void anExampleIsAConflictOnlyOnAUsedServer() throws IOException {
    toImport(Map.of(SERVER, 2_000_000, OTHER, -1, "c:1", -1));
    Map<String, NoteInfo> example = notes("n1", "/Spark Tutorial/Basics");
    NoteImport fresh = create(OTHER, mock(OwnNotebookRepo.class), example, 0);
    NoteImport used =
        create("c:1", mock(OwnNotebookRepo.class), notes("n2", "/R Tutorial/Basics"), 1);
    List.of(fresh, used, imports).forEach(NoteImportTest::succeeds);
    text = "of another release";
    List.of(used, fresh).forEach(NoteImportTest::succeeds);
    NoteImport.requireComplete(metadata);
    assertEquals(List.of(), report(OTHER).lines());
    assertReported("c:1", "R Tutorial/Basics_n2.zpln", "another note with this id");
  }

  private static List<GitHistory.Version> versions(int number) {
    List<GitHistory.Version> versions = new ArrayList<>();
    for (int i = 0; i < number; i++) {
      ObjectId id = ObjectId.fromString(String.format("%040x", i));
      versions.add(new GitHistory.Version(id.name(), id, id));
    }
    return versions;
  }

  @Test
  public void aUsedServerImportsBeforeOneWithMoreExamples() throws IOException {
    toImport(Map.of(SERVER, -1, OTHER, -1));
    Map<String, NoteInfo> examples = notes("e1", "/example", "e2", "/second", "e3", "/third");
    NoteImport fresh = create(SERVER, mock(OwnNotebookRepo.class), examples, 0);
    NoteImport used = create(OTHER, mock(OwnNotebookRepo.class), notes("e1", "/ours"), 1);
    List.of(fresh, used, fresh, used, fresh).forEach(NoteImportTest::succeeds);
    assertEquals(List.of("/ours", "/second", "/third"), paths());
  }

  @Test
  public void notesThatAreOutOfDateAreNotImported() throws IOException {
    doThrow(new IOException("out of date")).when(storage).imports(any());
    assertFalse(succeeds(imports));
    assertEquals(List.of(), steps);
  }

  @Test
  public void aServerWithoutNotesDoesNotWaitForTheOthers() throws IOException {
    toImport(Map.of(SERVER, -1, OTHER, -1));
    assertTrue(succeeds(create(OTHER, mock(OwnNotebookRepo.class), Map.of(), 0)));
    succeeds(imports);
    succeeds(imports);
    NoteImport.requireComplete(metadata);
  }

  /** They are from two servers. */
  @Test
  public void notesWithTheSamePathGetDifferentOnes() {
    notes.put("n2", new NoteInfo("n2", "/one"));
    succeeds(imports);
    assertEquals(List.of("/one", "/one_n2"), paths());
  }

  /** Each installation has Zeppelin's examples. The users of the old server have changed one. */
  @Test
  public void theNotesOfAllServersAreImportedAndThoseOfTheOldServerCount() throws IOException {
    toImport(Map.of(SERVER, -1, OTHER, -1));
    Map<String, NoteInfo> examples = notes("e1", "/example", "e2", "/new example");
    Map<String, NoteInfo> old = notes("e1", "/our example", "n1", "/one", "n2", "/two");
    NoteImport fresh = create(SERVER, mock(OwnNotebookRepo.class), examples, 0);
    NoteImport full = create(OTHER, mock(OwnNotebookRepo.class), old, 0);
    for (NoteImport each : List.of(fresh, fresh, full, fresh, full)) {
      assertTrue(succeeds(each));
      assertThrows(IOException.class, () -> NoteImport.requireComplete(metadata));
    }
    assertTrue(succeeds(fresh));
    NoteImport.requireComplete(metadata);
    assertEquals(List.of("/our example", "/new example", "/one", "/two"), paths());
  }

  /** The others would make all notes public. */
  @Test
  public void ofServersWithTheSameDirectoryTheOneWithPermissionsImportsIt() throws IOException {
    toImport(Map.of(SERVER, -1, OTHER, -1));
    NoteImport fresh = create(SERVER, mock(OwnNotebookRepo.class), notes, 0);
    NoteImport full = create(OTHER, mock(OwnNotebookRepo.class), notes, 1);
    succeeds(fresh);
    succeeds(full);
    succeeds(fresh);
    assertEquals(List.of(), steps);
    succeeds(full);
    assertEquals(2, paths().size());
  }

  @Test
  public void aServerContinuesAfterARestartAndTheOthersWait() throws IOException {
    toImport(Map.of(SERVER, 2, OTHER, 1));
    damaged.add("n2");
    assertFalse(succeeds(imports));
    NoteImport restarted = create(SERVER, storage, notes, 0);
    NoteImport other = create(OTHER, mock(OwnNotebookRepo.class), notes("n3", "/three"), 0);
    succeeds(other);
    assertEquals(List.of("/one"), paths());

    damaged.clear();
    assertTrue(succeeds(restarted));
    succeeds(other);
    NoteImport.requireComplete(metadata);
    assertEquals(List.of("/one", "/two", "/three"), paths());
  }

  /** Each of thousands of notes would fail, with an entry in the log. */
  @Test
  public void aServerWithoutASessionStopsItsImport() {
    addManyNotes();
    meanwhile = () -> lost = true;
    assertFalse(succeeds(imports));
    assertTrue("notes: " + paths().size(), paths().size() < 1_100);
    meanwhile = () -> {};
    lost = false;
    assertTrue(succeeds(imports));
    assertEquals(1_102, paths().size());
  }

  /** With many notes, each new attempt needs minutes before it copies the first one. */
  @Category(Slow.class)
  @Test
  public void theImportContinuesWhenSomeNotesCouldNotBeClaimed() throws IOException {
    addManyNotes();
    when(claimer.whileUnused(anyCollection(), any()))
        .thenThrow(new IOException("no majority"))
        .thenAnswer(call -> closed(call.getArgument(0), call.getArgument(1)));
    assertFalse(succeeds(imports));
    assertTrue("notes: " + paths().size(), paths().size() > 40);
    assertTrue(succeeds(imports));
    assertEquals(1_102, paths().size());
  }

  /** zeppelin.cluster.message.max.bytes can be as low as 64 KiB. */
  @Category(Slow.class)
  @Test
  public void theImportEndsIfARequestCannotClaimAThousandNotes() throws IOException {
    addManyNotes();
    doThrow(new IOException("too large"))
        .when(claimer)
        .whileUnused(argThat(ids -> ids.size() > 256), any());
    succeeds(imports);
    assertTrue(succeeds(imports));
    assertEquals(1_102, paths().size());
  }

  /** The memory must suffice for all notes that are copied at the same time. */
  @Test
  public void largeNotesAreCopiedOneAfterTheOther() {
    notes.put("large1", new NoteInfo("large1", "/large1"));
    notes.put("large2", new NoteInfo("large2", "/large2"));
    meanwhile = () -> steps.add("claim");
    succeeds(imports);
    assertEquals(
        List.of(
            "permissions [large1, large2, n1, n2]",
            "claim",
            "large1",
            "claim",
            "large2",
            "claim",
            "n1",
            "n2"),
        steps);
  }

  /** This takes minutes, and nobody can open a note while it is claimed. */
  @Test
  public void theHistoryIsReadBeforeANoteIsClaimed() throws IOException {
    meanwhile = () -> steps.add("claim");
    doAnswer(call -> steps.add("history")).when(history).open();
    succeeds(imports);
    assertEquals(List.of("permissions [n1, n2]", "history", "claim", "n1", "n2"), steps);
  }

  @Test
  public void noNoteIsClaimedWhileTheHistoryCannotBeRead() throws IOException {
    meanwhile = () -> steps.add("claim");
    doThrow(new IOException("damaged")).when(history).open();
    assertFalse(succeeds(imports));
    assertEquals(List.of("permissions [n1, n2]"), steps);
  }

  @Test
  public void theNoteAndItsOtherRevisionsAreImportedIfSomeCannotBeRead() throws IOException {
    List<GitHistory.Version> versions = versions(50);
    when(history.damage()).thenReturn(List.of("a commit"));
    when(history.versions("n1")).thenReturn(versions);
    when(history.text(versions.get(7))).thenThrow(new IOException("damaged"));
    when(history.leaveOut(eq("one_n1.zpln"), eq(versions.get(7)), any())).thenReturn("a text");
    assertTrue(succeeds(imports));
    NoteImport.requireComplete(metadata);
    assertEquals(List.of("/one", "/two"), paths());
    assertEquals(49, revisions.get("n1").size());
    assertEquals(List.of("a commit", "a text"), report().lines());
  }

  @Test
  public void eachRevisionIsCopiedOnceAfterAnInterruption() throws IOException {
    List<GitHistory.Version> versions = versions(120);
    List<String> expected =
        versions.stream().map(GitHistory.Version::id).collect(Collectors.toList());
    notes.remove("n2");

    when(history.versions("n1")).thenReturn(versions);
    when(history.revision(any()))
        .thenAnswer(
            call -> new StoredRevision().setId(((GitHistory.Version) call.getArgument(0)).id()));

    meanwhile = () -> steps.add("claim");

    succeeds(imports);
    List<String> expectedSteps = new ArrayList<>(List.of("permissions [n1]", "claim"));
    assertEquals(expectedSteps, steps);
    assertThrows(IOException.class, () -> NoteImport.requireComplete(metadata));
    succeeds(imports);
    expectedSteps.addAll(List.of("permissions [n1]", "claim", "n1"));
    assertEquals(expectedSteps, steps);
    assertEquals(expected, Lists.transform(revisions.get("n1"), StoredRevision::getId));
    NoteImport.requireComplete(metadata);
  }

  /** Fails once, after 70 revisions. */
  private void stage(List<StoredRevision> staged, StoredRevision revision) throws IOException {
    if (staged.size() == 70 && !interrupted) {
      interrupted = true;
      throw new IOException("no majority");
    }
    staged.add(revision);
  }

  /** This server was removed from the cluster meanwhile, and the others have no more notes. */
  @Test
  public void aNoteThatWasRemovedAfterTheImportDoesNotReturn() {
    meanwhile = () -> toImport(Map.of());
    succeeds(imports);
    assertEquals(List.of("permissions [n1, n2]"), steps);
  }

  private void addManyNotes() {
    for (int i = 0; i < 1_100; i++) {
      notes.put("m" + i, new NoteInfo("m" + i, "/m" + i));
    }
  }

  @Test
  public void notesThatCauseErrorsAreNamedAndStopNoOther() throws IOException {
    notes.putAll(notes("deep", "/deep", "huge", "/huge"));
    String said = assertThrows(IOException.class, imports::attempt).getMessage();
    assertTrue(said, said.contains("2 notes, first deep_deep.zpln"));
    assertEquals(List.of("/one", "/two"), paths());
    for (int i = 1; i < NoteCopier.MAX_READS; i++) {
      succeeds(imports);
    }
    NoteImport.requireComplete(metadata);
    assertEquals(Set.of("deep", "huge"), report().leftBehind());
  }
}

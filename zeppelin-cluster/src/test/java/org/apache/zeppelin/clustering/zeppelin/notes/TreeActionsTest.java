// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.notes;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyLong;
import static org.mockito.ArgumentMatchers.argThat;
import static org.mockito.ArgumentMatchers.same;
import static org.mockito.Mockito.atMost;
import static org.mockito.Mockito.clearInvocations;
import static org.mockito.Mockito.doAnswer;
import static org.mockito.Mockito.doCallRealMethod;
import static org.mockito.Mockito.doReturn;
import static org.mockito.Mockito.doThrow;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.mockingDetails;
import static org.mockito.Mockito.spy;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ExecutorService;
import java.util.stream.IntStream;
import org.apache.zeppelin.clustering.config.TestConfig;
import org.apache.zeppelin.clustering.health.Operations;
import org.apache.zeppelin.clustering.metadata.Commands;
import org.apache.zeppelin.clustering.metadata.Format;
import org.apache.zeppelin.clustering.metadata.InMemoryMetadata;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.Table;
import org.apache.zeppelin.clustering.metadata.retry.RetryingWriter;
import org.apache.zeppelin.clustering.metadata.state.Keys;
import org.apache.zeppelin.clustering.metadata.wire.TreeCommand;
import org.apache.zeppelin.clustering.metadata.wire.TreeStep;
import org.apache.zeppelin.clustering.notes.LocalNotes;
import org.apache.zeppelin.clustering.notes.NoteOwners;
import org.apache.zeppelin.clustering.notes.forwarding.OpenNotes;
import org.apache.zeppelin.clustering.notes.forwarding.RemoteBrowser;
import org.apache.zeppelin.clustering.notes.saves.NoteSaver;
import org.apache.zeppelin.clustering.notes.tree.ClusterTree;
import org.apache.zeppelin.clustering.notes.tree.SharedFiles;
import org.apache.zeppelin.clustering.notes.tree.StorageListing;
import org.apache.zeppelin.clustering.notes.tree.TreeFollower;
import org.apache.zeppelin.clustering.reconcile.ManualReconciler;
import org.apache.zeppelin.clustering.servers.Peers;
import org.apache.zeppelin.clustering.servers.ScheduleClock;
import org.apache.zeppelin.clustering.servers.Servers;
import org.apache.zeppelin.clustering.zeppelin.release.Releases;
import org.apache.zeppelin.notebook.Note;
import org.apache.zeppelin.notebook.NoteInfo;
import org.apache.zeppelin.notebook.NoteManager;
import org.apache.zeppelin.notebook.exception.NotePathAlreadyExistsException;
import org.apache.zeppelin.notebook.repo.NotebookRepo;
import org.apache.zeppelin.notebook.repo.VFSNotebookRepo;
import org.apache.zeppelin.user.AuthenticationInfo;
import org.junit.After;
import org.junit.Before;
import org.junit.Rule;
import org.junit.Test;
import org.junit.function.ThrowingRunnable;
import org.junit.rules.TemporaryFolder;

/** Users' changes on one server, with the real state machine and files in a shared storage. */
public class TreeActionsTest {

  private static final AuthenticationInfo USER = AuthenticationInfo.ANONYMOUS;
  private static final String DEEP = "/a".repeat(49);
  private static final int MAX_NOTES = 4;

  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  private final InMemoryMetadata metadata = spy(new InMemoryMetadata(Format.TREE));
  private final TreeActions.Member member = mock(TreeActions.Member.class);
  private final Deque<Runnable> duringSave = new ArrayDeque<>();
  private NoteDirectory directory;
  private ZeppelinTree local;
  private TreeFollower follower;
  private OpenNotes openNotes;
  private RepoFiles store;
  private SharedFiles files;
  private TreeActions actions;

  /** The text of a file is the name of its note. */
  private final VFSNotebookRepo storage =
      new VFSNotebookRepo() {
        @Override
        public synchronized void save(Note note, AuthenticationInfo user) throws IOException {
          Optional.ofNullable(duringSave.poll()).ifPresent(Runnable::run);
          directory.write(note.getId(), note.getPath(), note.getName());
        }
      };

  @Before
  public void up() throws IOException {
    directory = new NoteDirectory(folder.getRoot().toPath(), metadata, storage);
    Servers servers = mock(Servers.class);
    when(servers.reconciler()).thenReturn(new ManualReconciler().reconciler);
    when(servers.scheduleClock()).thenReturn(mock(ScheduleClock.class));
    when(servers.id()).thenReturn(InMemoryMetadata.SERVER);
    when(servers.session()).thenReturn(Optional.of(InMemoryMetadata.SESSION));
    when(servers.requireSession()).thenReturn(InMemoryMetadata.SESSION);
    when(servers.requireSession(anyLong())).thenReturn(InMemoryMetadata.SESSION);
    NotebookRepo hooked = mock(NotebookRepo.class);
    doAnswer(call -> ZeppelinTree.skipsStorage()).when(hooked).save(any(), any());
    local = new ZeppelinTree(new NoteManager(hooked), Releases.present(), (moved, gone) -> {});
    follower = new TreeFollower(metadata, local, true);
    RetryingWriter retrying = (key, commands) -> metadata.commit(commands);
    openNotes =
        new OpenNotes(
            metadata,
            servers,
            mock(Peers.class),
            mock(LocalNotes.class),
            directory.fence,
            mock(RemoteBrowser.Factory.class),
            call -> null,
            retrying,
            TestConfig.OPEN_NOTES,
            "test",
            System::nanoTime);
    StorageListing listing =
        new StorageListing(
            metadata, servers, follower, directory.fence, directory.files, (listed, paths) -> {});
    listing.reload();
    // Without the hooks, the storage names a file by the path in memory, like a remote one.
    store = spy(directory.files);
    doReturn(false).when(store).areFenced();
    files = new SharedFiles(metadata, follower, openNotes, store, Runnable::run);
    ClusterTree tree =
        new ClusterTree(
            metadata, servers, mock(Peers.class), follower, openNotes, retrying, MAX_NOTES);
    actions =
        new TreeActions(
            local,
            tree,
            Optional.of(files),
            storage,
            new NoteSaver(
                mock(NoteOwners.class),
                mock(LocalNotes.class),
                mock(ExecutorService.class),
                new Operations(() -> 0)),
            member);
  }

  @After
  public void down() {
    openNotes.requests().handled();
    openNotes.close();
  }

  /** Adds a note that this server owns. */
  private Note draft(String noteId, String path) throws IOException {
    Note note = new Note(new NoteInfo(noteId, path));
    actions.add(note, USER);
    when(member.owned(noteId)).thenReturn(Optional.of(note));
    doAnswer(call -> actions.save(note, USER)).when(member).save(same(note), any());
    return note;
  }

  private Note create(String noteId, String path) throws IOException {
    Note note = draft(noteId, path);
    actions.save(note, USER);
    return note;
  }

  /** Adds a note that no server has open. */
  private void stored(String noteId, String path) throws IOException {
    directory.write(noteId, path, "text");
    metadata.addNote(noteId, path);
    follower.follow();
  }

  private Set<String> ids(Table<?> table) {
    return metadata.local().versions(table).keySet();
  }

  private void assertTree(Map<String, String> paths) throws IOException {
    assertEquals(paths, metadata.paths());
    assertEquals(paths, local.paths());
    Set<String> names = new TreeSet<>();
    paths.forEach((noteId, path) -> names.add(path + "_" + noteId));
    assertEquals(names, directory.texts().keySet());
    assertEquals(Set.of(), ids(Schema.FILES));
  }

  private static void assertRefused(String reason, ThrowingRunnable action) {
    String message = assertThrows(IOException.class, action).getMessage();
    assertTrue(message, message.contains(reason));
  }

  @Test
  public void aNewNoteIsADraftUntilItsFirstSave() throws IOException {
    Note note = draft("1", "a//x");
    assertEquals(Set.of("1"), ids(Schema.DRAFTS));
    assertTrue(openNotes.owners().owns("1"));
    actions.save(note, USER);
    assertEquals(Set.of(), ids(Schema.DRAFTS));
    assertTree(Map.of("1", "/a/x"));
  }

  @Test
  public void aPathThatIsTakenIsRefusedAsInZeppelin() throws IOException {
    stored("1", "/a/x");
    create("2", "/y");
    for (ThrowingRunnable action :
        List.<ThrowingRunnable>of(
            () -> draft("3", "/a//x"), () -> actions.moveNote("2", "a/x", USER))) {
      assertEquals(
          "Note '/a/x' existed",
          assertThrows(NotePathAlreadyExistsException.class, action).getMessage());
    }
    assertEquals(Set.of("2"), ids(Schema.NOTE_CLAIMS));
    assertTree(Map.of("1", "/a/x", "2", "/y"));
  }

  @Test
  public void invalidPathsAndMissingNotesAreRefused() throws IOException {
    create("1", "/a/x");
    assertRefused("a note needs a name", () -> draft("2", "//"));
    assertRefused("a note needs a name", () -> actions.moveNote("1", "/", USER));
    assertRefused("must not begin with a dot", () -> actions.moveNote("1", "/../x", USER));
    assertRefused("must not begin with a dot", () -> actions.moveFolder("/a", "/.git", USER));
    assertRefused("There is no note 2", () -> actions.moveNote("2", "/y", USER));
    assertRefused("There is no note 2", () -> actions.removeNote("2"));
    assertRefused("There is no folder /b", () -> actions.moveFolder("b", "/c", USER));
    assertRefused("There is no folder /b", () -> actions.removeFolder("b/", USER));
    actions.restoreAll(USER);
    assertEquals(List.of(), actions.removeFolder("/~Trash", USER));
    assertTree(Map.of("1", "/a/x"));
  }

  /** The commit can succeed although its answer is lost and the user gets an error. */
  @Test
  public void thePathOfAFailedAdditionIsReleased() throws IOException {
    metadata.loseNextAnswer();
    assertRefused("cannot be added now", () -> draft("1", "/x"));
    assertEquals(Set.of(), ids(Schema.NOTE_CLAIMS));
    create("2", "/x");
    files.check();
    files.check();
    assertTree(Map.of("2", "/x"));
  }

  @Test
  public void aNoteBeyondTheLimitIsRefused() throws IOException {
    for (int number = 0; number < MAX_NOTES; number++) {
      create("n" + number, "/" + number);
    }
    assertRefused("zeppelin.cluster.notes.max", () -> draft("more", "/more"));
    actions.moveNote("n0", "/~Trash/0", USER);
    actions.removeNote("n0");
    create("more", "/more");
    assertEquals(MAX_NOTES, directory.texts().size());
  }

  @Test
  public void aRenamedNoteHasOneFileWithItsNewName() throws IOException {
    Note note = create("1", "/a/x");
    actions.moveNote("1", "/b/y", USER);
    assertEquals(Map.of("/b/y_1", "y"), directory.texts());
    verify(member).save(note, USER);

    actions.rename(note, "z");
    note.setName("z");
    actions.save(note, USER);
    assertEquals(Map.of("/b/z_1", "z"), directory.texts());
    assertTree(Map.of("1", "/b/z"));
  }

  @Test
  public void aSaveDuringAMoveByAnotherServerLeavesOneFileWithTheEdit() throws IOException {
    Note note = create("1", "/a/x");
    directory.write("1", "/a/x", "before the edit");
    duringSave.add(
        () -> {
          metadata.apply(new TreeCommand(TreeStep.MOVE_FOLDER, "/a").setPath("/b"));
          follower.follow();
        });
    actions.save(note, USER);
    assertEquals(Map.of("/b/x_1", "x"), directory.texts());
    assertTree(Map.of("1", "/b/x"));
  }

  @Test
  public void aRemovedNoteLosesItsFileAndItsPermissionsAndIsNotSavedAgain() throws IOException {
    Note note = create("1", "/x");
    metadata.setOwners("1", "ann");
    actions.removeNote("1");
    assertRefused("it was removed", () -> actions.save(note, USER));
    assertTree(Map.of());
    files.check();
    assertEquals(Set.of(), ids(Schema.PERMISSIONS));
  }

  @Test
  public void aRemovedNoteKeepsItsPermissionsIfAnyFolderHasASecondFileWithItsId()
      throws IOException {
    create("1", "/a/x");
    directory.write("1", "/a/former name", "private");
    metadata.setOwners("1", "ann");
    actions.moveNote("1", "/~Trash/a/x", USER);
    actions.removeFolder("/~Trash", USER);
    files.check();
    assertEquals(Set.of("/a/former name_1"), directory.texts().keySet());
    assertEquals(Set.of("1"), ids(Schema.PERMISSIONS));
  }

  /** A reload copies it into the first storage. */
  @Test
  public void aRemovedNoteKeepsItsPermissionsIfTheSecondStorageHasAFileWithItsId()
      throws IOException {
    NotebookRepo second = mock(NotebookRepo.class);
    when(second.list(any())).thenReturn(Map.of("1", new NoteInfo("1", "/former name")));
    stored("1", "/a/x");
    stored("2", "/a/y");
    actions.removeFolder("/a", USER);
    store.opened(List.of(storage, second));
    files.check();
    assertEquals(Set.of("1"), ids(Schema.PERMISSIONS));
  }

  /** A server with too many unanswered requests refuses those of its users. */
  @Test
  public void thePermissionsOfManyRemovedNotesAreDeletedInParts() throws IOException {
    metadata.apply(Commands.raise(Format.UNDERSTOOD_SHARED, "test"));
    for (int i = 0; i < 300; i++) {
      stored("n" + i, "/a/" + i);
    }
    actions.removeFolder("/a", USER);
    clearInvocations(metadata);
    files.check();
    assertEquals(Set.of(), ids(Schema.PERMISSIONS));
    long sentBeforeAnAnswer =
        mockingDetails(metadata).getInvocations().stream()
            .map(call -> call.getMethod().getName())
            .takeWhile(name -> !name.equals("applied"))
            .filter("commit"::equals)
            .count();
    assertTrue("requests: " + sentBeforeAnAnswer, sentBeforeAnAnswer < 300);
    assertEquals(List.of(), metadata.local().rows(Schema.REMOVALS));
  }

  @Test
  public void aFileThatCannotBeMovedIsReadWhereItIsAndRetriedLessAndLess() throws IOException {
    create("1", "/a/x");
    doReturn(true).when(store).areFenced();
    doThrow(new IOException("read-only")).when(store).move(any(), any());
    metadata.apply(new TreeCommand(TreeStep.MOVE_FOLDER, "/a").setPath("/b"));
    assertEquals(Optional.of("/a/x"), files.find("1"));
    IntStream.range(0, 1_000).forEach(each -> files.check());
    verify(store, atMost(20)).move(any(), any());

    doCallRealMethod().when(store).move(any(), any());
    IntStream.range(0, 250).forEach(each -> files.check());
    assertTree(Map.of("1", "/b/x"));
  }

  @Test
  public void aMoveThatAnUnfencedStorageRefusesIsUndone() throws IOException {
    Note open = create("1", "/a/x");
    stored("2", "/a/y");
    stored("3", "/a/z");
    doThrow(new IOException("denied"))
        .when(store)
        .move(any(), argThat(move -> !move.noteId().equals("3")));
    assertRefused("refused to move 2 notes", () -> actions.moveFolder("/a", "/b", USER));
    assertRefused("refused to move 1 note", () -> actions.moveNote("1", "/c", USER));
    assertRefused("refused to move 1 note", () -> actions.rename(open, "other"));
    actions.save(open, USER);
    assertTree(Map.of("1", "/a/x", "2", "/a/y", "3", "/b/z"));
  }

  @Test
  public void aRefusedMoveIsRepeatedIfAnotherNoteHasTheFormerPath() throws IOException {
    stored("1", "/a/x");
    doThrow(new IOException("denied")).when(store).move(any(), any());
    metadata.apply(new TreeCommand(TreeStep.MOVE_FOLDER, "/a").setPath("/b"));
    stored("2", "/a/x");
    IntStream.range(0, 3).forEach(each -> files.check());
    doCallRealMethod().when(store).move(any(), any());
    IntStream.range(0, 10).forEach(each -> files.check());
    assertTree(Map.of("1", "/b/x", "2", "/a/x"));
  }

  /** Zeppelin marks a note as removed before it calls its list of notes. */
  @Test
  public void aNoteCanBeSavedAfterItsRemovalHasFailed() throws IOException {
    Note note = create("1", "/a/x");
    metadata.beforeNextCommit(
        commands -> {
          throw new MetadataException("no majority");
        });
    note.setRemoved(true);
    assertRefused("no majority", () -> actions.removeNote("1"));
    actions.save(note, USER);

    doThrow(new IOException("not yet")).when(member).requireRemovable();
    note.setRemoved(true);
    assertRefused("not yet", () -> actions.removeNote("1"));
    assertRefused("not yet", () -> actions.removeFolder("/a", USER));
    actions.save(note, USER);
    assertTree(Map.of("1", "/a/x"));
  }

  @Test
  public void aChangeWithoutAnAnswerIsReportedAsUncertainAndItsFilesFollow() throws IOException {
    stored("1", "/a/x");
    metadata.loseNextAnswer();
    assertRefused("may have been changed", () -> actions.moveFolder("/a", "/b", USER));
    assertEquals("where the file is read", Optional.of("/a/x"), files.find("1"));
    files.check();
    files.check();
    assertTree(Map.of("1", "/b/x"));
    assertEquals(Set.of(), ids(Schema.NOTE_CLAIMS));
  }

  @Test
  public void theFileOfANoteThatAnotherServerOwnsIsLeftToIt() throws IOException {
    doReturn(true).when(store).areFenced();
    stored("1", "/a/x");
    stored("2", "/a/y");
    metadata.apply(Commands.put(Keys.note("1"), "other"));
    actions.moveFolder("/a", "/b", USER);
    assertEquals(Set.of("/a/x_1", "/b/y_2"), directory.texts().keySet());
    actions.removeFolder("/b", USER);
    assertEquals(Set.of("/a/x_1"), directory.texts().keySet());
    assertEquals(Optional.empty(), files.find("1"));
    files.check();
    assertEquals(Set.of("1"), ids(Schema.PERMISSIONS));
  }

  @Test
  public void foldersAreMergedAsAWholeOrNotAtAll() throws IOException {
    stored("1", "/a/x");
    create("2", "/a/y");
    stored("3", "/b/y");
    assertRefused(
        "Folder /a was not moved: there is already a note /b/y",
        () -> actions.moveFolder("/a", "/b", USER));
    assertTree(Map.of("1", "/a/x", "2", "/a/y", "3", "/b/y"));
    actions.moveNote("2", "/a/z", USER);
    actions.moveFolder("a/", "//b", USER);
    assertTree(Map.of("1", "/b/x", "2", "/b/z", "3", "/b/y"));
  }

  @Test
  public void aFolderWithANoteOfAnotherUserIsNotChanged() throws IOException {
    stored("1", "/a/x");
    stored("2", "/a/y");
    when(member.actor(USER)).thenReturn(Optional.of(Set.of("ann")));
    metadata.beforeNextCommit(commands -> metadata.setOwners("2", "bob"));
    assertRefused("1 note in the folder belongs", () -> actions.removeFolder("/a", USER));
    assertRefused("1 note in the folder belongs", () -> actions.moveFolder("/a", "/b", USER));
    assertTree(Map.of("1", "/a/x", "2", "/a/y"));

    metadata.setOwners("2", "ann");
    assertEquals(2, actions.removeFolder("/a", USER).size());
    assertTree(Map.of());
  }

  @Test
  public void notesOfOthersInTheTrashOrAtTheNewPathHinderNobody() throws IOException {
    stored("1", "/~Trash/scratch/a");
    stored("2", "/scratch/b");
    stored("3", "/team/c");
    metadata.setOwners("1", "ann");
    metadata.setOwners("2", "bob");
    metadata.setOwners("3", "ann");
    when(member.actor(USER)).thenReturn(Optional.of(Set.of("bob")));
    // A server of the previous release must get the same result from the log.
    assertRefused("1 note in", () -> actions.moveFolder("/scratch", "/~Trash/scratch", USER));
    metadata.apply(Commands.raise(Format.RECORDS, "test"));

    actions.moveFolder("/scratch", "/~Trash/scratch", USER);
    assertTree(Map.of("1", "/~Trash/scratch/a", "2", "/~Trash/scratch/b", "3", "/team/c"));
    actions.moveFolder("/~Trash/scratch", "/scratch", USER);
    actions.moveFolder("/scratch", "/~Trash/team", USER);
    actions.restoreAll(USER);
    assertTree(Map.of("1", "/~Trash/scratch/a", "2", "/team/b", "3", "/team/c"));

    assertRefused("1 note in", () -> actions.removeFolder("/team", USER));
    assertRefused("1 note in", () -> actions.removeFolder("/~Trash", USER));
    stored("4", "/~Trash/scratch/d");
    metadata.setOwners("4", "bob");
    assertEquals(1, actions.removeFolder("/~Trash", USER).size());
    assertTree(Map.of("1", "/~Trash/scratch/a", "2", "/team/b", "3", "/team/c"));
  }

  @Test
  public void aFolderIsNotMovedIfANoteWouldGetAPathThatIsTooLong() throws IOException {
    stored("1", "/a/short");
    stored("2", DEEP + "/deep");
    assertRefused("'deep'", () -> actions.moveFolder("/a", "/b/c", USER));
    assertTree(Map.of("1", "/a/short", "2", DEEP + "/deep"));
    actions.moveFolder("/a", "/b", USER);
    assertEquals(Optional.of("/b/short"), local.path("1"));
  }

  @Test
  public void aFolderWithTheLongestPathsCanGoToTheTrashTwiceAndBack() throws IOException {
    stored("1", DEEP + "/deep");
    actions.moveFolder("/a", "/~Trash/a", USER);
    stored("2", DEEP + "/deep");
    actions.moveFolder("/a", "/~Trash/a", USER);
    String second = local.path("2").orElseThrow();
    assertTrue(second, second.startsWith("/~Trash/a 2"));
    actions.moveFolder("/~Trash/a", "/a", USER);
    assertTree(Map.of("1", DEEP + "/deep", "2", second));
    actions.restoreAll(USER);
    assertTree(Map.of("1", DEEP + "/deep", "2", second.substring("/~Trash".length())));
  }
}

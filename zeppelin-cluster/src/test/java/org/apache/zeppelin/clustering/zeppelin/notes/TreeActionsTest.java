// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.notes;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyLong;
import static org.mockito.ArgumentMatchers.same;
import static org.mockito.Mockito.doAnswer;
import static org.mockito.Mockito.doThrow;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import org.apache.zeppelin.clustering.access.Permission;
import org.apache.zeppelin.clustering.config.TestConfig;
import org.apache.zeppelin.clustering.health.Operations;
import org.apache.zeppelin.clustering.metadata.Commands;
import org.apache.zeppelin.clustering.metadata.EntryCommands;
import org.apache.zeppelin.clustering.metadata.Format;
import org.apache.zeppelin.clustering.metadata.InMemoryMetadata;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.Table;
import org.apache.zeppelin.clustering.metadata.retry.RetryingWriter;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.NoteEntry;
import org.apache.zeppelin.clustering.metadata.wire.TreeCommand;
import org.apache.zeppelin.clustering.metadata.wire.TreeStep;
import org.apache.zeppelin.clustering.notes.LocalNotes;
import org.apache.zeppelin.clustering.notes.NoteOwners;
import org.apache.zeppelin.clustering.notes.forwarding.OpenNotes;
import org.apache.zeppelin.clustering.notes.forwarding.RemoteBrowser;
import org.apache.zeppelin.clustering.notes.saves.NoteSaver;
import org.apache.zeppelin.clustering.notes.tree.ClusterTree;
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
import org.junit.Test;
import org.junit.function.ThrowingRunnable;

/** Users' changes on one server, with the real state machine and a storage in memory. */
public class TreeActionsTest {

  private static final AuthenticationInfo USER = AuthenticationInfo.ANONYMOUS;
  private static final String DEEP = "/a".repeat(49);
  private static final int MAX_NOTES = 4;

  private final InMemoryMetadata metadata = new InMemoryMetadata(Format.UNDERSTOOD);
  private final TreeActions.Member member = mock(TreeActions.Member.class);
  private ZeppelinTree local;
  private TreeFollower follower;
  private OpenNotes openNotes;
  private TreeActions actions;

  /** While this is set, writes with retries wait in {@link #queued}. */
  private boolean cutOff;

  private final List<List<Command>> queued = new ArrayList<>();

  /** The saved name of each note, by id. */
  private final Map<String, String> saved = new HashMap<>();

  private final VFSNotebookRepo storage =
      new VFSNotebookRepo() {
        @Override
        public synchronized void save(Note note, AuthenticationInfo user) throws IOException {
          saved.put(note.getId(), note.getName());
          metadata.apply(EntryCommands.stored(note.getId()));
        }
      };

  @Before
  public void up() throws IOException {
    when(member.firstPermission(any())).thenReturn(Permission.PUBLIC);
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
    follower = new TreeFollower(metadata, local);
    RetryingWriter retrying =
        (key, commands) -> {
          if (!cutOff) {
            return metadata.commit(commands);
          }
          queued.add(commands);
          return new CompletableFuture<>();
        };
    openNotes =
        new OpenNotes(
            metadata,
            servers,
            mock(Peers.class),
            mock(LocalNotes.class),
            mock(RemoteBrowser.Factory.class),
            call -> null,
            retrying,
            TestConfig.OPEN_NOTES,
            "test",
            System::nanoTime);
    ClusterTree tree =
        new ClusterTree(metadata, servers, mock(Peers.class), follower, openNotes, MAX_NOTES);
    actions =
        new TreeActions(
            local,
            tree,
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

    metadata.addNote(noteId, path);
    follower.follow();
  }

  private Set<String> ids(Table<?> table) {
    return metadata.local().versions(table).keySet();
  }

  private void assertTree(Map<String, String> paths) throws IOException {
    assertEquals(paths, metadata.paths());
    assertEquals(paths, local.paths());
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
    assertRefused("is no name", () -> actions.moveNote("1", "/../x", USER));
    assertRefused("is no name", () -> actions.moveFolder("/a", "/..", USER));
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
    assertTree(Map.of("2", "/x"));
  }

  @Test
  public void theLateReleaseOfAFailedAdditionSparesItsRepetitionOnAnotherServer() {
    cutOff = true;
    metadata.loseNextAnswer();
    assertRefused("cannot be added now", () -> draft("1", "/x"));
    metadata.apply(Commands.expire(InMemoryMetadata.SESSION), Commands.open("of b", "b"));
    metadata.apply(
        Schema.NOTE_CLAIMS.put("1", new NoteEntry("b", "of b"), "of b"),
        Command.tree(new TreeCommand(TreeStep.DRAFT, "1").setPath("/x").setSession("of b")));

    assertQueuedReleaseSpares("1");
  }

  /** A release whose answer was lost is sent again. */
  @Test
  public void theLateReleaseOfAFailedAdditionSparesItsRepetitionInTheSameSession()
      throws IOException {
    cutOff = true;
    doThrow(new IOException("failed")).doNothing().when(member).addDraft(any());
    assertRefused("failed", () -> draft("1", "/x"));
    queued.forEach(commands -> metadata.commit(commands).join());
    draft("1", "/x");

    assertQueuedReleaseSpares("1");
  }

  private void assertQueuedReleaseSpares(String noteId) {
    assertFalse(queued.isEmpty());
    queued.forEach(commands -> metadata.commit(commands).join());
    assertEquals(Set.of(noteId), ids(Schema.NOTE_CLAIMS));
    assertEquals(Set.of(noteId), ids(Schema.DRAFTS));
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
    assertEquals(MAX_NOTES, metadata.paths().size());
  }

  @Test
  public void aRenamedNoteIsSavedWithItsNewName() throws IOException {
    Note note = create("1", "/a/x");
    actions.moveNote("1", "/b/y", USER);
    assertEquals(Map.of("1", "y"), saved);
    verify(member).save(note, USER);

    actions.rename(note, "z");
    note.setName("z");
    actions.save(note, USER);
    assertEquals(Map.of("1", "z"), saved);
    assertTree(Map.of("1", "/b/z"));
  }

  @Test
  public void aRemovedNoteLosesItsPermissionsAndIsNotSavedAgain() throws IOException {
    Note note = create("1", "/x");
    metadata.setOwners("1", "ann");
    actions.removeNote("1");
    assertRefused("it was removed", () -> actions.save(note, USER));
    assertTree(Map.of());
    assertEquals(Set.of(), ids(Schema.PERMISSIONS));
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
  public void aChangeWithoutAnAnswerIsReportedAsUncertain() throws IOException {
    stored("1", "/a/x");
    metadata.loseNextAnswer();
    assertRefused("may have been changed", () -> actions.moveFolder("/a", "/b", USER));
    follower.follow();
    assertTree(Map.of("1", "/b/x"));
    assertEquals(Set.of(), ids(Schema.NOTE_CLAIMS));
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
  public void aFolderWithADraftCanBeChangedAfterItsFirstSave() throws IOException {
    Note note = draft("1", "/team/x");
    stored("2", "/team/y");
    when(member.actor(USER)).thenReturn(Optional.of(Set.of("ann")));
    metadata.setOwners("2", "bob");
    assertRefused("Insufficient privileges", () -> actions.moveFolder("/team", "/b", USER));

    metadata.setOwners("2", "ann");
    assertRefused("a note is being added", () -> actions.moveFolder("/team", "/b", USER));
    assertRefused("a note is being added", () -> actions.removeFolder("/team", USER));
    actions.save(note, USER);
    metadata.setOwners("1", "ann");
    actions.moveFolder("/team", "/b", USER);
    assertTree(Map.of("1", "/b/x", "2", "/b/y"));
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

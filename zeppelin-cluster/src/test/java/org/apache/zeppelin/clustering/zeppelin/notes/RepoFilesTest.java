// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.notes;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.doReturn;
import static org.mockito.Mockito.doThrow;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.never;
import static org.mockito.Mockito.times;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.vfs2.VFS;
import org.apache.zeppelin.clustering.interpreters.TestNodes;
import org.apache.zeppelin.clustering.metadata.Format;
import org.apache.zeppelin.clustering.metadata.InMemoryMetadata;
import org.apache.zeppelin.clustering.notes.StorageFence;
import org.apache.zeppelin.clustering.notes.tree.FileStore;
import org.apache.zeppelin.notebook.Note;
import org.apache.zeppelin.notebook.NoteInfo;
import org.apache.zeppelin.notebook.repo.GitNotebookRepo;
import org.apache.zeppelin.notebook.repo.NotebookRepo;
import org.apache.zeppelin.user.AuthenticationInfo;
import org.eclipse.jgit.api.Git;
import org.junit.After;
import org.junit.Before;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/** Moves files in a real Git repository, and in a storage that is no directory. */
public class RepoFilesTest {

  private static final String SESSION = InMemoryMetadata.SESSION;
  private static final AuthenticationInfo USER = AuthenticationInfo.ANONYMOUS;

  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  private final InMemoryMetadata metadata = new InMemoryMetadata(Format.TREE);
  private final GitNotebookRepo storage = new GitNotebookRepo();
  private final NotebookRepo remote = mock(NotebookRepo.class);
  private NoteDirectory directory;
  private RepoFiles files;
  private Git git;

  @Before
  public void up() throws IOException {
    directory = new NoteDirectory(folder.getRoot().toPath(), metadata, storage);
    files = directory.files;
    git = Git.open(folder.getRoot());
  }

  @After
  public void down() {
    git.close();
    storage.close();
  }

  private static FileStore.Move move(String noteId, String to, String... places) {
    return new FileStore.Move(noteId, List.of(places), Optional.ofNullable(to));
  }

  private void follow(FileStore.Move... moves) throws IOException {
    for (FileStore.Move each : moves) {
      files.move(SESSION, each);
    }
    files.record(List.of(moves));
  }

  private String checkpoint(String noteId, String path, String text) throws IOException {
    directory.write(noteId, path, text);
    return GitRevision.commit(git, storage.buildNoteFileName(noteId, path), text)
        .orElseThrow()
        .getName();
  }

  private List<String> history(String noteId, String path) throws IOException {
    return storage.revisionHistory(noteId, path, USER).stream()
        .map(revision -> revision.message)
        .collect(Collectors.toList());
  }

  private String committed(String file, String revision) throws IOException {
    return new String(GitRevision.read(git, file, revision), StandardCharsets.UTF_8);
  }

  @Test
  public void aMoveIsCommittedOnceAndWithoutOtherNotes() throws IOException {
    String first = checkpoint("1", "/a/b/x", "first");
    checkpoint("2", "/other", "other");
    directory.write("2", "/other", "edited");
    for (int attempt = 0; attempt < 2; attempt++) {
      follow(move("1", "/c d/y", "/a/b/x"));
      assertEquals(Map.of("/c d/y_1", "first", "/other_2", "edited"), directory.texts());
      assertEquals(List.of("Move note 1 to /c d/y"), history("1", "/c d/y"));
    }
    assertFalse("an empty folder is left", Files.exists(directory.root.resolve("a")));
    assertEquals("first", committed("c d/y_1.zpln", "HEAD"));
    assertEquals("other", committed("other_2.zpln", "HEAD"));
    assertEquals("first", committed("a/b/x_1.zpln", first));
    assertThrows(IOException.class, () -> committed("a/b/x_1.zpln", "HEAD"));
    assertEquals(Map.of("1", "/c d/y", "2", "/other"), files.list());
  }

  @Test
  public void aNoteThatReturnsFromTheTrashHasItsRevisions() throws IOException {
    checkpoint("1", "/x", "first");
    follow(move("1", "/~Trash/x", "/x"));
    follow(move("1", "/x", "/~Trash/x"));
    assertEquals(
        List.of("Move note 1 to /x", "Move note 1 to /~Trash/x", "first"), history("1", "/x"));
  }

  @Test
  public void aRemovalIsCommittedAlsoTogetherWithNotesThatGitLacks() throws IOException {
    checkpoint("1", "/x", "first");
    directory.write("2", "/y", "never committed");
    follow(move("1", null, "/x"), move("2", null, "/y"));
    assertEquals(Map.of(), directory.texts());
    assertEquals(List.of("Move or remove 2 notes", "first"), history("1", "/x"));
  }

  @Test
  public void aRepositoryWithoutCommitsGetsItsFirstOne() throws IOException {
    directory.write("1", "/x", "text");
    directory.write("2", "/z", "text");
    follow(move("2", null, "/z"));
    follow(move("1", "/y", "/x"));
    assertEquals(List.of("Move note 1 to /y"), history("1", "/y"));
  }

  /** No key of the metadata can have an empty id. */
  @Test
  public void aFileWithoutAnIdIsNotListed() throws IOException {
    directory.write("", "/notes", "text");
    directory.write("1", "/x", "text");
    assertEquals(Map.of("1", "/x"), files.list());
  }

  @Test
  public void theFileIsFoundAtEachPlaceWhereACrashCanLeaveIt() throws IOException {
    for (String place : List.of("/x", "/y", "/z")) {
      directory.write("1", place, place);
      files.move(SESSION, move("1", "/z", "/x", "/y", "/z"));
      assertEquals(Map.of("/z_1", place), directory.texts());
      files.move(SESSION, move("1", null, "/x", "/y", "/z"));
      assertEquals(Map.of(), directory.texts());
    }
  }

  @Test
  public void aServerWhoseSessionHasEndedMovesAndDeletesNothing() throws IOException {
    directory.write("1", "/x", "text");
    directory.fence.require(SESSION);
    // The next owner does this, also after the check.
    Files.delete(directory.root.resolve(StorageFence.DIRECTORY).resolve(SESSION));
    assertThrows(IOException.class, () -> files.move(SESSION, move("1", "/y", "/x")));
    Path file = files.file(storage, "1", "/x");
    for (Path to : Arrays.asList(files.file(storage, "1", "/y"), null)) {
      assertThrows(
          IOException.class,
          () -> directory.fence.move(SESSION, directory.root, file, Optional.ofNullable(to)));
    }
    assertEquals(Map.of("/x_1", "text"), directory.texts());
  }

  @Test
  public void aCommitWaitsWhileAnotherServerHasLockedTheIndex() throws Exception {
    checkpoint("1", "/x", "first");
    FileStore.Move move = move("1", "/y", "/x");
    files.move(SESSION, move);
    Path lock = Files.createFile(directory.root.resolve(".git/index.lock"));
    Thread recorder = new Thread(() -> files.record(List.of(move)));
    recorder.start();
    TestNodes.await(
        "the commit has met the lock",
        () ->
            !recorder.isAlive()
                || Stream.of(recorder.getStackTrace())
                    .anyMatch(frame -> frame.getMethodName().equals("sleepUninterruptibly")));
    Files.delete(lock);
    recorder.join();
    assertEquals(List.of("Move note 1 to /y"), history("1", "/y"));
  }

  /** The remote storage has the note at these paths. */
  private void remoteHas(String... paths) throws IOException {
    doThrow(new IOException("no such file")).when(remote).get(any(), any(), any());
    for (String path : paths) {
      doReturn(new Note()).when(remote).get("1", path, USER);
    }
  }

  /** Such a storage can delete the file at the new path, also if the other one is missing. */
  @Test
  public void aRemoteFileIsMovedOnlyFromWhereItIs() throws IOException {
    files.opened(List.of(remote));
    assertFalse(files.areFenced());
    remoteHas("/z");
    follow(move("1", "/z", "/x", "/y"));
    verify(remote, never()).move(any(), any(), any(), any());
    remoteHas("/y");
    // The mock, like the plugin for Azure, returns without a move.
    assertThrows(IOException.class, () -> follow(move("1", "/z", "/x", "/y")));
    verify(remote).move(any(), any(), any(), any());
    verify(remote).move("1", "/y", "/z", USER);
  }

  @Test
  public void aRemoteFileThatCannotBeReadIsNotTakenForMissing() throws IOException {
    files.opened(List.of(remote));
    remoteHas();
    when(remote.list(any()))
        .thenThrow(new IOException("unreachable"))
        .thenReturn(Map.of("1", new NoteInfo("1", "/x")));
    assertThrows(IOException.class, () -> follow(move("1", null, "/x")));
    follow(move("1", null, "/x"));
    verify(remote).remove("1", "/x", USER);
  }

  @Test
  public void aRemoteFileThatExhaustsTheHeapIsMovedAndRemoved() throws IOException {
    files.opened(List.of(remote));
    when(remote.get(any(), any(), any())).thenThrow(new OutOfMemoryError("of the test"));
    follow(move("1", "/~Trash/x", "/x"), move("1", null, "/~Trash/x"));
    verify(remote).move("1", "/x", "/~Trash/x", USER);
    verify(remote).remove("1", "/~Trash/x", USER);
  }

  @Test
  public void onlyTheFirstStorageMustWork() throws IOException {
    files.opened(List.of(storage, remote));
    remoteHas("/x");
    doThrow(new IOException("unreachable")).when(remote).move(any(), any(), any(), any());
    directory.write("1", "/x", "text");
    follow(move("1", "/y", "/x"));
    assertEquals(Map.of("/y_1", "text"), directory.texts());
    verify(remote).move("1", "/x", "/y", USER);
  }

  @Test
  public void aDirectoryWithoutMostNotesCountsAsUnmountedUntilAnAdministratorAgrees()
      throws IOException {
    List.of("1", "2", "3").forEach(noteId -> metadata.addNote(noteId, "/" + noteId + "/x"));
    directory.write("1", "/1/x", "a tutorial that Zeppelin ships with");

    String refusal =
        assertThrows(IOException.class, () -> directory.fence.require(SESSION)).getMessage();
    assertTrue(refusal, refusal.contains("Mount it"));

    folder.newFolder(StorageFence.DIRECTORY);
    directory.fence.require(SESSION);
  }

  @Test
  public void aCopyOfTheNotesAndANewSecondDirectoryAreAccepted() throws IOException {
    metadata.addNote("1", "/x");
    StorageFence second = new StorageFence(metadata);
    RepoFiles both = new RepoFiles(second);
    Path empty = folder.newFolder(".second").toPath();
    both.addDirectory(storage, VFS.getManager().resolveFile(empty.toUri()));
    both.opened(List.of(remote, storage));
    directory.write("1", "/x", "text");

    second.require(SESSION);
    directory.fence.require(SESSION);

    for (Path root : List.of(empty, directory.root)) {
      assertTrue(Files.exists(root.resolve(StorageFence.DIRECTORY).resolve(SESSION)));
    }
  }

  @Test
  public void aRemovalFailsUntilTheSecondStorageHasLostTheNoteToo() throws IOException {
    files.opened(List.of(storage, remote));
    directory.write("1", "/x", "text");
    when(remote.get("1", "/x", USER)).thenReturn(mock(Note.class));
    doThrow(new IOException("down")).doNothing().when(remote).remove("1", "/x", USER);

    assertThrows(IOException.class, () -> files.move(SESSION, move("1", null, "/x")));
    files.move(SESSION, move("1", null, "/x"));

    verify(remote, times(2)).remove("1", "/x", USER);
    assertEquals(Map.of(), directory.texts());
  }

  @Test
  public void aFileHasNoStampOnlyIfItsTextShowsThat() throws IOException {
    directory.write("1", "/stamped", "{\"clusterCopy\": \"1 hash\"}");
    directory.write("2", "/quoting", "{\"text\": \"\\\"clusterCopy\\\"\"}");
    assertTrue(files.mayHaveStamp("1", "/stamped"));
    assertFalse(files.mayHaveStamp("2", "/quoting"));
    assertTrue(files.mayHaveStamp("3", "/moved meanwhile"));
  }

  @Test
  public void aFileBesideTheFolderOfTheNotesIsNoNoteAndHidesNone() throws IOException {
    NoteInfo hiding = new NoteInfo("1", "_old/a");
    when(remote.list(USER))
        .thenAnswer(
            call -> {
              PluginFiles.lists(new NoteInfo("1", "/a"));
              PluginFiles.lists(hiding);
              return Map.of("1", hiding, "2", new NoteInfo("2", "_old/b"));
            });
    files.opened(List.of(remote));
    assertEquals(Map.of("1", "/a"), files.list());
  }
}

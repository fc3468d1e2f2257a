// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.notes;

import static org.junit.Assert.assertArrayEquals;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Optional;
import java.util.Set;
import org.eclipse.jgit.api.Git;
import org.eclipse.jgit.revwalk.RevCommit;
import org.eclipse.jgit.storage.file.WindowCacheConfig;
import org.junit.After;
import org.junit.Before;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

public class GitRevisionTest {

  private static final String FILE = "note.zpln";
  private static final long WHOLE_SECOND = 1_700_000_000_000L;

  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  private Path dir;
  private Git git;

  @Before
  public void up() throws IOException {
    dir = folder.getRoot().toPath();
    GitFolder.make(dir);
    git = Git.open(dir.toFile());
  }

  @After
  public void down() {
    git.close();
  }

  @Test
  public void anEditInTheSameSecondIsCommitted() throws Exception {
    assertTrue(commit("first", WHOLE_SECOND).isPresent());
    Optional<RevCommit> second = commit("other", WHOLE_SECOND + 5);
    assertTrue(second.isPresent());
    byte[] stored = GitRevision.read(git, FILE, second.get().getName());
    assertEquals("other", new String(stored, StandardCharsets.UTF_8));
  }

  @Test
  public void aFileThatHasNotChangedIsNotCommitted() throws Exception {
    assertTrue(commit("text", WHOLE_SECOND).isPresent());
    assertEquals(Optional.empty(), commit("text", WHOLE_SECOND + 5_000));
  }

  /** Otherwise, the history of the second note has a commit of the first one. */
  @Test
  public void aFileThatALostServerHasAddedIsNotCommittedWithTheNext() throws Exception {
    assertTrue(commit("first", WHOLE_SECOND).isPresent());
    Files.writeString(dir.resolve("lost.zpln"), "text");
    git.add().addFilepattern("lost.zpln").call();
    String next = commit("other", WHOLE_SECOND + 5).orElseThrow().getName();
    assertThrows(IOException.class, () -> GitRevision.read(git, "lost.zpln", next));
    Optional<RevCommit> late = GitRevision.commit(git, "lost.zpln", "message");
    assertTrue(late.isPresent());
    GitRevision.read(git, "lost.zpln", late.get().getName());
  }

  /** JGit streams objects above a threshold, by default 50 MiB. */
  @Test
  public void aRevisionOfALargeNoteIsRead() throws Exception {
    WindowCacheConfig small = new WindowCacheConfig();
    small.setStreamFileThreshold(1_000);
    small.install();
    try {
      String revision = commit("x".repeat(100_000), WHOLE_SECOND).orElseThrow().getName();
      assertEquals(100_000, GitRevision.read(git, FILE, revision).length);
    } finally {
      new WindowCacheConfig().install();
    }
  }

  @Test
  public void onlyTheGivenFileIsCommitted() throws Exception {
    Files.writeString(dir.resolve("a.zpln"), "a");
    Files.writeString(dir.resolve("b.zpln"), "b");
    assertEquals("first", GitRevision.commit(git, "a.zpln", "first").get().getShortMessage());
    assertEquals(Optional.empty(), GitRevision.commit(git, "a.zpln", "again"));
    assertEquals(Set.of("b.zpln"), git.status().call().getUntracked());
    Files.writeString(dir.resolve("a.zpln"), "changed");
    String second = GitRevision.commit(git, "a.zpln", "second").get().getName();
    assertArrayEquals(
        "changed".getBytes(StandardCharsets.UTF_8), GitRevision.read(git, "a.zpln", second));
  }

  @Test
  public void readingAnOldRevisionDoesNotChangeTheFile() throws Exception {
    Path file = dir.resolve("note.zpln");
    Files.writeString(file, "old");
    git.add().addFilepattern("note.zpln").call();
    RevCommit first =
        git.commit().setMessage("first").setAuthor("a", "a").setCommitter("a", "a").call();
    Files.writeString(file, "new");
    assertArrayEquals(
        "old".getBytes(StandardCharsets.UTF_8),
        GitRevision.read(git, "note.zpln", first.getName()));
    assertEquals("new", Files.readString(file));
    assertThrows(IOException.class, () -> GitRevision.read(git, "other", first.getName()));
    assertThrows(IOException.class, () -> GitRevision.read(git, "note.zpln", "0".repeat(40)));
  }

  private Optional<RevCommit> commit(String text, long millis) throws Exception {
    Path file = dir.resolve(FILE);
    Files.writeString(file, text);
    Files.setLastModifiedTime(file, FileTime.fromMillis(millis));
    return GitRevision.commit(git, FILE, "message");
  }
}

// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.notes;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Optional;
import org.eclipse.jgit.api.Git;
import org.eclipse.jgit.revwalk.RevCommit;
import org.eclipse.jgit.storage.file.WindowCacheConfig;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

public class GitRevisionTest {

  private static final String FILE = "note.zpln";
  private static final long WHOLE_SECOND = 1_700_000_000_000L;

  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  @Test
  public void anEditInTheSameSecondIsCommitted() throws Exception {
    try (Git git = Git.init().setDirectory(folder.getRoot()).call()) {
      assertTrue(commit(git, "first", WHOLE_SECOND).isPresent());
      Optional<RevCommit> second = commit(git, "other", WHOLE_SECOND + 5);
      assertTrue(second.isPresent());
      byte[] stored = GitRevision.read(git, FILE, second.get().getName());
      assertEquals("other", new String(stored, StandardCharsets.UTF_8));
    }
  }

  @Test
  public void aFileThatHasNotChangedIsNotCommitted() throws Exception {
    try (Git git = Git.init().setDirectory(folder.getRoot()).call()) {
      assertTrue(commit(git, "text", WHOLE_SECOND).isPresent());
      assertEquals(Optional.empty(), commit(git, "text", WHOLE_SECOND + 5_000));
    }
  }

  /** Otherwise, the history of the second note has a commit of the first one. */
  @Test
  public void aFileThatALostServerHasAddedIsNotCommittedWithTheNext() throws Exception {
    try (Git git = Git.init().setDirectory(folder.getRoot()).call()) {
      assertTrue(commit(git, "first", WHOLE_SECOND).isPresent());
      Files.writeString(folder.getRoot().toPath().resolve("lost.zpln"), "text");
      git.add().addFilepattern("lost.zpln").call();
      String next = commit(git, "other", WHOLE_SECOND + 5).orElseThrow().getName();
      assertThrows(IOException.class, () -> GitRevision.read(git, "lost.zpln", next));
      Optional<RevCommit> late = GitRevision.commit(git, "lost.zpln", "message");
      assertTrue(late.isPresent());
      GitRevision.read(git, "lost.zpln", late.get().getName());
    }
  }

  /** JGit streams objects above a threshold, by default 50 MiB. */
  @Test
  public void aRevisionOfALargeNoteIsRead() throws Exception {
    WindowCacheConfig small = new WindowCacheConfig();
    small.setStreamFileThreshold(1_000);
    small.install();
    try (Git git = Git.init().setDirectory(folder.getRoot()).call()) {
      String revision = commit(git, "x".repeat(100_000), WHOLE_SECOND).orElseThrow().getName();
      assertEquals(100_000, GitRevision.read(git, FILE, revision).length);
    } finally {
      new WindowCacheConfig().install();
    }
  }

  private Optional<RevCommit> commit(Git git, String text, long millis) throws Exception {
    Path file = folder.getRoot().toPath().resolve(FILE);
    Files.writeString(file, text);
    Files.setLastModifiedTime(file, FileTime.fromMillis(millis));
    return GitRevision.commit(git, FILE, "message");
  }
}

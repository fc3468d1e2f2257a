// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.notes;

import static org.junit.Assert.assertArrayEquals;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertThrows;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.zeppelin.clustering.fixtures.TestFiles;
import org.apache.zeppelin.clustering.fixtures.TestThreads;
import org.eclipse.jgit.api.Git;
import org.eclipse.jgit.revwalk.RevCommit;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

public class GitFolderTest {

  @Rule public final TemporaryFolder folder = new TemporaryFolder();
  @Rule public final TestThreads threads = new TestThreads();

  @Test
  public void concurrentStartsCreateOneRepository() throws Exception {
    for (int round = 0; round < 20; round++) {
      Path dir = folder.newFolder().toPath();
      threads.runAll(8, 8, server -> GitFolder.make(dir));
      assertEquals(List.of(".git"), TestFiles.names(dir));
    }
  }

  @Test
  public void onlyTheGivenFileIsCommitted() throws Exception {
    Path dir = folder.newFolder().toPath();
    GitFolder.make(dir);
    try (Git git = Git.open(dir.toFile())) {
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
  }

  @Test
  public void readingAnOldRevisionDoesNotChangeTheFile() throws Exception {
    Path dir = folder.newFolder().toPath();
    GitFolder.make(dir);
    Path file = dir.resolve("note.zpln");
    try (Git git = Git.open(dir.toFile())) {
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
  }
}

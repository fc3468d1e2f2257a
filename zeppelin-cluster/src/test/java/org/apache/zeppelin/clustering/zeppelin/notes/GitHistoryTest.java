// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.notes;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.zeppelin.clustering.notes.wire.StoredRevision;
import org.apache.zeppelin.clustering.storage.transfer.BackupHistory;
import org.eclipse.jgit.api.Git;
import org.eclipse.jgit.api.errors.GitAPIException;
import org.eclipse.jgit.lib.CommitBuilder;
import org.eclipse.jgit.lib.Constants;
import org.eclipse.jgit.lib.FileMode;
import org.eclipse.jgit.lib.ObjectChecker;
import org.eclipse.jgit.lib.ObjectId;
import org.eclipse.jgit.lib.ObjectInserter;
import org.eclipse.jgit.lib.PersonIdent;
import org.eclipse.jgit.lib.TreeFormatter;
import org.eclipse.jgit.revwalk.RevCommit;
import org.eclipse.jgit.storage.file.WindowCacheConfig;
import org.junit.After;
import org.junit.Before;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

public class GitHistoryTest {

  @Rule public final TemporaryFolder temporary = new TemporaryFolder();

  private Path folder;
  private GitHistory history;
  private Git git;
  private int seconds;

  @Before
  public void up() throws IOException {
    folder = temporary.getRoot().toPath();
    history = new GitHistory(Optional.of(folder), StandardCharsets.ISO_8859_1);
    GitFolder.make(folder);
    git = Git.open(folder.toFile());
  }

  @After
  public void down() {
    history.close();
    git.close();
  }

  private RevCommit commit(String file, String text, String message) throws IOException {
    Path path = folder.resolve(file);
    Files.createDirectories(path.getParent());
    Files.write(path, text.getBytes(StandardCharsets.ISO_8859_1));
    try {
      git.add().addFilepattern(file).call();
      return git.commit().setMessage(message).call();
    } catch (GitAPIException e) {
      throw new IOException(e);
    }
  }

  /** The messages and texts of the revisions. */
  private List<String> revisions(String noteId) throws IOException {
    history.close();
    history.open();
    List<String> revisions = new ArrayList<>();
    for (GitHistory.Version version : history.versions(noteId)) {
      String text = new String(history.text(version).whole(), StandardCharsets.UTF_8);
      revisions.add(history.revision(version).getMessage() + ": " + text);
    }
    return revisions;
  }

  @Test
  public void aNoteHasItsRevisionsFromAllItsPaths() throws Exception {
    RevCommit first = commit("plan_n1.zpln", "one", "first");
    commit("other_n2.zpln", "two", "other");
    git.rm().addFilepattern("plan_n1.zpln").call();
    commit("team/plan_n1.zpln", "one", "moved");
    commit("team/plan_n1.zpln", "größer", "second");

    assertEquals(List.of("first: one", "second: größer"), revisions("n1"));
    assertEquals(List.of("other: two"), revisions("n2"));
    assertEquals(List.of(), revisions("n3"));
    StoredRevision revision = history.revision(history.versions("n1").get(0));
    assertEquals(first.getName(), revision.getId());
    assertEquals(first.getCommitTime() * 1000L, revision.getTimeMillis());
  }

  private static StoredRevision name(String digit, String message, long millis) {
    return new StoredRevision().setId(digit.repeat(40)).setMessage(message).setTimeMillis(millis);
  }

  private static List<StoredRevision> names(Path notebook) throws IOException {
    List<StoredRevision> names = new ArrayList<>();
    try (GitHistory read = new GitHistory(Optional.of(notebook), StandardCharsets.UTF_8)) {
      read.open();
      for (GitHistory.Version version : read.versions("n1")) {
        StoredRevision name = read.revision(version);
        assertEquals("an interrupted import continues by this id", name.getId(), version.id());
        names.add(name);
      }
    }
    return names;
  }

  @Test
  public void theRevisionsOfABackupKeepTheirIdsMessagesAndTimes() throws Exception {
    List<StoredRevision> names =
        List.of(
            name("a", "\nzwölf\n日本\n\nmore\n", 5_001),
            name("b", "", 2_002),
            name("c", "last", 7_003));
    Path backup = temporary.newFolder().toPath();
    BackupHistory.write(backup, names, "1", "2", "3");
    assertEquals(names, names(backup));
    try (Git plain = Git.open(backup.toFile())) {
      RevCommit last = plain.log().call().iterator().next();
      new ObjectChecker().checkCommit(last.getRawBuffer());
      assertEquals("last", last.getShortMessage());
    }

    Path renamed = temporary.newFolder().toPath();
    BackupHistory.rename(backup, renamed);
    assertEquals(names, names(renamed));
  }

  @Test
  public void aBackupKeepsRevisionsThatDifferOnlyInEscapes() throws IOException {
    List<StoredRevision> names = List.of(name("a", "1", 1), name("b", "2", 2), name("c", "3", 3));
    Path backup = temporary.newFolder().toPath();
    BackupHistory.write(backup, names, "\"ü\"", "\"\\u00fc\"", "\"ü\"");
    assertEquals(names, names(backup));
  }

  /** Earlier releases have written such commits to their backups. */
  @Test
  public void aCommitWithoutTheHeaderKeepsItsIdWhateverItsMessageSays() throws IOException {
    ObjectId commit = insert("zeppelin-revision " + "a".repeat(40) + " 1\n");
    setHead(commit.name());
    assertEquals(commit.name(), names(folder).get(0).getId());

    Path renamed = temporary.newFolder().toPath();
    BackupHistory.rename(folder, renamed);
    assertEquals(commit.name(), names(renamed).get(0).getId());
  }

  @Test
  public void aRepositoryWithoutCommitsHasNoRevisions() throws IOException {
    assertEquals(List.of(), revisions("n1"));
    assertEquals(List.of(), findings());
  }

  /** JGit has a limit for the texts that it reads at once, 50 MiB by default. */
  @Test
  public void aNoteKeepsItsLargeRevisions() throws IOException {
    WindowCacheConfig limits = new WindowCacheConfig();
    limits.setStreamFileThreshold(1_000);
    limits.install();
    try {
      String large = "x".repeat(5_000);
      commit("plan_n1.zpln", large, "first");
      assertEquals(List.of("first: " + large), revisions("n1"));
    } finally {
      new WindowCacheConfig().install();
    }
  }

  @Test
  public void aNoteKeepsAllOfManyRevisions() throws IOException {
    ObjectId last = null;
    for (int i = 0; i < 1_010; i++) {
      last = i == 0 ? insert("0") : insert(String.valueOf(i), last);
    }
    setHead(last.name());
    history.open();
    assertEquals(1_010, history.versions("n1").size());
    assertEquals("0", history.revision(history.versions("n1").get(0)).getMessage());
  }

  @Test
  public void aMergeIsARevisionIfItHasANewText() throws IOException {
    ObjectId base = insert("base");
    ObjectId left = insert("left", base);
    ObjectId merged = insert("merged", left, insert("right", base));
    setHead(insert("merged", insert("late", base), merged).name());
    assertEquals(
        List.of("base: base", "left: left", "right: right", "merged: merged", "late: late"),
        revisions("n1"));
  }

  /** A power loss leaves empty files. */
  @Test
  public void eachDamagedObjectCostsAtMostItsOwnRevision() throws IOException {
    List<String> texts = List.of("one", "two", "three");
    for (String kind : List.of("", "^{tree}", ":plan_n1.zpln")) {
      for (int damaged = 0; damaged < texts.size(); damaged++) {
        for (String content : List.of("missing", "", "garbage")) {
          String name = kind + " " + damaged + " " + content;
          ObjectId head = insert("three", insert("two", insert("one")));
          setHead(head.name());
          Path file = file(git.getRepository().resolve("HEAD~" + (2 - damaged) + kind));
          Files.delete(file);
          if (!content.equals("missing")) {
            Files.writeString(file, content);
          }
          List<String> others = new ArrayList<>(texts);
          others.remove(damaged);
          assertEquals(name, others, readableTexts());
          assertEquals(name, 1, findings().size());
          Files.deleteIfExists(file);
          git.close();
          git = Git.open(folder.toFile());
          seconds = 0;
        }
      }
    }
  }

  @Test
  public void theRevisionsAreFoundWithoutTheirBranch() throws IOException {
    ObjectId last = insert("two", insert("one"));
    // Zeppelin leaves such commits when it shows a revision.
    insert("WIP on master: unsaved", last);
    setHead("");
    assertEquals(List.of("one", "two"), readableTexts());
    assertEquals(1, findings().size());
  }

  @Test
  public void aFailureThatCanPassIsTriedAgainAndReportedInTheEnd() throws IOException {
    setHead(insert("one").name());
    Files.writeString(folder.resolve(".git/config"), "[core");
    for (int read = 1; read < NoteCopier.MAX_READS; read++) {
      assertThrows(IOException.class, history::open);
    }
    assertEquals(List.of(), readableTexts());
    assertTrue(history.damage().get(0), history.damage().get(0).startsWith(".git: "));
  }

  private List<String> findings() throws IOException {
    return GitHistory.check(folder, Map.of("n1", "plan_n1.zpln"));
  }

  private List<String> readableTexts() throws IOException {
    history.close();
    history.open();
    List<String> texts = new ArrayList<>();
    for (GitHistory.Version version : history.versions("n1")) {
      try {
        texts.add(new String(history.text(version).whole(), StandardCharsets.UTF_8));
      } catch (IOException e) {
        assertTrue(history.leaveOut("plan", version, e).contains(version.id()));
      }
    }
    return texts;
  }

  /** Stores a commit with this message and text of the note, one second after the last one. */
  private ObjectId insert(String text, ObjectId... parents) throws IOException {
    try (ObjectInserter objects = git.getRepository().newObjectInserter()) {
      TreeFormatter tree = new TreeFormatter();
      tree.append(
          "plan_n1.zpln",
          FileMode.REGULAR_FILE,
          objects.insert(Constants.OBJ_BLOB, text.getBytes(StandardCharsets.UTF_8)));
      PersonIdent author = new PersonIdent("ann", "", ++seconds * 1_000L, 0);
      CommitBuilder commit = new CommitBuilder();
      commit.setTreeId(objects.insert(tree));
      commit.setParentIds(parents);
      commit.setAuthor(author);
      commit.setCommitter(author);
      commit.setMessage(text);
      return objects.insert(commit);
    }
  }

  private void setHead(String commit) throws IOException {
    Files.writeString(folder.resolve(".git/refs/heads/master"), commit);
  }

  private Path file(ObjectId object) {
    String id = object.name();
    return folder.resolve(".git/objects/" + id.substring(0, 2) + "/" + id.substring(2));
  }
}

// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.notes;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.apache.zeppelin.clustering.notes.wire.StoredRevision;
import org.apache.zeppelin.clustering.segments.StoredText;
import org.eclipse.jgit.lib.Constants;
import org.eclipse.jgit.lib.FileMode;
import org.eclipse.jgit.lib.ObjectId;
import org.eclipse.jgit.lib.Repository;
import org.eclipse.jgit.revwalk.RevCommit;
import org.eclipse.jgit.revwalk.RevWalk;
import org.eclipse.jgit.storage.file.FileRepositoryBuilder;
import org.eclipse.jgit.treewalk.EmptyTreeIterator;
import org.eclipse.jgit.treewalk.TreeWalk;
import org.eclipse.jgit.treewalk.filter.TreeFilter;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The revisions of all notes in the Git repository of a former storage. Reads the log once for all
 * notes: {@code GitNotebookRepo} reads it for each note. A note keeps its revisions when it is
 * moved. Used by one thread.
 *
 * <p>Life cycle: {@link #open}, use, {@link #close}. It can be opened again.
 */
public final class GitHistory implements AutoCloseable {

  static final int MAX_REVISIONS = 1_000;

  private static final Logger LOGGER = LoggerFactory.getLogger(GitHistory.class);
  private static final String NOTE_FILE = ".zpln";

  private final Optional<Path> folder;
  private final Charset encoding;

  /** By note id, the newest revision first. */
  private final Map<String, List<Version>> notes = new HashMap<>();

  /** Ids of the notes with more than {@link #MAX_REVISIONS}. */
  private final Set<String> shortened = new HashSet<>();

  /** Null unless the log was read. */
  private Repository repository;

  /** The text of a note in a commit. */
  static final class Version {
    private final ObjectId commit;
    private final ObjectId text;

    Version(ObjectId commit, ObjectId text) {
      this.commit = commit;
      this.text = text;
    }

    String id() {
      return commit.name();
    }
  }

  /**
   * @param folder the notes; empty if there is no Git repository
   * @param encoding of the notes
   */
  public GitHistory(Optional<Path> folder, Charset encoding) {
    this.folder = folder;
    this.encoding = encoding;
  }

  /**
   * Reads the log, which takes minutes if many notes have many commits. Call this without locks.
   *
   * @throws IOException if the repository is damaged; the message says what to do
   */
  void open() throws IOException {
    if (folder.isEmpty()) {
      return;
    }
    Path directory = folder.get().resolve(Constants.DOT_GIT);
    repository = new FileRepositoryBuilder().setGitDir(directory.toFile()).build();
    try {
      readLog();
    } catch (IOException | RuntimeException e) {
      close();
      throw new IOException(
          "The revisions of the notes cannot be read. Repair the Git repository, or move "
              + directory
              + " away to import the notes without revisions",
          e);
    }
  }

  /**
   * Returns the revisions of a note, the oldest first. Each has another text than the last.
   *
   * @throws IllegalStateException if the log was not read
   */
  List<Version> versions(String noteId) {
    if (folder.isPresent() && repository == null) {
      throw new IllegalStateException("The history is not open");
    }
    List<Version> versions = new ArrayList<>(notes.getOrDefault(noteId, List.of()));
    Collections.reverse(versions);
    return versions;
  }

  /** Returns whether {@link #versions} lacks the oldest revisions of a note. */
  boolean isShortened(String noteId) {
    return shortened.contains(noteId);
  }

  private void readLog() throws IOException {
    ObjectId head = repository.resolve(Constants.HEAD);
    if (head == null) {
      return;
    }
    try (RevWalk commits = new RevWalk(repository);
        TreeWalk files = new TreeWalk(repository)) {
      commits.setRetainBody(false);
      commits.markStart(commits.parseCommit(head));
      files.setRecursive(true);
      files.setFilter(TreeFilter.ANY_DIFF);
      for (RevCommit commit : commits) {
        // A merge has no text that its parents lack.
        if (commit.getParentCount() < 2) {
          files.reset();
          files.addTree(commit.getTree());
          if (commit.getParentCount() == 0) {
            files.addTree(new EmptyTreeIterator());
          } else {
            files.addTree(commits.parseCommit(commit.getParent(0)).getTree());
          }
          addChanges(commit.copy(), files);
        }
      }
    }
    if (!shortened.isEmpty()) {
      LOGGER.warn(
          "Notes have too many revisions, importing the newest ones limit={} notes={}",
          MAX_REVISIONS,
          shortened);
    }
  }

  private void addChanges(ObjectId commit, TreeWalk files) throws IOException {
    while (files.next()) {
      String name = files.getNameString();
      if (files.getFileMode(0) != FileMode.MISSING && name.endsWith(NOTE_FILE)) {
        String noteId =
            name.substring(name.lastIndexOf('_') + 1, name.length() - NOTE_FILE.length());
        List<Version> versions = notes.computeIfAbsent(noteId, id -> new ArrayList<>());
        ObjectId text = files.getObjectId(0);
        int last = versions.size() - 1;
        if (last >= 0 && versions.get(last).text.equals(text)) {
          // The newer commit has only moved the note.
          versions.set(last, new Version(commit, text));
        } else if (versions.size() < MAX_REVISIONS) {
          versions.add(new Version(commit, text));
        } else {
          shortened.add(noteId);
        }
      }
    }
  }

  /** Returns the id, message and time of a revision. */
  StoredRevision revision(Version version) throws IOException {
    try (RevWalk commits = new RevWalk(repository)) {
      RevCommit commit = commits.parseCommit(version.commit);
      return new StoredRevision()
          .setId(version.id())
          .setMessage(commit.getShortMessage())
          .setTimeMillis(TimeUnit.SECONDS.toMillis(commit.getCommitTime()));
    }
  }

  /** Returns the text of a revision in UTF-8. */
  byte[] text(Version version) throws IOException {
    // Without a limit, JGit refuses texts of more than 50 MiB.
    byte[] text = repository.open(version.text).getCachedBytes(StoredText.MAX_BYTES);
    return new String(text, encoding).getBytes(StandardCharsets.UTF_8);
  }

  /** Frees the memory. */
  @Override
  public void close() {
    if (repository != null) {
      repository.close();
      repository = null;
      notes.clear();
      shortened.clear();
    }
  }
}

// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.notes;

import java.io.EOFException;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.zeppelin.clustering.heap.HeapRoom;
import org.apache.zeppelin.clustering.heap.Streamed;
import org.apache.zeppelin.clustering.notes.wire.StoredRevision;
import org.apache.zeppelin.clustering.segments.StoredText;
import org.apache.zeppelin.clustering.storage.transfer.AsciiJson;
import org.apache.zeppelin.clustering.storage.transfer.GitRepositories;
import org.apache.zeppelin.clustering.storage.transfer.NoteFiles;
import org.apache.zeppelin.clustering.storage.transfer.RevisionHeader;
import org.eclipse.jgit.errors.CorruptObjectException;
import org.eclipse.jgit.errors.IncorrectObjectTypeException;
import org.eclipse.jgit.errors.LargeObjectException;
import org.eclipse.jgit.errors.MissingObjectException;
import org.eclipse.jgit.lib.AbbreviatedObjectId;
import org.eclipse.jgit.lib.Constants;
import org.eclipse.jgit.lib.FileMode;
import org.eclipse.jgit.lib.ObjectId;
import org.eclipse.jgit.lib.ObjectLoader;
import org.eclipse.jgit.lib.ObjectReader;
import org.eclipse.jgit.lib.Repository;
import org.eclipse.jgit.revwalk.RevCommit;
import org.eclipse.jgit.revwalk.RevWalk;
import org.eclipse.jgit.treewalk.TreeWalk;
import org.eclipse.jgit.treewalk.filter.TreeFilter;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The revisions of all notes in the Git repository of a former storage. Reads the log once for all
 * notes: {@code GitNotebookRepo} reads it for each note. A note keeps its revisions when it is
 * moved. In a damaged repository, it finds all revisions that can still be read.
 *
 * <p>Life cycle: {@link #open}, use, {@link #close}. It can be opened again. Several threads may
 * use it while it is open.
 */
public final class GitHistory implements AutoCloseable {

  private static final Logger LOGGER = LoggerFactory.getLogger(GitHistory.class);

  /** Zeppelin stashes a note while it shows a revision, and Git keeps these commits for a time. */
  private static final Pattern STASH = Pattern.compile("(WIP|index) on \\S.*: .*");

  /** JGit stops its search for a prefix after this many objects. */
  private static final int MAX_MATCHES = 256;

  private static final int HEX_DIGITS = 16;

  private final Optional<Path> folder;
  private final Charset encoding;

  /** By note id, the newest revision first. */
  private final Map<String, List<Version>> notes = new HashMap<>();

  /** Sentences for the report, by the part of the repository that cannot be read. */
  private final Map<String, String> damage = new LinkedHashMap<>();

  /** Null if it is closed, or cannot be opened. */
  private Repository repository;

  private boolean open;

  /** How often a failure that can pass still lets the import begin again. */
  private int retries = NoteCopier.MAX_READS - 1;

  /** True if such a failure was thrown since the last {@link #close}. */
  private volatile boolean retried;

  /** The text of a note in a commit. */
  static final class Version {
    private final String id;
    private final ObjectId commit;
    private final ObjectId text;

    Version(String id, ObjectId commit, ObjectId text) {
      this.id = id;
      this.commit = commit;
      this.text = text;
    }

    /** The id that a backup has recorded, or else that of the commit. */
    String id() {
      return id;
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
   * Predicts which revisions an import leaves behind. Reads all of them, and changes no file.
   *
   * @param files the names of the notes' files, by note id
   * @return sentences with the file and the reason
   */
  public static List<String> check(Path folder, Map<String, String> files) throws IOException {
    if (!Files.exists(folder.resolve(Constants.DOT_GIT))) {
      return List.of();
    }
    try (GitHistory history = new GitHistory(Optional.of(folder), StandardCharsets.UTF_8)) {
      history.retries = 0;
      history.open();
      List<String> findings = history.damage();
      for (Map.Entry<String, String> file : files.entrySet()) {
        for (Version version : history.versions(file.getKey())) {
          try {
            history.text(version);
          } catch (IOException | RuntimeException e) {
            findings.add(history.leaveOut(file.getValue(), version, e));
          }
        }
      }
      return findings;
    }
  }

  /**
   * Reads the log, which takes minutes if many notes have many commits. Call this without locks.
   * {@link #damage} then has the parts that cannot be read.
   *
   * @throws IOException if a later attempt may read more
   */
  void open() throws IOException {
    close();
    if (folder.isPresent()) {
      Path directory = folder.get().resolve(Constants.DOT_GIT);
      try {
        repository = GitRepositories.at(directory).build();
      } catch (IOException | RuntimeException e) {
        skip("the repository", e);
      }
    }
    if (repository != null) {
      try (RevWalk walk = new RevWalk(repository)) {
        for (RevCommit commit : newestFirst(commits(walk))) {
          List<ObjectId> before = new ArrayList<>();
          // A damaged parent has no tree.
          Stream.of(commit.getParents())
              .map(RevCommit::getTree)
              .filter(Objects::nonNull)
              .forEach(before::add);
          addChanges(walk.getObjectReader(), commit, commit.getTree(), before);
        }
      }
    }
    open = true;
  }

  /** Sentences about the parts of the log that cannot be read. */
  List<String> damage() {
    return new ArrayList<>(damage.values());
  }

  /**
   * Returns the revisions of a note, the oldest first. Each has another text than the last.
   *
   * @throws IllegalStateException if the log was not read
   */
  List<Version> versions(String noteId) {
    if (folder.isPresent() && !open) {
      throw new IllegalStateException("The history is not open");
    }
    List<Version> versions = new ArrayList<>(notes.getOrDefault(noteId, List.of()));
    Collections.reverse(versions);
    return versions;
  }

  /**
   * Call this if a revision cannot be read.
   *
   * @param file of the note
   * @return the sentence for the report
   * @throws IOException if a later attempt may read the revision
   */
  String leaveOut(String file, Version version, Exception failure) throws IOException {
    requireFinal(failure);
    return file
        + ": the revision "
        + version.id()
        + " cannot be imported, because Git cannot read it ("
        + failure
        + ").";
  }

  /** Continues without a part of the repository. */
  private void skip(String part, Exception failure) throws IOException {
    requireFinal(failure);
    damage.putIfAbsent(
        part,
        Constants.DOT_GIT
            + ": "
            + part
            + " cannot be read ("
            + failure
            + "). The import takes the notes, and only the revisions that can be read.");
  }

  /** Throws a failure that can pass, such as that of a network, in the first attempts. */
  private void requireFinal(Exception failure) throws IOException {
    boolean damaged =
        failure instanceof MissingObjectException
            || failure instanceof CorruptObjectException
            || failure instanceof IncorrectObjectTypeException
            || failure instanceof EOFException;
    if (!damaged && retries > 0) {
      retried = true;
      throw new IOException("The revisions of the notes cannot be read now", failure);
    }
  }

  /** The ancestors of HEAD. If their chain is broken, all other readable commits follow. */
  private Set<RevCommit> commits(RevWalk walk) throws IOException {
    Set<RevCommit> found = new LinkedHashSet<>();
    ObjectId head = null;
    try {
      head = repository.resolve(Constants.HEAD);
    } catch (IOException | RuntimeException e) {
      skip(Constants.HEAD, e);
    }
    if (head != null) {
      addAncestors(walk, head, found);
    }
    if (head == null || !damage.isEmpty()) {
      for (int first = 0; first < HEX_DIGITS * HEX_DIGITS; first++) {
        search(walk, String.format("%02x", first), found);
      }
    }
    // A new repository has no HEAD either.
    if (head == null && !found.isEmpty()) {
      skip(Constants.HEAD, new CorruptObjectException("it names no commit"));
    }
    return found;
  }

  private void addAncestors(RevWalk walk, ObjectId start, Set<RevCommit> found) throws IOException {
    Deque<RevCommit> next = new ArrayDeque<>(List.of(walk.lookupCommit(start)));
    while (!next.isEmpty()) {
      RevCommit commit = next.remove();
      try {
        walk.parseHeaders(commit);
        if (found.add(commit)) {
          next.addAll(List.of(commit.getParents()));
        }
      } catch (IOException | RuntimeException e) {
        skip("the commit " + commit.name(), e);
      }
    }
  }

  /** Adds the commits among all objects whose ids begin with the prefix. */
  private void search(RevWalk walk, String prefix, Set<RevCommit> found) throws IOException {
    Collection<ObjectId> objects;
    try {
      objects = walk.getObjectReader().resolve(AbbreviatedObjectId.fromString(prefix));
    } catch (IOException | RuntimeException e) {
      skip("the list of objects", e);
      return;
    }
    if (objects.size() >= MAX_MATCHES) {
      for (int digit = 0; digit < HEX_DIGITS; digit++) {
        search(walk, prefix + Integer.toHexString(digit), found);
      }
      return;
    }
    for (ObjectId object : new TreeSet<>(objects)) {
      if (!found.contains(object) && isRevision(object)) {
        addAncestors(walk, object, found);
      }
    }
  }

  private boolean isRevision(ObjectId object) throws IOException {
    try {
      ObjectLoader content = repository.open(object);
      return content.getType() == Constants.OBJ_COMMIT
          && !STASH.matcher(RevCommit.parse(content.getCachedBytes()).getShortMessage()).matches();
    } catch (IOException | RuntimeException e) {
      requireFinal(e);
      // It is reported if a revision needs it.
      LOGGER.debug("Object of Git not read object={}", object.name(), e);
      return false;
    }
  }

  /** Orders commits by their times, but each before its parents. JGit's walk ends at a damage. */
  private static List<RevCommit> newestFirst(Set<RevCommit> commits) {
    Map<RevCommit, Integer> children = new HashMap<>();
    Map<RevCommit, Integer> position = new HashMap<>();
    for (RevCommit commit : commits) {
      position.put(commit, position.size());
      Stream.of(commit.getParents()).forEach(parent -> children.merge(parent, 1, Integer::sum));
    }
    Queue<RevCommit> next =
        new PriorityQueue<>(
            Comparator.comparingInt(RevCommit::getCommitTime)
                .reversed()
                .thenComparing(position::get));
    commits.stream().filter(commit -> !children.containsKey(commit)).forEach(next::add);
    List<RevCommit> ordered = new ArrayList<>();
    while (!next.isEmpty()) {
      RevCommit commit = next.remove();
      ordered.add(commit);
      for (RevCommit parent : commit.getParents()) {
        if (children.merge(parent, -1, Integer::sum) == 0 && commits.contains(parent)) {
          next.add(parent);
        }
      }
    }
    return ordered;
  }

  /**
   * Adds the texts in a folder of a commit that none of its parents has.
   *
   * @param before the same folder in the parents
   */
  private void addChanges(
      ObjectReader objects, RevCommit commit, ObjectId tree, List<ObjectId> before)
      throws IOException {
    try (TreeWalk files = new TreeWalk(objects)) {
      if (!add(files, tree)) {
        return;
      }
      for (ObjectId each : before) {
        add(files, each);
      }
      files.setFilter(TreeFilter.ANY_DIFF);
      while (files.next()) {
        boolean changed = files.getFileMode(0) != FileMode.MISSING;
        List<ObjectId> folders = new ArrayList<>();
        for (int parent = 1; parent < files.getTreeCount(); parent++) {
          changed &= !files.idEqual(0, parent);
          if (files.getFileMode(parent) == FileMode.TREE) {
            folders.add(files.getObjectId(parent));
          }
        }
        if (changed && files.getFileMode(0) == FileMode.TREE) {
          addChanges(objects, commit, files.getObjectId(0), folders);
        } else if (changed && NoteFiles.isNote(files.getNameString())) {
          String id = RevisionHeader.read(commit, "").getId();
          addVersion(files.getNameString(), new Version(id, commit.copy(), files.getObjectId(0)));
        }
      }
    } catch (CorruptObjectException | RuntimeException e) {
      skip("the folder " + tree.name(), e);
    }
  }

  /** Returns false if the folder cannot be read. */
  private boolean add(TreeWalk files, ObjectId tree) throws IOException {
    try {
      files.addTree(tree);
      return true;
    } catch (IOException | RuntimeException e) {
      skip("the folder " + tree.name(), e);
      return false;
    }
  }

  private void addVersion(String file, Version version) {
    String noteId = NoteFiles.noteId(file);
    List<Version> versions = notes.computeIfAbsent(noteId, id -> new ArrayList<>());
    int last = versions.size() - 1;
    if (last >= 0 && versions.get(last).text.equals(version.text)) {
      // The newer commit has only moved the note.
      versions.set(last, version);
    } else {
      versions.add(version);
    }
  }

  /** Returns the id, message and time of a revision. */
  StoredRevision revision(Version version) throws IOException {
    try (RevWalk commits = new RevWalk(repository)) {
      RevCommit commit = commits.parseCommit(version.commit);
      return RevisionHeader.read(commit, commit.getShortMessage());
    }
  }

  /** Returns the text of a revision in UTF-8. Reads it once, and so fails if it is damaged. */
  Streamed text(Version version) throws IOException {
    ObjectLoader blob = repository.open(version.text);
    // Otherwise the import would repeat a save that cannot succeed.
    if (blob.getSize() > StoredText.MAX_BYTES) {
      throw new LargeObjectException.ExceedsLimit(StoredText.MAX_BYTES, blob.getSize());
    }
    if (blob.getSize() > HeapRoom.OWN.maxCopiedBytes()) {
      return Streamed.counted(
          AsciiJson.inUtf8(Streamed.of(blob.getSize(), blob::copyTo), encoding));
    }
    // Without a limit, JGit refuses texts of more than 50 MiB.
    byte[] text = blob.getCachedBytes(StoredText.MAX_BYTES);
    return Streamed.of(new String(text, encoding).getBytes(StandardCharsets.UTF_8));
  }

  /** Frees the memory. */
  @Override
  public void close() {
    if (repository != null) {
      repository.close();
      repository = null;
    }
    if (retried) {
      retries--;
      retried = false;
    }
    open = false;
    notes.clear();
    damage.clear();
  }
}

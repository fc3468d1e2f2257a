// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.storage.transfer;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.hash.Hashing;
import com.google.common.hash.HashingOutputStream;
import com.google.common.io.CountingOutputStream;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.zip.DeflaterOutputStream;
import org.apache.zeppelin.clustering.files.DurableFiles;
import org.apache.zeppelin.clustering.heap.Streamed;
import org.apache.zeppelin.clustering.notes.wire.StoredRevision;
import org.eclipse.jgit.dircache.DirCache;
import org.eclipse.jgit.dircache.DirCacheBuilder;
import org.eclipse.jgit.dircache.DirCacheEntry;
import org.eclipse.jgit.lib.CommitBuilder;
import org.eclipse.jgit.lib.Constants;
import org.eclipse.jgit.lib.FileMode;
import org.eclipse.jgit.lib.ObjectId;
import org.eclipse.jgit.lib.ObjectLoader;
import org.eclipse.jgit.lib.PersonIdent;
import org.eclipse.jgit.lib.Repository;
import org.eclipse.jgit.lib.TreeFormatter;
import org.eclipse.jgit.revwalk.RevCommit;
import org.eclipse.jgit.revwalk.RevSort;
import org.eclipse.jgit.revwalk.RevWalk;
import org.eclipse.jgit.treewalk.EmptyTreeIterator;
import org.eclipse.jgit.treewalk.TreeWalk;
import org.eclipse.jgit.treewalk.filter.TreeFilter;

/**
 * Writes the revisions of all notes as the Git history of a notebook directory, one commit for each
 * revision. All commits of a note have its present file name, because Zeppelin does not follow
 * renames. The same revisions give the same commits, so only new objects are written.
 *
 * <p>Life cycle: new, {@link #add} all revisions, {@link #finish}. Used by one thread.
 */
final class GitExport {

  private static final String CONFIG = "[core]\nrepositoryformatversion = 0\nbare = false\n";
  private static final String BRANCH = "refs/heads/master";

  /** The history before the cluster lost a revision. While it exists, no object is deleted. */
  private static final String BEFORE_LOSS = "refs/heads/before-loss";

  private final Path git;
  private final long freeMinBytes;
  private final DurableFiles disk = new DurableFiles();
  private final List<Change> changes = new ArrayList<>();
  private final Map<String, Long> lastMillis = new HashMap<>();
  private final Map<String, ObjectId> newest = new HashMap<>();
  private final Set<Path> changedFolders = new HashSet<>();

  /** The checksums of the files of this history, by their names in .git. */
  private final Map<String, String> sums = new HashMap<>();

  /** A revision. */
  private static final class Change {
    private final String file;
    private final StoredRevision name;
    private final ObjectId text;
    private final long position;

    private Change(String file, StoredRevision name, ObjectId text, long position) {
      this.file = file;
      this.name = name;
      this.text = text;
      this.position = position;
    }
  }

  /** A tree of Git. Keys are the bytes of names, with a slash after a folder: Git's order. */
  private final class Folder {
    private final Map<String, ObjectId> entries = new TreeMap<>();
    private final Map<String, Folder> folders = new HashMap<>();

    /** Stores the trees that change, and returns the id of this one. */
    private ObjectId with(String file, ObjectId text) throws IOException {
      int slash = file.indexOf('/') + 1;
      if (slash == 0) {
        entries.put(file, text);
      } else {
        String name = file.substring(0, slash);
        Folder folder = folders.computeIfAbsent(name, any -> new Folder());
        entries.put(name, folder.with(file.substring(slash), text));
      }
      TreeFormatter tree = new TreeFormatter();
      entries.forEach(
          (name, id) ->
              tree.append(
                  name.replace("/", "").getBytes(ISO_8859_1),
                  name.endsWith("/") ? FileMode.TREE : FileMode.REGULAR_FILE,
                  id));
      return store(Constants.OBJ_TREE, Streamed.of(tree.toByteArray()));
    }
  }

  /**
   * @param freeMinBytes free disk space that is reserved for other data
   */
  GitExport(Path notebook, long freeMinBytes) throws IOException {
    this.git = notebook.resolve(Constants.DOT_GIT);
    this.freeMinBytes = freeMinBytes;
    for (String folder : List.of("", "objects", "refs", "refs/heads")) {
      disk.createDirectory(git.resolve(folder));
    }
    disk.replace(git.resolve("config"), CONFIG.getBytes(UTF_8));
    write(Constants.HEAD, "ref: " + BRANCH + "\n");
  }

  /**
   * Returns whether another program has created the repository or committed to it. Git and Zeppelin
   * log their commits, and this class does not.
   */
  static boolean isForeign(Path notebook) throws IOException {
    Path git = notebook.resolve(Constants.DOT_GIT);
    Path config = git.resolve("config");
    return Files.isRegularFile(git)
        || Files.exists(git.resolve(Constants.LOGS))
        || (Files.exists(config)
            && !Arrays.equals(Files.readAllBytes(config), CONFIG.getBytes(UTF_8)));
  }

  /**
   * Adds the next revision of a note.
   *
   * @param file of the note, relative to the directory
   */
  void add(String file, StoredRevision name, Streamed text) throws IOException {
    // The revisions of a note keep their order if the clocks of its owners differ.
    long position = lastMillis.merge(file, name.getTimeMillis(), Math::max);
    ObjectId blob = store(Constants.OBJ_BLOB, text);
    if (blob.equals(newest.get(file))) {
      // Two revisions can differ only in JSON escapes. Git lists a commit only for changed files.
      blob =
          store(
              Constants.OBJ_BLOB,
              Streamed.of(
                  text.length() + 1,
                  out -> {
                    text.writeTo(out);
                    out.write('\n');
                  }));
    }
    newest.put(file, blob);
    changes.add(new Change(file, name, blob, position));
  }

  /**
   * Adds all revisions of another directory that this class has written.
   *
   * @param names the new names of files, by their names there; other files keep theirs
   */
  void addRenamed(Path notebook, Map<String, String> names) throws IOException {
    try (Repository from = GitRepositories.at(notebook.resolve(Constants.DOT_GIT)).build();
        RevWalk commits = new RevWalk(from);
        TreeWalk changed = new TreeWalk(from)) {
      if (Files.exists(notebook.resolve(Constants.DOT_GIT).resolve(BRANCH))) {
        commits.markStart(commits.parseCommit(from.resolve(BRANCH)));
      }
      commits.sort(RevSort.TOPO);
      commits.sort(RevSort.REVERSE, true);
      changed.setRecursive(true);
      changed.setFilter(TreeFilter.ANY_DIFF);
      for (RevCommit commit : commits) {
        changed.reset(commit.getTree());
        if (commit.getParentCount() == 0) {
          changed.addTree(new EmptyTreeIterator());
        } else {
          changed.addTree(commit.getParent(0).getTree());
        }
        StoredRevision name = RevisionHeader.read(commit, commit.getFullMessage());
        while (changed.next()) {
          String file = changed.getPathString();
          ObjectLoader text = from.open(changed.getObjectId(0));
          add(names.getOrDefault(file, file), name, Streamed.of(text.getSize(), text::copyTo));
        }
      }
    }
  }

  /**
   * Replaces the previous history.
   *
   * @param whole false if revisions are missing, which the previous history can have
   * @return the checksums of the files, by their names in .git
   */
  Map<String, String> finish(boolean whole) throws IOException {
    changes.sort(Comparator.comparingLong(change -> change.position));
    Folder root = new Folder();
    ObjectId head = null;
    for (Change change : changes) {
      PersonIdent author =
          new PersonIdent(
              "Zeppelin", "", Instant.ofEpochMilli(change.name.getTimeMillis()), ZoneOffset.UTC);
      CommitBuilder commit = new CommitBuilder();
      commit.setTreeId(root.with(new String(change.file.getBytes(UTF_8), ISO_8859_1), change.text));
      commit.setParentIds(head == null ? List.<ObjectId>of() : List.of(head));
      commit.setAuthor(author);
      commit.setCommitter(author);
      commit.setMessage(change.name.getMessage());
      head =
          store(Constants.OBJ_COMMIT, Streamed.of(RevisionHeader.add(commit.build(), change.name)));
    }
    for (Path folder : changedFolders) {
      disk.flushNames(folder);
    }
    Path branch = git.resolve(BRANCH);
    if (!whole && Files.exists(branch) && !Files.exists(git.resolve(BEFORE_LOSS))) {
      disk.replace(git.resolve(BEFORE_LOSS), Files.readAllBytes(branch));
    }
    if (head == null) {
      Files.deleteIfExists(branch);
    } else {
      write(BRANCH, head.name() + "\n");
    }
    writeIndex(newest);
    if (!Files.exists(git.resolve(BEFORE_LOSS))) {
      for (Map.Entry<String, Path> file : NoteFiles.files(git).entrySet()) {
        if (file.getKey().matches("objects/../.*") && !sums.containsKey(file.getKey())) {
          Files.delete(file.getValue());
        }
      }
    }
    return sums;
  }

  /** Without it, Zeppelin's next commit would remove all other notes from the history. */
  private void writeIndex(Map<String, ObjectId> files) throws IOException {
    Files.deleteIfExists(git.resolve("index.lock"));
    DirCache index = GitRepositories.emptyIndex(git);
    DirCacheBuilder builder = index.builder();
    files.forEach(
        (file, text) -> {
          DirCacheEntry entry = new DirCacheEntry(file);
          entry.setFileMode(FileMode.REGULAR_FILE);
          entry.setObjectId(text);
          builder.add(entry);
        });
    if (!index.lock() || !builder.commit()) {
      throw new IOException("the index in " + git + " cannot be written");
    }
    disk.replace(git.resolve("index"), Files.readAllBytes(git.resolve("index")));
  }

  private void write(String name, String text) throws IOException {
    disk.replace(git.resolve(name), text.getBytes(UTF_8));
    sums.put(name, NoteFiles.sum(text.getBytes(UTF_8)));
  }

  /** Stores a loose object. Unlike JGit, this replaces a damaged one. */
  private ObjectId store(int type, Streamed content) throws IOException {
    CountingOutputStream length = new CountingOutputStream(OutputStream.nullOutputStream());
    HashingOutputStream object = new HashingOutputStream(Hashing.sha256(), length);
    ObjectId id = deflate(type, content, object);
    String sum = object.hash().toString();
    String name = "objects/" + id.name().substring(0, 2) + "/" + id.name().substring(2);
    Path file = git.resolve(name);
    if (!Files.exists(file) || !BackupManifest.sum(file).equals(sum)) {
      ExportDirectory.requireSpace(git, length.getCount(), freeMinBytes);
      disk.createDirectory(file.getParent());
      Files.deleteIfExists(file);
      deflate(type, content, new BufferedOutputStream(Files.newOutputStream(file)));
      disk.flushFile(file);
      changedFolders.add(file.getParent());
    }
    sums.put(name, sum);
    return id;
  }

  /** Writes the file of a loose object, and closes the stream. */
  private static ObjectId deflate(int type, Streamed content, OutputStream file)
      throws IOException {
    MessageDigest id = Constants.newMessageDigest();
    try (file;
        OutputStream out = new DigestOutputStream(new DeflaterOutputStream(file), id)) {
      out.write((Constants.typeString(type) + " " + content.length() + "\0").getBytes(UTF_8));
      content.writeTo(out);
    }
    return ObjectId.fromRaw(id.digest());
  }
}

// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.storage.transfer;

import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.apache.zeppelin.clustering.files.PrivateFiles;
import org.apache.zeppelin.clustering.notes.wire.StoredRevision;
import org.apache.zeppelin.clustering.words.Words;
import org.eclipse.jgit.api.Git;
import org.eclipse.jgit.api.errors.GitAPIException;
import org.eclipse.jgit.dircache.DirCache;
import org.eclipse.jgit.dircache.DirCacheEditor;
import org.eclipse.jgit.dircache.DirCacheEntry;
import org.eclipse.jgit.lib.CommitBuilder;
import org.eclipse.jgit.lib.Constants;
import org.eclipse.jgit.lib.FileMode;
import org.eclipse.jgit.lib.NullProgressMonitor;
import org.eclipse.jgit.lib.ObjectId;
import org.eclipse.jgit.lib.ObjectInserter;
import org.eclipse.jgit.lib.PersonIdent;
import org.eclipse.jgit.lib.Ref;
import org.eclipse.jgit.lib.Repository;
import org.eclipse.jgit.revwalk.RevCommit;
import org.eclipse.jgit.revwalk.RevWalk;
import org.eclipse.jgit.storage.file.FileRepositoryBuilder;
import org.eclipse.jgit.transport.FetchConnection;
import org.eclipse.jgit.transport.RefSpec;
import org.eclipse.jgit.transport.RemoteRefUpdate;
import org.eclipse.jgit.transport.Transport;
import org.eclipse.jgit.transport.TransportGitSsh;
import org.eclipse.jgit.transport.URIish;
import org.eclipse.jgit.transport.UsernamePasswordCredentialsProvider;
import org.eclipse.jgit.util.FileUtils;

/**
 * Adds commits to the branch of the Git mirror. Unlike {@link GitExport}, it never replaces a
 * history: each round begins at the remote's newest commit, and no push is forced.
 *
 * <p>A round is {@link #fetch}, commits, and {@link #push}. For one thread.
 */
public final class MirrorBranch {

  private static final String TRACKING = "refs/remotes/mirror/branch";
  private static final String TRAILER = "Zeppelin-Revision: ";
  private static final String NOBODY = "Zeppelin";
  private static final int PUSHES_UNTIL_PACKING = 200;

  /** JGit keeps several smaller files in memory at once, to compute their differences. */
  private static final int BIG_FILE_BYTES = 4 << 20;

  private final MirrorSettings settings;
  private final Path directory;
  private final long freeMinBytes;
  private final String branch;
  private final OpenSsh ssh;

  /** The trailers and ids of the remote's commits. */
  private final Set<String> pushed = new HashSet<>();

  private final Set<String> unpushed = new HashSet<>();
  private Repository repository;
  private String password = "";
  private int pushes;

  /** The remote's newest commit; null if it lacks the branch. */
  private ObjectId tip;

  /** The newest commit of this round, and its files. */
  private ObjectId head;

  private DirCache index;

  /** False if the index has changes of a commit that has failed. */
  private boolean intact;

  /** The remote has declined the commits. It can still accept others. */
  static final class RefusedException extends IOException {
    private static final long serialVersionUID = 1L;

    private RefusedException(String message) {
      super(message);
    }
  }

  /**
   * @param directory for a clone, which the first round replaces
   * @param freeMinBytes free disk space that is reserved for other data
   */
  public MirrorBranch(MirrorSettings settings, Path directory, long freeMinBytes) {
    this.settings = settings;
    this.directory = directory;
    this.freeMinBytes = freeMinBytes;
    this.branch = Constants.R_HEADS + settings.branch;
    this.ssh = new OpenSsh("ssh", settings.sshConfig, directory.resolve("ssh-errors"));
  }

  /** Begins a round. Returns true if the branch has changed since the last one. */
  boolean fetch() throws IOException {
    if (repository == null) {
      create();
    }
    if (pushes >= PUSHES_UNTIL_PACKING) {
      pack();
    }
    ObjectId remote;
    try (Transport transport = open();
        FetchConnection connection = transport.openFetch()) {
      remote = id(connection.getRef(branch));
    }
    if (remote != null && !remote.equals(tip)) {
      ExportDirectory.requireSpace(directory, 0, freeMinBytes);
      try (Transport transport = open()) {
        List<RefSpec> wanted = List.of(new RefSpec("+" + branch + ":" + TRACKING));
        remote = id(transport.fetch(NullProgressMonitor.INSTANCE, wanted).getAdvertisedRef(branch));
      }
    }
    boolean changed = !Objects.equals(remote, tip);
    if (changed) {
      readHistory(remote);
    }
    if (changed || tip == null || !tip.equals(head) || !intact) {
      rewind();
    }
    return changed;
  }

  /** Drops the commits that are not pushed. */
  private void rewind() throws IOException {
    intact = false;
    head = tip;
    unpushed.clear();
    try (RevWalk walk = new RevWalk(repository)) {
      index =
          tip == null
              ? DirCache.newInCore()
              : DirCache.read(walk.getObjectReader(), walk.parseTree(tip));
    }
    intact = true;
  }

  private static ObjectId id(Ref ref) {
    return ref == null ? null : ref.getObjectId();
  }

  /** A crash can leave damaged objects and locks in the former clone. */
  private void create() throws IOException {
    FileUtils.delete(directory.toFile(), FileUtils.RECURSIVE | FileUtils.SKIP_MISSING);
    Repository created =
        new FileRepositoryBuilder().setGitDir(directory.toFile()).setBare().build();
    created.create(true);
    created.getConfig().setInt("core", null, "bigFileThreshold", BIG_FILE_BYTES);
    created.getConfig().setInt("pack", null, "threads", 1);
    created.getConfig().save();
    PrivateFiles.make(directory);
    repository = created;
  }

  void pack() throws IOException {
    pushes = 0;
    try {
      Git.wrap(repository).gc().call();
    } catch (GitAPIException e) {
      throw new IOException(directory + " cannot be packed: " + e.getMessage(), e);
    }
  }

  private void readHistory(ObjectId newest) throws IOException {
    Set<String> found = new HashSet<>();
    try (RevWalk walk = new RevWalk(repository)) {
      if (newest != null) {
        walk.markStart(walk.parseCommit(newest));
      }
      for (RevCommit commit = walk.next(); commit != null; commit = walk.next()) {
        String message = commit.getFullMessage().strip();
        String last = message.substring(message.lastIndexOf('\n') + 1);
        found.add(last.startsWith(TRAILER) ? last : commit.name());
        commit.disposeBody();
      }
    }
    pushed.clear();
    pushed.addAll(found);
    tip = newest;
  }

  /** A revision that was imported from Git has the id of its commit. */
  boolean has(String noteId, String revisionId) {
    return pushed.contains(trailer(noteId, revisionId)) || pushed.contains(revisionId);
  }

  private static String trailer(String noteId, String revisionId) {
    return TRAILER + noteId + "/" + revisionId;
  }

  /** The contents by the names of the files. */
  Map<String, ObjectId> files() {
    Map<String, ObjectId> files = new HashMap<>();
    for (int i = 0; i < index.getEntryCount(); i++) {
      files.put(index.getEntry(i).getPathString(), index.getEntry(i).getObjectId());
    }
    return files;
  }

  boolean isStored(ObjectId content) {
    return repository.hasObject(content);
  }

  ObjectId store(byte[] content) throws IOException {
    ExportDirectory.requireSpace(directory, content.length, freeMinBytes);
    try (ObjectInserter objects = repository.newObjectInserter()) {
      ObjectId id = objects.insert(Constants.OBJ_BLOB, content);
      objects.flush();
      return id;
    }
  }

  /**
   * Commits the files that differ, if there are any.
   *
   * @param files the contents by name; the zero id removes a file
   */
  void commit(Map<String, ObjectId> files, String message) throws IOException {
    Map<String, ObjectId> changes = new HashMap<>(files);
    changes
        .entrySet()
        .removeIf(
            file -> {
              DirCacheEntry present = index.getEntry(file.getKey());
              return present != null && present.getObjectId().equals(file.getValue());
            });
    if (!changes.isEmpty()) {
      commit(changes, message + "\n", new PersonIdent(NOBODY, settings.email));
    }
  }

  /** Commits a revision, also if an earlier commit already has its text. */
  void commit(
      Map<String, ObjectId> file, String noteId, StoredRevision name, Optional<String> author)
      throws IOException {
    String user = Words.printable(author.orElse("")).replaceAll("[<>]", " ").strip();
    String trailer = trailer(noteId, name.getId());
    commit(
        file,
        Words.printableLines(name.getMessage()).strip() + "\n\n" + trailer + "\n",
        new PersonIdent(
            user.isEmpty() ? NOBODY : user,
            user.contains("@") ? user : settings.email,
            Math.max(0, name.getTimeMillis()),
            0));
    unpushed.add(trailer);
  }

  private void commit(Map<String, ObjectId> changes, String message, PersonIdent author)
      throws IOException {
    intact = false;
    DirCacheEditor editor = index.editor();
    changes.forEach((file, content) -> editor.add(edit(file, content)));
    editor.finish();
    try (ObjectInserter objects = repository.newObjectInserter()) {
      CommitBuilder commit = new CommitBuilder();
      commit.setTreeId(index.writeTree(objects));
      commit.setParentIds(head == null ? List.<ObjectId>of() : List.of(head));
      commit.setAuthor(author);
      commit.setCommitter(new PersonIdent(NOBODY, settings.email));
      commit.setMessage(message);
      head = objects.insert(commit);
      objects.flush();
    }
    intact = true;
  }

  /** Commits only the id of a revision, so that no server pushes the revision again. */
  void skip(String noteId, String revisionId) throws IOException {
    String trailer = trailer(noteId, revisionId);
    String message = "Skip a revision that the remote has refused\n\n" + trailer + "\n";
    commit(Map.of(), message, new PersonIdent(NOBODY, settings.email));
    unpushed.add(trailer);
  }

  private static DirCacheEditor.PathEdit edit(String file, ObjectId content) {
    return content.equals(ObjectId.zeroId())
        ? new DirCacheEditor.DeletePath(file)
        : new DirCacheEditor.PathEdit(file) {
          @Override
          public void apply(DirCacheEntry entry) {
            entry.setFileMode(FileMode.REGULAR_FILE);
            entry.setObjectId(content);
          }
        };
  }

  /**
   * Fails if the branch has changed meanwhile; the next round begins there.
   *
   * @throws RefusedException the commits are dropped, and the round can continue with others
   */
  void push() throws IOException {
    if (Objects.equals(head, tip)) {
      return;
    }
    pushes++;
    RemoteRefUpdate update =
        new RemoteRefUpdate(repository, head.name(), branch, false, TRACKING, tip);
    String messages;
    try (Transport transport = open()) {
      messages = transport.push(NullProgressMonitor.INSTANCE, List.of(update)).getMessages();
    }
    if (update.getStatus() != RemoteRefUpdate.Status.OK) {
      String reason = Objects.toString(update.getMessage(), update.getStatus().name());
      String refusal =
          "The remote has refused the push: "
              + (messages.isBlank() ? reason : messages.strip() + " (" + reason + ")");
      if (update.getStatus() == RemoteRefUpdate.Status.REJECTED_OTHER_REASON) {
        rewind();
        throw new RefusedException(refusal);
      }
      throw new IOException(refusal);
    }
    tip = head;
    pushed.addAll(unpushed);
    unpushed.clear();
  }

  private Transport open() throws IOException {
    try {
      // Each time, so that a new token needs no restart.
      if (settings.passwordFile.isPresent()) {
        password = Files.readString(settings.passwordFile.get()).strip();
      }
    } catch (IOException e) {
      throw new IOException("The file with the password cannot be read: " + e, e);
    }
    try {
      Transport transport = Transport.open(repository, new URIish(settings.url));
      transport.setTimeout(
          (int) Math.min(Short.MAX_VALUE, TimeUnit.MILLISECONDS.toSeconds(settings.timeoutMillis)));
      transport.setCredentialsProvider(
          new UsernamePasswordCredentialsProvider(settings.user, password));
      if (transport instanceof TransportGitSsh) {
        ((TransportGitSsh) transport).setSshSessionFactory(ssh);
      }
      return transport;
    } catch (URISyntaxException e) {
      throw new IOException("Invalid URL: " + e.getMessage(), e);
    }
  }

  /**
   * Adds the messages of ssh to a failure, and removes the password, which the
   * answer of a remote can repeat.
   *
   * @param failure empty if there was none
   */
  String explain(String failure) {
    String errors = ssh.takeErrors();
    String text = failure.isEmpty() || errors.isEmpty() ? failure : errors + " (" + failure + ")";
    return password.isEmpty() ? text : text.replace(password, "***");
  }
}

// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.storage.transfer;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.files.PrivateFiles;
import org.apache.zeppelin.clustering.files.SavedText;
import org.apache.zeppelin.clustering.heap.Streamed;
import org.apache.zeppelin.clustering.notes.wire.StoredRevision;
import org.apache.zeppelin.clustering.words.Words;
import org.eclipse.jgit.dircache.DirCache;
import org.eclipse.jgit.dircache.DirCacheEditor;
import org.eclipse.jgit.dircache.DirCacheEntry;
import org.eclipse.jgit.errors.MissingObjectException;
import org.eclipse.jgit.internal.storage.pack.PackWriter;
import org.eclipse.jgit.lib.CommitBuilder;
import org.eclipse.jgit.lib.Constants;
import org.eclipse.jgit.lib.EmptyProgressMonitor;
import org.eclipse.jgit.lib.FileMode;
import org.eclipse.jgit.lib.NullProgressMonitor;
import org.eclipse.jgit.lib.ObjectId;
import org.eclipse.jgit.lib.ObjectInserter;
import org.eclipse.jgit.lib.PersonIdent;
import org.eclipse.jgit.lib.ProgressMonitor;
import org.eclipse.jgit.lib.Ref;
import org.eclipse.jgit.lib.Repository;
import org.eclipse.jgit.revwalk.ObjectWalk;
import org.eclipse.jgit.revwalk.RevCommit;
import org.eclipse.jgit.revwalk.RevObject;
import org.eclipse.jgit.revwalk.RevWalk;
import org.eclipse.jgit.transport.CredentialItem;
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
 * <p>The clone keeps all commits, but only the files of the newest one. A push needs no more.
 *
 * <p>A round is {@link #fetch}, commits, and {@link #push}. For one thread.
 */
public final class MirrorBranch {

  /** Has the mark of the cluster that owns the branch. */
  private static final String OWNER_FILE = ".cluster-owner.json";

  private static final int OWNER_BYTES = 4_096;

  private static final String TRACKING = "refs/remotes/mirror/branch";
  private static final String TRAILER = "Zeppelin-Revision: ";
  private static final String NOBODY = "Zeppelin";
  private static final int PUSHES_UNTIL_PACKING = 200;
  private static final long GROWTH_BYTES = 4 << 20;

  /** The usual size of a commit in a pack, rounded up. */
  private static final long COMMIT_BYTES = 300;

  /** The mirror stops this far above the reserve at which saves stop. */
  private static final long ROOM_FOR_SAVES_BYTES = 256 << 20;

  /** JGit keeps several smaller files in memory at once, to compute their differences. */
  private static final int BIG_FILE_BYTES = 4 << 20;

  private final Config settings;
  private final Path directory;
  private final LongSupplier freeBytes;
  private final String branch;
  private final OpenSsh ssh;

  /** The trailers and ids of the remote's commits. */
  private final Set<String> pushed = new HashSet<>();

  private final Set<String> unpushed = new HashSet<>();
  private Repository repository;
  private String password = "";
  private int pushes;

  /** The size of the clone after the last {@link #pack}. */
  private long packedBytes;

  /** The remote's newest commit; null if it lacks the branch. */
  private ObjectId tip;

  /** The newest commit of this round, and its files. */
  private ObjectId head;

  private DirCache index;
  private Optional<String> mark = Optional.empty();
  private Supplier<Optional<String>> commitMark = Optional::empty;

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
   * @param freeBytes the disk space that is left for saves
   */
  public MirrorBranch(Config settings, Path directory, LongSupplier freeBytes) {
    this.settings = settings;
    this.directory = directory;
    this.freeBytes = freeBytes;
    this.branch = Constants.R_HEADS + settings.get(Settings.MIRROR_BRANCH);
    this.ssh =
        new OpenSsh(
            "ssh", settings.get(Settings.MIRROR_SSH_CONFIG_FILE), directory.resolve("ssh-errors"));
  }

  /** Begins a round. Returns true if the branch has changed since the last one, or is absent. */
  boolean fetch() throws IOException {
    commitMark = Optional::empty;
    requireSpace(0);
    boolean changed;
    try {
      changed = follow();
    } catch (MissingObjectException e) {
      // After a reset or a revert, the branch has old folders, which the clone has dropped.
      discard();
      changed = follow();
    }
    if (pushes >= PUSHES_UNTIL_PACKING || size() > 2 * packedBytes + GROWTH_BYTES) {
      pack();
    }
    return changed;
  }

  private boolean follow() throws IOException {
    if (repository == null) {
      create();
    }
    ObjectId remote;
    try (Transport transport = open();
        FetchConnection connection = transport.openFetch()) {
      remote = id(connection.getRef(branch));
    }
    if (remote != null && !remote.equals(tip)) {
      remote = download();
    }
    boolean changed = remote == null || !Objects.equals(remote, tip);
    if (changed) {
      readHistory(remote);
    }
    if (changed || !tip.equals(head) || !intact) {
      rewind();
    }
    mark = readOwnerFile();
    return changed;
  }

  private Optional<String> readOwnerFile() throws IOException {
    DirCacheEntry file = index.getEntry(OWNER_FILE);
    if (file == null) {
      return Optional.empty();
    }
    try (InputStream in = repository.open(file.getObjectId()).openStream()) {
      return Optional.of(new String(in.readNBytes(OWNER_BYTES), StandardCharsets.UTF_8).strip());
    }
  }

  /** The mark of the branch's owner, as of this round. */
  Optional<String> mark() {
    return mark;
  }

  /** Pushes a mark, unless the branch has changed since {@link #fetch}. */
  void pushMark(String text) throws IOException {
    commit(Map.of(OWNER_FILE, storeMark(text)), "Name the cluster that owns this branch");
    push();
    mark = Optional.of(text);
  }

  /** Each further commit of this round also replaces the mark, so that it covers all texts. */
  void markCommits(Supplier<Optional<String>> present) {
    commitMark = present;
  }

  private ObjectId storeMark(String text) throws IOException {
    return store((text + "\n").getBytes(StandardCharsets.UTF_8));
  }

  /**
   * Whether a mirror of any release has written the branch, not only people or a plain Zeppelin.
   */
  boolean isMirror() {
    return index.getEntry(NoteFiles.PATHS) != null;
  }

  /** Returns the remote's newest commit. */
  private ObjectId download() throws IOException {
    AtomicBoolean full = new AtomicBoolean();
    ProgressMonitor untilFull =
        new EmptyProgressMonitor() {
          @Override
          public boolean isCancelled() {
            full.compareAndSet(false, !hasSpace(0));
            return full.get();
          }
        };
    try (Transport transport = open()) {
      // A thin pack has differences to old files.
      transport.setFetchThin(false);
      List<RefSpec> wanted = List.of(new RefSpec("+" + branch + ":" + TRACKING));
      Ref newest = transport.fetch(untilFull, wanted).getAdvertisedRef(branch);
      if (!full.get()) {
        return id(newest);
      }
    } catch (IOException e) {
      if (!full.get()) {
        throw e;
      }
    }
    discard();
    throw noSpace();
  }

  private boolean hasSpace(long bytes) {
    return freeBytes.getAsLong() - bytes >= ROOM_FOR_SAVES_BYTES;
  }

  private void requireSpace(long bytes) throws IOException {
    if (!hasSpace(bytes)) {
      throw noSpace();
    }
  }

  private IOException noSpace() {
    return new IOException("The disk with " + directory + " has too little space for the mirror");
  }

  /** Between rounds: deletes the clone if it is from an earlier start, or saves need the space. */
  void freeSpace() throws IOException {
    if (repository == null || !hasSpace(0)) {
      discard();
    }
  }

  private void discard() throws IOException {
    if (repository != null) {
      repository.close();
    }
    repository = null;
    tip = null;
    packedBytes = 0;
    FileUtils.delete(directory.toFile(), FileUtils.RECURSIVE | FileUtils.SKIP_MISSING);
  }

  /** Of the clone, in bytes. */
  long size() throws IOException {
    try (Stream<Path> files = Files.find(directory, 3, (file, kind) -> kind.isRegularFile())) {
      return files.mapToLong(file -> file.toFile().length()).sum();
    }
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

  /** A crash can leave damaged objects and locks in the previous clone. */
  private void create() throws IOException {
    discard();
    Repository created = openClone();
    created.create(true);
    created.getConfig().setInt("core", null, "bigFileThreshold", BIG_FILE_BYTES);
    created.getConfig().setInt("pack", null, "threads", 1);
    created.getConfig().save();
    PrivateFiles.make(directory);
    repository = created;
  }

  private Repository openClone() throws IOException {
    return GitRepositories.at(directory).setBare().build();
  }

  /** Replaces all objects by one pack without old files and unpushed commits. */
  void pack() throws IOException {
    pushes = 0;
    if (tip == null) {
      create();
      return;
    }
    try {
      Path next = directory.resolve("next-objects");
      writePack(Files.createDirectories(next.resolve("pack")));
      repository.close();
      FileUtils.delete(directory.resolve("objects").toFile(), FileUtils.RECURSIVE);
      Files.move(next, directory.resolve("objects"));
      repository = openClone();
      packedBytes = size();
    } catch (IOException | RuntimeException | OutOfMemoryError e) {
      discard();
      throw e;
    }
  }

  private void writePack(Path target) throws IOException {
    try (ObjectWalk files = new ObjectWalk(repository);
        RevWalk commits = new RevWalk(repository);
        PackWriter writer = new PackWriter(repository)) {
      List<RevObject> kept = new ArrayList<>();
      commits.setRetainBody(false);
      commits.markStart(commits.parseCommit(tip));
      commits.forEach(kept::add);
      files.markStart(files.parseTree(tip));
      long bytes = kept.size() * COMMIT_BYTES;
      for (RevObject each = files.nextObject(); each != null; each = files.nextObject()) {
        if (isStored(each)) {
          kept.add(each);
          bytes += files.getObjectReader().getObjectSize(each, each.getType());
        }
      }
      requireSpace(Math.min(bytes, size()));
      writer.preparePack(kept.iterator());
      String name = "pack-" + tip.name();
      try (OutputStream pack = output(target.resolve(name + ".pack"));
          OutputStream packIndex = output(target.resolve(name + ".idx"))) {
        writer.writePack(NullProgressMonitor.INSTANCE, NullProgressMonitor.INSTANCE, pack);
        writer.writeIndex(packIndex);
      }
    }
  }

  private static OutputStream output(Path file) throws IOException {
    return new BufferedOutputStream(Files.newOutputStream(file));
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

  boolean isStored(ObjectId content) throws IOException {
    return repository.getObjectDatabase().has(content);
  }

  ObjectId store(byte[] content) throws IOException {
    requireSpace(content.length);
    try (ObjectInserter objects = repository.newObjectInserter()) {
      ObjectId id = objects.insert(Constants.OBJ_BLOB, content);
      objects.flush();
      return id;
    }
  }

  /** The same for any length. JGit reads a long content from a file. */
  ObjectId store(Streamed content) throws IOException {
    if (content.isInMemory()) {
      return store(content.whole());
    }
    requireSpace(2 * content.length());
    Path file = directory.resolve("next-file");
    try (ObjectInserter objects = repository.newObjectInserter()) {
      try (OutputStream out = output(file)) {
        content.writeTo(out);
      }
      try (InputStream in = Files.newInputStream(file)) {
        ObjectId id = objects.insert(Constants.OBJ_BLOB, Files.size(file), in);
        objects.flush();
        return id;
      }
    } finally {
      Files.deleteIfExists(file);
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
      commit(changes, message + "\n", new PersonIdent(NOBODY, settings.get(Settings.MIRROR_EMAIL)));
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
            user.contains("@") ? user : settings.get(Settings.MIRROR_EMAIL),
            Instant.ofEpochMilli(Math.max(0, name.getTimeMillis())),
            ZoneOffset.UTC));
    unpushed.add(trailer);
  }

  private void commit(Map<String, ObjectId> changes, String message, PersonIdent author)
      throws IOException {
    requireSpace(0);
    intact = false;
    DirCacheEditor editor = index.editor();
    changes.forEach((file, content) -> editor.add(edit(file, content)));
    Optional<String> present = commitMark.get();
    if (present.isPresent()) {
      editor.add(edit(OWNER_FILE, storeMark(present.get())));
    }
    editor.finish();
    try (ObjectInserter objects = repository.newObjectInserter()) {
      CommitBuilder commit = new CommitBuilder();
      commit.setTreeId(index.writeTree(objects));
      commit.setParentIds(head == null ? List.<ObjectId>of() : List.of(head));
      commit.setAuthor(author);
      commit.setCommitter(new PersonIdent(NOBODY, settings.get(Settings.MIRROR_EMAIL)));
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
    commit(Map.of(), message, new PersonIdent(NOBODY, settings.get(Settings.MIRROR_EMAIL)));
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
      if (settings.get(Settings.MIRROR_PASSWORD_FILE).isPresent()) {
        password = SavedText.read(settings.get(Settings.MIRROR_PASSWORD_FILE).get()).strip();
      }
    } catch (IOException e) {
      throw new IOException("The file with the password cannot be read: " + e, e);
    }
    try {
      URIish remote = new URIish(settings.get(Settings.MIRROR_URL));
      Transport transport = Transport.open(repository, remote);
      transport.setTimeout(
          (int)
              Math.min(
                  Short.MAX_VALUE,
                  TimeUnit.MILLISECONDS.toSeconds(settings.get(Settings.MIRROR_TIMEOUT_MS))));
      transport.setCredentialsProvider(
          new UsernamePasswordCredentialsProvider(settings.get(Settings.MIRROR_USER), password) {
            @Override
            public boolean get(URIish asking, CredentialItem... items) {
              // JGit also asks for the target of a redirect.
              return Objects.equals(asking.getHost(), remote.getHost()) && super.get(asking, items);
            }
          });
      if (transport instanceof TransportGitSsh) {
        ((TransportGitSsh) transport).setSshSessionFactory(ssh);
      }
      return transport;
    } catch (URISyntaxException e) {
      throw new IOException("Invalid URL: " + e.getMessage(), e);
    }
  }

  /**
   * Adds the messages of ssh to a failure, and removes the password, which the answer of a remote
   * can repeat.
   *
   * @param failure empty if there was none
   */
  String explain(String failure) {
    String errors = ssh.takeErrors();
    String text = failure.isEmpty() || errors.isEmpty() ? failure : errors + " (" + failure + ")";
    return password.isEmpty() ? text : text.replace(password, "***");
  }
}

// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.storage;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.content.ImportOrder;
import org.apache.zeppelin.clustering.content.Pointers;
import org.apache.zeppelin.clustering.content.Replicas;
import org.apache.zeppelin.clustering.content.Retention;
import org.apache.zeppelin.clustering.files.DurableFiles;
import org.apache.zeppelin.clustering.heap.Streamed;
import org.apache.zeppelin.clustering.install.NotebookUpdates;
import org.apache.zeppelin.clustering.metadata.Blocking;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.state.RecoveryMark;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.ContentEntry;
import org.apache.zeppelin.clustering.metadata.wire.PathEntry;
import org.apache.zeppelin.clustering.metadata.wire.SegmentPointer;
import org.apache.zeppelin.clustering.metadata.wire.StoreEntry;
import org.apache.zeppelin.clustering.notes.wire.StoredRevision;
import org.apache.zeppelin.clustering.reconcile.Reconciler;
import org.apache.zeppelin.clustering.reconcile.Task;
import org.apache.zeppelin.clustering.rpc.SegmentCalls;
import org.apache.zeppelin.clustering.segments.SegmentRef;
import org.apache.zeppelin.clustering.segments.TextReader;
import org.apache.zeppelin.clustering.servers.Peers;
import org.apache.zeppelin.clustering.servers.ScheduleClock;
import org.apache.zeppelin.clustering.servers.wire.NoteCopies;
import org.apache.zeppelin.clustering.servers.wire.ServerLoad;
import org.apache.zeppelin.clustering.storage.remote.RemoteCopy;
import org.apache.zeppelin.clustering.storage.transfer.BackupReport;
import org.apache.zeppelin.clustering.storage.transfer.BackupRoom;
import org.apache.zeppelin.clustering.storage.transfer.BackupSchedule;
import org.apache.zeppelin.clustering.storage.transfer.CredentialsFile;
import org.apache.zeppelin.clustering.storage.transfer.ExportDirectory;
import org.apache.zeppelin.clustering.storage.transfer.FileNames;
import org.apache.zeppelin.clustering.storage.transfer.GitMirror;
import org.apache.zeppelin.clustering.storage.transfer.ImportMarker;
import org.apache.zeppelin.clustering.storage.transfer.MirrorBranch;
import org.apache.zeppelin.clustering.storage.transfer.NoteBackup;
import org.apache.zeppelin.clustering.storage.transfer.NoteExport;
import org.apache.zeppelin.clustering.storage.transfer.NoteFiles;
import org.apache.zeppelin.clustering.storage.transfer.NotePaths;
import org.apache.zeppelin.clustering.storage.transfer.NoteSalvage;
import org.apache.zeppelin.clustering.storage.transfer.NoteSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the notes on the disks of the servers. A saved note is on the disks of a majority.
 *
 * <p>Life cycle: new, {@link #start started}, {@link #close closed}. Any thread may call.
 */
public final class OwnStorage implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(OwnStorage.class);
  private static final long PERIOD_MILLIS = 1_000;
  private static final int HEAP_PART = 8;
  private static final long EXPIRY_MILLIS = 60_000;

  /** Other programs fill a disk without a trace in the log. */
  private static final long SPACE_MILLIS = 5_000;

  /** Calls that wait for the disk must fail before the timeout of the caller. */
  private static final int DISK_WAIT_PART = 4;

  /** Calls that read from the disk, and those that write, may each occupy an eighth. */
  private static final int DISK_CALLS_PART = 8;

  /** The messages between servers must be at least this long. */
  public static final int MIN_CALL_BYTES = 2 * SegmentTransfer.PART_BYTES;

  private final Metadata metadata;
  private final Config settings;
  private final Path directory;
  private final Optional<Path> formerDirectory;
  private final NoteDisk disk;
  private final SegmentTransfer transfer;
  private final SegmentService service;
  private final SegmentReplication replication;
  private final NoteMonitors writes = new NoteMonitors();
  private final NoteCommitter committer;
  private final NoteTexts texts;
  private final NoteRevisions revisions;
  private final NoteVersions history;
  private final NoteCreation creation;
  private final RecycleBin bin;
  private final HistorySpace space;
  private final ScheduleClock clock;
  private final NotePaths paths;
  private final SegmentRepair repair;
  private final StorageDuties duties;
  private final SegmentScrub scrub;
  private final PatchFolding folding;
  private final Optional<NoteExport> copies;
  private final NoteSource source;
  private final NoteBackup backup;
  private final Optional<BackupSchedule> schedule;
  private final Reconciler reconciler;
  private final Task repairing;
  private final Task scrubbing;
  private final Task freeing;

  /** The backups, the mirror and the expiry of the history. A stop does not wait for them. */
  private final List<Task> exports = new CopyOnWriteArrayList<>();

  /** True while the notes that this server has to import are out of date. */
  private volatile boolean importRefused;

  /** The real paths of the notes to import, by id, if they come from a backup. */
  private volatile Map<String, String> formerPaths = Map.of();

  private volatile OptionalLong missingBytes = OptionalLong.empty();
  private volatile Supplier<List<ServerLoad>> reports = List::of;
  private volatile Optional<GitMirror> mirror = Optional.empty();
  private volatile Optional<RemoteCopy> remote = Optional.empty();

  /** Supplies the text of a note in UTF-8. */
  @FunctionalInterface
  public interface Text {
    byte[] get() throws IOException;
  }

  /**
   * @param directory for the notes
   * @param formerDirectory has the notes to import; empty if they are in another kind of storage
   * @param names of the files in the plain copy and in backups
   */
  public OwnStorage(
      Metadata metadata,
      Reconciler reconciler,
      Peers peers,
      Config settings,
      Path directory,
      Optional<Path> formerDirectory,
      FileNames names,
      ScheduleClock clock) {
    this.clock = clock;
    this.directory = directory;
    this.formerDirectory = formerDirectory;
    this.metadata = metadata;
    this.settings = settings;
    this.disk =
        new NoteDisk(
            directory, settings.get(Settings.NOTES_FREE_MIN_BYTES), System::currentTimeMillis);
    this.transfer =
        new SegmentTransfer(
            metadata.serverId(), disk, peers, settings.get(Settings.CALL_TIMEOUT_MS));
    this.repair = new SegmentRepair(disk, transfer);
    this.service =
        new SegmentService(
            disk,
            transfer,
            repair,
            Math.max(1, settings.get(Settings.RPC_THREADS_MAX) / DISK_CALLS_PART),
            settings.get(Settings.CALL_TIMEOUT_MS) / DISK_WAIT_PART);
    this.replication =
        new SegmentReplication(
            metadata.serverId(), disk, transfer, repair::recheck, System::nanoTime);
    NoteTextCache recent = new NoteTextCache(Runtime.getRuntime().maxMemory() / HEAP_PART);
    this.committer = new NoteCommitter(metadata, replication, recent);
    this.texts = new NoteTexts(metadata, disk, transfer, committer, recent);
    this.revisions = new NoteRevisions(metadata, transfer, texts, committer, clock::estimate);
    this.history =
        new NoteVersions(
            metadata,
            texts,
            committer,
            writes,
            new Retention(settings),
            clock::estimate,
            () -> clock.now().isPresent(),
            System::nanoTime);
    this.creation = new NoteCreation(metadata, texts, committer, history);
    this.bin =
        new RecycleBin(
            metadata, texts, committer, creation, settings.get(Settings.HISTORY_REMOVED_MS));
    this.space = new HistorySpace(metadata, disk, bin);
    this.folding = new PatchFolding(metadata, texts, writes);
    this.paths = new NotePaths(metadata);
    this.duties =
        new StorageDuties(
            metadata, disk, peers, transfer, repair, settings.get(Settings.CALL_TIMEOUT_MS));
    this.source = new Source();
    this.scrub = new SegmentScrub(metadata::local, disk, repair, System::currentTimeMillis);
    this.reconciler = reconciler;
    this.repairing = reconciler.single("note-repair", duties::run).lengthy();
    this.scrubbing = reconciler.single("note-scrub", this::foldAndScrub).lengthy();
    this.freeing = reconciler.single("history-space", this::makeRoom).lengthy();
    this.copies =
        settings
            .get(Settings.NOTES_COPY_DIR)
            .map(
                copy ->
                    new NoteExport(
                        metadata,
                        new ExportDirectory(
                            copy,
                            settings.get(Settings.NOTES_FREE_MIN_BYTES),
                            names,
                            new DurableFiles()),
                        source::stream,
                        System::nanoTime,
                        System::currentTimeMillis));
    this.backup =
        new NoteBackup(source, names, new BackupRoom(settings)::reserve, System::currentTimeMillis);
    this.schedule =
        Optional.of(new BackupSchedule(settings, this::backupFolder, System::currentTimeMillis))
            .filter(any -> settings.get(Settings.BACKUP_INTERVAL_MS) > 0);
  }

  /**
   * Starts to complete the notes on this server. The metadata must have been started.
   *
   * @throws IllegalStateException to refuse another server that has a shared storage
   */
  public void start() {
    String sharing = transfer.storageConflict();
    if (!sharing.isEmpty()) {
      throw new IllegalStateException(sharing);
    }
    repair.onRecheck(() -> repairing.wakeAfter(PERIOD_MILLIS));
    repairing.onLog(PERIOD_MILLIS).wake();
    scrubbing.onLog(PERIOD_MILLIS);
    freeing.onLog(PERIOD_MILLIS).every(SPACE_MILLIS);
    copies.ifPresent(each -> each.start(reconciler));
  }

  private boolean foldAndScrub() {
    boolean folded = folding.run();
    return scrub.run() && folded;
  }

  private boolean makeRoom() throws IOException {
    if (!disk.isOpen()) {
      return false;
    }
    space.count();
    File files = directory.toFile();
    // A disk without a size has failed, and no deletion helps.
    missingBytes =
        files.getTotalSpace() == 0
            ? OptionalLong.empty()
            : HistorySpace.missing(
                files.getUsableSpace() - settings.get(Settings.NOTES_FREE_MIN_BYTES));
    space.follow(reports, System.nanoTime());
    return true;
  }

  /**
   * Lets the history give way to saves. The supplier returns the last heartbeats, and may block.
   */
  public void followDisks(Supplier<List<ServerLoad>> heartbeats) {
    reports = heartbeats;
  }

  /** Starts to delete old versions and removed notes. One wrong clock deletes nothing. */
  public void startExpiry(HistoryExpiry.Claims claims) {
    HistoryExpiry expiry = new HistoryExpiry(metadata, history, bin, settings, claims);
    export(
        reconciler
            .task("history-expiry", expiry::settle)
            .keys(
                () ->
                    clock.now().isPresent()
                        ? expiry.due(clock.estimate(), metadata.status().leading())
                        : Set.of())
            .every(EXPIRY_MILLIS));
  }

  public NoteVersions history() {
    return history;
  }

  public UnsavedFiles unsavedFiles() {
    return new UnsavedFiles(metadata, history, directory.resolveSibling("unsaved"));
  }

  public RecycleBin recycleBin() {
    return bin;
  }

  /** Does not block, and can be a second old. */
  public HistorySpace.Share historyShare() {
    return space.share();
  }

  /** Handles the calls of other servers. */
  public SegmentCalls rpc() {
    return service;
  }

  /**
   * Saves a note that this server has claimed. When this method returns, the text is on the disks
   * of a majority of the servers.
   *
   * @param claim log index of the claim
   * @param text asked for when no other write of the note is in progress
   * @throws IOException if it is not certain that the note was saved; the message is a clause
   */
  public void save(String noteId, long claim, Text text) throws IOException {
    synchronized (writes.of(noteId)) {
      byte[] bytes = text.get();
      if (!creation.saveDraft(noteId, claim, bytes)) {
        history.save(noteId, claim, bytes, folding.admits(noteId, claim));
      }
    }
  }

  /**
   * Lets the first {@link #save} of a draft create this note. Call this when the tree has the
   * draft.
   */
  public void addDraft(NewNote note) throws IOException {
    creation.addDraft(note);
  }

  /** Empty unless the note is a draft of this server. Does not block. */
  public Optional<NewNote> draft(String noteId) {
    return creation.draft(noteId);
  }

  /** Makes the first text of a new note a revision too, as {@link #checkpoint} would. */
  public NewNote withCheckpoint(NewNote note, String message, Optional<String> author) {
    StoredRevision name = revisions.name(message);
    return note.withNameOfText(name).with(ofAuthor(name, author));
  }

  /**
   * Creates a note that is no draft, in one log entry.
   *
   * @param claim log index of this server's claim on the note's id
   * @param text in UTF-8
   * @throws IOException if it is not certain that the note was created; the message is a clause
   */
  public void add(NewNote note, long claim, Streamed text) throws IOException {
    creation.add(note, claim, text);
  }

  /**
   * As {@link #add}, for many small notes. One log entry creates all or none.
   *
   * @param notes with their texts; not empty. None has a history, or the id of a removed note
   */
  public void addAll(Map<NewNote, byte[]> notes, long claim) throws IOException {
    creation.addAll(notes, claim);
  }

  /** State of the notes on the disk of this server. Returns at once. */
  public NoteCopies state() {
    NoteCopies state = paths.withImport(repair.state()).deepCopy();
    missingBytes.ifPresent(state::setMissingBytes);
    return state;
  }

  /** Disk space in bytes that notes can still use. */
  public long freeBytes() {
    // The directory is created when the cluster has own storage.
    Path present = Files.exists(directory) ? directory : directory.getParent();
    return Math.max(
        0, present.toFile().getUsableSpace() - settings.get(Settings.NOTES_FREE_MIN_BYTES));
  }

  /**
   * Call this before notes of another storage are saved. {@link #state} then has the progress.
   *
   * @throws IOException if these notes are out of date
   */
  public void imports(Collection<String> noteIds) throws IOException {
    paths.imports(noteIds);
    if (formerDirectory.isPresent()) {
      Row<StoreEntry> store = metadata.local().row(Schema.NOTE_STORE).orElseThrow();
      ImportMarker marker = new ImportMarker(formerDirectory.get());
      String id = store.value().getId();
      importRefused = marker.isOfAnotherStore(id) && !new ImportOrder(store).isComplete();
      marker.mark(id);
      formerPaths = NoteFiles.paths(formerDirectory.get());
    }
  }

  /**
   * The real path of a note that this server {@link #imports}; empty unless it is from a backup.
   */
  public Optional<String> formerPath(String noteId) {
    return Optional.ofNullable(formerPaths.get(noteId));
  }

  /** False until a new cluster can save notes, and while it would be one without the old notes. */
  public boolean isUsable() {
    return !importRefused && metadata.local().has(Schema.NOTE_STORE);
  }

  /**
   * Reads the text of a note in UTF-8. The caller must not change the bytes. If a part is on no
   * disk, this returns the newest whole state, with a first paragraph that says so.
   */
  public byte[] read(String noteId) throws IOException {
    // A failure counts as a loss only if the pointer has not changed since.
    Optional<Row<ContentEntry>> content = metadata.local().row(Schema.CONTENTS, noteId);
    try {
      return texts.read(noteId);
    } catch (NoCopyException e) {
      try {
        if (content.isEmpty() || !NoteSalvage.isLost(source, content.get(), e)) {
          throw e;
        }
        NoteSalvage state = NoteSalvage.of(source, noteId, content.get());
        LOG.error("Note opened at its newest whole state note={} cause={}", noteId, e.getMessage());
        Optional<PathEntry> path = metadata.local().value(Schema.PATHS, noteId);
        return state.withNotice(noteId, path.map(PathEntry::getPath).orElse(noteId));
      } catch (MetadataException noMajority) {
        e.addSuppressed(noMajority);
        throw e;
      }
    }
  }

  /**
   * Adds the last saved text of a note to its revisions.
   *
   * @param claim log index of this server's claim on the note
   * @param author only the Git mirror shows it
   * @return empty if nothing has changed since the last revision
   * @throws IOException if it is not certain that the revision was saved; the message is a clause
   */
  public Optional<StoredRevision> checkpoint(
      String noteId, long claim, String message, Optional<String> author) throws IOException {
    StoredRevision name = revisions.name(message);
    synchronized (writes.of(noteId)) {
      return revisions.add(noteId, claim, name, ofAuthor(name, author));
    }
  }

  private List<Command> ofAuthor(StoredRevision revision, Optional<String> author) {
    return mirror.isPresent() && author.isPresent()
        ? List.of(GitMirror.author(revision.getId(), author.get()))
        : List.of();
  }

  /** The revisions of a note, the newest last. */
  public List<StoredRevision> revisions(String noteId) throws IOException {
    return revisions.list(noteId);
  }

  /** Reads the text of a revision in UTF-8. */
  public byte[] read(String noteId, String revision) throws IOException {
    return stream(noteId, revision).whole();
  }

  /** The text of a revision or an automatic version in UTF-8, of any length. */
  public Streamed stream(String noteId, String revision) throws IOException {
    Optional<Streamed> named = revisions.read(noteId, revision);
    return named.isPresent() ? named.get() : history.read(noteId, revision);
  }

  /** The last committed text of a note in UTF-8, of any length. */
  public Streamed stream(String noteId) throws IOException {
    Row<ContentEntry> content =
        source
            .latest()
            .row(Schema.CONTENTS, noteId)
            .orElseThrow(() -> new IOException("There is no note " + noteId));
    return source.stream(noteId, content.value());
  }

  /** The text to which a pointer refers. Needs no majority. */
  public Streamed stream(String noteId, ContentEntry pointer) throws IOException {
    return source.stream(noteId, pointer);
  }

  /** About the length of what {@link #read(String)} returns; 0 if it is unknown. */
  public long length(String noteId) {
    return texts.length(noteId);
  }

  /** The paths of all notes by note id. */
  public Map<String, String> list() {
    return paths.list();
  }

  /**
   * Returns whether no note is lost if a server is removed from the cluster and its disk is
   * discarded. Asks the other servers.
   *
   * @param others the voters without this server
   * @throws org.apache.zeppelin.clustering.metadata.MetadataException if no majority is reachable
   */
  public boolean canSpare(String server, Collection<String> others) {
    return Blocking.await(metadata.row(Schema.NOTE_STORE))
        .map(entry -> new Replicas(entry).canSpare(server, others, duties::complete))
        .orElse(true);
  }

  /**
   * Writes a backup to a directory on this server. Blocks until it is verified.
   *
   * @param unsaved the changes that only the owners of notes have, as clauses
   * @return what the backup lacks because it is lost or unsaved, as clauses; empty if it is
   *     complete
   * @throws IOException if the backup was not finished, with a message for the user
   * @throws org.apache.zeppelin.clustering.metadata.MetadataException if no majority is reachable
   */
  public List<String> backUp(Path directory, CredentialsFile credentials, List<String> unsaved)
      throws IOException {
    return backup.write(directory, credentials, unsaved);
  }

  /** See {@link NoteBackup#progress}. */
  public String backupProgress() {
    return backup.progress();
  }

  /** Starts the scheduled backups, unless they are switched off, and publishes their state. */
  public void startBackups(BackupSchedule.Writer backups) {
    BackupSchedule.Writer writer =
        directory -> {
          // The first backup can take long, or hang.
          publishBackups();
          return backups.write(directory);
        };
    export(reconciler.single("backup", () -> backUpIfDue(writer)).lengthy().onLog(PERIOD_MILLIS));
  }

  private void export(Task task) {
    exports.add(task);
    task.wake();
  }

  private boolean backUpIfDue(BackupSchedule.Writer writer) {
    schedule.ifPresent(own -> own.run(writer));
    return publishBackups() && schedule.map(own -> own.canWait(Task.IDLE_MILLIS)).orElse(true);
  }

  private boolean publishBackups() {
    return BackupReport.publish(
        metadata,
        schedule.filter(BackupSchedule::hasBegun).map(own -> own.report(metadata.serverId())));
  }

  /** Servers can share a directory, and a restored cluster must keep the former backups. */
  private Optional<String> backupFolder() {
    return metadata
        .local()
        .row(Schema.NOTE_STORE)
        .filter(entry -> new ImportOrder(entry).isComplete())
        .map(entry -> metadata.serverId() + "-" + entry.value().getId())
        .map(name -> name + RecoveryMark.suffix(metadata.local()))
        .map(name -> name.replaceAll("[^A-Za-z0-9.-]", "_"));
  }

  /** Whether this server writes scheduled backups, or will begin to. */
  public boolean schedulesBackups() {
    return schedule.isPresent();
  }

  /** The scheduled backups of the whole cluster. Does not block. */
  public List<BackupReport> backups() {
    return BackupReport.of(metadata.local(), metadata.status().servers());
  }

  /**
   * @param session of this server, if it has one
   */
  public void startMirror(Supplier<Optional<String>> session) {
    Path clone = directory.resolveSibling(".mirror-clone");
    MirrorBranch branch = new MirrorBranch(settings, clone, this::freeBytes);
    GitMirror started =
        new GitMirror(metadata, settings, source, branch, System::currentTimeMillis);
    mirror = Optional.of(started);
    export(
        reconciler
            .action("mirror", () -> session.get().ifPresent(started::run))
            .lengthy()
            .every(settings.get(Settings.MIRROR_INTERVAL_MS)));
  }

  /** Empty if this server has no Git mirror in its settings. */
  public Optional<GitMirror> mirror() {
    return mirror;
  }

  /** Call this when Zeppelin has opened its remote storage. The caller finishes the copy. */
  public void keepsCopy(RemoteCopy copy) {
    remote = Optional.of(copy);
  }

  /** Empty unless the settings allow a copy in a remote storage. */
  public Optional<RemoteCopy> remoteCopy() {
    return remote;
  }

  /** See {@link NoteExport#passOnTo}. Does nothing without a plain copy. */
  public void passOnCopy(NotebookUpdates updates) {
    copies.ifPresent(copy -> copy.passOnTo(updates));
  }

  /** Why notes are missing in the plain copy, as a clause; empty if none are. */
  public Optional<String> plainCopyProblem() {
    return copies.map(NoteExport::problem).filter(problem -> !problem.isEmpty());
  }

  /** The notes on this disk and those of the other servers. */
  private final class Source implements NoteSource {

    @Override
    public MetadataView latest() {
      Blocking.await(metadata.row(Schema.NOTE_STORE));
      return metadata.local();
    }

    @Override
    public byte[] read(String noteId, SegmentPointer newest) throws IOException {
      return texts.read(noteId, Pointers.target(newest)).bytes();
    }

    @Override
    public TextReader reader(String noteId) throws IOException {
      return texts.reader(noteId);
    }

    @Override
    public boolean isLost(IOException failure) {
      return failure instanceof NoCopyException
          && ((NoCopyException) failure).isLoss(metadata.local());
    }

    @Override
    public List<SegmentRef> segments(String noteId) throws IOException {
      return disk.store().present(noteId);
    }

    @Override
    public Optional<Path> plainCopy() {
      return settings.get(Settings.NOTES_COPY_DIR);
    }
  }

  @Override
  public void close() {
    exports.forEach(Task::close);
    copies.ifPresent(NoteExport::close);
    freeing.close();
    scrubbing.close();
    repairing.close();
    scrubbing.awaitEnd();
    repairing.awaitEnd();
    replication.close();
  }
}

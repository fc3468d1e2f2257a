// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.storage;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.apache.zeppelin.clustering.content.Pointers;
import org.apache.zeppelin.clustering.content.Replicas;
import org.apache.zeppelin.clustering.metadata.Blocking;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.state.Keys;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.Entry;
import org.apache.zeppelin.clustering.notes.wire.StoredRevision;
import org.apache.zeppelin.clustering.rpc.SegmentCalls;
import org.apache.zeppelin.clustering.servers.Peers;
import org.apache.zeppelin.clustering.servers.wire.NoteCopies;
import org.apache.zeppelin.clustering.threads.DaemonThreads;

/**
 * Keeps the notes on the disks of the servers, without a shared storage. A saved note is on the
 * disks of a majority.
 *
 * <p>Life cycle: new, {@link #start started}, {@link #close closed}. Any thread may call.
 */
public final class OwnStorage implements AutoCloseable {

  private static final long PERIOD_MILLIS = 1_000;
  private static final int HEAP_PART = 8;

  /** Calls that wait for the disk must fail before the timeout of the caller. */
  private static final int DISK_WAIT_PART = 4;

  private final Metadata metadata;
  private final StorageSettings settings;
  private final SegmentTransfer transfer;
  private final SegmentService service;
  private final SegmentReplication replication;
  private final SaveCoalescer writes = new SaveCoalescer();
  private final UnsavedNotes unsaved = new UnsavedNotes();
  private final NoteTexts texts;
  private final NoteRevisions revisions;
  private final NotePaths paths;
  private final SegmentRepair repair;
  private final StorageDuties duties;
  private final SegmentScrub scrub;
  private final Optional<NoteExport> copies;
  private final NoteBackup backup;
  private final ScheduledExecutorService timer = DaemonThreads.scheduler("cluster-note-storage");

  /** Has its own thread, because a read from a failing disk can take minutes. */
  private final ScheduledExecutorService scrubTimer = DaemonThreads.scheduler("cluster-note-scrub");

  /** True while the notes that this server has to import are out of date. */
  private volatile boolean importRefused;

  /** Supplies the text of a note in UTF-8. */
  @FunctionalInterface
  public interface Text {
    byte[] get() throws IOException;
  }

  public OwnStorage(Metadata metadata, Peers peers, StorageSettings settings) {
    this.metadata = metadata;
    this.settings = settings;
    NoteDisk disk =
        new NoteDisk(settings.directory(), settings.freeMinBytes(), System::currentTimeMillis);
    this.transfer = new SegmentTransfer(metadata.serverId(), disk, peers, settings.callMillis());
    this.repair = new SegmentRepair(disk, transfer);
    this.service =
        new SegmentService(
            disk,
            transfer,
            repair,
            settings.maxDiskCalls(),
            settings.callMillis() / DISK_WAIT_PART);
    this.replication =
        new SegmentReplication(metadata.serverId(), disk, transfer, System::nanoTime);
    NoteTextCache recent = new NoteTextCache(Runtime.getRuntime().maxMemory() / HEAP_PART);
    NoteCommitter committer = new NoteCommitter(metadata, replication, recent);
    this.texts = new NoteTexts(metadata, disk, transfer, committer, recent);
    this.revisions =
        new NoteRevisions(metadata, disk, transfer, texts, committer, System::currentTimeMillis);
    this.paths = new NotePaths(metadata);
    this.duties = new StorageDuties(metadata, disk, peers, transfer, repair, settings.callMillis());
    NoteExport.Texts read =
        (noteId, pointer) -> texts.read(noteId, Pointers.target(pointer.getNote())).bytes();
    this.scrub = new SegmentScrub(metadata::local, disk, repair, System::currentTimeMillis);
    this.copies =
        settings
            .copyDirectory()
            .map(
                directory ->
                    new NoteExport(
                        metadata,
                        new ExportDirectory(directory, settings.freeMinBytes()),
                        read,
                        System::nanoTime,
                        System::currentTimeMillis));
    this.backup = new NoteBackup(metadata, read, settings.freeMinBytes());
  }

  /**
   * Starts to complete the notes on this server. The metadata must have been started.
   *
   * @throws IllegalStateException if another server has a shared storage
   */
  public void start() {
    String sharing = transfer.storageConflict();
    if (!sharing.isEmpty()) {
      throw new IllegalStateException(sharing);
    }
    DaemonThreads.repeat(timer, duties, 0, PERIOD_MILLIS, TimeUnit.MILLISECONDS);
    DaemonThreads.repeat(scrubTimer, scrub, PERIOD_MILLIS, PERIOD_MILLIS, TimeUnit.MILLISECONDS);
    copies.ifPresent(NoteExport::start);
  }

  /** Handles the calls of other servers. */
  public SegmentCalls rpc() {
    return service;
  }

  /**
   * Saves a note that this server has claimed. When this method returns, the text, or a later one
   * of the same source, is on the disks of a majority of the servers. Saves of the same note that
   * wait for each other share one write.
   *
   * @param claim log index of the claim
   * @param path of the note, for its first save
   * @param source the object from which the text is made
   * @throws IOException if it is not certain that the note was saved; the message is a clause
   */
  public void save(String noteId, long claim, String path, Object source, Text text)
      throws IOException {
    writes.write(
        noteId,
        source,
        () ->
            unsaved.record(noteId, () -> texts.save(noteId, claim, Optional.of(path), text.get())));
  }

  /** State of the notes on the disk of this server. Returns at once. */
  public NoteCopies state() {
    return paths.withImport(repair.state());
  }

  /** Disk space in bytes that notes can still use. */
  public long freeBytes() {
    return Math.max(0, settings.directory().toFile().getUsableSpace() - settings.freeMinBytes());
  }

  /**
   * Call this before notes of another storage are saved. {@link #state} then has the progress.
   *
   * @throws IOException if these notes are out of date
   */
  public void imports(Collection<String> noteIds) throws IOException {
    paths.imports(noteIds);
    if (settings.formerDirectory().isPresent()) {
      Entry store = metadata.local().get(Keys.NOTE_STORE).orElseThrow();
      ImportMarker marker = new ImportMarker(settings.formerDirectory().get());
      String id = store.getValue().getStore().getId();
      importRefused = marker.isOfAnotherStore(id);
      marker.mark(id);
    }
  }

  /** False until a new cluster can save notes, and while it would be one without the old notes. */
  public boolean isUsable() {
    return !importRefused && metadata.local().get(Keys.NOTE_STORE).isPresent();
  }

  /** The notes whose last save has failed. */
  public UnsavedNotes unsaved() {
    return unsaved;
  }

  /** Reads the text of a note in UTF-8. The caller must not change the bytes. */
  public byte[] read(String noteId) throws IOException {
    return texts.read(noteId);
  }

  /**
   * Adds the last saved text of a note to its revisions.
   *
   * @param claim log index of this server's claim on the note
   * @return empty if nothing has changed since the last revision
   * @throws IOException if it is not certain that the revision was saved; the message is a clause
   */
  public Optional<StoredRevision> checkpoint(String noteId, long claim, String message)
      throws IOException {
    List<StoredRevision> added = new ArrayList<>();
    writes.write(
        noteId,
        added,
        () -> revisions.add(noteId, claim, revisions.name(message)).ifPresent(added::add));
    return added.stream().findFirst();
  }

  /**
   * Adds a revision from another storage to a new note. The note is not in the tree of notes before
   * it is {@link #save saved}.
   *
   * @param claim log index of this server's claim on the note
   * @param name id, message and time of the revision
   * @param text in UTF-8
   * @throws IOException if it is not certain that the revision was saved; the message is a clause
   */
  public void importRevision(String noteId, long claim, StoredRevision name, byte[] text)
      throws IOException {
    writes.write(
        noteId,
        name,
        () -> {
          texts.save(noteId, claim, Optional.empty(), text);
          revisions.add(noteId, claim, name);
        });
  }

  /** The revisions of a note, the newest last. */
  public List<StoredRevision> revisions(String noteId) throws IOException {
    return revisions.list(noteId);
  }

  /** Reads the text of a revision in UTF-8. */
  public byte[] read(String noteId, String revision) throws IOException {
    return revisions.read(noteId, revision);
  }

  /** The paths of all notes by note id. */
  public Map<String, String> list() {
    return paths.list();
  }

  /**
   * @param requireLock commands that fail if the calling thread has lost the lock of the tree of
   *     notes
   */
  public void move(String noteId, String path, List<Command> requireLock) throws IOException {
    paths.move(noteId, path, requireLock);
  }

  /** Moves all notes of a folder and its subfolders. */
  public void moveFolder(String folder, String to, List<Command> requireLock) throws IOException {
    paths.moveFolder(folder, to, requireLock);
  }

  public void remove(String noteId, List<Command> requireLock) throws IOException {
    paths.remove(noteId, requireLock);
  }

  /** Removes all notes of a folder and its subfolders. */
  public void removeFolder(String folder, List<Command> requireLock) throws IOException {
    paths.removeFolder(folder, requireLock);
  }

  /**
   * Returns whether no note is lost if a server is removed from the cluster and its disk is
   * discarded. Asks the other servers.
   *
   * @param others the voters without this server
   * @throws org.apache.zeppelin.clustering.metadata.MetadataException if no majority is reachable
   */
  public boolean canSpare(String server, Collection<String> others) {
    return Blocking.await(metadata.get(Keys.NOTE_STORE))
        .map(entry -> new Replicas(entry).canSpare(server, others, duties::complete))
        .orElse(true);
  }

  /**
   * Writes all notes and their permissions to a directory on this server. Blocks until all are
   * written.
   *
   * @throws IOException if the backup is not complete, with a message for the user
   * @throws org.apache.zeppelin.clustering.metadata.MetadataException if no majority is reachable
   */
  public void backUp(Path directory) throws IOException {
    backup.write(directory);
  }

  @Override
  public void close() {
    copies.ifPresent(NoteExport::close);
    DaemonThreads.end(scrubTimer);
    DaemonThreads.end(timer);
    replication.close();
  }
}

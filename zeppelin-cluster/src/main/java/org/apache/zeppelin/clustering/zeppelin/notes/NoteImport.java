// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.notes;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.access.FormerPermissions;
import org.apache.zeppelin.clustering.content.ImportOrder;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.install.InstallReport;
import org.apache.zeppelin.clustering.interpreters.HomeEntries;
import org.apache.zeppelin.clustering.metadata.Blocking;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.ResultCode;
import org.apache.zeppelin.clustering.metadata.wire.StoreEntry;
import org.apache.zeppelin.clustering.migration.SharedImport;
import org.apache.zeppelin.clustering.migration.StorageChange;
import org.apache.zeppelin.clustering.notes.NoteClaimer;
import org.apache.zeppelin.clustering.reconcile.Task;
import org.apache.zeppelin.clustering.servers.Servers;
import org.apache.zeppelin.clustering.storage.transfer.RestoredMetadata;
import org.apache.zeppelin.clustering.threads.ThreadFlag;
import org.apache.zeppelin.clustering.words.Words;
import org.apache.zeppelin.notebook.NoteInfo;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Copies the notes of the storage that Zeppelin's settings name to the disks of the servers. All
 * first members of a cluster do this, in the {@link ImportOrder}. They change no note in the former
 * storages.
 *
 * <p>Until the notes of all servers are imported, no note can be removed. So a note that has no
 * path in the metadata was not imported yet. Files that cannot be read stay behind, and each later
 * start of the server tries them again.
 */
@TouchesZeppelin("import notes from the former storage")
public final class NoteImport {

  private static final Logger LOGGER = LoggerFactory.getLogger(NoteImport.class);
  private static final long WAIT_MILLIS = 1_000;
  private static final long RETRY_MILLIS = 10_000;
  private static final int NOT_TRIED = -1;

  /** Failures in a row after which the import begins again, with the list of notes. */
  private static final int MAX_FAILURES = 10;

  /** The log has the progress after this many notes. */
  private static final int LOGGED_NOTES = 2_000;

  /** A server with permissions was in use. Its notes count before the examples of a new one. */
  private static final int USED = 1_000_000;

  private final Metadata metadata;
  private final Servers servers;
  private final OwnNotebookRepo storage;

  private final Permissions permissions;
  private final FormerNotes former;
  private final ImportConflicts conflicts;
  private final NoteCopier copier;
  private final SharedImport shared;
  private final Schedules schedules;
  private final InstallReport report;
  private final RestoredMetadata restored;

  /** Number of notes that were missing after the last attempt. */
  private int left = NOT_TRIED;

  /** The servers for which this one waits, as in the log. */
  private Set<String> awaited = Set.of();

  /** True when nothing is left to do before the next start. */
  private boolean finished;

  /** True when this server has seen the end of the import of all servers. */
  private boolean complete;

  private Task task;

  /** Schedules imported notes. Zeppelin reads schedules only at its start. */
  public interface Schedules {

    /** Schedules, on this server, the notes that any server has imported since the last call. */
    void readNew();

    /** Schedules a note on all servers. */
    void importedLater(String noteId) throws IOException;
  }

  /** The permissions that Zeppelin's file on this server had at the start. */
  public interface Permissions {

    /**
     * Commits them for notes without committed ones.
     *
     * @param paths of all notes of this server, by id
     */
    void adopt(Map<String, String> paths) throws IOException;

    /** Returns how many of the notes are in the file. */
    int count(Collection<String> noteIds);
  }

  public NoteImport(
      Metadata metadata,
      Servers servers,
      OwnNotebookRepo storage,
      NoteClaimer claimer,
      Permissions permissions,
      FormerNotes former,
      Schedules schedules,
      InstallReport report,
      RestoredMetadata restored) {
    this.restored = restored;
    this.report = report;
    this.metadata = metadata;
    this.servers = servers;
    this.storage = storage;

    this.permissions = permissions;
    this.former = former;
    this.schedules = schedules;
    this.conflicts = new ImportConflicts(metadata, servers.id(), storage, former);
    this.copier = new NoteCopier(metadata, storage, claimer, former, conflicts, report);
    this.shared =
        new SharedImport(metadata, servers::requireSession, new ChangeSource(storage, former));
  }

  /**
   * Checks that notes can be removed: the import would add a removed note again.
   *
   * @throws IOException if the import is not complete, with a message for the user
   */
  public static void requireComplete(Metadata metadata) throws IOException {
    if (!isComplete(metadata)) {
      // Another server may have completed it a moment ago.
      Blocking.await(metadata.row(Schema.NOTE_STORE));
    }
    if (!isComplete(metadata)) {
      throw new IOException(
          "Notes cannot be removed yet, because the import from the former storages is not"
              + " complete. "
              + order(metadata.local().row(Schema.NOTE_STORE))
                  .map(
                      order ->
                          "The import waits for "
                              + String.join(", ", order.awaited())
                              + ". Try again later. If this takes long, the log there has the"
                              + " reason")
                  .orElse("The import begins when all servers have been online at the same time"));
    }
  }

  /** Whether the notes of all servers are imported. */
  public static boolean isComplete(Metadata metadata) {
    return order(metadata.local().row(Schema.NOTE_STORE))
        .filter(ImportOrder::isComplete)
        .isPresent();
  }

  private static Optional<ImportOrder> order(Optional<Row<StoreEntry>> store) {
    return store.map(ImportOrder::new);
  }

  /**
   * Works until the notes of all servers are imported, and the mended files of this one.
   *
   * @param reading is set while the notes are read
   */
  public Task start(ThreadFlag reading) {
    complete = isComplete(metadata);
    task =
        servers
            .reconciler()
            .action("import", () -> reading.run(this::step))
            .lengthy()
            .backOff(RETRY_MILLIS, RETRY_MILLIS)
            .uninterrupted();
    if (!complete || mayHaveMendedFiles()) {
      task.wake();
    }
    return task;
  }

  private void step() throws IOException {
    try {
      attempt();
      if (!finished) {
        task.wakeAfter(WAIT_MILLIS);
      }
    } finally {
      if (!complete) {
        complete = isComplete(metadata);
        // Not only at the end, which a server that is off can delay for days.
        schedules.readNew();
        if (complete) {
          LOGGER.info("Import of notes completed");
        }
      }
    }
  }

  private boolean mayHaveMendedFiles() {
    try {
      return !report.leftBehind().isEmpty();
    } catch (IOException e) {
      // The attempt logs the reason.
      return true;
    }
  }

  /** Does what this server has to do next. */
  void attempt() throws IOException {
    if (servers.session().isEmpty()) {
      return;
    }
    try {
      Optional<ImportOrder> order = order(Blocking.await(metadata.row(Schema.NOTE_STORE)));
      if (order.isPresent()) {
        proceed(order.get());
      } else {
        shared.check();
      }
    } finally {
      former.history().close();
    }
  }

  private void proceed(ImportOrder order) throws IOException {
    if (order.isComplete()) {
      // The last server can have been removed.
      conflicts.forget();
      importMended();
      finished = true;
    } else if (order.awaited().contains(servers.id())) {
      Collection<NoteInfo> notes = former.list();
      List<String> noteIds = notes.stream().map(NoteInfo::getId).collect(Collectors.toList());
      storage.imports(noteIds);
      copier.insistOn(shared.prepare(noteIds));
      // A server without notes need not wait for its turn.
      if (order.isCounted(servers.id()) || notes.isEmpty()) {
        importMissing(notes, order.count(servers.id()) >= USED);
        return;
      }
      int permitted = permissions.count(noteIds);
      int number = notes.size() + permitted + (permitted > 0 ? USED : 0);
      commit(present -> present.counted(servers.id(), number));
    } else if (!order.awaited().equals(awaited)) {
      awaited = order.awaited();
      LOGGER.info("Import of notes waits for other servers servers={}", awaited);
    }
  }

  /** Returns false if the order has changed meanwhile. The next attempt repeats the change. */
  private boolean commit(Function<ImportOrder, List<Command>> change) {
    ImportOrder present = order(Blocking.await(metadata.row(Schema.NOTE_STORE))).orElseThrow();
    return Blocking.await(metadata.commit(change.apply(present))).getCode() == ResultCode.OK;
  }

  /**
   * Fails if notes are still missing.
   *
   * @param permitted true if this server had permissions of its notes
   */
  private void importMissing(Collection<NoteInfo> notes, boolean permitted) throws IOException {
    // For all notes at once: they also count for a file that only another server can read.
    Map<String, String> paths = new TreeMap<>();
    notes.forEach(note -> paths.put(note.getId(), note.getPath()));
    permissions.adopt(paths);
    // Also before the notes, whose paragraphs keep only committed users.
    restored.commit();
    copier.copyHistory();
    List<NoteInfo> toImport = missing(notes);
    if (left == NOT_TRIED && toImport.size() < notes.size()) {
      LOGGER.info(
          "Notes skipped, the cluster already has notes with their ids skipped={} notes={}",
          notes.size() - toImport.size(),
          notes.size());
    }
    // The examples of a new server can be those of another release, which nobody misses.
    boolean used = permitted || !paths.values().stream().allMatch(FormerPermissions::isExample);
    List<NoteInfo> toCompare = used && !former.isRemote() ? fromOthers(notes) : List.of();
    if (!toImport.isEmpty() || !toCompare.isEmpty()) {
      former.history().open();
      report.add(former.history().damage());
    }
    // Before the first note can run, and again for the users in the files.
    bringHomes(toImport);
    copy(toImport);
    bringHomes(toImport);
    List<NoteInfo> rest = missing(notes);
    int missing = rest.size();
    if (missing != left) {
      left = missing;
      if (missing > 0) {
        LOGGER.error(
            "Import of notes not complete, retrying. Until then, no note can be removed notes={}"
                + " missing={}",
            notes.size(),
            missing);
      }
    }
    shared.requireArrived();
    requireNone(rest);
    report.add(former.unlisted());
    reportConflicts(toCompare);
    // These files were mended before this start.
    report.settle(arrived(report.leftBehind()));
    if (commit(present -> present.imported(servers.id()))) {
      LOGGER.info("Notes of this server imported notes={}", notes.size());
      if (order(Blocking.await(metadata.row(Schema.NOTE_STORE))).orElseThrow().isComplete()) {
        conflicts.forget();
      }
    }
  }

  private void requireNone(List<NoteInfo> missing) throws IOException {
    if (!missing.isEmpty()) {
      throw new IOException(
          "The import lacks "
              + Words.count(missing.size(), "note")
              + ", first "
              + former.file(missing.get(0).getId())
              + ". The log has the cause after \"Note not imported\"");
    }
  }

  private void bringHomes(List<NoteInfo> notes) {
    MetadataView view = metadata.local();
    // Notes from a backup have their homes already, as have those that the cluster had before.
    if (view.version(Schema.RESTORE_PROGRESS) == 0 && !StorageChange.hadNotes(view)) {
      List<String> real =
          notes.stream()
              .filter(note -> !FormerPermissions.isExample(note.getPath()))
              .map(NoteInfo::getId)
              .collect(Collectors.toList());
      new HomeEntries(metadata).bring(servers.id(), real, former.runners());
    }
  }

  /**
   * Imports the files that were left behind and can be read now. Fails if some of these are still
   * missing.
   */
  private void importMended() throws IOException {
    Set<String> waiting = report.leftBehind();
    List<NoteInfo> notes = new ArrayList<>(waiting.isEmpty() ? List.of() : former.list());
    notes.removeIf(note -> !waiting.contains(note.getId()));
    if (notes.isEmpty()) {
      return;
    }
    storage.imports(waiting);
    List<NoteInfo> toImport = missing(notes);
    toImport.removeIf(note -> !isReadable(note));
    List<NoteInfo> toCompare = fromOthers(notes);
    if (!toImport.isEmpty() || !toCompare.isEmpty()) {
      former.history().open();
      report.add(former.history().damage());
    }
    copy(toImport);
    List<NoteInfo> rest = missing(toImport);
    reportConflicts(toCompare);
    Set<String> settled = arrived(notes.stream().map(NoteInfo::getId).collect(Collectors.toSet()));
    Optional<IOException> unscheduled = Optional.empty();
    for (String noteId : List.copyOf(settled)) {
      try {
        schedules.importedLater(noteId);
      } catch (IOException e) {
        // A note that cannot be loaded must not keep the others from their schedules.
        settled.remove(noteId);
        unscheduled =
            Optional.of(
                new IOException(
                    "The schedule of the imported note "
                        + noteId
                        + " is not set: "
                        + e.getMessage(),
                    e));
      }
    }
    if (!settled.isEmpty()) {
      report.settle(settled);
      LOGGER.info("Notes that were left behind are imported or removed notes={}", settled);
    }
    if (unscheduled.isPresent()) {
      throw unscheduled.get();
    }
    requireNone(rest);
  }

  /** Those of the notes that the cluster has, or has had. */
  private Set<String> arrived(Set<String> noteIds) throws IOException {
    Set<String> arrived = new TreeSet<>();
    for (String noteId : noteIds) {
      if (!copier.isNew(noteId)) {
        arrived.add(noteId);
      }
    }
    return arrived;
  }

  private boolean isReadable(NoteInfo note) {
    try {
      former.read(note);
      return true;
    } catch (IOException | RuntimeException | Error e) {
      // The message can contain the text of the note.
      LOGGER.warn("File of a note still cannot be read file={}", former.file(note.getId()));
      return false;
    }
  }

  private List<NoteInfo> fromOthers(Collection<NoteInfo> notes) {
    // A former release has stored no checksums, and users can have edited this server's notes
    // since.
    boolean withoutChecksums = report.wasMember();
    return notes.stream()
        .filter(note -> conflicts.isFromAnother(note.getId()))
        .filter(note -> !withoutChecksums || conflicts.hasChecksum(note.getId()))
        .collect(Collectors.toList());
  }

  private void reportConflicts(List<NoteInfo> notes) throws IOException {
    List<String> sentences = new ArrayList<>();
    for (NoteInfo note : notes) {
      conflicts.compare(note).ifPresent(sentences::add);
    }
    report.add(sentences);
  }

  /** Continues after single failures. The history must be open. */
  private void copy(List<NoteInfo> toImport) throws IOException {
    int logged = 0;
    Iterator<NoteInfo> next = toImport.iterator();
    for (int done = 0, failures = 0; next.hasNext(); ) {
      // Without a session, each of the notes would fail.
      servers.requireSession();
      try {
        done += copier.copyNext(next);
        if (done - logged >= LOGGED_NOTES) {
          logged = done;
          LOGGER.info("Import of notes continues imported={} notes={}", done, toImport.size());
        }
        failures = 0;
      } catch (IOException e) {
        if (++failures == MAX_FAILURES) {
          throw e;
        }
        LOGGER.info("Some notes are imported later cause={}", e.getMessage());
      }
    }
  }

  /** The notes that are not in the cluster, and can still be imported. */
  private List<NoteInfo> missing(Collection<NoteInfo> notes) throws IOException {
    Blocking.await(metadata.row(Schema.NOTE_STORE));
    List<NoteInfo> missing = new ArrayList<>();
    for (NoteInfo note : notes) {
      String noteId = note.getId();
      if (!copier.isLeftBehind(noteId) && copier.isNew(noteId)) {
        missing.add(note);
      }
    }
    return missing;
  }
}

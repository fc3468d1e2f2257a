// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.storage.remote;

import com.google.common.base.Ascii;
import com.google.common.base.Throwables;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.content.ImportOrder;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.records.CopyRecord;
import org.apache.zeppelin.clustering.metadata.records.CopySource;
import org.apache.zeppelin.clustering.metadata.records.CopyWriterState;
import org.apache.zeppelin.clustering.outside.Place;
import org.apache.zeppelin.clustering.outside.PlaceGuard;
import org.apache.zeppelin.clustering.outside.Proof;
import org.apache.zeppelin.clustering.outside.Rehearsal;
import org.apache.zeppelin.clustering.outside.Standings;
import org.apache.zeppelin.clustering.reconcile.Reconciler;
import org.apache.zeppelin.clustering.reconcile.Task;
import org.apache.zeppelin.clustering.words.Words;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the remote storage current, and takes the changes of other programs at a reload. No request
 * of a user waits for the storage, except a reload.
 *
 * <p>Life cycle: new, {@link #start started}, {@link #finish finished} at an orderly stop. Any
 * thread may call.
 */
public final class RemoteCopy {

  private static final Logger LOG = LoggerFactory.getLogger(RemoteCopy.class);

  private static final String ELSEWHERE =
      "the settings of this server name another bucket or folder than that of the copy";
  private static final long FOLLOW_MILLIS = 500;
  private static final long CHECK_MILLIS = 1_000;
  private static final long PERMISSIONS_MILLIS = 5_000;
  private static final long LONGEST_RETRY_MILLIS = 4_000;
  private static final long RELOAD_SECONDS = 10;
  static final int PARALLEL = 8;
  private static final int NOTES_PER_LISTING = 1_000;
  private static final int CAUSE_CHARS = 300;

  private final Metadata metadata;
  private final Reconciler reconciler;
  private final Supplier<Optional<String>> session;
  private final Config settings;
  private final LongSupplier millis;
  private final NoteSync.Sides sides;
  private final PlaceGuard guard;
  private final Backlog backlog;
  private final CopyWriter writer;
  private final Handover handover;
  private final Task follows;
  private final Task checks;
  private final Task answers;
  private final Task copies;
  private final Task reloads;

  /** The notes of reloads that have not ended. */
  private final Map<String, CompletableFuture<Void>> reloading = new ConcurrentHashMap<>();

  /** Present while this server is the writer. */
  private volatile Optional<CopyTerm> term = Optional.empty();

  /** False while the mark cannot be read, or is that of another cluster. */
  private volatile boolean open;

  /** True until this server has seen another writer, or has taken the changes in the storage. */
  private volatile boolean first = true;

  /** The state of the last {@link #follow}; null before the first. */
  private MetadataView followed;

  // Only the checks use these.
  private RemovedNotes removed = new RemovedNotes();
  private CopyTerm checked;
  private long nextListingMillis;
  private long nextSweepMillis;
  private long nextPermissionsMillis;

  /** True if another server or cluster can have written the file of permissions last. */
  private boolean permissionsDoubted;

  /**
   * @param session of this server, if it has one
   * @param nanoTime a monotonic clock
   */
  public RemoteCopy(
      Metadata metadata,
      Reconciler reconciler,
      Supplier<Optional<String>> session,
      Config settings,
      RemoteFiles storage,
      CopiedNotes notes,
      LongSupplier nanoTime) {
    this.metadata = metadata;
    this.reconciler = reconciler;
    this.session = session;
    this.settings = settings;
    this.millis = () -> TimeUnit.NANOSECONDS.toMillis(nanoTime.getAsLong());
    this.sides = new NoteSync.Sides(metadata, storage, notes, new Listing(storage, millis));
    CopyMark mark = new CopyMark(metadata, storage, sides.listing);
    this.guard = new PlaceGuard(metadata, session, settings, Place.COPY, mark, nanoTime);
    this.backlog = new Backlog(storage::place);
    this.writer = new CopyWriter(metadata, session, storage.location());
    this.handover = new Handover(metadata, reconciler, session, writer, millis);
    this.follows = reconciler.action("copy-writer", this::follow).lengthy();
    this.checks = reconciler.action("copy-check", this::check).lengthy().uninterrupted();
    this.answers = reconciler.action("copy-mark", this::answer).uninterrupted();
    this.copies = keyed("copy", this::copy).backOff(CHECK_MILLIS, LONGEST_RETRY_MILLIS);
    this.reloads = keyed("copy-reload", this::reloadInBackground);
  }

  private Task keyed(String name, Reconciler.Step step) {
    return reconciler.task(name, step).parallel(PARALLEL).uninterrupted();
  }

  /**
   * Gives a cluster its copy. Call this before the import, so that a cluster which has imported its
   * notes with an earlier release gets none. Blocks.
   *
   * @param fromStorage false if this server has a backup, which then counts for the cluster
   */
  public static void begin(Metadata metadata, boolean fromStorage) {
    CopySource source = fromStorage ? CopySource.STORAGE : CopySource.BACKUP;
    metadata.update(
        Schema.COPY,
        metadata.local().row(Schema.COPY),
        row ->
            row.filter(present -> fromStorage || present.value() == source).isPresent()
                ? List.of()
                : List.of(Schema.COPY.set(Row.versionOf(row), source)));
  }

  /** Like {@link Standings#takeOver}. The writer then compares every file with its note. */
  public static boolean takeOver(Metadata metadata) {
    MetadataView view = metadata.latest();
    if (Standings.otherOwner(view, Place.COPY).isPresent()) {
      CopyWriter.voidRecords(metadata, view);
    }
    return Standings.takeOver(metadata, Place.COPY);
  }

  /** Whether the cluster takes its first notes from the storage, not from a backup. */
  public static boolean isImported(MetadataView view) {
    return view.value(Schema.COPY).equals(Optional.of(CopySource.STORAGE));
  }

  /** Whether {@link #begin} was called. */
  public static boolean hasBegun(MetadataView view) {
    return view.has(Schema.COPY);
  }

  /** False only if it is certain that the cluster has no copy, although its storage allows one. */
  public static boolean isExpected(MetadataView view, Config settings) {
    return isWanted(view, settings) || !hasAllNotes(view);
  }

  private static boolean isWanted(MetadataView view, Config settings) {
    return hasBegun(view) || settings.get(Settings.NOTES_REMOTE_COPY).equals("true");
  }

  private static boolean hasAllNotes(MetadataView view) {
    return view.row(Schema.NOTE_STORE)
        .map(store -> new ImportOrder(store).isComplete())
        .orElse(false);
  }

  /** False during the import: the files of the notes that have not arrived would be removed. */
  private boolean isOn(MetadataView view) {
    return isWanted(view, settings) && hasAllNotes(view);
  }

  public void start() {
    follows.every(FOLLOW_MILLIS).wake();
    checks.every(CHECK_MILLIS);
    answers.every(CHECK_MILLIS);
  }

  /** Empty if the cluster has no copy, or not yet. Does not block. */
  public Optional<CopyStatus> status() {
    MetadataView view = metadata.local();
    long now = millis.getAsLong();
    return isOn(view)
        ? Optional.of(
            new CopyStatus(
                Duration.ofMillis(Math.max(0, now - backlog.oldestMillis().orElse(now))),
                backlog.notes().size(),
                CopyWriter.state(view),
                backlog.kept()))
        : Optional.empty();
  }

  /** Runs on every server, and never calls the storage, which can hang. */
  private void follow() {
    guard.followSessions();
    MetadataView view = metadata.local();
    if (!isOn(view)) {
      return;
    }
    long now = millis.getAsLong();
    Set<String> changed = backlog.follow(view, now);
    if (!changed.isEmpty() || !view.changedSince(followed, Schema.PERMISSIONS).isEmpty()) {
      guard.changed();
    }
    followed = view;
    try {
      if (!writer.isSelf(view)) {
        term = Optional.empty();
        // Before its first session, a server can still be applying old entries.
        first &= !writer.hasJoined() || !CopyWriter.exists(view);
        writer.elect(view, now);
      } else if (term.isEmpty()) {
        beginTerm(view, now);
      } else {
        changed.forEach(copies::wake);
        CopyTerm own = term.get();
        OptionalLong oldest = backlog.oldestMillis();
        List<String> problems = own.problems(oldest, settings.get(Settings.DISK_TIMEOUT_MS), now);
        writer.report(view, problems, own.isProven(oldest), own.outside(), now);
      }
    } catch (MetadataException e) {
      LOG.debug("Writer of the copy not committed", e);
    }
  }

  private void beginTerm(MetadataView view, long now) {
    CopyTerm own = new CopyTerm(now);
    // The previous writer can have begun to write any of these notes.
    long until = Standings.writtenUntil(view, Place.COPY);
    backlog.notes().forEach(noteId -> own.doubt(noteId, backlog.places(noteId), until, now));
    open = true;
    term = Optional.of(own);
    own.doubted().keySet().forEach(copies::wake);
    checks.wake();
  }

  private boolean copy(String noteId) {
    CopyTerm own = term.orElse(null);
    if (own == null) {
      return true;
    }
    long pause = own.pause(noteId, millis.getAsLong());
    if (pause > 0) {
      copies.wakeAfter(noteId, pause);
      return true;
    }
    try {
      return open && guard.mayWrite() && compare(own, noteId);
    } catch (MetadataException e) {
      LOG.debug("No majority, note not copied note={}", noteId, e);
    } catch (IOException | RuntimeException | Error e) {
      failed(own, noteId, "Note " + name(noteId), e);
    }
    return false;
  }

  private boolean compare(CopyTerm own, String noteId) throws IOException {
    Set<String> places = backlog.places(noteId);
    places.addAll(own.doubtedPlaces(noteId));
    Optional<Proof> proof = Proof.fromNow(metadata, session);
    if (proof.isEmpty()) {
      return false;
    }
    MetadataView view = proof.get().view();
    NoteSync sync = new NoteSync(sides, view, noteId, own.lateIndex(noteId));
    boolean done = false;
    try {
      done =
          sync.write(
              places,
              // After a lapse of the session, the next term would not doubt this write.
              () -> term.equals(Optional.of(own)) && writer.isSelf(metadata.local()),
              () -> own.confirmsConflict(noteId, millis.getAsLong()),
              true);
    } finally {
      if (sync.hasTouched()) {
        own.touched(noteId, millis.getAsLong());
        if (!done) {
          own.doubt(noteId, sync.places(), view.index(), millis.getAsLong());
        }
        if (!writer.isSelf(metadata.local())) {
          tellNextWriter(noteId);
        }
      }
    }
    if (!done) {
      return false;
    }
    own.compared(noteId, sync.left(), millis.getAsLong())
        .ifPresent(pause -> copies.wakeAfter(noteId, pause));
    return true;
  }

  /** The write of this server can have arrived after that of its successor. */
  private void tellNextWriter(String noteId) {
    metadata.update(
        Schema.COPIED,
        metadata.latest().row(Schema.COPIED, noteId),
        row ->
            row.stream()
                .map(
                    last ->
                        Schema.COPIED.set(
                            noteId, last.version(), last.value().at(CopyRecord.DOUBTED)))
                .collect(Collectors.toList()));
  }

  /** Renews the mark, and finds the files that may be wrong. */
  @SuppressWarnings("ReferenceEquality") // Each election has its own object.
  private void check() {
    CopyTerm own = term.orElse(null);
    if (own == null) {
      return;
    }
    long now = millis.getAsLong();
    if (own != checked) {
      checked = own;
      removed = new RemovedNotes();
      nextListingMillis = now;
      nextSweepMillis = now;
      nextPermissionsMillis = now;
      permissionsDoubted = true;
    }
    try {
      open = mayWrite();
      permissionsDoubted |= !open || guard.takeRelease();
      if (open) {
        checkFiles(own, now);
      }
      own.checked(!open, millis.getAsLong());
    } catch (MetadataException e) {
      LOG.debug("No majority, copy not checked", e);
    } catch (IOException | RuntimeException | Error e) {
      failed(own, CopyTerm.ALL, "The storage", e);
    }
  }

  /** A listing can block the checks for longer than a clone waits for its answer. */
  private void answer() {
    try {
      if (term.isPresent() && open) {
        guard.mayWrite();
      }
    } catch (IOException | RuntimeException e) {
      LOG.debug("Mark of the copy not read, the next check reports that", e);
    }
  }

  private boolean mayWrite() throws IOException {
    try {
      return guard.mayWrite();
    } catch (IOException e) {
      // Otherwise each waiting note would ask the storage for the mark.
      open = false;
      throw e;
    }
  }

  private void checkFiles(CopyTerm own, long now) throws IOException {
    MetadataView view = metadata.local();
    long interval = settings.get(Settings.NOTES_FORMER_CHECK_MS);
    if (first) {
      // The whole cluster has started. A plain Zeppelin would now show what the storage has.
      // Before the first report of the first writer, the import has just read all files.
      CopyWriterState state = CopyWriter.state(view);
      if (state.elections > 1 || !state.server.isEmpty()) {
        beginReload();
      }
      first = false;
    }
    if (now >= nextListingMillis) {
      sides.listing.differences(view).stream()
          .filter(noteId -> !own.isOutside(noteId, sides.listing.last().get(noteId)))
          .forEach(copies::wake);
      removed.forget(metadata, view, sides.listing.last().keySet(), now);
      nextListingMillis = now + interval * (1 + view.notes().size() / NOTES_PER_LISTING);
    }
    if (now >= nextSweepMillis) {
      own.sweep(view).forEach(copies::wake);
      nextSweepMillis = now + interval;
    }
    if (now >= nextPermissionsMillis) {
      sides.notes.savePermissions(permissionsDoubted);
      permissionsDoubted = false;
      nextPermissionsMillis = now + PERMISSIONS_MILLIS;
    }
  }

  private void failed(CopyTerm own, String key, String subject, Throwable failure) {
    Throwable root = Throwables.getRootCause(failure);
    String cause =
        Objects.toString(root.getMessage(), root.toString()).lines().findFirst().orElse("");
    String sentence = Words.printable(subject + ": " + Ascii.truncate(cause, CAUSE_CHARS, "..."));
    if (own.failed(key, sentence, millis.getAsLong())) {
      LOG.warn("Copy in the storage not written, retrying reason={}", sentence);
      LOG.debug("Cause", failure);
    }
  }

  private String name(String noteId) {
    MetadataView view = metadata.local();
    return NoteSync.path(view, noteId)
        .or(() -> CopyRecords.of(view, noteId).map(last -> last.place))
        .orElse(noteId);
  }

  /** A rehearsal, or a cluster that is kept out, would take the notes of another cluster. */
  private boolean takesChanges() {
    MetadataView view = metadata.local();
    return isOn(view) && !Rehearsal.isOn(view) && Standings.otherOwner(view, Place.COPY).isEmpty();
  }

  private boolean mayReload() throws IOException {
    if (takesChanges() && writer.isElsewhere(metadata.local())) {
      throw new IOException(ELSEWHERE);
    }
    return takesChanges();
  }

  /**
   * Takes the text that another program has given the file of a note. Blocks.
   *
   * @return false if the note stays as it is, because it is in use or has changed too
   * @throws IOException if the file is damaged or cannot be read
   */
  public boolean reload(String noteId) throws IOException {
    return !mayReload() || new NoteSync(sides, metadata.latest(), noteId, 0).reload();
  }

  /**
   * Takes all files that other programs have added, moved or changed. That reads every file, so it
   * continues in the background after 10 s.
   *
   * @throws IOException if the storage cannot be listed, or no file can be read
   */
  public void reload() throws IOException {
    if (!mayReload()) {
      return;
    }
    CompletableFuture<?>[] ends = beginReload();
    try {
      CompletableFuture.allOf(ends).get(RELOAD_SECONDS, TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (ExecutionException e) {
      // The log names each file that has failed. It must not keep users from the others.
      if (Arrays.stream(ends).allMatch(CompletableFuture::isCompletedExceptionally)) {
        throw new IOException(e.getCause());
      }
    } catch (TimeoutException e) {
      LOG.info("Reload of the notes continues left={}", reloading.size());
    }
  }

  private CompletableFuture<?>[] beginReload() throws IOException {
    MetadataView view = metadata.latest();
    Set<String> ids = new LinkedHashSet<>(sides.listing.differences(view));
    ids.addAll(new TreeSet<>(sides.listing.last().keySet()));
    List<CompletableFuture<Void>> ends = new ArrayList<>();
    for (String noteId : ids) {
      ends.add(reloading.computeIfAbsent(noteId, id -> new CompletableFuture<>()));
      reloads.wake(noteId);
    }
    return ends.toArray(new CompletableFuture<?>[0]);
  }

  private boolean reloadInBackground(String noteId) {
    CompletableFuture<Void> end =
        Objects.requireNonNullElseGet(reloading.remove(noteId), CompletableFuture::new);
    try {
      if (!reload(noteId)) {
        LOG.info("Note not reloaded, it is in use or has changed too note={}", noteId);
        copies.wake(noteId);
      }
    } catch (DamagedFileException e) {
      LOG.warn("Note not reloaded note={} reason={}", noteId, e.getMessage());
    } catch (IOException | RuntimeException | Error e) {
      LOG.warn("Note not reloaded note={}", noteId, e);
      end.completeExceptionally(e);
    }
    end.complete(null);
    return true;
  }

  /**
   * Ends the work of this server. Call this after its last save. The last server completes the
   * copy, also without a majority, and then releases it for the next cluster.
   */
  public void finish() {
    // A server that has never had a session can have any old state.
    boolean writes = takesChanges() && writer.hasJoined();
    MetadataView view = metadata.local();
    try {
      if (writes && writer.isElsewhere(view)) {
        LOG.warn("Copy in the storage not completed by this server reason={}", ELSEWHERE);
      } else if (writes) {
        complete();
      } else if (isOn(view) && Standings.otherOwner(view, Place.COPY).isPresent()) {
        LOG.warn(
            "Copy in the storage not completed, another cluster or history owns it. Keep zeppelin.cluster.dir behind={}",
            backlog.notes().size());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      closeTasks();
    }
  }

  private void complete() throws InterruptedException {
    Map<String, Long> doubted = new TreeMap<>();
    term.ifPresent(own -> doubted.putAll(own.doubted()));
    boolean majority = handover.awaitRound();
    term.ifPresent(own -> doubted.putAll(own.doubted()));
    closeTasks();
    if (majority && !handover.leave()) {
      LOG.info("Copy in the storage is left to another server behind={}", backlog.notes().size());
    } else if (handover.mayBeCutOff()) {
      LOG.warn(
          "Copy in the storage not completed by this server, the others do not answer and may still run. Keep zeppelin.cluster.dir behind={}",
          backlog.notes().size());
    } else {
      copies.awaitEnd();
      backlog.follow(metadata.local(), millis.getAsLong());
      boolean cutOff = !writer.others(metadata.local()).isEmpty();
      new LastWrites(sides, backlog, guard, reconciler, doubted, cutOff).run();
    }
  }

  private void closeTasks() {
    List.of(follows, checks, answers, copies, reloads).forEach(Task::close);
  }
}

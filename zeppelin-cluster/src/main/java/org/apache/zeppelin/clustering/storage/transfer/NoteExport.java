// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.storage.transfer;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.apache.zeppelin.clustering.heap.Streamed;
import org.apache.zeppelin.clustering.install.NotebookUpdates;
import org.apache.zeppelin.clustering.metadata.Blocking;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.wire.ContentEntry;
import org.apache.zeppelin.clustering.metadata.wire.PathEntry;
import org.apache.zeppelin.clustering.reconcile.Reconciler;
import org.apache.zeppelin.clustering.reconcile.Task;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a copy of all notes as .zpln files up to date. Writes a note a minute after the last
 * change, and after 15 minutes at the latest. Follows moves and removals within seconds, and keeps
 * the files of removed notes for a day. After a purge, it writes all changes at once, and deletes
 * the files of removed notes that can have the purged text.
 *
 * <p>Life cycle: new, {@link #start started}, {@link #close closed}.
 */
public final class NoteExport implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(NoteExport.class);
  private static final long QUIET_NANOS = TimeUnit.MINUTES.toNanos(1);
  private static final long LONGEST_NANOS = TimeUnit.MINUTES.toNanos(15);
  private static final long LAST_NANOS = TimeUnit.SECONDS.toNanos(10);
  private static final long PERIOD_MILLIS = 5_000;

  /** More new notes in one period come from an import, which the copy would slow down. */
  static final int MANY_NOTES = 200;

  /** A single run also fails if a note is saved while it is read. */
  private static final int LASTING_RUNS = 3;

  private static final long EXPIRY_NANOS = TimeUnit.HOURS.toNanos(1);
  static final long REMOVED_MILLIS = TimeUnit.DAYS.toMillis(1);

  private final Metadata metadata;
  private final ExportDirectory files;
  private final Texts texts;
  private final LongSupplier nanoTicker;
  private final LongSupplier wallMillis;
  private Optional<Task> task = Optional.empty();

  private volatile Optional<NotebookUpdates> updates = Optional.empty();

  /** True if this server has applied everything that was committed before its start. */
  private boolean caughtUp;

  /** The number of notes at the last run. */
  private int notes = Integer.MAX_VALUE;

  /** The view of the last run; null before the first. */
  private MetadataView seen;

  /** The notes whose files can be out of date. */
  private final Set<String> due = new LinkedHashSet<>();

  /** Changes that are not copied yet, by note. */
  private final Map<String, Change> changes = new HashMap<>();

  /** The log index of the last purge that the copy has followed. */
  private long purge;

  private String reported = "";
  private int failedRuns;
  private volatile String lasting = "";

  /** When the files of removed notes were last checked; empty before the first time. */
  private OptionalLong expiredNanos = OptionalLong.empty();

  /** Reads notes. */
  @FunctionalInterface
  public interface Texts {

    /** Returns the text in UTF-8. */
    Streamed read(String noteId, ContentEntry pointer) throws IOException;
  }

  /** A note that has changed since its file was written. */
  private static final class Change {
    private final long firstNanos;
    private long version;
    private long lastNanos;

    private Change(long nowNanos) {
      firstNanos = nowNanos;
    }
  }

  /**
   * @param nanoTicker monotonic clock in nanoseconds
   * @param wallMillis wall clock, for the times of the files of removed notes
   */
  public NoteExport(
      Metadata metadata,
      ExportDirectory files,
      Texts texts,
      LongSupplier nanoTicker,
      LongSupplier wallMillis) {
    this.metadata = metadata;
    this.files = files;
    this.texts = texts;
    this.nanoTicker = nanoTicker;
    this.wallMillis = wallMillis;
  }

  public void start(Reconciler reconciler) {
    task =
        Optional.of(
            reconciler
                .single("plain-copy", this::run)
                .lengthy()
                .uninterrupted()
                .onLog(PERIOD_MILLIS));
  }

  /** Lets Zeppelin's directory follow the copy. Call this again after each review of it. */
  public void passOnTo(NotebookUpdates follower) {
    updates = Optional.of(follower);
    task.ifPresent(Task::wake);
  }

  /** Copies the notes that are due. Returns true if the copy is up to date. */
  boolean run() {
    if (!caughtUp) {
      try {
        // An old list of notes would delete the files of newer ones.
        Blocking.await(metadata.row(Schema.NOTE_STORE));
        caughtUp = true;
      } catch (MetadataException e) {
        LOG.debug("No majority, notes not copied to plain files", e);
        return false;
      }
    }
    int before = notes;
    notes = metadata.local().notes().size();
    if (notes - before > MANY_NOTES) {
      return false;
    }
    run(false, Long.MAX_VALUE);
    return due.isEmpty() && failedRuns == 0;
  }

  /** What has failed in the last runs, as a clause; empty if nothing has. Any thread may call. */
  public String problem() {
    return lasting;
  }

  /** Copies all notes that have changed, but begins none after 10 s. */
  @Override
  public void close() {
    task.ifPresent(Task::close);
    if (task.map(Task::awaitEnd).orElse(true) && caughtUp) {
      run(true, LAST_NANOS);
    }
  }

  private void run(boolean all, long maxNanos) {
    MetadataView view = metadata.local();
    if (view.has(Schema.NOTE_STORE)) {
      report(copy(view, all, maxNanos));
    }
  }

  /** Returns what has failed. */
  private List<String> copy(MetadataView view, boolean all, long maxNanos) {
    long startNanos = nanoTicker.getAsLong();
    List<String> problems = new ArrayList<>();
    try {
      files.open(view.value(Schema.NOTE_STORE).orElseThrow().getId());
      Set<String> moved = view.changedSince(seen, Schema.PATHS);
      if (files.needsPaths(moved, noteId -> path(view, noteId), all || seen == null)) {
        files.writePaths(NotePaths.paths(view));
      }
      due.addAll(seen == null ? files.notes() : view.changedSince(seen, Schema.CONTENTS));
      due.addAll(moved);
      seen = view;
      if (expiredNanos.isEmpty() || startNanos - expiredNanos.getAsLong() >= EXPIRY_NANOS) {
        files.expire(wallMillis.getAsLong() - REMOVED_MILLIS);
        expiredNanos = OptionalLong.of(startNanos);
      }
      boolean purged = view.version(Schema.PURGE) > purge;
      Set<String> outdated = Set.copyOf(due);
      for (String noteId : List.copyOf(due)) {
        if (nanoTicker.getAsLong() - startNanos < maxNanos) {
          try {
            follow(view, noteId, all || purged);
          } catch (IOException | RuntimeException | Error e) {
            // A failure must not keep other notes from being copied.
            problems.add("note " + noteId + ": " + e.getMessage());
          }
        }
      }
      if (purged) {
        files.deleteRemoved(id -> outdated.contains(id) || !view.has(Schema.REMOVED_NOTES, id));
        purge = due.isEmpty() ? view.version(Schema.PURGE) : purge;
      }
      if (updates.isPresent()) {
        files.passOn(updates.get(), id -> view.has(Schema.PATHS, id));
      }
    } catch (IOException | RuntimeException e) {
      problems.add(String.valueOf(e.getMessage()));
    }
    return problems;
  }

  private static Optional<String> path(MetadataView view, String noteId) {
    return view.value(Schema.PATHS, noteId).map(PathEntry::getPath);
  }

  private void report(List<String> problems) {
    String problem = problems.isEmpty() ? "" : problems.get(0);
    if (!problem.isEmpty() && !problem.equals(reported)) {
      LOG.warn(
          "Notes not copied to plain files, retrying problems={} first={}",
          problems.size(),
          problem);
    }
    reported = problem;
    failedRuns = problem.isEmpty() ? 0 : failedRuns + 1;
    lasting = failedRuns >= LASTING_RUNS ? problem : "";
  }

  private void follow(MetadataView view, String noteId, boolean all) throws IOException {
    Optional<String> path = path(view, noteId);
    Optional<Row<ContentEntry>> content = view.row(Schema.CONTENTS, noteId);
    if (path.isEmpty()) {
      files.remove(noteId, wallMillis.getAsLong());
    } else {
      files.move(noteId, path.get());
      if (content.isPresent() && !files.has(noteId, content.get().modifiedMillis())) {
        if (!isDue(noteId, content.get().version()) && !all) {
          return;
        }
        Streamed text = texts.read(noteId, content.get().value());
        files.write(noteId, path.get(), NoteFiles.exported(text), content.get().modifiedMillis());
      }
    }
    changes.remove(noteId);
    due.remove(noteId);
  }

  private boolean isDue(String noteId, long version) {
    long nowNanos = nanoTicker.getAsLong();
    Change change = changes.computeIfAbsent(noteId, id -> new Change(nowNanos));
    if (change.version != version) {
      change.version = version;
      change.lastNanos = nowNanos;
    }
    return nowNanos - change.lastNanos >= QUIET_NANOS
        || nowNanos - change.firstNanos >= LONGEST_NANOS;
  }
}

// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.notes;

import com.google.common.base.Throwables;
import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.heap.Streamed;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.install.InstallReport;
import org.apache.zeppelin.clustering.install.NotebookDirectory;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.NoteRows;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.Table;
import org.apache.zeppelin.clustering.metadata.wire.PermissionEntry;
import org.apache.zeppelin.clustering.migration.StorageChange;
import org.apache.zeppelin.clustering.notes.NoteClaimer;
import org.apache.zeppelin.clustering.notes.wire.StoredRevision;
import org.apache.zeppelin.clustering.storage.NewNote;
import org.apache.zeppelin.clustering.storage.transfer.HistoryBackup;
import org.apache.zeppelin.clustering.threads.DaemonThreads;
import org.apache.zeppelin.clustering.zeppelin.release.UnloadableNoteException;
import org.apache.zeppelin.notebook.Note;
import org.apache.zeppelin.notebook.NoteInfo;
import org.apache.zeppelin.notebook.exception.CorruptedNoteException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Copies notes with their revisions from the former storage to the disks of the servers, several at
 * the same time. For one thread.
 */
@TouchesZeppelin("import notes from the former storage")
final class NoteCopier {

  private static final Logger LOGGER = LoggerFactory.getLogger(NoteCopier.class);

  /** Notes that are claimed together, and the length of their texts. */
  private static final int COPIED_TOGETHER = 1_024;

  /** After a failure: these fit into the smallest message that the settings allow. */
  private static final int COPIED_AFTER_FAILURE = 256;

  private static final int BYTES_TOGETHER = 4 << 20;

  /** Notes without revisions that are saved with one request, and the length of the longest. */
  private static final int SAVED_TOGETHER = 256;

  private static final int SMALL_BYTES = 1 << 20;

  /** Notes that are saved at the same time. Their requests share log entries. */
  private static final int THREADS = 64;

  /** Failures to read a file that is not damaged, after which the import leaves it behind. */
  static final int MAX_READS = 6;

  private final Metadata metadata;
  private final OwnNotebookRepo storage;
  private final NoteClaimer claimer;
  private final FormerNotes former;
  private final ImportConflicts conflicts;
  private final InstallReport report;

  /** By note id, how often the file could not be read. */
  private final Map<String, Integer> failedReads = new ConcurrentHashMap<>();

  /** Notes whose failure is in the log. */
  private final Set<String> reported = ConcurrentHashMap.newKeySet();

  private final ExecutorService threads = DaemonThreads.pool("cluster-import-notes", THREADS);

  private volatile HistoryBackup savedHistory = HistoryBackup.none();
  private int together = COPIED_TOGETHER;
  private Set<String> required = Set.of();

  NoteCopier(
      Metadata metadata,
      OwnNotebookRepo storage,
      NoteClaimer claimer,
      FormerNotes former,
      ImportConflicts conflicts,
      InstallReport report) {
    this.report = report;
    this.metadata = metadata;
    this.storage = storage;
    this.claimer = claimer;
    this.former = former;
    this.conflicts = conflicts;
  }

  /**
   * If the former storage is a backup, copies its removed notes. Later copies get their automatic
   * versions.
   */
  void copyHistory() throws IOException {
    savedHistory =
        former.folder().map(folder -> HistoryBackup.read(folder, any -> true)).orElse(savedHistory);
    report.add(savedHistory.damage());
    for (List<String> some :
        Iterables.partition(savedHistory.removed().keySet(), COPIED_AFTER_FAILURE)) {
      claimer.whileUnused(
          some,
          claimed -> {
            for (String noteId : claimed) {
              storage.importRemoved(noteId, savedHistory);
            }
          });
    }
  }

  /** These notes are tried again, whatever has failed. */
  void insistOn(Set<String> noteIds) {
    required = noteIds;
  }

  /** Returns whether the note is in the report, and is not tried again before the next start. */
  boolean isLeftBehind(String noteId) {
    return failedReads.getOrDefault(noteId, 0) >= MAX_READS && !required.contains(noteId);
  }

  /**
   * Returns whether the cluster has never had a note. After the import, users can remove notes. A
   * note that was left behind is awaited until it arrives, by whichever way.
   */
  boolean isNew(String noteId) throws IOException {
    MetadataView view = metadata.local();
    return view.notes().path(noteId).isEmpty()
        && !StorageChange.wasRemoved(view, noteId)
        && (!NoteImport.isComplete(metadata)
            || (NoteRows.permission(view, noteId).isPresent()
                && report.leftBehind().contains(noteId)));
  }

  /**
   * Copies the next notes. Logs each failure once.
   *
   * @return the number of notes that it has tried
   */
  int copyNext(Iterator<NoteInfo> notes) throws IOException {
    Map<String, FormerNotes.Content> read = new LinkedHashMap<>();
    int taken = 0;
    for (long bytes = 0; notes.hasNext() && taken < together && bytes < BYTES_TOGETHER; taken++) {
      NoteInfo info = notes.next();
      try {
        FormerNotes.Content content =
            former.read(info, ParagraphUsers.committed(metadata.local(), info.getId()));
        bytes += content.bytes;
        read.put(info.getId(), content);
      } catch (IOException | RuntimeException e) {
        report(info.getId(), info.getPath(), e);
        notRead(info.getId(), e);
      } catch (Error e) {
        exhausted(info.getId(), info.getPath(), e);
      }
    }
    try {
      conflicts.record(read);
      claimer.whileUnused(read.keySet(), claimed -> copy(claimed, read));
    } catch (IOException | MetadataException e) {
      together = COPIED_AFTER_FAILURE;
      throw e;
    }
    return taken;
  }

  private void copy(List<String> claimed, Map<String, FormerNotes.Content> read)
      throws IOException {
    List<FormerNotes.Content> small = new ArrayList<>();
    Queue<FormerNotes.Content> single = new ConcurrentLinkedQueue<>();
    for (String noteId : claimed) {
      // This server may have been removed from the cluster, and a user may have removed the note
      // since. It has applied both, because they were committed before its claim on the note.
      if (isNew(noteId)) {
        FormerNotes.Content content = read.get(noteId);
        StorageChange.lastPath(metadata.local(), noteId).ifPresent(content::setPath);
        boolean plain =
            content.note.isPresent()
                && former.versions(noteId).isEmpty()
                && !savedHistory.hasVersions(noteId)
                && !metadata.local().has(Schema.REMOVED_NOTES, noteId);
        (plain && content.bytes <= SMALL_BYTES ? small : single).add(content);
      }
    }
    forAll(
        Lists.partition(small, SAVED_TOGETHER),
        notes -> {
          try {
            Map<NewNote, Note> all = new LinkedHashMap<>();
            for (FormerNotes.Content each : notes) {
              all.put(newNote(each), each.note.orElseThrow());
            }
            storage.addAll(all);
          } catch (IOException | RuntimeException | Error e) {
            // One note can be the cause, or a disk that is too slow for so many files in one call.
            LOGGER.debug("Notes not imported together, trying each", e);
            single.addAll(notes);
          }
        });
    forAll(single, this::copy);
  }

  private <T> void forAll(Collection<T> all, Consumer<T> action) {
    all.stream()
        .map(
            each -> CompletableFuture.runAsync(() -> action.accept(each), claimer.helping(threads)))
        .collect(Collectors.toList())
        .forEach(CompletableFuture::join);
  }

  private void notRead(String noteId, Exception failure) throws IOException {
    Throwable root = Throwables.getRootCause(failure);
    boolean lasting =
        failure instanceof UnloadableNoteException
            ? ((UnloadableNoteException) failure).isLasting()
            : failure instanceof CorruptedNoteException;
    if (!lasting) {
      // An outage must not leave notes behind.
      former.requireAnswer();
    }
    int failures = lasting ? MAX_READS : failedReads.getOrDefault(noteId, 0) + 1;
    if (failures == MAX_READS) {
      // The message for a damaged note contains its text.
      String reason = lasting ? NotebookDirectory.DAMAGED : NotebookDirectory.unreadable(failure);
      if (root instanceof OutOfMemoryError) {
        reason =
            "the note is too large ("
                + root.getMessage()
                + "). Raise -Xmx in ZEPPELIN_MEM on all servers, and restart them";
      }
      report.leaveBehind(noteId, NotebookDirectory.finding(former.file(noteId), reason));
    }
    failedReads.put(noteId, failures);
  }

  private void report(String noteId, String path, Exception failure) {
    if (reported.add(noteId)) {
      LOGGER.warn("Note not imported note={} path={}", noteId, path, failure);
    }
  }

  private void copy(FormerNotes.Content content) {
    try {
      NewNote note =
          newNote(content).withHistory(sink -> readRevisions(content.noteId, sink), savedHistory);
      if (content.note.isPresent()) {
        storage.add(note, content.note.get());
      } else {
        storage.addText(note, content.text.orElseThrow());
      }
    } catch (IOException | RuntimeException e) {
      report(content.noteId, content.path(), e);
    } catch (Error e) {
      exhausted(content.noteId, content.path(), e);
    }
  }

  /** The note gets the permissions that have waited for it, unless they change meanwhile. */
  private NewNote newNote(FormerNotes.Content content) throws IOException {
    MetadataView view = metadata.local();
    Table<PermissionEntry> table = NoteRows.permissionTable(view, content.noteId);
    Row<PermissionEntry> permission =
        view.row(table, content.noteId)
            .orElseThrow(() -> new IOException("its permissions are not imported yet"));
    return new NewNote(content.noteId, content.path(), permission.value())
        .with(List.of(table.require(content.noteId, permission.version())));
  }

  /** A note that keeps exhausting the heap or the stack is left behind, so that the import ends. */
  private void exhausted(String noteId, String path, Error error) {
    IOException failure = new IOException(error);
    report(noteId, path, failure);
    try {
      notRead(noteId, failure);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void readRevisions(String noteId, NewNote.RevisionSink sink) throws IOException {
    for (GitHistory.Version each : former.versions(noteId)) {
      readRevision(noteId, each, sink);
    }
  }

  private void readRevision(String noteId, GitHistory.Version version, NewNote.RevisionSink sink)
      throws IOException {
    GitHistory history = former.history();
    StoredRevision name;
    Streamed text;
    try {
      name = history.revision(version);
      text = history.text(version);
    } catch (IOException | RuntimeException | OutOfMemoryError e) {
      if (e instanceof Error && failedReads.getOrDefault(noteId, 0) < MAX_READS - 1) {
        // Another note can have filled the heap.
        throw (Error) e;
      }
      Exception cause = e instanceof Exception ? (Exception) e : new IOException(e);
      report.add(List.of(history.leaveOut(former.file(noteId), version, cause)));
      return;
    }
    sink.add(name, text);
  }
}

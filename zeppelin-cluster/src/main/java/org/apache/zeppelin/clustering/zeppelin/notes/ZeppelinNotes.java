// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.notes;

import com.google.common.base.Throwables;
import com.google.common.collect.ConcurrentHashMultiset;
import com.google.common.collect.Multiset;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.apache.zeppelin.clustering.heap.HeapRoom;
import org.apache.zeppelin.clustering.heap.NoRoomException;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.jobs.JobList;
import org.apache.zeppelin.clustering.notes.LocalBrowser;
import org.apache.zeppelin.clustering.notes.LocalNotes;
import org.apache.zeppelin.clustering.notes.OwnerAction;
import org.apache.zeppelin.clustering.notes.tree.TreeFollower;
import org.apache.zeppelin.clustering.reconcile.Reconciler;
import org.apache.zeppelin.clustering.reconcile.Task;
import org.apache.zeppelin.clustering.threads.ThreadFlag;
import org.apache.zeppelin.clustering.zeppelin.browsers.BrowserMessage;
import org.apache.zeppelin.clustering.zeppelin.browsers.Browsers;
import org.apache.zeppelin.clustering.zeppelin.release.NoteLoads;
import org.apache.zeppelin.clustering.zeppelin.release.NoteUse;
import org.apache.zeppelin.clustering.zeppelin.release.PersonalCopies;
import org.apache.zeppelin.clustering.zeppelin.release.SharedParagraphs;
import org.apache.zeppelin.clustering.zeppelin.release.StoredJobs;
import org.apache.zeppelin.clustering.zeppelin.release.UnloadableNoteException;
import org.apache.zeppelin.clustering.zeppelin.release.ZeppelinRelease;
import org.apache.zeppelin.interpreter.InterpreterResult;
import org.apache.zeppelin.notebook.Note;
import org.apache.zeppelin.notebook.NoteManager;
import org.apache.zeppelin.notebook.Paragraph;
import org.apache.zeppelin.notebook.exception.CorruptedNoteException;
import org.apache.zeppelin.notebook.repo.NotebookRepo;
import org.apache.zeppelin.user.AuthenticationInfo;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Loads, saves and checks the notes in this server's memory on behalf of their owner. */
@TouchesZeppelin("read a note anew when this server becomes its owner")
public final class ZeppelinNotes implements LocalNotes {

  private static final Logger LOGGER = LoggerFactory.getLogger(ZeppelinNotes.class);

  /** The maps and other objects of a note or a paragraph. */
  private static final long OBJECT_BYTES = 3_000;

  /** A user waits while a note moves to the server of the page. */
  private static final long PORTABLE_BYTES = 4 << 20;

  private static final long RETRY_MILLIS = 5_000;

  private final NoteManager notes;
  private final NotebookRepo storage;

  private final ZeppelinRelease zeppelin;
  private final Browsers browsers;
  private final TreeFollower tree;
  private final ZeppelinTree local;
  private final Consumer<String> find;
  private final ThreadFlag kept;
  private final Supplier<Recovery> recovery;
  private final ParagraphUsers users;

  /** Why notes that this server has claimed are not in memory. */
  private final Map<String, FailedLoad> unloaded = new ConcurrentHashMap<>();

  private final Multiset<String> busy = ConcurrentHashMultiset.create();

  private volatile Optional<Task> retries = Optional.empty();

  /** One attempt to load a note. It is also the lock for the next attempt. */
  private static final class FailedLoad {
    private final CorruptedNoteException error;

    FailedLoad(CorruptedNoteException error) {
      this.error = error;
    }
  }

  /**
   * @param find adds a note to the list if another server has added it a moment ago
   * @param kept lets the calling thread read a note with its running paragraphs
   */
  public ZeppelinNotes(
      NoteManager notes,
      NotebookRepo storage,
      Consumer<String> find,
      ZeppelinRelease zeppelin,
      Browsers browsers,
      TreeFollower tree,
      ZeppelinTree local,
      ThreadFlag kept,
      Supplier<Recovery> recovery,
      ParagraphUsers users) {
    this.notes = notes;
    this.storage = storage;
    this.find = find;
    this.zeppelin = zeppelin;
    this.browsers = browsers;
    this.tree = tree;
    this.local = local;
    this.kept = kept;
    this.recovery = recovery;
    this.users = users;
  }

  /**
   * Repeats loads that have met a full heap, so that the runs of their notes go on without a user.
   */
  public Task repeatLoads(Reconciler reconciler, Predicate<String> owned) {
    Task task =
        reconciler.task(
            "note-load",
            // A load that waits would hold up the export and the removal of its note.
            noteId -> HeapRoom.OWN.withoutWaiting(() -> repeatLoad(noteId, owned)));
    retries = Optional.of(task);
    return task;
  }

  private boolean repeatLoad(String noteId, Predicate<String> owned) throws IOException {
    if (owned.test(noteId) && listed(noteId)) {
      retryLoad(noteId);
      try {
        requireLoadable(noteId);
      } catch (CorruptedNoteException still) {
        // Each load that exhausts the heap stalls the server. Only a run justifies another one.
        if (Throwables.getRootCause(still) instanceof NoRoomException
            || recovery.get().hasRun(noteId)) {
          throw still;
        }
      }
    }
    return true;
  }

  public ParagraphUsers users() {
    return users;
  }

  @Override
  public boolean exists(String noteId) throws IOException {
    find.accept(noteId);
    return listed(noteId);
  }

  @Override
  public boolean listed(String noteId) {
    return notes.getNotesInfo().containsKey(noteId);
  }

  @Override
  public void followed(long index) {
    tree.follow(index);
  }

  @Override
  public void reload(String noteId) throws IOException {
    forget(noteId);
    try {
      read(noteId);
    } catch (UnloadableNoteException e) {
      // The claim stays, so that the note can be exported, replaced and removed.
      unloaded.put(noteId, new FailedLoad(e));
      LOGGER.warn("Note cannot be loaded note={} reason={}", noteId, e.reason());
      if (!e.isLasting()) {
        retries.ifPresent(task -> task.wakeAfter(noteId, RETRY_MILLIS));
      }
    }
  }

  @Override
  public void retryLoad(String noteId) throws IOException {
    FailedLoad failure = unloaded.get(noteId);
    if (failure == null) {
      return;
    }
    synchronized (failure) {
      // Requests that have waited for an attempt share its result, also a failure.
      if (unloaded.get(noteId) != failure || !listed(noteId)) {
        return;
      }
      if (inMemory(noteId).isPresent()) {
        // The note was removed, and added again.
        unloaded.remove(noteId);
        return;
      }
      try {
        read(noteId);
      } catch (CorruptedNoteException still) {
        unloaded.replace(noteId, failure, new FailedLoad(still));
        return;
      } catch (IOException e) {
        unloaded.replace(noteId, failure, new FailedLoad(failure.error));
        throw e;
      }
      unloaded.remove(noteId);
    }
    recover(noteId);
  }

  /**
   * Call this before Zeppelin reads a note that this server owns. Only {@link #retryLoad} repeats a
   * failed load: Zeppelin's own would drop the jobs and the personal copies.
   */
  public void requireLoadable(String noteId) throws CorruptedNoteException {
    FailedLoad failure = unloaded.get(noteId);
    if (failure != null && !kept.isSet()) {
      throw failure.error;
    }
  }

  /** The plugin of a remote storage reads and parses a note in one call, without a guard. */
  private Note read(String noteId) throws IOException {
    return NoteLoads.load(noteId, 0, () -> readWithRuns(noteId));
  }

  private Note readWithRuns(String noteId) throws IOException {
    return kept.call(
        () ->
            zeppelin.withNote(
                notes,
                noteId,
                true,
                fresh -> recovery.get().read(noteId, users.restore(noteId, fresh))));
  }

  @Override
  public void forget(String noteId) {
    unloaded.remove(noteId);
    // Code that still uses the old object must not save it over a new one.
    Optional<String> path;
    do {
      // Zeppelin 0.10 finds the object by its path, which can change meanwhile.
      path = local.path(noteId);
      zeppelin.drop(notes, noteId).ifPresent(old -> old.setRemoved(true));
    } while (!path.equals(local.path(noteId)));
  }

  @Override
  public boolean readUnowned(String noteId) {
    forget(noteId);
    try {
      // Without room, the request claims the note, and waits then.
      Note note = HeapRoom.OWN.withoutWaiting(() -> read(noteId));
      // A claim or a newer text can replace this object during the request. Zeppelin could then
      // read the note again, without the copies of its users.
      return !note.isPersonalizedMode()
          && !Recovery.isUnfinished(note)
          && !recovery.get().hasRun(note);
    } catch (IOException e) {
      LOGGER.debug("Note not read without a claim note={}", noteId, e);
      return false;
    }
  }

  @Override
  public long bytes(String noteId) {
    try {
      return zeppelin.withNote(notes, noteId, false, ZeppelinNotes::bytes);
    } catch (IOException | RuntimeException e) {
      LOGGER.debug("Size of note not estimated note={}", noteId, e);
      return OBJECT_BYTES;
    }
  }

  static long bytes(Note note) {
    long chars = 0;
    for (int i = 0; i < note.getParagraphCount(); i++) {
      Paragraph paragraph = note.getParagraph(i);
      chars += Objects.toString(paragraph.getText(), "").length();
      InterpreterResult result = paragraph.getReturn();
      if (result != null && result.message() != null) {
        chars +=
            result.message().stream()
                .mapToLong(m -> Objects.toString(m.getData(), "").length())
                .sum();
      }
    }
    return Character.BYTES * chars + OBJECT_BYTES * (1 + note.getParagraphCount());
  }

  /** Reads a note in memory. Returns {@code otherwise} if it is damaged. */
  private <T> T unlessDamaged(String noteId, T otherwise, NoteUse<T> use) throws IOException {
    try {
      return zeppelin.withNote(notes, noteId, false, use);
    } catch (CorruptedNoteException e) {
      return otherwise;
    }
  }

  @Override
  public void place(String noteId) throws IOException {
    Optional<Note> note = inMemory(noteId);
    if (note.isPresent()) {
      local.place(note.get());
    }
  }

  /** Returns a note that this server owns; empty if it is damaged or was removed. */
  public Optional<Note> inMemory(String noteId) throws IOException {
    return listed(noteId)
        ? unlessDamaged(noteId, Optional.empty(), Optional::of)
        : Optional.empty();
  }

  @Override
  public void recover(String noteId) throws IOException {
    try {
      recovery.get().recover(noteId);
    } catch (CorruptedNoteException e) {
      // A damaged note has no runs.
    }
  }

  @Override
  public boolean leftRunning(String noteId) throws IOException {
    return BackgroundReads.withoutText(() -> kept.call(() -> stored(noteId)))
        .filter(Recovery::isUnfinished)
        .isPresent();
  }

  /** Like {@link #stored}, with the status that the next owner would show. */
  public Optional<Note> storedWithJobs(String noteId) throws IOException {
    return kept.call(() -> stored(noteId)).map(note -> recovery.get().showRecords(noteId, note));
  }

  /** Reads a note from the storage, but not into the list. Empty if it was removed. */
  public Optional<Note> stored(String noteId) throws IOException {
    String path = notes.getNotesInfo().get(noteId);
    return path == null
        ? Optional.empty()
        : Optional.of(storage.get(noteId, path, AuthenticationInfo.ANONYMOUS));
  }

  /** Reloads as Zeppelin does for a user: after a failure, the note in memory stays. */
  public void replaceByStored(String noteId) throws IOException {
    Optional<Note> former = inMemory(noteId);
    zeppelin.withNote(notes, noteId, true, fresh -> fresh);
    former.ifPresent(old -> old.setRemoved(true));
  }

  @Override
  public boolean hasJustRun(String noteId) {
    Instant since = Instant.now().minusSeconds(1);
    try {
      return inMemory(noteId).stream()
          .flatMap(
              note -> IntStream.range(0, note.getParagraphCount()).mapToObj(note::getParagraph))
          .map(Paragraph::getDateFinished)
          .anyMatch(end -> end != null && end.toInstant().isAfter(since));
    } catch (IOException e) {
      logUnread(noteId, e);
      return false;
    }
  }

  @Override
  public boolean quiet(String noteId) {
    return browsers.unwatched(noteId) && idle(noteId) && !hasPersonalResults(noteId);
  }

  /**
   * True when the note has paragraphs of single users. Its owner keeps it, because a server of an
   * earlier release would discard them.
   */
  private boolean hasPersonalResults(String noteId) {
    try {
      return unlessDamaged(noteId, false, note -> !PersonalCopies.of(note).isEmpty());
    } catch (IOException e) {
      logUnread(noteId, e);
      return true;
    }
  }

  /** Lets a note count as running during long work, so that it stays on this server. */
  public void whileBusy(String noteId, OwnerAction work) throws IOException {
    busy.add(noteId);
    try {
      work.run();
    } finally {
      busy.remove(noteId);
    }
  }

  @Override
  public boolean idle(String noteId) {
    return !recovery.get().hasRun(noteId) && canLeave(noteId);
  }

  @Override
  public boolean canLeave(String noteId) {
    if (busy.contains(noteId) || recovery.get().drives(noteId)) {
      return false;
    }
    try {
      return unlessDamaged(
          noteId,
          true,
          note -> !note.haveRunningOrPendingParagraphs() && !StoredJobs.areOpen(note));
    } catch (IOException e) {
      logUnread(noteId, e);
      return false;
    }
  }

  @Override
  public boolean waitsForHome(String noteId) {
    try {
      return !busy.contains(noteId)
          && unlessDamaged(
              noteId,
              false,
              note -> StoredJobs.of(note).filter(JobList::onlyWaitsAside).isPresent());
    } catch (IOException e) {
      logUnread(noteId, e);
      return false;
    }
  }

  /** True if one page shows the note, and would not notice another owner. */
  public boolean isPortable(String noteId) throws IOException {
    return browsers.watching(noteId) == 1
        && inMemory(noteId).filter(ZeppelinNotes::isPortable).isPresent();
  }

  /**
   * The user would wait for a large note, and a firing could claim a scheduled one for a third
   * server. The other kinds have state that is only in the owner's memory.
   */
  static boolean isPortable(Note note) {
    return bytes(note) <= PORTABLE_BYTES
        && !note.isPersonalizedMode()
        && Objects.toString(note.getConfig().get("cron"), "").isBlank()
        && !NoteState.hasAngularVariables(note)
        && IntStream.range(0, note.getParagraphCount())
            .noneMatch(i -> SharedParagraphs.hasApplications(note.getParagraph(i)));
  }

  private void logUnread(String noteId, IOException reason) {
    if (listed(noteId)) {
      LOGGER.warn("Note cannot be read note={}", noteId, reason);
    } else {
      LOGGER.debug("Note was removed note={}", noteId);
    }
  }

  @Override
  public void save(String noteId) throws IOException {
    unlessDamaged(
        noteId,
        null,
        note -> {
          notes.saveNote(note);
          return null;
        });
  }

  public void save(Note note, AuthenticationInfo user) throws IOException {
    notes.saveNote(note, user);
  }

  @Override
  public void warn(String sentence) {
    browsers.sendAll(BrowserMessage.error(sentence));
  }

  @Override
  public void tell(String sentence) {
    browsers.sendAll(BrowserMessage.notice(sentence));
  }

  @Override
  public List<LocalBrowser> viewers(String noteId) {
    return browsers.viewers(noteId);
  }
}

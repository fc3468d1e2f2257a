// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.notes;

import java.io.IOException;
import java.util.ArrayList;
import java.util.ConcurrentModificationException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.apache.zeppelin.clustering.threads.DaemonThreads;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Saves changed notes in the background, so that typing never waits for the storage. A save begins
 * at the next tick at which no other one of the note is in progress, and contains all changes so
 * far. A save that fails is repeated while this server owns the note.
 *
 * <p>Life cycle: new, {@link #start started}, {@link #close closed}. Any thread may call.
 */
public final class DelayedSaves implements AutoCloseable {

  private static final Logger LOGGER = LoggerFactory.getLogger(DelayedSaves.class);
  private static final long TICK_MILLIS = 250;

  /** After failures, the pause doubles from one second to one minute. */
  private static final int FIRST_PAUSE_TICKS = 4;

  private static final int MAX_PAUSE_TICKS = 240;
  private static final int ATTEMPTS = 3;

  /** A longer paragraph is saved as running after 100 ms. This wait ends just after that. */
  private static final long POSTPONED_MILLIS = 120;

  private final NoteOwners owners;
  private final LocalNotes notes;
  private final ExecutorService executor;
  private final ScheduledExecutorService timer;

  /** Guarded by this, like the fields of its values. */
  private final Map<String, Unsaved> unsaved = new HashMap<>();

  /** The changes of one note. A thread holds the monitor while it saves them. */
  private static final class Unsaved {
    private long changes;
    private Consumer<String> author;
    private boolean started;
    private int pauseTicks;
    private int ticksLeft;

    /** The ends of postponed saves, by the number of their change. */
    private final NavigableMap<Long, CompletableFuture<Boolean>> postponed = new TreeMap<>();

    /** The callers of {@link #whenSaved}, by the number of the last change before their call. */
    private final NavigableMap<Long, Consumer<Boolean>> waiting = new TreeMap<>();
  }

  /**
   * @param executor has a thread for each save, because a large note must delay no other
   */
  public DelayedSaves(NoteOwners owners, LocalNotes notes, ExecutorService executor) {
    this(owners, notes, executor, DaemonThreads.scheduler("cluster-delayed-saves"));
  }

  DelayedSaves(
      NoteOwners owners,
      LocalNotes notes,
      ExecutorService executor,
      ScheduledExecutorService timer) {
    this.timer = timer;
    this.owners = owners;
    this.notes = notes;
    this.executor = executor;
  }

  public void start() {
    DaemonThreads.repeat(timer, this::tick, TICK_MILLIS, TICK_MILLIS, TimeUnit.MILLISECONDS);
  }

  /**
   * Call this after the note in memory has changed. Does not block.
   *
   * @param author gets a sentence if the note cannot be saved, once for several failures in a row
   */
  synchronized void changed(String noteId, Consumer<String> author) {
    Unsaved note = unsaved.computeIfAbsent(noteId, id -> new Unsaved());
    note.changes++;
    note.author = author;
    note.ticksLeft = Math.min(note.ticksLeft, FIRST_PAUSE_TICKS);
  }

  /** For a change that has no author to inform. Does not block. */
  public synchronized void changed(String noteId) {
    Unsaved note = unsaved.get(noteId);
    changed(noteId, note == null ? sentence -> {} : note.author);
  }

  /**
   * Saves the note in a moment, unless another save does so earlier. Does not block.
   *
   * @return empty if the caller must save the note, because its last save has failed. Otherwise,
   *     this completes when the note is saved or the author has been told that it is not; with
   *     false if this server has lost the note
   */
  @SuppressWarnings("FutureReturnValueIgnored") // A failed save is reported and repeated.
  synchronized Optional<CompletableFuture<Boolean>> postpone(String noteId) {
    Unsaved earlier = unsaved.get(noteId);
    if (timer.isShutdown() || (earlier != null && earlier.pauseTicks > 0)) {
      return Optional.empty();
    }
    changed(noteId);
    Unsaved note = unsaved.get(noteId);
    if (earlier == null) {
      // The next tick can be at once.
      note.ticksLeft = 2;
    }
    CompletableFuture<Boolean> end = new CompletableFuture<>();
    note.postponed.put(note.changes, end);
    timer.schedule(
        () -> {
          if (!end.isDone()) {
            start(noteId, note);
          }
        },
        POSTPONED_MILLIS,
        TimeUnit.MILLISECONDS);
    return Optional.of(end);
  }

  /** Begins the save of the note's changes without waiting for the next tick. Does not block. */
  @SuppressWarnings("FutureReturnValueIgnored") // A failed save is reported and repeated.
  public synchronized void hurry(String noteId) {
    Unsaved note = unsaved.get(noteId);
    if (note != null && !note.started && note.pauseTicks == 0) {
      note.started = true;
      start(noteId, note);
    }
  }

  /** True while a {@linkplain #postpone postponed} save of the note has not ended. */
  public synchronized boolean hasPostponed(String noteId) {
    return has(noteId) && !unsaved.get(noteId).postponed.isEmpty();
  }

  /**
   * Call this before any save of the note, which makes the delayed one needless.
   *
   * @return must be run if that save has succeeded
   */
  public synchronized Runnable saveBegins(String noteId) {
    Unsaved note = unsaved.get(noteId);
    long changes = note == null ? 0 : note.changes;
    return note == null ? () -> {} : () -> settled(noteId, note, changes, true);
  }

  /** The changes up to this number are saved, or are lost with the note. */
  private void settled(String noteId, Unsaved note, long changes, boolean saved) {
    List<Consumer<Boolean>> waiting;
    synchronized (this) {
      waiting = new ArrayList<>(note.waiting.headMap(changes, true).values());
      note.waiting.headMap(changes, true).clear();
      note.pauseTicks = 0;
      note.ticksLeft = 0;
      if (note.changes == changes) {
        unsaved.remove(noteId, note);
      }
    }
    endPostponed(note, changes, saved);
    waiting.forEach(each -> each.accept(saved));
  }

  /**
   * Reports when the changes before this call are saved. Does not block.
   *
   * @param saved gets false if they are lost with the note; must not block
   */
  public void whenSaved(String noteId, Consumer<Boolean> saved) {
    synchronized (this) {
      Unsaved note = unsaved.get(noteId);
      if (note != null) {
        note.waiting.merge(note.changes, saved, Consumer::andThen);
        return;
      }
    }
    saved.accept(true);
  }

  private void endPostponed(Unsaved note, long changes, boolean kept) {
    List<CompletableFuture<Boolean>> ends;
    synchronized (this) {
      Map<Long, CompletableFuture<Boolean>> covered = note.postponed.headMap(changes, true);
      ends = new ArrayList<>(covered.values());
      covered.clear();
    }
    ends.forEach(end -> end.complete(kept));
  }

  /** True while the note in memory has changes that the storage may lack. */
  public synchronized boolean has(String noteId) {
    return unsaved.containsKey(noteId);
  }

  @SuppressWarnings("FutureReturnValueIgnored") // A failed save is reported and repeated.
  void tick() {
    for (Map.Entry<String, Unsaved> entry : all().entrySet()) {
      Unsaved note = entry.getValue();
      boolean due;
      synchronized (this) {
        due = !note.started && --note.ticksLeft <= 0;
        note.started |= due;
      }
      if (due) {
        start(entry.getKey(), note);
      }
    }
  }

  private synchronized Map<String, Unsaved> all() {
    return new HashMap<>(unsaved);
  }

  private CompletableFuture<Void> start(String noteId, Unsaved note) {
    CompletableFuture<Void> saved;
    try {
      saved = CompletableFuture.runAsync(() -> attempt(noteId, note), executor);
    } catch (RuntimeException | Error e) {
      // The JVM could not create a thread. The next tick tries again.
      saved = CompletableFuture.failedFuture(e);
    }
    return saved.whenComplete((nothing, failure) -> ended(note));
  }

  private synchronized void ended(Unsaved note) {
    note.started = false;
  }

  private void attempt(String noteId, Unsaved note) {
    if (owners.keeps(noteId) && !owners.owns(noteId)) {
      // The lease has lapsed, or the note is being read again.
      if (hasPostponed(noteId)) {
        failed(noteId, note, new IOException("this server has lost its connection to the cluster"));
      }
      return;
    }
    try {
      flush(noteId);
    } catch (IOException | RuntimeException | Error e) {
      failed(noteId, note, e);
    }
  }

  private void failed(String noteId, Unsaved note, Throwable failure) {
    boolean first;
    Consumer<String> author;
    long changes;
    synchronized (this) {
      first = note.pauseTicks == 0;
      author = note.author;
      changes = note.changes;
      note.pauseTicks = first ? FIRST_PAUSE_TICKS : Math.min(MAX_PAUSE_TICKS, 2 * note.pauseTicks);
      note.ticksLeft = note.pauseTicks;
    }
    boolean open = isOpen(noteId);
    if (first && open) {
      LOGGER.warn("Changes not saved, retrying note={}", noteId, failure);
      author.accept(sentence(failure));
    }
    endPostponed(note, changes, open);
  }

  static String sentence(Throwable failure) {
    return "The last changes of the note are not saved yet. Keep a copy of them. Reason: "
        + (failure instanceof IOException ? failure.getMessage() : failure.toString());
  }

  /** Returns when the changes before this call are saved, if there are any. */
  public void flush(String noteId) throws IOException {
    Unsaved note = all().get(noteId);
    if (note == null) {
      return;
    }
    synchronized (note) {
      long changes;
      synchronized (this) {
        if (unsaved.get(noteId) != note) {
          return;
        }
        changes = note.changes;
      }
      boolean open = isOpen(noteId);
      if (open) {
        save(noteId);
      }
      settled(noteId, note, changes, open);
    }
  }

  /** False if the note was removed, or released. A release includes a save. */
  private boolean isOpen(String noteId) {
    return owners.keeps(noteId) && notes.listed(noteId);
  }

  /** Saves the note on the calling thread. */
  void save(String noteId) throws IOException {
    for (int attempt = 1; ; attempt++) {
      try {
        notes.save(noteId);
        return;
      } catch (ConcurrentModificationException e) {
        // Zeppelin changes the maps of a note without a lock.
        if (attempt == ATTEMPTS) {
          throw e;
        }
      }
    }
  }

  /** Saves the changes of all notes. Returns after this time also if the storage hangs. */
  public void flushAll(long waitMillis) {
    List<CompletableFuture<Void>> saves = new ArrayList<>();
    all().forEach((noteId, note) -> saves.add(start(noteId, note)));
    try {
      CompletableFuture.allOf(saves.toArray(new CompletableFuture<?>[0]))
          .get(waitMillis, TimeUnit.MILLISECONDS);
    } catch (ExecutionException | TimeoutException e) {
      LOGGER.warn("Changes of some notes not saved after={}ms", waitMillis, e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public void close() {
    timer.shutdownNow();
    executor.shutdownNow();
  }
}

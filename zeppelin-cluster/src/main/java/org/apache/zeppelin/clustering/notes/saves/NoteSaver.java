// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.notes.saves;

import java.io.IOException;
import java.util.ArrayList;
import java.util.ConcurrentModificationException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.apache.zeppelin.clustering.health.Operations;
import org.apache.zeppelin.clustering.notes.LocalNotes;
import org.apache.zeppelin.clustering.notes.NoteOwners;
import org.apache.zeppelin.clustering.notes.OwnerAction;
import org.apache.zeppelin.clustering.threads.DaemonThreads;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Turns saves, their outcomes and time into events of each note's {@link SaveState}, and carries
 * out the effects.
 *
 * <p>Life cycle: new, {@link #start started}, {@link #close closed}. Any thread may call.
 */
public final class NoteSaver implements AutoCloseable {
  private static final Logger LOGGER = LoggerFactory.getLogger(NoteSaver.class);
  private static final long TICK_MILLIS = 250;
  private static final int ATTEMPTS = 3;

  private final NoteOwners owners;
  private final LocalNotes notes;
  private final ExecutorService executor;
  private final Operations operations;

  private final ScheduledExecutorService timer = DaemonThreads.scheduler("cluster-save-ticks");

  /** Those that are not at rest. Guarded by this, like the states themselves. */
  private final Map<String, SaveState<Caller>> states = new HashMap<>();

  /** A thread in {@link #save}. */
  private static final class Caller {
    /** True if it must write; false if another thread's write has saved its changes. */
    private final CompletableFuture<Boolean> writes = new CompletableFuture<>();
  }

  /**
   * @param notes its saves must end in {@link #save}
   * @param executor has a thread for each save, because a large note must delay no other
   */
  public NoteSaver(
      NoteOwners owners, LocalNotes notes, ExecutorService executor, Operations operations) {
    this.operations = operations;
    this.owners = owners;
    this.notes = notes;
    this.executor = executor;
  }

  public void start() {
    DaemonThreads.repeat(timer, this::tick, TICK_MILLIS, TICK_MILLIS, TimeUnit.MILLISECONDS);
  }

  /** Call this after the note in memory has changed. The next tick saves it. Does not block. */
  public void changed(String noteId) {
    on(noteId, (state, effects) -> state.changed());
  }

  /** The author gets a sentence if the note cannot be saved. */
  void changedBy(String noteId, Consumer<String> author) {
    on(noteId, (state, effects) -> state.changedBy(author));
  }

  /** Begins the save without waiting for the next tick. Does not block. */
  void hurry(String noteId) {
    if (owners.owns(noteId)) {
      on(noteId, SaveState::hurried);
    }
  }

  /**
   * Reports when the changes before this call are saved. Does not block.
   *
   * @param message gets false if they are lost with the note; must not block
   */
  void whenSaved(String noteId, Consumer<Boolean> message) {
    on(noteId, (state, effects) -> state.hold(message, effects));
  }

  /** True while the note in memory has changes that the storage may lack. */
  public synchronized boolean isUnsaved(String noteId) {
    return states.containsKey(noteId) && states.get(noteId).isUnsaved();
  }

  /**
   * Returns when a write that began after this call is durable.
   *
   * @param source the object that the write reads
   * @throws IOException if that write has failed, on this thread or another one
   */
  public void save(String noteId, Object source, OwnerAction write) throws IOException {
    Caller caller = new Caller();
    on(noteId, (state, effects) -> state.saveAsked(caller, source, effects));
    try {
      if (!caller.writes.join()) {
        return;
      }
    } catch (CompletionException e) {
      throw new IOException(reason(e.getCause()), e.getCause());
    }
    try {
      // If the note is not open, a user has removed it, or another server has it.
      operations.count(
          Operations.Kind.SAVE,
          noteId,
          () -> write(write),
          e -> Optional.of(e).filter(any -> isOpen(noteId)));
    } catch (Throwable failure) {
      on(noteId, (state, effects) -> state.failed(failure, effects));
      throw failure;
    }
    on(noteId, SaveState::committed);
  }

  private static Void write(OwnerAction write) throws IOException {
    for (int attempt = 1; ; attempt++) {
      try {
        write.run();
        return null;
      } catch (ConcurrentModificationException e) {
        // Zeppelin changes the maps of a note without a lock.
        if (attempt == ATTEMPTS) {
          throw e;
        }
      }
    }
  }

  /** Returns when the changes before this call are saved, or lost with the note. */
  public void flush(String noteId) throws IOException {
    Runnable lose = loss(noteId);
    if (isUnsaved(noteId) && isOpen(noteId)) {
      // Through Zeppelin, which locks the note before the save takes its turn.
      notes.save(noteId);
    }
    // Without effect after a commit. Zeppelin does not write a damaged or removed note.
    lose.run();
  }

  /**
   * Saves the changes of all notes. Returns after this time also if the storage hangs.
   *
   * @return the notes whose changes before this call are still not saved
   */
  public List<String> flushAll(long waitMillis) {
    Map<String, CompletableFuture<Optional<Throwable>>> flushes = new TreeMap<>();
    CompletableFuture<Optional<Throwable>> lapsed =
        CompletableFuture.completedFuture(Optional.of(new IOException("The lease has lapsed")));
    noteIds().forEach(id -> flushes.put(id, owners.owns(id) ? flushAsync(id) : lapsed));
    try {
      CompletableFuture.allOf(flushes.values().toArray(new CompletableFuture<?>[0]))
          .get(waitMillis, TimeUnit.MILLISECONDS);
    } catch (ExecutionException | TimeoutException e) {
      LOGGER.warn("Changes of some notes not saved after={}ms", waitMillis, e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    flushes.values().removeIf(flush -> flush.isDone() && flush.join().isEmpty());
    flushes.keySet().removeIf(noteId -> !isUnsaved(noteId) || !isOpen(noteId));
    return new ArrayList<>(flushes.keySet());
  }

  /** Completes with the failure, if there is one. */
  private CompletableFuture<Optional<Throwable>> flushAsync(String noteId) {
    try {
      return CompletableFuture.supplyAsync(() -> tryFlush(noteId), executor);
    } catch (RejectedExecutionException e) {
      // The server is stopping.
      return CompletableFuture.completedFuture(Optional.of(e));
    }
  }

  private Optional<Throwable> tryFlush(String noteId) {
    try {
      flush(noteId);
      return Optional.empty();
    } catch (IOException e) {
      LOGGER.warn("Changes not saved, retrying note={} reason={}", noteId, e.getMessage());
      return Optional.of(e);
    } catch (RuntimeException | Error e) {
      LOGGER.warn("Changes not saved, retrying note={}", noteId, e);
      return Optional.of(e);
    }
  }

  /** No time passes while the lease has lapsed, or the note is being read again. */
  void tick() {
    for (String noteId : noteIds()) {
      Runnable lose = loss(noteId);
      if (!isOpen(noteId)) {
        lose.run();
      } else if (owners.owns(noteId)) {
        on(noteId, SaveState::timePassed);
      }
    }
  }

  private synchronized List<String> noteIds() {
    return new ArrayList<>(states.keySet());
  }

  /** False if the note was removed, or released. A release includes a save. */
  private boolean isOpen(String noteId) {
    return owners.keeps(noteId) && notes.listed(noteId);
  }

  /** Returns the event that gives up the changes so far, and no later ones. */
  private synchronized Runnable loss(String noteId) {
    SaveState<Caller> present = states.get(noteId);
    if (present == null) {
      return () -> {};
    }
    long upTo = present.changes();
    return () -> on(noteId, (state, effects) -> present.ownershipLost(upTo, effects));
  }

  static String sentence(Throwable failure) {
    return "The last changes of the note are not saved yet. Keep a copy of them. Reason: "
        + reason(failure);
  }

  private static String reason(Throwable failure) {
    return failure instanceof IOException ? failure.getMessage() : failure.toString();
  }

  private void on(String noteId, BiConsumer<SaveState<Caller>, Effects> event) {
    Effects effects = new Effects(noteId);
    synchronized (this) {
      SaveState<Caller> state = states.computeIfAbsent(noteId, id -> new SaveState<>());
      event.accept(state, effects);
      if (state.isAtRest()) {
        states.remove(noteId);
      }
    }
    effects.unlocked.forEach(Runnable::run);
  }

  /**
   * Wakes callers at once. Messages wait for the end of the lock, because connections have theirs.
   */
  private final class Effects implements SaveState.Effects<Caller> {
    private final String noteId;
    private final List<Runnable> unlocked = new ArrayList<>();

    private Effects(String noteId) {
      this.noteId = noteId;
    }

    @Override
    public void write(Caller caller) {
      caller.writes.complete(true);
    }

    @Override
    public void answer(Caller caller, Optional<Throwable> failure) {
      failure.ifPresentOrElse(
          cause -> caller.writes.completeExceptionally(new CompletionException(cause)),
          () -> caller.writes.complete(false));
    }

    @Override
    public void release(Consumer<Boolean> message, boolean saved) {
      unlocked.add(() -> message.accept(saved));
    }

    @Override
    public void warn(Consumer<String> author, Throwable failure) {
      unlocked.add(
          () -> {
            if (isOpen(noteId)) {
              author.accept(sentence(failure));
            }
          });
    }

    @Override
    @SuppressWarnings("FutureReturnValueIgnored") // The event has each outcome.
    public void saveInBackground() {
      unlocked.add(() -> flushAsync(noteId).thenAccept(this::backgroundEnded));
    }

    private void backgroundEnded(Optional<Throwable> failure) {
      on(noteId, (state, effects) -> state.backgroundEnded(failure, effects));
    }
  }

  @Override
  public void close() {
    timer.shutdownNow();
    executor.shutdownNow();
  }
}

// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.drain;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.apache.zeppelin.clustering.reconcile.Task;
import org.apache.zeppelin.clustering.servers.Drain;
import org.apache.zeppelin.clustering.servers.Servers;
import org.apache.zeppelin.clustering.threads.DaemonThreads;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Moves notes and interpreter processes from this server to the others while it is drained.
 * Repeated checks first move what is not in use, and after a time limit also what is in use. A note
 * that cannot be saved stays, so the drain does not end.
 *
 * <p>Life cycle: new, {@link #start started}, {@link #close closed}.
 */
public final class Draining implements AutoCloseable {

  private static final Logger LOGGER = LoggerFactory.getLogger(Draining.class);
  private static final long CHECK_MILLIS = 250;

  /** If moving the notes takes longer, the storage hangs, and the processes move without them. */
  static final long NOTES_NANOS = TimeUnit.SECONDS.toNanos(60);

  /** Notes or processes that can be moved to other servers. Called by one thread; may block. */
  public interface Load {
    /**
     * @param drain what happens to the interpreter processes
     * @param all true to move also what is in use
     * @return how many notes or processes are left on this server
     */
    int giveAway(Drain drain, boolean all);
  }

  private final Servers servers;
  private final Load notes;
  private final Load processes;
  private final long waitMillis;
  private final LongSupplier nanoTicker;
  private final Task checks;
  private final ExecutorService notesThread = DaemonThreads.pool("cluster-drain-notes", 1);

  // Accessed only by the checks.
  private Optional<Long> sinceNanos = Optional.empty();

  /** The result of the present attempt to move the notes; null if there is none. */
  private CompletableFuture<Integer> notesLeft;

  private long notesNanos;

  private boolean empty;

  /**
   * @param waitMillis how long notes and processes in use may stay on this server
   * @param nanoTicker monotonic time in nanoseconds
   */
  public Draining(
      Servers servers, Load notes, Load processes, long waitMillis, LongSupplier nanoTicker) {
    this.servers = servers;
    this.checks =
        servers.reconciler().action("drain", this::follow).backOff(CHECK_MILLIS, CHECK_MILLIS);
    this.notes = notes;
    this.processes = processes;
    this.waitMillis = waitMillis;
    this.nanoTicker = nanoTicker;
  }

  /** Starts to check whether this server is being drained. */
  public void start() {
    servers.addDrainListener(drain -> checks.wake());
    checks.wake();
  }

  /** Checks at once, and repeatedly while there is a drain. */
  private void follow() {
    check();
    if (sinceNanos.isPresent()) {
      checks.wakeAfter(CHECK_MILLIS);
    }
  }

  private void check() {
    Optional<Drain> drain = servers.drain();
    if (drain.isEmpty()) {
      sinceNanos = Optional.empty();
      // A result of this drain would let the processes of the next one move before its notes.
      notesLeft = null;
      empty = false;
      return;
    }
    try {
      step(drain.get());
    } catch (RuntimeException e) {
      // An exception would cancel all further checks.
      LOGGER.warn("Drain step failed; retrying", e);
    }
  }

  private void step(Drain drain) {
    long now = nanoTicker.getAsLong();
    long since = sinceNanos.orElse(now);
    sinceNanos = Optional.of(since);
    boolean all = now - since >= TimeUnit.MILLISECONDS.toNanos(waitMillis);
    if (notesLeft == null) {
      notesNanos = now;
      notesLeft = CompletableFuture.supplyAsync(() -> notes.giveAway(drain, all), notesThread);
      notesLeft.whenComplete((left, failure) -> checks.wake());
      return;
    }
    // The runs in a process move with their notes, so the processes come second.
    if (!notesLeft.isDone() && now - notesNanos < NOTES_NANOS) {
      return;
    }
    boolean notesMoved = notesMoved();
    boolean processesMoved = processes.giveAway(drain, all) == 0;
    boolean done = notesMoved && processesMoved;
    if (done && !empty) {
      LOGGER.info("Drain complete: no notes or processes are left on this server");
    }
    empty = done;
  }

  /** Returns false if notes are left, or if the storage does not answer. */
  private boolean notesMoved() {
    if (!notesLeft.isDone()) {
      return false;
    }
    CompletableFuture<Integer> ended = notesLeft;
    notesLeft = null;
    try {
      return ended.join() == 0;
    } catch (CompletionException e) {
      LOGGER.warn("Notes not moved; retrying", e.getCause());
      return false;
    }
  }

  @Override
  public void close() {
    checks.close();
    notesThread.shutdownNow();
  }
}

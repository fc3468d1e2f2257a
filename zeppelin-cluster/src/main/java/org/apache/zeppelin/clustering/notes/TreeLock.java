// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.notes;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;
import org.apache.zeppelin.clustering.metadata.Blocking;
import org.apache.zeppelin.clustering.metadata.EntryCommands;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.metadata.MetadataUnavailableException;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.retry.RetryingWriter;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.Entry;
import org.apache.zeppelin.clustering.metadata.wire.LockEntry;
import org.apache.zeppelin.clustering.metadata.wire.Result;
import org.apache.zeppelin.clustering.metadata.wire.ResultCode;
import org.apache.zeppelin.clustering.notes.wire.TreeChange;
import org.apache.zeppelin.clustering.servers.Servers;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The lock of the tree of notes. Only one thread of the whole cluster holds it. The holder has
 * applied all earlier changes. The request that releases the lock publishes the holder's changes.
 *
 * <p>Any thread may call {@link #begin}, {@link #reenter}, {@link #isHeld} and {@link
 * #requireRight}, and only the holder the other methods.
 */
final class TreeLock {

  private static final Logger LOGGER = LoggerFactory.getLogger(TreeLock.class);

  private final Metadata metadata;
  private final Servers servers;
  private final StorageFence fence;
  private final TreeFollower follower;
  private final StaleLockRelease staleLocks;
  private final RetryingWriter retryingWriter;
  private final long waitMillis;
  private final LongSupplier nanoTicker;
  private final PatientLock mine;
  private HeldTreeLock current;

  /** Completes when this server's last change is published. */
  private volatile CompletableFuture<?> told = CompletableFuture.completedFuture(null);

  /**
   * @param waitMillis longest wait for another change of the tree
   * @param nanoTicker monotonic clock in nanoseconds
   */
  TreeLock(
      Metadata metadata,
      Servers servers,
      StorageFence fence,
      TreeFollower follower,
      StaleLockRelease staleLocks,
      RetryingWriter retryingWriter,
      long waitMillis,
      LongSupplier nanoTicker) {
    this.metadata = metadata;
    this.servers = servers;
    this.fence = fence;
    this.follower = follower;
    this.staleLocks = staleLocks;
    this.retryingWriter = retryingWriter;
    this.waitMillis = waitMillis;
    this.nanoTicker = nanoTicker;
    this.mine = new PatientLock(nanoTicker);
  }

  /**
   * Acquires the lock for the calling thread. Blocks while another thread or server holds it. Calls
   * can be nested, and each needs its own {@link #end}. The calling thread must not have reserved a
   * path.
   *
   * @throws IOException if the lock was not acquired, with a message for the user
   */
  void begin() throws IOException {
    if (reenter()) {
      return;
    }
    try {
      if (!mine.tryLock(waitMillis)) {
        throw PatientWait.busy("this server", waitMillis);
      }
      boolean begun = false;
      staleLocks.begin(TreeCommands.LOCK);
      try {
        current = acquire();
        begun = true;
      } finally {
        if (!begun) {
          staleLocks.giveUp(TreeCommands.LOCK);
          mine.unlock();
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException(
          "The list of notes was not changed: the request was interrupted. Try again", e);
    } catch (MetadataException e) {
      throw new IOException("The list of notes cannot be changed now: " + e.getMessage(), e);
    }
  }

  /** Nests {@link #begin} if the calling thread holds the lock. Returns false if it does not. */
  boolean reenter() {
    if (!isHeld()) {
      return false;
    }
    current.enter();
    return true;
  }

  /** True while the calling thread holds the lock. */
  boolean isHeld() {
    return mine.isHeldByCurrentThread();
  }

  /** The session to which the lock is tied. */
  String session() {
    return current.session();
  }

  /** Commands that fail if this thread has lost the lock. Needs format 3. */
  List<Command> requireLock() {
    return List.of(EntryCommands.requireVersion(TreeCommands.LOCK, version()));
  }

  /** Log index at which the lock was acquired. */
  long version() {
    return current.version();
  }

  /** Checks that the lock was not lost with the session, if the calling thread holds it. */
  void requireRight() throws IOException {
    if (isHeld() && !fence.accepts(current.session())) {
      throw new IOException(
          "Nothing was changed: this server lost its connection to the cluster. Try again");
    }
  }

  /** Records a change that {@link #end} publishes. */
  void did(TreeChange change) {
    current.did(change);
  }

  /** Runs an action when the changes are committed, but not if the session ends before. */
  void whenPublished(Runnable action) {
    current.whenPublished(action);
  }

  /** Ends {@link #begin}. The outermost call publishes the changes. Never throws. */
  void end() {
    if (!current.exit()) {
      return;
    }
    HeldTreeLock done = current;
    current = null;
    long heldMillis = done.heldMillis(nanoTicker.getAsLong());
    if (heldMillis > waitMillis) {
      LOGGER.warn(
          "Lock of the tree of notes held too long after={}ms",
          heldMillis,
          new Throwable("holder"));
    }
    try {
      tell(done);
    } finally {
      staleLocks.end(TreeCommands.LOCK);
      mine.unlock();
    }
  }

  /** Without {@link Metadata#update}, because the thread waits for its turn after an attempt. */
  private HeldTreeLock acquire() throws IOException, InterruptedException {
    PatientWait turn = new PatientWait(waitMillis, nanoTicker);
    awaitTold();
    long version = 0;
    while (true) {
      String session = servers.requireSession(waitMillis);
      fence.admit(session);
      CompletableFuture<Void> change = follower.nextChange(TreeCommands.LOCK);
      Result result =
          Blocking.await(metadata.commit(TreeCommands.lock(servers.id(), session, version)));
      if (result.getCode() == ResultCode.OK) {
        return follow(new HeldTreeLock(session, result.getIndex(), nanoTicker.getAsLong()));
      }
      Optional<Entry> present = Optional.ofNullable(result.getCurrent());
      LockEntry holder = present.map(e -> e.getValue().getLock()).orElse(null);
      // No other thread of this server holds the lock: an earlier release was not committed.
      // Replace the entry.
      boolean left = holder != null && holder.getOwner().equals(servers.id());
      version = left ? present.get().getVersion() : 0;
      if (turn.expired()) {
        throw PatientWait.busy(holder == null ? "another server" : holder.getOwner(), waitMillis);
      }
      if (!left && holder != null && turn.await(change)) {
        // The lock changed hands, so this server will get its turn. Restart the timeout also for
        // the threads that wait behind this one.
        mine.renew();
      }
    }
  }

  /** Waits until this server's previous change is published. The same request releases its lock. */
  private void awaitTold() throws IOException, InterruptedException {
    try {
      told.get(waitMillis, TimeUnit.MILLISECONDS);
    } catch (ExecutionException e) {
      LOGGER.warn("Change of the tree of notes not published", e);
      told = CompletableFuture.completedFuture(null);
    } catch (TimeoutException e) {
      throw PatientWait.busy("this server", waitMillis);
    }
  }

  /** Waits until this server has applied all earlier changes, which precede the lock in the log. */
  private HeldTreeLock follow(HeldTreeLock taken) throws IOException, InterruptedException {
    boolean ready = false;
    try {
      awaitFollowed(taken.version());
      awaitAdditions();
      fence.revokeEnded();
      ready = true;
    } finally {
      if (!ready) {
        tell(taken);
      }
    }
    return taken;
  }

  /** Waits until the tree has followed the log up to the index. */
  void awaitFollowed(long index) throws IOException, InterruptedException {
    if (!follower.await(index)) {
      throw new IOException(
          "The list of notes cannot be changed now: this server has not received all changes from"
              + " the other servers. Try again in a moment");
    }
  }

  /** Waits until no path is reserved. No new path can be reserved while the lock is held. */
  private void awaitAdditions() throws IOException, InterruptedException {
    PatientWait turn = new PatientWait(waitMillis, nanoTicker);
    while (true) {
      CompletableFuture<Void> change = follower.nextChange(TreeCommands.RESERVATIONS);
      MetadataView view = metadata.local();
      List<Entry> reserved = view.list(TreeCommands.RESERVATIONS);
      if (reserved.isEmpty()) {
        // The tree needs the notes whose paths were released last.
        awaitFollowed(view.index());
        return;
      }
      if (turn.expired()) {
        throw PatientWait.busy(reserved.get(0).getValue().getLock().getOwner(), waitMillis);
      }
      turn.await(change);
    }
  }

  private void tell(HeldTreeLock done) {
    List<Command> commands =
        TreeCommands.done(servers.id(), done.session(), done.version(), done.changes());
    try {
      Result result = Blocking.await(metadata.commit(commands));
      if (result.getCode() == ResultCode.OK) {
        done.committed(result);
        return;
      }
      LOGGER.warn("Lock of the tree of notes lost during a change result={}", result);
    } catch (MetadataException e) {
      LOGGER.warn("Change of the tree of notes not published yet, retrying", e);
      if (!(e instanceof MetadataUnavailableException)) {
        // For example, the changes are too long. The other servers compare their trees instead.
        commands =
            TreeCommands.done(
                servers.id(), done.session(), done.version(), TreeCommands.COMPARE_ALL);
      }
    }
    // The retry also publishes and releases in one request. Otherwise, other servers could move the
    // notes again before the changes are published. The request is refused if the first attempt was
    // committed after all, or if the session has ended. In the latter case, the other servers
    // compare their trees with the storage.
    told =
        retryingWriter
            .commit(TreeCommands.LOCK + "/" + done.version(), commands)
            .thenAccept(done::committed);
  }
}

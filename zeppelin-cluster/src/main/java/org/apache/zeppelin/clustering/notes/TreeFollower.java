// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.notes;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import org.apache.zeppelin.clustering.metadata.Blocking;
import org.apache.zeppelin.clustering.metadata.KeyChanges;
import org.apache.zeppelin.clustering.metadata.LogProgress;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.metadata.MetadataListener;
import org.apache.zeppelin.clustering.metadata.state.Codec;
import org.apache.zeppelin.clustering.metadata.wire.Entry;
import org.apache.zeppelin.clustering.notes.wire.TreeChanges;
import org.apache.zeppelin.clustering.notes.wire.TreeOperation;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies changes that other servers have published to this server's tree of notes. Then releases
 * the paths that were locked for these changes. Any thread can wait until a change is applied.
 */
public final class TreeFollower implements MetadataListener {

  private static final Logger LOGGER = LoggerFactory.getLogger(TreeFollower.class);

  private final Metadata metadata;
  private final LocalTree tree;
  private final PathLocks paths;
  private final Runnable compare;
  private final long waitMillis;
  private final KeyChanges locks = new KeyChanges();
  private final LogProgress followed;

  /** Locks of the tree whose paths stay locked until the tree was compared with the storage. */
  private final Set<Long> doubtful = ConcurrentHashMap.newKeySet();

  // Collected for one log entry. Accessed only by the listener methods, whose calls do not overlap.
  private final List<Long> released = new ArrayList<>();
  private boolean missed;

  /**
   * @param compare starts a comparison of the tree with the storage; does not block
   * @param waitMillis longest wait of a thread for a change
   * @param nanoTicker monotonic clock in nanoseconds
   */
  TreeFollower(
      Metadata metadata,
      LocalTree tree,
      PathLocks paths,
      Runnable compare,
      long waitMillis,
      LongSupplier nanoTicker) {
    this.metadata = metadata;
    this.tree = tree;
    this.paths = paths;
    this.compare = compare;
    this.waitMillis = waitMillis;
    this.followed = new LogProgress(nanoTicker);
  }

  /**
   * Completes at the next change of the lock of the tree, or of the reserved path with that key.
   * For {@link TreeCommands#RESERVATIONS}, completes at the next change of any reserved path.
   */
  CompletableFuture<Void> nextChange(String key) {
    return locks.next(key);
  }

  /** Returns false if the tree has not followed the log up to the index in time. */
  boolean await(long index) throws InterruptedException {
    return followed.await(index, waitMillis);
  }

  /** Waits for a limited time until the tree has followed the log up to the index. */
  public void followed(long index) {
    try {
      if (!await(index)) {
        LOGGER.info("Tree of notes is behind the log index={}", index);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Waits for a limited time until the tree has everything that was committed before this call. */
  public void catchUp() {
    try {
      Blocking.await(metadata.get(TreeCommands.LOCK));
      followed(metadata.local().index());
    } catch (MetadataException e) {
      LOGGER.info("Tree of notes may be out of date reason={}", e.getMessage());
    }
  }

  /**
   * Call this after this server has claimed a note. Returns when the tree has followed the log up
   * to the index, and so has the path of the note.
   */
  public void claimed(String noteId, long index) throws IOException {
    try {
      if (!await(index)) {
        throw new IOException(
            "This server has not received all changes from the other servers. Try again in a"
                + " moment");
      }
      Optional<Long> lock = TreeCommands.changingPaths(metadata.local());
      if (lock.isPresent()) {
        // The holder of the lock has locked the path on the former owner, not on this server.
        paths.lock(lock.get(), List.of(noteId), 0);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("The note was not opened: the request was interrupted. Try again", e);
    }
  }

  /** Locks whose holders may have changed the storage without publishing it. */
  Set<Long> doubtful() {
    return Set.copyOf(doubtful);
  }

  /**
   * Releases all paths that were locked earlier. Call this after the tree was compared with the
   * storage. A server that gets a snapshot may not see that a lock was released.
   *
   * @param locks those that were doubtful before the comparison
   * @param treeLock log index at which the lock for the comparison was acquired
   */
  void compared(Set<Long> locks, long treeLock) {
    paths.unlockBefore(treeLock);
    doubtful.removeAll(locks);
  }

  @Override
  public void changed(long index, String key, Optional<Entry> before, Optional<Entry> after) {
    if (key.equals(TreeCommands.LOCK)) {
      before.ifPresent(lock -> released.add(lock.getVersion()));
    } else if (key.startsWith(TreeCommands.RESERVATIONS)) {
      locks.changed(TreeCommands.RESERVATIONS);
    } else {
      return;
    }
    // A server that was lost during a change may have changed the storage without publishing it.
    missed |= before.filter(e -> metadata.local().session(e.getSession()).isEmpty()).isPresent();
    locks.changed(key);
  }

  @Override
  public void published(long index, String topic, byte[] payload) {
    if (!topic.equals(TreeCommands.TOPIC)) {
      return;
    }
    TreeChanges done = Codec.decode(payload, new TreeChanges());
    if (done.getServer().equals(metadata.serverId())) {
      tree.showChanges();
      return;
    }
    boolean followed = false;
    try {
      tree.follow(done.getChanges());
      followed = true;
    } finally {
      missed |= !followed;
    }
    missed |= done.getChanges().stream().anyMatch(c -> c.getOperation() == TreeOperation.REREAD);
  }

  @Override
  public void skippedTo(long index) {
    missed = true;
  }

  @Override
  public void completed(long index) {
    if (missed) {
      doubtful.addAll(released);
      compare.run();
    } else {
      released.forEach(paths::unlock);
    }
    released.clear();
    missed = false;
    followed.reached(index);
  }
}

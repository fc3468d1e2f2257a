// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.notes;

import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.apache.zeppelin.clustering.metadata.Blocking;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.metadata.Watch;
import org.apache.zeppelin.clustering.metadata.retry.RetryingWriter;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.Result;
import org.apache.zeppelin.clustering.metadata.wire.ResultCode;
import org.apache.zeppelin.clustering.notes.wire.TreeChange;
import org.apache.zeppelin.clustering.servers.Servers;
import org.apache.zeppelin.clustering.threads.DaemonThreads;

/**
 * Keeps the tree of notes identical on all servers. A server that changes the tree holds a lock of
 * the whole cluster, and first applies all earlier changes. It publishes its own changes in the
 * request that releases the lock. So a path can be used only once, and all servers apply the
 * changes in the same order. To add a note, a server only reserves the path of that note, so many
 * notes can be added at the same time.
 *
 * <p>Life cycle: new, {@link #start started}, {@link #close closed}. Any thread may call.
 */
public final class ClusterTree implements AutoCloseable {

  private final Metadata metadata;
  private final Servers servers;
  private final StorageFence fence;
  private final OwnerLocks owners;
  private final StaleLockRelease staleLocks;
  private final TreeFollower follower;
  private final NoteAdditions additions;
  private final TreeLock lock;
  private final TreeComparison comparison;
  private Watch watch;
  private Watch lateWatch;

  /**
   * @param fence fence for the storage of the notes
   * @param paths this server's locks on the paths of notes
   * @param owners locks paths on all servers that may write the notes
   * @param waitMillis longest wait for another server's change
   * @param nanoTicker monotonic clock in nanoseconds
   */
  public ClusterTree(
      Metadata metadata,
      Servers servers,
      LocalTree tree,
      StorageFence fence,
      PathLocks paths,
      OwnerLocks owners,
      RetryingWriter retryingWriter,
      long waitMillis,
      LongSupplier nanoTicker) {
    this.metadata = metadata;
    this.servers = servers;
    this.fence = fence;
    this.owners = owners;
    this.staleLocks = new StaleLockRelease(metadata, retryingWriter);
    this.follower = new TreeFollower(metadata, tree, paths, this::compare, waitMillis, nanoTicker);
    this.additions =
        new NoteAdditions(
            metadata, servers, fence, follower, staleLocks, retryingWriter, waitMillis, nanoTicker);
    this.lock =
        new TreeLock(
            metadata, servers, fence, follower, staleLocks, retryingWriter, waitMillis, nanoTicker);
    this.comparison =
        new TreeComparison(tree, follower, lock, DaemonThreads.scheduler("cluster-notes"));
  }

  private void compare() {
    comparison.start();
  }

  /** Compares this server's tree with the storage after a moment. Does not block. */
  public void compareLater() {
    comparison.startLater();
  }

  /** Commits the claim that makes this server the owner of a new note. */
  @FunctionalInterface
  interface Claim {
    /**
     * @param with commands to commit in the same request
     */
    Result commit(String session, List<Command> with) throws IOException;
  }

  /** Starts to follow the log. */
  public void start() {
    watch = metadata.watch(follower);
    lateWatch = metadata.watch(staleLocks);
    servers.addListener(comparison);
    // The first session may have been opened before the listener was added.
    servers.session().ifPresent(comparison::onSessionOpened);
  }

  /** Applies the changes of other servers. */
  public TreeFollower follower() {
    return follower;
  }

  /**
   * Acquires the lock of the tree for the calling thread. Blocks while another thread or server
   * holds it. Calls can be nested, and each needs its own {@link #end}.
   *
   * @throws IOException if the lock was not acquired, with a message for the user
   */
  public void begin() throws IOException {
    if (!changing()) {
      // A server gets the lock only when no path is reserved, so publish this thread's notes first.
      additions.tell();
    }
    lock.begin();
  }

  /**
   * Allows the calling thread to {@link #add} notes. Other threads and servers can add notes at the
   * same time. Calls can be nested, also in {@link #begin}, and each needs its own {@link #end}.
   */
  public void beginAdding() {
    if (!lock.reenter()) {
      additions.begin();
    }
  }

  /**
   * Reserves the path of a note that the calling thread is about to add. Returns when the claim is
   * committed and this server's tree has all notes that were added before.
   *
   * @throws IOException if the note cannot be added, with a message for the user
   */
  void add(String path, Claim claim) throws IOException {
    try {
      if (changing()) {
        Result result = claim.commit(lock.session(), List.of());
        if (result.getCode() != ResultCode.OK) {
          throw new IOException("The note was not added. Try again. Details: " + result);
        }
      } else {
        additions.reserve(path, claim);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("The note was not added: the request was interrupted. Try again", e);
    } catch (MetadataException e) {
      throw new IOException("The note cannot be added now: " + e.getMessage(), e);
    }
  }

  /**
   * Stops all servers from writing these notes until they have applied the change that the calling
   * thread is about to make. The calling thread must hold the lock of the tree.
   *
   * @throws IOException if a server does not answer, with a message for the user
   */
  public void lockPaths(Collection<String> noteIds) throws IOException {
    try {
      announcePathChange();
      if (owners.lock(lock.version(), noteIds)) {
        fence.revokeEnded();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException(
          "The list of notes was not changed: the request was interrupted. Try again", e);
    } catch (MetadataException e) {
      throw new IOException("The list of notes cannot be changed now: " + e.getMessage(), e);
    }
  }

  /** Makes future owners lock paths themselves. Returns when earlier claims are applied here. */
  private void announcePathChange() throws IOException, InterruptedException {
    if (TreeCommands.changingPaths(metadata.local()).equals(Optional.of(lock.version()))) {
      return;
    }
    Result result =
        Blocking.await(metadata.commit(TreeCommands.changePaths(lock.session(), lock.version())));
    if (result.getCode() != ResultCode.OK) {
      throw new IOException(
          "Nothing was changed: this server lost its connection to the cluster. Try again");
    }
    lock.awaitFollowed(result.getIndex());
  }

  /**
   * Checks that the calling thread may still change the storage of the tree. Call this immediately
   * before the change.
   *
   * @throws IOException if the lock was lost with the session of this server
   */
  public void requireRight() throws IOException {
    lock.requireRight();
  }

  /**
   * Commands for a request that must fail if the calling thread has lost the lock of the tree.
   * Needs format 3 of the metadata. Empty if the thread has not acquired the lock.
   */
  public List<Command> requireLock() {
    return changing() ? lock.requireLock() : List.of();
  }

  /** True while the calling thread holds the lock of the tree. */
  public boolean changing() {
    return lock.isHeld();
  }

  /**
   * Records a change that the calling thread has made in its tree and in the storage. Call this
   * before {@link #end}.
   */
  public void did(TreeChange change) {
    if (changing()) {
      lock.did(change);
    } else {
      additions.did(change);
    }
  }

  /**
   * Runs an action when the changes of the calling thread are committed; at once if the thread does
   * not hold the lock of the tree. The action does not run if this server loses its session before.
   * It must not block.
   */
  public void whenPublished(Runnable action) {
    if (changing()) {
      lock.whenPublished(action);
    } else {
      action.run();
    }
  }

  /**
   * Ends {@link #begin} or {@link #beginAdding}. The outermost call publishes the changes. Never
   * throws.
   */
  public void end() {
    if (changing()) {
      lock.end();
    } else {
      additions.end();
    }
  }

  @Override
  public void close() {
    if (watch != null) {
      watch.close();
      lateWatch.close();
    }
    comparison.close();
  }
}

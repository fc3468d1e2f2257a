// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.raft;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.metadata.MetadataListener;
import org.apache.zeppelin.clustering.metadata.state.MetadataState;
import org.apache.zeppelin.clustering.metadata.state.StateChange;
import org.apache.zeppelin.clustering.threads.DaemonThreads;
import org.apache.zeppelin.clustering.threads.SharedThread;

/**
 * Holds the newest state that this server has applied, and passes it on to watches and to readers
 * that wait for a log index. Each watch gets the changes in order, independently of the others.
 * Thread safe.
 */
final class AppliedState {

  /** How long a listener that blocks can delay the others. */
  private static final long SHARED_MILLIS = 30;

  private final Executor callbacks;
  private final ExecutorService watching = DaemonThreads.pool("metadata-watch");
  private final Executor telling =
      new SharedThread(
          watching,
          CompletableFuture.delayedExecutor(SHARED_MILLIS, TimeUnit.MILLISECONDS, Runnable::run));
  private final List<WatchQueue> watches = new ArrayList<>();
  private final TreeMap<Long, List<CompletableFuture<MetadataState>>> waiters = new TreeMap<>();
  private volatile MetadataState state = MetadataState.empty();
  private boolean closed;

  /**
   * @param callbacks runs the stages that depend on the futures of {@link #reached}
   */
  AppliedState(Executor callbacks) {
    this.callbacks = callbacks;
  }

  MetadataState state() {
    return state;
  }

  /** Called by the thread that applies the log. Does not wait for listeners or readers. */
  void publish(MetadataState next, List<StateChange> changes) {
    Map<Long, List<CompletableFuture<MetadataState>>> reached;
    synchronized (this) {
      state = next;
      List<StateChange> all = new ArrayList<>(changes);
      all.add(StateChange.completed(next.index()));
      boolean onlySaves = StateChange.onlySaves(changes);
      for (WatchQueue watch : watches) {
        if (!onlySaves || watch.followsSaves()) {
          watch.offer(all);
        }
      }
      Map<Long, List<CompletableFuture<MetadataState>>> head = waiters.headMap(next.index(), true);
      if (head.isEmpty() || closed) {
        return;
      }
      reached = new TreeMap<>(head);
      head.clear();
    }
    callbacks.execute(() -> reached.values().forEach(all -> all.forEach(f -> f.complete(next))));
  }

  /** Completes with the first state that this server has applied at or after the log index. */
  CompletableFuture<MetadataState> reached(long index) {
    synchronized (this) {
      if (closed) {
        return CompletableFuture.failedFuture(new MetadataException("The metadata is closed"));
      }
      if (state.index() >= index) {
        return CompletableFuture.completedFuture(state);
      }
      CompletableFuture<MetadataState> future = new CompletableFuture<>();
      waiters.computeIfAbsent(index, key -> new ArrayList<>()).add(future);
      return future;
    }
  }

  synchronized WatchQueue watch(MetadataListener listener) {
    if (closed) {
      throw new MetadataException("The metadata is closed and cannot be watched");
    }
    WatchQueue watch = new WatchQueue(listener, state, telling, this::remove);
    watches.add(watch);
    return watch;
  }

  private synchronized void remove(WatchQueue watch) {
    watches.remove(watch);
  }

  void close() {
    List<WatchQueue> open;
    List<CompletableFuture<MetadataState>> waiting = new ArrayList<>();
    synchronized (this) {
      closed = true;
      open = new ArrayList<>(watches);
      waiters.values().forEach(waiting::addAll);
      waiters.clear();
    }
    open.forEach(WatchQueue::close);
    watching.shutdown();
    waiting.forEach(f -> f.completeExceptionally(new MetadataException("The metadata is closed")));
  }
}

// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.storage.remote;

import com.google.common.collect.Sets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.records.LeavingServer;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.reconcile.Reconciler;
import org.apache.zeppelin.clustering.reconcile.Task;

/**
 * Passes the copy on when this server stops. Another server can have a session although it hangs,
 * or is refused by the storage. So only what a server does after the begin of the stop counts. For
 * one thread; methods block.
 */
final class Handover {

  private static final long COMMIT_SECONDS = 3;
  private static final long LOOK_MILLIS = 50;

  /** Enough for one writer that fails, and a second one. */
  private static final long ROUND_MILLIS = 10_000;

  /** Enough for the election of a server that has resigned before. */
  private static final long SUCCESSOR_MILLIS = 4_000;

  private final Metadata metadata;
  private final Reconciler reconciler;
  private final Supplier<Optional<String>> session;
  private final CopyWriter writer;
  private final LongSupplier millis;

  Handover(
      Metadata metadata,
      Reconciler reconciler,
      Supplier<Optional<String>> session,
      CopyWriter writer,
      LongSupplier millis) {
    this.metadata = metadata;
    this.reconciler = reconciler;
    this.session = session;
    this.writer = writer;
    this.millis = millis;
  }

  /**
   * Has a writer elected, which can be this server, and waits until it has copied all changes.
   *
   * @return false if there is no majority
   */
  boolean awaitRound() throws InterruptedException {
    MetadataView view = metadata.local();
    if (writer.others(view).isEmpty()) {
      return true;
    }
    if (session.get().isEmpty() || commit(List.of(CopyWriter.dismiss(view))).isEmpty()) {
      return false;
    }
    await(next -> CopyWriter.exists(next) && CopyWriter.state(next).proven, ROUND_MILLIS);
    return true;
  }

  /**
   * Call this when this server no longer writes. Returns true if it is the last one: no other
   * server has become the writer, and none has left after it.
   */
  boolean leave() throws InterruptedException {
    Optional<String> own = session.get();
    if (own.isEmpty()) {
      return true;
    }
    String self = metadata.serverId();

    List<Command> commands = new ArrayList<>();
    commands.add(Schema.COPY_LEAVING.put(self, new LeavingServer(self, own.get()), own.get()));
    if (writer.isSelf(metadata.local())) {
      commands.add(CopyWriter.dismiss(metadata.local()));
    }
    Optional<MetadataView> left = commit(commands);
    if (left.isEmpty()) {
      return true;
    }
    long index = left.get().version(Schema.COPY_LEAVING, self);
    long patience = writer.others(left.get()).isEmpty() ? 0 : SUCCESSOR_MILLIS;
    return !await(view -> hasSuccessor(view, index), patience);
  }

  /**
   * Whether a majority can be at work without this server: it has not confirmed this stop, and too
   * few voters have stopped before.
   */
  boolean mayBeCutOff() {
    MetadataView view = metadata.local();
    Set<String> voters = CopyWriter.voters(view);
    Set<String> staying = CopyWriter.staying(view);
    boolean confirmed = view.has(Schema.COPY_LEAVING, metadata.serverId());
    staying.remove(metadata.serverId());
    return !confirmed && Sets.intersection(voters, staying).size() > voters.size() / 2;
  }

  private boolean hasSuccessor(MetadataView view, long leftIndex) {
    return view.versions(Schema.COPY_LEAVING).values().stream().anyMatch(index -> index > leftIndex)
        || view.session(CopyWriter.state(view).session)
            .filter(next -> writer.others(view).contains(next.getOwner()))
            .isPresent();
  }

  /** Returns a state that has the commands; empty without a majority. */
  private Optional<MetadataView> commit(List<Command> commands) throws InterruptedException {
    try {
      return Optional.of(
          metadata
              .commit(commands)
              .thenCompose(result -> metadata.applied(result.getIndex()))
              .get(COMMIT_SECONDS, TimeUnit.SECONDS));
    } catch (ExecutionException | TimeoutException e) {
      return Optional.empty();
    }
  }

  private boolean await(Predicate<MetadataView> condition, long limitMillis)
      throws InterruptedException {
    if (limitMillis == 0) {
      return condition.test(metadata.local());
    }
    long end = millis.getAsLong() + limitMillis;
    BlockingQueue<Boolean> answer = new ArrayBlockingQueue<>(1);
    try (Task looks =
        reconciler.single(
            "copy-handover",
            () -> {
              boolean met = condition.test(metadata.local());
              return (met || millis.getAsLong() >= end) && answer.offer(met);
            })) {
      looks.backOff(LOOK_MILLIS, LOOK_MILLIS).wake();
      return Boolean.TRUE.equals(answer.poll(limitMillis, TimeUnit.MILLISECONDS));
    }
  }
}

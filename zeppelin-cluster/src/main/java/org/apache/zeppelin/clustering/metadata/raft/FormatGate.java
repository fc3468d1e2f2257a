// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.raft;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.metadata.state.CommandCheck;
import org.apache.zeppelin.clustering.metadata.state.FirstFormat;
import org.apache.zeppelin.clustering.metadata.state.LockRecords;
import org.apache.zeppelin.clustering.metadata.state.MetadataState;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.Result;

/**
 * Fits this server's writes to {@link LockRecords} and {@link FirstFormat} before they are sent. A
 * leader of an earlier format would reject them, together with all other writes of the same
 * message. Thread safe.
 */
final class FormatGate {

  private final AppliedState applied;
  private final Supplier<CompletableFuture<MetadataState>> current;
  private final long waitMillis;

  /**
   * @param current makes a linearizable read
   * @param waitMillis how long a write waits for a higher format; a new cluster has format 1 until
   *     all its servers have sent a heartbeat
   */
  FormatGate(
      AppliedState applied, Supplier<CompletableFuture<MetadataState>> current, long waitMillis) {
    this.applied = applied;
    this.current = current;
    this.waitMillis = waitMillis;
  }

  CompletableFuture<Result> commit(
      List<Command> commands, Function<List<Command>, CompletableFuture<Result>> send) {
    if (!LockRecords.applies(applied.state()) || CommandCheck.faultOf(commands).isPresent()) {
      return send.apply(commands);
    }
    if (commands.stream().anyMatch(LockRecords.TO_LOCK::translates)) {
      List<Command> locks =
          commands.stream().map(LockRecords.TO_LOCK::command).collect(Collectors.toList());
      return commit(locks, send).thenApply(LockRecords.TO_TYPED::result);
    }
    if (!FirstFormat.applies(applied.state()) || FirstFormat.fits(commands)) {
      return send.apply(commands);
    }
    // This server may not have applied the higher format yet.
    return current.get().thenCompose(state -> fit(commands, state)).thenCompose(send);
  }

  private CompletableFuture<List<Command>> fit(List<Command> commands, MetadataState state) {
    try {
      return CompletableFuture.completedFuture(FirstFormat.fit(commands, state));
    } catch (MetadataException refusal) {
      CompletableFuture<Boolean> raised = new CompletableFuture<>();
      watch(state, raised.completeOnTimeout(false, waitMillis, TimeUnit.MILLISECONDS));
      return raised.thenApply(
          inTime -> {
            if (!inTime) {
              throw refusal;
            }
            return commands;
          });
    }
  }

  @SuppressWarnings("FutureReturnValueIgnored") // After a failure, the timeout ends the wait.
  private void watch(MetadataState state, CompletableFuture<Boolean> raised) {
    if (!FirstFormat.applies(state)) {
      raised.complete(true);
    } else if (!raised.isDone()) {
      applied.reached(state.index() + 1).thenAccept(next -> watch(next, raised));
    }
  }
}

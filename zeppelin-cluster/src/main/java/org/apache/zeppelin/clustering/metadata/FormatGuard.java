// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.Result;

/**
 * Refuses commands for a table that the format of the cluster does not have yet. A member with an
 * earlier release would stop at them.
 *
 * <p>Only the server that proposes a request checks this. Replicas apply whatever the log has.
 */
public final class FormatGuard {

  private FormatGuard() {}

  /**
   * Starts the commit if the format allows its commands. The format never decreases, so only a
   * refusal needs the latest state.
   *
   * @param latest makes a linearizable read
   * @return fails with {@link MetadataException} after a refusal
   */
  public static CompletableFuture<Result> commit(
      List<Command> commands,
      MetadataView local,
      Supplier<CompletableFuture<? extends MetadataView>> latest,
      Supplier<CompletableFuture<Result>> commit) {
    if (tooNew(commands, local).isEmpty()) {
      return commit.get();
    }
    return latest
        .get()
        .thenCompose(
            view -> tooNew(commands, view).map(table -> refusal(table, view)).orElseGet(commit));
  }

  private static Optional<Table<?>> tooNew(List<Command> commands, MetadataView view) {
    for (Table<?> table : Schema.tables()) {
      if (!view.supports(table)
          && commands.stream()
              .map(FormatGuard::key)
              .flatMap(Optional::stream)
              .anyMatch(table::hasKey)) {
        return Optional.of(table);
      }
    }
    return Optional.empty();
  }

  /** The key that a command sets, deletes or requires. */
  public static Optional<String> key(Command command) {
    if (command.isSetPut()) {
      return Optional.of(command.getPut().getKey());
    } else if (command.isSetCompareAndSet()) {
      return Optional.of(command.getCompareAndSet().getKey());
    } else if (command.isSetRemove()) {
      return Optional.of(command.getRemove().getKey());
    }
    return command.isSetRequireEntry()
        ? Optional.of(command.getRequireEntry().getKey())
        : Optional.empty();
  }

  private static CompletableFuture<Result> refusal(Table<?> table, MetadataView view) {
    return CompletableFuture.failedFuture(
        new MetadataException(
            "This change needs format "
                + table.firstFormat
                + " of the metadata (for "
                + table
                + "), but the cluster has format "
                + view.format().number()
                + ". Finish the upgrade of zeppelin-cluster on all servers, and try again"));
  }
}

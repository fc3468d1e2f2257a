// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.Entry;
import org.apache.zeppelin.clustering.metadata.wire.Result;
import org.apache.zeppelin.clustering.metadata.wire.ResultCode;

/**
 * Replicated metadata of the cluster, as one server accesses them: the tables of the {@link
 * Schema}.
 *
 * <p>All methods are thread-safe. Futures fail only with {@link MetadataException}. They complete
 * within zeppelin.cluster.request.timeout.ms, so callers need no timeout of their own. A shorter
 * timeout would hide the error message, which names the unreachable servers. Dependent stages run
 * on a thread of the metadata layer and must not block.
 */
public interface Metadata {

  /**
   * Attempts of {@link #update}. Each failed attempt means that another change of the entry was
   * committed.
   */
  int UPDATE_ATTEMPTS = 100;

  /** Computes a change of a row. */
  @FunctionalInterface
  interface Update<V, E extends Exception> {

    /** Returns the commands that change this version of the row, or none to leave it as it is. */
    List<Command> of(Optional<Row<V>> present) throws E;
  }

  /** Returns the id of this server: its Raft address {@code host:port}. */
  String serverId();

  /** Returns the last committed row. The read is linearizable. */
  default <V> CompletableFuture<Optional<Row<V>>> row(Table<V> table, String id) {
    return get(table.key(id)).thenApply(entry -> entry.map(table::row));
  }

  default <V> CompletableFuture<Optional<Row<V>>> row(Table<V> table) {
    return row(table, table.onlyId());
  }

  /** Returns the last committed rows, sorted by id. The read is linearizable. */
  default <V> CompletableFuture<List<Row<V>>> rows(Table<V> table) {
    return list(table.key(""))
        .thenApply(
            entries ->
                entries.stream()
                    .filter(entry -> table.hasKey(entry.getKey()))
                    .map(table::row)
                    .collect(Collectors.toList()));
  }

  /** Like {@link #row}, with a raw key. Only the packages of the metadata use it. */
  CompletableFuture<Optional<Entry>> get(String key);

  /** Like {@link #rows}, with a raw prefix. Only the packages of the metadata use it. */
  CompletableFuture<List<Entry>> list(String prefix);

  /** Returns a state with everything that was committed before this call. Blocks. */
  default MetadataView latest() {
    Blocking.await(get(""));
    return local();
  }

  /**
   * Commits the commands atomically and exactly once, even if the request is retried internally.
   *
   * <p>The code of the result says whether the commands were applied. If the future fails with
   * {@link MetadataUnavailableException}, the outcome is unknown: read the metadata before you act
   * on it. Commands for a table that the cluster does not {@link MetadataView#supports support} yet
   * fail with {@link MetadataException}.
   */
  CompletableFuture<Result> commit(List<Command> commands);

  /**
   * Changes an entry by compare-and-set. If another change is committed first, computes the change
   * again from the new entry. Blocks.
   *
   * @param present the entry to start from. Read it with {@link #row} if an outdated entry could
   *     make the change fail or leave the entry as it is. Otherwise {@link #local} is sufficient.
   * @return the log index of the change; empty if the entry was left as it is
   * @throws MetadataUnavailableException if the outcome is unknown; the change is not repeated,
   *     because it could be applied twice
   * @throws MetadataException if the change was refused, or if other changes came first in all
   *     {@link #UPDATE_ATTEMPTS} attempts
   */
  default <V, E extends Exception> OptionalLong update(
      Table<V> table, Optional<Row<V>> present, Update<V, E> change) throws E {
    Optional<Row<V>> entry = present;
    for (int attempt = 0; attempt < UPDATE_ATTEMPTS; attempt++) {
      List<Command> commands = change.of(entry);
      if (commands.isEmpty()) {
        return OptionalLong.empty();
      }
      Result result = Blocking.await(commit(commands));
      if (result.getCode() == ResultCode.OK) {
        return OptionalLong.of(result.getIndex());
      }
      if (result.getCode() != ResultCode.CONFLICT) {
        throw new MetadataException(result.getMessage());
      }
      entry = table.conflict(result);
    }
    throw new MetadataException(
        "other requests changed the same entry first, in "
            + UPDATE_ATTEMPTS
            + " attempts. Try again");
  }

  /**
   * Sends a request to the leader, which answers it with {@link LeaderDuties#answer}. A majority
   * first confirms that the leader still leads.
   */
  CompletableFuture<byte[]> askLeader(String topic, byte[] payload);

  /**
   * Like {@link #askLeader}, but also returns a linearizable read of the metadata. This takes one
   * request instead of two.
   */
  CompletableFuture<LeaderReply> askLeaderAndRead(String topic, byte[] payload);

  /**
   * Like {@link #askLeader}, for frequent requests that are not urgent, such as heartbeats. The
   * leader collects them and has its leadership confirmed once for all. So an answer can take up to
   * 250 ms.
   */
  CompletableFuture<byte[]> askLeaderPatiently(String topic, byte[] payload);

  /**
   * Returns the state that this server has applied. It can be older than the committed state. Does
   * not block.
   */
  MetadataView local();

  /**
   * Returns the local state once this server has applied the log up to the index. Use it to read
   * your own commit, which {@link #local} may not contain yet.
   */
  CompletableFuture<MetadataView> applied(long index);

  /**
   * Adds a listener for all later changes. It receives each change once, in log order,
   * independently of other listeners. {@link Watch#start} returns the state before the first
   * change.
   */
  Watch watch(MetadataListener listener);

  /** Returns the leader and the unreachable members, as seen by this server. Does not block. */
  MetadataStatus status();
}

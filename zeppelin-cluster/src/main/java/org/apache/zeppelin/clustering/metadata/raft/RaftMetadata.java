// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.raft;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.apache.zeppelin.clustering.health.Operations;
import org.apache.zeppelin.clustering.metadata.FormatGuard;
import org.apache.zeppelin.clustering.metadata.LeaderReply;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.metadata.MetadataListener;
import org.apache.zeppelin.clustering.metadata.MetadataStatus;
import org.apache.zeppelin.clustering.metadata.MetadataUnavailableException;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.Watch;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.Entry;
import org.apache.zeppelin.clustering.metadata.wire.LeaderAnswer;
import org.apache.zeppelin.clustering.metadata.wire.LeaderQuery;
import org.apache.zeppelin.clustering.metadata.wire.RequestId;
import org.apache.zeppelin.clustering.metadata.wire.Result;
import org.apache.zeppelin.clustering.metrics.OperationMetrics;

/**
 * Gives the other packages access to the map that {@link MetadataServer} replicates. {@link
 * #local}, {@link #watch} and {@link #status} also work before the server is started.
 */
public final class RaftMetadata implements Metadata {

  private static final String READ = "read";

  private final String serverId;
  private final Supplier<MetadataStatus> status;
  private final Unavailability unavailability;
  private final AppliedState appliedState;
  private final Writes writes;

  private final Reads reads;
  private final Supplier<Optional<LeaderAnswers>> here;
  private final OperationMetrics commits = new OperationMetrics(System::nanoTime);
  private volatile Operations operations = new Operations(System::nanoTime);

  /**
   * @param here answers queries while this server leads, otherwise empty
   */
  RaftMetadata(
      String serverId,
      Supplier<MetadataStatus> status,
      Unavailability unavailability,
      AppliedState appliedState,
      Writes writes,
      Reads reads,
      Supplier<Optional<LeaderAnswers>> here) {
    this.serverId = serverId;
    this.status = status;
    this.unavailability = unavailability;
    this.appliedState = appliedState;
    this.writes = writes;

    this.reads = reads;
    this.here = here;
  }

  @Override
  public String serverId() {
    return serverId;
  }

  @Override
  public CompletableFuture<Optional<Entry>> get(String key) {
    return counted(READ, reads.current().thenApply(state -> state.get(key)));
  }

  @Override
  public CompletableFuture<List<Entry>> list(String prefix) {
    return counted(READ, reads.current().thenApply(state -> state.list(prefix)));
  }

  @Override
  public CompletableFuture<Result> commit(List<Command> commands) {
    return checked(commands, () -> writes.commit(commands));
  }

  /**
   * Commits with a request id of the caller. After a failure, the caller can repeat the call with
   * the same id and commands: they are applied only once.
   */
  public CompletableFuture<Result> commit(RequestId id, List<Command> commands) {
    return checked(commands, () -> writes.commit(id, commands));
  }

  private CompletableFuture<Result> checked(
      List<Command> commands, Supplier<CompletableFuture<Result>> commit) {
    long begin = commits.begin();
    CompletableFuture<Result> result =
        counted("write", FormatGuard.commit(commands, local(), reads::current, commit));
    result.whenComplete(
        (committed, failure) -> {
          if (failure == null) {
            commits.succeeded(begin);
          } else {
            commits.failed();
          }
        });
    return result;
  }

  /** Like {@link #plain}, and reports the outcome to health. */
  private <T> CompletableFuture<T> counted(String access, CompletableFuture<T> stage) {
    Operations.Attempt attempt = operations.begin(Operations.Kind.METADATA, access);
    CompletableFuture<T> result = plain(stage);
    result.whenComplete(
        (value, failure) -> {
          if (failure == null) {
            attempt.succeeded();
          } else if (failure instanceof MetadataUnavailableException) {
            // Other failures are refusals of one request.
            attempt.failed(failure);
          }
        });
    return result;
  }

  Operations operations() {
    return operations;
  }

  /**
   * Reports the outcomes of further reads, commits and checks of the disks to the health of this
   * server.
   */
  public void reportTo(Operations health) {
    operations = health;
  }

  /** Commits by this server. Their durations include the way to the leader and back. */
  public OperationMetrics commits() {
    return commits;
  }

  @Override
  public CompletableFuture<byte[]> askLeader(String topic, byte[] payload) {
    return plain(answer(reads.signed(query(topic, payload))).thenApply(RaftMetadata::payload));
  }

  @Override
  public CompletableFuture<byte[]> askLeaderPatiently(String topic, byte[] payload) {
    return plain(
        answer(reads.signed(query(topic, payload).setPatient(true)))
            .thenApply(RaftMetadata::payload));
  }

  @Override
  public CompletableFuture<LeaderReply> askLeaderAndRead(String topic, byte[] payload) {
    return counted(
        READ,
        reads.inTime(
            answer(reads.following(query(topic, payload)))
                .thenCompose(
                    answer ->
                        reads
                            .applied(answer.getReadIndex())
                            .thenApply(state -> new LeaderReply(payload(answer), state)))));
  }

  private static LeaderQuery query(String topic, byte[] payload) {
    return new LeaderQuery().setTopic(topic).setPayload(payload);
  }

  /** If this server leads, the query does not go through Ratis. */
  private CompletableFuture<LeaderAnswer> answer(LeaderQuery query) {
    return here.get()
        .map(
            answers ->
                reads.inTime(
                    answers
                        .answer(query)
                        .thenCompose(
                            answer ->
                                answer.isNotLeader()
                                    ? reads.send(query)
                                    : CompletableFuture.completedFuture(Reads.checked(answer)))))
        .orElseGet(() -> reads.send(query));
  }

  private static byte[] payload(LeaderAnswer answer) {
    return answer.isSetPayload() ? answer.getPayload() : new byte[0];
  }

  @Override
  public MetadataView local() {
    return appliedState.state();
  }

  @Override
  public CompletableFuture<MetadataView> applied(long index) {
    return plain(reads.applied(index).thenApply(state -> state));
  }

  @Override
  public Watch watch(MetadataListener listener) {
    return appliedState.watch(listener);
  }

  @Override
  public MetadataStatus status() {
    return status.get();
  }

  /**
   * Removes the wrappers that stages add to exceptions: the future fails with a {@link
   * MetadataException}.
   */
  private <T> CompletableFuture<T> plain(CompletableFuture<T> stage) {
    CompletableFuture<T> plain = new CompletableFuture<>();
    stage.whenComplete(
        (value, failure) -> {
          Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
          if (cause == null) {
            plain.complete(value);
          } else if (cause instanceof TimeoutException) {
            plain.completeExceptionally(
                unavailability.exception(
                    "this server has not received all committed entries", cause));
          } else if (cause instanceof MetadataException) {
            plain.completeExceptionally(cause);
          } else {
            plain.completeExceptionally(
                new MetadataException("The metadata failed: " + cause, cause));
          }
        });
    return plain;
  }
}

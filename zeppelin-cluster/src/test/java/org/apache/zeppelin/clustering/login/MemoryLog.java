// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.login;

import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.state.ApplyResult;
import org.apache.zeppelin.clustering.metadata.state.MetadataState;
import org.apache.zeppelin.clustering.metadata.state.RequestGroup;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.Request;
import org.apache.zeppelin.clustering.metadata.wire.RequestId;
import org.apache.zeppelin.clustering.metadata.wire.Result;

/** The metadata without Raft, for one thread. It begins with format 1. */
final class MemoryLog {

  private MetadataState state = MetadataState.empty();

  MetadataState state() {
    return state;
  }

  Result commit(List<Command> commands) {
    long index = state.index() + 1;
    Request request = new Request(new RequestId("test", index, index), commands);
    ApplyResult applied = state.apply(RequestGroup.record(List.of(request), 0), 1, index);
    state = applied.state();
    return applied.results().get(0);
  }

  /**
   * @param lags true for a server that applies the log only when it reads or writes
   */
  Metadata server(boolean lags) {
    Metadata metadata = mock(Metadata.class);
    AtomicReference<MetadataState> applied = new AtomicReference<>(state);
    when(metadata.local()).thenAnswer(call -> lags ? applied.get() : state);
    when(metadata.get(any()))
        .thenAnswer(
            call -> {
              applied.set(state);
              return CompletableFuture.completedFuture(state.get(call.getArgument(0)));
            });
    when(metadata.commit(any()))
        .thenAnswer(
            call -> {
              Result result = commit(call.getArgument(0));
              applied.set(state);
              return CompletableFuture.completedFuture(result);
            });
    return metadata;
  }
}

// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.junit.Assert.assertEquals;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyLong;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;
import static org.mockito.Mockito.withSettings;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.apache.zeppelin.clustering.metadata.state.ApplyResult;
import org.apache.zeppelin.clustering.metadata.state.Keys;
import org.apache.zeppelin.clustering.metadata.state.MetadataState;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.ContentEntry;
import org.apache.zeppelin.clustering.metadata.wire.EntryValue;
import org.apache.zeppelin.clustering.metadata.wire.NoteEntry;
import org.apache.zeppelin.clustering.metadata.wire.Result;
import org.apache.zeppelin.clustering.metadata.wire.ResultCode;
import org.apache.zeppelin.clustering.metadata.wire.SegmentPointer;
import org.apache.zeppelin.clustering.metadata.wire.StoreEntry;
import org.mockito.Mockito;

/** The real state machine of one server, without Raft. Its metadata records no calls. */
public final class AppliedLog {

  private volatile MetadataState state = MetadataState.empty();
  private final Metadata metadata = server(false);

  /**
   * @param lags true for a server that applies the log only when it reads or writes
   */
  public Metadata server(boolean lags) {
    Metadata server =
        mock(Metadata.class, withSettings().stubOnly().defaultAnswer(Mockito.CALLS_REAL_METHODS));
    AtomicReference<MetadataState> applied = new AtomicReference<>(state);
    Supplier<MetadataState> latest = () -> applied.updateAndGet(former -> state);
    when(server.local()).thenAnswer(call -> lags ? applied.get() : state);
    Mockito.doAnswer(call -> latest.get()).when(server).latest();
    when(server.applied(anyLong())).thenAnswer(call -> completedFuture(latest.get()));
    when(server.get(any()))
        .thenAnswer(call -> completedFuture(latest.get().get(call.getArgument(0))));
    when(server.list(any()))
        .thenAnswer(call -> completedFuture(latest.get().list(call.getArgument(0))));
    when(server.commit(any()))
        .thenAnswer(
            call -> {
              Result result = apply(call.getArgument(0));
              applied.set(state);
              return completedFuture(result);
            });
    return server;
  }

  public Metadata metadata() {
    return metadata;
  }

  public MetadataState state() {
    return state;
  }

  public Result apply(List<Command> commands) {
    ApplyResult applied = Commands.append(state, commands, state.index() + 1);
    state = applied.state();
    return applied.results().get(0);
  }

  /** Applies commands that must succeed. */
  public void commit(Command... commands) {
    assertEquals(ResultCode.OK, apply(List.of(commands)).getCode());
  }

  public void put(String key, EntryValue value) {
    commit(Commands.put(key, value));
  }

  public void useOwnStorage() {
    put(Keys.NOTE_STORE, EntryValue.store(new StoreEntry("id", List.of("a"))));
  }

  /** Commits a new pointer of a note in own storage. */
  public void save(String noteId) {
    SegmentPointer segment = new SegmentPointer(1, state.index(), 1, ByteBuffer.allocate(32));
    put(Keys.content(noteId), EntryValue.content(new ContentEntry(segment)));
  }

  public void permit(String noteId) {
    put(Keys.permission(noteId), Commands.everybody());
  }

  public void claim(String noteId) {
    put(Keys.note(noteId), EntryValue.note(new NoteEntry("b", "session")));
  }

  public void remove(String key) {
    commit(Commands.delete(key));
  }
}

// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata;

import static org.junit.Assert.assertEquals;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyLong;
import static org.mockito.ArgumentMatchers.anyString;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;
import static org.mockito.Mockito.withSettings;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.zeppelin.clustering.metadata.state.ApplyResult;
import org.apache.zeppelin.clustering.metadata.state.Keys;
import org.apache.zeppelin.clustering.metadata.state.MetadataState;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.ContentEntry;
import org.apache.zeppelin.clustering.metadata.wire.EntryValue;
import org.apache.zeppelin.clustering.metadata.wire.LogRecord;
import org.apache.zeppelin.clustering.metadata.wire.NoteEntry;
import org.apache.zeppelin.clustering.metadata.wire.PermissionEntry;
import org.apache.zeppelin.clustering.metadata.wire.PutCommand;
import org.apache.zeppelin.clustering.metadata.wire.Request;
import org.apache.zeppelin.clustering.metadata.wire.RequestId;
import org.apache.zeppelin.clustering.metadata.wire.Result;
import org.apache.zeppelin.clustering.metadata.wire.ResultCode;
import org.apache.zeppelin.clustering.metadata.wire.SegmentPointer;
import org.apache.zeppelin.clustering.metadata.wire.StoreEntry;

/** The real state machine of one server, without Raft, for tests with thousands of entries. */
public final class AppliedLog {

  private final Metadata metadata = mock(Metadata.class, withSettings().stubOnly());
  private MetadataState state = MetadataState.empty();

  public AppliedLog() {
    when(metadata.local()).thenAnswer(call -> state);
    when(metadata.get(anyString()))
        .thenAnswer(call -> CompletableFuture.completedFuture(state.get(call.getArgument(0))));
    when(metadata.applied(anyLong())).thenAnswer(call -> CompletableFuture.completedFuture(state));
    when(metadata.commit(any()))
        .thenAnswer(call -> CompletableFuture.completedFuture(apply(call.getArgument(0))));
  }

  public Metadata metadata() {
    return metadata;
  }

  private Result apply(List<Command> commands) {
    long index = state.index() + 1;
    Request request = new Request(new RequestId("client", index, index), commands);
    ApplyResult applied = state.apply(new LogRecord(request, index), 1, index);
    state = applied.state();
    return applied.results().get(0);
  }

  public void commit(Command command) {
    assertEquals(ResultCode.OK, apply(List.of(command)).getCode());
  }

  public void put(String key, EntryValue value) {
    commit(Command.put(new PutCommand(key, value)));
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
    put(
        Keys.permission(noteId),
        EntryValue.permission(new PermissionEntry(List.of(), List.of(), List.of(), List.of())));
  }

  public void claim(String noteId) {
    put(Keys.note(noteId), EntryValue.note(new NoteEntry("b", "session")));
  }

  public void remove(String key) {
    commit(EntryCommands.remove(key));
  }
}

// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata;

import static org.junit.Assert.assertEquals;

import com.google.common.collect.Iterables;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.apache.zeppelin.clustering.metadata.state.ApplyResult;
import org.apache.zeppelin.clustering.metadata.state.MetadataState;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.Entry;
import org.apache.zeppelin.clustering.metadata.wire.PermissionEntry;
import org.apache.zeppelin.clustering.metadata.wire.Result;
import org.apache.zeppelin.clustering.metadata.wire.ResultCode;
import org.apache.zeppelin.clustering.metadata.wire.TreeCommand;

/** The real state machine without Raft. Applies each request at once, and calls no listeners. */
public final class InMemoryMetadata implements Metadata {

  public static final String SERVER = "server";

  /** Open from the start. */
  public static final String SESSION = "session";

  private volatile MetadataState state = MetadataState.empty();
  private volatile Consumer<List<Command>> beforeNext = commands -> {};
  private volatile boolean loseNextAnswer;
  private long term = 1;
  private String client = "client";

  public InMemoryMetadata(int format) {
    apply(Commands.raise(format, "test"), Commands.open(SESSION, SERVER));
  }

  /** Begins a new life, in which {@link #SESSION} stays open. */
  public synchronized void elect() {
    term++;
    client = UUID.randomUUID().toString();
    state = state.at(state.index() + 1);
    append(List.of());
  }

  /**
   * Starts on disks with this state, as after a restart, a rollback or a clone. {@link #SESSION} is
   * opened again.
   */
  public synchronized void startFrom(MetadataView disks) {
    state = (MetadataState) disks;
    term = Iterables.getLast(disks.lineage().lives()).getTerm();
    elect();
    apply(Commands.open("former", SERVER), Commands.open(SESSION, SERVER));
  }

  /** Has the state of another server of the same life. */
  public synchronized void catchUp(MetadataView applied) {
    state = (MetadataState) applied;
  }

  /** Runs once, before the next request is applied. An exception fails that request. */
  public void beforeNextCommit(Consumer<List<Command>> action) {
    beforeNext = action;
  }

  /** The next request is applied, but its client gets no answer. */
  public void loseNextAnswer() {
    loseNextAnswer = true;
  }

  /** Applies commands that must succeed. */
  public void apply(Command... commands) {
    Result result = append(List.of(commands));
    assertEquals(result.toString(), ResultCode.OK, result.getCode());
  }

  public void apply(TreeCommand command) {
    apply(Command.tree(command));
  }

  /** Adds a stored note that everybody owns. */
  public void addNote(String noteId, String path) {
    apply(EntryCommands.found(noteId, 0, path));
    setOwners(noteId);
  }

  /** Adds the note to the tree if the format requires that. */
  public void setOwners(String noteId, String... owners) {
    PermissionEntry permission =
        new PermissionEntry(List.of(owners), List.of(), List.of(), List.of());
    Command put = Schema.PERMISSIONS.put(noteId, permission);
    if (state.format().keepsNotesWhole() && !state.has(Schema.PATHS, noteId)) {
      apply(EntryCommands.found(noteId, 0, "/" + noteId), put);
    } else {
      apply(put);
    }
  }

  /** The paths of all notes, by id. */
  public Map<String, String> paths() {
    return state.notes().in("/");
  }

  private synchronized Result append(List<Command> commands) {
    ApplyResult applied = Commands.append(state, commands, 0, term, client);
    state = applied.state();
    return applied.results().get(0);
  }

  @Override
  public CompletableFuture<Result> commit(List<Command> commands) {
    Consumer<List<Command>> before = beforeNext;
    beforeNext = next -> {};
    try {
      before.accept(commands);
    } catch (MetadataException e) {
      return CompletableFuture.failedFuture(e);
    }
    Result result = append(commands);
    if (loseNextAnswer) {
      loseNextAnswer = false;
      return CompletableFuture.failedFuture(
          new MetadataUnavailableException("no answer", List.of(), null));
    }
    return CompletableFuture.completedFuture(result);
  }

  @Override
  public String serverId() {
    return SERVER;
  }

  @Override
  public CompletableFuture<Optional<Entry>> get(String key) {
    return CompletableFuture.completedFuture(state.get(key));
  }

  @Override
  public CompletableFuture<List<Entry>> list(String prefix) {
    return CompletableFuture.completedFuture(state.list(prefix));
  }

  @Override
  public MetadataView local() {
    return state;
  }

  @Override
  public CompletableFuture<MetadataView> applied(long index) {
    return CompletableFuture.completedFuture(state);
  }

  @Override
  public CompletableFuture<byte[]> askLeader(String topic, byte[] payload) {
    throw new UnsupportedOperationException();
  }

  @Override
  public CompletableFuture<LeaderReply> askLeaderAndRead(String topic, byte[] payload) {
    throw new UnsupportedOperationException();
  }

  @Override
  public CompletableFuture<byte[]> askLeaderPatiently(String topic, byte[] payload) {
    throw new UnsupportedOperationException();
  }

  @Override
  public Watch watch(MetadataListener listener) {
    throw new UnsupportedOperationException();
  }

  @Override
  public MetadataStatus status() {
    throw new UnsupportedOperationException();
  }
}

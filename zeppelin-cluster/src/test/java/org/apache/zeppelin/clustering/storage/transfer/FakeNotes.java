// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.storage.transfer;

import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyLong;
import static org.mockito.ArgumentMatchers.anyString;
import static org.mockito.Mockito.CALLS_REAL_METHODS;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.apache.zeppelin.clustering.heap.Streamed;
import org.apache.zeppelin.clustering.metadata.Commands;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.state.ApplyResult;
import org.apache.zeppelin.clustering.metadata.state.Keys;
import org.apache.zeppelin.clustering.metadata.state.MetadataState;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.ContentEntry;
import org.apache.zeppelin.clustering.metadata.wire.EntryValue;
import org.apache.zeppelin.clustering.metadata.wire.PathEntry;
import org.apache.zeppelin.clustering.metadata.wire.Result;
import org.apache.zeppelin.clustering.metadata.wire.SegmentPointer;
import org.apache.zeppelin.clustering.metadata.wire.StoreEntry;
import org.apache.zeppelin.conf.ZeppelinConfiguration;
import org.apache.zeppelin.notebook.NoteInfo;
import org.apache.zeppelin.notebook.repo.VFSNotebookRepo;
import org.apache.zeppelin.user.AuthenticationInfo;

/** Notes in the metadata of one server, without segments. */
public final class FakeNotes {

  private static final long MILLIS = 1_700_000_000_000L;

  public final Metadata metadata = mock(Metadata.class, CALLS_REAL_METHODS);
  private final Map<String, String> texts = new HashMap<>();
  private MetadataState state = MetadataState.empty();
  private long term = 1;

  /** Number of texts that were read. */
  int reads;

  public FakeNotes() {
    when(metadata.serverId()).thenReturn("a:1");
    when(metadata.local()).thenAnswer(call -> state);
    when(metadata.get(anyString()))
        .thenAnswer(call -> CompletableFuture.completedFuture(state.get(call.getArgument(0))));
    when(metadata.applied(anyLong())).thenAnswer(call -> CompletableFuture.completedFuture(state));
    when(metadata.commit(any()))
        .thenAnswer(call -> CompletableFuture.completedFuture(apply(call.getArgument(0))));
    put(Keys.NOTE_STORE, EntryValue.store(new StoreEntry("id", List.of("a:1"))));
  }

  byte[] read(String noteId, ContentEntry pointer) throws IOException {
    reads++;
    if (!state.get(Keys.content(noteId)).orElseThrow().getValue().getContent().equals(pointer)) {
      throw new IOException("the former text was deleted");
    }
    return texts.get(noteId).getBytes(StandardCharsets.UTF_8);
  }

  Streamed stream(String noteId, ContentEntry pointer) throws IOException {
    return Streamed.of(read(noteId, pointer));
  }

  /** As a restart or a rollback does. The sessions stay open. */
  public void startFrom(MetadataView disks) {
    state = (MetadataState) disks;
    term++;
  }

  public void put(String key, EntryValue value) {
    commit(Commands.put(key, value));
  }

  private void commit(Command command) {
    apply(List.of(command));
  }

  private Result apply(List<Command> commands) {
    ApplyResult applied =
        Commands.append(state, commands, MILLIS + state.index() + 1, term, "client");
    state = applied.state();
    return applied.results().get(0);
  }

  void save(String noteId, String path, String text) {
    texts.put(noteId, text);
    SegmentPointer segment = new SegmentPointer(1, state.index(), 1, ByteBuffer.allocate(32));
    apply(
        List.of(
            Schema.CONTENTS.put(noteId, new ContentEntry(segment)),
            Schema.PATHS.put(noteId, new PathEntry(path))));
  }

  void move(String noteId, String path) {
    put(Keys.path(noteId), EntryValue.path(new PathEntry(path)));
  }

  void remove(String noteId) {
    commit(Commands.delete(Keys.content(noteId)));
    commit(Commands.delete(Keys.path(noteId)));
  }

  /** The notes in a directory as Zeppelin's own storage lists and reads them, by path. */
  static Map<String, String> plain(Path directory) throws IOException {
    VFSNotebookRepo zeppelin = zeppelin(directory);
    Map<String, String> notes = new TreeMap<>();
    for (NoteInfo note : zeppelin.list(AuthenticationInfo.ANONYMOUS).values()) {
      Path file = directory.resolve(zeppelin.buildNoteFileName(note.getId(), note.getPath()));
      notes.put(note.getPath(), Files.readString(file));
    }
    return notes;
  }

  static VFSNotebookRepo zeppelin(Path directory) throws IOException {
    ZeppelinConfiguration configuration = mock(ZeppelinConfiguration.class);
    when(configuration.getNotebookDir()).thenReturn(directory.toUri().toString());
    VFSNotebookRepo zeppelin = new VFSNotebookRepo();
    zeppelin.init(configuration);
    return zeppelin;
  }
}

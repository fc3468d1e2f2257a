// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.storage;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.doReturn;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.zeppelin.clustering.metadata.EntryCommands;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.state.Keys;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.Entry;
import org.apache.zeppelin.clustering.metadata.wire.EntryValue;
import org.apache.zeppelin.clustering.metadata.wire.PathEntry;
import org.apache.zeppelin.clustering.metadata.wire.PutCommand;
import org.apache.zeppelin.clustering.metadata.wire.Result;
import org.apache.zeppelin.clustering.metadata.wire.ResultCode;
import org.apache.zeppelin.clustering.metadata.wire.StoreEntry;
import org.apache.zeppelin.clustering.servers.wire.NoteCopies;
import org.junit.Before;
import org.junit.Test;

/** Another server has just saved a new note. This server has not applied that yet. */
public class NotePathsTest {

  private static final Entry SAVED =
      new Entry(Keys.path("n"), EntryValue.path(new PathEntry("/team/plan")), 9, 9, 0);

  private final Metadata metadata = mock(Metadata.class);
  private final List<Command> committed = new ArrayList<>();
  private final NotePaths paths = new NotePaths(metadata);

  @Before
  public void answer() {
    when(metadata.local()).thenReturn(mock(MetadataView.class));
    when(metadata.get(SAVED.getKey()))
        .thenReturn(CompletableFuture.completedFuture(Optional.of(SAVED)));
    when(metadata.list(Keys.PATH_PREFIX))
        .thenReturn(CompletableFuture.completedFuture(List.of(SAVED)));
    when(metadata.commit(any()))
        .thenAnswer(
            call -> {
              committed.addAll(call.getArgument(0));
              return CompletableFuture.completedFuture(new Result(ResultCode.OK, 10));
            });
  }

  private static Command put(String path) {
    return Command.put(new PutCommand(SAVED.getKey(), EntryValue.path(new PathEntry(path))));
  }

  @Test
  public void aServerReportsTheNotesThatItStillHasToImport() {
    FakeNotes notes = new FakeNotes();
    NotePaths importing = new NotePaths(notes.metadata);
    NoteCopies copies = new NoteCopies(true, 0, 0, 0);
    StoreEntry store = new StoreEntry("id", List.of("a:1"));
    notes.put(Keys.NOTE_STORE, EntryValue.store(store.deepCopy().setToImport(Map.of("a:1", -1))));
    assertEquals(copies, importing.withImport(copies.deepCopy()));

    importing.imports(List.of("a", "b", "c"));
    notes.save("b", "/b", "text");
    assertEquals(2, importing.withImport(copies.deepCopy()).getNotesToImport());

    notes.put(Keys.NOTE_STORE, EntryValue.store(store.setToImport(Map.of("b:1", 7))));
    assertEquals(copies.deepCopy().setNotesToImport(0), importing.withImport(copies.deepCopy()));
  }

  @Test
  public void aNoteThatWasJustSavedIsMoved() throws IOException {
    paths.move("n", "/other", List.of());
    assertEquals(List.of(put("/other")), committed);
  }

  @Test
  public void aNoteThatWasJustSavedMovesWithItsFolder() throws IOException {
    paths.moveFolder("/team", "/group", List.of());
    assertEquals(List.of(put("/group/plan")), committed);
  }

  @Test
  public void errorSaysHowManyNotesOfALargeFolderWereChanged() {
    when(metadata.list(Keys.PATH_PREFIX))
        .thenReturn(CompletableFuture.completedFuture(Collections.nCopies(3_001, SAVED)));
    doReturn(CompletableFuture.completedFuture(new Result(ResultCode.OK, 10)))
        .doReturn(CompletableFuture.completedFuture(new Result(ResultCode.CONFLICT, 11)))
        .when(metadata)
        .commit(any());
    String message =
        assertThrows(IOException.class, () -> paths.removeFolder("/team", List.of())).getMessage();
    assertTrue(message, message.startsWith("Only 3000 of the 3001 notes"));
  }

  @Test
  public void aNoteThatWasJustSavedIsRemovedWithItsFolder() throws IOException {
    paths.removeFolder("/team", List.of());
    assertEquals(
        List.of(
            EntryCommands.remove(Keys.content("n")),
            EntryCommands.remove(SAVED.getKey()),
            EntryCommands.remove(Keys.note("n"))),
        committed);
  }
}

// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.storage.transfer;

import static org.junit.Assert.assertEquals;

import java.util.List;
import java.util.Map;
import org.apache.zeppelin.clustering.metadata.Format;
import org.apache.zeppelin.clustering.metadata.InMemoryMetadata;
import org.apache.zeppelin.clustering.metadata.state.Keys;
import org.apache.zeppelin.clustering.metadata.wire.EntryValue;
import org.apache.zeppelin.clustering.metadata.wire.StoreEntry;
import org.apache.zeppelin.clustering.migration.OldFormats;
import org.apache.zeppelin.clustering.servers.wire.NoteCopies;
import org.junit.Test;

/** Tests the paths of the notes in own storage. */
public class NotePathsTest {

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

  /** The import has not copied these notes yet. */
  @Test
  public void thePathsOfASharedStorageAreNotListed() {
    for (int format : List.of(OldFormats.TREE, OldFormats.RECORDS, Format.UNDERSTOOD)) {
      InMemoryMetadata metadata = new InMemoryMetadata(format);
      metadata.addNote("n", "/x");
      assertEquals(
          format != Format.UNDERSTOOD ? Map.of() : Map.of("n", "/x"),
          new NotePaths(metadata).list());
    }
  }
}

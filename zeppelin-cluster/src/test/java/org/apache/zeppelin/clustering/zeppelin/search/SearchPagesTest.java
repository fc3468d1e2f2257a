// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.search;

import static org.junit.Assert.assertEquals;
import static org.mockito.Mockito.RETURNS_DEEP_STUBS;
import static org.mockito.Mockito.any;
import static org.mockito.Mockito.doAnswer;
import static org.mockito.Mockito.eq;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.notes.forwarding.OpenNotes;
import org.apache.zeppelin.clustering.zeppelin.release.IndexWrites;
import org.apache.zeppelin.clustering.zeppelin.release.NoteUse;
import org.apache.zeppelin.clustering.zeppelin.release.ZeppelinRelease;
import org.apache.zeppelin.clustering.zeppelin.services.ClusterServices;
import org.apache.zeppelin.notebook.Note;
import org.apache.zeppelin.notebook.NoteManager;
import org.apache.zeppelin.search.SearchService;
import org.junit.After;
import org.junit.Before;
import org.junit.Test;

/** What a search finds after a save. */
public class SearchPagesTest {

  private final OpenNotes open = mock(OpenNotes.class, RETURNS_DEEP_STUBS);
  private final List<String> steps = new ArrayList<>();
  private final Note note = mock(Note.class);
  private SearchPages pages;

  @Before
  public void create() throws IOException {
    ClusterServices services = mock(ClusterServices.class, RETURNS_DEEP_STUBS);
    when(services.config()).thenReturn(Config.DEFAULTS);
    when(services.settings().zeppelin().isZeppelinSearchUseDisk()).thenReturn(true);
    when(services.settings().zeppelin().getZeppelinSearchIndexPath()).thenReturn("unused");
    NoteManager notes = mock(NoteManager.class);
    ZeppelinRelease zeppelin = mock(ZeppelinRelease.class);
    when(zeppelin.withNote(eq(notes), eq("note"), eq(false), any()))
        .thenAnswer(call -> call.<NoteUse<?>>getArgument(3).with(note));
    doAnswer(call -> steps.add("index")).when(zeppelin).index(any(), any());
    SearchService index = mock(SearchService.class);
    when(zeppelin.query(index, "word", Set.of()))
        .thenAnswer(
            call -> {
              steps.add("query");
              return List.of();
            });
    pages =
        new SearchPages(
            services, zeppelin, notes, open, () -> index, new IndexWrites(task -> {}), () -> {});
  }

  @After
  public void close() {
    pages.close();
  }

  @Test
  public void aSavedNoteIsIndexedOnceBeforeTheNextSearch() {
    when(open.owners().owns("note")).thenReturn(true);
    pages.saved("note");
    pages.saved("note");
    pages.search("word", Set.of());
    pages.search("word", Set.of());
    assertEquals(List.of("index", "query", "query"), steps);
  }

  @Test
  public void aSaveDoesNotBringAPersonalTextIntoTheIndex() {
    when(open.owners().owns("note")).thenReturn(true);
    pages.saved("note");
    when(note.isPersonalizedMode()).thenReturn(true);
    pages.search("word", Set.of());
    assertEquals(List.of("query"), steps);
  }

  @Test
  public void aSavedNoteIsIndexedWhenThisServerOwnsItAgain() {
    pages.saved("note");
    pages.search("word", Set.of());
    when(open.owners().owns("note")).thenReturn(true);
    pages.search("word", Set.of());
    assertEquals(List.of("query", "index", "query"), steps);
  }
}

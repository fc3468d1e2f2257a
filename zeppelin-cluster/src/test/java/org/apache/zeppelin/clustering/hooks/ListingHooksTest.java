// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.hooks;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertNull;
import static org.junit.Assert.assertTrue;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import java.util.HashMap;
import java.util.Iterator;
import java.util.Map;
import org.apache.zeppelin.notebook.NoteInfo;
import org.apache.zeppelin.notebook.NoteManager;
import org.apache.zeppelin.notebook.repo.NotebookRepo;
import org.junit.Rule;
import org.junit.Test;

/**
 * Zeppelin lists notes without a lock. In a cluster, other threads often add notes at the same
 * time. The hooks replace Zeppelin's maps by concurrent ones, so that the listing does not fail.
 */
public class ListingHooksTest {

  @Rule public final TestHooks hooks = new TestHooks();

  private static NoteManager manager() throws Exception {
    Map<String, NoteInfo> stored = new HashMap<>();
    for (String noteId : new String[] {"a", "b", "c"}) {
      stored.put(noteId, new NoteInfo(noteId, "/folder/" + noteId));
    }
    NotebookRepo storage = mock(NotebookRepo.class);
    when(storage.list(any())).thenReturn(stored);
    return new NoteManager(storage);
  }

  @Test
  public void notesCanBeListedWhileOthersAreAdded() throws Exception {
    hooks.weave(NoteManager.class);
    hooks.weave(NoteManager.Folder.class);
    hooks.call(mock(Cluster.class));
    NoteManager notes = manager();
    assertListedWhileChanged(notes.getNotesInfo(), "new", "/folder/new");
    NoteManager.Folder folder = notes.getOrCreateFolder("/folder");
    assertListedWhileChanged(folder.getNotes(), "new", folder.getNote("a"));
    assertListedWhileChanged(folder.getFolders(), "new", folder);
    assertFalse(notes.getNotesInfo().containsKey(null));
    assertNull(notes.getNotesInfo().get(null));
    assertNull(notes.getNotesInfo().remove(null));
    notes.reloadNotes();
    assertListedWhileChanged(notes.getNotesInfo(), "new", "/folder/new");
  }

  private static <T> void assertListedWhileChanged(Map<String, T> listed, String key, T value) {
    int before = listed.size();
    listed.put("first", value);
    Iterator<String> names = listed.keySet().iterator();
    assertTrue(names.hasNext());
    names.next();
    listed.put(key, value);
    names.forEachRemaining(name -> assertTrue(listed.containsKey(name)));
    assertEquals(before + 2, listed.size());
  }
}

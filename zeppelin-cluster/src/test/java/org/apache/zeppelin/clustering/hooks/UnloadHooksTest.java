// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.hooks;

import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;
import static org.mockito.ArgumentMatchers.anyString;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import java.util.Set;
import org.apache.zeppelin.notebook.Note;
import org.junit.Rule;
import org.junit.Test;

/**
 * After its start, Zeppelin 0.10 unloads all notes from memory, one after another. If a user runs a
 * paragraph in such a note, its result is lost.
 */
public class UnloadHooksTest {

  @Rule public final TestHooks hooks = new TestHooks();

  private static Note loaded() {
    Note note = new Note();
    note.setLoaded(true);
    return note;
  }

  @Test
  public void ownedNoteIsNotUnloaded() throws Exception {
    Note owned = loaded();
    Note other = loaded();
    Cluster cluster = mock(Cluster.class);
    ClusterNotes notes = mock(ClusterNotes.class);
    when(cluster.notes()).thenReturn(notes);
    Set<String> ours = Set.of(owned.getId());
    when(notes.keepsLoaded(anyString())).thenAnswer(call -> ours.contains(call.getArgument(0)));
    hooks.weave(Note.class);
    hooks.call(cluster);
    owned.unLoad();
    assertTrue(owned.isLoaded());
    other.unLoad();
    assertFalse(other.isLoaded());
    hooks.after();
    owned.unLoad();
    assertFalse("without hooks", owned.isLoaded());
  }
}

// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.hooks;

import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.mockingDetails;
import static org.mockito.Mockito.when;

import org.apache.zeppelin.notebook.Note;
import org.apache.zeppelin.notebook.Paragraph;
import org.apache.zeppelin.socket.ConnectionManager;
import org.apache.zeppelin.socket.NotebookServer;
import org.junit.Rule;
import org.junit.Test;

/** Runs can end on a server after it has lost their note. Its browsers must not see that. */
public class FormerOwnerHooksTest {

  @Rule public final TestHooks hooks = new TestHooks();

  @Test
  public void onlyParagraphsOfThePresentCopyOfANoteAreSent() throws Exception {
    hooks.weave(NotebookServer.class);
    ClusterNotes notes = mock(ClusterNotes.class);
    when(notes.keepsLoaded("own")).thenReturn(true);
    Cluster cluster = mock(Cluster.class);
    when(cluster.notes()).thenReturn(notes);
    assertTrue("without the module", isSent("lost", false));
    hooks.call(cluster);
    assertTrue(isSent("own", false));
    assertFalse("another server owns the note", isSent("lost", false));
    assertFalse("this server has claimed and read the note again", isSent("own", true));
  }

  private static boolean isSent(String noteId, boolean replaced) {
    ConnectionManager browsers = mock(ConnectionManager.class);
    NotebookServer server =
        new NotebookServer() {
          @Override
          public ConnectionManager getConnectionManager() {
            return browsers;
          }
        };
    Note note = mock(Note.class);
    when(note.getId()).thenReturn(noteId);
    when(note.isRemoved()).thenReturn(replaced);

    server.broadcastParagraph(note, mock(Paragraph.class), null);

    return !mockingDetails(browsers).getInvocations().isEmpty();
  }
}

// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.hooks;

import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.mockingDetails;
import static org.mockito.Mockito.when;

import net.bytebuddy.ByteBuddy;
import net.bytebuddy.agent.ByteBuddyAgent;
import net.bytebuddy.description.type.TypeDescription;
import net.bytebuddy.dynamic.ClassFileLocator;
import net.bytebuddy.dynamic.loading.ClassReloadingStrategy;
import org.apache.zeppelin.notebook.Note;
import org.apache.zeppelin.notebook.Paragraph;
import org.apache.zeppelin.socket.ConnectionManager;
import org.apache.zeppelin.socket.NotebookServer;
import org.junit.Test;

/** Runs can end on a server after it has lost their note. Its browsers must not see that. */
public class FormerOwnerHooksTest {

  @Test
  public void onlyParagraphsOfThePresentCopyOfANoteAreSent() throws Exception {
    ClassFileLocator files =
        ClassFileLocator.ForClassLoader.of(NotebookServer.class.getClassLoader());
    ByteBuddyAgent.install();
    ClassReloadingStrategy reloading = ClassReloadingStrategy.fromInstalledAgent();
    new Weaving(files)
        .apply(
            new ByteBuddy().redefine(NotebookServer.class, files),
            TypeDescription.ForLoadedType.of(NotebookServer.class))
        .make()
        .load(NotebookServer.class.getClassLoader(), reloading);
    ClusterNotes notes = mock(ClusterNotes.class);
    when(notes.keepsLoaded("own")).thenReturn(true);
    Cluster cluster = mock(Cluster.class);
    when(cluster.notes()).thenReturn(notes);
    try {
      assertTrue("without the module", isSent("lost", false));
      PresentCluster present = new PresentCluster(cluster);
      try {
        assertTrue(isSent("own", false));
        assertFalse("another server owns the note", isSent("lost", false));
        assertFalse("this server has claimed and read the note again", isSent("own", true));
      } finally {
        present.close();
      }
    } finally {
      reloading.reset(NotebookServer.class);
    }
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

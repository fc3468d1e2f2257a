// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.notes;

import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import java.util.function.Consumer;
import org.apache.zeppelin.display.AngularObject;
import org.apache.zeppelin.helium.HeliumPackage;
import org.apache.zeppelin.notebook.Note;
import org.apache.zeppelin.notebook.Paragraph;
import org.junit.Test;

/** Which content keeps a note from moving to the server of its page. */
public class PortableNotesTest {
  private static void assertKeeps(Consumer<Note> change) {
    Note note = new Note();
    note.addParagraph(new Paragraph(note, null));
    note.getConfig().put("cron", "");
    assertTrue(ZeppelinNotes.isPortable(note));
    change.accept(note);
    assertFalse(ZeppelinNotes.isPortable(note));
  }

  @Test
  public void stateInTheOwnersMemory() {
    HeliumPackage application = mock(HeliumPackage.class);
    when(application.getName()).thenReturn("clock");
    assertKeeps(note -> note.getParagraph(0).createOrGetApplicationState(application));
    assertKeeps(note -> note.getConfig().put("personalizedMode", "true"));
    assertKeeps(note -> note.addOrUpdateAngularObject("group", new AngularObject<String>()));
  }

  @Test
  public void scheduleAndSize() {
    assertKeeps(note -> note.getConfig().put("cron", "0 0 0 * * ?"));
    assertKeeps(note -> note.getParagraph(0).setText("x".repeat(3 << 20)));
  }
}

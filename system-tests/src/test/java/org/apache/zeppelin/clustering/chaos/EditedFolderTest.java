// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.chaos;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertNotEquals;
import static org.junit.Assert.assertTrue;

import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.Test;

/**
 * A note has one file at its last path, or at either path if the last move was not acknowledged.
 */
public class EditedFolderTest {

  private final EditedFolder folder = new EditedFolder("f");
  private final EditedNote note = new EditedNote("id", folder.path() + "/note");

  @Test
  public void aNoteMovesWithItsFolder() {
    folder.add(note);
    folder.mayMove("shelf/g");
    folder.moved("shelf/g");
    assertEquals("shelf/g/note_id.zpln", note.file());
    assertEquals("", note.misplaced(List.of("shelf/g/note")));
    assertFalse(note.misplaced(List.of("f-1/note")).isEmpty());
    assertFalse("two files", note.misplaced(List.of("f-1/note", "shelf/g/note")).isEmpty());
    assertFalse("no file", note.misplaced(List.of()).isEmpty());
  }

  @Test
  public void afterAnUnacknowledgedMoveTheNoteMayBeAtEitherPath() {
    folder.add(note);
    folder.mayMove("g");
    assertFalse(folder.isDone(note));
    folder.lost();
    assertTrue("users continue in a new note", folder.isDone(note));
    assertEquals("", note.misplaced(List.of("f-1/note")));
    assertEquals("", note.misplaced(List.of("g/note")));
    assertFalse(note.misplaced(List.of("h/note")).isEmpty());
    assertNotEquals("new notes get another folder", "f-1", folder.path());
    assertEquals(List.of(), folder.notes());
  }

  @Test
  public void aFolderInTheTrashIsRestoredNext() {
    folder.moved("~Trash/shelf/f-2");
    assertEquals("shelf/f-2", folder.next(new Random(1)));
  }

  @Test
  public void outsideTheTrashOnlyARestoreReusesAPath() {
    Random random = new Random(1);
    Set<String> seen = new HashSet<>(List.of(folder.path()));
    for (int i = 0; i < 100; i++) {
      boolean restored = folder.inTrash();
      String next = folder.next(random);
      assertEquals(next, restored, !seen.add(next) && !next.startsWith(EditedFolder.TRASH));
      folder.moved(next);
    }
  }
}

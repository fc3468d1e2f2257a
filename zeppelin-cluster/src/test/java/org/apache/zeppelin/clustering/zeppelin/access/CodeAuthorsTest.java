// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.access;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;

import java.util.Optional;
import org.apache.zeppelin.clustering.zeppelin.jobs.Jobs;
import org.apache.zeppelin.notebook.Note;
import org.apache.zeppelin.notebook.Paragraph;
import org.junit.Before;
import org.junit.Test;

/** Ann owns the note, and its permissions do not name Bob. */
public class CodeAuthorsTest {

  private final Note note = new Note();
  private Paragraph guard;
  private Paragraph work;

  @Before
  public void write() {
    note.setDefaultInterpreterGroup("sh");
    guard = add("guard", "%sh test -e /data/copied");
    work = add("work", "%sh rm /data/${file=old}");
  }

  private Paragraph add(String id, String text) {
    Paragraph paragraph = new Paragraph(id, note, null);
    paragraph.setText(text);
    note.addParagraph(paragraph);
    return paragraph;
  }

  private void edit(String user, Runnable change) {
    Runnable end = CodeAuthors.edits(note, user, user.equals("ann"), true);
    change.run();
    end.run();
  }

  private void removeGuard() {
    note.getParagraphs().remove(0);
  }

  private Optional<String> refusal() {
    return CodeAuthors.refusal(work, Jobs.codeOf(work), "ann", true, "ann"::equals);
  }

  private void assertRefused(String change) {
    assertTrue(refusal().toString(), refusal().orElse("").contains("bob has changed " + change));
  }

  @Test
  public void aRemovalNeedsAConfirmation() {
    edit("bob", this::removeGuard);
    assertRefused("the note");
  }

  @Test
  public void aRemovalNeedsAConfirmationAlsoIfTheTextWasErasedBefore() {
    edit("bob", () -> guard.setText(""));
    edit("bob", this::removeGuard);
    assertRefused("the note");
  }

  @Test
  public void theRemovalOfAnEmptyParagraphIsNoChange() {
    edit("ann", () -> guard.setText("%sh\n"));
    edit("bob", this::removeGuard);
    assertEquals(Optional.empty(), refusal());
  }

  @Test
  public void anOwnerCanRemoveWhatAnotherUserHasChanged() {
    edit("bob", () -> guard.setText(""));
    edit("ann", this::removeGuard);
    assertEquals(Optional.empty(), refusal());
  }

  @Test
  public void aChangedParagraphHasItsNumberAndItsTitle() {
    edit("bob", () -> work.setText("%sh rm -r /data"));
    assertRefused("paragraph 2. ");
    work.setTitle("Clean up");
    assertRefused("paragraph 2 (\"Clean up\"). ");
    work.setTitle("x".repeat(300));
    assertRefused("paragraph 2 (\"" + "x".repeat(30) + "...\"). ");
  }
}

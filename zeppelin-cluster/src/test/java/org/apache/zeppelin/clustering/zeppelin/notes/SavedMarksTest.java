// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.notes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyLong;
import static org.mockito.Mockito.doAnswer;
import static org.mockito.Mockito.mock;

import java.io.IOException;
import java.util.AbstractCollection;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import org.apache.zeppelin.clustering.notes.NoteWriter;
import org.apache.zeppelin.clustering.storage.OwnStorage;
import org.apache.zeppelin.clustering.zeppelin.access.CodeAuthors;
import org.apache.zeppelin.clustering.zeppelin.jobs.Jobs;
import org.apache.zeppelin.notebook.Note;
import org.apache.zeppelin.notebook.Paragraph;
import org.apache.zeppelin.user.AuthenticationInfo;
import org.junit.Before;
import org.junit.Test;

/** Requests change a note while a save reads it. Ann owns the note, and Bob is a stranger. */
public class SavedMarksTest {

  private static final String ANNS = "%sh ls /data";
  private static final String BOBS = "%sh rm -r /data";

  private final Note note = new Note();
  private final Meanwhile beforeWork = new Meanwhile();
  private final Meanwhile afterWork = new Meanwhile();
  private Paragraph work;

  /** A value in a note that takes one step each time it is converted to JSON. */
  private static final class Meanwhile extends AbstractCollection<Object> {
    private final Queue<Runnable> steps = new ArrayDeque<>();

    @Override
    public Iterator<Object> iterator() {
      Optional.ofNullable(steps.poll()).ifPresent(Runnable::run);
      return Collections.emptyIterator();
    }

    @Override
    public int size() {
      return 0;
    }
  }

  @Before
  public void write() {
    add("first").getConfig().put("step", beforeWork);
    work = add("work");
    add("last").getConfig().put("step", afterWork);
  }

  private Paragraph add(String id) {
    Paragraph paragraph = new Paragraph(id, note, null);
    paragraph.setText(ANNS);
    note.addParagraph(paragraph);
    return paragraph;
  }

  private void replace(String user, String text) {
    Runnable end = CodeAuthors.edits(note, user, user.equals("ann"), true);
    work.setText(text);
    end.run();
  }

  /** Saves the note, and returns the paragraph as the next owner reads it. */
  private Paragraph saved() throws IOException {
    NoteWriter writer = mock(NoteWriter.class);
    doAnswer(
            call -> {
              call.<NoteWriter.Write>getArgument(1).run(1);
              return null;
            })
        .when(writer)
        .write(any(), any());
    List<byte[]> texts = new ArrayList<>();
    OwnStorage storage = mock(OwnStorage.class);
    doAnswer(call -> texts.add(call.<OwnStorage.Text>getArgument(2).get()))
        .when(storage)
        .save(any(), anyLong(), any());
    new OwnNotebookRepo(storage, null, null, null, () -> writer, () -> null, Optional::empty)
        .save(note, AuthenticationInfo.ANONYMOUS);
    Note read = Note.fromJson(note.getId(), new String(texts.get(0), UTF_8));
    Paragraph paragraph = read.getParagraph("work");
    paragraph.setNote(read);
    return paragraph;
  }

  private static String refusal(Paragraph paragraph) {
    return CodeAuthors.refusal(paragraph, Jobs.codeOf(paragraph), "ann", true, "ann"::equals)
        .orElse("");
  }

  @Test
  public void aChangeOfAnOpenRequestIsSavedWithItsMark() throws IOException {
    Runnable end = CodeAuthors.edits(note, "bob", false, true);
    beforeWork.steps.add(() -> work.setText(BOBS));
    Paragraph saved = saved();
    end.run();

    assertEquals(BOBS, saved.getText());
    assertTrue(refusal(saved).contains("bob has changed paragraph 2"));
  }

  @Test
  public void aReplacedTextIsNotSavedWithoutItsMark() throws IOException {
    replace("bob", BOBS);
    afterWork.steps.add(() -> replace("ann", ANNS));
    Paragraph saved = saved();

    assertEquals(ANNS, saved.getText());
    assertEquals("", refusal(saved));
  }

  @Test
  public void aChangeThatHasItsMarkCostsNoSecondConversion() throws IOException {
    replace("bob", "%sh rm");
    beforeWork.steps.add(() -> replace("bob", BOBS));
    beforeWork.steps.add(() -> work.setText("converted twice"));
    Paragraph saved = saved();

    assertEquals(BOBS, saved.getText());
    assertTrue(refusal(saved).contains("bob has changed paragraph 2"));
  }
}

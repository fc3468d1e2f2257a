// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.release;

import static org.junit.Assert.assertArrayEquals;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;
import static org.mockito.Mockito.RETURNS_DEEP_STUBS;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import com.sun.management.ThreadMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collections;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.apache.zeppelin.clustering.hooks.Cluster;
import org.apache.zeppelin.interpreter.InterpreterResult;
import org.apache.zeppelin.interpreter.InterpreterResult.Code;
import org.apache.zeppelin.interpreter.InterpreterResult.Type;
import org.apache.zeppelin.notebook.Note;
import org.apache.zeppelin.notebook.Paragraph;
import org.junit.Test;

/** Compares the streamed JSON of a note with Zeppelin's own. */
public class NoteBytesTest {

  private final Note note = new Note();

  @Test
  public void hasTheBytesOfZeppelinAlsoIfACharacterSpansTwoPieces() throws IOException {
    note.getInfo().put("text", "<\"€\n" + (char) 0xd800 + "a😀".repeat(20_000));
    note.getInfo().put("date", Date.from(Instant.EPOCH));
    for (Charset charset : List.of(StandardCharsets.UTF_8, StandardCharsets.ISO_8859_1)) {
      assertArrayEquals(note.toJson().getBytes(charset), NoteBytes.of(note, charset));
    }
  }

  @Test
  public void hasTheBytesOfZeppelinAfterRandomChanges() throws IOException {
    Random random = new Random(1);
    List<Paragraph> paragraphs = note.getParagraphs();
    for (int step = 0; step < 300; step++) {
      if (paragraphs.size() < 4) {
        paragraphs.add(new Paragraph("p" + step, note, null));
      }
      Paragraph paragraph = paragraphs.get(random.nextInt(paragraphs.size()));
      String text = text(random);
      List<Runnable> changes =
          List.of(
              () -> paragraph.setTitle(text),
              () -> paragraph.setResult(new InterpreterResult(Code.SUCCESS, Type.TABLE, text)),
              () -> paragraph.getConfig().put("list", Arrays.asList(text, null, text)),
              () -> note.getInfo().put("copy", paragraph.getTitle()),
              () -> paragraphs.remove(paragraph),
              () -> Collections.shuffle(paragraphs, random));
      changes.get(random.nextInt(changes.size())).run();
      Charset charset = step % 10 == 0 ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8;
      assertArrayEquals(
          "step " + step, note.toJson().getBytes(charset), NoteBytes.of(note, charset));
    }
  }

  /** Also has halves of surrogate pairs. */
  private static String text(Random random) {
    String letters = "ab<=\"\\\t\n€😀";
    StringBuilder text = new StringBuilder();
    random
        .ints(random.nextInt(4_000), 0, letters.length())
        .forEach(index -> text.append(letters.charAt(index)));
    return text.toString();
  }

  @Test
  public void allocatesTwiceTheSizeOfTheNoteAndOnceIfItsResultIsUnchanged() throws IOException {
    note.getInfo().put("text", "€" + "x".repeat(10_000_000));
    assertEquals(2, allocatedPerByte(), 0.9);
    note.getInfo().put("edit", "new");
    assertEquals(1, allocatedPerByte(), 0.2);
  }

  private double allocatedPerByte() throws IOException {
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    long id = Thread.currentThread().threadId();
    long before = threads.getThreadAllocatedBytes(id);
    double length = NoteBytes.of(note, StandardCharsets.UTF_8).length;
    return (threads.getThreadAllocatedBytes(id) - before) / length;
  }

  @Test
  public void readsTheNoteWhileChangesOfPagesAreExcluded() throws IOException {
    Cluster cluster = mock(Cluster.class, RETURNS_DEEP_STUBS);
    when(cluster.notes().serializes(note))
        .then(
            call -> {
              note.getInfo().put("pages", "excluded");
              return (Runnable) note.getInfo()::clear;
            });
    byte[] saved = NoteBytes.of(note, StandardCharsets.UTF_8, () -> null, cluster);
    assertTrue(new String(saved, StandardCharsets.UTF_8).contains("excluded"));
    assertEquals(Map.of(), note.getInfo());
  }
}

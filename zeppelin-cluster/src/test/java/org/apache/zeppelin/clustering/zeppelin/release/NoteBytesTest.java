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
import java.util.Date;
import java.util.List;
import java.util.Map;
import org.apache.zeppelin.clustering.hooks.Cluster;
import org.apache.zeppelin.notebook.Note;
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
  public void allocatesLessThanThreeTimesTheSizeOfTheNote() throws IOException {
    note.getInfo().put("text", "€" + "x".repeat(10_000_000));
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    long id = Thread.currentThread().getId();
    long before = threads.getThreadAllocatedBytes(id);
    int length = NoteBytes.of(note, StandardCharsets.UTF_8).length;
    long allocated = threads.getThreadAllocatedBytes(id) - before;
    assertTrue("bytes: " + allocated, allocated < 3L * length);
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
    assertTrue(
        new String(NoteBytes.of(note, StandardCharsets.UTF_8, cluster), StandardCharsets.UTF_8)
            .contains("excluded"));
    assertEquals(Map.of(), note.getInfo());
  }
}

// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.storage.transfer;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;

import com.google.gson.Gson;
import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.util.Random;
import org.junit.Test;

/** Tests the escapes in the plain files of notes. */
public class AsciiNotesTest {
  @Test
  public void escapesKeepTheText() {
    Random random = new Random(1);
    int[] some = {'a', '"', '\\', 0x7f, 0x80, 0xe9, 0x4e2d, 0x1f600};
    for (int trial = 0; trial < 50; trial++) {
      StringBuilder text = new StringBuilder();
      random
          .ints(random.nextInt(20_000), 0, some.length)
          .forEach(i -> text.appendCodePoint(some[i]));
      String json = new String(NoteFiles.json(text.toString()), US_ASCII);
      assertEquals(text.toString(), new Gson().fromJson(json, String.class));
    }
  }

  @Test
  public void theSpellingOfAnEscapeNeverChanges() {
    byte[] json = "\ufeff\u00e9\ufeff".getBytes(UTF_8);
    assertEquals("\\u00e9\\ufeff", new String(NoteFiles.ascii(json), US_ASCII));
  }

  @Test
  public void invalidBytesBecomeReplacementCharacters() {
    byte[] cut = {'a', (byte) 0xff, 'b', (byte) 0xe4, (byte) 0xb8};
    String json = '"' + new String(NoteFiles.ascii(cut), US_ASCII) + '"';
    assertEquals(new String(cut, UTF_8), new Gson().fromJson(json, String.class));
  }

  @Test
  public void aLargeNoteNeedsMemoryOnlyForItsResult() {
    byte[] note = ("text".repeat(10) + Character.toString(0x4e2d)).repeat(100_000).getBytes(UTF_8);
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    long self = Thread.currentThread().threadId();
    long before = threads.getThreadAllocatedBytes(self);
    int result = NoteFiles.ascii(note).length;
    long used = threads.getThreadAllocatedBytes(self) - before;
    assertTrue(used + " bytes for " + result, used < 1.5 * result);
  }
}

// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.segments;

import static org.junit.Assert.assertArrayEquals;
import static org.junit.Assert.assertEquals;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.apache.zeppelin.clustering.heap.Streamed;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/** Saves of a text in parts. */
public class SegmentSeriesTest {

  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  @Test
  public void theLastSegmentHasTheTextWithTheChunksOfAWholeSave() throws IOException {
    byte[] text = new byte[34 << 20];
    new Random(1).nextBytes(text);
    // The second part repeats chunks of the first.
    System.arraycopy(text, 0, text, 17 << 20, 8 << 20);
    assertSaved(text, List.of(false, false, true));
  }

  @Test
  public void anEmptyTextHasASegment() throws IOException {
    assertSaved(new byte[0], List.of(true));
  }

  private void assertSaved(byte[] text, List<Boolean> expectedEnds) throws IOException {
    SegmentStore store = new SegmentStore(folder.getRoot().toPath(), 0);
    List<SegmentRef> saved = new ArrayList<>();
    List<Boolean> ends = new ArrayList<>();
    SegmentSeries.save(
        "n",
        Streamed.of(text),
        () -> new SegmentId(1, saved.size() + 1),
        (segment, last) -> {
          assertEquals("no earlier one becomes garbage", saved, segment.older());
          store.write("n", segment);
          saved.add(0, segment.ref());
          ends.add(last);
        });
    assertEquals(expectedEnds, ends);
    StoredText read = StoredText.read(store, "n", saved.get(0));
    assertArrayEquals(text, read.bytes());
    assertEquals(ChunkedText.EMPTY.edited(text).sums(), read.text().sums());
    assertEquals(Optional.empty(), NewSegment.of("n", new SegmentId(2, 1), read, text));
  }
}

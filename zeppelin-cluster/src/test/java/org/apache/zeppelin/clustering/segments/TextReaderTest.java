// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.segments;

import static org.junit.Assert.assertArrayEquals;
import static org.junit.Assert.assertThrows;

import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import org.apache.zeppelin.clustering.heap.TooLargeException;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/** Reads of a stored text in parts. */
public class TextReaderTest {

  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  @Test
  public void anEditedTextIsWrittenInPartsAndMissingSegmentsAreFetched() throws IOException {
    SegmentStore store = new SegmentStore(folder.getRoot().toPath(), 0);
    Map<SegmentRef, NewSegment> elsewhere = new HashMap<>();
    TextReader reader =
        new TextReader(store, "n", missing -> store.write("n", elsewhere.get(missing.segment())));
    Random random = new Random(1);
    byte[] text = new byte[9_000_000];
    random.nextBytes(text);
    StoredText last = StoredText.NONE;
    for (int save = 1; save <= 3; save++) {
      text = text.clone();
      text[random.nextInt(text.length)]++;
      NewSegment segment = NewSegment.of("n", new SegmentId(1, save), last, text).orElseThrow();
      elsewhere.put(segment.ref(), segment);
      last = segment.text();
      assertArrayEquals(text, reader.inParts(segment.ref()).whole());
      assertThrows(TooLargeException.class, () -> reader.whole(segment.ref(), 8_999_999));
    }
  }
}

// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.segments;

import static org.junit.Assert.assertArrayEquals;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;

import java.util.Arrays;
import org.apache.zeppelin.clustering.Slow;
import org.junit.Test;
import org.junit.experimental.categories.Category;

public class ChunkedTextTest {

  private static ChunkedText cut(byte[] text) {
    return ChunkedText.EMPTY.edited(text);
  }

  private static int[] lengths(ChunkedText text) {
    int[] lengths = new int[text.count()];
    Arrays.setAll(lengths, text::length);
    return lengths;
  }

  /** Only these were hashed: the others have the object of the former text. */
  private static long hashed(ChunkedText before, ChunkedText after) {
    return after.sums().stream()
        .filter(sum -> before.sums().stream().noneMatch(s -> s == sum))
        .count();
  }

  @Test
  public void chunksHaveTheLengthsOfTheFormat() {
    int[] lengths = lengths(cut(new Texts(1).noise(20_000_000)));
    for (int i = 0; i < lengths.length - 1; i++) {
      assertTrue(lengths[i] > Chunker.MIN_BYTES && lengths[i] <= Chunker.MAX_BYTES);
    }
    assertEquals(8 * 1024, 20_000_000 / lengths.length, 512);
  }

  /** If this fails, the next release stores each note once more. */
  @Test
  public void allReleasesCutTextsInTheSameWay() {
    int[] lengths = lengths(cut(new Texts(1).json(200_000)));
    int[] expected = {
      13116, 3205, 7981, 18521, 3132, 9302, 8760, 4545, 2173, 4346, 10163, 4685, 3668, 4101, 18084,
      3955, 9858, 5615, 12016, 32768, 20006
    };
    assertArrayEquals(expected, lengths);
  }

  @Category(Slow.class)
  @Test
  public void anEditedTextIsCutAsIfItWereNew() {
    for (int seed = 0; seed < 40; seed++) {
      Texts texts = new Texts(seed);
      ChunkedText text = cut(texts.json(80_000));
      for (int i = 0; i < 50; i++) {
        byte[] bytes = i % 3 == 0 ? texts.changed(text.bytes()) : texts.edited(text.bytes());
        text = text.edited(Arrays.copyOf(bytes, Math.min(bytes.length, 120_000)));
        ChunkedText expected = cut(text.bytes());
        String edit = "seed " + seed + ", edit " + i;
        assertEquals(edit, expected.sums(), text.sums());
        assertEquals(edit, Arrays.toString(lengths(expected)), Arrays.toString(lengths(text)));
      }
    }
  }

  @Test
  public void onlyChunksAroundAnEditAreHashed() {
    Texts texts = new Texts(1);
    ChunkedText before = cut(texts.json(5_000_000));
    byte[] bytes = before.bytes();
    for (int edits = 1; edits <= 3; edits++) {
      bytes = texts.edited(bytes);
      ChunkedText after = before.edited(bytes);
      assertTrue(after.count() > 200);
      assertTrue(hashed(before, after) <= 4 * edits);
    }
  }
}

// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.content;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.Assert.assertArrayEquals;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;

import com.google.common.io.BaseEncoding;
import com.google.common.primitives.Bytes;
import java.io.IOException;
import java.util.Arrays;
import java.util.Optional;
import java.util.Random;
import org.junit.Test;

/** Tests patches between random texts, and their encoding. */
public class PatchTest {
  private static byte[] letters(Random random, int length, int alphabet) {
    byte[] bytes = new byte[length];
    for (int i = 0; i < length; i++) {
      bytes[i] = (byte) random.nextInt(alphabet);
    }
    return bytes;
  }

  /** Replaces a part by new bytes, and sometimes exchanges the parts before and after it. */
  private static byte[] edited(Random random, byte[] text, int alphabet) {
    int from = random.nextInt(text.length + 1);
    byte[] before = Arrays.copyOf(text, from);
    byte[] added = letters(random, random.nextInt(40), alphabet);
    byte[] after =
        Arrays.copyOfRange(text, Math.min(text.length, from + random.nextInt(40)), text.length);
    return random.nextInt(5) == 0
        ? Bytes.concat(after, added, before)
        : Bytes.concat(before, added, after);
  }

  @Test
  public void aPatchGivesItsTextAndGrowsOnlyWithTheEdits() throws IOException {
    for (int seed = 0; seed < 2_000; seed++) {
      Random random = new Random(seed);
      int alphabet = new int[] {1, 2, 26, 256}[seed % 4];
      int limit = seed % 500 == 3 ? 8_000_000 : 1 << (seed % 17);
      byte[] base = letters(random, random.nextInt(limit), alphabet);
      byte[] text = base;
      int edits = random.nextInt(8);
      for (int edit = 0; edit < edits; edit++) {
        text = edited(random, text, alphabet);
      }
      byte[] patch = Patch.between(base, text).orElseThrow();
      assertArrayEquals("seed " + seed, text, Patch.apply(base, patch));
      assertTrue("seed " + seed + ": " + patch.length, patch.length <= 18 + 200 * edits);
    }
  }

  @Test
  public void aPatchNeverExceedsItsLimit() {
    byte[] none = {};
    byte[] text = letters(new Random(1), Patch.MAX_BYTES - 18, 256);
    assertEquals(Patch.MAX_BYTES, Patch.between(none, text).orElseThrow().length);
    assertEquals(Optional.empty(), Patch.between(none, Arrays.copyOf(text, text.length + 1)));
  }

  /** e3069283 is the check value of CRC-32C. */
  @Test
  public void theEncodingStaysReadable() throws IOException {
    String hex = "00000009 e3069283 0002 3132 00000001 00000006 0001 39 00000000 00000000";
    byte[] patch = BaseEncoding.base16().lowerCase().decode(hex.replace(" ", ""));
    assertEquals("123456789", new String(Patch.apply("x345678".getBytes(UTF_8), patch), UTF_8));
  }

  @Test
  public void damageAndAnotherBaseAreErrors() {
    Random random = new Random(2);
    byte[] base = letters(random, 1_000, 256);
    byte[] patch = Patch.between(base, Bytes.concat(base, new byte[5], base)).orElseThrow();
    assertThrows(IOException.class, () -> Patch.apply(letters(random, 1_000, 256), patch));
    for (int bit = 0; bit < patch.length * 8; bit++) {
      byte[] flipped = patch.clone();
      flipped[bit / 8] ^= (byte) (1 << (bit % 8));
      byte[] cut = Arrays.copyOf(patch, bit / 8);
      assertThrows(IOException.class, () -> Patch.apply(base, flipped));
      assertThrows(IOException.class, () -> Patch.apply(base, cut));
    }
  }
}

// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.notes.saves;

import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Identifies a text as {@code digest} in text.js does. It is no cryptographic hash, because a
 * browser offers those only asynchronously and with https.
 */
public final class TextDigest {
  private TextDigest() {}

  public static String of(String text) {
    int first = 0;
    int second = 0;
    for (int i = 0; i < text.length(); i++) {
      char unit = text.charAt(i);
      first = (first ^ unit) * 0x01000193;
      second = (second + unit) * 0x5bd1e995;
      second ^= second >>> 15;
    }
    return IntStream.of(text.length(), first, second)
        .mapToObj(part -> Integer.toUnsignedString(part, Character.MAX_RADIX))
        .collect(Collectors.joining("."));
  }
}

// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;

import com.google.common.collect.Sets;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import org.junit.Test;

/** Formats 3 and 4 both follow 2, and neither includes the other. Likewise, 5 and 6 follow 4. */
public class FormatTest {

  /** By the highest format of a server, all that it supports. */
  private static final Map<Integer, Set<Integer>> SUPPORTED =
      Map.ofEntries(
          Map.entry(1, Set.of(1)),
          Map.entry(2, Set.of(1, 2)),
          Map.entry(3, Set.of(1, 2, 3)),
          Map.entry(4, Set.of(1, 2, 4)),
          Map.entry(5, Set.of(1, 2, 3, 4, 5)),
          Map.entry(6, Set.of(1, 2, 4, 6)),
          Map.entry(7, Set.of(1, 2, 3, 4, 5, 6, 7)),
          Map.entry(8, Set.of(1, 2, 4, 6, 8)),
          Map.entry(9, Set.of(1, 2, 3, 4, 5, 6, 7, 8, 9)),
          Map.entry(10, Set.of(1, 2, 4, 6, 8, 10)),
          Map.entry(11, Set.of(1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11)),
          Map.entry(12, Set.of(1, 2, 4, 6, 8, 10, 12)),
          Map.entry(13, Set.of(1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13)),
          Map.entry(14, Set.of(1, 2, 4, 6, 8, 10, 12, 14)),
          Map.entry(15, Set.of(1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15)));

  @Test
  public void theCommonFormatIsTheHighestThatBothSupport() {
    assertEquals(Format.UNDERSTOOD, SUPPORTED.size());
    for (int one : SUPPORTED.keySet()) {
      for (int other : SUPPORTED.keySet()) {
        int expected = Collections.max(Sets.intersection(SUPPORTED.get(one), SUPPORTED.get(other)));
        assertEquals(one + " and " + other, expected, Format.common(one, other));
      }
    }
  }

  @Test
  public void aServerRefusesTheFormatsThatItDoesNotSupport() {
    for (int understood : SUPPORTED.keySet()) {
      for (int number : SUPPORTED.keySet()) {
        Format format = new Format(number, "test");
        if (SUPPORTED.get(understood).contains(number)) {
          format.require(understood);
        } else {
          String message =
              assertThrows(MetadataException.class, () -> format.require(understood)).getMessage();
          assertTrue(message, message.contains("up to " + Math.min(understood, number - 1) + ":"));
        }
      }
    }
  }

  @Test
  public void theOddFormatsFrom3HaveOwnNotes() {
    assertEquals(
        Set.of(3, 5, 7, 9, 11, 13, 15), Sets.filter(SUPPORTED.keySet(), Format::hasOwnNotes));
  }
}

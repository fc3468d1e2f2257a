// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata;

import static org.junit.Assert.assertArrayEquals;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;

import java.util.stream.IntStream;
import org.apache.zeppelin.clustering.migration.OldFormats;
import org.junit.Test;

/** Tests what follows from the number of a format. */
public class FormatTest {

  @Test
  public void aServerRefusesOnlyHigherFormats() {
    new Format(13, "test").require(13);
    new Format(13, "test").require(Format.UNDERSTOOD);
    String message =
        assertThrows(MetadataException.class, () -> new Format(15, "test").require(13))
            .getMessage();
    assertTrue(message, message.contains("up to 13:"));
  }

  @Test
  public void releasedFormatsKeepTheirStorage() {
    assertArrayEquals(
        new int[] {3, 5, 7, 9, 11, 13},
        IntStream.rangeClosed(1, 13).filter(OldFormats::hasOwnNotes).toArray());
    assertTrue(OldFormats.hasOwnNotes(Format.UNDERSTOOD));
  }
}

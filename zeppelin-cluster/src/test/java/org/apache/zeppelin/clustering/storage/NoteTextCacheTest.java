// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.storage;

import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertNotNull;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;
import static org.junit.Assume.assumeTrue;

import org.apache.zeppelin.clustering.metadata.wire.ContentEntry;
import org.apache.zeppelin.clustering.segments.StoredText;
import org.junit.Test;

/** Tests the cache of the texts of saved notes. */
public class NoteTextCacheTest {

  @Test
  public void textsAreDroppedBeforeTheHeapIsExhausted() {
    long longs = Runtime.getRuntime().maxMemory() / Long.BYTES;
    assumeTrue("one array cannot fill this heap", longs < Integer.MAX_VALUE / 2);
    NoteTextCache cache = new NoteTextCache(1_000);
    cache.put("a", new CommittedNote(1, new ContentEntry(), StoredText.NONE));
    assertTrue(cache.get("a").isPresent());
    assertThrows(OutOfMemoryError.class, () -> assertNotNull(new long[(int) longs]));
    assertFalse(cache.get("a").isPresent());
  }
}

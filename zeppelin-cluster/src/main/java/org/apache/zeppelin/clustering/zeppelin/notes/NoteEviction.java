// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.notes;

import java.util.Iterator;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Limits the number of notes in memory. Notes that this server owns stay in memory, because their
 * runs exist only there and the server checks them regularly.
 */
public final class NoteEviction {

  private NoteEviction() {}

  /**
   * Removes the notes that were not used for the longest time.
   *
   * @param inMemory notes by id, least recently used first
   * @param owned tests whether this server owns a note, or a request reads it
   * @param max limit for notes that this server does not own
   */
  public static <N> void evict(Map<String, N> inMemory, Predicate<String> owned, int max) {
    if (inMemory.size() <= max) {
      return;
    }
    long others = inMemory.keySet().stream().filter(owned.negate()).count();
    Iterator<String> noteIds = inMemory.keySet().iterator();
    while (others > max && noteIds.hasNext()) {
      if (!owned.test(noteIds.next())) {
        noteIds.remove();
        others--;
      }
    }
  }
}

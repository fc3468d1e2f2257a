// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.storage;

import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Keeps the texts that were used last in memory, because a save stores only the differences. A text
 * can be outdated. Any thread may call.
 */
final class NoteTextCache {

  private static final int INITIAL = 16;
  private static final float LOAD = 0.75f;

  private final long maxBytes;
  private final Map<String, CommittedNote> texts = new LinkedHashMap<>(INITIAL, LOAD, true);
  private long bytes;

  /**
   * @param maxBytes total length of the texts
   */
  NoteTextCache(long maxBytes) {
    this.maxBytes = maxBytes;
  }

  synchronized Optional<CommittedNote> get(String noteId) {
    return Optional.ofNullable(texts.get(noteId));
  }

  /** Keeps the text, unless there is a newer one. */
  synchronized void put(String noteId, CommittedNote text) {
    CommittedNote former = texts.get(noteId);
    if (former != null && former.version() > text.version()) {
      return;
    }
    remove(noteId);
    texts.put(noteId, text);
    bytes += length(text);
    Iterator<CommittedNote> oldest = texts.values().iterator();
    while (bytes > maxBytes) {
      bytes -= length(oldest.next());
      oldest.remove();
    }
  }

  synchronized void remove(String noteId) {
    CommittedNote removed = texts.remove(noteId);
    if (removed != null) {
      bytes -= length(removed);
    }
  }

  private static long length(CommittedNote text) {
    return text.text().bytes().length;
  }
}

// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.storage;

import java.lang.ref.SoftReference;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Keeps the texts that were used last in memory, because a save stores only the differences. A text
 * can be outdated. The garbage collector drops texts when the heap is short, so that they take no
 * memory from Zeppelin. Any thread may call.
 */
final class NoteTextCache {

  private static final int INITIAL = 16;
  private static final float LOAD = 0.75f;

  private final long maxBytes;
  private final Map<String, Kept> texts = new LinkedHashMap<>(INITIAL, LOAD, true);
  private long bytes;

  private static final class Kept {
    private final SoftReference<CommittedNote> text;
    private final long version;
    private final long length;

    private Kept(CommittedNote text) {
      this.text = new SoftReference<>(text);
      this.version = text.version();
      this.length = length(text);
    }
  }

  /**
   * @param maxBytes total length of the texts
   */
  NoteTextCache(long maxBytes) {
    this.maxBytes = maxBytes;
  }

  synchronized Optional<CommittedNote> get(String noteId) {
    return Optional.ofNullable(texts.get(noteId)).map(kept -> kept.text.get());
  }

  /** Keeps the text, unless there is a newer one. */
  synchronized void put(String noteId, CommittedNote text) {
    Kept former = texts.get(noteId);
    if (former != null && former.version > text.version()) {
      return;
    }
    remove(noteId);
    texts.put(noteId, new Kept(text));
    bytes += length(text);
    Iterator<Kept> oldest = texts.values().iterator();
    while (bytes > maxBytes) {
      bytes -= oldest.next().length;
      oldest.remove();
    }
  }

  synchronized void remove(String noteId) {
    Kept removed = texts.remove(noteId);
    if (removed != null) {
      bytes -= removed.length;
    }
  }

  private static long length(CommittedNote text) {
    return text.text().bytes().length;
  }
}

// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters;

import com.google.common.cache.CacheBuilder;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Stores which server runs each paragraph, to forward the events of the processes that this server
 * manages. Entries are kept after a run, because output can arrive late. When there are too many,
 * the least recently used ones are dropped.
 */
final class RunDirectory {

  private static final String WHOLE_NOTE = "";

  private final Map<List<String>, String> serverByRun;

  RunDirectory(int capacity) {
    this.serverByRun =
        CacheBuilder.newBuilder().maximumSize(capacity).<List<String>, String>build().asMap();
  }

  synchronized void started(String noteId, String paragraphId, String server) {
    serverByRun.put(List.of(noteId, paragraphId), server);
    serverByRun.put(List.of(noteId, WHOLE_NOTE), server);
  }

  /**
   * Returns the server that last ran the paragraph.
   *
   * @param paragraphId empty for any paragraph of the note
   */
  synchronized Optional<String> serverOf(String noteId, String paragraphId) {
    return Optional.ofNullable(serverByRun.get(List.of(noteId, paragraphId)));
  }
}

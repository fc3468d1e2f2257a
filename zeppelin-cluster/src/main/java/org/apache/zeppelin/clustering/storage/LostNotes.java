// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.storage;

import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports notes with parts that are on no replica. One thread adds notes; any thread may call
 * {@link #has} and {@link #size}.
 */
final class LostNotes {

  private static final Logger LOG = LoggerFactory.getLogger(LostNotes.class);
  private static final int REPORTED_NOTES = 100;

  /** The notes that the last run has found, with the versions of their pointers. */
  private volatile Map<String, Long> found = Map.of();

  private volatile Set<String> confirmed = Set.of();

  /**
   * Call this after each run. A note counts only if the run before has found it, too: this server
   * can be behind, and the others then have deleted segments of a former text.
   *
   * @param lost the notes that the run has found, with the versions of their pointers
   */
  void found(Map<String, Long> lost) {
    Set<String> again =
        lost.entrySet().stream()
            .filter(note -> note.getValue().equals(found.get(note.getKey())))
            .map(Map.Entry::getKey)
            .collect(Collectors.toCollection(TreeSet::new));
    if (!confirmed.containsAll(again)) {
      LOG.error(
          "Parts of notes are on no server, restore the notes from a backup number={} notes={}",
          again.size(),
          again.stream().limit(REPORTED_NOTES).collect(Collectors.joining(",")));
    }
    found = lost;
    confirmed = again;
  }

  /** Returns whether the last run has found the note. */
  boolean has(String noteId) {
    return found.containsKey(noteId);
  }

  boolean hasUnconfirmed() {
    return !confirmed.containsAll(found.keySet());
  }

  int size() {
    return confirmed.size();
  }
}

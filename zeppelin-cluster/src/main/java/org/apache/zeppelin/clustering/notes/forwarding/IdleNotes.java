// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.notes.forwarding;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/**
 * Finds notes that their owner releases: those that have been unused for long, and the least
 * recently used ones while the unused notes need too much memory. One thread calls {@link
 * #toRelease}; any thread may call the other methods.
 */
final class IdleNotes {

  private final long idleMillis;
  private final Map<String, Long> quietSince = new ConcurrentHashMap<>();

  /** The memory of each unused note in bytes, the least recently used note first. */
  private final Map<String, Long> sizes = new LinkedHashMap<>();

  private final long maxBytes;
  private long bytes;

  IdleNotes(long idleMillis, long maxBytes) {
    this.idleMillis = idleMillis;
    this.maxBytes = maxBytes;
  }

  /** Counts a note that a request has just left. */
  synchronized void unused(String noteId, long size) {
    remove(noteId);
    measured(noteId, size);
  }

  /** Counts a note, without changing its position. */
  synchronized void measured(String noteId, long size) {
    bytes += size - Objects.requireNonNullElse(sizes.put(noteId, size), 0L);
  }

  /** No longer counts a note, because it is in use or was released. Restarts its idle time. */
  synchronized void remove(String noteId) {
    quietSince.remove(noteId);
    bytes -= Objects.requireNonNullElse(sizes.remove(noteId), 0L);
  }

  synchronized List<String> counted() {
    return List.copyOf(sizes.keySet());
  }

  /**
   * Returns the notes beyond the limit, and no longer counts them. The newest note stays: a client
   * that works on one large note would read it for each request.
   */
  synchronized List<String> takeSurplus() {
    List<String> surplus = new ArrayList<>();
    while (bytes > maxBytes && sizes.size() > 1) {
      String oldest = sizes.keySet().iterator().next();
      remove(oldest);
      surplus.add(oldest);
    }
    return surplus;
  }

  /**
   * @param owned notes that this server owns
   * @param quiet whether no browser shows a note and nothing in it runs
   * @param nowMillis monotonic clock in milliseconds
   */
  List<String> toRelease(Collection<String> owned, Predicate<String> quiet, long nowMillis) {
    quietSince.keySet().retainAll(new HashSet<>(owned));
    List<String> release = new ArrayList<>();
    for (String noteId : owned) {
      if (!quiet.test(noteId)) {
        quietSince.remove(noteId);
      } else if (nowMillis - quietSince.computeIfAbsent(noteId, id -> nowMillis) >= idleMillis) {
        release.add(noteId);
      }
    }
    // A note can be claimed again before the next check.
    release.forEach(quietSince::remove);
    return release;
  }
}

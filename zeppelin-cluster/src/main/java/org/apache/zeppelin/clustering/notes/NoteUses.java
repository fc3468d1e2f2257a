// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.notes;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import org.apache.zeppelin.clustering.threads.MonitorWait;

/**
 * Counts the requests that use each note on this server, so that a note is released between two
 * requests and never during one. Safe for use by several threads.
 */
public final class NoteUses {

  private final LongSupplier nanoTicker;
  private final Map<String, Integer> uses = new HashMap<>();

  /** How often each note is closed, because two threads may release it for different reasons. */
  private final Map<String, Integer> closed = new HashMap<>();

  private final ThreadLocal<List<String>> ofThread = ThreadLocal.withInitial(ArrayList::new);

  public NoteUses(LongSupplier nanoTicker) {
    this.nanoTicker = nanoTicker;
  }

  /** Begins a use. Returns false, and begins none, while the note is closed. */
  public synchronized boolean enter(String noteId) {
    if (closed.containsKey(noteId)) {
      return false;
    }
    uses.merge(noteId, 1, Integer::sum);
    return true;
  }

  public synchronized void exit(String noteId) {
    uses.computeIfPresent(noteId, (id, count) -> count == 1 ? null : count - 1);
    notifyAll();
  }

  /** Begins a use that lasts until the same thread calls {@link #exitAll}. */
  public boolean enterAsThread(String noteId) {
    if (!enter(noteId)) {
      return false;
    }
    ofThread.get().add(noteId);
    return true;
  }

  /**
   * Ends all uses that the calling thread has begun with {@link #enterAsThread}.
   *
   * @return the ids of their notes
   */
  public List<String> exitAll() {
    List<String> mine = ofThread.get();
    mine.forEach(this::exit);
    ofThread.remove();
    return mine;
  }

  /**
   * Prevents new uses until {@link #open}, and waits for the present ones to end.
   *
   * @return false if some did not end in time; the note is closed nevertheless
   */
  synchronized boolean close(String noteId, long waitMillis) {
    closed.merge(noteId, 1, Integer::sum);
    return MonitorWait.until(this, () -> !uses.containsKey(noteId), waitMillis, nanoTicker);
  }

  /**
   * Prevents new uses until {@link #open}. Returns false, and closes nothing, if the note is in
   * use.
   */
  public synchronized boolean closeUnused(String noteId) {
    if (uses.containsKey(noteId)) {
      return false;
    }
    closed.merge(noteId, 1, Integer::sum);
    return true;
  }

  /** Like {@link #close}, for a caller that has begun a use itself. */
  public synchronized boolean closeForOthers(String noteId, long waitMillis) {
    closed.merge(noteId, 1, Integer::sum);
    return MonitorWait.until(this, () -> uses.getOrDefault(noteId, 0) <= 1, waitMillis, nanoTicker);
  }

  /** Reverts one call that has closed the note. */
  public synchronized void open(String noteId) {
    closed.computeIfPresent(noteId, (id, count) -> count == 1 ? null : count - 1);
  }
}

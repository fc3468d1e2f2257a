// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.notes.saves;

import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.apache.zeppelin.clustering.threads.MonitorWait;

/**
 * The requests that read a note, from before the check of their right to their end. Thread safe.
 */
final class OpenReads {
  private final Map<RequestContext, String> notes = new HashMap<>();

  synchronized void begin(RequestContext request, String noteId) {
    notes.put(request, noteId);
  }

  synchronized void end(RequestContext request) {
    if (notes.remove(request) != null) {
      notifyAll();
    }
  }

  /** Waits for the present reads of the note, but not for later ones. False after the time. */
  synchronized boolean await(String noteId, long millis) {
    Set<RequestContext> earlier = new HashSet<>(notes.keySet());
    earlier.removeIf(request -> !notes.get(request).equals(noteId));
    boolean ended =
        MonitorWait.until(
            this, () -> Collections.disjoint(earlier, notes.keySet()), millis, System::nanoTime);
    // A read that never ends delays only one change.
    notes.keySet().removeAll(earlier);
    return ended;
  }
}

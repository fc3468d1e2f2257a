// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.notes.forwarding;

import java.util.HashMap;
import java.util.Map;
import org.apache.zeppelin.clustering.rpc.wire.BrowserRef;

/**
 * Decides which page of another server may take a note: the one that has sent all its requests for
 * some time. A note therefore moves at most once in that time. Thread-safe. Has no clock.
 */
final class SolePages {
  private final Map<String, Use> uses = new HashMap<>();

  private static final class Use {
    private final BrowserRef page;
    private final long sinceMillis;
    private boolean tooSlow;

    private Use(BrowserRef page, long sinceMillis) {
      this.page = page;
      this.sinceMillis = sinceMillis;
    }
  }

  /** Call this with each message from a page of another server. */
  synchronized void used(String noteId, BrowserRef page, long nowMillis) {
    Use use = uses.get(noteId);
    if (use == null || !use.page.equals(page)) {
      uses.put(noteId, new Use(page, nowMillis));
    }
  }

  /** Call this with any other request, and when the owner changes. */
  synchronized void reset(String noteId) {
    uses.remove(noteId);
  }

  /** Ends the attempts of the present page, because each would delay its user again. */
  synchronized void tooSlow(String noteId) {
    Use use = uses.get(noteId);
    if (use != null) {
      use.tooSlow = true;
    }
  }

  /** An {@code aloneMillis} of 0 means never. */
  synchronized boolean mayTake(String noteId, BrowserRef page, long nowMillis, long aloneMillis) {
    Use use = uses.get(noteId);
    return aloneMillis > 0
        && use != null
        && use.page.equals(page)
        && !use.tooSlow
        && nowMillis - use.sinceMillis >= aloneMillis;
  }
}

// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.notes.forwarding;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.apache.zeppelin.clustering.rpc.wire.BrowserText;
import org.apache.zeppelin.clustering.rpc.wire.BrowserTexts;

/**
 * Delivers messages from other servers to this server's browsers. Each browser gets its messages
 * once and in order. A server may send several calls at the same time, but only one of them has
 * messages for the same browser.
 */
final class BrowserInbox {

  /** Sent in place of a message, to ask whether the browser still uses the sending server. */
  static final String STILL_THERE = "{\"op\":\"PING\"}";

  private final Views views;
  private final BiConsumer<String, Long> gone;
  private final Map<String, ReceivedCalls> gaps = new HashMap<>();

  /**
   * @param gone called with the id of a server and the number of a visit, if the server asks about
   *     a browser that no longer uses it
   */
  BrowserInbox(Views views, BiConsumer<String, Long> gone) {
    this.views = views;
    this.gone = gone;
  }

  /**
   * @return true if the call reports, for the first time, that earlier messages were lost
   */
  boolean take(BrowserTexts texts) {
    Map<Long, List<String>> byVisit = new LinkedHashMap<>();
    for (BrowserText text : texts.getTexts()) {
      for (long number : TextQueue.browsers(text)) {
        byVisit.computeIfAbsent(number, n -> new ArrayList<>()).add(text.getText());
      }
    }
    byVisit.forEach((number, its) -> take(texts, number, its));
    return texts.isGap() && isNewGap(texts);
  }

  private void take(BrowserTexts call, long number, List<String> texts) {
    Optional<Visit> visit = views.numbered(number);
    if (texts.removeIf(STILL_THERE::equals) && visit.filter(Visit::isUnderWay).isEmpty()) {
      gone.accept(call.getServer(), number);
    }
    visit.ifPresent(v -> v.view().take(v, call.getSession(), call.getSequence(), texts));
  }

  private boolean isNewGap(BrowserTexts texts) {
    synchronized (gaps) {
      return gaps.computeIfAbsent(texts.getServer(), server -> new ReceivedCalls())
          .isNew(texts.getSession(), texts.getSequence());
    }
  }
}

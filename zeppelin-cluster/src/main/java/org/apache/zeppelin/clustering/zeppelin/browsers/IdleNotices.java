// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.browsers;

import java.util.Optional;
import java.util.Set;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.idle.IdleRecords;
import org.apache.zeppelin.socket.NotebookSocket;

/**
 * Shows the users of a process in their notes that it is about to be stopped. The note itself does
 * not change. Thread-safe.
 */
@TouchesZeppelin("know the connections of browsers")
public final class IdleNotices {

  private final IdleRecords records;
  private final Subscriptions subscriptions;

  public IdleNotices(IdleRecords records, Subscriptions subscriptions) {
    this.records = records;
    this.subscriptions = subscriptions;
  }

  /** Shows each new notice to the viewers of the notes that this server owns. */
  public void start() {
    records.watchNotices(
        notice ->
            notice.noteIds().forEach(id -> subscriptions.tell(id, names -> text(notice, names))));
  }

  /** Called when a browser has opened a note. */
  public void opened(NotebookSocket socket) {
    for (IdleRecords.Message notice : records.notices()) {
      subscriptions.tell(socket, notice.noteIds(), names -> text(notice, names));
    }
  }

  /** As an error, because only one of Zeppelin's web interfaces shows any other message. */
  private static Optional<String> text(IdleRecords.Message notice, Set<String> names) {
    return notice.textFor(names).map(BrowserMessage::withoutHtml).map(BrowserMessage::error);
  }
}

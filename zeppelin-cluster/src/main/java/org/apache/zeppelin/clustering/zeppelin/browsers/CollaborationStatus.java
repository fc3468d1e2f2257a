// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.browsers;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.reconcile.Reconciler;
import org.apache.zeppelin.clustering.reconcile.Task;
import org.apache.zeppelin.clustering.zeppelin.release.NoteConnections;
import org.apache.zeppelin.common.Message;
import org.apache.zeppelin.socket.ConnectionManager;
import org.apache.zeppelin.socket.NotebookSocket;

/**
 * Tells pages who else views their note. Whenever a page opens or leaves a note, Zeppelin sends
 * {@code COLLABORATIVE_MODE_STATUS} to all pages of all notes, under the lock that each request
 * needs.
 *
 * <p>Here, no page gets the same status twice. In a crowd, only a newcomer gets it at once, and the
 * other pages get the latest one within a second. That delays only names: the mode of editing
 * changes with the second page.
 *
 * <p>Any thread may call. The lock of Zeppelin's table of connections guards each {@link Audience}.
 */
@TouchesZeppelin("merge the messages about newcomers to a note")
final class CollaborationStatus {

  /** More pages of one note are a crowd. */
  static final int FEW_PAGES = 10;

  static final long MERGE_MILLIS = 1_000;

  /** Zeppelin drops the pages of a removed note without a message. */
  private static final long CLEANUP_MILLIS = 60_000;

  private final Map<String, Audience> audiences = new ConcurrentHashMap<>();
  private final Consumer<Runnable> together;
  private final Task merged;

  /**
   * @param together runs an action whose messages go to each other server in one call
   */
  CollaborationStatus(Consumer<Runnable> together, Reconciler reconciler) {
    this.together = together;
    this.merged = reconciler.task("note-viewers", this::tellAll);
    merged.keys(audiences::keySet).every(CLEANUP_MILLIS);
  }

  /** Called in place of Zeppelin's broadcast of the status. */
  void changed(ConnectionManager connections, String noteId, Message status) {
    NoteConnections.use(
        connections,
        noteId,
        pages -> {
          Audience audience = audiences.computeIfAbsent(noteId, id -> new Audience(connections));
          boolean crowd = pages.size() > FEW_PAGES;
          // Equal data stays the same object, which is compared quickly for each page.
          if (audience.latest == null || !audience.latest.data.equals(status.data)) {
            audience.latest = status;
            if (crowd) {
              merged.wakeAfter(noteId, MERGE_MILLIS);
            }
          }
          tell(noteId, pages, page -> !crowd || !audience.told.containsKey(page));
        });
  }

  private boolean tellAll(String noteId) {
    Audience audience = audiences.get(noteId);
    if (audience != null) {
      NoteConnections.use(audience.connections, noteId, pages -> tell(noteId, pages, any -> true));
    }
    return true;
  }

  /** Sends the latest status to the pages that are due and lack it. */
  private void tell(String noteId, List<NotebookSocket> pages, Predicate<NotebookSocket> due) {
    Audience audience = audiences.get(noteId);
    if (audience == null || pages.isEmpty()) {
      audiences.remove(noteId);
      return;
    }
    // A page that opens its note again leaves it first, and so becomes a newcomer.
    audience.told.keySet().retainAll(new HashSet<>(pages));
    Message latest = audience.latest;
    List<NotebookSocket> lacking =
        pages.stream()
            .filter(due.and(page -> !latest.data.equals(audience.told.get(page))))
            .collect(Collectors.toList());
    if (!lacking.isEmpty()) {
      String text = NoteConnections.text(audience.connections, latest);
      lacking.forEach(page -> audience.told.put(page, latest.data));
      together.accept(() -> lacking.forEach(page -> ZeppelinBrowser.send(page, text)));
    }
  }

  /** The latest status of a note, and the data of the one that each of its pages has. */
  private static final class Audience {
    private final ConnectionManager connections;
    private final Map<NotebookSocket, Object> told = new HashMap<>();
    private Message latest;

    Audience(ConnectionManager connections) {
      this.connections = connections;
    }
  }
}

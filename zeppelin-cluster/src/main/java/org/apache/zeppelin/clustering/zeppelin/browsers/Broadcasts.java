// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.browsers;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.reconcile.Reconciler;
import org.apache.zeppelin.clustering.zeppelin.release.NoteConnections;
import org.apache.zeppelin.common.Message;
import org.apache.zeppelin.socket.ConnectionManager;
import org.apache.zeppelin.socket.NotebookSocket;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends a message to all pages of a note, in place of Zeppelin, which serializes it for each page.
 * The pages of other servers come first, so that all servers send to their pages at the same time.
 * Any thread may call. No lock is held, because Zeppelin sends under locks of its own.
 *
 * <p>A later broadcast can overtake one that is in progress. The earlier message is then serialized
 * again, or its text would undo the later change in the remaining pages.
 */
@TouchesZeppelin("serialize a message once for all pages of a note")
public final class Broadcasts {

  private static final Logger LOGGER = LoggerFactory.getLogger(Broadcasts.class);

  /** Notes that share a counter only cause some more serializations. */
  private static final int COUNTERS = 1024;

  private final AtomicLongArray begun = new AtomicLongArray(COUNTERS);
  private final Predicate<NotebookSocket> remote;
  private final Consumer<Runnable> together;
  private final CollaborationStatus collaboration;

  /**
   * @param remote true for a page that is connected to another server
   * @param together runs an action whose messages go to each other server in one call
   */
  public Broadcasts(
      Predicate<NotebookSocket> remote, Consumer<Runnable> together, Reconciler reconciler) {
    this.remote = remote;
    this.together = together;
    this.collaboration = new CollaborationStatus(together, reconciler);
  }

  /**
   * Sends the message to the note's {@linkplain Subscriptions subscribers}.
   *
   * @param except the page that must not get it; null for none
   */
  public void send(ConnectionManager connections, String noteId, Message message, Object except) {
    NoteConnections.tellWatchers(connections, noteId, message);
    if (message.op == Message.OP.COLLABORATIVE_MODE_STATUS) {
      collaboration.changed(connections, noteId, message);
      return;
    }
    Broadcast broadcast = new Broadcast(connections, noteId, message);
    Map<Boolean, List<NotebookSocket>> byRemote =
        NoteConnections.of(connections, noteId).stream()
            .filter(page -> !page.equals(except))
            .collect(Collectors.partitioningBy(remote));
    if (!byRemote.get(true).isEmpty()) {
      together.accept(() -> byRemote.get(true).forEach(broadcast::sendTo));
    }
    byRemote.get(false).forEach(broadcast::sendTo);
  }

  private final class Broadcast {
    private final ConnectionManager connections;
    private final Message message;
    private final int counter;
    private String text;
    private long begunBeforeText;

    Broadcast(ConnectionManager connections, String noteId, Message message) {
      this.connections = connections;
      this.message = message;
      this.counter = Math.floorMod(noteId.hashCode(), COUNTERS);
      begun.incrementAndGet(counter);
    }

    void sendTo(NotebookSocket page) {
      try {
        long begunNow = begun.get(counter);
        if (begunNow != begunBeforeText) {
          text = NoteConnections.text(connections, message);
          begunBeforeText = begunNow;
        }
        page.send(text);
      } catch (IOException | RuntimeException e) {
        LOGGER.warn("Message not sent browser={} operation={}", page, message.op, e);
      }
    }
  }
}

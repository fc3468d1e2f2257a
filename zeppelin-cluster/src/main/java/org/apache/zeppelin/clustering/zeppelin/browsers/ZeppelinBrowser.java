// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.browsers;

import java.io.IOException;
import java.util.Optional;
import java.util.function.Function;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.notes.LocalBrowser;
import org.apache.zeppelin.clustering.notes.saves.Mark;
import org.apache.zeppelin.clustering.zeppelin.pages.PageLinks;
import org.apache.zeppelin.socket.NotebookServer;
import org.apache.zeppelin.socket.NotebookSocket;
import org.apache.zeppelin.ticket.TicketContainer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A browser that is connected to this server. */
@TouchesZeppelin("speak to the browsers of this server")
final class ZeppelinBrowser implements LocalBrowser {

  private static final Logger LOGGER = LoggerFactory.getLogger(ZeppelinBrowser.class);

  private static final String NOBODY = "anonymous";

  private final NotebookServer server;
  private final NotebookSocket socket;
  private final Function<MessageHead, Optional<TicketContainer.Entry>> tickets;
  private final Subscriptions subscriptions;
  private final PageLinks links;
  private volatile MessageHead shown = MessageHead.of("");

  /**
   * @param tickets checks the ticket of a message; empty if the user is not logged in
   */
  ZeppelinBrowser(
      NotebookServer server,
      NotebookSocket socket,
      Function<MessageHead, Optional<TicketContainer.Entry>> tickets,
      Subscriptions subscriptions,
      PageLinks links) {
    this.server = server;
    this.socket = socket;
    this.tickets = tickets;
    this.subscriptions = subscriptions;
    this.links = links;
  }

  /** Stores the browser's latest message. Its ticket is used for requests in the user's name. */
  void shows(MessageHead head) {
    shown = head;
  }

  @Override
  public void send(String text) {
    send(socket, text);
  }

  @Override
  public boolean isForUser(String text) {
    return Mark.isReceipt(text) || BrowserMessage.isForUser(text);
  }

  static void send(NotebookSocket socket, String text) {
    try {
      socket.send(text);
    } catch (IOException | RuntimeException e) {
      LOGGER.warn("Message not sent browser={}", socket, e);
    }
  }

  /** Returns the note or page that the browser views on this server; null if none. */
  String viewedHere() {
    return server.getConnectionManager().getAssociatedNoteId(socket);
  }

  @Override
  public void lookAt(String noteId) throws IOException {
    subscriptions.subscribe(socket, noteId);
  }

  @Override
  public void lookAway() {
    server.getConnectionManager().removeConnectionFromAllNote(socket);
  }

  @Override
  public boolean reopen(String noteId) {
    MessageHead last = shown;
    String text =
        BrowserMessage.getNote(
            noteId, last.principal().orElse(NOBODY), last.ticket().orElse(NOBODY));
    if (tickets.apply(MessageHead.of(text)).isEmpty()) {
      return false;
    }
    if (!links.reopens(socket)) {
      server.onMessage(socket, text);
    }
    return true;
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof ZeppelinBrowser && ((ZeppelinBrowser) other).socket == socket;
  }

  @Override
  public int hashCode() {
    return System.identityHashCode(socket);
  }

  @Override
  public String toString() {
    return socket.toString();
  }
}

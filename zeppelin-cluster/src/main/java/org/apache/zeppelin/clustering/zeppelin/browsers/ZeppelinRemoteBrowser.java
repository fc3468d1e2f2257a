// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.browsers;

import java.util.Optional;
import java.util.function.Function;
import org.apache.zeppelin.clustering.audit.AuditLine.Outcome;
import org.apache.zeppelin.clustering.audit.MessageAudit;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.notes.forwarding.BrowserCall;
import org.apache.zeppelin.clustering.notes.forwarding.RemoteBrowser;
import org.apache.zeppelin.clustering.zeppelin.access.NotPermittedException;
import org.apache.zeppelin.socket.ConnectionManager;
import org.apache.zeppelin.socket.NotebookServer;
import org.apache.zeppelin.socket.NotebookSocket;
import org.apache.zeppelin.ticket.TicketContainer;

/**
 * Represents a browser that is connected to another server. Zeppelin handles it like a websocket
 * connection of this server.
 */
@TouchesZeppelin("let browsers of other servers use this server's notes")
final class ZeppelinRemoteBrowser implements RemoteBrowser {

  private final NotebookServer server;
  private final NotebookSocket socket;
  private final Function<MessageHead, Optional<TicketContainer.Entry>> tickets;
  private final Subscriptions subscriptions;
  private final MessageAudit audit;
  private final Runnable closed;

  /**
   * @param tickets checks the ticket of a message; returns its sender with a ticket that Zeppelin
   *     accepts, or empty
   */
  ZeppelinRemoteBrowser(
      NotebookServer server,
      NotebookSocket socket,
      Function<MessageHead, Optional<TicketContainer.Entry>> tickets,
      Subscriptions subscriptions,
      MessageAudit audit,
      Runnable closed) {
    this.server = server;
    this.socket = socket;
    this.tickets = tickets;
    this.subscriptions = subscriptions;
    this.audit = audit;
    this.closed = closed;
  }

  @Override
  public void receive(BrowserCall call) {
    MessageHead head = MessageHead.of(call.text());
    Optional<TicketContainer.Entry> sender =
        tickets.apply(head).filter(entry -> entry.getPrincipal().equals(call.user()));
    String noteId = call.noteId().orElse(null);
    if (sender.isEmpty()) {
      // The user has logged out since the browser's server checked the ticket.
      audit.notLoggedIn(head.operation(), call.user(), noteId);
      return;
    }
    subscriptions.spoke(socket, call.user());
    if (call.aboutViewed() && viewed().filter(v -> v.equals(noteId)).isEmpty()) {
      // The browser opened the note while another server owned it.
      try {
        subscriptions.subscribe(socket, noteId);
      } catch (NotPermittedException e) {
        audit.begin(head.operation(), call.user(), call.text());
        audit.about(noteId);
        audit.end(Outcome.REFUSED);
        ZeppelinBrowser.send(socket, BrowserMessage.denied(e.getMessage()));
        return;
      }
    }
    server.onMessage(
        socket, BrowserMessage.withTicket(call.text(), head, sender.get().getTicket()));
  }

  @Override
  public Optional<String> viewed() {
    return Optional.ofNullable(server.getConnectionManager().getAssociatedNoteId(socket));
  }

  @Override
  public void close() {
    closed.run();
    ConnectionManager connections = server.getConnectionManager();
    connections.removeConnectionFromAllNote(socket);
    connections.removeUserConnection(socket.getUser(), socket);
  }
}

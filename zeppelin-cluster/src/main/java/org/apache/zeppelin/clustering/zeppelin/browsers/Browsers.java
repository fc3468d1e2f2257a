// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.browsers;

import com.google.common.collect.MapMaker;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.audit.AuditLine.Outcome;
import org.apache.zeppelin.clustering.audit.MessageAudit;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.login.DirectoryException;
import org.apache.zeppelin.clustering.notes.LocalBrowser;
import org.apache.zeppelin.clustering.notes.forwarding.BrowserCall;
import org.apache.zeppelin.clustering.notes.forwarding.RemoteBrowser;
import org.apache.zeppelin.clustering.notes.forwarding.UserRequests;
import org.apache.zeppelin.clustering.notes.saves.Mark;
import org.apache.zeppelin.clustering.threads.DaemonThreads;
import org.apache.zeppelin.clustering.zeppelin.access.NotPermittedException;
import org.apache.zeppelin.clustering.zeppelin.pages.PageLinks;
import org.apache.zeppelin.clustering.zeppelin.release.NoteConnections;
import org.apache.zeppelin.clustering.zeppelin.release.ZeppelinRelease;
import org.apache.zeppelin.socket.ConnectionManager;
import org.apache.zeppelin.socket.NotebookServer;
import org.apache.zeppelin.socket.NotebookSocket;
import org.apache.zeppelin.ticket.TicketContainer;

/**
 * The websocket connections of this server: those of browsers, and remote browsers, which represent
 * browsers that are connected to other servers.
 */
@TouchesZeppelin("know the connections of browsers")
public final class Browsers implements RemoteBrowser.Factory {

  private final ZeppelinRelease zeppelin;
  private final Function<MessageHead, Optional<TicketContainer.Entry>> tickets;
  private final Supplier<Optional<NotebookServer>> server;
  private final Subscriptions subscriptions;
  private final Supplier<Optional<String>> notice;
  private final PageLinks links;
  private final MessageAudit audit;
  private final Map<NotebookSocket, ZeppelinBrowser> browsers = new ConcurrentHashMap<>();

  /** Also closed ones, which can still get the error of their last request. */
  private final Set<NotebookSocket> remoteBrowsers =
      Collections.newSetFromMap(new MapMaker().weakKeys().makeMap());

  /** The connections for which this server is opening a note. */
  private final Set<NotebookSocket> opening = Collections.synchronizedSet(new HashSet<>());

  /** Closed connections. Their last message may still be in progress. */
  private final Set<NotebookSocket> ended =
      Collections.newSetFromMap(Collections.synchronizedMap(new WeakHashMap<>()));

  /**
   * @param tickets checks the ticket of a message; returns its sender with a ticket that Zeppelin
   *     accepts, or empty
   * @param server Zeppelin's websocket server; empty until it exists
   * @param notice the present notice of the administrators to all users; must not block
   */
  public Browsers(
      ZeppelinRelease zeppelin,
      Function<MessageHead, Optional<TicketContainer.Entry>> tickets,
      Supplier<Optional<NotebookServer>> server,
      Subscriptions subscriptions,
      Supplier<Optional<String>> notice,
      PageLinks links,
      MessageAudit audit) {
    this.zeppelin = zeppelin;
    this.tickets = tickets;
    this.server = server;
    this.subscriptions = subscriptions;
    this.notice = notice;
    this.links = links;
    this.audit = audit;
  }

  public boolean isRemote(NotebookSocket socket) {
    return remoteBrowsers.contains(socket);
  }

  /** Returns the browser if it has used a note through this server. */
  Optional<ZeppelinBrowser> of(NotebookSocket socket) {
    return Optional.ofNullable(browsers.get(socket));
  }

  /**
   * Returns the browser that sent the message. Registers it with its first message about a note.
   */
  ZeppelinBrowser speaking(NotebookServer receiver, NotebookSocket socket, MessageHead head) {
    ZeppelinBrowser browser =
        browsers.computeIfAbsent(
            socket, s -> new ZeppelinBrowser(receiver, s, tickets, subscriptions, links));
    browser.shows(head);
    return browser;
  }

  /** Called when a connection has closed. */
  public void ended(UserRequests requests, NotebookSocket socket) {
    ended.add(socket);
    left(requests, socket);
  }

  /**
   * Drops appended output until the message is {@linkplain #handled handled}; the whole output
   * follows then. Zeppelin subscribes a page before it sends the note, so a page that has missed
   * lines would show later ones.
   */
  void opens(NotebookSocket socket) {
    opening.add(socket);
  }

  /** Called when a message was handled, here or on another server. */
  void handled(UserRequests requests, NotebookSocket socket) {
    opening.remove(socket);
    if (ended.contains(socket)) {
      // The message has registered the closed connection again, here or at the owner of its note.
      left(requests, socket);
      server
          .get()
          .map(present -> new ZeppelinBrowser(present, socket, tickets, subscriptions, links))
          .ifPresent(requests::left);
    }
  }

  /** Removes the state that this server and other servers keep for a connection. */
  public void left(UserRequests requests, NotebookSocket socket) {
    subscriptions.left(socket);
    ZeppelinBrowser browser = browsers.remove(socket);
    if (browser != null) {
      requests.left(browser);
    }
  }

  /** Number of connected browsers that have used a note through this server. */
  public int count() {
    return browsers.size();
  }

  /**
   * Tells every browser that has used a note through this server about the connection to the
   * cluster. The script of a page does that itself.
   */
  public void sendAll(String text) {
    browsers.keySet().stream()
        .filter(socket -> !links.looksAfterItself(socket))
        .forEach(socket -> ZeppelinBrowser.send(socket, text));
  }

  /** Called with the first message of a user on a connection. */
  void arrived(NotebookSocket socket) {
    if (!isRemote(socket)) {
      notice
          .get()
          .ifPresent(text -> ZeppelinBrowser.send(socket, BrowserMessage.ofAdministrator(text)));
    }
  }

  /**
   * Shows the notice of the administrators in all browsers that are connected to this server, on
   * every page. Does not wait for them.
   *
   * @return the number of browsers
   */
  public int showNotice() {
    List<NotebookSocket> connected =
        subscriptions.all().stream()
            .filter(socket -> !isRemote(socket))
            .collect(Collectors.toList());
    DaemonThreads.start("cluster-notice", () -> connected.forEach(this::arrived));
    return connected.size();
  }

  /** Returns the browsers of this server that view the note here. */
  public List<LocalBrowser> viewers(String noteId) {
    List<LocalBrowser> viewers = new ArrayList<>();
    for (NotebookSocket socket : connections(noteId)) {
      of(socket).ifPresent(viewers::add);
    }
    return viewers;
  }

  /**
   * Returns whether no browser views the note here, neither directly nor through another server.
   */
  public boolean unwatched(String noteId) {
    return watching(noteId) == 0;
  }

  /** Returns how many browsers view the note here, directly or through another server. */
  public int watching(String noteId) {
    return (int)
        connections(noteId).stream()
            .filter(socket -> browsers.containsKey(socket) || isRemote(socket))
            .count();
  }

  /** Lets the scripts of a note's pages, on all servers, fetch what they lack. */
  public void outdated(String noteId) {
    connections(noteId).forEach(socket -> ZeppelinBrowser.send(socket, PageLinks.REOPEN));
  }

  /** Called before each message to a browser. Returns false if Zeppelin must send it. */
  public boolean holds(NotebookSocket socket, String text) {
    if (opening.contains(socket)
        && BrowserMessage.operationOf(text).equals("PARAGRAPH_APPEND_OUTPUT")) {
      return true;
    }
    if (isRemote(socket)) {
      return false;
    }
    if (text.equals(PageLinks.REOPEN)) {
      links.reopens(socket);
    } else if (!links.withholds(socket, text)) {
      links.send(socket, text);
    }
    return true;
  }

  private List<NotebookSocket> connections(String noteId) {
    return server
        .get()
        .map(present -> NoteConnections.of(present.getConnectionManager(), noteId))
        .orElse(List.of());
  }

  @Override
  public RemoteBrowser open(String name, Consumer<String> out) {
    NotebookServer present =
        server.get().orElseThrow(() -> new IllegalStateException("Zeppelin is still starting"));
    NotebookSocket socket = zeppelin.remoteBrowser(name, text -> pass(text, out));
    remoteBrowsers.add(socket);
    return new ZeppelinRemoteBrowser(present, socket);
  }

  @Override
  public String error(String sentence) {
    return BrowserMessage.error(sentence);
  }

  /**
   * Sends a message to a remote browser, except the list of notes: the browser gets that from the
   * server that it is connected to.
   */
  private void pass(String text, Consumer<String> out) {
    if (!BrowserMessage.operationOf(text).equals("NOTES_INFO")) {
      out.accept(text);
    }
  }

  /**
   * Represents a browser that is connected to another server. Zeppelin handles it like a websocket
   * connection of this server.
   */
  @TouchesZeppelin("let browsers of other servers use this server's notes")
  private final class ZeppelinRemoteBrowser implements RemoteBrowser {

    private final NotebookServer receiver;
    private final NotebookSocket socket;

    private ZeppelinRemoteBrowser(NotebookServer receiver, NotebookSocket socket) {
      this.receiver = receiver;
      this.socket = socket;
    }

    @Override
    public void receive(BrowserCall call) {
      MessageHead head = MessageHead.of(call.text());
      try {
        receive(call, head);
      } catch (DirectoryException e) {
        ZeppelinBrowser.send(socket, BrowserMessage.error(e.getMessage()));
        reject(head, e.getMessage());
      }
    }

    private void receive(BrowserCall call, MessageHead head) {
      Optional<TicketContainer.Entry> sender =
          tickets.apply(head).filter(entry -> entry.getPrincipal().equals(call.user()));
      String noteId = call.noteId().orElse(null);
      if (sender.isEmpty()) {
        // The user has logged out since the browser's server checked the ticket.
        audit.notLoggedIn(head.operation(), call.user(), noteId);
        reject(head);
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
          reject(head);
          return;
        }
      }
      receiver.onMessage(
          socket, BrowserMessage.withTicket(call.text(), head, sender.get().getTicket()));
    }

    private void reject(MessageHead head) {
      reject(head, "Your login or your right to read the note has ended");
    }

    /** The page opens the note again, and thus learns whether the refusal is final. */
    private void reject(MessageHead head, String reason) {
      head.mark()
          .ifPresent(
              mark ->
                  ZeppelinBrowser.send(
                      socket, mark.receipt(Mark.Outcome.FAILED, Map.of("reason", reason))));
    }

    @Override
    public Optional<String> viewed() {
      return Optional.ofNullable(receiver.getConnectionManager().getAssociatedNoteId(socket));
    }

    @Override
    public void close() {
      subscriptions.left(socket);
      ConnectionManager connections = receiver.getConnectionManager();
      connections.removeConnectionFromAllNote(socket);
      connections.removeUserConnection(socket.getUser(), socket);
    }
  }
}

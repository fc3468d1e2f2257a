// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.browsers;

import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.zeppelin.clustering.access.Right;
import org.apache.zeppelin.clustering.audit.AuditLine.Outcome;
import org.apache.zeppelin.clustering.audit.MessageAudit;
import org.apache.zeppelin.clustering.health.Operations;
import org.apache.zeppelin.clustering.heap.HeapRoom;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.notes.forwarding.BrowserCall;
import org.apache.zeppelin.clustering.notes.forwarding.UserRequests;
import org.apache.zeppelin.clustering.notes.saves.Change;
import org.apache.zeppelin.clustering.notes.saves.PageTurn;
import org.apache.zeppelin.clustering.notes.saves.RefusalException;
import org.apache.zeppelin.clustering.notes.saves.RequestContext;
import org.apache.zeppelin.clustering.notes.saves.RequestContext.AfterSave;
import org.apache.zeppelin.clustering.notes.saves.RequestContexts;
import org.apache.zeppelin.clustering.notes.saves.Requester;
import org.apache.zeppelin.clustering.web.JsonDepth;
import org.apache.zeppelin.clustering.zeppelin.access.NotPermittedException;
import org.apache.zeppelin.clustering.zeppelin.pages.PageLinks;
import org.apache.zeppelin.common.Message;
import org.apache.zeppelin.conf.ZeppelinConfiguration;
import org.apache.zeppelin.socket.NotebookServer;
import org.apache.zeppelin.socket.NotebookSocket;
import org.apache.zeppelin.ticket.TicketContainer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Routes each message of a browser to the owner of its note, which checks the user's rights and
 * handles the message. Any thread of Zeppelin may call.
 */
@TouchesZeppelin("have a browser's message handled by the owner of its note")
public final class MessageRouter {

  private static final Logger LOGGER = LoggerFactory.getLogger(MessageRouter.class);
  private static final Map<String, AfterSave> AFTER_SAVE =
      Map.of("COMMIT_PARAGRAPH", AfterSave.NOTHING, "RUN_PARAGRAPH", AfterSave.RUNS);

  /** Pages send these without any input, so no failure can be the mistake of a user. */
  private static final Set<String> LISTS = Set.of("LIST_NOTES", "GET_INTERPRETER_SETTINGS");

  /** These also work if the heap has no room for the note. */
  private static final Set<String> REMOVALS = Set.of("MOVE_NOTE_TO_TRASH", "DEL_NOTE");

  private final Operations operations;
  private final ZeppelinConfiguration configuration;
  private final Function<MessageHead, Optional<TicketContainer.Entry>> tickets;
  private final Browsers browsers;
  private final UserRequests requests;
  private final MessageGate gate;
  private final Subscriptions subscriptions;
  private final RequestContexts contexts;

  private final PageLinks links;
  private final MessageAudit audit;
  private final Consumer<NotebookSocket> opened;
  private final Function<Set<String>, Optional<String>> lateList;

  /** The message with which a browser of this server changes the tree on the calling thread. */
  private final ThreadLocal<Incoming> changing = new ThreadLocal<>();

  /** The one of {@link #LISTS} that Zeppelin handles on the calling thread, until it fails. */
  private final ThreadLocal<String> listing = new ThreadLocal<>();

  /**
   * @param tickets checks the ticket of a message; returns its sender with a ticket that Zeppelin
   *     accepts, or empty
   * @param opened called when Zeppelin has answered a request to open a note
   * @param lateList returns the list of notes for a user and roles, if it would otherwise be late
   */
  public MessageRouter(
      ZeppelinConfiguration configuration,
      Function<MessageHead, Optional<TicketContainer.Entry>> tickets,
      Browsers browsers,
      UserRequests requests,
      MessageGate gate,
      Subscriptions subscriptions,
      RequestContexts contexts,
      PageLinks links,
      MessageAudit audit,
      Consumer<NotebookSocket> opened,
      Function<Set<String>, Optional<String>> lateList,
      Operations operations) {
    this.operations = operations;
    this.lateList = lateList;
    this.configuration = configuration;
    this.tickets = tickets;
    this.browsers = browsers;
    this.requests = requests;
    this.gate = gate;
    this.subscriptions = subscriptions;
    this.contexts = contexts;

    this.links = links;
    this.audit = audit;
    this.opened = opened;
  }

  /**
   * Called when a message arrives.
   *
   * @return the message for this server's Zeppelin, with a ticket that it accepts; empty if another
   *     server handled the message or if it was refused
   */
  public Optional<String> received(NotebookServer receiver, NotebookSocket socket, String text) {
    if (socket == null) {
      return Optional.of(text);
    }
    if (links.greets(socket, text)) {
      return Optional.empty();
    }
    Optional<String> own = admitted(receiver, socket, text);
    if (own.isEmpty()) {
      requests.handled();
      contexts.end();
      audit.discard();
      browsers.handled(requests, socket);
      showChange();
    }
    return own;
  }

  /** Called instead of {@link #received} while this server serves nobody. */
  public void refuseAll(NotebookSocket socket, String reason) {
    ZeppelinBrowser.send(socket, BrowserMessage.error(reason));
  }

  private Optional<String> admitted(NotebookServer receiver, NotebookSocket socket, String text) {
    PageTurn turn = contexts.begin().turn();
    try {
      MessageHead head = MessageHead.of(text);
      if (!head.readable()) {
        throw new IOException(
            "The browser's message is not valid JSON, or nests deeper than "
                + JsonDepth.MAX
                + " levels");
      }
      if (Operation.of(head.operation()).filter(Operation::opensNote).isPresent()) {
        links.opens(socket, head.mark().isPresent(), head.data("known").orElse(""));
      }
      if (head.mark().isPresent()
          && !turn.begin(
              head.mark().get(),
              head.operation(),
              head.seen().orElse(""),
              out -> ZeppelinBrowser.send(socket, out))) {
        return Optional.empty();
      }
      if (head.beats().filter(beats -> links.isOverdue(socket, beats)).isPresent()) {
        turn.again();
        return Optional.empty();
      }
      Optional<TicketContainer.Entry> sender =
          browsers.isRemote(socket) ? passedOn(head) : tickets.apply(head);
      if (sender.isEmpty()) {
        audit.notLoggedIn(
            head.operation(), head.principal().orElse(null), head.data("noteId").orElse(null));
        turn.refused("Your login has ended");
        // Zeppelin refuses and logs the message itself.
        return Optional.of(BrowserMessage.withoutTicket(text, head));
      }
      Incoming message = new Incoming(receiver, socket, head, sender.get(), text);
      if (!isOperation(head.operation())) {
        // Zeppelin reports the unknown operation.
        return Optional.of(message.forZeppelin());
      }
      audit.begin(head.operation(), sender.get().getPrincipal(), text);
      if (subscriptions.spoke(socket, sender.get().getPrincipal())) {
        browsers.arrived(socket);
      }
      return REMOVALS.contains(head.operation())
          ? HeapRoom.OWN.withoutWaiting(() -> admit(message))
          : admit(message);
    } catch (IOException | RuntimeException e) {
      audit.end(e instanceof NotPermittedException ? Outcome.REFUSED : Outcome.FAILED);
      refuse(socket, e);
      return Optional.empty();
    }
  }

  /** Returns the sender of a message that another server forwarded; see {@link Browsers#open}. */
  private static Optional<TicketContainer.Entry> passedOn(MessageHead head) {
    return head.principal()
        .map(TicketContainer.instance::getTicketEntry)
        .filter(entry -> head.ticket().filter(entry.getTicket()::equals).isPresent());
  }

  /** Returns whether this release of Zeppelin has the operation. */
  private static boolean isOperation(String name) {
    return Stream.of(Message.OP.values()).anyMatch(operation -> operation.name().equals(name));
  }

  private Optional<String> admit(Incoming message) throws IOException {
    Operation operation =
        Operation.of(message.head.operation())
            .orElseThrow(
                () ->
                    new IOException(
                        "Operation not supported in a cluster: " + message.head.operation()));
    if ((operation.change() == Change.TREE || operation.change() == Change.NEW_NOTE)
        && !browsers.isRemote(message.socket)) {
      changing.set(message);
    }
    Routing routing = operation.routing();
    if (routing == Routing.NONE) {
      if (operation.change() == Change.NEW_NOTE) {
        contexts.current().addsNote();
      } else {
        contexts.current().mayAddNote();
      }
      if (LISTS.contains(operation.name())) {
        listing.set(operation.name());
      }
      return Optional.of(message.forZeppelin());
    }
    if (routing == Routing.FOLDER) {

      audit.about(gate.admitFolderChange(folder(operation, message.text), message.sender));
      return Optional.of(message.forZeppelin());
    }
    if (!browsers.isRemote(message.socket) && forward(operation, message)) {
      return Optional.empty();
    }
    String viewed = message.viewedHere();
    String noteId = noteId(message.head, routing, viewed);
    audit.about(noteId);
    if ((routing == Routing.VIEWED ? viewed : noteId) == null) {
      // Zeppelin does not execute the operations of the audit log then, and may report no error.
      audit.outcome(Outcome.FAILED);
    }
    if (noteId == null) {
      return withoutNote(message, routing, null);
    }
    try {
      RequestContext request = contexts.current();
      request.checks(noteId, operation.right().orElseThrow() == Right.READ);
      String admitted = gate.admit(operation, noteId, message.sender, message.about(noteId));
      if (request.lacks(noteId)) {
        return withoutNote(message, routing, noteId);
      }
      if (operation.showsNote()) {
        request.turn().requireCurrent(noteId);
      }
      gate.admitVersion(noteId, message.sender, message.head);
      if (!hasTurn(message, routing, noteId)) {
        return Optional.empty();
      }
      if (operation.name().equals("RUN_PARAGRAPH")) {
        contexts.admitStarts(noteId, 1);
      }
      request.admit(
          new Requester(
              noteId,
              operation.change(),
              message.sender.getPrincipal(),
              message.sender::getRoles,
              operation.cause(),
              true,
              message.head.deletesText()));
      request.afterSave(AFTER_SAVE.getOrDefault(operation.name(), AfterSave.UNKNOWN));
      if (operation.opensNote()) {
        browsers.opens(message.socket);
        browsers.of(message.socket).ifPresent(browser -> requests.opensHere(browser, noteId));
      }
      return Optional.of(admitted);
    } catch (NotPermittedException e) {
      browsers.of(message.socket).ifPresent(browser -> requests.denied(browser, noteId));
      throw e;
    }
  }

  /** Zeppelin reports the missing note. */
  private Optional<String> withoutNote(Incoming message, Routing routing, String missing)
      throws IOException {
    return hasTurn(message, routing, null) ? Optional.of(message.about(missing)) : Optional.empty();
  }

  private boolean hasTurn(Incoming message, Routing routing, String noteId) throws IOException {
    return contexts
        .current()
        .turn()
        .admit(
            noteId,
            message.sender.getPrincipal(),
            message.head.data("id"),
            routing == Routing.VIEWED);
  }

  private static String folder(Operation operation, String text) throws IOException {
    BrowserMessage message =
        BrowserMessage.parse(text)
            .orElseThrow(
                () -> new IOException("The browser's message is not a valid message of Zeppelin"));
    return FolderChange.of(operation.name(), message.data("id"), message.data("name"))
        .orElseThrow(
            () -> new IOException("Invalid folder path: '" + message.data("id").orElse("") + "'"));
  }

  /** Returns true if another server owns the note and has handled the message. */
  private boolean forward(Operation operation, Incoming message) throws IOException {
    ZeppelinBrowser browser = browsers.speaking(message.receiver, message.socket, message.head);
    String user = message.sender.getPrincipal();
    if (message.socket.getUser().isEmpty()) {
      message.receiver.getConnectionManager().addUserConnection(user, message.socket);
    }
    Routing routing = operation.routing();
    String noteId = noteId(message.head, routing, browser.viewedHere());
    audit.forwarding(noteId);
    return requests.forward(
        browser,
        new BrowserCall(
            noteId, routing == Routing.VIEWED, operation.opensNote(), user, message.text));
  }

  /**
   * Returns the note that Zeppelin will use; null if there is none.
   *
   * @param viewed the note that the browser views on this server; null if none
   */
  private String noteId(MessageHead head, Routing routing, String viewed) {
    switch (routing) {
      case ID:
        return head.data("id").orElse(null);
      case NOTE_ID:
        return head.data("noteId").orElse(null);
      case HOME:
        String home =
            configuration.getString(ZeppelinConfiguration.ConfVars.ZEPPELIN_NOTEBOOK_HOMESCREEN);
        return home == null || home.isEmpty() ? null : home;
      case VIEWED:
      default:
        return viewed != null ? viewed : head.data("noteId").orElse(null);
    }
  }

  private void refuse(NotebookSocket socket, Exception reason) {
    String sentence = reason.getMessage() == null ? reason.toString() : reason.getMessage();
    PageTurn turn = contexts.current().turn();
    if (reason instanceof NotPermittedException) {
      LOGGER.info("Message refused browser={} reason={}", socket, sentence);
      ZeppelinBrowser.send(socket, BrowserMessage.denied(sentence));
      turn.refused(sentence);
    } else if (reason instanceof RefusalException) {
      ZeppelinBrowser.send(socket, BrowserMessage.error(sentence));
      turn.refused("");
    } else if (turn.failed(sentence)) {
      LOGGER.info("Message not handled, the page keeps it browser={} reason={}", socket, sentence);
    } else {
      LOGGER.warn("Message not handled browser={}", socket, reason);
      ZeppelinBrowser.send(socket, BrowserMessage.error(sentence));
    }
  }

  /** Called when Zeppelin is about to send a message to a single browser. */
  public void answers(Message message) {
    contexts.current().turn().answered(String.valueOf(message.op));
    if (message.op == Message.OP.ERROR_INFO) {
      countListing(Optional.of(String.valueOf(message.get("info"))));
    }
  }

  private void countListing(Optional<String> error) {
    String list = listing.get();
    listing.remove();
    if (list != null) {
      operations.begin(Operations.Kind.REQUEST, list).ended(error);
    }
  }

  /** Called when Zeppelin has handled the message that {@link #received} returned. */
  public void handled(NotebookSocket socket, String text) {
    countListing(Optional.empty());
    try {
      complete(socket, text);
      contexts.current().turn().done();
    } finally {
      contexts.end();
    }
  }

  private void complete(NotebookSocket socket, String text) {

    try {
      save(socket);
    } finally {
      release(socket, text);
      audit.end();
      showChange();
    }
    if (socket != null
        && Operation.of(BrowserMessage.operationOf(text))
            .filter(Operation::opensNote)
            .isPresent()) {
      opened.accept(socket);
    }
  }

  /** The page that has changed the tree does not wait until all pages get their lists. */
  private void showChange() {
    Incoming message = changing.get();
    changing.remove();
    if (message != null) {
      lateList
          .apply(MessageGate.names(message.sender))
          .ifPresent(list -> ZeppelinBrowser.send(message.socket, list));
    }
  }

  private void save(NotebookSocket socket) {
    RequestContext request = contexts.current();
    if (request.hasFailed()) {
      // Zeppelin has reported the failure, and another attempt would take as long.
      audit.outcome(Outcome.UNKNOWN);
      request.turn().failed("The note cannot be saved");
      return;
    }
    try {
      request.complete(author(socket));
    } catch (IOException e) {
      // The save is repeated later.
      audit.outcome(Outcome.UNKNOWN);
      refuse(socket, e);
    }
  }

  private static Consumer<String> author(NotebookSocket socket) {
    return sentence -> ZeppelinBrowser.send(socket, BrowserMessage.error(sentence));
  }

  private void release(NotebookSocket socket, String text) {
    requests.handled();
    Optional<Routing> routing =
        Operation.of(BrowserMessage.operationOf(text)).map(Operation::routing);

    boolean left = routing.filter(Routing.HOME::equals).isPresent();
    Optional.ofNullable(socket)
        .flatMap(browsers::of)
        .ifPresent(
            browser -> requests.handledHere(browser, () -> left || browser.viewedHere() != null));
    browsers.handled(requests, socket);
  }

  /** A message from a logged-in user. */
  private static final class Incoming {
    private final NotebookServer receiver;
    private final NotebookSocket socket;
    private final MessageHead head;
    private final TicketContainer.Entry sender;
    private final String text;

    private Incoming(
        NotebookServer receiver,
        NotebookSocket socket,
        MessageHead head,
        TicketContainer.Entry sender,
        String text) {
      this.receiver = receiver;
      this.socket = socket;
      this.head = head;
      this.sender = sender;
      this.text = text;
    }

    String forZeppelin() {
      return BrowserMessage.withTicket(text, head, sender);
    }

    /**
     * Like {@link #forZeppelin}, but names no other note than the checked one. Zeppelin would load
     * that note, and tell the user whether it is running.
     */
    String about(String noteId) {
      return head.data("noteId").filter(named -> !named.equals(noteId)).isPresent()
          ? BrowserMessage.withNoteId(forZeppelin(), noteId)
          : forZeppelin();
    }

    /** Returns null if the browser views no note on this server. */
    String viewedHere() {
      return receiver.getConnectionManager().getAssociatedNoteId(socket);
    }
  }
}

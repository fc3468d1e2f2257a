// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.browsers;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.access.Right;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.login.DirectoryException;
import org.apache.zeppelin.clustering.zeppelin.access.NotPermittedException;
import org.apache.zeppelin.clustering.zeppelin.access.NoteRights;
import org.apache.zeppelin.clustering.zeppelin.pages.PageLinks;
import org.apache.zeppelin.clustering.zeppelin.release.NoteConnections;
import org.apache.zeppelin.socket.ConnectionManager;
import org.apache.zeppelin.socket.NotebookServer;
import org.apache.zeppelin.socket.NotebookSocket;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides which connections receive the changes of the notes that this server owns: only those
 * whose user may read the note. Thread safe.
 */
@TouchesZeppelin("send what happens in a note to its readers only")
public final class Subscriptions {

  private static final Logger LOGGER = LoggerFactory.getLogger(Subscriptions.class);

  private final NoteRights rights;
  private final Function<String, Set<String>> names;
  private final Function<String, Optional<Set<String>>> knownNames;
  private final Predicate<String> known;
  private final Supplier<Optional<NotebookServer>> server;

  /**
   * The user of the latest message on each connection. The user of a page changes when another user
   * logs in there.
   */
  private final Map<NotebookSocket, String> users = new ConcurrentHashMap<>();

  /**
   * @param names returns a user's name and current roles; throws if the roles are unknown
   * @param knownNames returns them without a long wait; empty if the roles are unknown
   * @param known returns false if this server cannot read a note's permissions now
   * @param server Zeppelin's websocket server; empty until it exists
   */
  public Subscriptions(
      NoteRights rights,
      Function<String, Set<String>> names,
      Function<String, Optional<Set<String>>> knownNames,
      Predicate<String> known,
      Supplier<Optional<NotebookServer>> server) {
    this.rights = rights;
    this.names = names;
    this.knownNames = knownNames;
    this.known = known;
    this.server = server;
  }

  /**
   * Called for each message of a user.
   *
   * @return true for the first message on the connection
   */
  boolean spoke(NotebookSocket socket, String user) {
    return users.put(socket, user) == null;
  }

  /** Returns the connections of all users, whichever page they view. */
  Set<NotebookSocket> all() {
    return Set.copyOf(users.keySet());
  }

  /** Called when the connection has closed. */
  void left(NotebookSocket socket) {
    users.remove(socket);
  }

  /**
   * Subscribes the connection to the note's changes.
   *
   * @throws NotPermittedException if the user may not read the note
   */
  void subscribe(NotebookSocket socket, String noteId) throws NotPermittedException {
    String user = users.getOrDefault(socket, "");
    Optional<String> refusal = rights.refusal(Right.READ, noteId, user, names.apply(user));
    if (refusal.isPresent()) {
      throw new NotPermittedException(refusal.get());
    }
    connections().ifPresent(c -> c.addNoteConnection(noteId, socket));
  }

  /** Why the user may not read the note; empty if the user may, or its permissions are unknown. */
  private Optional<String> loss(NotebookSocket socket, String user, String noteId) {
    try {
      // A right by name needs no directory.
      if (rights.allows(Right.READ, noteId, Set.of(user))) {
        return Optional.empty();
      }
      Optional<Set<String>> all = knownNames.apply(user);
      if (all.filter(it -> rights.allows(Right.READ, noteId, it)).isPresent()
          || !known.test(noteId)) {
        return Optional.empty();
      }
      return Optional.of(
          all.isEmpty()
              ? new DirectoryException(user).getMessage()
              : "You cannot read this note any more: its permissions or your roles have changed");
    } catch (RuntimeException e) {
      LOGGER.debug("Right to read not checked browser={} note={}", socket, noteId, e);
      return Optional.empty();
    }
  }

  /**
   * Sends each viewer of a page the message for his rights.
   *
   * @param text creates the message from a user's name and roles; empty to send nothing
   */
  public void tell(String page, Function<Set<String>, Optional<String>> text) {
    connections()
        .ifPresent(
            c -> {
              for (NotebookSocket socket : NoteConnections.of(c, page)) {
                Optional.ofNullable(users.get(socket))
                    .flatMap(knownNames)
                    .flatMap(text)
                    .ifPresent(message -> ZeppelinBrowser.send(socket, message));
              }
            });
  }

  /** The connections on which the user views the note. */
  List<NotebookSocket> pagesOf(String user, String noteId) {
    return connections().stream()
        .flatMap(c -> NoteConnections.of(c, noteId).stream())
        .filter(socket -> users.getOrDefault(socket, "").equals(user))
        .collect(Collectors.toList());
  }

  /** Like {@link #tell(String, Function)}, for one connection if it views one of the notes. */
  public void tell(
      NotebookSocket socket, Set<String> noteIds, Function<Set<String>, Optional<String>> text) {
    connections()
        .filter(c -> noteIds.stream().anyMatch(id -> NoteConnections.of(c, id).contains(socket)))
        .map(any -> users.get(socket))
        .flatMap(knownNames)
        .flatMap(text)
        .ifPresent(message -> ZeppelinBrowser.send(socket, message));
  }

  /**
   * Called when the note's permissions have changed. Ends subscriptions of users who may not read
   * it, and tells the other pages.
   */
  public void check(String noteId) {
    endUnpermitted(noteId);
    connections()
        .ifPresent(
            c ->
                NoteConnections.of(c, noteId)
                    .forEach(socket -> ZeppelinBrowser.send(socket, PageLinks.PERMISSIONS)));
  }

  /** Ends the subscriptions of the users who may not read the note. */
  public void endUnpermitted(String noteId) {
    connections()
        .ifPresent(c -> NoteConnections.of(c, noteId).forEach(socket -> check(c, socket, noteId)));
  }

  /** Called regularly, because users can lose roles. */
  public void checkAll() {
    connections()
        .ifPresent(
            c -> NoteConnections.all(c).forEach((socket, noteId) -> check(c, socket, noteId)));
  }

  private Optional<ConnectionManager> connections() {
    return server.get().map(NotebookServer::getConnectionManager);
  }

  private void check(ConnectionManager connections, NotebookSocket socket, String viewed) {
    Optional<String> loss =
        Optional.ofNullable(users.get(socket)).flatMap(user -> loss(socket, user, viewed));
    if (loss.isEmpty() || !NoteConnections.end(connections, viewed, socket)) {
      return;
    }
    LOGGER.info("Subscription ended note={} user={}", viewed, users.get(socket));
    try {
      socket.send(BrowserMessage.error(loss.get() + ". This page is no longer updated"));
    } catch (IOException | RuntimeException e) {
      LOGGER.debug("Browser disconnected browser={}", socket, e);
    }
  }
}

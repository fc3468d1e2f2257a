// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.login;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.WeakHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.metadata.MetadataListener;
import org.apache.zeppelin.clustering.metadata.RowChange;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.zeppelin.browsers.BrowserMessage;
import org.apache.zeppelin.socket.ConnectionManager;
import org.apache.zeppelin.socket.NotebookServer;
import org.apache.zeppelin.socket.NotebookSocket;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores the websocket connections of each login. When a login ends on any server, its connections
 * receive no more messages about notes, and the browser is asked to log in again. Thread-safe.
 */
@TouchesZeppelin("disconnect browsers whose login has ended")
final class LoginSockets implements MetadataListener {

  private static final Logger LOGGER = LoggerFactory.getLogger(LoginSockets.class);

  /**
   * Delay before the browser gets the message. A browser that logs out itself reloads its page
   * within this time and needs no message.
   */
  private static final long TELL_MILLIS = 3_000;

  private static final String ENDED =
      BrowserMessage.sessionOver("Your login has ended. Log in again.");

  private final Consumer<NotebookSocket> left;
  private final Predicate<String> lockedOut;
  private final ScheduledExecutorService executor;
  private final Map<NotebookSocket, Login> logins =
      Collections.synchronizedMap(new WeakHashMap<>());

  private static final class Login {
    private final String key;
    private final String user;
    private final NotebookServer server;

    private Login(String key, String user, NotebookServer server) {
      this.user = user;
      this.key = key;
      this.server = server;
    }
  }

  /**
   * @param left removes the data that other servers keep for the connection
   * @param lockedOut whether a user is locked out; must not block
   */
  LoginSockets(
      Consumer<NotebookSocket> left,
      Predicate<String> lockedOut,
      ScheduledExecutorService executor) {
    this.lockedOut = lockedOut;
    this.left = left;
    this.executor = executor;
  }

  /**
   * Assigns a connection to a login, after a message of the login has arrived on it.
   *
   * @param key of the login's entry
   */
  void heard(NotebookServer server, NotebookSocket socket, String key, String user) {
    Login known = logins.get(socket);
    if (known == null || !known.key.equals(key)) {
      logins.put(socket, new Login(key, user, server));
    }
  }

  /** Removes a closed connection. */
  void closed(NotebookSocket socket) {
    logins.remove(socket);
  }

  @Override
  public void changed(RowChange change) {
    Optional<String> key = change.id(Schema.LOGINS);
    if (key.isPresent() && change.deletes() && !executor.isShutdown()) {
      for (NotebookSocket socket : of(key.get())) {
        Login login = logins.get(socket);
        executor.execute(() -> detach(socket, login));
        if (login != null && lockedOut.test(login.user)) {
          executor.execute(() -> tell(socket, login, BrowserMessage.lockedOut()));
        } else {
          executor.schedule(() -> tell(socket, login, ENDED), TELL_MILLIS, TimeUnit.MILLISECONDS);
        }
      }
    }
  }

  private List<NotebookSocket> of(String key) {
    List<NotebookSocket> found = new ArrayList<>();
    synchronized (logins) {
      logins.forEach(
          (socket, login) -> {
            if (login.key.equals(key)) {
              found.add(socket);
            }
          });
    }
    return found;
  }

  private void detach(NotebookSocket socket, Login login) {
    if (logins.get(socket) != login) {
      // A user has logged in on this connection since.
      return;
    }
    try {
      ConnectionManager connections = login.server.getConnectionManager();
      connections.removeConnectionFromAllNote(socket);
      connections.removeUserConnection(socket.getUser(), socket);
      // Zeppelin adds the connection again with the next message of a logged-in user.
      socket.setUser("");
      left.accept(socket);
    } catch (RuntimeException e) {
      LOGGER.warn("Connection of an ended login not detached socket={}", socket, e);
    }
  }

  private void tell(NotebookSocket socket, Login login, String message) {
    if (!logins.remove(socket, login)) {
      return;
    }
    try {
      socket.send(message);
    } catch (IOException | RuntimeException e) {
      LOGGER.debug("Connection of an ended login already closed socket={}", socket, e);
    }
  }
}

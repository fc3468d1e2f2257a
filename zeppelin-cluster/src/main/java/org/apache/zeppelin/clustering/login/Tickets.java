// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.login;

import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.wire.LoginEntry;

/**
 * Issues and checks the tickets that browsers send on websockets.
 *
 * <p>The ticket of a session is a digest of the session's id. So all servers issue the same ticket,
 * and it ends with the login. A login whose session is not shared has an entry for its ticket only.
 *
 * <p>Thread safe. Fails with {@link org.apache.zeppelin.clustering.metadata.MetadataException} if
 * there is no majority.
 */
final class Tickets {

  private final LoginEntries<LoginEntry> entries;
  private final UserLogins logins;
  private final Config settings;
  private final LongSupplier wallClockMillis;
  private final Map<String, String> withoutSession = new ConcurrentHashMap<>();

  Tickets(
      LoginEntries<LoginEntry> entries,
      UserLogins logins,
      Config settings,
      LongSupplier wallClockMillis) {
    this.entries = entries;
    this.logins = logins;
    this.settings = settings;
    this.wallClockMillis = wallClockMillis;
  }

  /** The ticket of a session. */
  static String of(String sessionId) {
    return KeyDigest.asUuid("ticket of session " + sessionId);
  }

  /** Id of the row of the login that the ticket belongs to. */
  static String key(String ticket) {
    return KeyDigest.of(ticket);
  }

  /** Id of the row of the login that the session belongs to. */
  static String keyOfSession(String sessionId) {
    return key(of(sessionId));
  }

  /**
   * Checks whether the user is logged in with this ticket.
   *
   * @param use false for a message that a browser sends by itself. Such a message does not keep the
   *     login alive. It is accepted without a read point if this server still has the login.
   */
  boolean accept(String user, String shown, boolean use) {
    String key = key(shown);
    Optional<Row<LoginEntry>> known = use ? Optional.empty() : logins.known(key);
    Optional<Row<LoginEntry>> entry =
        known
            .or(() -> logins.read(key))
            .filter(found -> !SessionForm.isBegun(found.value()))
            .filter(found -> user.equals(logins.userOf(found.value())));
    if (entry.isEmpty()) {
      return false;
    }
    LoginEntry login = entry.get().value();
    long now = wallClockMillis.getAsLong();
    if (IdleTime.isOver(now, login, settings)) {
      return false;
    }
    long last = login.getLastAccessMillis();
    long timeout = login.getTimeoutMillis();
    if (use && (!login.isConnected() || IdleTime.isToBeWritten(now, last, timeout, settings))) {
      LoginEntry used =
          new LoginEntry(login).setLastAccessMillis(Math.max(now, last)).setConnected(true);
      entries.touch(entry.get().id(), entry.get().version(), used);
    }
    return true;
  }

  /**
   * Returns the ticket of a login without a session. The user has one such ticket per server. It
   * ends when it was not used for the timeout of the login.
   */
  String obtain(String user, LoginEntry login) {
    String ticket = withoutSession.computeIfAbsent(user, u -> UUID.randomUUID().toString());
    String key = key(ticket);
    while (entries.latest(key).isEmpty()) {
      if (entries.compareAndSet(key, 0, login)) {
        logins.made(key, user);
        return ticket;
      }
    }
    return ticket;
  }

  /** Ends the ticket of a user who has logged out without a session. */
  void remove(String user) {
    Optional.ofNullable(withoutSession.remove(user))
        .ifPresent(ticket -> entries.remove(key(ticket), LoginEntry::isTicketOnly));
  }

  /**
   * Deletes tickets that have timed out and belong to no shared session or to a sealed one, which
   * Shiro does not check.
   */
  void sweep() {
    long now = wallClockMillis.getAsLong();
    for (Row<LoginEntry> entry : entries.allKnown()) {
      LoginEntry login = entry.value();
      if (login.isTicketOnly() && IdleTime.isOver(now, login, settings)) {
        entries.removeUnchanged(entry.id(), entry.version());
      }
    }
  }
}

// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.login;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.wire.LoginEntry;
import org.apache.zeppelin.clustering.metadata.wire.TicketEntry;
import org.apache.zeppelin.clustering.migration.FirstLogins;

/**
 * Moves a session of the {@link FirstLogins} to its present key at its next use.
 *
 * <p>Thread safe. Fails with {@link MetadataException} if there is no majority.
 */
final class LoginMoves {

  private final LoginEntries<LoginEntry> entries;
  private final LoginEntries<TicketEntry> tickets;
  private final UserLogins logins;

  LoginMoves(LoginEntries<LoginEntry> entries, UserLogins logins) {
    this.entries = entries;
    this.tickets = new LoginEntries<>(Schema.TICKETS, entries);
    this.logins = logins;
  }

  private static String oldKey(String sessionId) {
    return KeyDigest.of(sessionId);
  }

  private static String ticket(TicketEntry tickets, String sessionId) {
    return KeyDigest.asUuid(FirstLogins.seedOfTicket(tickets, sessionId));
  }

  private static boolean lists(TicketEntry tickets, String ticket) {
    return tickets.getDigests().contains(KeyDigest.of(ticket));
  }

  /** True if the session has an entry under its old key. */
  private boolean has(String sessionId) {
    Optional<Row<LoginEntry>> login = entries.known(oldKey(sessionId));
    if (login.isEmpty() || login.get().value().isTicketOnly()) {
      return false;
    }
    // The present key of a login is the old key of its ticket, which must not work as a cookie.
    String user = logins.userOf(login.get().value());
    return tickets
        .known(user)
        .map(Row::value)
        .filter(entry -> lists(entry, ticket(entry, sessionId)))
        .isPresent();
  }

  /**
   * Returns the entry of a shared session under either key.
   *
   * @param read returns an entry; empty only after this server has applied all committed changes
   */
  Optional<Row<LoginEntry>> read(
      String sessionId, Function<String, Optional<Row<LoginEntry>>> read) {
    String key = Tickets.keyOfSession(sessionId);
    while (true) {
      boolean old = has(sessionId);
      Optional<Row<LoginEntry>> entry = read.apply(old ? oldKey(sessionId) : key);
      if (entry.isPresent() && old) {
        entries.move(entry.get(), key);
      } else if (entry.isPresent() || has(sessionId) == old) {
        return entry;
      }
    }
  }

  /** Deletes the lists of tickets that {@link #has} no longer needs. */
  void sweep() {
    List<Row<TicketEntry>> lists = tickets.allKnown();
    if (lists.isEmpty()) {
      return;
    }
    List<Row<LoginEntry>> all = entries.allKnown();
    for (Row<TicketEntry> list : lists) {
      if (!FirstLogins.isNeeded(list, all, logins::userOf)) {
        tickets.removeUnchanged(list.id(), list.version());
      }
    }
  }
}

// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.login;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.wire.LoginEntry;
import org.apache.zeppelin.clustering.metadata.wire.TicketEntry;

/**
 * Takes over the logins of format 1: a session moves to its present key at its next use.
 *
 * <p>That format stores a session under the digest of its id. It lists the digests of a user's
 * tickets in one entry, {@code ticket/USER}. These tickets are not valid any more, because they do
 * not end with their sessions.
 *
 * <p>Thread safe. Fails with {@link MetadataException} if there is no majority.
 */
final class FormerLogins {

  // In format 1, these attributes of a login stand for its later fields.
  private static final String TICKET_ONLY = "zeppelin-cluster.ticketOnly";
  private static final String CONNECTED = "zeppelin-cluster.connected";
  private static final String ROLE = "zeppelin-cluster.role.";

  private final LoginEntries<LoginEntry> entries;
  private final LoginEntries<TicketEntry> tickets;
  private final UserLogins logins;

  FormerLogins(LoginEntries<LoginEntry> entries, UserLogins logins) {
    this.entries = entries;
    this.tickets = new LoginEntries<>(Schema.TICKETS, entries);
    this.logins = logins;
  }

  /** Returns the entry with the fields of a login that format 1 has as attributes. */
  static Row<LoginEntry> restored(Row<LoginEntry> entry) {
    if (entry.value().getAttributes().keySet().stream().noneMatch(FormerLogins::isField)) {
      return entry;
    }
    LoginEntry login = entry.value().deepCopy();
    Map<String, String> attributes = new TreeMap<>(login.getAttributes());
    if (attributes.containsKey(TICKET_ONLY)) {
      login.setTicketOnly(true);
    }
    if (attributes.containsKey(CONNECTED)) {
      login.setConnected(true);
    }
    attributes.keySet().stream()
        .filter(name -> name.startsWith(ROLE))
        .forEach(name -> login.addToRoles(name.substring(ROLE.length())));
    attributes.keySet().removeIf(FormerLogins::isField);
    login.setAttributes(attributes);
    return entry.withValue(login);
  }

  private static boolean isField(String attribute) {
    return attribute.equals(TICKET_ONLY)
        || attribute.equals(CONNECTED)
        || attribute.startsWith(ROLE);
  }

  private static String formerKey(String sessionId) {
    return KeyDigest.of(sessionId);
  }

  private static String ticket(TicketEntry tickets, String sessionId) {
    return KeyDigest.asUuid("ticket " + tickets.getId() + " of session " + sessionId);
  }

  private static boolean lists(TicketEntry tickets, String ticket) {
    return tickets.getDigests().contains(KeyDigest.of(ticket));
  }

  /** True if the session has an entry under its former key. */
  private boolean has(String sessionId) {
    Optional<Row<LoginEntry>> login = entries.known(formerKey(sessionId));
    if (login.isEmpty() || login.get().value().isTicketOnly()) {
      return false;
    }
    // The present key of a login is the former key of its ticket, which must not work as a cookie.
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
      boolean former = has(sessionId);
      Optional<Row<LoginEntry>> entry = read.apply(former ? formerKey(sessionId) : key);
      if (entry.isPresent() && former) {
        entries.move(entry.get(), key);
      } else if (entry.isPresent() || has(sessionId) == former) {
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
      boolean needed =
          !list.value().getDigests().isEmpty()
              && all.stream()
                  .filter(login -> login.epoch() <= list.version())
                  .map(login -> logins.userOf(login.value()))
                  .anyMatch(list.id()::equals);
      if (!needed) {
        tickets.removeUnchanged(list.id(), list.version());
      }
    }
  }
}

// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.migration;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.wire.LoginEntry;
import org.apache.zeppelin.clustering.metadata.wire.TicketEntry;

/**
 * Reads the logins of format 1. Pure functions.
 *
 * <p>That format stores a session under the digest of its id. It lists the digests of a user's
 * tickets in one entry, {@code ticket/USER}. These tickets are not valid any more, because they do
 * not end with their sessions.
 */
public final class FirstLogins {

  // These attributes of a login stand for its later fields.
  private static final String TICKET_ONLY = "zeppelin-cluster.ticketOnly";
  private static final String CONNECTED = "zeppelin-cluster.connected";
  private static final String ROLE = "zeppelin-cluster.role.";

  private FirstLogins() {}

  /** Returns the entry with the fields of a login that format 1 has as attributes. */
  public static Row<LoginEntry> restored(Row<LoginEntry> entry) {
    if (entry.value().getAttributes().keySet().stream().noneMatch(FirstLogins::isField)) {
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
    attributes.keySet().removeIf(FirstLogins::isField);
    login.setAttributes(attributes);
    return entry.withValue(login);
  }

  private static boolean isField(String attribute) {
    return attribute.equals(TICKET_ONLY)
        || attribute.equals(CONNECTED)
        || attribute.startsWith(ROLE);
  }

  /** The text from which the ticket of a session was derived. */
  public static String seedOfTicket(TicketEntry tickets, String sessionId) {
    return "ticket " + tickets.getId() + " of session " + sessionId;
  }

  /** Whether one of these logins can still need the list to prove that it is a session. */
  public static boolean isNeeded(
      Row<TicketEntry> list, List<Row<LoginEntry>> logins, Function<LoginEntry, String> userOf) {
    return !list.value().getDigests().isEmpty()
        && logins.stream()
            .filter(login -> login.epoch() <= list.version())
            .map(login -> userOf.apply(login.value()))
            .anyMatch(list.id()::equals);
  }
}

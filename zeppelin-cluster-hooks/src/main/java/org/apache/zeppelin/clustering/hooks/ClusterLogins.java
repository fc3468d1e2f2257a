// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.hooks;

import java.io.IOException;
import java.util.Optional;
import java.util.Set;
import org.apache.shiro.mgt.SecurityManager;
import org.apache.zeppelin.ticket.TicketContainer;

/** Calls from the hooks about logged-in users, their roles and tickets. Any thread may call. */
@TouchesZeppelin("name what woven code passes on")
public interface ClusterLogins {

  /** Attribute of a request: a realm could not check the password. */
  String REALM_FAILED = "zeppelin-cluster.realm-failed";

  /** Called while a web application of Zeppelin starts, before its first request. */
  void shiroStarts(SecurityManager security);

  /**
   * Returns the ticket with which Zeppelin compares the ticket in the user's current message.
   *
   * @param user not anonymous
   */
  TicketContainer.Entry ticket(String user);

  /**
   * Returns the ticket that Zeppelin sends to the browser of a user who is logged in with these
   * roles.
   */
  TicketContainer.Entry ticket(String user, Set<String> roles);

  /** Called when the user logs out. */
  void removeTicket(String user);

  /** Replaces Zeppelin's placeholder in a REST answer by the user's ticket. */
  String revealed(String answer);

  /** Returns the user's current roles, in a new set. Unknown roles are left out. */
  Set<String> roles(String user);

  /**
   * Returns the user of the calling thread's request with the roles from a directory server; null
   * if Zeppelin should ask the realms itself. Throws if the directory does not answer.
   */
  Caller userOfDirectory();

  /**
   * Checks an API token.
   *
   * @return empty if the token is not valid
   * @throws IOException if there is no majority; the message is for the user
   */
  Optional<TokenUser> userOfToken(String token) throws IOException;
}

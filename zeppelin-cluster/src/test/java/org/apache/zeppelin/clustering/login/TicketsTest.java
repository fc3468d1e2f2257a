// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.login;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertNotEquals;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;

import java.io.Serializable;
import java.security.Principal;
import java.util.ArrayList;
import java.util.Date;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.shiro.session.Session;
import org.apache.shiro.session.UnknownSessionException;
import org.apache.shiro.session.mgt.SimpleSession;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.wire.Entry;
import org.apache.zeppelin.clustering.metadata.wire.LoginEntry;
import org.junit.Test;

public class TicketsTest extends LoginServers {

  @Test
  public void allServersIssueTheSameTicketForASession() {
    Serializable first = login(0, "ann");
    Serializable second = login(1, "ann");
    Set<String> given = new HashSet<>();
    for (int server = 0; server < 3; server++) {
      given.add(ticket(server, "ann", first));
      given.add(ticket(server, "ann", second));
    }
    assertEquals(2, given.size());
    for (String ticket : given) {
      assertTrue(acceptedEverywhere("ann", ticket));
      assertFalse(acceptedAnywhere("bob", ticket));
    }
  }

  @Test
  public void aTicketEndsWithItsSessionAndWithNoOther() {
    Serializable first = login(0, "ann");
    Serializable second = login(1, "ann");
    String ended = ticket(0, "ann", first);
    String other = ticket(0, "ann", second);
    logins.get(2).removeTicket("ann", Optional.of(sessions(2).readSession(first)));
    sessions(2).delete(sessions(2).readSession(first));
    assertFalse(acceptedAnywhere("ann", ended));
    assertTrue(acceptedEverywhere("ann", other));
    assertNotEquals(ended, ticket(1, "ann", login(1, "ann")));
  }

  @Test
  public void aTicketTimesOutWithItsSessionUnlessItIsUsed() {
    Serializable id = login(0, "ann");
    String ticket = ticket(0, "ann", id);
    long timeout = sessions(0).readSession(id).getTimeout();
    assertTrue(accepts(0, "ann", ticket));
    wallClock.addAndGet(timeout);
    // A message that a browser sends by itself does not count as use.
    long before = login(id).getLastAccessMillis();
    assertTrue(logins.get(1).acceptsTicket("ann", ticket, false));
    assertEquals(before, login(id).getLastAccessMillis());
    assertTrue(accepts(1, "ann", ticket));
    assertEquals(wallClock.get(), login(id).getLastAccessMillis());
    wallClock.addAndGet(timeout);
    assertTrue(acceptedEverywhere("ann", ticket));
    wallClock.addAndGet(timeout + CLOCKS_MILLIS + 2 * TOUCH_MILLIS);
    assertFalse(acceptedAnywhere("ann", ticket));
  }

  private LoginEntry login(Serializable id) {
    String key = Tickets.keyOfSession(id.toString());
    return log.state().value(Schema.LOGINS, key).get();
  }

  @Test
  public void theMetadataContainsNoValidCookieOrTicket() {
    String id = login(0, "ann").toString();
    String ticket = ticket(0, "ann", id);
    String own = logins.get(1).obtainTicket("ann", List.of(), Optional.empty());
    List<String> guesses = new ArrayList<>(List.of(""));
    for (Entry entry : entries("")) {
      for (String secret : List.of(id, ticket, own)) {
        assertFalse(entry.toString(), entry.toString().contains(secret));
      }
      guesses.add(entry.getKey());
      guesses.add(entry.getKey().substring(entry.getKey().indexOf('/') + 1));
    }
    for (String guess : guesses) {
      assertThrows(UnknownSessionException.class, () -> sessions(1).readSession(guess));
      assertFalse(acceptedAnywhere("ann", guess));
    }
    // A ticket is not valid as a cookie either.
    assertThrows(UnknownSessionException.class, () -> sessions(1).readSession(ticket));
    assertThrows(UnknownSessionException.class, () -> sessions(1).readSession(own));
  }

  @Test
  public void aTicketWithoutASharedSessionTimesOut() {
    Serializable id = login(0, 4711);
    Session session = sessions(0).readSession(id);
    String ticket = logins.get(0).obtainTicket("4711", List.of("b", "a"), Optional.of(session));
    String without = logins.get(1).obtainTicket("bob", List.of("c"), Optional.empty());
    assertEquals(ticket, ticket(0, "4711", id));
    assertEquals(without, logins.get(1).obtainTicket("bob", List.of(), Optional.empty()));
    assertTrue(acceptedEverywhere("4711", ticket));
    assertTrue(acceptedEverywhere("bob", without));
    // No realm can look up the roles of this user by name, so those of the login are kept.
    assertEquals(Set.of("a", "b"), logins.get(2).keptRoles("4711"));
    assertEquals(Set.of(), logins.get(2).keptRoles("bob"));
    assertFalse(knows(1, id));

    wallClock.addAndGet(new SimpleSession().getTimeout() + CLOCKS_MILLIS + 2 * TOUCH_MILLIS);
    assertFalse(acceptedAnywhere("bob", without));
    assertEquals(2, entries("login/").size());
    logins.get(2).sweep();
    assertEquals(0, entries("login/").size());
    assertFalse(knows(0, id));
  }

  @Test
  public void logoutEndsATicketWhoseSessionIsNotShared() {
    Serializable id = login(0, 4711);
    String ticket = ticket(0, "4711", id);
    // Zeppelin ends the ticket, and then the session.
    logins.get(0).removeTicket("4711", Optional.of(sessions(0).readSession(id)));
    sessions(0).delete(sessions(0).readSession(id));
    assertFalse(acceptedAnywhere("4711", ticket));
    String without = logins.get(1).obtainTicket("bob", List.of(), Optional.empty());
    logins.get(1).removeTicket("bob", Optional.empty());
    assertFalse(acceptedAnywhere("bob", without));
    assertNotEquals(without, logins.get(1).obtainTicket("bob", List.of(), Optional.empty()));
  }

  @Test
  public void manyLoginsOfAScriptDoNotEndTheLoginOfAPerson() {
    Serializable person = login(0, "ann");
    String ticket = ticket(0, "ann", person);
    assertTrue(accepts(1, "ann", ticket));
    assertTrue(login(person).isConnected());
    Serializable bob = login(2, "bob");
    List<Serializable> script = new ArrayList<>();
    for (int i = 0; i < 2 * MAX_LOGINS; i++) {
      wallClock.incrementAndGet();
      script.add(login(i % 3, "ann"));
    }
    assertTrue(acceptedEverywhere("ann", ticket));
    assertTrue(knows(2, person));
    assertTrue(knows(0, bob));
    assertTrue(knows(0, script.get(script.size() - 1)));
    assertFalse(knows(0, script.get(0)));
    assertEquals(MAX_LOGINS + 1, entries("login/").size());
  }

  @Test
  public void anAdministratorEndsAllLoginsOfAUserEverywhere() {
    List<Serializable> sessions = new ArrayList<>();
    List<String> tickets = new ArrayList<>();
    for (int server = 0; server < 3; server++) {
      sessions.add(login(server, "ann"));
      tickets.add(ticket(server, "ann", sessions.get(server)));
    }
    tickets.add(logins.get(1).obtainTicket("ann", List.of(), Optional.empty()));
    Serializable bob = login(1, "bob");
    assertEquals(4, logins.get(2).end("ann"));
    for (String ticket : tickets) {
      assertFalse(acceptedAnywhere("ann", ticket));
    }
    for (int server = 0; server < 3; server++) {
      for (Serializable session : sessions) {
        assertFalse(knows(server, session));
      }
      assertTrue(knows(server, bob));
    }
    assertEquals(0, logins.get(2).end("ann"));
  }

  @Test
  public void aLocalLoginCanBeEndedFromAnotherServer() {
    // Scripts that use only the REST API need no ticket.
    Principal pat = () -> "pat";
    Serializable id = login(0, pat);
    assertTrue(knows(0, id));
    assertEquals(1, logins.get(1).end("pat"));
    assertFalse(knows(0, id));
  }

  @Test
  public void messagesOfABrowserKeepALocalLoginAlive() {
    Serializable id = login(0, 4711);
    String ticket = ticket(0, "4711", id);
    SimpleSession session = (SimpleSession) sessions(0).readSession(id);
    session.setLastAccessTime(new Date(wallClock.get() - 2 * session.getTimeout()));
    assertTrue(accepts(1, "4711", ticket));
    for (Session active : sessions(0).getActiveSessions()) {
      ((SimpleSession) active).validate();
    }
    ((SimpleSession) sessions(0).readSession(id)).validate();
    assertTrue(knows(0, id));
  }

  @Test
  public void requestsKeepALocalLoginAlive() {
    Serializable id = login(0, 4711);
    String ticket = ticket(0, "4711", id);
    for (int use = 0; use < 3; use++) {
      SimpleSession session = (SimpleSession) sessions(0).readSession(id);
      wallClock.addAndGet(session.getTimeout());
      session.setLastAccessTime(new Date(wallClock.get()));
      sessions(0).update(session);
      assertEquals(wallClock.get(), login(id).getLastAccessMillis());
      logins.get(1).sweep();
    }
    assertTrue(knows(0, id));
    assertTrue(acceptedEverywhere("4711", ticket));
  }

  /** The entry of the login stays until a server deletes it, and must not be renewed until then. */
  @Test
  public void aRequestDoesNotRenewALocalLoginThatHasTimedOut() {
    Serializable id = login(0, 4711);
    wallClock.addAndGet(new SimpleSession().getTimeout() + CLOCKS_MILLIS + 2 * TOUCH_MILLIS);
    assertEquals(1, entries("login/").size());
    assertFalse(knows(0, id));
  }

  @Test
  public void theRemovalOfAnAccountEndsItsLoginsOnAllServers() {
    Serializable first = login(0, "ann");
    Serializable second = login(1, "ann");
    String ticket = ticket(0, "ann", first);
    Serializable bob = login(1, "bob");
    // Server 2 starts with a configuration without this account. The logins end without a request.
    removed.get(2).add("ann");
    logins.get(2).sweep();
    assertFalse(knows(0, first));
    assertFalse(knows(1, second));
    assertFalse(acceptedAnywhere("ann", ticket));
    assertTrue(knows(2, bob));
  }

  @Test
  public void loginsOfADeletedAccountEndWhenTheyAreUsed() {
    logins.forEach(SharedLogins::sweep);
    Serializable id = login(0, "ann");
    String ticket = ticket(0, "ann", id);
    assertTrue(acceptedEverywhere("ann", ticket));
    deleted.add("ann");
    assertFalse(acceptedAnywhere("ann", ticket));
    assertFalse(knows(1, id));
  }

  /** A server with an older configuration does not have the account yet. */
  @Test
  public void aNewAccountStaysLoggedIn() {
    removed.get(2).add("ann");
    logins.get(2).sweep();
    Serializable id = login(0, "ann");
    String ticket = ticket(0, "ann", id);
    assertTrue(knows(2, id));
    assertTrue(acceptedEverywhere("ann", ticket));
    logins.get(2).sweep();
    assertTrue(knows(0, id));
  }
}

// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.login;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertNull;
import static org.junit.Assert.assertSame;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;

import java.io.Serializable;
import java.net.URI;
import java.util.Date;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.apache.shiro.session.UnknownSessionException;
import org.apache.shiro.session.mgt.SimpleSession;
import org.apache.zeppelin.clustering.metadata.Commands;
import org.apache.zeppelin.clustering.metadata.wire.Entry;
import org.junit.Before;
import org.junit.Test;

/** Sessions like those of pac4j on three servers that lag. A URI stands for its objects. */
public class SealedSessionsTest extends LoginServers {

  private static final String STATE = "OidcClient$stateSessionParameter";
  private static final URI OBJECT = URI.create("token:of-the-provider");

  @Before
  @Override
  public void up() {
    log.apply(List.of(Commands.raise(2, "0.1.0")));
    for (int server = 0; server < 3; server++) {
      add(log.server(true), 0);
    }
  }

  @Override
  List<Entry> entries(String prefix) {
    return log.state().list(prefix);
  }

  private Serializable begin(int server) {
    Serializable id = sessions(server).create(new SimpleSession());
    set(server, id, STATE, OBJECT);
    return id;
  }

  private Serializable complete(int server, Serializable id, Object profile) {
    set(server, id, PRINCIPALS, names("pac4j", "ann", profile));
    set(server, id, AUTHENTICATED, true);
    return id;
  }

  private SimpleSession read(int server, Serializable id) {
    return (SimpleSession) sessions(server).readSession(id);
  }

  @Test
  public void aLoginBeginsOnOneServerAndIsCompletedOnAnother() {
    Serializable id = begin(0);
    Object local = new Object();
    set(0, id, "local", local);
    assertEquals(OBJECT, read(1, id).getAttribute(STATE));
    assertFalse(knows(1, id));
    for (String user : List.of("anonymous", "ann", "")) {
      assertFalse(acceptedAnywhere(user, Tickets.of(id.toString())));
    }

    SimpleSession late = read(2, id);
    complete(1, id, OBJECT);
    late.setAttribute(STATE, "of a request that began before the callback");
    sessions(2).update(late);
    for (int server = 0; server < 3; server++) {
      assertTrue(knows(server, id));
      Object principals = read(server, id).getAttribute(PRINCIPALS);
      assertEquals(names("pac4j", "ann", OBJECT), principals);
      assertSame(principals, read(server, id).getAttribute(PRINCIPALS));
    }
    assertSame(local, read(0, id).getAttribute("local"));
    assertNull(read(1, id).getAttribute("local"));
    Entry entry = entries("login/").get(0);
    assertTrue("for earlier releases", entry.getValue().getLogin().isTicketOnly());
    assertFalse(entry.toString().contains("of-the-provider"));
    String ticket = ticket(2, "ann", id);
    assertTrue(acceptedEverywhere("ann", ticket));
    assertThrows(UnknownSessionException.class, () -> read(1, ticket));

    // The steps of Shiro's logout.
    set(2, id, AUTHENTICATED, null);
    set(2, id, PRINCIPALS, null);
    assertEquals(List.of(), entries("login/"));
    assertFalse(acceptedAnywhere("ann", ticket));
  }

  @Test
  public void aBegunLoginIsNeverReadFromAnOlderState() {
    add(log.server(true), TimeUnit.HOURS.toMillis(1));
    Serializable id = begin(0);
    assertFalse(knows(3, id));
    complete(1, id, OBJECT);
    assertTrue(knows(3, id));
  }

  @Test
  public void theCallbackOfALoginIsNeverReadFromAnOlderState() {
    add(log.server(true), TimeUnit.HOURS.toMillis(1));
    Serializable id = complete(0, begin(0), OBJECT);
    assertTrue(knows(3, id));
    set(0, id, STATE, "second visit");
    query = "estate=1";
    assertEquals("other requests do not wait", OBJECT, read(3, id).getAttribute(STATE));
    query = "client_name=OidcClient&state=1&code=2";
    assertEquals("second visit", read(3, id).getAttribute(STATE));
  }

  @Test
  public void begunLoginsDoNotCountAsThoseOfAUser() {
    for (int visitor = 0; visitor < MAX_BEGUN; visitor++) {
      begin(visitor % 3);
    }
    login(0, "anonymous");
    assertEquals(MAX_BEGUN + 1, entries("login/").size());
  }

  @Test
  public void rolesAreCollectedAgainOnlyAfterALoginHasChanged() {
    add(log.server(false), 0);
    SharedLogins server = logins.get(3);
    Serializable id = login(3, 4711);
    assertEquals(Set.of(), server.keptRoles("4711"));
    server.obtainTicket("4711", List.of("staff"), Optional.of(read(3, id)));
    assertEquals(Set.of("staff"), server.keptRoles("4711"));

    long before = namings.get();
    log.apply(List.of(Commands.delete("ticket/bob")));
    assertEquals(Set.of("staff"), server.keptRoles("4711"));
    assertEquals(before, namings.get());

    logins.get(0).end("4711");
    assertEquals(Set.of(), server.keptRoles("4711"));
  }

  @Test
  public void aRequestWritesNothingButItsTimeNowAndThen() {
    Serializable id = complete(0, begin(0), OBJECT);
    Entry before = entries("login/").get(0);
    sessions(1).update(read(1, id));
    assertEquals(before, entries("login/").get(0));

    SimpleSession later = read(1, id);
    long time = later.getLastAccessTime().getTime() + TOUCH_MILLIS;
    later.setLastAccessTime(new Date(time));
    sessions(1).update(later);
    assertEquals(time, entries("login/").get(0).getValue().getLogin().getLastAccessMillis());
    assertEquals(
        before.getValue().getLogin().getAttributes(),
        entries("login/").get(0).getValue().getLogin().getAttributes());
  }

  @Test
  public void visitorsCannotFillTheLog() {
    Serializable ann = complete(0, begin(0), OBJECT);
    skippedNanos.addAndGet(TimeUnit.MINUTES.toNanos(1));
    Serializable last = null;
    for (int server = 0; server < 3; server++) {
      int asked = server;
      for (int write = 0; write < MAX_WRITES; write++) {
        last = begin(server);
      }
      assertEquals(
          429, assertThrows(LoginUnavailableException.class, () -> begin(asked)).getCode());
      set(server, ann, "colour", "of server " + server);
    }
    assertEquals(MAX_BEGUN + 1, entries("login/").size());
    assertTrue("a callback is not refused", knows(1, complete(0, last, OBJECT)));
    skippedNanos.addAndGet(TimeUnit.MINUTES.toNanos(1));
    assertEquals(OBJECT, read(1, begin(0)).getAttribute(STATE));

    wallClock.addAndGet(IdleTime.BEGUN_MILLIS + CLOCKS_MILLIS + 2 * TOUCH_MILLIS);
    logins.get(0).sweep();
    assertEquals(2, entries("login/").size());
    assertTrue(knows(2, ann));
  }

  @Test
  public void aLoginThatCannotBeSealedStaysOnItsServer() {
    URI large = URI.create("token:" + "x".repeat(MAX_BYTES));
    for (Object profile : List.of(large, new StringBuilder("not listed"))) {
      Serializable id = complete(1, begin(0), profile);
      assertTrue(knows(1, id));
      assertFalse(knows(0, id));
      assertTrue(acceptedEverywhere("ann", ticket(1, "ann", id)));
      assertEquals(1, logins.get(2).end("ann"));
      assertFalse(knows(1, id));
      assertEquals(List.of(), entries("login/"));
    }
  }
}

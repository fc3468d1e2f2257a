// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.login;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertNull;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;

import java.io.Serializable;
import java.util.Date;
import java.util.List;
import java.util.Optional;
import org.apache.shiro.session.ExpiredSessionException;
import org.apache.shiro.session.Session;
import org.apache.shiro.session.UnknownSessionException;
import org.apache.shiro.session.mgt.SimpleSession;
import org.apache.shiro.session.mgt.ValidatingSession;
import org.apache.shiro.subject.PrincipalCollection;
import org.apache.shiro.subject.SimplePrincipalCollection;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.junit.Test;
import org.junit.function.ThrowingRunnable;

/** Shiro's sessions on three servers. */
public class SharedLoginsTest extends LoginServers {

  @Test
  public void aLoginIsValidOnAllServersAtOnce() {
    for (int round = 0; round < 20; round++) {
      Serializable id = login(round % 3, "ann");
      for (int server = 0; server < 3; server++) {
        assertTrue(knows(server, id));
      }
    }
    assertEquals(20, entries("login/").size());
  }

  @Test
  public void theDataOfASessionIsCompleteOnOtherServers() {
    SimpleSession session = new SimpleSession("10.0.0.7");
    session.setTimeout(123_456);
    Serializable id = sessions(0).create(session);
    SimplePrincipalCollection two = names("ldap", "ann", "ann@example.com");
    two.add("id-7", "other");
    set(0, id, "colour", "blue");
    set(0, id, PRINCIPALS, two);
    set(0, id, AUTHENTICATED, true);
    set(1, id, "shape", "round");

    Session seen = sessions(2).readSession(id);
    assertEquals(id, seen.getId());
    assertEquals("10.0.0.7", seen.getHost());
    assertEquals(123_456, seen.getTimeout());
    assertEquals(session.getStartTimestamp(), seen.getStartTimestamp());
    assertEquals("blue", seen.getAttribute("colour"));
    assertEquals("round", seen.getAttribute("shape"));
    PrincipalCollection who = (PrincipalCollection) seen.getAttribute(PRINCIPALS);
    assertEquals(two, who);
    assertEquals("ann", who.getPrimaryPrincipal());
  }

  @Test
  public void aLogoutIsEffectiveOnAllServersAtOnce() {
    for (int round = 0; round < 20; round++) {
      Serializable id = login(round % 3, "ann");
      int other = (round + 1) % 3;
      sessions(other).delete(sessions(other).readSession(id));
      for (int server = 0; server < 3; server++) {
        assertFalse(knows(server, id));
      }
    }
    assertEquals(0, entries("login/").size());
  }

  @Test
  public void sessionsWithoutALoginAreNotShared() {
    Serializable id = sessions(0).create(new SimpleSession());
    set(0, id, "shiroSavedRequest", new Object());
    set(0, id, "colour", "blue");
    assertEquals("blue", sessions(0).readSession(id).getAttribute("colour"));
    assertThrows(UnknownSessionException.class, () -> sessions(1).readSession(id));
    assertEquals(0, entries("login/").size());

    // Shiro's logout first removes the user from the session, and then deletes the session.
    Serializable login = login(0, "ann");
    set(0, login, PRINCIPALS, null);
    assertEquals(0, entries("login/").size());
    assertNull(sessions(0).readSession(login).getAttribute(PRINCIPALS));
    assertThrows(UnknownSessionException.class, () -> sessions(1).readSession(login));
  }

  @Test
  public void attributesAndLoginsThatCannotBeSharedStayLocal() {
    Serializable id = login(0, "ann");
    List<String> own = List.of("a");
    set(0, id, "own", own);
    set(1, id, "colour", "blue");
    assertEquals(own, sessions(0).readSession(id).getAttribute("own"));
    assertEquals("blue", sessions(0).readSession(id).getAttribute("colour"));
    assertNull(sessions(1).readSession(id).getAttribute("own"));

    Serializable strange = login(0, 4711);
    assertTrue(knows(0, strange));
    assertFalse(knows(1, strange));
  }

  @Test
  public void theUseOfASessionIsWrittenOncePerMinute() {
    Serializable id = login(0, "ann");
    long before = entries("login/").get(0).getVersion();
    Date start = sessions(0).readSession(id).getLastAccessTime();
    use(0, id, new Date(start.getTime() + TOUCH_MILLIS - 1));
    assertEquals(before, entries("login/").get(0).getVersion());
    assertEquals(
        start.getTime() + TOUCH_MILLIS - 1,
        sessions(0).readSession(id).getLastAccessTime().getTime());

    use(0, id, new Date(start.getTime() + TOUCH_MILLIS));
    assertEquals(
        start.getTime() + TOUCH_MILLIS, sessions(2).readSession(id).getLastAccessTime().getTime());
  }

  private void use(int server, Serializable id, Date when) {
    SimpleSession session = (SimpleSession) sessions(server).readSession(id);
    session.setLastAccessTime(when);
    sessions(server).update(session);
  }

  @Test
  public void onlySessionsThatNoServerUsesExpire() {
    Serializable id = login(0, "ann");
    long timeout = sessions(1).readSession(id).getTimeout();
    wallClock.addAndGet(timeout + CLOCKS_MILLIS);
    for (Session session : sessions(1).getActiveSessions()) {
      ((ValidatingSession) session).validate();
    }
    wallClock.addAndGet(TOUCH_MILLIS + 10_000);
    SimpleSession idle = (SimpleSession) sessions(1).getActiveSessions().iterator().next();
    assertThrows(ExpiredSessionException.class, idle::validate);

    // The session was used on another server before this server reports its end, so it stays.
    use(2, id, new Date(wallClock.get()));
    assertEquals(
        wallClock.get(), entries("login/").get(0).getValue().getLogin().getLastAccessMillis());
    sessions(1).update(idle);
    sessions(1).delete(idle);
    assertTrue(knows(1, id));

    wallClock.addAndGet(timeout + CLOCKS_MILLIS + 2 * TOUCH_MILLIS);
    // Shiro checks the sessions in this list, which does not contain their ids.
    SimpleSession over = (SimpleSession) sessions(1).getActiveSessions().iterator().next();
    assertThrows(ExpiredSessionException.class, over::validate);
    sessions(1).update(over);
    sessions(1).delete(over);
    for (int server = 0; server < 3; server++) {
      assertFalse(knows(server, id));
    }
  }

  @Test
  public void anUpdateDoesNotRestoreASessionAfterTheLogout() {
    Serializable id = login(0, "ann");
    SimpleSession old = (SimpleSession) sessions(1).readSession(id);
    sessions(2).delete(sessions(2).readSession(id));
    old.setAttribute("colour", "blue");
    assertThrows(UnknownSessionException.class, () -> sessions(1).update(old));
    old.setLastAccessTime(new Date(old.getLastAccessTime().getTime() + TOUCH_MILLIS));
    assertThrows(UnknownSessionException.class, () -> sessions(1).update(old));
    assertEquals(0, entries("login/").size());
  }

  @Test
  public void invalidSessionIdsAreUnknown() {
    for (String id : List.of("", "a", "../../server", "login/x", "x".repeat(2_000))) {
      assertThrows(UnknownSessionException.class, () -> sessions(0).readSession(id));
    }
  }

  @Test
  public void withoutAMajorityLoginsAreNotAccepted() {
    Serializable id = login(0, "ann");
    String ticket = ticket(0, "ann", id);
    loseMajority();
    LoginUnavailableException thrown =
        assertThrows(LoginUnavailableException.class, () -> sessions(0).readSession(id));
    assertEquals(503, thrown.getCode());
    assertThrows(MetadataException.class, () -> logins.get(0).acceptsTicket("ann", ticket, true));
    assertTrue(
        "a message that a browser sends by itself needs no majority",
        logins.get(0).acceptsTicket("ann", ticket, false));
  }

  /** Zeppelin answers any other exception with status 500, and without its message. */
  @Test
  public void withoutAMajorityEachWriteOfALoginOrLogoutHasStatus503() {
    SharedLogins server = logins.get(0);
    Optional<Session> unshared = Optional.of(sessions(0).readSession(login(0, 4711)));
    server.obtainTicket("cleo", List.of(), Optional.empty());
    loseMajority();
    for (ThrowingRunnable write :
        List.<ThrowingRunnable>of(
            () -> server.obtainTicket("bob", List.of(), Optional.empty()),
            () -> server.obtainTicket("4711", List.of("staff"), unshared),
            () -> server.removeTicket("cleo", Optional.empty()))) {
      assertEquals(503, assertThrows(LoginUnavailableException.class, write).getCode());
    }
  }

  @Test
  public void withoutAMajorityOnlyLoginsThatAServerHasAcceptedCanReadTheStatus() {
    Serializable ann = login(0, "ann");
    Serializable bob = login(1, "bob");
    Serializable cleo = login(0, "cleo");
    assertEquals("logins that server 0 has applied", 3, entries("login/").size());
    loseMajority();
    readsStatus = true;
    assertTrue(knows(0, ann));
    use(0, ann, new Date(wallClock.get() + TOUCH_MILLIS));
    assertThrows(LoginUnavailableException.class, () -> sessions(0).readSession(bob));
    assertThrows(
        LoginUnavailableException.class, () -> sessions(0).delete(sessions(0).readSession(cleo)));
    assertThrows(
        "a logout is valid before it is committed",
        LoginUnavailableException.class,
        () -> sessions(0).readSession(cleo));

    readsStatus = false;
    assertThrows(LoginUnavailableException.class, () -> sessions(0).readSession(ann));
  }

  /** Shiro has put the user into the session before the login is committed. */
  @Test
  public void aLoginThatWasNotCommittedIsNotValid() {
    Serializable id = sessions(0).create(new SimpleSession());
    loseMajority();
    SimpleSession session = (SimpleSession) sessions(0).readSession(id);
    session.setAttribute(PRINCIPALS, new SimplePrincipalCollection("ann", "ini"));
    session.setAttribute(AUTHENTICATED, true);
    assertThrows(LoginUnavailableException.class, () -> sessions(0).update(session));
    assertThrows(LoginUnavailableException.class, () -> sessions(0).readSession(id));
  }
}

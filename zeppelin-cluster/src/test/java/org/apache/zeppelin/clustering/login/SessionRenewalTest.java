// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.login;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertNotEquals;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;

import java.io.Serializable;
import org.apache.shiro.authc.AuthenticationException;
import org.apache.shiro.authc.UsernamePasswordToken;
import org.apache.shiro.mgt.DefaultSecurityManager;
import org.apache.shiro.realm.SimpleAccountRealm;
import org.apache.shiro.session.mgt.DefaultSessionManager;
import org.apache.shiro.subject.Subject;
import org.apache.shiro.util.ThreadContext;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.junit.After;
import org.junit.Before;
import org.junit.Test;

/** Shiro logs in on server 0, as its filters do: in the session that the request has named. */
public class SessionRenewalTest extends LoginServers {
  private static final String NONCE = "client$nonceSessionParameter";

  private final DefaultSecurityManager security = new DefaultSecurityManager();

  @Before
  public void configure() {
    SimpleAccountRealm realm = new SimpleAccountRealm();
    realm.addAccount("ann", "right");
    realm.addAccount("bob", "right");
    security.setRealm(realm);
    DefaultSessionManager manager = (DefaultSessionManager) security.getSessionManager();
    manager.setSessionValidationSchedulerEnabled(false);
    manager.setSessionDAO(sessions(0));
    LoginListener.addTo(security, any -> {});
  }

  @After
  public void endRequest() {
    ThreadContext.remove();
  }

  private Subject request(Serializable session) {
    Subject subject = new Subject.Builder(security).sessionId(session).buildSubject();
    ThreadContext.bind(subject);
    return subject;
  }

  private Serializable logIn(Serializable session, String user, String password) {
    Subject subject = request(session);
    subject.login(new UsernamePasswordToken(user, password));
    return subject.getSession().getId();
  }

  @Test
  public void theIdFromBeforeALoginGrantsNothing() {
    Serializable before = request(null).getSession().getId();
    set(0, before, "wanted page", "/notebook");
    Serializable after = logIn(before, "ann", "right");
    assertFalse(knows(0, before) || knows(1, before));
    assertFalse(acceptedAnywhere("ann", Tickets.of(before.toString())));
    assertTrue(knows(1, after));
    assertEquals("/notebook", sessions(1).readSession(after).getAttribute("wanted page"));
  }

  @Test
  public void aBegunLoginIsCompletedEvenIfNoFurtherOneMayBegin() {
    Serializable begun = request(null).getSession().getId();
    for (int i = 0; i < MAX_WRITES; i++) {
      set(0, begun, NONCE, "nonce " + i);
    }
    assertThrows(LoginUnavailableException.class, () -> set(0, begun, NONCE, "one more"));
    Serializable after = logIn(begun, "ann", "right");
    assertFalse(knows(1, begun));
    assertEquals("nonce " + (MAX_WRITES - 1), sessions(1).readSession(after).getAttribute(NONCE));
    assertEquals(1, log.state().rows(Schema.LOGINS).size());
  }

  @Test
  public void aLoginEndsOnlyWhenAnotherUserLogsIn() {
    Serializable ann = logIn(null, "ann", "right");
    assertEquals(ann, logIn(ann, "ann", "right"));
    assertThrows(AuthenticationException.class, () -> logIn(ann, "bob", "wrong"));
    assertTrue(knows(1, ann));

    Serializable bob = logIn(ann, "bob", "right");
    assertNotEquals(ann, bob);
    assertFalse(knows(1, ann));
    assertEquals("bob", request(bob).getPrincipal());
  }
}

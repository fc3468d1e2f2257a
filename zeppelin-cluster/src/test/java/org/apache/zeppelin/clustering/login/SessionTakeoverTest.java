// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.login;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;
import static org.mockito.Mockito.mock;

import java.io.Serializable;
import org.apache.shiro.cache.MemoryConstrainedCacheManager;
import org.apache.shiro.mgt.SecurityManager;
import org.apache.shiro.session.UnknownSessionException;
import org.apache.shiro.session.mgt.DefaultSessionKey;
import org.apache.shiro.session.mgt.eis.EnterpriseCacheSessionDAO;
import org.apache.shiro.web.mgt.DefaultWebSecurityManager;
import org.apache.shiro.web.session.mgt.DefaultWebSessionManager;
import org.junit.After;
import org.junit.Test;

/** Shiro runs on server 0, with the objects that a shiro.ini can set. */
public class SessionTakeoverTest extends LoginServers {

  private final DefaultWebSecurityManager security = new DefaultWebSecurityManager();
  private final DefaultWebSessionManager configured = new DefaultWebSessionManager();

  @After
  public void down() {
    security.destroy();
  }

  @Test
  public void noCacheKeepsALoginThatAnotherServerHasEnded() {
    configured.setSessionDAO(new EnterpriseCacheSessionDAO());
    security.setSessionManager(configured);
    security.setCacheManager(new MemoryConstrainedCacheManager());
    SessionTakeover.apply(security, sessions(0));

    Serializable id = login(1, "ann");
    assertEquals(id, security.getSession(new DefaultSessionKey(id)).getId());
    logins.get(1).end("ann");
    assertThrows(
        UnknownSessionException.class, () -> security.getSession(new DefaultSessionKey(id)));
  }

  @Test
  public void theCookieAndTheTimeoutStayButIdsInUrlsDoNot() {
    configured.setGlobalSessionTimeout(4_711);
    configured.getSessionIdCookie().setSecure(true);
    configured.setSessionIdUrlRewritingEnabled(true);
    security.setSessionManager(configured);
    SessionTakeover.apply(security, sessions(0));

    DefaultWebSessionManager used = (DefaultWebSessionManager) security.getSessionManager();
    assertEquals(4_711, used.getGlobalSessionTimeout());
    assertTrue(used.getSessionIdCookie().isSecure());
    assertFalse(used.isSessionIdUrlRewritingEnabled());
  }

  @Test
  public void aSecurityManagerWithItsOwnSessionsIsRefused() {
    assertThrows(
        IllegalStateException.class,
        () -> SessionTakeover.apply(mock(SecurityManager.class), sessions(0)));
  }
}

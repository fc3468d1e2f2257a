// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.login;

import org.apache.shiro.mgt.SecurityManager;
import org.apache.shiro.mgt.SessionsSecurityManager;
import org.apache.shiro.session.mgt.SessionManager;
import org.apache.shiro.session.mgt.eis.MemorySessionDAO;
import org.apache.shiro.session.mgt.eis.SessionDAO;
import org.apache.shiro.web.servlet.Cookie;
import org.apache.shiro.web.servlet.SimpleCookie;
import org.apache.shiro.web.session.mgt.DefaultWebSessionManager;
import org.apache.shiro.web.session.mgt.ServletContainerSessionManager;
import org.eclipse.jetty.server.HttpConnection;
import org.eclipse.jetty.server.Request;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes Shiro keep its sessions in the cluster, whichever store {@code shiro.ini} has set. The
 * cluster could not end the logins in another store. The file's cookie and timeout stay in effect.
 */
public final class SessionTakeover {

  private static final Logger LOGGER = LoggerFactory.getLogger(SessionTakeover.class);

  private SessionTakeover() {}

  /**
   * Call this before the first request.
   *
   * @throws IllegalStateException if the security manager has no replaceable sessions
   */
  public static void apply(SecurityManager security, SessionDAO store) {
    if (!(security instanceof SessionsSecurityManager)) {
      throw new IllegalStateException(
          "Cannot share logins: the securityManager in shiro.ini does not extend that of Shiro."
              + " Remove this line");
    }
    DefaultWebSessionManager manager = managerWithStore((SessionsSecurityManager) security);
    if (!(manager.getSessionDAO() instanceof MemorySessionDAO)) {
      warnOfUnused(manager.getSessionDAO());
    }
    manager.setSessionDAO(store);
    // Otherwise a redirect has the id in its URL, which proxies log.
    manager.setSessionIdUrlRewritingEnabled(false);
  }

  /** By default, Shiro leaves the sessions to Jetty, which has the same timeout of 30 minutes. */
  private static DefaultWebSessionManager managerWithStore(SessionsSecurityManager security) {
    SessionManager configured = security.getSessionManager();
    if (configured instanceof DefaultWebSessionManager) {
      return (DefaultWebSessionManager) configured;
    }
    if (!(configured instanceof ServletContainerSessionManager)) {
      warnOfUnused(configured);
    }
    DefaultWebSessionManager manager = new DefaultWebSessionManager();
    manager.setSessionIdCookie(new SecureWithHttps(manager.getSessionIdCookie()));
    security.setSessionManager(manager);
    return manager;
  }

  private static void warnOfUnused(Object configured) {
    LOGGER.warn(
        "Setting of shiro.ini not used, because the cluster stores the sessions class={}",
        configured.getClass().getName());
  }

  /**
   * Keeps a login over https out of requests over http, as Jetty's cookie does. Shiro copies this
   * template in the thread of each request that creates a session.
   */
  private static final class SecureWithHttps extends SimpleCookie {

    private SecureWithHttps(Cookie usual) {
      super(usual);
    }

    @Override
    public boolean isSecure() {
      HttpConnection connection = HttpConnection.getCurrentConnection();
      if (connection == null) {
        return true;
      }
      Request request = connection.getHttpChannel().getRequest();
      return request.isSecure() || "https".equalsIgnoreCase(request.getHeader("X-Forwarded-Proto"));
    }
  }
}

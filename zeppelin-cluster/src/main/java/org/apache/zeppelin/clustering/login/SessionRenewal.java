// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.login;

import java.util.HashMap;
import java.util.Map;
import org.apache.shiro.session.Session;
import org.apache.shiro.subject.PrincipalCollection;
import org.apache.shiro.subject.Subject;
import org.apache.shiro.subject.support.DisabledSessionException;
import org.apache.shiro.util.ThreadContext;
import org.eclipse.jetty.server.HttpConnection;

/**
 * Gives a login a new session id, against session fixation: somebody else can have obtained the
 * previous id, and set it as the user's cookie. Zeppelin does this for its own form. Shiro's
 * filters, Kerberos and pac4j do not.
 */
final class SessionRenewal {

  /** Shiro sets this attribute of a request when it creates a session. */
  private static final String CREATED =
      "org.apache.shiro.web.servlet.ShiroHttpServletRequest_REFERENCED_SESSION_IS_NEW";

  private SessionRenewal() {}

  /**
   * Replaces the session of the calling thread by one with the same attributes. Call this before
   * Shiro stores the user in it.
   */
  static void renewFor(PrincipalCollection user) {
    Subject subject = ThreadContext.getSubject();
    Session previous = subject == null ? null : subject.getSession(false);
    if (previous == null || isLoggedIn(subject, user) || wasCreatedByThisRequest()) {
      return;
    }
    Map<Object, Object> attributes = new HashMap<>();
    previous.getAttributeKeys().forEach(name -> attributes.put(name, previous.getAttribute(name)));
    previous.stop();
    Session renewed;
    try {
      renewed = subject.getSession(true);
    } catch (DisabledSessionException e) {
      // With the filter noSessionCreation, the login counts only for this request.
      return;
    }
    SessionForm.prepareLogin(renewed, attributes);
  }

  /** Kerberos logs in with each request, and pac4j with each renewed token. */
  private static boolean isLoggedIn(Subject subject, PrincipalCollection user) {
    return subject.isAuthenticated()
        && SessionForm.user(subject.getPrincipals()).equals(SessionForm.user(user));
  }

  private static boolean wasCreatedByThisRequest() {
    HttpConnection connection = HttpConnection.getCurrentConnection();
    return connection != null
        && connection.getHttpChannel().getRequest().getAttribute(CREATED) != null;
  }
}

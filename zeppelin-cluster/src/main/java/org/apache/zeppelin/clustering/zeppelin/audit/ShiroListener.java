// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.audit;

import java.security.Principal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.apache.shiro.authc.AbstractAuthenticator;
import org.apache.shiro.authc.AuthenticationException;
import org.apache.shiro.authc.AuthenticationInfo;
import org.apache.shiro.authc.AuthenticationListener;
import org.apache.shiro.authc.AuthenticationToken;
import org.apache.shiro.authc.UsernamePasswordToken;
import org.apache.shiro.mgt.DefaultSecurityManager;
import org.apache.shiro.mgt.SecurityManager;
import org.apache.shiro.mgt.SubjectFactory;
import org.apache.shiro.subject.PrincipalCollection;
import org.apache.shiro.subject.Subject;
import org.apache.zeppelin.clustering.audit.CallAudit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports logins and logouts to the audit log, whichever filter or resource makes them. Also begins
 * the audit of each request that reaches Shiro, so that a refusal by Shiro names its user. Thread
 * safe.
 */
final class ShiroListener implements AuthenticationListener {

  private static final Logger LOGGER = LoggerFactory.getLogger(ShiroListener.class);
  private static final String NOBODY = "anonymous";

  private final Calls calls;
  private final UnaryOperator<String> naming;

  /** Keeps the audit of each request. */
  @FunctionalInterface
  interface Calls {
    /**
     * Begins the audit of the calling thread's request, unless it has begun.
     *
     * @return empty if the log is off
     */
    Optional<CallAudit> begin(Supplier<String> user);
  }

  /**
   * @param naming changes a name as Zeppelin does
   */
  ShiroListener(Calls calls, UnaryOperator<String> naming) {
    this.calls = calls;
    this.naming = naming;
  }

  /** Call this before the first request. */
  void addTo(SecurityManager security) {
    if (!(security instanceof DefaultSecurityManager)
        || !(((DefaultSecurityManager) security).getAuthenticator()
            instanceof AbstractAuthenticator)) {
      LOGGER.warn(
          "The audit log lacks logins and Shiro's refusals: shiro.ini sets a security manager or"
              + " authenticator that does not extend Shiro's own");
      return;
    }
    DefaultSecurityManager manager = (DefaultSecurityManager) security;
    AbstractAuthenticator authenticator = (AbstractAuthenticator) manager.getAuthenticator();
    List<AuthenticationListener> all = new ArrayList<>(authenticator.getAuthenticationListeners());
    all.add(this);
    authenticator.setAuthenticationListeners(all);
    // Shiro creates a subject at the start of each request.
    SubjectFactory subjects = manager.getSubjectFactory();
    manager.setSubjectFactory(
        context -> {
          Subject subject = subjects.createSubject(context);
          calls.begin(() -> user(subject));
          return subject;
        });
  }

  private Optional<CallAudit> call() {
    return calls.begin(() -> NOBODY);
  }

  private String user(Subject subject) {
    try {
      return subject.isAuthenticated() ? name(subject.getPrincipal()) : NOBODY;
    } catch (RuntimeException e) {
      LOGGER.debug("The login has ended or cannot be read", e);
      return null;
    }
  }

  /** The text of a principal that is an object can contain tokens. */
  private String name(Object principal) {
    String name =
        principal instanceof Principal
            ? ((Principal) principal).getName()
            : String.valueOf(principal);
    return name == null ? null : naming.apply(name);
  }

  @Override
  public void onSuccess(AuthenticationToken token, AuthenticationInfo info) {
    PrincipalCollection principals = info.getPrincipals();
    if (principals != null && !principals.isEmpty()) {
      call().ifPresent(call -> call.loggedIn(name(principals.getPrimaryPrincipal())));
    }
  }

  @Override
  public void onFailure(AuthenticationToken token, AuthenticationException failure) {
    // The principal of other tokens can be the secret itself.
    boolean named = token instanceof UsernamePasswordToken;
    if (named && token.getPrincipal() == null) {
      // The filter authc tries each form before Zeppelin does, with other names for its fields.
      return;
    }
    String user = named ? name(token.getPrincipal()) : null;
    // The message of the exception can contain the token.
    call().ifPresent(call -> call.loginRefused(user, failure.getClass().getSimpleName()));
  }

  @Override
  public void onLogout(PrincipalCollection principals) {
    call().ifPresent(call -> call.loggedOut(name(principals.getPrimaryPrincipal())));
  }
}

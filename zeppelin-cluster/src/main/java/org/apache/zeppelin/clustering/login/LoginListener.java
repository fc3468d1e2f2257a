// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.login;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.apache.shiro.authc.AbstractAuthenticator;
import org.apache.shiro.authc.AuthenticationException;
import org.apache.shiro.authc.AuthenticationInfo;
import org.apache.shiro.authc.AuthenticationListener;
import org.apache.shiro.authc.AuthenticationToken;
import org.apache.shiro.authc.Authenticator;
import org.apache.shiro.authc.LockedAccountException;
import org.apache.shiro.mgt.AuthenticatingSecurityManager;
import org.apache.shiro.mgt.SecurityManager;
import org.apache.shiro.subject.PrincipalCollection;
import org.eclipse.jetty.http.HttpStatus;

/**
 * Sees each login before it counts, and before the audit log does. Gives it a new session id.
 * Thread safe.
 */
public final class LoginListener implements AuthenticationListener {

  private final Consumer<PrincipalCollection> accepted;

  private final AbstractAuthenticator authenticator;

  private LoginListener(
      AbstractAuthenticator authenticator, Consumer<PrincipalCollection> accepted) {
    this.authenticator = authenticator;
    this.accepted = accepted;
  }

  /**
   * Does nothing if shiro.ini sets an authenticator that does not extend Shiro's own.
   *
   * @param accepted gets the user whom a realm has accepted; an exception prevents the login
   */
  public static void addTo(SecurityManager security, Consumer<PrincipalCollection> accepted) {
    Authenticator checks =
        security instanceof AuthenticatingSecurityManager
            ? ((AuthenticatingSecurityManager) security).getAuthenticator()
            : security;
    if (checks instanceof AbstractAuthenticator) {
      AbstractAuthenticator usual = (AbstractAuthenticator) checks;
      List<AuthenticationListener> all = new ArrayList<>(usual.getAuthenticationListeners());
      all.add(0, new LoginListener(usual, accepted));
      usual.setAuthenticationListeners(all);
    }
  }

  @Override
  public void onSuccess(AuthenticationToken token, AuthenticationInfo info) {
    if (info.getPrincipals() != null && !info.getPrincipals().isEmpty()) {
      try {
        accepted.accept(info.getPrincipals());
      } catch (LoginUnavailableException e) {
        if (e.getCode() == HttpStatus.FORBIDDEN_403) {
          // Shiro reports only the refusals of realms.
          authenticator
              .getAuthenticationListeners()
              .forEach(each -> each.onFailure(token, new LockedAccountException()));
        }
        throw e;
      }
      SessionRenewal.renewFor(info.getPrincipals());
    }
  }

  @Override
  public void onFailure(AuthenticationToken token, AuthenticationException failure) {}

  @Override
  public void onLogout(PrincipalCollection principals) {}
}

// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.javax;

import java.util.Collection;
import javax.servlet.ServletRequest;
import javax.servlet.ServletResponse;
import org.apache.shiro.SecurityUtils;
import org.apache.shiro.authc.AuthenticationException;
import org.apache.shiro.authc.AuthenticationToken;
import org.apache.shiro.session.mgt.SimpleSession;
import org.apache.shiro.web.subject.support.WebDelegatingSubject;
import org.apache.zeppelin.clustering.hooks.TokenUser;

/** Represents the user of an API token in Shiro. Nothing of it outlives the request. */
final class TokenSubject extends WebDelegatingSubject implements TokenUser.Restricted {

  private final TokenUser user;

  TokenSubject(TokenUser user, ServletRequest request, ServletResponse response) {
    super(
        user.principals(),
        true,
        request.getRemoteAddr(),
        discardedSession(),
        false,
        request,
        response,
        SecurityUtils.getSecurityManager());
    this.user = user;
  }

  /** Some realms store the roles in the session. No session manager has this one. */
  private static SimpleSession discardedSession() {
    SimpleSession discarded = new SimpleSession();
    discarded.setId("token");
    return discarded;
  }

  @Override
  public boolean hasRole(String role) {
    // A realm whose principals are objects may expect its own class.
    return user.roles().contains(role) || (getPrincipal() instanceof String && super.hasRole(role));
  }

  @Override
  public boolean hasAllRoles(Collection<String> roles) {
    return roles.stream().allMatch(this::hasRole);
  }

  @Override
  public void login(AuthenticationToken token) {
    throw new AuthenticationException("A request with an API token cannot log in");
  }
}

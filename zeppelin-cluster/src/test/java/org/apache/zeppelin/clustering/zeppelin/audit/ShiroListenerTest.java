// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.audit;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertThrows;

import java.security.Principal;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.apache.shiro.authc.AuthenticationException;
import org.apache.shiro.authc.AuthenticationInfo;
import org.apache.shiro.authc.AuthenticationToken;
import org.apache.shiro.authc.BearerToken;
import org.apache.shiro.authc.SimpleAuthenticationInfo;
import org.apache.shiro.mgt.DefaultSecurityManager;
import org.apache.shiro.realm.AuthenticatingRealm;
import org.apache.shiro.subject.Subject;
import org.apache.zeppelin.clustering.audit.CallAudit;
import org.apache.zeppelin.clustering.audit.RecordedAudit;
import org.junit.Test;

/** Logins with a token whose principal is an object, as with OpenID Connect. */
public class ShiroListenerTest {

  private static final class Profile implements Principal {
    @Override
    public String getName() {
      return "Ann";
    }

    @Override
    public String toString() {
      return "secret of the profile";
    }
  }

  private static final class TokenRealm extends AuthenticatingRealm {
    private TokenRealm() {
      setAuthenticationTokenClass(BearerToken.class);
    }

    @Override
    protected AuthenticationInfo doGetAuthenticationInfo(AuthenticationToken token) {
      return new SimpleAuthenticationInfo(new Profile(), "right secret", getName());
    }
  }

  @Test
  public void linesHaveTheNameThatZeppelinUsesAndNoToken() {
    RecordedAudit audit = new RecordedAudit();
    CallAudit call = new CallAudit(audit.log(), "GET", "callback", Map.of(), "anonymous");
    DefaultSecurityManager security = new DefaultSecurityManager(new TokenRealm());
    try {
      new ShiroListener(user -> Optional.of(call), name -> name.toLowerCase(Locale.ROOT))
          .addTo(security);
      Subject subject = new Subject.Builder(security).buildSubject();
      assertThrows(
          AuthenticationException.class, () -> subject.login(new BearerToken("wrong secret")));
      subject.login(new BearerToken("right secret"));
      subject.logout();
    } finally {
      security.destroy();
    }
    assertEquals(
        List.of(
            "login refused GET callback IncorrectCredentialsException",
            "ann login ok GET callback",
            "ann logout ok GET callback"),
        audit.take());
  }
}

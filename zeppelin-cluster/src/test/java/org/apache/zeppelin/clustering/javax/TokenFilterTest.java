// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.javax;

import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.verifyNoMoreInteractions;
import static org.mockito.Mockito.when;

import java.io.IOException;
import java.util.List;
import java.util.Set;
import javax.servlet.FilterChain;
import javax.servlet.ServletOutputStream;
import javax.servlet.http.HttpServletRequest;
import javax.servlet.http.HttpServletResponse;
import org.apache.shiro.mgt.DefaultSecurityManager;
import org.apache.shiro.realm.SimpleAccountRealm;
import org.apache.shiro.subject.SimplePrincipalCollection;
import org.apache.shiro.util.ThreadContext;
import org.apache.zeppelin.clustering.hooks.ClusterAudit;
import org.apache.zeppelin.clustering.hooks.ClusterLogins;
import org.apache.zeppelin.clustering.hooks.TokenUser;
import org.junit.Test;

/** The cases that the tests on real servers do not have. */
public class TokenFilterTest {

  private final ClusterLogins logins = mock(ClusterLogins.class);
  private final TokenFilter filter = new TokenFilter(logins, mock(ClusterAudit.class));
  private final HttpServletResponse response = mock(HttpServletResponse.class);
  private final FilterChain chain = mock(FilterChain.class);

  /** Has the property of pac4j's filter. */
  public static final class Provider {
    private final String authorizers;

    Provider(String authorizers) {
      this.authorizers = authorizers;
    }

    public String getAuthorizers() {
      return authorizers;
    }
  }

  private HttpServletRequest send(String authorization) throws Exception {
    HttpServletRequest request = mock(HttpServletRequest.class);
    when(request.getHeader("Authorization")).thenReturn(authorization);
    filter.doFilter(request, response, chain);
    return request;
  }

  @Test
  public void theCredentialsOfRealmsPassUnchanged() throws Exception {
    for (String header : new String[] {null, "Bearer eyJh.zct_.c2ln", "Basic zct_1"}) {
      HttpServletRequest request = send(header);
      verify(chain).doFilter(request, response);
    }
    verifyNoMoreInteractions(logins, response);
  }

  @Test
  public void withoutAMajorityATokenIsNeitherAcceptedNorCalledInvalid() throws Exception {
    ServletOutputStream body = mock(ServletOutputStream.class);
    when(response.getOutputStream()).thenReturn(body);
    when(logins.userOfToken("zct_1")).thenThrow(new IOException("no majority"));
    send("bearer zct_1");
    verify(response).setStatus(503);
    verifyNoMoreInteractions(chain);
  }

  @Test
  public void rolesComeFromTheProviderAndFromOtherRealms() {
    SimpleAccountRealm directory = new SimpleAccountRealm("directory");
    directory.addAccount("ann", "spring", "staff");
    TokenUser ann =
        new TokenUser("1", "ann", new SimplePrincipalCollection("ann", ""), Set.of("analysts"));
    ThreadContext.bind(new DefaultSecurityManager(directory));
    try {
      TokenSubject subject = new TokenSubject(ann, mock(HttpServletRequest.class), response);
      assertTrue(subject.hasAllRoles(List.of("analysts", "staff")));
      assertFalse(subject.hasAllRoles(List.of("analysts", "admin")));
    } finally {
      ThreadContext.remove();
    }
  }

  @Test
  public void aTokenSkipsNoFilterThatChecksRights() {
    assertTrue(TokenFilter.admitsAllUsers(new Provider(null)));
    assertTrue(TokenFilter.admitsAllUsers(new Provider("csrfCheck, isAuthenticated")));
    assertFalse(TokenFilter.admitsAllUsers(new Provider("isAuthenticated,admins")));
    assertFalse(TokenFilter.admitsAllUsers(new Object()));
  }
}

// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.login;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertThrows;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyString;
import static org.mockito.Mockito.RETURNS_DEEP_STUBS;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import javax.naming.CommunicationException;
import javax.naming.InvalidNameException;
import javax.naming.NamingEnumeration;
import javax.naming.NamingException;
import javax.naming.directory.InvalidSearchFilterException;
import javax.naming.directory.SearchControls;
import javax.naming.directory.SearchResult;
import javax.naming.ldap.LdapContext;
import org.apache.shiro.authc.AuthenticationException;
import org.apache.shiro.authc.AuthenticationInfo;
import org.apache.shiro.authc.AuthenticationToken;
import org.apache.shiro.authc.SimpleAuthenticationInfo;
import org.apache.shiro.authc.UsernamePasswordToken;
import org.apache.shiro.authc.credential.AllowAllCredentialsMatcher;
import org.apache.shiro.mgt.DefaultSecurityManager;
import org.apache.shiro.realm.Realm;
import org.apache.shiro.realm.SimpleAccountRealm;
import org.apache.shiro.realm.ldap.DefaultLdapRealm;
import org.apache.shiro.realm.ldap.LdapContextFactory;
import org.apache.zeppelin.clustering.health.Operations;
import org.apache.zeppelin.clustering.servers.wire.FailingOperation;
import org.apache.zeppelin.realm.LdapRealm;
import org.junit.Test;

/** Has two realms, so that Shiro drops the cause of a failed login. */
public class WatchedRealmTest {

  private long seconds;

  /** Returns the causes that health gets after 20 s of logins with this answer of the directory. */
  private List<String> causes(NamingException answer) throws NamingException {
    LdapContextFactory directory = mock(LdapContextFactory.class);
    when(directory.getLdapContext(any(Object.class), any(Object.class))).thenThrow(answer);
    DefaultLdapRealm ldap = new DefaultLdapRealm();
    ldap.setContextFactory(directory);
    SimpleAccountRealm local = new SimpleAccountRealm("local");
    local.addAccount("ann", "spring");
    DefaultSecurityManager security = new DefaultSecurityManager(List.of(ldap, local));
    Operations operations = new Operations(() -> TimeUnit.SECONDS.toNanos(seconds));
    WatchedRealm.watchAll(security, operations);
    for (int i = 0; i < 10; i++) {
      seconds += 2;
      assertThrows(
          AuthenticationException.class,
          () -> security.authenticate(new UsernamePasswordToken("bob", "autumn")));
      UsernamePasswordToken ann = new UsernamePasswordToken("ann", "spring");
      assertEquals("ann", security.authenticate(ann).getPrincipals().getPrimaryPrincipal());
    }
    return operations.failing().stream()
        .map(FailingOperation::getCause)
        .collect(Collectors.toList());
  }

  @Test
  public void aDirectoryThatIsDownIsReportedWhileAnotherRealmWorks() throws NamingException {
    assertEquals(List.of("directory:389"), causes(new CommunicationException("directory:389")));
  }

  @Test
  public void wrongPasswordsAndNamesAreNotReported() throws NamingException {
    assertEquals(List.of(), causes(new javax.naming.AuthenticationException("error code 49")));
    assertEquals(List.of(), causes(new InvalidNameException("error code 34")));
  }

  /**
   * Returns the causes that health gets after 20 s of logins at Zeppelin's realm, which searches
   * for the user first, and drops the cause of a failure.
   */
  private List<String> causesOfSearch(Exception answer, String... names) throws Exception {
    LdapContextFactory directory = mock(LdapContextFactory.class, RETURNS_DEEP_STUBS);
    LdapContext system = mock(LdapContext.class);
    NamingEnumeration<SearchResult> found = mock();
    when(found.hasMore()).thenReturn(true);
    when(found.next()).thenReturn(mock(SearchResult.class));
    when(system.search(anyString(), anyString(), any(SearchControls.class))).thenReturn(found);
    when(directory.getSystemLdapContext()).thenReturn(system);
    LdapRealm ldap =
        new LdapRealm() {
          @Override
          protected AuthenticationInfo queryForAuthenticationInfo(
              AuthenticationToken token, LdapContextFactory factory) {
            getUserDn((String) token.getPrincipal());
            return new SimpleAuthenticationInfo(token.getPrincipal(), "", getName());
          }
        };
    ldap.setContextFactory(directory);
    ldap.setCredentialsMatcher(new AllowAllCredentialsMatcher());
    ldap.setUserSearchBase("ou=people");
    ldap.setUserSearchAttributeName("uid");
    Operations operations = new Operations(() -> TimeUnit.SECONDS.toNanos(seconds));
    Realm realm = new WatchedRealm(ldap, operations);
    for (String name : List.of("ann", "bob")) {
      realm.getAuthenticationInfo(new UsernamePasswordToken(name, "right"));
    }
    if (answer == null) {
      when(found.hasMore()).thenReturn(false);
    } else {
      when(directory.getSystemLdapContext()).thenThrow(answer);
    }
    for (int i = 0; i < 10; i++) {
      seconds += 2;
      AuthenticationToken token = new UsernamePasswordToken(names[i % names.length], "right");
      assertThrows(RuntimeException.class, () -> realm.getAuthenticationInfo(token));
    }
    return operations.failing().stream()
        .map(FailingOperation::getCause)
        .collect(Collectors.toList());
  }

  @Test
  public void anErrorThatIsNotAboutTheUserIsReportedWhateverItsCause() throws Exception {
    assertEquals(
        List.of("Hit NamingException: directory:389"),
        causesOfSearch(new CommunicationException("directory:389"), "eve"));
    assertEquals(List.of("no pool"), causesOfSearch(new IllegalStateException("no pool"), "eve"));
  }

  @Test
  public void aRefusedSystemAccountIsReportedWhenItHitsUsersWhoHaveLoggedInBefore()
      throws Exception {
    assertEquals(
        List.of("Illegal principal name: bob"),
        causesOfSearch(new javax.naming.AuthenticationException("error code 49"), "ann", "bob"));
  }

  @Test
  public void mistypedNamesAndOneDeletedAccountAreNotReported() throws Exception {
    assertEquals(List.of(), causesOfSearch(null, "anne", "bobby", "ann"));
    assertEquals(List.of(), causesOfSearch(new InvalidSearchFilterException("Unbalanced"), "a("));
  }
}

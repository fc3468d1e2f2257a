// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.javax;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertThrows;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyString;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import java.util.Set;
import javax.naming.AuthenticationException;
import javax.naming.CommunicationException;
import javax.naming.NamingEnumeration;
import javax.naming.NamingException;
import javax.naming.directory.SearchControls;
import javax.naming.directory.SearchResult;
import javax.naming.ldap.LdapContext;
import org.apache.shiro.SecurityUtils;
import org.apache.shiro.mgt.DefaultSecurityManager;
import org.apache.shiro.realm.ldap.JndiLdapContextFactory;
import org.apache.shiro.realm.ldap.LdapContextFactory;
import org.apache.zeppelin.conf.ZeppelinConfiguration;
import org.apache.zeppelin.realm.LdapRealm;
import org.apache.zeppelin.service.ShiroAuthenticationService;
import org.junit.After;
import org.junit.Before;
import org.junit.Test;
import org.mockito.stubbing.OngoingStubbing;

/** Failures of Zeppelin's realm for LDAP. LdapIT has a real directory that hangs and ends. */
public class RoleLookupTest {

  private static final String BASE = "dc=example,dc=com";

  private final LdapContextFactory connections = mock(LdapContextFactory.class);
  private final LdapContext directory = mock(LdapContext.class);
  private final LdapRealm realm = new LdapRealm();
  private RoleLookup lookup;

  @Before
  public void configure() throws Exception {
    when(connections.getSystemLdapContext()).thenReturn(directory);
    realm.setContextFactory(connections);
    realm.setAuthorizationEnabled(true);
    realm.setMemberAttributeValueTemplate("uid={0}," + BASE);
    realm.setSearchBase(BASE);
    realm.setGroupSearchBase(BASE);
    SecurityUtils.setSecurityManager(new DefaultSecurityManager(realm));
    ShiroAuthenticationService zeppelin =
        new ShiroAuthenticationService(ZeppelinConfiguration.create());
    lookup = new RoleLookup(() -> zeppelin);
  }

  @After
  public void removeConfiguration() {
    SecurityUtils.setSecurityManager(null);
  }

  private OngoingStubbing<NamingEnumeration<SearchResult>> whenSearched() throws NamingException {
    return when(directory.search(anyString(), anyString(), any(SearchControls.class)));
  }

  /** Otherwise all users would lose their roles while the directory server restarts. */
  @Test
  public void aDirectoryThatCannotBeReachedIsNoAnswer() throws NamingException {
    when(connections.getSystemLdapContext()).thenThrow(new CommunicationException());
    assertThrows(IllegalStateException.class, () -> lookup.of("ann"));
  }

  @Test
  public void aSearchThatTimesOutOnAWorkingConnectionIsNoAnswer() throws NamingException {
    whenSearched().thenThrow(new NamingException("LDAP response read timed out"));
    assertThrows(IllegalStateException.class, () -> lookup.of("ann"));
  }

  @Test
  public void aUserWithoutGroupsCostsOneSearch() throws NamingException {
    assertEquals(Set.of(), lookup.of("ann"));
    verify(directory).search(anyString(), anyString(), any(SearchControls.class));
  }

  @Test
  public void aUserWhomTheDirectoryLacksHasNoRoles() throws NamingException {
    realm.setUserSearchAttributeName("uid");
    realm.setUserSearchBase(BASE);
    NamingEnumeration<SearchResult> nothing = mock();
    whenSearched().thenReturn(nothing);
    assertEquals(Set.of(), lookup.of("ann"));
  }

  @Test
  public void anExpiredPasswordOfTheSystemUserIsNoAnswer() throws NamingException {
    when(connections.getSystemLdapContext()).thenThrow(new AuthenticationException());
    assertThrows(IllegalStateException.class, () -> lookup.of("ann"));
  }

  @Test
  public void aDirectoryThatRefusesAnAnonymousSearchGivesNoRoles() throws NamingException {
    JndiLdapContextFactory anonymous = mock(JndiLdapContextFactory.class);
    when(anonymous.getSystemLdapContext()).thenReturn(directory);
    realm.setContextFactory(anonymous);
    whenSearched().thenThrow(new NamingException("[LDAP: error code 1 - bind first]"));
    assertEquals(Set.of(), lookup.of("ann"));
  }

  @Test
  public void aRealmWithoutRolesNeedsNoDirectory() throws NamingException {
    realm.setAuthorizationEnabled(false);
    when(connections.getSystemLdapContext()).thenThrow(new CommunicationException());
    assertEquals(Set.of(), lookup.of("ann"));
  }
}

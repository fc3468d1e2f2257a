// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.javax;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertThrows;

import com.unboundid.ldap.listener.InMemoryDirectoryServer;
import com.unboundid.ldap.listener.InMemoryDirectoryServerConfig;
import com.unboundid.ldap.listener.interceptor.InMemoryInterceptedSearchRequest;
import com.unboundid.ldap.listener.interceptor.InMemoryInterceptedSimpleBindRequest;
import com.unboundid.ldap.listener.interceptor.InMemoryOperationInterceptor;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import javax.naming.Context;
import org.apache.shiro.SecurityUtils;
import org.apache.shiro.mgt.DefaultSecurityManager;
import org.apache.shiro.realm.ldap.JndiLdapContextFactory;
import org.apache.zeppelin.clustering.Slow;
import org.apache.zeppelin.clustering.metadata.Await;
import org.apache.zeppelin.conf.ZeppelinConfiguration;
import org.apache.zeppelin.realm.LdapRealm;
import org.apache.zeppelin.service.ShiroAuthenticationService;
import org.junit.After;
import org.junit.Before;
import org.junit.Test;
import org.junit.experimental.categories.Category;

/** Zeppelin's realm for LDAP with a real directory server. */
public class RoleLookupTest {

  private static final String BASE = "dc=example,dc=com";
  private static final String SYSTEM_USER = "cn=zeppelin";

  /** The server does not answer before this is 0. */
  private volatile CountDownLatch hanging = new CountDownLatch(0);

  private final JndiLdapContextFactory connections = new JndiLdapContextFactory();
  private InMemoryDirectoryServer directory;
  private RoleLookup lookup;

  private final class Hanging extends InMemoryOperationInterceptor {
    @Override
    public void processSimpleBindRequest(InMemoryInterceptedSimpleBindRequest request) {
      Await.open(hanging);
    }

    @Override
    public void processSearchRequest(InMemoryInterceptedSearchRequest request) {
      Await.open(hanging);
    }
  }

  @Before
  public void configure() throws Exception {
    InMemoryDirectoryServerConfig config = new InMemoryDirectoryServerConfig(BASE);
    config.addAdditionalBindCredentials(SYSTEM_USER, "secret");
    config.addInMemoryOperationInterceptor(new Hanging());
    directory = new InMemoryDirectoryServer(config);
    directory.add("dn: " + BASE, "objectClass: domain", "dc: example");
    directory.add(
        "dn: cn=admins," + BASE,
        "objectClass: groupOfNames",
        "cn: admins",
        "member: uid=ann," + BASE);
    directory.startListening();

    Map<String, String> environment = new HashMap<>();
    environment.put(Context.INITIAL_CONTEXT_FACTORY, "com.sun.jndi.ldap.LdapCtxFactory");
    environment.put("com.sun.jndi.ldap.read.timeout", "3000");
    connections.setEnvironment(environment);
    connections.setUrl("ldap://localhost:" + directory.getListenPort());
    connections.setSystemUsername(SYSTEM_USER);
    connections.setSystemPassword("secret");
    LdapRealm realm = new LdapRealm();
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
    hanging.countDown();
    directory.shutDown(true);
    SecurityUtils.setSecurityManager(null);
  }

  @Test
  public void aUserHasTheRolesOfTheDirectory() {
    assertEquals(Set.of("admins"), lookup.of("ann"));
    assertEquals(Set.of(), lookup.of("bob"));
  }

  /** Otherwise all users would lose their roles while the directory server restarts. */
  @Test
  public void aDirectoryThatCannotBeReachedIsNoAnswer() {
    assertEquals(Set.of("admins"), lookup.of("ann"));
    directory.shutDown(true);
    assertThrows(IllegalStateException.class, () -> lookup.of("ann"));
  }

  /** The connection that the realm has used before seems to be usable. */
  @Category(Slow.class)
  @Test
  public void aDirectoryThatDoesNotAnswerIsNoAnswer() {
    assertEquals(Set.of("admins"), lookup.of("ann"));
    hanging = new CountDownLatch(1);
    assertThrows(IllegalStateException.class, () -> lookup.of("ann"));
  }

  @Test
  public void aDirectoryThatRefusesTheSystemUserGivesNoRoles() {
    connections.setSystemPassword("wrong");
    assertEquals(Set.of(), lookup.of("ann"));
  }
}

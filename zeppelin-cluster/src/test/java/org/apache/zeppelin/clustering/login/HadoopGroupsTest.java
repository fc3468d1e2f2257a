// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.login;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyString;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import java.io.File;
import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.Proxy;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.ArrayList;
import java.util.Hashtable;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import javax.naming.CommunicationException;
import javax.naming.Context;
import javax.naming.NamingEnumeration;
import javax.naming.NamingException;
import javax.naming.directory.BasicAttributes;
import javax.naming.directory.DirContext;
import javax.naming.directory.SearchResult;
import javax.naming.spi.InitialContextFactory;
import org.apache.shiro.mgt.DefaultSecurityManager;
import org.apache.shiro.realm.AuthorizingRealm;
import org.apache.shiro.subject.PrincipalCollection;
import org.apache.shiro.subject.SimplePrincipalCollection;
import org.apache.zeppelin.clustering.Slow;
import org.apache.zeppelin.clustering.health.Operations;
import org.apache.zeppelin.clustering.zeppelin.interpreters.Libraries;
import org.apache.zeppelin.realm.LdapRealm;
import org.junit.After;
import org.junit.Before;
import org.junit.Test;
import org.junit.experimental.categories.Category;
import org.junit.runner.RunWith;
import org.junit.runners.Parameterized;

/** Zeppelin's realms with Hadoop's own classes. The test takes the part of the directory server. */
@Category(Slow.class)
@RunWith(Parameterized.class)
public class HadoopGroupsTest {

  private static final long MAX_AGE = 10_000;
  private static final String REALMS = "org.apache.zeppelin.realm.";
  private static final String MAPPING = "hadoop.security.group.mapping";
  private static final Map<String, String> CORE_SITE =
      Map.of(
          MAPPING,
          "org.apache.hadoop.security.LdapGroupsMapping",
          MAPPING + ".ldap.url",
          "ldap://localhost",
          MAPPING + ".ldap.ctx.factory.class",
          Directory.class.getName(),
          MAPPING + ".ldap.search.attr.memberof",
          "memberOf");
  private static final PrincipalCollection ANN = new SimplePrincipalCollection("ann", "sso");

  private static volatile boolean down;

  private final AtomicLong now = new AtomicLong();
  private final UserRoles roles =
      new UserRoles(this::lookUp, name -> name, new Operations(now::get), MAX_AGE, now::get);
  private final ClassLoader usual = Thread.currentThread().getContextClassLoader();
  private final String realmClass;
  private URLClassLoader hadoop;
  private AuthorizingRealm realm;
  private DefaultSecurityManager shiro;
  private Object groups;

  public HadoopGroupsTest(String realmClass) {
    this.realmClass = REALMS + realmClass;
  }

  @Parameterized.Parameters(name = "{0}")
  public static List<String> realms() {
    return List.of("jwt.KnoxJwtRealm", "kerberos.KerberosRealm");
  }

  /** Has only ann, in the group admin. */
  public static final class Directory implements InitialContextFactory {
    @Override
    public Context getInitialContext(Hashtable<?, ?> settings) throws NamingException {
      DirContext connection = mock(DirContext.class);
      when(connection.search(anyString(), anyString(), any(Object[].class), any()))
          .then(call -> search(call.<Object[]>getArgument(2)[0]));
      return connection;
    }

    private static NamingEnumeration<?> search(Object user) throws NamingException {
      if (down) {
        throw new CommunicationException("connection closed");
      }
      SearchResult ann = new SearchResult("ann", null, new BasicAttributes("memberOf", "cn=admin"));
      ann.setNameInNamespace("cn=ann");
      return mock(
          NamingEnumeration.class,
          call -> call.getMethod().getName().startsWith("has") ? user.equals("ann") : ann);
    }
  }

  @Before
  public void configure() throws Exception {
    down = false;
    hadoop = withHadoop();
    Thread.currentThread().setContextClassLoader(hadoop);
    Class<?> settings = hadoop.loadClass("org.apache.hadoop.conf.Configuration");
    Object site = settings.getConstructor().newInstance();
    for (Map.Entry<String, String> each : CORE_SITE.entrySet()) {
      settings
          .getMethod("set", String.class, String.class)
          .invoke(site, each.getKey(), each.getValue());
    }
    groups =
        hadoop
            .loadClass("org.apache.hadoop.security.Groups")
            .getConstructor(settings)
            .newInstance(site);
    // The start of the realm for Kerberos would need a keytab.
    realm = (AuthorizingRealm) hadoop.loadClass(realmClass).getConstructor().newInstance();
    field(realm, "hadoopGroups").set(realm, groups);
    shiro = new DefaultSecurityManager(realm);
    roles.adapt(shiro);
  }

  /** Loads Zeppelin's realms again, together with Hadoop. */
  private URLClassLoader withHadoop() throws Exception {
    List<URL> urls = new ArrayList<>();
    urls.add(LdapRealm.class.getProtectionDomain().getCodeSource().getLocation());
    for (File jar :
        Libraries.of("org.apache.hadoop", "hadoop-client-runtime", "3.3.6").toFile().listFiles()) {
      urls.add(jar.toURI().toURL());
    }
    ClassLoader withoutRealms =
        new ClassLoader(usual) {
          @Override
          protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            if (name.startsWith(REALMS)) {
              throw new ClassNotFoundException(name);
            }
            return super.loadClass(name, resolve);
          }
        };
    return new URLClassLoader(urls.toArray(new URL[0]), withoutRealms);
  }

  private static Field field(Object owner, String name) throws NoSuchFieldException {
    Field field = owner.getClass().getDeclaredField(name);
    field.setAccessible(true);
    return field;
  }

  @After
  public void close() throws IOException {
    roles.close();
    Thread.currentThread().setContextClassLoader(usual);
    hadoop.close();
  }

  /** Zeppelin asks for each role of the section [roles]. */
  private Set<String> lookUp(String user) {
    PrincipalCollection name = new SimplePrincipalCollection(user, "sso");
    Optional.ofNullable(realm.getAuthorizationCache()).ifPresent(cache -> cache.remove(name));
    return shiro.hasRole(name, "admin") ? Set.of("admin") : Set.of();
  }

  private void expireHadoopsCache() throws ReflectiveOperationException {
    groups.getClass().getMethod("refresh").invoke(groups);
  }

  @Test
  public void aUserWithoutGroupsIsNoFailure() {
    assertEquals(Set.of(), roles.require("eve"));
  }

  @Test
  public void anOutageOfTheDirectoryKeepsTheLastRolesAndThenIsAnError() throws Exception {
    assertEquals(Set.of("admin"), roles.require("ann"));
    down = true;
    expireHadoopsCache();
    now.addAndGet(MAX_AGE);
    assertEquals(Set.of("admin"), roles.require("ann"));
    assertTrue(shiro.hasRole(ANN, "admin"));

    now.addAndGet(ExpiringCache.KEEP_NANOS);
    assertThrows(DirectoryException.class, () -> roles.require("ann"));
    assertThrows(DirectoryException.class, () -> shiro.hasRole(ANN, "admin"));
  }

  /** For 30 s, Hadoop answers that a user has no groups, without asking again. */
  @Test
  public void theRolesReturnWithTheDirectory() {
    down = true;
    assertEquals(Optional.empty(), roles.known("ann"));
    down = false;
    now.addAndGet(MAX_AGE);
    assertEquals(Set.of("admin"), roles.require("ann"));
  }

  @Test
  public void aFailureOfAnotherMappingIsAnError() throws Exception {
    Field mapping = field(groups, "impl");
    mapping.set(
        groups,
        Proxy.newProxyInstance(
            hadoop,
            new Class<?>[] {mapping.getType()},
            (proxy, method, arguments) -> {
              if (method.getName().equals("getGroups")) {
                throw new IOException("Cannot run program bash");
              }
              return null;
            }));
    assertThrows(DirectoryException.class, () -> roles.require("ann"));
  }
}

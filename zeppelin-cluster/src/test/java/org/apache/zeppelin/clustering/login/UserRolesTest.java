// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.login;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;

import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.shiro.authc.AuthenticationInfo;
import org.apache.shiro.authc.AuthenticationToken;
import org.apache.shiro.authz.AuthorizationException;
import org.apache.shiro.authz.AuthorizationInfo;
import org.apache.shiro.authz.SimpleAuthorizationInfo;
import org.apache.shiro.cache.MemoryConstrainedCacheManager;
import org.apache.shiro.mgt.DefaultSecurityManager;
import org.apache.shiro.realm.ldap.AbstractLdapRealm;
import org.apache.shiro.realm.ldap.LdapContextFactory;
import org.apache.shiro.subject.PrincipalCollection;
import org.apache.shiro.subject.SimplePrincipalCollection;
import org.apache.zeppelin.clustering.health.Operations;
import org.junit.After;
import org.junit.Before;
import org.junit.Test;

/** Shiro with a cacheManager and a realm for a directory, whose answers the test decides. */
public class UserRolesTest {

  private static final long MAX_AGE = 10_000;
  private static final PrincipalCollection ANN = new SimplePrincipalCollection("ann", "ad");

  private final AtomicLong now = new AtomicLong();
  private final AtomicInteger searches = new AtomicInteger();
  private final Directory realm = new Directory();
  private final DefaultSecurityManager shiro = new DefaultSecurityManager(realm);
  private final UserRoles roles =
      new UserRoles(this::lookUp, name -> name, new Operations(now::get), MAX_AGE, now::get);

  /** Null while the directory is down. */
  private volatile Set<String> groups = Set.of("admin");

  private final class Directory extends AbstractLdapRealm {
    @Override
    protected AuthorizationInfo doGetAuthorizationInfo(PrincipalCollection principals) {
      return queryForAuthorizationInfo(principals, null);
    }

    @Override
    protected AuthorizationInfo queryForAuthorizationInfo(
        PrincipalCollection principals, LdapContextFactory connections) {
      searches.incrementAndGet();
      if (groups == null) {
        throw new AuthorizationException("down");
      }
      return new SimpleAuthorizationInfo(groups);
    }

    @Override
    protected AuthenticationInfo queryForAuthenticationInfo(
        AuthenticationToken token, LdapContextFactory connections) {
      throw new UnsupportedOperationException();
    }
  }

  /** Zeppelin asks for each role of groupRolesMap. */
  private Set<String> lookUp(String user) {
    realm.getAuthorizationCache().remove(ANN);
    return Stream.of("admin", "analysts", "sales")
        .filter(role -> shiro.hasRole(ANN, role))
        .collect(Collectors.toSet());
  }

  @Before
  public void configure() {
    shiro.setCacheManager(new MemoryConstrainedCacheManager());
    roles.adapt(shiro);
  }

  @After
  public void close() {
    roles.close();
  }

  @Test
  public void oneSearchServesTheMaximumAgeAndNoLonger() {
    assertTrue(shiro.hasRole(ANN, "admin"));
    assertFalse(shiro.hasRole(ANN, "sales"));
    groups = Set.of();
    now.addAndGet(MAX_AGE - 1);
    assertEquals(Set.of("admin"), roles.require("ann"));
    assertEquals(1, searches.get());
    now.incrementAndGet();
    assertFalse(realm.hasRole(ANN, "admin"));
    assertFalse(shiro.hasRole(ANN, "admin"));
  }

  @Test
  public void aRealmThatExpectsItsOwnPrincipalIsNoOutage() {
    Function<String, Set<String>> casting =
        user -> {
          throw new IllegalStateException(new ClassCastException());
        };
    try (UserRoles own =
        new UserRoles(casting, name -> name, new Operations(now::get), MAX_AGE, now::get)) {
      assertEquals(Set.of(), own.require("ann"));
    }
  }

  @Test
  public void aLoginReadsTheRolesAgain() {
    roles.require("ann");
    groups = Set.of("sales");
    roles.loggedIn(ANN);
    assertEquals(Set.of("sales"), roles.require("ann"));
  }

  @Test
  public void theLastRolesGrantForALimitedTimeAndNeverDeny() {
    roles.require("ann");
    groups = null;
    now.addAndGet(ExpiringCache.KEEP_NANOS - 1);
    assertTrue(shiro.hasRole(ANN, "admin"));
    assertThrows(DirectoryException.class, () -> shiro.hasRole(ANN, "sales"));
    now.incrementAndGet();
    assertThrows(DirectoryException.class, () -> shiro.hasRole(ANN, "admin"));
    assertThrows(DirectoryException.class, () -> roles.require("ann"));
    assertEquals(Optional.empty(), roles.known("ann"));

    groups = Set.of("admin");
    now.addAndGet(MAX_AGE);
    assertEquals(Set.of("admin"), roles.require("ann"));
  }
}

// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.login;

import com.google.common.base.Throwables;
import com.google.common.base.Ticker;
import com.google.common.cache.CacheBuilder;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;
import org.apache.shiro.authz.AuthorizationInfo;
import org.apache.shiro.authz.ModularRealmAuthorizer;
import org.apache.shiro.cache.MapCache;
import org.apache.shiro.mgt.AuthorizingSecurityManager;
import org.apache.shiro.mgt.SecurityManager;
import org.apache.shiro.realm.AuthorizingRealm;
import org.apache.shiro.realm.Realm;
import org.apache.shiro.realm.ldap.AbstractLdapRealm;
import org.apache.shiro.realm.ldap.DefaultLdapRealm;
import org.apache.shiro.subject.PrincipalCollection;
import org.apache.shiro.subject.Subject;
import org.apache.shiro.util.ThreadContext;
import org.apache.zeppelin.clustering.health.Operations;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives the roles of users by their names, and limits the age of all cached roles. Where shiro.ini
 * names a directory server, or a realm with Hadoop's groups, REST calls and {@code roles[...]} use
 * these roles too. Zeppelin would ask several times for each call, and take a failure for a lack of
 * roles.
 *
 * <p>Thread safe.
 */
public final class UserRoles implements AutoCloseable {

  private static final Logger LOGGER = LoggerFactory.getLogger(UserRoles.class);

  private final ExpiringCache<String, Set<String>> cache;
  private final long maxAgeNanos;
  private final LongSupplier nanoTicker;
  private final UnaryOperator<String> naming;

  /** True on the threads of the cache, which ask the realms. */
  private final ThreadLocal<Boolean> lookingUp = ThreadLocal.withInitial(() -> false);

  private final List<HadoopGroups> hadoop = new CopyOnWriteArrayList<>();
  private volatile boolean hasDirectory;

  /**
   * @param lookup asks the realms of this server; may block or throw
   * @param naming converts a principal's name to Zeppelin's name of the user
   * @param nanoTicker monotonic clock in nanoseconds
   */
  public UserRoles(
      Function<String, Set<String>> lookup,
      UnaryOperator<String> naming,
      Operations operations,
      long maxAgeNanos,
      LongSupplier nanoTicker) {
    this.naming = naming;
    this.maxAgeNanos = maxAgeNanos;
    this.nanoTicker = nanoTicker;
    this.cache =
        new ExpiringCache<>(
            "cluster-roles",
            user -> {
              lookingUp.set(true);
              return operations.count(
                  Operations.Kind.ROLES, user, () -> checked(lookup, user), Optional::of);
            },
            Set.of(),
            maxAgeNanos,
            nanoTicker);
  }

  private Set<String> checked(Function<String, Set<String>> lookup, String user) {
    Set<String> roles = byName(lookup, user);
    // Either a failure has passed, or no group of the user is a role.
    boolean repeats = roles.isEmpty() && hadoop.stream().anyMatch(groups -> groups.finds(user));
    return repeats ? byName(lookup, user) : roles;
  }

  /** A realm that expects its own class of principal has its roles kept with the login. */
  private static Set<String> byName(Function<String, Set<String>> lookup, String user) {
    try {
      return lookup.apply(user);
    } catch (RuntimeException e) {
      Throwable cause = Throwables.getRootCause(e);
      if (cause instanceof ClassCastException || cause instanceof NullPointerException) {
        LOGGER.debug("A realm has no roles for a name user={}", user, e);
        return Set.of();
      }
      throw e;
    }
  }

  /** Call this before the first request. */
  public void adapt(SecurityManager security) {
    if (!(security instanceof AuthorizingSecurityManager)) {
      return;
    }
    AuthorizingSecurityManager manager = (AuthorizingSecurityManager) security;
    for (Realm realm : Objects.requireNonNullElse(manager.getRealms(), List.<Realm>of())) {
      Optional<HadoopGroups> groups = HadoopGroups.of(realm);
      groups.ifPresent(hadoop::add);
      boolean directory =
          realm instanceof AbstractLdapRealm
              || realm instanceof DefaultLdapRealm
              || groups.isPresent();
      hasDirectory |= directory;
      if (realm instanceof AuthorizingRealm) {
        AuthorizingRealm authorizing = (AuthorizingRealm) realm;
        // A cacheManager would keep roles until a logout on this server.
        if (directory || authorizing.getAuthorizationCache() != null) {
          authorizing.setAuthorizationCache(new MapCache<>(realm.getName(), aging()));
        }
      }
    }
    if (hasDirectory && manager.getAuthorizer().getClass() == ModularRealmAuthorizer.class) {
      manager.setAuthorizer(
          new ByName(((ModularRealmAuthorizer) manager.getAuthorizer()).getRealms()));
    }
  }

  private Map<Object, AuthorizationInfo> aging() {
    Ticker ticker =
        new Ticker() {
          @Override
          public long read() {
            return nanoTicker.getAsLong();
          }
        };
    return CacheBuilder.newBuilder()
        .ticker(ticker)
        .expireAfterWrite(Duration.ofNanos(maxAgeNanos))
        .<Object, AuthorizationInfo>build()
        .asMap();
  }

  /** Empty if the roles are unknown. For loops over users, which must not wait for long. */
  public Optional<Set<String>> known(String user) {
    return cache.find(user, false).map(found -> found.value);
  }

  /**
   * @throws DirectoryException if the roles are unknown
   */
  public Set<String> require(String user) {
    return find(user).value;
  }

  private ExpiringCache.Found<Set<String>> find(String user) {
    return cache.find(user, true).orElseThrow(() -> new DirectoryException(user));
  }

  /** Users expect a new role after a new login. */
  public void loggedIn(PrincipalCollection principals) {
    nameIn(principals).ifPresent(cache::expire);
  }

  /** The user of the calling thread's request; empty if Zeppelin should ask the realms itself. */
  public Optional<String> userOfRequest() {
    if (!hasDirectory || lookingUp.get()) {
      return Optional.empty();
    }
    return Optional.ofNullable(ThreadContext.getSubject())
        .filter(Subject::isAuthenticated)
        .map(Subject::getPrincipals)
        .flatMap(this::nameIn);
  }

  /** Empty for principals that are objects, which have their roles in them. */
  private Optional<String> nameIn(PrincipalCollection principals) {
    return Optional.of(principals)
        .filter(all -> !all.isEmpty() && SessionForm.areText(all.asList()))
        .map(all -> naming.apply((String) all.getPrimaryPrincipal()));
  }

  @Override
  public void close() {
    cache.close();
  }

  /** Answers the filters of {@code [urls]}. Only an answer of the directory can deny a role. */
  private final class ByName extends ModularRealmAuthorizer {

    ByName(Collection<Realm> realms) {
      super(realms);
    }

    @Override
    public boolean hasRole(PrincipalCollection principals, String role) {
      Optional<String> user = lookingUp.get() ? Optional.empty() : nameIn(principals);
      if (user.isEmpty()) {
        return super.hasRole(principals, role);
      }
      ExpiringCache.Found<Set<String>> roles = find(user.get());
      if (roles.value.contains(role)) {
        return true;
      }
      if (!roles.current) {
        throw new DirectoryException(user.get());
      }
      // Zeppelin lists only the roles of one realm, or those of the section [roles].
      return super.hasRole(principals, role);
    }
  }
}

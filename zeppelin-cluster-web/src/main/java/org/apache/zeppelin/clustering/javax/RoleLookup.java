// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.javax;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.Optional;
import java.util.Set;
import javax.inject.Provider;
import javax.naming.NameNotFoundException;
import javax.naming.NamingException;
import javax.naming.NoPermissionException;
import javax.naming.ldap.LdapContext;
import org.apache.shiro.SecurityUtils;
import org.apache.shiro.mgt.RealmSecurityManager;
import org.apache.shiro.realm.AuthorizingRealm;
import org.apache.shiro.realm.Realm;
import org.apache.shiro.realm.ldap.JndiLdapContextFactory;
import org.apache.shiro.realm.ldap.LdapContextFactory;
import org.apache.shiro.realm.ldap.LdapUtils;
import org.apache.shiro.session.Session;
import org.apache.shiro.session.mgt.SimpleSession;
import org.apache.shiro.subject.PrincipalCollection;
import org.apache.shiro.subject.SimplePrincipalCollection;
import org.apache.shiro.subject.Subject;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.realm.LdapRealm;
import org.apache.zeppelin.service.AuthenticationService;
import org.apache.zeppelin.service.NoAuthenticationService;

/**
 * Finds the roles of a user who has logged in on another server. It lets Zeppelin read them from
 * this server's Shiro configuration. Thread-safe.
 */
@TouchesZeppelin("look up the roles of who makes a call that another server passes on")
final class RoleLookup {

  private static final String NOBODY = "anonymous";

  /** Zeppelin also reads roles from this class only, and not from its subclasses. */
  private static final String LDAP_REALM = "org.apache.zeppelin.realm.LdapRealm";

  /** That realm sets this attribute of the session when it has read the roles. */
  private static final String READ = "subject.userRoles";

  /** The result codes with which directories refuse an anonymous search. */
  private static final String REFUSAL = "(?s).*LDAP: error code (1|8|48|49|53) .*";

  private final Provider<AuthenticationService> authentication;

  RoleLookup(Provider<AuthenticationService> authentication) {
    this.authentication = authentication;
  }

  /**
   * Returns an empty set if Zeppelin runs without logins or if the user is anonymous.
   *
   * @throws IllegalStateException if a directory server does not answer
   */
  Set<String> of(String user) {
    AuthenticationService service = authentication.get();
    if (service instanceof NoAuthenticationService || NOBODY.equals(user)) {
      return Set.of();
    }
    RealmSecurityManager manager = (RealmSecurityManager) SecurityUtils.getSecurityManager();
    SimplePrincipalCollection principals = new SimplePrincipalCollection();
    for (Realm realm : manager.getRealms()) {
      principals.add(user, realm.getName());
    }
    for (Realm realm : manager.getRealms()) {
      // Otherwise the ages of two caches would add up.
      if (realm instanceof AuthorizingRealm) {
        Optional.ofNullable(((AuthorizingRealm) realm).getAuthorizationCache())
            .ifPresent(cache -> cache.remove(principals));
      }
    }
    // Some realms store the roles in the session. This session is discarded.
    Session session = new SimpleSession();
    Subject subject =
        new Subject.Builder(manager)
            .principals(principals)
            .authenticated(true)
            .session(session)
            .buildSubject();
    Set<String> roles = subject.execute(service::getAssociatedRoles);
    for (Realm realm : manager.getRealms()) {
      if (roles.isEmpty()
          && session.getAttribute(READ) == null
          && realm.getClass().getName().equals(LDAP_REALM)
          && hasRoles((LdapRealm) realm, user)) {
        // The failure has passed, or Zeppelin has not asked this realm.
        return subject.execute(service::getAssociatedRoles);
      }
    }
    return roles;
  }

  /** Zeppelin's realm for LDAP returns no roles after any failure. This repeats its search. */
  private static boolean hasRoles(LdapRealm realm, String user) {
    if (!realm.isAuthorizationEnabled()) {
      return false;
    }
    LdapContext context = null;
    Throwable failure;
    try {
      LdapContextFactory connections = realm.getContextFactory();
      context = connections.getSystemLdapContext();
      Method search =
          realm
              .getClass()
              .getDeclaredMethod(
                  "rolesFor",
                  PrincipalCollection.class,
                  String.class,
                  LdapContext.class,
                  LdapContextFactory.class,
                  Session.class);
      search.setAccessible(true);
      PrincipalCollection name = new SimplePrincipalCollection(user, realm.getName());
      Object roles = search.invoke(realm, name, user, context, connections, new SimpleSession());
      return !((Set<?>) roles).isEmpty();
    } catch (InvocationTargetException e) {
      failure = e.getCause();
    } catch (NamingException | ReflectiveOperationException e) {
      failure = e;
    } finally {
      LdapUtils.closeContext(context);
    }
    if (isAnswer(failure, realm.getContextFactory())) {
      return false;
    }
    throw new IllegalStateException(
        "The directory server does not answer, or refuses Zeppelin", failure);
  }

  /**
   * False also for timeouts, busy servers and an expired password, not only for lost connections.
   */
  private static boolean isAnswer(Throwable failure, LdapContextFactory connections) {
    // Without an account of its own, Zeppelin never gets roles from such a directory.
    boolean anonymous =
        connections instanceof JndiLdapContextFactory
            && ((JndiLdapContextFactory) connections).getSystemUsername() == null;
    return (anonymous && String.valueOf(failure.getMessage()).matches(REFUSAL))
        || failure instanceof NoPermissionException
        || failure instanceof NameNotFoundException
        // The realm does not find the user.
        || String.valueOf(failure.getMessage()).startsWith("Illegal principal name");
  }
}

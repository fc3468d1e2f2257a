// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.login;

import com.google.common.base.Throwables;
import java.io.IOException;
import java.lang.reflect.Method;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import javax.naming.CommunicationException;
import javax.naming.NamingException;
import javax.naming.NoPermissionException;
import javax.naming.ServiceUnavailableException;
import org.apache.shiro.authc.AuthenticationException;
import org.apache.shiro.authc.AuthenticationInfo;
import org.apache.shiro.authc.AuthenticationToken;
import org.apache.shiro.authc.Authenticator;
import org.apache.shiro.authc.LogoutAware;
import org.apache.shiro.authc.pam.ModularRealmAuthenticator;
import org.apache.shiro.mgt.AuthenticatingSecurityManager;
import org.apache.shiro.mgt.SecurityManager;
import org.apache.shiro.realm.Realm;
import org.apache.shiro.subject.PrincipalCollection;
import org.apache.zeppelin.clustering.health.Operations;
import org.apache.zeppelin.clustering.hooks.ClusterLogins;
import org.eclipse.jetty.server.HttpConnection;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports to health whether a realm can check logins. Shiro answers a directory server that is down
 * like a wrong password, and with several realms it drops the cause. Thread-safe.
 */
public final class WatchedRealm implements Realm, LogoutAware {

  private static final Logger LOGGER = LoggerFactory.getLogger(WatchedRealm.class);

  /** The class of SQL errors for invalid data, such as a name with a forbidden character. */
  private static final String INVALID_DATA = "22";

  private static final Pattern PLAIN_NAME = Pattern.compile("\\w[\\w.@-]{0,99}");

  private final Realm realm;
  private final Operations operations;

  /** The names that the realm has accepted. Guarded by this, like the next field. */
  private final Set<String> known = new HashSet<>();

  /** Those of them that it has not found since its last success. */
  private final Set<String> vanished = new HashSet<>();

  WatchedRealm(Realm realm, Operations operations) {
    this.realm = realm;
    this.operations = operations;
  }

  /** Changes only what checks passwords. A site's own authenticator may need its own realms. */
  public static void watchAll(SecurityManager security, Operations operations) {
    Authenticator checks =
        security instanceof AuthenticatingSecurityManager
            ? ((AuthenticatingSecurityManager) security).getAuthenticator()
            : security;
    if (checks.getClass() != ModularRealmAuthenticator.class) {
      LOGGER.info("Health does not cover logins: shiro.ini sets its own authenticator");
      return;
    }
    try {
      // shiro.ini can give the authenticator fewer realms than the security manager has.
      Method getRealms = ModularRealmAuthenticator.class.getDeclaredMethod("getRealms");
      getRealms.setAccessible(true);
      Collection<?> realms = (Collection<?>) getRealms.invoke(checks);
      List<Realm> watched = new ArrayList<>();
      for (Object each : realms == null ? List.of() : realms) {
        watched.add(
            each instanceof WatchedRealm
                ? (Realm) each
                : new WatchedRealm((Realm) each, operations));
      }
      ((ModularRealmAuthenticator) checks).setRealms(watched);
    } catch (ReflectiveOperationException e) {
      LOGGER.warn("Health does not cover logins: this release of Shiro is not supported", e);
    }
  }

  @Override
  public String getName() {
    return realm.getName();
  }

  @Override
  public boolean supports(AuthenticationToken token) {
    return realm.supports(token);
  }

  @Override
  public AuthenticationInfo getAuthenticationInfo(AuthenticationToken token) {
    AuthenticationInfo info =
        operations.count(
            Operations.Kind.LOGIN,
            getName(),
            () -> realm.getAuthenticationInfo(token),
            failure -> fault(token, failure).map(WatchedRealm::tellRequest));
    if (info != null) {
      plainName(token).ifPresent(this::accepted);
    }
    return info;
  }

  /** Zeppelin would answer as to a wrong password. */
  private static Throwable tellRequest(Throwable fault) {
    HttpConnection connection = HttpConnection.getCurrentConnection();
    if (connection != null) {
      connection.getHttpChannel().getRequest().setAttribute(ClusterLogins.REALM_FAILED, true);
    }
    return fault;
  }

  /** Empty for an input that a realm may not expect. */
  private static Optional<String> plainName(AuthenticationToken token) {
    return Optional.ofNullable(token.getPrincipal())
        .filter(name -> name instanceof String && token.getCredentials() != null)
        .map(Object::toString)
        .filter(PLAIN_NAME.asMatchPredicate());
  }

  private synchronized void accepted(String name) {
    // The realm works, so these accounts were deleted.
    known.removeAll(vanished);
    vanished.clear();
    known.add(name);
  }

  /** Returns no message with a name that may be a mistyped password. */
  private Optional<Throwable> fault(AuthenticationToken token, Throwable failure) {
    Optional<Throwable> outage =
        Throwables.getCausalChain(failure).stream().filter(WatchedRealm::isOutage).findFirst();
    if (outage.isPresent() || failure instanceof AuthenticationException) {
      return outage;
    }
    // The realm has not judged the password. Zeppelin's LdapRealm drops the cause.
    return plainName(token).filter(name -> isNoMistakeOf(name, failure)).map(any -> failure);
  }

  /**
   * An error with the name is about its account, unless several accounts that have worked get it.
   */
  private synchronized boolean isNoMistakeOf(String name, Throwable failure) {
    Pattern word = Pattern.compile("(?i)(?<!\\w)" + Pattern.quote(name) + "(?!\\w)");
    if (!word.matcher(failure.getMessage() + " " + Throwables.getRootCause(failure).getMessage())
        .find()) {
      return true;
    }
    if (known.contains(name)) {
      vanished.add(name);
    }
    return vanished.contains(name) && vanished.size() > 1;
  }

  /** Anybody can try to log in, so no name or password may lead to one of these. */
  private static boolean isOutage(Throwable cause) {
    if (cause instanceof SQLException) {
      return !String.valueOf(((SQLException) cause).getSQLState()).startsWith(INVALID_DATA);
    }
    return cause instanceof IOException
        || cause instanceof LinkageError
        || cause instanceof NoPermissionException
        || cause instanceof CommunicationException
        || cause instanceof ServiceUnavailableException
        || (cause instanceof NamingException
            && String.valueOf(cause.getMessage()).startsWith("LDAP response read timed out"));
  }

  @Override
  public void onLogout(PrincipalCollection principals) {
    if (realm instanceof LogoutAware) {
      ((LogoutAware) realm).onLogout(principals);
    }
  }

  @Override
  public String toString() {
    return realm.toString();
  }
}

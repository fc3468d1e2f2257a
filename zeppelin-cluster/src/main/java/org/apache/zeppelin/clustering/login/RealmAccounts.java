// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.login;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.apache.shiro.SecurityUtils;
import org.apache.shiro.UnavailableSecurityManagerException;
import org.apache.shiro.authc.AuthenticationException;
import org.apache.shiro.authc.UnknownAccountException;
import org.apache.shiro.authc.UsernamePasswordToken;
import org.apache.shiro.authz.Authorizer;
import org.apache.shiro.config.Ini;
import org.apache.shiro.mgt.RealmSecurityManager;
import org.apache.shiro.realm.Realm;
import org.apache.shiro.realm.SimpleAccountRealm;
import org.apache.shiro.realm.jdbc.JdbcRealm;
import org.apache.shiro.realm.text.IniRealm;
import org.apache.shiro.realm.text.PropertiesRealm;
import org.apache.shiro.subject.PrincipalCollection;
import org.apache.zeppelin.clustering.metadata.wire.LoginPrincipal;

/**
 * Checks whether the account of a user who is logged in still exists.
 *
 * <p>Only realms that answer without the password are asked: those of {@code [users]} and text
 * files, and JDBC. A directory server might lock an account after attempts with a wrong password,
 * so its accounts count as present.
 *
 * <p>Thread safe. Waits up to 2 s for a database. If that does not answer, the last result counts
 * for up to 5 min, and then the account counts as present.
 */
public final class RealmAccounts implements Function<LoginPrincipal, Account>, AutoCloseable {

  /** Shiro's name for the realm of {@code [users]}. */
  private static final String INI_REALM = "iniRealm";

  private final ExpiringCache<LoginPrincipal, Account> inDatabase;

  /**
   * @param maxAgeNanos how long the result of a database is used; 0 disables the cache
   * @param nanoTicker monotonic clock in nanoseconds
   */
  public RealmAccounts(long maxAgeNanos, LongSupplier nanoTicker) {
    this.inDatabase =
        new ExpiringCache<>(
            "cluster-accounts", RealmAccounts::ask, Account.PRESENT, maxAgeNanos, nanoTicker);
  }

  /**
   * True once Shiro has read its configuration. With some releases of Zeppelin, that happens late.
   */
  public static boolean isConfigured() {
    try {
      return SecurityUtils.getSecurityManager() != null;
    } catch (UnavailableSecurityManagerException e) {
      return false;
    }
  }

  @Override
  public Account apply(LoginPrincipal principal) {
    if (!isConfigured()) {
      return Account.PRESENT;
    }
    // The other realms answer at once. They must do so even while all lookups in a database hang.
    boolean database =
        realms().stream()
            .anyMatch(r -> r instanceof JdbcRealm && r.getName().equals(principal.getRealm()));
    return database ? inDatabase.get(principal) : ask(principal);
  }

  @Override
  public void close() {
    inDatabase.close();
  }

  private static Collection<Realm> realms() {
    return ((RealmSecurityManager) SecurityUtils.getSecurityManager()).getRealms();
  }

  /**
   * Returns the roles that realms read from principals that are objects, sorted. Other servers
   * cannot look them up by the user's name. As in Zeppelin, only those in {@code [roles]} count.
   */
  static List<String> rolesOfObjects(PrincipalCollection principals) {
    return isConfigured() ? rolesOfObjects(realms(), principals) : List.of();
  }

  static List<String> rolesOfObjects(Collection<Realm> realms, PrincipalCollection principals) {
    Set<String> listed = new TreeSet<>();
    List<Authorizer> issuers = new ArrayList<>();
    for (Realm realm : realms) {
      Ini ini = realm instanceof IniRealm ? ((IniRealm) realm).getIni() : null;
      if (ini != null && ini.containsKey(IniRealm.ROLES_SECTION_NAME)) {
        listed.addAll(ini.get(IniRealm.ROLES_SECTION_NAME).keySet());
      }
      if (realm instanceof Authorizer
          && !SessionForm.areText(principals.fromRealm(realm.getName()))) {
        issuers.add((Authorizer) realm);
      }
    }
    listed.removeIf(role -> issuers.stream().noneMatch(realm -> realm.hasRole(principals, role)));
    return new ArrayList<>(listed);
  }

  private static Account ask(LoginPrincipal principal) {
    return find(realms(), principal);
  }

  static Account find(Collection<Realm> realms, LoginPrincipal principal) {
    for (Realm realm : realms) {
      if (realm.getName().equals(principal.getRealm())) {
        return find(realm, principal.getName());
      }
    }
    // Shiro creates this realm only if its configuration has the section [users] or [roles].
    return principal.getRealm().equals(INI_REALM) ? Account.ABSENT_AT_START : Account.PRESENT;
  }

  private static Account find(Realm realm, String name) {
    if (realm instanceof SimpleAccountRealm) {
      if (((SimpleAccountRealm) realm).accountExists(name)) {
        return Account.PRESENT;
      }
      // A PropertiesRealm reads its file again after a change.
      return realm instanceof PropertiesRealm ? Account.ABSENT : Account.ABSENT_AT_START;
    }
    if (!(realm instanceof JdbcRealm)) {
      return Account.PRESENT;
    }
    try {
      realm.getAuthenticationInfo(new UsernamePasswordToken(name, ""));
      return Account.PRESENT;
    } catch (UnknownAccountException e) {
      return Account.ABSENT;
    } catch (AuthenticationException e) {
      // The password is wrong, so the account exists; or the database does not answer.
      return Account.PRESENT;
    }
  }
}

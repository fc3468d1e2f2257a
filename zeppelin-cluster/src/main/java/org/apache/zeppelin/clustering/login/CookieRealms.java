// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.login;

import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import org.apache.shiro.mgt.RealmSecurityManager;
import org.apache.shiro.mgt.SecurityManager;
import org.apache.shiro.realm.Realm;
import org.apache.shiro.subject.PrincipalCollection;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.wire.LoginPrincipal;

/**
 * Enforces lock-outs in the realms of Kerberos and Knox. They accept a signed cookie or a ticket
 * without asking whether the account still exists. Only the clock of another machine could tell
 * whether that was issued before a lock-out, so none counts until the lock-out is lifted.
 *
 * <p>Thread safe.
 */
public final class CookieRealms {

  static final String KERBEROS = "org.apache.zeppelin.realm.kerberos.KerberosRealm";
  static final String KNOX = "org.apache.zeppelin.realm.jwt.KnoxJwtRealm";

  /** The realm for Kerberos gives its principals this name instead of its own. */
  private static final String KERBEROS_NAME = "org.apache.zeppelin.realm.kerberos.KerberosToken";

  private final Metadata metadata;
  private final UnaryOperator<String> naming;
  private final Set<String> realms = ConcurrentHashMap.newKeySet();

  /**
   * @param naming converts a principal's name to Zeppelin's name of the user
   */
  public CookieRealms(Metadata metadata, UnaryOperator<String> naming) {
    this.metadata = metadata;
    this.naming = naming;
  }

  /** Call this before the first request. */
  public void findIn(SecurityManager security) {
    Collection<Realm> all =
        security instanceof RealmSecurityManager
            ? ((RealmSecurityManager) security).getRealms()
            : null;
    for (Realm realm : Objects.requireNonNullElse(all, List.<Realm>of())) {
      for (Class<?> type = realm.getClass(); type != null; type = type.getSuperclass()) {
        if (type.getName().equals(KERBEROS)) {
          realms.add(KERBEROS_NAME);
        } else if (type.getName().equals(KNOX)) {
          realms.add(realm.getName());
        }
      }
    }
  }

  /** True if shiro.ini has such a realm. */
  public boolean arePresent() {
    return !realms.isEmpty();
  }

  /**
   * True if the principal is of such a realm and locked out, as far as this server has applied the
   * log. This also ends a login that was made at the same time as the lock-out.
   */
  public boolean isLockedOut(LoginPrincipal principal) {
    return realms.contains(principal.getRealm())
        && LockedOutUsers.has(metadata.local(), naming.apply(principal.getName()));
  }

  /** Refuses the request with status 403 if a realm has accepted a user who is locked out. */
  public void admit(PrincipalCollection principals) {
    for (LoginPrincipal principal : SessionForm.asText(principals)) {
      String user = naming.apply(principal.getName());
      // Another server may just have lifted the lock-out.
      if (isLockedOut(principal)
          && LoginUnavailableException.rethrow(() -> LockedOutUsers.has(metadata.latest(), user))) {
        throw LoginUnavailableException.lockedOut(user);
      }
    }
  }
}

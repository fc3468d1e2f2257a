// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.login;

import org.apache.shiro.SecurityUtils;
import org.apache.shiro.mgt.RealmSecurityManager;
import org.apache.shiro.realm.SimpleAccountRealm;

/** The roles that Shiro's own files define. A directory server cannot be asked for all roles. */
public final class KnownRoles {

  private KnownRoles() {}

  public static boolean has(String name) {
    return RealmAccounts.isConfigured()
        && ((RealmSecurityManager) SecurityUtils.getSecurityManager())
            .getRealms().stream()
                .filter(SimpleAccountRealm.class::isInstance)
                .anyMatch(realm -> ((SimpleAccountRealm) realm).roleExists(name));
  }
}

// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.web;

import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.apache.zeppelin.clustering.hooks.ClusterRest.Asker;

/**
 * Decides which users may view and change the cluster. If Zeppelin has logins, administrators may
 * do both, and other users see only their own notes and processes. Without logins, every user may
 * do everything, as in Zeppelin itself.
 */
public final class Rights {

  private final Supplier<Set<String>> adminRoles;

  /**
   * @param adminRoles an administrator needs all; several only while the servers differ
   */
  public Rights(Supplier<Set<String>> adminRoles) {
    this.adminRoles = adminRoles;
  }

  /** Returns the reason to refuse a call; empty if the call is allowed. */
  Optional<Outcome> refusal(Route.Access access, Asker asker) {
    if (!asker.hasToLogIn() || access == Route.Access.EVERYBODY) {
      return Optional.empty();
    }
    if (!asker.loggedIn()) {
      return Optional.of(Outcome.NOT_LOGGED_IN);
    }
    if (access == Route.Access.USERS || administers(asker)) {
      return Optional.empty();
    }
    return Optional.of(
        Outcome.forbidden(
            "User "
                + asker.name()
                + " may not administer the cluster. This requires the role "
                + String.join(" and the role ", adminRoles.get())
                + " (zeppelin.cluster.admin.role)"));
  }

  /** Returns whether the user may view and change everything. */
  boolean administers(Asker asker) {
    return !asker.hasToLogIn() || (asker.loggedIn() && asker.roles().containsAll(adminRoles.get()));
  }

  /** Returns the user's name and roles. */
  static Set<String> names(Asker asker) {
    Set<String> names = new HashSet<>(asker.roles());
    names.add(asker.name());
    return names;
  }

  /** Returns the administrator as the subject of a sentence for other users. */
  static String administrator(Asker asker) {
    return asker.hasToLogIn() ? "administrator " + asker.name() : "an administrator";
  }
}

// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.login;

import java.util.List;
import org.apache.zeppelin.clustering.metadata.Blocking;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.records.Flag;

/**
 * Remembers the users whose logins an administrator has ended, until they log in again. Most realms
 * cannot tell whether an account still exists. With {@link CookieRealms}, the user cannot log in
 * until an administrator lifts the lock-out.
 */
public final class LockedOutUsers {

  private LockedOutUsers() {}

  /** Blocks until the user is recorded. */
  public static void add(Metadata metadata, String user) {
    Blocking.await(metadata.commit(List.of(Schema.LOCKED_OUT_USERS.put(user, Flag.SET))));
  }

  /** Call this when the user has logged in. Does not block. */
  @SuppressWarnings("FutureReturnValueIgnored") // The user's next page repeats a failed removal.
  public static void remove(Metadata metadata, String user) {
    if (has(metadata.local(), user)) {
      metadata.commit(List.of(Schema.LOCKED_OUT_USERS.remove(user)));
    }
  }

  /** Blocks until the lock-out has ended. Returns false if there was none. */
  public static boolean lift(Metadata metadata, String user) {
    boolean present = has(metadata.latest(), user);
    if (present) {
      Blocking.await(metadata.commit(List.of(Schema.LOCKED_OUT_USERS.remove(user))));
    }
    return present;
  }

  /** The names, sorted. */
  public static List<String> all(MetadataView view) {
    return List.copyOf(view.versions(Schema.LOCKED_OUT_USERS).keySet());
  }

  public static boolean has(MetadataView view, String user) {
    return view.has(Schema.LOCKED_OUT_USERS, user);
  }
}

// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.login;

import java.util.List;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.metadata.Blocking;
import org.apache.zeppelin.clustering.metadata.EntryCommands;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.state.Keys;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.EntryValue;
import org.apache.zeppelin.clustering.metadata.wire.LockEntry;
import org.apache.zeppelin.clustering.metadata.wire.PutCommand;

/**
 * Remembers the users whose logins an administrator has ended, until they log in again. Most realms
 * cannot tell whether an account still exists. With {@link CookieRealms}, the user cannot log in
 * until an administrator lifts the lock-out.
 */
public final class LockedOutUsers {

  private static final String PREFIX = Keys.LOCK_PREFIX + "locked-out/";

  private LockedOutUsers() {}

  /** Blocks until the user is recorded. */
  public static void add(Metadata metadata, String user) {
    EntryValue mark = EntryValue.lock(new LockEntry("", ""));
    Blocking.await(metadata.commit(List.of(Command.put(new PutCommand(PREFIX + user, mark)))));
  }

  /** Call this when the user has logged in. Does not block. */
  @SuppressWarnings("FutureReturnValueIgnored") // The user's next page repeats a failed removal.
  public static void remove(Metadata metadata, String user) {
    if (has(metadata.local(), user)) {
      metadata.commit(List.of(EntryCommands.remove(PREFIX + user)));
    }
  }

  /** Blocks until the lock-out has ended. Returns false if there was none. */
  public static boolean lift(Metadata metadata, String user) {
    boolean present = has(metadata.latest(), user);
    if (present) {
      Blocking.await(metadata.commit(List.of(EntryCommands.remove(PREFIX + user))));
    }
    return present;
  }

  /** The names, sorted. */
  public static List<String> all(MetadataView view) {
    return view.list(PREFIX).stream()
        .map(entry -> entry.getKey().substring(PREFIX.length()))
        .sorted()
        .collect(Collectors.toList());
  }

  public static boolean has(MetadataView view, String user) {
    return view.version(PREFIX + user) > 0;
  }
}

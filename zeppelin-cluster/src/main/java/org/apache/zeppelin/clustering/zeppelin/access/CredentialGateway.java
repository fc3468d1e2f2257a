// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.access;

import java.io.IOException;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.WeakHashMap;
import org.apache.zeppelin.clustering.access.Edits;
import org.apache.zeppelin.clustering.access.SharedCredentials;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.scheduler.JobProgressPoller;
import org.apache.zeppelin.user.UserCredentials;

/**
 * Executes Zeppelin's reads and changes of user credentials on the replicated credentials. Thread
 * safe; methods block.
 */
@TouchesZeppelin("use the credentials that are committed")
public final class CredentialGateway {

  private final SharedCredentials shared;

  /**
   * The contents of each object when {@link #get} returned it. {@link #put} commits only the
   * differences, and so keeps changes that other servers made meanwhile.
   */
  private final Map<UserCredentials, Map<String, String>> given =
      Collections.synchronizedMap(new WeakHashMap<>());

  public CredentialGateway(SharedCredentials shared) {
    this.shared = shared;
  }

  public UserCredentials get(String user) throws IOException {
    Map<String, String> stored = named(user) ? read(user) : Map.of();
    UserCredentials credentials = CredentialJson.credentials(stored);
    given.put(credentials, stored);
    return credentials;
  }

  /** The credentials for a run, as of this log index or a later one. */
  public UserCredentials at(String user, long index) throws IOException {
    return CredentialJson.credentials(named(user) ? shared.at(user, index) : Map.of());
  }

  public void put(String user, UserCredentials credentials) throws IOException {
    Map<String, String> edited = CredentialJson.stored(credentials);
    Map<String, String> copied = given.get(credentials);
    shared.change(user, present -> copied == null ? edited : Edits.onto(copied, edited, present));
    given.put(credentials, edited);
  }

  /** Removes all credentials of the user. Returns them, or null if there were none. */
  public UserCredentials remove(String user) throws IOException {
    Map<String, String> before = shared.change(user, present -> Map.of());
    return before.isEmpty() ? null : CredentialJson.credentials(before);
  }

  /** Removes the user's credentials for one data source. Returns false if there were none. */
  public boolean remove(String user, String entity) throws IOException {
    return shared
        .change(
            user,
            present -> {
              Map<String, String> rest = new HashMap<>(present);
              rest.remove(entity);
              return rest;
            })
        .containsKey(entity);
  }

  /**
   * Zeppelin reads the credentials for each poll of a run's progress, twice a second. This server's
   * copy is at least as new as the one that the run has got.
   */
  private Map<String, String> read(String user) throws IOException {
    boolean polls = Thread.currentThread() instanceof JobProgressPoller;
    return polls ? shared.local(user) : shared.of(user);
  }

  private static boolean named(String user) {
    return user != null && !user.isEmpty();
  }
}

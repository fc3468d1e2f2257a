// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.access;

import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.zeppelin.clustering.access.LocalCredentials;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.threads.ThreadFlag;
import org.apache.zeppelin.user.Credentials;
import org.apache.zeppelin.user.UserCredentials;

/**
 * Copies committed credentials into Zeppelin's own {@link Credentials}, which also writes them to
 * Zeppelin's file.
 */
@TouchesZeppelin("keep Zeppelin's own credentials as they are committed")
public final class ZeppelinCredentials implements LocalCredentials {

  private final ThreadFlag following = new ThreadFlag();

  /**
   * The users whose last copy has failed: Zeppelin changes its memory before it writes its file.
   */
  private final Set<String> unsaved = ConcurrentHashMap.newKeySet();

  private volatile Credentials credentials;
  private volatile Map<String, Map<String, String>> before = Map.of();

  /** Called when Zeppelin has read its credentials file. */
  public void loaded(Credentials made, Map<String, UserCredentials> stored) {
    Map<String, Map<String, String>> copy = new HashMap<>();
    stored.forEach((user, each) -> copy.put(user, CredentialJson.stored(each)));
    before = copy;
    credentials = made;
  }

  /** The credentials that Zeppelin gives to a paragraph of the user. */
  public UserCredentials of(String user) throws IOException {
    return credentials.getUserCredentials(user);
  }

  /**
   * Returns true while the calling thread copies committed credentials into Zeppelin. Zeppelin then
   * executes the change itself.
   */
  public boolean following() {
    return following.isSet();
  }

  @Override
  public Map<String, Map<String, String>> before() {
    return before;
  }

  @Override
  public void follow(String user, Map<String, String> stored) throws IOException {
    following.run(() -> copy(user, stored));
  }

  private void copy(String user, Map<String, String> stored) throws IOException {
    boolean same =
        unsaved.add(user)
            && CredentialJson.stored(credentials.getUserCredentials(user)).equals(stored);
    if (!same && stored.isEmpty()) {
      credentials.removeUserCredentials(user);
    } else if (!same) {
      credentials.putUserCredentials(user, CredentialJson.credentials(stored));
    }
    unsaved.remove(user);
  }
}

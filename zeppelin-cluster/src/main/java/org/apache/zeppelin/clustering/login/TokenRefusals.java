// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.login;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.apache.zeppelin.clustering.metadata.Blocking;
import org.apache.zeppelin.clustering.metadata.EntryCommands;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.state.Keys;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.Entry;
import org.apache.zeppelin.clustering.metadata.wire.EntryValue;
import org.apache.zeppelin.clustering.metadata.wire.LockEntry;
import org.apache.zeppelin.clustering.words.Words;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records which servers lack the account of an API token, and deletes the token when all members
 * do. One outdated {@code shiro.ini} must not destroy a secret that nobody can create again.
 *
 * <p>Thread safe. Methods fail with a {@code MetadataException} if there is no majority.
 */
public final class TokenRefusals {
  private static final Logger LOGGER = LoggerFactory.getLogger(TokenRefusals.class);

  /** Followed by the digest of a token, a slash and a server. The entry has user and server. */
  private static final String PREFIX = Keys.LOCK_PREFIX + "refused-token/";

  private final Metadata metadata;
  private final LoginEntries entries;

  TokenRefusals(Metadata metadata, LoginEntries entries) {
    this.metadata = metadata;
    this.entries = entries;
  }

  /** Returns the users whose tokens a server refuses, by the id of the server. */
  public static Map<String, Set<String>> usersByServer(MetadataView view) {
    Map<String, Set<String>> users = new TreeMap<>();
    for (Entry entry : view.list(PREFIX)) {
      LockEntry refusal = entry.getValue().getLock();
      if (view.version(tokenKey(entry)) != 0) {
        users
            .computeIfAbsent(refusal.getOwnerSession(), any -> new TreeSet<>())
            .add(refusal.getOwner());
      }
    }
    return users;
  }

  private static String prefix(Entry token) {
    return PREFIX + token.getKey().substring(Keys.TOKEN_PREFIX.length()) + "/";
  }

  private static String tokenKey(Entry refusal) {
    String key = refusal.getKey();
    return Keys.TOKEN_PREFIX + key.substring(PREFIX.length(), key.indexOf('/', PREFIX.length()));
  }

  boolean isRefusedSomewhere(Entry token) {
    return !metadata.local().versions(prefix(token)).isEmpty();
  }

  /** Records that this server lacks the account. Commits only what has changed. */
  void refuse(Entry token, String user) {
    String server = metadata.serverId();
    String id = ApiTokens.id(token.getKey());
    Set<String> refusing = new HashSet<>(metadata.local().versions(prefix(token)).keySet());
    boolean first = refusing.add(server);
    List<String> members = metadata.status().servers();
    if (members.contains(server) && refusing.containsAll(members)) {
      LOGGER.warn(
          "API token revoked: no server has the account token={} user={}",
          id,
          Words.printable(user));
      entries.removeAll(List.of(token));
    } else if (first) {
      LOGGER.warn(
          "API token refused: this server has no account for the user token={} user={}",
          id,
          Words.printable(user));
      commit(
          EntryCommands.set(
              prefix(token) + server, 0, EntryValue.lock(new LockEntry(user, server))));
    }
  }

  /** Checks the tokens that any server refuses, and deletes the records that are out of date. */
  void sweep(Predicate<Entry> lacksAccount) {
    MetadataView view = metadata.local();
    for (Entry entry : view.list(PREFIX)) {
      LockEntry refusal = entry.getValue().getLock();
      String server = refusal.getOwnerSession();
      Optional<Entry> token = entries.known(tokenKey(entry));
      if (token.filter(lacksAccount).isPresent()) {
        refuse(token.get(), refusal.getOwner());
      } else if (token.isEmpty()
          || server.equals(metadata.serverId())
          || !metadata.status().servers().contains(server)) {
        entries.removeUnchanged(entry.getKey(), entry.getVersion());
      }
    }
  }

  /** After a conflict, another thread has written the same. */
  private void commit(Command command) {
    Blocking.await(metadata.commit(List.of(command)));
  }
}

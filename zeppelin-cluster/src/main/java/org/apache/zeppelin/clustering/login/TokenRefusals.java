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
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.metadata.Blocking;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.records.TokenRefusal;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.TokenEntry;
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

  private final Metadata metadata;
  private final LoginEntries<TokenEntry> entries;
  private final LoginEntries<TokenRefusal> refusals;

  TokenRefusals(Metadata metadata, LoginEntries<TokenEntry> entries) {
    this.metadata = metadata;
    this.entries = entries;
    this.refusals = new LoginEntries<>(Schema.TOKEN_REFUSALS, entries);
  }

  /** Returns the users whose tokens a server refuses, by the id of the server. */
  public static Map<String, Set<String>> usersByServer(MetadataView view) {
    Map<String, Set<String>> users = new TreeMap<>();
    for (Row<TokenRefusal> entry : view.rows(Schema.TOKEN_REFUSALS)) {
      TokenRefusal refusal = entry.value();
      if (view.has(Schema.TOKENS, tokenKey(entry))) {
        users.computeIfAbsent(refusal.server(), any -> new TreeSet<>()).add(refusal.user());
      }
    }
    return users;
  }

  private static String prefix(Row<TokenEntry> token) {
    return token.id() + "/";
  }

  private static String tokenKey(Row<TokenRefusal> refusal) {
    return refusal.id().substring(0, refusal.id().indexOf('/'));
  }

  boolean isRefusedSomewhere(Row<TokenEntry> token) {
    return !refusingServers(token).isEmpty();
  }

  private Set<String> refusingServers(Row<TokenEntry> token) {
    return metadata.local().rows(Schema.TOKEN_REFUSALS, prefix(token)).stream()
        .map(row -> row.value().server())
        .collect(Collectors.toCollection(HashSet::new));
  }

  /** Records that this server lacks the account. Commits only what has changed. */
  void refuse(Row<TokenEntry> token, String user) {
    String server = metadata.serverId();
    String id = ApiTokens.id(token.id());
    Set<String> refusing = refusingServers(token);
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
      commit(Schema.TOKEN_REFUSALS.set(prefix(token) + server, 0, new TokenRefusal(user, server)));
    }
  }

  /** Checks the tokens that any server refuses, and deletes the records that are out of date. */
  void sweep(Predicate<Row<TokenEntry>> lacksAccount) {
    MetadataView view = metadata.local();
    for (Row<TokenRefusal> entry : view.rows(Schema.TOKEN_REFUSALS)) {
      TokenRefusal refusal = entry.value();
      String server = refusal.server();
      Optional<Row<TokenEntry>> token = entries.known(tokenKey(entry));
      if (token.filter(lacksAccount).isPresent()) {
        refuse(token.get(), refusal.user());
      } else if (token.isEmpty()
          || server.equals(metadata.serverId())
          || !metadata.status().servers().contains(server)) {
        refusals.removeUnchanged(entry.id(), entry.version());
      }
    }
  }

  /** After a conflict, another thread has written the same. */
  private void commit(Command command) {
    Blocking.await(metadata.commit(List.of(command)));
  }
}

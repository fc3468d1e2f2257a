// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.login;

import com.google.common.io.BaseEncoding;
import java.security.Principal;
import java.security.SecureRandom;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.shiro.session.InvalidSessionException;
import org.apache.shiro.session.Session;
import org.apache.shiro.subject.PrincipalCollection;
import org.apache.shiro.subject.SimplePrincipalCollection;
import org.apache.shiro.subject.Subject;
import org.apache.shiro.util.ThreadContext;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.hooks.TokenUser;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.state.RecoveryMark;
import org.apache.zeppelin.clustering.metadata.wire.LoginEntry;
import org.apache.zeppelin.clustering.metadata.wire.LoginPrincipal;
import org.apache.zeppelin.clustering.metadata.wire.TokenEntry;
import org.apache.zeppelin.clustering.words.Words;

/**
 * Creates, checks and revokes the secrets with which programs call the REST API. The metadata has
 * only their digests. Thread safe. Fails with {@link MetadataException} if there is no majority.
 */
public final class ApiTokens {

  private static final int DEFAULT_DAYS = 30;
  private static final int MAX_NAME_CHARS = 100;
  private static final int SECRET_BYTES = 32;
  private static final int ID_CHARS = 16;
  private static final BaseEncoding HEX = BaseEncoding.base16().lowerCase();
  private static final String LOGIN_ENDED = "your login has ended. Log in again";

  private final LoginEntries<TokenEntry> entries;
  private final LoginEntries<LoginEntry> logins;
  private final UserLogins users;
  private final Config settings;
  private final LongSupplier wallClockMillis;
  private final SecureRandom random = new SecureRandom();

  /** The present state forbids a new token. The message is for the user. */
  public static final class RefusedException extends Exception {
    private static final long serialVersionUID = 1L;

    private RefusedException(String reason) {
      super("Cannot create the token: " + reason);
    }
  }

  /** A new token with its secret, which no server keeps. */
  public static final class Created {
    public final ApiToken token;
    public final String secret;

    private Created(ApiToken token, String secret) {
      this.token = token;
      this.secret = secret;
    }
  }

  ApiTokens(
      LoginEntries<TokenEntry> entries,
      LoginEntries<LoginEntry> logins,
      UserLogins users,
      Config settings,
      LongSupplier wallClockMillis) {
    this.entries = entries;
    this.logins = logins;
    this.users = users;
    this.settings = settings;
    this.wallClockMillis = wallClockMillis;
  }

  /** True if a token has authenticated the request of the calling thread. */
  public static boolean isTokenRequest() {
    return ThreadContext.getSubject() instanceof TokenUser.Restricted;
  }

  /**
   * Creates a token for the user of the calling thread, who must have logged in without a token.
   * Deletes the user's tokens that are not valid any more.
   *
   * @param days the lifetime; empty for the default
   * @throws IllegalArgumentException if an argument is invalid, with a message for the user
   */
  public Created create(String name, OptionalInt days) throws RefusedException {
    Subject subject = ThreadContext.getSubject();
    try {
      Optional<String> loginKey =
          Optional.ofNullable(subject.getSession(false))
              .map(Session::getId)
              .map(id -> Tickets.keyOfSession(id.toString()));
      return create(subject.getPrincipals(), loginKey, name, days);
    } catch (InvalidSessionException e) {
      throw new RefusedException(LOGIN_ENDED);
    }
  }

  Created create(PrincipalCollection who, Optional<String> loginKey, String name, OptionalInt days)
      throws RefusedException {
    int lifetime = days.orElse(Math.min(DEFAULT_DAYS, settings.get(Settings.TOKEN_MAX_DAYS)));
    check(name, lifetime);
    List<LoginPrincipal> principals = SessionForm.asText(who);
    String user = users.userOf(principals);
    List<Row<TokenEntry>> present = users.tokensOf(user);

    requireRoom(present);
    entries.removeAll(
        present.stream().filter(entry -> !isValid(entry)).collect(Collectors.toList()));

    byte[] bytes = new byte[SECRET_BYTES];
    random.nextBytes(bytes);
    String secret = TokenUser.PREFIX + HEX.encode(bytes);
    String key = key(secret);
    long now = wallClockMillis.getAsLong();
    long expires = now + TimeUnit.DAYS.toMillis(lifetime);
    boolean text = who.getPrimaryPrincipal() instanceof String;
    TokenEntry token = new TokenEntry(name, principals, now, expires, recovery(), text);
    if (!entries.compareAndSet(key, 0, token)) {
      throw new RefusedException("it has the digest of an existing one. Try again");
    }
    try {
      confirm(key, user, loginKey);
    } catch (RefusedException e) {
      entries.remove(key, value -> true);
      throw e;
    }
    return new Created(new ApiToken(id(key), user, token, true), secret);
  }

  private void check(String name, int days) {
    if (name.isBlank() || name.length() > MAX_NAME_CHARS || !Words.printable(name).equals(name)) {
      throw new IllegalArgumentException(
          "name must have 1 to " + MAX_NAME_CHARS + " characters, and no control characters");
    }
    if (days < 1 || days > settings.get(Settings.TOKEN_MAX_DAYS)) {
      throw new IllegalArgumentException(
          "days must be from 1 to "
              + settings.get(Settings.TOKEN_MAX_DAYS)
              + " (zeppelin.cluster.token.max.days)");
    }
  }

  /**
   * Checks a committed token against concurrent changes. A lock-out ends the logins before it lists
   * the tokens. So either it finds this token, or this method does not find the login.
   */
  private void confirm(String key, String user, Optional<String> loginKey) throws RefusedException {
    if (loginKey.isPresent() && logins.latest(loginKey.get()).isEmpty()) {
      throw new RefusedException(LOGIN_ENDED);
    }
    requireRoom(
        users.tokensOf(user).stream()
            .filter(entry -> !entry.id().equals(key))
            .collect(Collectors.toList()));
  }

  private void requireRoom(List<Row<TokenEntry>> others) throws RefusedException {
    if (others.stream().filter(this::isValid).count()
        >= settings.get(Settings.TOKEN_MAX_PER_USER)) {
      throw new RefusedException(
          "a user can have "
              + Words.count(settings.get(Settings.TOKEN_MAX_PER_USER), "token")
              + " (zeppelin.cluster.token.max.per.user). Revoke one, or ask an administrator");
    }
  }

  /** Returns empty if the token is not valid. Commits nothing, unless an account was removed. */
  public Optional<TokenUser> userOf(String secret) {
    // Removed accounts must count from the first request of this server on.
    users.configured();
    return users.readToken(key(secret)).filter(this::isValid).map(this::user);
  }

  private TokenUser user(Row<TokenEntry> entry) {
    TokenEntry token = entry.value();
    List<LoginPrincipal> names = token.getPrincipals();
    SimplePrincipalCollection principals = new SimplePrincipalCollection();
    for (LoginPrincipal each : names) {
      // Zeppelin's filter anyofrolesuser[admin] admits the text "admin", but no object of that
      // name.
      Principal object = each::getName;
      principals.add(token.isTextPrincipal() ? each.getName() : object, each.getRealm());
    }
    String user = users.userOf(names);
    Set<String> roles = names.get(0).getRealm().isEmpty() ? users.keptRoles(user) : Set.of();
    return new TokenUser(id(entry.id()), user, principals, roles);
  }

  /** Returns the tokens of the selected users, the oldest first. */
  public List<ApiToken> list(Predicate<String> ofUser) {
    return entries.allLatest().stream()
        .sorted(Comparator.comparingLong(Row::epoch))
        .map(this::shown)
        .filter(token -> ofUser.test(token.user))
        .collect(Collectors.toList());
  }

  /** Returns false if none of the selected users has a token with this id. */
  public boolean revoke(String id, Predicate<String> ofUser) {
    List<Row<TokenEntry>> found =
        entries.allLatest().stream()
            .filter(entry -> id(entry.id()).equals(id) && ofUser.test(shown(entry).user))
            .collect(Collectors.toList());
    users.revoke(found);
    return !found.isEmpty();
  }

  private ApiToken shown(Row<TokenEntry> entry) {
    TokenEntry token = entry.value();
    return new ApiToken(id(entry.id()), users.userOf(token.getPrincipals()), token, isValid(entry));
  }

  /** A recovery ends all tokens, because the survivor may have missed a revocation. */
  private boolean isValid(Row<TokenEntry> entry) {
    TokenEntry token = entry.value();
    return wallClockMillis.getAsLong() < token.getExpiresMillis()
        && token.getRecovery().equals(recovery());
  }

  private String recovery() {
    return RecoveryMark.suffix(entries.knownState());
  }

  private static String key(String secret) {
    return HEX.encode(KeyDigest.sha256(secret));
  }

  static String id(String key) {
    return key.substring(0, ID_CHARS);
  }
}

// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.login;

import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.config.Fixed;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.wire.LoginEntry;
import org.apache.zeppelin.clustering.metadata.wire.LoginPrincipal;
import org.apache.zeppelin.clustering.metadata.wire.TokenEntry;
import org.apache.zeppelin.clustering.migration.FirstLogins;
import org.apache.zeppelin.clustering.words.Words;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Manages all logins of a user on all servers. They end together when the account is removed or an
 * administrator ends them, and so do the user's API tokens, subject to {@link TokenRefusals}. The
 * number of logins per user is limited.
 *
 * <p>Thread safe. Methods fail with {@link MetadataException} if there is no majority.
 */
final class UserLogins {

  private static final Logger LOGGER = LoggerFactory.getLogger(UserLogins.class);

  /** Order in which logins end when there are too many. */
  private static final Comparator<Row<LoginEntry>> LEAST_USED =
      Comparator.comparing((Row<LoginEntry> entry) -> entry.value().isConnected())
          .thenComparing(entry -> entry.value().getLastAccessMillis())
          .thenComparing(Row::id);

  private final LoginEntries<LoginEntry> entries;
  private final LoginEntries<TokenEntry> tokens;
  private final TokenRefusals refusals;
  private final Config settings;
  private final UnaryOperator<String> naming;
  private final Function<LoginPrincipal, Account> accounts;
  private final Set<String> reported = ConcurrentHashMap.newKeySet();
  private final AtomicBoolean begunReported = new AtomicBoolean();
  private volatile long configuredAt;
  private volatile KeptRoles keptRoles = new KeptRoles(-1, Map.of(), Map.of());

  /** The versions of the logins and the roles of each user at a log index. */
  private static final class KeptRoles {
    private final long index;
    private final Map<String, Long> versions;
    private final Map<String, Set<String>> byUser;

    private KeptRoles(long index, Map<String, Long> versions, Map<String, Set<String>> byUser) {
      this.index = index;
      this.versions = versions;
      this.byUser = byUser;
    }
  }

  /**
   * @param naming converts a principal's name to Zeppelin's name of the user
   * @param accounts checks an account in this server's Shiro configuration; may block
   */
  UserLogins(
      LoginEntries<LoginEntry> entries,
      LoginEntries<TokenEntry> tokens,
      TokenRefusals refusals,
      Config settings,
      UnaryOperator<String> naming,
      Function<LoginPrincipal, Account> accounts) {
    this.entries = entries;
    this.tokens = tokens;
    this.refusals = refusals;
    this.settings = settings;
    this.naming = naming;
    this.accounts = accounts;
  }

  /** Zeppelin's name of the user. */
  String userOf(LoginEntry login) {
    return userOf(login.getPrincipals());
  }

  String userOf(List<LoginPrincipal> principals) {
    return naming.apply(principals.get(0).getName());
  }

  /** The principals of each login and token. */
  private Stream<List<LoginPrincipal>> knownPrincipals() {
    return Stream.concat(
        entries.allKnown().stream().map(login -> login.value().getPrincipals()),
        tokens.allKnown().stream().map(token -> token.value().getPrincipals()));
  }

  /** The users who have a login or a token, as far as this server has applied the log. */
  Set<String> names() {
    return knownPrincipals().map(this::userOf).collect(Collectors.toSet());
  }

  /** Returns the user's latest committed tokens. */
  List<Row<TokenEntry>> tokensOf(String user) {
    return tokens.allLatest().stream()
        .filter(token -> user.equals(userOf(token.value().getPrincipals())))
        .collect(Collectors.toList());
  }

  /** Returns the token; empty if it was revoked or its account was removed. */
  Optional<Row<TokenEntry>> readToken(String key) {
    return unlessRemoved(tokens.read(key, settings.get(Fixed.USER_WAIT_MS)), this::lacksAccount);
  }

  /** Returns the login; empty if it has ended or its account was removed. */
  Optional<Row<LoginEntry>> read(String key) {
    return read(key, settings.get(Fixed.USER_WAIT_MS));
  }

  /**
   * Like {@link #read(String)}, with another limit.
   *
   * @param waitMillis longest time to wait for a majority
   */
  Optional<Row<LoginEntry>> read(String key, long waitMillis) {
    return unlessRemoved(entries.read(key, waitMillis), this::isRemoved);
  }

  private <V> Optional<Row<V>> unlessRemoved(Optional<Row<V>> entry, Predicate<Row<V>> isRemoved) {
    if (entry.filter(isRemoved).isPresent()) {
      endRemoved();
      return Optional.empty();
    }
    return entry;
  }

  /** Returns the login as far as this server has applied the log. */
  Optional<Row<LoginEntry>> known(String key) {
    return entries.known(key).filter(entry -> !isRemoved(entry));
  }

  private boolean lacksAccount(Row<TokenEntry> token) {
    // The server that has issued a newer token may have lost the account since.
    return isRemoved(
        token.value().getPrincipals(), refusals.isRefusedSomewhere(token) ? 0 : token.epoch());
  }

  private boolean isRemoved(Row<LoginEntry> login) {
    return isRemoved(login.value().getPrincipals(), login.epoch());
  }

  private boolean isRemoved(List<LoginPrincipal> principals, long since) {
    return principals.stream().allMatch(principal -> isRemoved(accounts.apply(principal), since));
  }

  /**
   * A login that began after this server read its configuration was checked by another server,
   * which may have newer accounts. No server has checked one from a backup.
   */
  private boolean isRemoved(Account account, long since) {
    return account == Account.ABSENT
        || account == Account.LOCKED_OUT
        || (account == Account.ABSENT_AT_START && since <= Math.max(configuredAt, restoredAt()));
  }

  private long restoredAt() {
    return entries.knownState().version(Schema.RESTORE_PROGRESS);
  }

  /** Ends logins without an account. Called once this server has read its Shiro configuration. */
  void configured() {
    if (configuredAt == 0) {
      configuredAt = entries.index();
      endRemoved();
    } else if (configuredAt < restoredAt()) {
      configuredAt = restoredAt();
      endRemoved();
    }
  }

  /** Compares the accounts of this server with those that other servers lack. */
  void sweepTokens() {
    refusals.sweep(this::lacksAccount);
  }

  private void endRemoved() {
    Map<Boolean, List<Row<LoginEntry>>> gone =
        entries.allKnown().stream()
            .filter(this::isRemoved)
            .collect(Collectors.partitioningBy(it -> isLockedOut(it.value().getPrincipals())));
    endLogins(gone.get(true), "the user is locked out");
    endLogins(
        gone.get(false), "the Shiro configuration of this server has no account for the user");
    for (Row<TokenEntry> token : tokens.allKnown()) {
      List<LoginPrincipal> principals = token.value().getPrincipals();
      if (isLockedOut(principals)) {
        revoke(List.of(token));
      } else if (lacksAccount(token)) {
        refusals.refuse(token, userOf(principals));
      }
    }
  }

  private boolean isLockedOut(List<LoginPrincipal> principals) {
    return principals.stream().allMatch(each -> accounts.apply(each) == Account.LOCKED_OUT);
  }

  /** Logs first: without a majority, the deletion fails here and is committed later. */
  void revoke(List<Row<TokenEntry>> revoked) {
    for (Row<TokenEntry> token : revoked) {
      LOGGER.info(
          "API token revoked token={} user={}",
          ApiTokens.id(token.id()),
          Words.printable(userOf(token.value().getPrincipals())));
    }
    tokens.removeAll(revoked);
  }

  private void endLogins(List<Row<LoginEntry>> gone, String reason) {
    if (!gone.isEmpty()) {
      Set<String> users =
          gone.stream()
              .map(entry -> userOf(entry.value()))
              .collect(Collectors.toCollection(TreeSet::new));
      LOGGER.warn("Logins ended: {} users={} logins={}", reason, users, gone.size());
      entries.removeAll(gone);
    }
  }

  /** Ends all logins and tokens of the user on all servers. Returns their number. */
  int end(String user) {
    int ended = removeAllOf(user);
    if (ended > 0) {
      // An old login can have moved to its present key meanwhile. It moves only once.
      removeAllOf(user);
    }
    // After the logins, which could create further tokens until they have ended.
    List<Row<TokenEntry>> revoked = tokensOf(user);
    revoke(revoked);
    LOGGER.info(
        "Logins ended by an administrator user={} logins={} tokens={}",
        user,
        ended,
        revoked.size());
    return ended + revoked.size();
  }

  private int removeAllOf(String user) {
    List<Row<LoginEntry>> his =
        entries.allLatest().stream()
            .filter(login -> user.equals(userOf(login.value())))
            .collect(Collectors.toList());
    entries.removeAll(his);
    return his.size();
  }

  /** Stores a new login. If the user has too many logins, the least used others end. */
  void create(String key, LoginEntry login) {
    if (!entries.compareAndSet(key, 0, login)) {
      throw new MetadataException("The new login has the id of an existing one. Log in again");
    }
    if (SessionForm.isBegun(login)) {
      begun(key, userOf(login));
    } else {
      made(key, userOf(login));
    }
  }

  /** Called after a login. If the user has too many logins, the least used others end. */
  void made(String key, String user) {
    List<Row<LoginEntry>> surplus =
        surplus(
            key,
            login -> !SessionForm.isBegun(login) && user.equals(userOf(login)),
            settings.get(Settings.LOGIN_MAX_PER_USER));
    if (!surplus.isEmpty() && reported.add(user)) {
      LOGGER.warn(
          "Login limit of a user reached (zeppelin.cluster.login.max.per.user), each further login"
              + " ends the least used one. Scripts should log out, or use one login for all calls"
              + " user={} max={}",
          user,
          settings.get(Settings.LOGIN_MAX_PER_USER));
    }
    endSurplus(surplus, user);
  }

  /** Begun logins have no user yet, so they have one limit together. */
  private void begun(String key, String user) {
    List<Row<LoginEntry>> surplus =
        surplus(key, SessionForm::isBegun, settings.get(Settings.LOGIN_BEGUN_MAX));
    if (!surplus.isEmpty() && !begunReported.getAndSet(true)) {
      LOGGER.warn(
          "Limit of begun logins reached (zeppelin.cluster.login.begun.max), each further one ends"
              + " the oldest. Limit the requests of each address in the load balancer max={}",
          settings.get(Settings.LOGIN_BEGUN_MAX));
    }
    endSurplus(surplus, user);
  }

  /** Returns the logins that must end so that at most {@code max} count, with the new one. */
  private List<Row<LoginEntry>> surplus(String newKey, Predicate<LoginEntry> counts, int max) {
    List<Row<LoginEntry>> others =
        entries.allKnown().stream()
            .filter(entry -> !entry.id().equals(newKey) && counts.test(entry.value()))
            .sorted(LEAST_USED)
            .collect(Collectors.toList());
    return others.subList(0, Math.max(0, others.size() + 1 - max));
  }

  private void endSurplus(List<Row<LoginEntry>> surplus, String user) {
    if (surplus.isEmpty()) {
      return;
    }
    try {
      entries.removeAll(surplus);
    } catch (MetadataException e) {
      LOGGER.info("Surplus logins end as soon as there is a majority user={}", user, e);
    }
  }

  /**
   * Roles that are stored with the user's logins because no realm can look them up by name, as far
   * as this server has applied the log. Fast enough for each message: the logins are read only
   * after one of them has changed. A watch would tell this too late for a user who has just logged
   * in.
   */
  Set<String> keptRoles(String user) {
    MetadataView view = entries.knownState();
    KeptRoles known = keptRoles;
    if (known.index != view.index()) {
      Map<String, Long> versions = view.versions(Schema.LOGINS);
      Map<String, Set<String>> byUser =
          versions.equals(known.versions) ? known.byUser : rolesByUser(view);
      known = new KeptRoles(view.index(), versions, byUser);
      keptRoles = known;
    }
    return Set.copyOf(known.byUser.getOrDefault(user, Set.of()));
  }

  private Map<String, Set<String>> rolesByUser(MetadataView view) {
    Map<String, Set<String>> byUser = new HashMap<>();
    for (Row<LoginEntry> entry : view.rows(Schema.LOGINS)) {
      LoginEntry login = FirstLogins.restored(entry).value();
      if (login.isSetRoles()) {
        byUser.computeIfAbsent(userOf(login), name -> new HashSet<>()).addAll(login.getRoles());
      }
    }
    return byUser;
  }

  /**
   * The name with which the user logged in, as realms have it. The given name if the user has no
   * login and no token.
   */
  String spelled(String user) {
    return knownPrincipals()
        .filter(principals -> user.equals(userOf(principals)))
        .map(principals -> principals.get(0).getName())
        .findFirst()
        .orElse(user);
  }
}

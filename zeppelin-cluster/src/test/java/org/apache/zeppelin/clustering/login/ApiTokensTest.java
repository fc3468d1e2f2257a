// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.login;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;
import static org.mockito.Mockito.when;

import java.io.StringWriter;
import java.security.Principal;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.log4j.Logger;
import org.apache.log4j.SimpleLayout;
import org.apache.log4j.WriterAppender;
import org.apache.shiro.subject.SimplePrincipalCollection;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.config.Fixed;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.fixtures.Statuses;
import org.apache.zeppelin.clustering.hooks.TokenUser;
import org.apache.zeppelin.clustering.login.ApiTokens.Created;
import org.apache.zeppelin.clustering.login.ApiTokens.RefusedException;
import org.apache.zeppelin.clustering.metadata.AppliedLog;
import org.apache.zeppelin.clustering.metadata.ClusterIdentity;
import org.apache.zeppelin.clustering.metadata.Commands;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataStatus;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.state.Keys;
import org.apache.zeppelin.clustering.metadata.state.RecoveryMark;
import org.apache.zeppelin.clustering.metadata.wire.EntryValue;
import org.apache.zeppelin.clustering.metadata.wire.LockEntry;
import org.apache.zeppelin.clustering.metadata.wire.LoginEntry;
import org.apache.zeppelin.clustering.metadata.wire.LoginPrincipal;
import org.apache.zeppelin.clustering.migration.OldFormats;
import org.junit.Before;
import org.junit.Test;

/** Two servers that apply the log only when they must. A user can have 2 tokens, for 40 days. */
public class ApiTokensTest {

  private static final String LOGIN = "of-ann";

  private static final MetadataStatus STATUS = Statuses.leaderless(List.of("a:1", "b:1"));

  private final AppliedLog log = new AppliedLog();
  private final Map<String, Account> accounts = new HashMap<>();
  private final AtomicLong nanos = new AtomicLong();
  private final SharedLogins first = server("a:1", accounts);
  private final SharedLogins second = server("b:1", accounts);
  private long now = 1_000;

  /** Runs once, when a server reads its wall clock. */
  private Runnable meanwhile = () -> {};

  private SharedLogins server(String id, Map<String, Account> known) {
    Metadata metadata = log.server(true);
    when(metadata.serverId()).thenReturn(id);
    when(metadata.status()).thenReturn(STATUS);
    return new SharedLogins(
        metadata,
        (key, commands) -> metadata.commit(commands),
        Config.DEFAULTS
            .with(Settings.LOGIN_STALE_MAX_MS, 0)
            .with(Fixed.CLOCK_DIFFERENCE_MS, 0)
            .with(Fixed.USER_WAIT_MS, 4_000)
            .with(Settings.LOGIN_MAX_PER_USER, 9)
            .with(Settings.TOKEN_MAX_PER_USER, 2)
            .with(Settings.TOKEN_MAX_DAYS, 40),
        name -> name.toLowerCase(Locale.ROOT),
        principal -> known.getOrDefault(principal.getName(), Account.PRESENT),
        nanos::incrementAndGet,
        this::wallClock,
        () -> false,
        () -> false);
  }

  private long wallClock() {
    Runnable step = meanwhile;
    meanwhile = () -> {};
    step.run();
    return now;
  }

  @Before
  public void raiseFormat() {
    log.commit(Commands.raise(OldFormats.RECORDS, "test"));
  }

  private void logIn(String role) {
    LoginEntry login = new LoginEntry(0, 0, -1, List.of(new LoginPrincipal("", "ann")), Map.of());
    log.apply(List.of(Schema.LOGINS.set(LOGIN, 0, login.setRoles(List.of(role)))));
  }

  private Created create(Object user, String loginKey, String name, OptionalInt days)
      throws RefusedException {
    return first
        .tokens()
        .create(
            new SimplePrincipalCollection(user, "ini"), Optional.ofNullable(loginKey), name, days);
  }

  private Created create(Object user) {
    try {
      return create(user, null, "ci", OptionalInt.empty());
    } catch (RefusedException e) {
      throw new AssertionError(e);
    }
  }

  private void assertRefused(String loginKey, String reason) {
    String message =
        assertThrows(RefusedException.class, () -> create("ann", loginKey, "ci", OptionalInt.of(1)))
            .getMessage();
    assertTrue(message, message.contains(reason));
  }

  private boolean works(Created created) {
    return second.tokens().userOf(created.secret).isPresent();
  }

  private int stored() {
    return log.state().list(Keys.TOKEN_PREFIX).size();
  }

  @Test
  public void anotherServerAcceptsATokenByItsDigestWithoutACommit() {
    Created created = create("Ann");
    long index = log.state().index();
    TokenUser user = second.tokens().userOf(created.secret).orElseThrow();
    assertEquals("ann", user.name());
    assertEquals(new SimplePrincipalCollection("Ann", "ini"), user.principals());
    assertEquals(Set.of(), user.roles());
    assertEquals("the owner of a note looks up this name", "Ann", second.spelled("ann"));
    assertEquals(index, log.state().index());
    String random = created.secret.substring(TokenUser.PREFIX.length());
    assertFalse(log.state().list(Keys.TOKEN_PREFIX).toString().contains(random));
    assertEquals(Optional.empty(), second.tokens().userOf(created.secret + "0"));
  }

  @Test
  public void anExpiredTokenIsListedUntilItsUserCreatesAnother() {
    Created created = create("ann");
    create("ann");
    assertRefused(null, "zeppelin.cluster.token.max.per.user");
    now += TimeUnit.DAYS.toMillis(30) - 1;
    assertTrue(works(created));
    now++;
    assertFalse(works(created));
    assertFalse(second.tokens().list("ann"::equals).get(0).valid);
    assertTrue(works(create("ann")));
    assertEquals(1, stored());
  }

  @Test
  public void concurrentCreationsKeepTheLimit() {
    meanwhile =
        () -> {
          create("ann");
          create("ann");
        };
    assertRefused(null, "2 tokens");
    assertEquals(2, stored());
    assertTrue(works(create("bob")));
  }

  @Test
  public void revocationsAndLockOutsEndOnlyTheirTokens() {
    Created one = create("ann");
    Created two = create("Ann");
    Created other = create("bob");
    assertFalse(first.tokens().revoke(one.token.id, "bob"::equals));
    assertTrue(works(one));
    assertTrue(first.tokens().revoke(one.token.id, "ann"::equals));
    assertFalse(works(one));
    assertTrue(works(two));
    assertEquals(1, first.end("ann"));
    assertFalse(works(two));
    assertTrue(works(other));
  }

  @Test
  public void aLockOutDuringTheCreationLeavesNoToken() throws RefusedException {
    logIn("admin");
    meanwhile = () -> second.end("ann");
    assertRefused(LOGIN, "your login has ended");
    assertEquals(0, stored());
    logIn("admin");
    assertTrue(works(create("ann", LOGIN, "ci", OptionalInt.of(40))));
  }

  @Test
  public void aNewAccountWithTheNameOfARemovedOneInheritsNoToken() {
    Created ann = create("ann");
    Created bob = create("bob");
    accounts.put("ann", Account.ABSENT_AT_START);
    assertFalse(works(ann));
    assertTrue(works(bob));
    accounts.put("bob", Account.ABSENT);
    assertFalse(works(bob));
    sweep(first);
    accounts.clear();
    assertFalse(works(ann) || works(bob));
  }

  @Test
  public void restoredTokensOfRemovedAccountsEndOnARunningServer() {
    Created cat = create("cat");
    assertTrue(works(cat));
    Created ann = create("ann");
    create("bob");
    accounts.put("ann", Account.ABSENT_AT_START);
    accounts.put("bob", Account.ABSENT_AT_START);
    log.apply(List.of(Commands.cas(Keys.RESTORED, 0, EntryValue.lock(new LockEntry("1", "")))));
    assertFalse(works(ann));
    assertTrue(works(cat));
    sweep(first);
    assertEquals(1, stored());
  }

  @Test
  public void rolesFromAProviderAreThoseOfThePresentLogins() {
    logIn("admin");
    Principal ann = () -> "ann";
    String secret = create(ann).secret;
    log.apply(List.of(Schema.LOGINS.remove(LOGIN)));
    assertEquals(Set.of(), second.tokens().userOf(secret).orElseThrow().roles());
    logIn("guest");
    assertEquals(Set.of("guest"), second.tokens().userOf(secret).orElseThrow().roles());
  }

  /** PAM's realm gives an object. That of pac4j gives a text and an object. */
  @Test
  public void thePrincipalIsATextOnlyIfThatOfTheLoginWas() {
    Principal admin = () -> "admin";
    TokenUser pam = second.tokens().userOf(create(admin).secret).orElseThrow();
    assertEquals("admin", ((Principal) pam.principals().getPrimaryPrincipal()).getName());
    TokenUser pac4j = second.tokens().userOf(create(List.of("admin", admin)).secret).orElseThrow();
    assertEquals("admin", pac4j.principals().getPrimaryPrincipal());
  }

  @Test
  public void aRecoveryEndsEarlierTokens() {
    Created earlier = create("ann");
    log.apply(List.of(RecoveryMark.set(log.state(), ClusterIdentity.NEW.completed(7))));
    Created later = create("bob");
    log.apply(RecoveryMark.checked(log.state()));
    assertFalse(works(earlier));
    assertTrue(works(later));
  }

  @Test
  public void invalidNamesAndLifetimesAreRefused() {
    for (String name : List.of("", " ", "a\nb", "x".repeat(101))) {
      assertThrows(
          IllegalArgumentException.class, () -> create("ann", null, name, OptionalInt.empty()));
    }
    for (int days : new int[] {-1, 0, 41, Integer.MAX_VALUE}) {
      assertThrows(
          IllegalArgumentException.class, () -> create("ann", null, "ci", OptionalInt.of(days)));
    }
  }

  private static void sweep(SharedLogins server) {
    // Applies the log.
    server.tokens().list(user -> true);
    server.sweep();
  }

  @Test
  public void oneOutdatedServerRefusesATokenUntilItHasTheAccount() {
    Created created = create("ann");
    SharedLogins outdated = server("a:1", Map.of("ann", Account.ABSENT_AT_START));
    assertEquals(Optional.empty(), outdated.tokens().userOf(created.secret));
    long index = log.state().index();
    sweep(outdated);
    sweep(second);
    assertEquals(index, log.state().index());
    assertTrue(works(created));
    assertEquals(Map.of("a:1", Set.of("ann")), TokenRefusals.usersByServer(log.state()));

    SharedLogins repaired = server("a:1", Map.of());
    sweep(repaired);
    assertTrue(repaired.tokens().userOf(created.secret).isPresent());
    assertEquals(Map.of(), TokenRefusals.usersByServer(log.state()));
  }

  @Test
  public void aTokenFromTheMiddleOfARollingRemovalEndsWithTheLastRestart() {
    Map<String, Account> without = Map.of("ann", Account.ABSENT_AT_START);
    SharedLogins early = server("b:1", without);
    sweep(early);
    create("ann");
    sweep(server("a:1", without));
    assertEquals(1, stored());
    sweep(early);
    assertEquals(0, stored());
    sweep(early);
    assertEquals(List.of(), log.state().list(Keys.LOCK_PREFIX));
  }

  @Test
  public void theLogNamesALockOutAndNoMissingAccount() {
    logIn("admin");
    Created token = create("ann");
    accounts.put("ann", Account.LOCKED_OUT);
    StringWriter lines = new StringWriter();
    WriterAppender appender = new WriterAppender(new SimpleLayout(), lines);
    Logger logger = Logger.getLogger(UserLogins.class.getPackageName());
    logger.addAppender(appender);
    try {
      assertFalse(works(token));
    } finally {
      logger.removeAppender(appender);
    }
    assertTrue(lines.toString(), lines.toString().contains("is locked out users=[ann]"));
    assertFalse(lines.toString(), lines.toString().contains("account"));
    assertEquals(0, stored());
  }
}

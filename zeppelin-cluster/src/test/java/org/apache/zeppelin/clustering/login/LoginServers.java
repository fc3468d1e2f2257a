// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.login;

import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.doAnswer;

import java.io.Serializable;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.shiro.session.Session;
import org.apache.shiro.session.UnknownSessionException;
import org.apache.shiro.session.mgt.SimpleSession;
import org.apache.shiro.session.mgt.eis.SessionDAO;
import org.apache.shiro.subject.SimplePrincipalCollection;
import org.apache.shiro.subject.support.DefaultSubjectContext;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.config.Fixed;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.metadata.AppliedLog;
import org.apache.zeppelin.clustering.metadata.Commands;
import org.apache.zeppelin.clustering.metadata.Format;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.wire.Entry;
import org.junit.Before;

/** Three servers that share logins. Each applies the log only when it reads or writes. */
abstract class LoginServers {

  static final String PRINCIPALS = DefaultSubjectContext.PRINCIPALS_SESSION_KEY;
  static final String AUTHENTICATED = DefaultSubjectContext.AUTHENTICATED_SESSION_KEY;
  static final long TOUCH_MILLIS = 60_000;
  static final long CLOCKS_MILLIS = 300_000;
  static final int MAX_LOGINS = 40;
  static final int MAX_BYTES = 8_192;
  static final int MAX_WRITES = 20;
  static final int MAX_BEGUN = 50;

  final AppliedLog log = new AppliedLog();
  private final List<Metadata> servers = new ArrayList<>();
  final List<SharedLogins> logins = new ArrayList<>();

  /** For each server, the accounts that were missing in its configuration when it started. */
  final List<Set<String>> removed = new ArrayList<>();

  /** Accounts that were removed from a database. */
  final Set<String> deleted = ConcurrentHashMap.newKeySet();

  final AtomicLong wallClock = new AtomicLong(System.currentTimeMillis());

  final AtomicLong skippedNanos = new AtomicLong();

  /** True while the requests of the test only read the state of the cluster. */
  volatile boolean readsStatus;

  /** The query of the requests of the test. */
  volatile String query;

  /** How often the servers have looked up the name of a user. */
  final AtomicLong namings = new AtomicLong();

  @Before
  public void up() {
    log.commit(Commands.raise(Format.UNDERSTOOD, "test"));
    for (int i = 0; i < 3; i++) {
      Metadata server = log.server(true);
      doAnswer(
              call -> {
                // The answer to a write can arrive before this server has applied it.
                server.latest();
                return CompletableFuture.completedFuture(log.apply(call.getArgument(0)));
              })
          .when(server)
          .commit(any());
      servers.add(server);
      // With 0 ms for stale logins, the tests detect a server that is behind.
      add(server, 0);
    }
  }

  void add(Metadata metadata, long staleMillis) {
    Config settings =
        Config.DEFAULTS
            .with(Settings.LOGIN_STALE_MAX_MS, staleMillis)
            .with(Settings.LOGIN_TOUCH_INTERVAL_MS, TOUCH_MILLIS)
            .with(Fixed.CLOCK_DIFFERENCE_MS, CLOCKS_MILLIS)
            .with(Fixed.USER_WAIT_MS, 1)
            .with(Settings.LOGIN_MAX_PER_USER, MAX_LOGINS)
            .with(Settings.LOGIN_MAX_BYTES, MAX_BYTES)
            .with(Settings.LOGIN_BEGUN_WRITES_PER_MINUTE, MAX_WRITES)
            .with(Settings.LOGIN_BEGUN_MAX, MAX_BEGUN)
            .with(Settings.TOKEN_MAX_PER_USER, 1)
            .with(Settings.TOKEN_MAX_DAYS, 1);
    Set<String> gone = ConcurrentHashMap.newKeySet();
    removed.add(gone);
    logins.add(
        new SharedLogins(
            metadata,
            (key, commands) -> metadata.commit(commands),
            settings,
            name -> {
              namings.incrementAndGet();
              return name;
            },
            principal -> account(gone, principal.getName()),
            () -> System.nanoTime() + skippedNanos.get(),
            wallClock::get,
            () -> readsStatus,
            () -> CallbackRequest.matches(query)));
  }

  private Account account(Set<String> missing, String name) {
    if (deleted.contains(name)) {
      return Account.ABSENT;
    }
    return missing.contains(name) ? Account.ABSENT_AT_START : Account.PRESENT;
  }

  /** From this call on, the reads and writes of server 0 get no answer. */
  void loseMajority() {
    doAnswer(call -> new CompletableFuture<>()).when(servers.get(0)).get(any());
    doAnswer(call -> new CompletableFuture<>()).when(servers.get(0)).commit(any());
  }

  SessionDAO sessions(int server) {
    return logins.get(server).sessions();
  }

  List<Entry> entries(String prefix) {
    return servers.get(0).list(prefix).join();
  }

  static SimplePrincipalCollection names(String realm, Object... names) {
    SimplePrincipalCollection principals = new SimplePrincipalCollection();
    for (Object name : names) {
      principals.add(name, realm);
    }
    return principals;
  }

  /**
   * Logs in like Shiro: creates a session, then stores the user in it, then marks it as
   * authenticated.
   */
  Serializable login(int server, Object principal) {
    SessionDAO dao = sessions(server);
    Serializable id = dao.create(new SimpleSession("10.0.0.7"));
    set(server, id, PRINCIPALS, names("ini", principal));
    set(server, id, AUTHENTICATED, Boolean.TRUE);
    return id;
  }

  void set(int server, Serializable id, String name, Object value) {
    SimpleSession session = (SimpleSession) sessions(server).readSession(id);
    session.setAttribute(name, value);
    sessions(server).update(session);
  }

  boolean knows(int server, Serializable id) {
    try {
      Session session = sessions(server).readSession(id);
      return Boolean.TRUE.equals(session.getAttribute(AUTHENTICATED));
    } catch (UnknownSessionException e) {
      return false;
    }
  }

  /** Returns the ticket for a browser that sends the cookie of the session. */
  String ticket(int server, String user, Serializable id) {
    return logins
        .get(server)
        .obtainTicket(user, List.of(), Optional.of(sessions(server).readSession(id)));
  }

  boolean accepts(int server, String user, String ticket) {
    return logins.get(server).acceptsTicket(user, ticket, true);
  }

  boolean acceptedAnywhere(String user, String ticket) {
    return accepts(0, user, ticket) || accepts(1, user, ticket) || accepts(2, user, ticket);
  }

  boolean acceptedEverywhere(String user, String ticket) {
    return accepts(0, user, ticket) && accepts(1, user, ticket) && accepts(2, user, ticket);
  }
}

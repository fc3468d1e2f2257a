// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.login;

import java.io.Serializable;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Date;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;
import org.apache.shiro.session.Session;
import org.apache.shiro.session.UnknownSessionException;
import org.apache.shiro.session.mgt.SimpleSession;
import org.apache.shiro.session.mgt.eis.AbstractSessionDAO;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.wire.LoginEntry;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores Shiro's sessions. Sessions of users who are logged in are shared by all servers, and so
 * are those that wait for the callback of a provider ({@link SealedSessions}). Other sessions stay
 * in the memory of this server, because any client can create them without a login.
 *
 * <p>Shiro must not cache these sessions: it would keep those that ended on other servers.
 *
 * <p>Thread safe. Fails with {@link LoginUnavailableException} if there is no majority.
 */
final class SharedSessions extends AbstractSessionDAO {

  private static final Logger LOGGER = LoggerFactory.getLogger(SharedSessions.class);

  /** Form of a session id. Other values from browsers are not looked up. */
  private static final Pattern ID = Pattern.compile("[A-Za-z0-9_-]{8,128}");

  /** How long a request that only reads the state of the cluster waits for a majority. */
  private static final long STATUS_WAIT_MILLIS = 1_000;

  /** Shiro reads a session several times for a request. Only the first read waits. */
  private static final long OUTAGE_NANOS = TimeUnit.SECONDS.toNanos(3);

  private final LoginEntries<LoginEntry> entries;
  private final UserLogins logins;
  private final LoginMoves moves;
  private final Config settings;
  private final LongSupplier wallClockMillis;
  private final OwnSessions own;
  private final LocalParts parts = new LocalParts();
  private final SealedSessions sealed;
  private final LongSupplier nanoTicker;
  private final BooleanSupplier readsStatus;
  private final BooleanSupplier isCallback;
  private volatile Outage lastOutage;

  /** The last failure to reach a majority. */
  private static final class Outage {
    private final long nanos;
    private final MetadataException cause;

    private Outage(long nanos, MetadataException cause) {
      this.nanos = nanos;
      this.cause = cause;
    }
  }

  /**
   * @param wallClockMillis the clock that Shiro uses for sessions
   * @param nanoTicker monotonic clock in nanoseconds
   * @param readsStatus true if the request of the calling thread only reads the state of the
   *     cluster
   * @param isCallback true if the request of the calling thread is the callback of a provider
   */
  SharedSessions(
      LoginEntries<LoginEntry> entries,
      UserLogins logins,
      Config settings,
      LongSupplier wallClockMillis,
      LongSupplier nanoTicker,
      BooleanSupplier readsStatus,
      BooleanSupplier isCallback) {
    this.entries = entries;
    this.logins = logins;
    this.moves = new LoginMoves(entries, logins);
    this.own = new OwnSessions(entries, logins, settings, wallClockMillis);
    this.sealed = new SealedSessions(settings, nanoTicker);
    this.nanoTicker = nanoTicker;
    this.readsStatus = readsStatus;
    this.isCallback = isCallback;
    this.settings = settings;
    this.wallClockMillis = wallClockMillis;
  }

  @Override
  protected Serializable doCreate(Session session) {
    Serializable id = generateSessionId(session);
    assignSessionId(session, id);
    own.add((SimpleSession) session);
    return id;
  }

  /** Replaces Shiro's method, whose exception would write the session id to the log. */
  @Override
  public Session readSession(Serializable id) throws UnknownSessionException {
    Session session = doReadSession(id);
    if (session == null) {
      throw unknown(id);
    }
    return session;
  }

  /** Returns null for an unknown session, as Shiro requires. */
  @Override
  protected Session doReadSession(Serializable id) {
    if (own.has(id)) {
      return LoginUnavailableException.rethrow(() -> own.find(id));
    }
    if (!(id instanceof String) || !ID.matcher((String) id).matches()) {
      return null;
    }
    Optional<Row<LoginEntry>> entry = LoginUnavailableException.rethrow(() -> read((String) id));
    if (entry.isEmpty()) {
      forget(Tickets.keyOfSession((String) id));
    }
    return entry.flatMap(found -> session(found, (String) id)).orElse(null);
  }

  private Optional<Row<LoginEntry>> read(String id) {
    return moves
        .read(id, this::accepted)
        .flatMap(entry -> needsLatest(entry) ? entries.latest(entry.id()) : Optional.of(entry));
  }

  /**
   * Returns the login; empty if it has ended. Without a majority, a request that only reads the
   * state of the cluster is accepted if this server has accepted the login before, and has not
   * received its end. All other requests fail.
   *
   * @throws MetadataException if there is no majority, and the request is not accepted without one
   */
  private Optional<Row<LoginEntry>> accepted(String key) {
    if (!readsStatus.getAsBoolean()) {
      return logins.read(key);
    }
    if (!outage()) {
      try {
        return logins.read(key, STATUS_WAIT_MILLIS);
      } catch (MetadataException e) {
        lastOutage = new Outage(nanoTicker.getAsLong(), e);
      }
    }
    if (parts.get(key).lastAccess() == 0) {
      MetadataException cause = lastOutage.cause;
      throw new MetadataException(cause.getMessage(), cause);
    }
    return logins.known(key);
  }

  /** True if requests were accepted without a majority in the last seconds. */
  private boolean outage() {
    Outage outage = lastOutage;
    return outage != null && nanoTicker.getAsLong() - outage.nanos <= OUTAGE_NANOS;
  }

  /**
   * A moment ago, another server may have continued or completed a begun login, or sent a user
   * whose token has expired to the provider again.
   */
  private boolean needsLatest(Row<LoginEntry> entry) {
    return isBegun(entry)
        || (SessionForm.sealed(entry.value()).isPresent() && isCallback.getAsBoolean());
  }

  private static boolean isBegun(Row<LoginEntry> entry) {
    return SessionForm.isBegun(entry.value());
  }

  private void forget(String key) {
    parts.forget(key);
    sealed.forget(key);
  }

  List<String> obstacles() {
    return sealed.obstacles();
  }

  /** The sessions that only this server has. */
  OwnSessions own() {
    return own;
  }

  /** Empty if the entry is only that of a ticket. */
  private Optional<SharedSession> session(Row<LoginEntry> entry, String id) {
    LoginEntry login = entry.value();
    Optional<Map<Object, Object>> shared =
        login.isTicketOnly()
            ? sealed.attributes(id, login)
            : Optional.of(SessionForm.textAttributes(login));
    return shared.map(attributes -> session(entry, id, attributes));
  }

  private SharedSession session(Row<LoginEntry> entry, String id, Map<Object, Object> shared) {
    LoginEntry login = entry.value();
    LocalParts.Part part = parts.get(entry.id());
    Map<Object, Object> attributes = new HashMap<>(part.attributes());
    attributes.putAll(shared);
    SharedSession session = new SharedSession(settings, wallClockMillis, id, entry, attributes);
    if (part.lastAccess() > login.getLastAccessMillis()) {
      session.setLastAccessTime(new Date(part.lastAccess()));
    }
    return session;
  }

  @Override
  public void update(Session session) {
    LoginUnavailableException.rethrow(() -> store((SimpleSession) session));
  }

  private void store(SimpleSession session) {
    if (session instanceof SharedSession) {
      updateShared((SharedSession) session);
    } else if (!own.has(session.getId())) {
      throw unknown(session.getId());
    } else if (own.hasEntry(session.getId()) || !share(session)) {
      keepHere(session);
    }
  }

  private void keepHere(SimpleSession session) {
    if (SessionForm.isLogin(session)) {
      own.used(session);
    } else {
      own.loggedOut(session.getId());
    }
  }

  /**
   * Returns the entry for a session; empty if the session stays on this server.
   *
   * @param rest receives the attributes that the entry does not have
   */
  private Optional<LoginEntry> entry(SimpleSession session, Map<Object, Object> rest) {
    if (SessionForm.isTextLogin(session)) {
      rest.putAll(SessionForm.rest(session));
      return Optional.of(SessionForm.entry(session));
    }
    return SessionForm.isLogin(session) || SessionForm.isBegun(session)
        ? sealed.entry(session, rest)
        : Optional.empty();
  }

  /** Returns false if the session stays on this server. */
  private boolean share(SimpleSession session) {
    boolean stays = false;
    try {
      Map<Object, Object> rest = new HashMap<>();
      Optional<LoginEntry> entry = entry(session, rest);
      stays = entry.isEmpty();
      if (!stays) {
        String key = Tickets.keyOfSession(session.getId().toString());
        logins.create(key, entry.get());
        parts.keep(key, session, rest);
      }
      return !stays;
    } finally {
      // Also after a failure: Shiro has marked the session as a login already.
      if (!stays) {
        own.forget(session.getId());
      }
    }
  }

  private void updateShared(SharedSession session) {
    if (!SessionForm.isLogin(session) && !(session.wasBegun() && SessionForm.isBegun(session))) {
      end(session);
      return;
    }
    String key = session.key();
    Row<LoginEntry> current = entries.known(key).orElseThrow(() -> unknown(session.getId()));
    LoginEntry before = current.value();
    if (session.isSealedAndUnchanged()) {
      parts.keep(key, session, parts.get(key).attributes());
      touch(session, current);
      return;
    }
    Map<Object, Object> rest = new HashMap<>();
    Optional<LoginEntry> wanted = entry(session, rest);
    if (wanted.isEmpty()) {
      takeBack(session);
      return;
    }
    parts.keep(key, session, rest);
    if (sameButUse(before, wanted.get().setConnected(before.isConnected()))) {
      touch(session, current);
    } else {
      write(session, wanted.get());
    }
  }

  /** Writes the use of a login now and then. That of a begun one is not written. */
  private void touch(SharedSession session, Row<LoginEntry> current) {
    if (session.isToBeWritten() && !session.wasBegun() && !outage()) {
      LoginEntry used =
          new LoginEntry(current.value())
              .setLastAccessMillis(session.getLastAccessTime().getTime());
      entries.touch(session.key(), current.version(), used);
    }
  }

  /** Keeps a session on this server that cannot be shared any more. */
  private void takeBack(SharedSession session) {
    forget(session.key());
    entries.remove(session.key(), value -> true);
    SimpleSession plain = SessionForm.plain(session);
    own.add(plain);
    keepHere(plain);
  }

  private static boolean sameButUse(LoginEntry before, LoginEntry now) {
    return new LoginEntry(before)
        .setLastAccessMillis(now.getLastAccessMillis())
        .setConnected(now.isConnected())
        .equals(now);
  }

  private void write(SharedSession session, LoginEntry wanted) {
    String key = session.key();
    long version = session.version();
    while (!entries.compareAndSet(key, version, wanted)) {
      // Another server changed the session: the last change wins. After a logout the session stays
      // ended.
      Row<LoginEntry> latest = entries.latest(key).orElseThrow(() -> unknown(session.getId()));
      if (SessionForm.isBegun(wanted) && !isBegun(latest)) {
        // Another request has completed the login.
        return;
      }
      version = latest.version();
    }
    if (session.wasBegun() && !SessionForm.isBegun(wanted)) {
      logins.made(key, logins.userOf(wanted));
    }
  }

  private void end(SharedSession session) {
    forget(session.key());
    if (session.isExpired()) {
      removeExpired(session);
      return;
    }
    if (session.getStopTimestamp() == null) {
      SimpleSession plain = SessionForm.plain(session);
      // Otherwise the next step of the logout would share the session as a begun login.
      SessionForm.attributes(plain).keySet().removeIf(SessionForm::isForCallback);
      own.add(plain);
    }
    entries.remove(session.key(), value -> true);
  }

  /** Removes the session unless another server has used it since. */
  private void removeExpired(SharedSession session) {
    try {
      entries.removeUnchanged(session.key(), session.version());
    } catch (MetadataException e) {
      // An exception would end Shiro's thread. Without it, the thread tries again later.
      LOGGER.debug("Expired login not removed yet", e);
    }
  }

  @Override
  public void delete(Session session) {
    LoginUnavailableException.rethrow(
        () -> {
          own.end(session.getId());
          if (session instanceof SharedSession) {
            String key = ((SharedSession) session).key();
            forget(key);
            if (!((SharedSession) session).isExpired()) {
              entries.remove(key, value -> true);
            }
          }
        });
  }

  /**
   * Returns the sessions that Shiro checks for timeouts. Shared sessions have their metadata key
   * instead of an id here, because only browsers have their ids.
   */
  @Override
  public Collection<Session> getActiveSessions() {
    List<Session> active = new ArrayList<>(own.withoutEntry());
    for (Row<LoginEntry> entry : entries.allKnown()) {
      if (!entry.value().isTicketOnly()) {
        session(entry, entry.id()).ifPresent(active::add);
      }
    }
    parts.retain(key -> entries.known(key).isPresent());
    sealed.retain(key -> entries.known(key).isPresent());
    return active;
  }

  private static UnknownSessionException unknown(Serializable id) {
    // The session id must not get into the log.
    return new UnknownSessionException(
        "Session unknown or ended, id of " + id.toString().length() + " characters");
  }
}

// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.login;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.apache.shiro.session.mgt.SimpleSession;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.metadata.wire.LoginEntry;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Converts between entries and the sessions that need objects on other servers: logins whose
 * principals are not text, and begun logins, which wait for the callback of a provider.
 *
 * <p>Any client can begin a login, so the size and the rate of these entries are limited here.
 * {@link UserLogins} limits their number. Thread safe.
 */
final class SealedSessions {

  private static final Logger LOGGER = LoggerFactory.getLogger(SealedSessions.class);
  private static final long MINUTE_NANOS = TimeUnit.MINUTES.toNanos(1);

  private final Config settings;
  private final LongSupplier nanoTicker;
  private final Set<String> reported = ConcurrentHashMap.newKeySet();
  private final Set<String> obstacles = new ConcurrentSkipListSet<>();

  /**
   * By the key of the entry. Each read must return the same objects: pac4j's have no equals, and
   * Shiro writes the principals again if two reads differ.
   */
  private final Map<String, Content> opened = new ConcurrentHashMap<>();

  private long minuteStart;
  private long writes;

  /** The shared attributes of a session, in both forms. */
  private static final class Content {
    private final String sealed;
    private final Map<Object, Object> attributes;

    private Content(String sealed, Map<Object, Object> attributes) {
      this.sealed = sealed;
      this.attributes = attributes;
    }
  }

  /**
   * @param nanoTicker monotonic clock in nanoseconds
   */
  SealedSessions(Config settings, LongSupplier nanoTicker) {
    this.settings = settings;
    this.nanoTicker = nanoTicker;
    this.minuteStart = nanoTicker.getAsLong();
  }

  /**
   * Creates the entry of a login or a begun login.
   *
   * @param rest receives the attributes that stay on this server
   * @return empty if the session cannot be shared
   * @throws LoginUnavailableException if too many logins have begun
   */
  Optional<LoginEntry> entry(SimpleSession session, Map<Object, Object> rest) {
    boolean login = SessionForm.isLogin(session);
    Optional<String> obstacle = login ? SessionForm.notSealed(session) : Optional.empty();
    if (obstacle.isPresent()) {
      return refuse(
          "Realm "
              + String.join(", ", SessionForm.realmsOfObjects(session))
              + " of shiro.ini: "
              + obstacle.get()
              + ". Change the realm so that its principal is the user's name as a String.");
    }

    Map<Object, Object> shared = new HashMap<>();
    SessionForm.attributes(session)
        .forEach((name, value) -> (isShared(login, name, value) ? shared : rest).put(name, value));
    String id = session.getId().toString();
    Content known = opened.get(Tickets.keyOfSession(id));
    if (known != null && known.attributes.equals(shared)) {
      return Optional.of(SessionForm.sealedEntry(session, known.sealed));
    }
    if (!login) {
      admit();
    }
    try {
      String sealed = Seal.close(id, shared);
      if (sealed.length() > settings.get(Settings.LOGIN_MAX_BYTES)) {
        // Any client can begin a login, and must not cause a warning of health.
        return login
            ? refuse("A login is larger than zeppelin.cluster.login.max.bytes. Raise the setting.")
            : keepHere("a begun login is larger than zeppelin.cluster.login.max.bytes");
      }
      opened.put(Tickets.keyOfSession(id), new Content(sealed, shared));
      return Optional.of(SessionForm.sealedEntry(session, sealed));
    } catch (IOException e) {
      return keepHere(e.getMessage());
    }
  }

  /**
   * A callback stores the user in several steps. Only the last one shares them, so it needs one
   * write, which no limit refuses, and no other server sees half a login.
   */
  private static boolean isShared(boolean login, Object name, Object value) {
    return name instanceof String
        && (login || value instanceof String || SessionForm.isForCallback(name))
        && AttributeJson.obstacle(value).isEmpty();
  }

  /** Why logins have stayed on this server since its start, each with its remedy. */
  List<String> obstacles() {
    return List.copyOf(obstacles);
  }

  private <T> Optional<T> refuse(String obstacle) {
    obstacles.add(obstacle);
    return keepHere(obstacle);
  }

  private <T> Optional<T> keepHere(String reason) {
    if (reported.add(reason)) {
      LOGGER.warn("Logins are valid on one server only: {}", reason);
    }
    return Optional.empty();
  }

  private synchronized void admit() {
    long now = nanoTicker.getAsLong();
    if (now - minuteStart >= MINUTE_NANOS) {
      minuteStart = now;
      writes = 0;
    }
    writes++;
    if (writes == settings.get(Settings.LOGIN_BEGUN_WRITES_PER_MINUTE) + 1L) {
      LOGGER.warn(
          "New logins refused for up to a minute: too many have begun"
              + " (zeppelin.cluster.login.begun.writes.per.minute) max={}",
          settings.get(Settings.LOGIN_BEGUN_WRITES_PER_MINUTE));
    }
    if (writes > settings.get(Settings.LOGIN_BEGUN_WRITES_PER_MINUTE)) {
      throw LoginUnavailableException.tooMany();
    }
  }

  /**
   * Returns the attributes in an entry, which the caller must not change. Empty if it has none, or
   * if this server cannot read them.
   */
  Optional<Map<Object, Object>> attributes(String id, LoginEntry entry) {
    return SessionForm.sealed(entry)
        .map(
            text ->
                opened.compute(
                    Tickets.keyOfSession(id),
                    (key, known) ->
                        known != null && known.sealed.equals(text) ? known : open(id, text)))
        .map(content -> content.attributes);
  }

  private Content open(String id, String sealed) {
    try {
      return new Content(sealed, Seal.open(id, sealed));
    } catch (IOException e) {
      keepHere(e.getMessage());
      return null;
    }
  }

  /** Drops the objects of an entry. */
  void forget(String key) {
    opened.remove(key);
  }

  void retain(Predicate<String> keys) {
    opened.keySet().removeIf(keys.negate());
  }
}

// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.login;

import java.io.Serializable;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.apache.shiro.session.mgt.SimpleSession;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.wire.LoginEntry;

/**
 * Holds the sessions that only this server has: those without a user, and those whose principals
 * cannot be shared. The latter have an entry in the metadata for their ticket, which is valid on
 * all servers. They end with this entry, and their use keeps it alive. Thread safe.
 */
final class OwnSessions {

  private final LoginEntries<LoginEntry> entries;
  private final UserLogins logins;
  private final Config settings;
  private final LongSupplier wallClockMillis;
  private final Map<Serializable, SimpleSession> sessions = new ConcurrentHashMap<>();
  private final Set<Serializable> withEntry = ConcurrentHashMap.newKeySet();

  OwnSessions(
      LoginEntries<LoginEntry> entries,
      UserLogins logins,
      Config settings,
      LongSupplier wallClockMillis) {
    this.entries = entries;
    this.logins = logins;
    this.settings = settings;
    this.wallClockMillis = wallClockMillis;
  }

  private static String key(Serializable id) {
    return Tickets.keyOfSession(id.toString());
  }

  void add(SimpleSession session) {
    sessions.put(session.getId(), session);
  }

  boolean has(Serializable id) {
    return sessions.containsKey(id);
  }

  /** True for a login that cannot be shared. */
  boolean hasEntry(Serializable id) {
    return withEntry.contains(id);
  }

  /**
   * Returns the session for a request. Null if there is no such session, or if its login has timed
   * out or ended on any server.
   */
  SimpleSession find(Serializable id) {
    // In this order, because forget() may run at the same time.
    boolean login = withEntry.contains(id);
    SimpleSession session = sessions.get(id);
    if (session != null && login) {
      if (logins.read(key(id)).filter(this::isInTime).isEmpty()) {
        forget(id);
        return null;
      }
      // The entry has the messages of the browser, which Shiro does not see.
      session.touch();
    }
    return session;
  }

  private boolean isInTime(Row<LoginEntry> entry) {
    return !IdleTime.isOver(wallClockMillis.getAsLong(), entry.value(), settings);
  }

  /** Called when a user has logged in, and for each use of the login. */
  void used(SimpleSession session) {
    String key = key(session.getId());
    // The set is changed first: if the entry cannot be created, find() must refuse the login.
    if (withEntry.add(session.getId())) {
      logins.create(key, SessionForm.unnamed(session));
      return;
    }
    Optional<Row<LoginEntry>> entry = entries.known(key);
    if (entry.isPresent()) {
      LoginEntry login = new LoginEntry(entry.get().value());
      long now = session.getLastAccessTime().getTime();
      if (IdleTime.isToBeWritten(
          now, login.getLastAccessMillis(), login.getTimeoutMillis(), settings)) {
        entries.touch(key, entry.get().version(), login.setLastAccessMillis(now));
      }
    }
  }

  /** Stores the roles with the login of this session, because no realm can look them up by name. */
  void keepRoles(Serializable id, Collection<String> roles) {
    if (!withEntry.contains(id) || roles.isEmpty()) {
      return;
    }
    List<String> sorted = new ArrayList<>(new TreeSet<>(roles));
    Optional<Row<LoginEntry>> entry = entries.known(key(id));
    while (entry.filter(found -> !found.value().isSetRoles()).isPresent()) {
      LoginEntry login = new LoginEntry(entry.get().value()).setRoles(sorted);
      if (entries.compareAndSet(key(id), entry.get().version(), login)) {
        return;
      }
      entry = entries.latest(key(id));
    }
  }

  /** Removes the session here, but not its entry. */
  void forget(Serializable id) {
    sessions.remove(id);
    withEntry.remove(id);
  }

  /** Called when the user has logged out, or when the session has ended. */
  void loggedOut(Serializable id) {
    // Without an entry, this must not fail: an exception would end Shiro's thread.
    if (withEntry.remove(id) && entries.known(key(id)).isPresent()) {
      entries.remove(key(id), value -> true);
    }
  }

  /** Removes a session that has ended. */
  void end(Serializable id) {
    sessions.remove(id);
    loggedOut(id);
  }

  /** Returns the sessions that end after a timeout. The others end with their entries. */
  List<SimpleSession> withoutEntry() {
    return sessions.values().stream()
        .filter(session -> entries.known(key(session.getId())).isEmpty())
        .collect(Collectors.toList());
  }
}

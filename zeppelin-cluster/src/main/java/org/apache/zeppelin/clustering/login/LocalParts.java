// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.login;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.apache.shiro.session.mgt.SimpleSession;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The parts of shared sessions that only this server has: attributes that cannot be shared, and the
 * last use on this server. Keys are those of the metadata. Thread safe.
 */
final class LocalParts {

  private static final Logger LOGGER = LoggerFactory.getLogger(LocalParts.class);
  private static final Part NONE = new Part(0, Map.of());

  /** Attributes that Shiro and Zeppelin set and that Zeppelin never reads again. */
  private static final Set<String> NEEDLESS =
      Set.of("shiroSavedRequest", "subject.userRoles", "subject.userGroups");

  private final Map<String, Part> parts = new ConcurrentHashMap<>();
  private final Set<Object> reported = ConcurrentHashMap.newKeySet();

  /** The part of one session. */
  static final class Part {
    private final long lastAccess;
    private final Map<Object, Object> attributes;

    private Part(long lastAccess, Map<Object, Object> attributes) {
      this.lastAccess = lastAccess;
      this.attributes = attributes;
    }

    /** In milliseconds of Shiro's clock; 0 if the session was not used on this server. */
    long lastAccess() {
      return lastAccess;
    }

    Map<Object, Object> attributes() {
      return attributes;
    }
  }

  /** Returns an empty part if this server has none. */
  Part get(String key) {
    return parts.getOrDefault(key, NONE);
  }

  /**
   * @param attributes those that the entry of the session does not have
   */
  void keep(String key, SimpleSession session, Map<Object, Object> attributes) {
    for (Map.Entry<Object, Object> attribute : attributes.entrySet()) {
      if (SessionForm.isLogin(session)
          && !NEEDLESS.contains(String.valueOf(attribute.getKey()))
          && reported.add(attribute.getKey())) {
        LOGGER.warn(
            "Session attribute stays on this server: its type cannot be shared name={} type={}",
            attribute.getKey(),
            attribute.getValue().getClass().getName());
      }
    }
    long lastAccess = session.getLastAccessTime().getTime();
    parts.merge(
        key,
        new Part(lastAccess, attributes),
        (before, now) ->
            before.lastAccess > lastAccess ? new Part(before.lastAccess, attributes) : now);
  }

  void forget(String key) {
    parts.remove(key);
  }

  void retain(Predicate<String> keys) {
    parts.keySet().removeIf(keys.negate());
  }
}

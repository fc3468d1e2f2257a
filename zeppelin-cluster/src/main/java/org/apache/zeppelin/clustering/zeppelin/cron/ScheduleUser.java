// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.cron;

import com.google.gson.Gson;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.apache.zeppelin.clustering.notes.saves.Requester;

/** Decides as whom a schedule runs. The maps are configurations of notes. */
final class ScheduleUser {

  private static final String CRON = "cron";
  private static final String USER = "cronExecutingUser";
  private static final String ROLES = "cronExecutingRoles";

  private ScheduleUser() {}

  /** Returns the user of the schedule. */
  static String of(Map<String, Object> config) {
    return has(config, USER) ? config.get(USER).toString() : "anonymous";
  }

  static boolean hasSchedule(Map<String, Object> config) {
    return has(config, CRON);
  }

  /** True if both have the same expression, user and roles. */
  static boolean same(Map<String, Object> one, Map<String, Object> other) {
    return Stream.of(CRON, USER, ROLES)
        .allMatch(key -> Objects.equals(one.get(key), other.get(key)));
  }

  /** Removes the expression with its user and roles. */
  static void removeSchedule(Map<String, Object> config) {
    Stream.of(CRON, USER, ROLES).forEach(config::remove);
  }

  /** Gives the second configuration all parts of the schedule in the first one, also of none. */
  static void copySchedule(Map<String, Object> from, Map<String, Object> to) {
    for (String key : List.of(CRON, USER, ROLES, "releaseresource")) {
      to.compute(key, (same, previous) -> from.get(key));
    }
  }

  /** As {@link #assign}, but keeps another user that an administrator has named. */
  static void assignUnlessNamed(
      Map<String, Object> config, Requester login, Set<String> adminRoles) {
    boolean namesOther = has(config, CRON) && has(config, USER) && !of(config).equals(login.user());
    if (!namesOther || !login.roles().containsAll(adminRoles)) {
      assign(config, login);
    }
  }

  /** Lets the schedule run with the user and roles of the login. */
  static void assign(Map<String, Object> config, Requester login) {
    if (has(config, CRON)) {
      config.put(ROLES, new Gson().toJson(new TreeSet<>(login.roles())));
      config.put(USER, login.user());
    } else if (has(config, USER) || has(config, ROLES)) {
      // The page of an administrator would send these values with the next schedule.
      config.remove(USER);
      config.remove(ROLES);
    }
  }

  /** Returns true if the schedule ran as the first user, and runs as the second from now on. */
  static boolean rename(Map<String, Object> config, String from, String to, Set<String> roles) {
    if (!of(config).equals(from)) {
      return false;
    }
    config.put(ROLES, new Gson().toJson(new TreeSet<>(roles)));
    config.put(USER, to);
    return true;
  }

  private static boolean has(Map<String, Object> config, String key) {
    return !Objects.toString(config.get(key), "").isBlank();
  }
}

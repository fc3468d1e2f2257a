// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.web;

import com.google.common.collect.Maps;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.apache.zeppelin.clustering.access.SharedCredentials;
import org.apache.zeppelin.clustering.hooks.ClusterRest;
import org.apache.zeppelin.clustering.login.LockOuts;
import org.apache.zeppelin.clustering.login.LockedOutUsers;
import org.apache.zeppelin.clustering.metadata.Blocking;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.web.Statement.Level;
import org.apache.zeppelin.clustering.words.Words;

/**
 * Locks users out, and finds and ends the schedules that still run with their rights and stored
 * credentials. Administrators get only the ids of these notes, which can be private. Thread-safe.
 */
public final class DepartedUsers {

  private static final int MOST_LISTED = 20;
  private static final String LIFT = "DELETE /api/cluster/lockouts/";
  static final String NOT_YOURSELF =
      "You cannot lock yourself out, because you could not lift the lock-out. Ask another"
          + " administrator";
  static final String END = "DELETE /api/cluster/schedules/NOTE ends a schedule.";

  /** The logins and the schedules of the cluster. */
  public interface Cluster {
    /** Ends all logins and API tokens of the user, and returns their number. Blocks. */
    int endLogins(String user);

    /** True if a cookie would log a user in again, as with Kerberos and Knox. */
    boolean keepsLockOuts();

    /** The name that a user has after a login with this spelling. */
    String loginName(String typed);

    /** The users who have a login or an API token. Does not block. */
    Set<String> loginUsers();

    /** The user of each schedule, by note id. Blocks. */
    Map<String, String> scheduleUsers();

    /** Like {@link #scheduleUsers}, as of a few seconds ago. Does not block. */
    Map<String, String> knownScheduleUsers();

    /** True if Shiro's files, these users or those with a login have such a role. Blocks. */
    boolean isRole(String name, Set<String> users);

    SharedCredentials credentials();

    /** Stops the process of an interpreter group. Its paragraphs show the reason. Blocks. */
    void stopProcess(String group, String reason) throws IOException;

    /** Lets Zeppelin handle a call on the owner of its note. Blocks. */
    ClusterRest.Answer ask(ClusterRest.Call call);
  }

  private final Metadata metadata;
  private final Cluster cluster;

  public DepartedUsers(Metadata metadata, Cluster cluster) {
    this.metadata = metadata;
    this.cluster = cluster;
  }

  /** Blocks. */
  Outcome lockOut(JsonBody body, String administrator) throws IOException {
    return new LockOut(metadata, cluster, UserRename.name("user", body.text("user", "")))
        .impose(ClusterActions.flag(body, "deleteCredentials"), administrator);
  }

  /** Succeeds also without a login: the removal of the account can have ended them all. Blocks. */
  Outcome endLogins(String typed, String administrator) {
    String user = cluster.loginName(typed);
    boolean lasts = cluster.keepsLockOuts();
    if (lasts && user.equals(administrator)) {
      return Outcome.conflict(NOT_YOURSELF);
    }
    if (lasts) {
      // First, because a cookie would replace each ended login at once.
      LockedOutUsers.add(metadata, user);
    }
    int ended = cluster.endLogins(user);
    Map<String, String> schedules = cluster.scheduleUsers();
    // A schedule can be older than zeppelin.username.force.lowercase.
    Predicate<String> same = name -> cluster.loginName(name).equals(user);
    Set<String> notes = new TreeSet<>(Maps.filterValues(schedules, same::test).keySet());
    String message = "User " + user + " had " + Words.count(ended, "login") + ".";
    if (lasts) {
      message += " No cookie or ticket of this user is accepted until " + LIFT + user + ".";
    }
    if (!notes.isEmpty()) {
      LockedOutUsers.add(metadata, user);
      message += " " + scheduledNotes(notes.size()) + " as this user. " + END;
    }
    // A directory server accepts a name in any case, but shiro.ini can have two such users.
    Set<String> namesakes = new TreeSet<>(cluster.loginUsers());
    namesakes.addAll(schedules.values());
    namesakes.removeIf(name -> same.test(name) || !name.equalsIgnoreCase(user));
    if (!namesakes.isEmpty()) {
      message +=
          " Logins or schedules remain for "
              + Words.names(List.copyOf(namesakes), "and")
              + ". If that is the same person, repeat this request with each spelling.";
    }
    return Outcome.done(message, Map.of("logins", ended, "schedules", notes));
  }

  /**
   * Blocks.
   *
   * @param onlyRefused leaves out the users whose logins were ended, but who can log in again
   */
  Outcome lockOuts(boolean onlyRefused) {
    MetadataView view = metadata.latest();
    Set<String> users = new TreeSet<>(LockOuts.all(view));
    if (!onlyRefused || cluster.keepsLockOuts()) {
      users.addAll(LockedOutUsers.all(view));
    }
    return Outcome.done("", users);
  }

  /**
   * Blocks.
   *
   * @param cookiesExpired the administrator confirms what no cookie of Kerberos or Knox can show
   */
  Outcome lift(String typed, boolean cookiesExpired) {
    if (cluster.keepsLockOuts() && !cookiesExpired && LockOuts.has(metadata.latest(), typed)) {
      return Outcome.conflict(
          "The lock-out was not lifted: a cookie of Kerberos or Knox from before it would be valid"
              + " again. Wait until these cookies have expired, and confirm that (--cookies-expired)");
    }
    String user = cluster.loginName(typed);
    boolean lifted = new LockOut(metadata, cluster, typed).lift();
    lifted |= LockedOutUsers.lift(metadata, user);
    // A lock-out can be older than zeppelin.username.force.lowercase.
    lifted |= !typed.equals(user) && LockedOutUsers.lift(metadata, typed);
    return lifted
        ? Outcome.done("User " + user + " can log in again.", null)
        : Outcome.missing("User " + user + " is not locked out");
  }

  private static String scheduledNotes(int number) {
    return Words.count(number, "scheduled note") + (number == 1 ? " still runs" : " still run");
  }

  /** Blocks. */
  Outcome rename(JsonBody body, String administrator) throws IOException {
    return new UserRename(metadata, cluster, body, administrator).run();
  }

  /** Removes the schedule of a note, whoever may read the note. Blocks. */
  Outcome endSchedule(String noteId) throws IOException {
    String user = cluster.scheduleUsers().get(noteId);
    if (user == null) {
      return Outcome.missing("There is no scheduled note " + noteId);
    }
    // Zeppelin accepts this only from an owner. The audit log has the administrator's request.
    String owner =
        Blocking.await(metadata.row(Schema.PERMISSIONS, noteId))
            .flatMap(entry -> entry.value().getOwners().stream().findFirst())
            .orElse(user);
    String path = "notebook/cron/" + URLEncoder.encode(noteId, StandardCharsets.UTF_8);
    ClusterRest.Answer answer =
        cluster.ask(new ClusterRest.Call(owner, "DELETE", path, new byte[0], null, null));
    if (answer.status() != 200) {
      throw new IOException("The schedule was not ended: " + answer.json());
    }
    return Outcome.done("Note " + noteId + " has no schedule any more.", null);
  }

  /** Only the steps name users and notes. Does not block. */
  Optional<Statement> pausedSchedules(MetadataView view) {
    Map<String, String> paused =
        Maps.filterValues(cluster.knownScheduleUsers(), user -> LockOuts.has(view, user));
    if (paused.isEmpty()) {
      return Optional.empty();
    }
    List<String> steps = steps(paused);
    steps.add(
        "'zeppelin-cluster rename-user USER COLLEAGUE --hand-over' gives all to a colleague.");
    return Optional.of(
        Statement.of(
            Level.WARNING,
            Words.count(paused.size(), "schedule")
                + (paused.size() == 1 ? " is" : " are")
                + " paused by a lock-out.",
            "These notes get no new results.",
            steps.toArray(new String[0])));
  }

  private static List<String> steps(Map<String, String> schedules) {
    List<String> steps = new ArrayList<>();
    new TreeMap<>(schedules)
        .entrySet().stream()
            .limit(MOST_LISTED)
            .forEach(it -> steps.add("Note " + it.getKey() + " runs as " + it.getValue() + "."));
    steps.add(END + " An owner of the note can also set it again, as another user.");
    return steps;
  }

  /** The schedules that go on after {@link #endLogins}. Does not block. */
  Optional<Statement> health(MetadataView view) {
    Map<String, String> left =
        Maps.filterValues(
            cluster.knownScheduleUsers(),
            user ->
                !LockOuts.has(view, user)
                    && (LockedOutUsers.has(view, user)
                        || LockedOutUsers.has(view, cluster.loginName(user))));
    if (left.isEmpty()) {
      return Optional.empty();
    }
    List<String> steps = steps(left);
    steps.add("'zeppelin-cluster lock-out USER' pauses all schedules of a user.");
    String end = cluster.keepsLockOuts() ? LIFT + "USER" : "the next login";
    steps.add("If the user keeps the account, " + end + " ends this warning.");
    return Optional.of(
        Statement.of(
            Level.WARNING,
            scheduledNotes(left.size()) + " as a user who is locked out.",
            "These runs have the rights and the stored credentials of that user.",
            steps.toArray(new String[0])));
  }
}

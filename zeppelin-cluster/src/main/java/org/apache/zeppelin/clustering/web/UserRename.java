// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.web;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.apache.zeppelin.clustering.access.SharedCredentials;
import org.apache.zeppelin.clustering.hooks.ClusterRest;
import org.apache.zeppelin.clustering.metadata.Blocking;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.RenamedRows;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.Table;
import org.apache.zeppelin.clustering.metadata.records.Rename;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.Result;
import org.apache.zeppelin.clustering.metadata.wire.ResultCode;
import org.apache.zeppelin.clustering.words.Words;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One request to give a user another name. If that name is in use, it is a <em>hand-over</em> to
 * another person, who gets nothing that leads to the credentials of the first.
 *
 * <p>Each step can be repeated. The first one commits the kind of the change, because the new name
 * is in use after an interruption. Blocks.
 *
 * <p>A colleague who has only read notes is unknown to the cluster, and looks like a new name. So
 * credentials move only after a confirmation with {@code --same-person}.
 */
final class UserRename {

  private static final Logger LOGGER = LoggerFactory.getLogger(UserRename.class);

  /** Leaves room in a key for its prefix and the id of a note. */
  private static final int MAX_NAME_BYTES = Table.MAX_KEY_BYTES / 2;

  private static final int MAX_FAILURES = 10;

  private final Metadata metadata;
  private final DepartedUsers.Cluster cluster;
  private final String administrator;
  private String from;
  private final String to;
  private final boolean dryRun;
  private final boolean force;
  private final boolean samePerson;
  private boolean handOver;

  /**
   * @throws IllegalArgumentException if the request is invalid, with a message for the user
   */
  UserRename(
      Metadata metadata, DepartedUsers.Cluster cluster, JsonBody body, String administrator) {
    this.metadata = metadata;
    this.cluster = cluster;
    this.administrator = administrator;
    this.from = name("from", body.text("from", ""));
    this.to = name("to", cluster.loginName(body.text("to", "")));
    this.dryRun = ClusterActions.flag(body, "dryRun");
    this.force = ClusterActions.flag(body, "force");
    this.handOver = ClusterActions.flag(body, "handOver");
    this.samePerson = ClusterActions.flag(body, "samePerson");
    if (handOver && samePerson) {
      throw new IllegalArgumentException("Use either --hand-over or --same-person");
    }
  }

  static String name(String field, String text) {
    String name = text.strip();
    if (name.isEmpty()
        || !name.equals(Words.printable(name))
        || name.getBytes(StandardCharsets.UTF_8).length > MAX_NAME_BYTES) {
      throw new IllegalArgumentException(
          field + " must be the name of a user: one line of at most " + MAX_NAME_BYTES + " bytes");
    }
    if (name.equals("anonymous") || name.startsWith("nobody: ")) {
      throw new IllegalArgumentException("'" + name + "' is not the name of a user");
    }
    return name;
  }

  Outcome run() throws IOException {
    MetadataView view = metadata.latest();
    UserNames names = new UserNames(view, cluster.scheduleUsers());
    // An exact spelling comes first: data can be older than zeppelin.username.force.lowercase.
    if (!view.has(Schema.RENAMES, from) && hasNothing(names, new RenamedRows(view, from, to))) {
      from = name("from", cluster.loginName(from));
    }
    if (from.equals(to)) {
      throw new IllegalArgumentException("The old and the new name are the same");
    }
    RenamedRows rows = new RenamedRows(view, from, to);
    Optional<Rename> begun = view.value(Schema.RENAMES, from);
    Optional<Outcome> refusal = begun.isPresent() ? refusal(begun.get()) : refusal(names, rows);
    if (refusal.isPresent()) {
      return refusal.get();
    }
    handOver |= begun.isPresent() ? begun.get().isHandOver() : isColleague(names);
    boolean credentials = hasCredentials(from);
    if (credentials && !handOver && !samePerson && !dryRun && begun.isEmpty()) {
      // A colleague who has only read notes has left no trace.
      return Outcome.conflict(
          from
              + " has credentials, and the cluster does not know "
              + to
              + ". Add --same-person to move them, or --hand-over if "
              + to
              + " is another person");
    }
    String summary = summary(names, rows, credentials);
    if (!dryRun) {
      change(view, names, rows);
    }
    return Outcome.done(
        summary + (dryRun ? "Nothing was changed." : "Done."),
        Map.of(
            "handOver", handOver,
            "permissions", names.permissions(from),
            "lastUser", names.lastUser(from),
            "schedules", names.schedules(from),
            "homes", rows.count(Schema.HOMES),
            "credentials", credentials && !handOver));
  }

  private Optional<Outcome> refusal(Rename begun) {
    // A rename has moved the credentials first.
    boolean otherKind = handOver && !begun.isHandOver();
    return Optional.of(cluster.loginName(begun.newName()))
        .filter(other -> otherKind || !other.equals(to))
        .map(
            other ->
                Outcome.conflict(
                    "The rename of "
                        + from
                        + " to "
                        + other
                        + " is unfinished. Repeat that one first"));
  }

  private Optional<Outcome> refusal(UserNames names, RenamedRows rows) throws IOException {
    if (hasNothing(names, rows)) {
      return Optional.of(
          Outcome.missing(
              "The cluster has nothing of a user " + from + "." + namesakes(from, names)));
    }
    for (String name : List.of(from, to)) {
      if (!force && cluster.isRole(name, Set.of(from, to))) {
        return Optional.of(
            Outcome.conflict(
                name
                    + " is also a role, and permissions do not distinguish the two. All its members would "
                    + (name.equals(from) ? "lose" : "get")
                    + " the rights of "
                    + from
                    + ". If you want that, add --force"));
      }
    }
    return Optional.empty();
  }

  private boolean hasNothing(UserNames names, RenamedRows rows) throws IOException {
    return !exists(from, names) && rows.requests().isEmpty();
  }

  /** Two spellings of one login can be the same person, although both are in use. */
  private boolean isColleague(UserNames names) throws IOException {
    return exists(to, names) && !(samePerson && cluster.loginName(from).equals(to));
  }

  private boolean exists(String user, UserNames names) throws IOException {
    return !names.notes(user).isEmpty()
        || cluster.loginUsers().contains(user)
        || hasCredentials(user);
  }

  private boolean hasCredentials(String user) throws IOException {
    return !cluster.credentials().of(user).isEmpty();
  }

  private String namesakes(String user, UserNames names) {
    Set<String> others = new TreeSet<>(names.all());
    others.addAll(cluster.loginUsers());
    others.removeIf(other -> other.equals(user) || !other.equalsIgnoreCase(user));
    return others.isEmpty()
        ? ""
        : " Other spellings count as other users: " + String.join(", ", others) + ".";
  }

  private String summary(UserNames names, RenamedRows rows, boolean credentials) {
    List<String> lines = new ArrayList<>();
    lines.add(
        (handOver
                ? "Hand-over from " + from + " to " + to + ", who counts as another person."
                : "Rename of "
                    + from
                    + " to "
                    + to
                    + ". If these are two persons, use --hand-over.")
            + namesakes(from, names));
    lines.add("Permissions: " + Words.count(names.permissions(from).size(), "note") + ".");
    lines.add(
        "Last user of paragraphs: "
            + Words.count(names.lastUser(from).size(), "note")
            + (handOver
                ? ". z.run runs these paragraphs as anonymous until a user has run them."
                : "."));
    Set<String> schedules = names.schedules(from);
    lines.add("Schedules: " + Words.count(schedules.size(), "schedule") + ".");
    if (handOver && !schedules.isEmpty()) {
      lines.add(
          "  They run the code of "
              + from
              + " with the rights and credentials of "
              + to
              + ": "
              + String.join(", ", schedules)
              + ". "
              + DepartedUsers.END);
    }
    lines.addAll(rows.summary());
    String fate = handOver ? "stay with " + from : "go to " + to;
    lines.add("Results in those of the notes that are personalised: " + fate + ".");
    lines.add("Credentials: " + (credentials ? fate : "none") + ".");
    lines.add("Logins and API tokens of " + from + " end.");
    return String.join("\n", lines) + "\n";
  }

  private void change(MetadataView view, UserNames names, RenamedRows rows) throws IOException {
    commit(
        List.of(
            Schema.RENAMES.set(
                from, view.version(Schema.RENAMES, from), new Rename(to, handOver))));
    cluster.endLogins(from);
    if (!handOver) {
      SharedCredentials credentials = cluster.credentials();
      Map<String, String> moved = credentials.of(from);
      credentials.change(to, own -> joined(moved, own));
    }
    for (List<Command> request : rows.requests()) {
      commit(request);
    }
    changeNotes(names);
    if (!handOver) {
      // Last, because schedules run with the old name until their notes are changed.
      cluster.credentials().change(from, any -> Map.of());
    }
    commit(List.of(Schema.RENAMES.remove(from)));
    LOGGER.info(
        "User renamed by=\"{}\" from=\"{}\" to=\"{}\" handOver={}",
        administrator,
        from,
        to,
        handOver);
  }

  private static Map<String, String> joined(Map<String, String> older, Map<String, String> newer) {
    Map<String, String> all = new HashMap<>(older);
    all.putAll(newer);
    return all;
  }

  /** One bad note stops no other, but an outage need not fail each note. */
  private void changeNotes(UserNames names) throws IOException {
    List<String> failures = new ArrayList<>();
    int inARow = 0;
    for (String noteId : names.notes(from)) {
      boolean stored =
          names.lastUser(from).contains(noteId) || names.schedules(from).contains(noteId);
      ClusterRest.Answer answer =
          cluster.ask(new NoteRename(noteId, from, to, handOver, stored).call(administrator));
      inARow = answer.status() == 200 ? 0 : inARow + 1;
      if (inARow > 0) {
        failures.add("Note " + noteId + ": " + new JsonBody(answer.body()).text("message", ""));
      }
      if (inARow == MAX_FAILURES) {
        break;
      }
    }
    if (!failures.isEmpty()) {
      throw unfinished(
          String.join("\n", failures.subList(0, Math.min(MAX_FAILURES, failures.size()))));
    }
  }

  private void commit(List<Command> commands) throws IOException {
    Result result = Blocking.await(metadata.commit(commands));
    if (result.getCode() != ResultCode.OK) {
      throw unfinished(result.getMessage());
    }
  }

  private static IOException unfinished(String cause) {
    return new IOException("The rename is unfinished. Repeat the same command. " + cause);
  }
}

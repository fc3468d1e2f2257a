// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.web;

import com.google.common.collect.Maps;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.login.LockOuts;
import org.apache.zeppelin.clustering.login.UserMarks;
import org.apache.zeppelin.clustering.metadata.Blocking;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.LockOutEntry;
import org.apache.zeppelin.clustering.metadata.wire.ProcessEntry;
import org.apache.zeppelin.clustering.metadata.wire.ProcessState;
import org.apache.zeppelin.clustering.metadata.wire.Result;
import org.apache.zeppelin.clustering.metadata.wire.ResultCode;
import org.apache.zeppelin.clustering.servers.ServerChangeException;
import org.apache.zeppelin.clustering.words.Words;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One request to lock a user out, or to lift that, in all spellings. The row comes first: from then
 * on, the servers refuse the user's logins and code. Each step can be repeated. Blocks.
 */
final class LockOut {

  private static final Logger LOG = LoggerFactory.getLogger(LockOut.class);

  private static final String PROGRAMS =
      "The servers end the background programs that the user's own processes have started on their"
          + " machines. What the user has started in a shared process, under another account or on"
          + " another system goes on.";

  private final Metadata metadata;
  private final DepartedUsers.Cluster cluster;
  private final String user;
  private final String id;

  LockOut(Metadata metadata, DepartedUsers.Cluster cluster, String user) {
    this.metadata = metadata;
    this.cluster = cluster;
    this.user = user;
    this.id = LockOuts.id(user);
  }

  private boolean isUser(String name) {
    return LockOuts.id(name).equals(id);
  }

  private Set<String> spellings(Collection<String> names) {
    return names.stream().filter(this::isUser).collect(Collectors.toCollection(TreeSet::new));
  }

  Outcome impose(boolean deleteCredentials, String administrator) throws IOException {
    if (isUser(administrator)) {
      return Outcome.conflict(DepartedUsers.NOT_YOURSELF);
    }
    if (isUser("anonymous") || !Schema.LOCK_OUTS.fits(id)) {
      return Outcome.invalid("'" + user + "' is not the name of a user");
    }
    if (!metadata.latest().supports(Schema.LOCK_OUTS)) {
      return Outcome.conflict(
          "A lock-out must wait for the change from the shared storage. Until then, remove"
              + " the account, and call DELETE /api/cluster/logins/USER");
    }
    LockOutEntry former = metadata.latest().value(Schema.LOCK_OUTS, id).orElse(new LockOutEntry());
    commit(Schema.LOCK_OUTS.put(id, former));
    LOG.info(
        "User locked out user={} by={}", Words.printable(user), Words.printable(administrator));
    Set<String> names = spellings(metadata.latest().versions(Schema.CREDENTIALS).keySet());
    Set<String> loggedIn = spellings(cluster.loginUsers());
    int logins = loggedIn.stream().mapToInt(cluster::endLogins).sum();
    String credentials = credentials(names, deleteCredentials);
    List<String> failures = new ArrayList<>();
    List<String> processes = stopProcesses(failures);
    Map<String, String> schedules = Maps.filterValues(cluster.scheduleUsers(), this::isUser);
    names.addAll(loggedIn);
    names.addAll(spellings(new UserNames(metadata.local(), schedules).all()));
    Set<String> notes = new TreeSet<>(schedules.keySet());
    String message =
        String.join(
            "\n",
            "User " + user + " is locked out.",
            names.isEmpty()
                ? "The cluster has no logins or notes of this user. Check the spelling."
                : "Spellings: " + listed(names),
            "Ended logins and API tokens: " + logins + ".",
            "Paused schedules, by note: " + listed(notes),
            "Stopped processes: " + listed(processes),
            PROGRAMS,
            "Credentials: " + credentials + ".");
    Map<String, Object> body = Map.of("logins", logins, "schedules", notes, "processes", processes);
    return failures.isEmpty()
        ? Outcome.done(message, body)
        : Outcome.failed(
            message + "\nSome processes still run. Repeat the command. " + listed(failures), body);
  }

  private static String listed(Collection<String> names) {
    return (names.isEmpty() ? "none" : Words.names(List.copyOf(names), "and")) + ".";
  }

  /** Returns what has happened to them. */
  private String credentials(Set<String> names, boolean delete) throws IOException {
    if (!delete) {
      return names.isEmpty() ? "none" : "those that the user has stored are kept";
    }
    for (String name : names) {
      cluster.credentials().change(name, any -> Map.of());
    }
    return names.isEmpty() ? "none" : "deleted. Earlier backups still have them";
  }

  /** One process that cannot be stopped spares no other. */
  private List<String> stopProcesses(List<String> failures) {
    MetadataView view = metadata.latest();
    List<String> stopped = new ArrayList<>();
    List<Long> epochs = new ArrayList<>();
    for (Row<ProcessEntry> row : view.rows(Schema.PROCESSES)) {
      if (!isOwn(row.value(), view)) {
        continue;
      }
      try {
        cluster.stopProcess(row.id(), LockOuts.reason(user));
      } catch (IOException | ServerChangeException e) {
        // A cancelled run stops its processes too.
        if (Blocking.await(metadata.row(Schema.PROCESSES, row.id()))
            .filter(left -> left.value().getState() != ProcessState.STOPPING)
            .isPresent()) {
          failures.add(e.getMessage());
          continue;
        }
      }
      stopped.add(row.id());
      epochs.add(row.epoch());
    }
    if (!epochs.isEmpty() && view.format().recordsLockedOutProcesses()) {
      recordStopped(epochs);
    }
    return stopped;
  }

  /** The servers then end the programs of these processes. This undoes no lift. */
  private void recordStopped(List<Long> epochs) {
    Optional<Row<LockOutEntry>> row = metadata.latest().row(Schema.LOCK_OUTS, id);
    if (row.isPresent()) {
      LockOutEntry entry = row.get().value().deepCopy();
      epochs.forEach(entry::addToProcesses);
      commit(Schema.LOCK_OUTS.set(id, row.get().version(), entry));
    }
  }

  /** True if no other user has variables in the process. */
  private boolean isOwn(ProcessEntry process, MetadataView view) {
    String starter = process.getUserName();
    if (!isUser(starter) || process.isExisting()) {
      return false;
    }
    String group = process.getInterpreterGroupId();
    return UserMarks.isPersonal(starter, process.getSettingId(), group)
        || UserMarks.isPersonal(starter, process.getSettingName(), group)
        || view.has(Schema.CLIENT_SESSIONS, group)
        || (process.getSessionsSize() > 0
            && process.getSessions().keySet().stream()
                .allMatch(session -> (session + ":").startsWith(starter + ":")));
  }

  /** Returns false if the user was not locked out. */
  boolean lift() {
    if (!LockOuts.has(metadata.latest(), user)) {
      return false;
    }
    // A login can have overtaken the lock-out, or the request can have been interrupted.
    spellings(cluster.loginUsers()).forEach(cluster::endLogins);
    commit(Schema.LOCK_OUTS.remove(id));
    LOG.info("Lock-out lifted user={}", Words.printable(user));
    return true;
  }

  private void commit(Command command) {
    Result result = Blocking.await(metadata.commit(List.of(command)));
    if (result.getCode() != ResultCode.OK) {
      throw new MetadataException(result.getMessage());
    }
  }
}

// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.web;

import com.google.common.collect.Maps;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.access.StricterSettings;
import org.apache.zeppelin.clustering.login.TokenRefusals;
import org.apache.zeppelin.clustering.metadata.MetadataStatus;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.records.MirrorState;
import org.apache.zeppelin.clustering.metadata.records.Run;
import org.apache.zeppelin.clustering.migration.SharedHealth;
import org.apache.zeppelin.clustering.migration.StorageChange;
import org.apache.zeppelin.clustering.outside.Place;
import org.apache.zeppelin.clustering.servers.ClusterStatus;
import org.apache.zeppelin.clustering.servers.Servers;
import org.apache.zeppelin.clustering.servers.wire.FailingOperation;
import org.apache.zeppelin.clustering.servers.wire.ServerDetails;
import org.apache.zeppelin.clustering.servers.wire.ServerLoad;
import org.apache.zeppelin.clustering.storage.OwnStorage;
import org.apache.zeppelin.clustering.storage.remote.RemoteCopy;
import org.apache.zeppelin.clustering.web.Statement.Level;

/**
 * Collects the statements about the health of the cluster from all their sources. Thread-safe; does
 * not block.
 */
public final class HealthReport {

  /** A server that stays away for longer after a drain needs attention. */
  private static final Duration RESTART = Duration.ofMinutes(5);

  private final InstallHealth install = new InstallHealth();
  private final Servers servers;
  private final OwnStorage storage;
  private final Supplier<List<Run>> lateRuns;
  private final Timeline timeline;
  private final DepartedUsers departed;
  private final StoredCredentials credentials;
  private final long drainWaitMillis;

  /**
   * @param lateRuns returns the runs that are overdue or wait too long; must not block
   * @param drainWaitMillis how long a drained server keeps what is in use
   */
  public HealthReport(
      Servers servers,
      OwnStorage storage,
      Supplier<List<Run>> lateRuns,
      Timeline timeline,
      DepartedUsers departed,
      StoredCredentials credentials,
      long drainWaitMillis) {
    this.departed = departed;
    this.credentials = credentials;
    this.servers = servers;
    this.storage = storage;
    this.lateRuns = lateRuns;
    this.timeline = timeline;
    this.drainWaitMillis = drainWaitMillis;
  }

  /**
   * Returns at least one statement. The first is the verdict.
   *
   * @param admin false leaves out addresses, steps and backups
   * @param now wall clock
   */
  List<Statement> of(ClusterStatus status, MetadataStatus raft, boolean admin, long now) {
    Collection<String> ids = new ArrayList<>(raft.servers());
    ids.add(servers.id());
    Map<String, String> names = admin ? ServerNames.hosts(ids) : ServerNames.numbers(ids);
    Map<String, String> members = new HashMap<>(names);
    members.keySet().removeIf(id -> !raft.members().contains(id));
    HealthInput input =
        HealthInput.of(
                status,
                servers.id(),
                names,
                raft.members(),
                Set.copyOf(raft.missing()),
                drainWaitMillis,
                now)
            .withDisks(raft.disks(), id -> names.getOrDefault(id, "a former member"))
            .withRestarting(restarting(status, names))
            .withReturned(Maps.filterKeys(names, raft.returned()::contains).values());
    List<Statement> health = new ArrayList<>(Health.of(input, further(status, members)));
    if (!status.majority()) {
      // Only this server's own state is known, and it can be the cause.
      health.addAll(
          FailureHealth.certificates(Map.of(names.get(servers.id()), servers.details().present())));
      // The leader can answer its heartbeats all the same. No other statement names an outage then.
      health.addAll(FailureHealth.of(Map.of(servers.id(), ownFailures()), members));
      health.sort(Comparator.comparing(Statement::level));
    }
    if (status.majority() && StorageChange.isShared(status.metadata())) {
      // The other statements would describe a new cluster.
      SharedHealth change = new SharedHealth(status.metadata(), members);
      health =
          new ArrayList<>(
              List.of(
                  Statement.of(
                      Statement.Level.ERROR, change.title(), SharedHealth.EFFECT, change.steps())));
    }
    if (!raft.foreign().isEmpty()) {
      List<String> foreign =
          raft.foreign().stream()
              .map(id -> names.getOrDefault(id, "A server"))
              .collect(Collectors.toList());
      health.add(0, Health.foreign(names.get(servers.id()), foreign, status.majority()));
    }
    return admin
        ? withBackups(health, status.metadata(), names, now)
        : health.stream().map(Statement::forUsers).collect(Collectors.toList());
  }

  /** Known causes come before their effects. */
  private List<Statement> further(ClusterStatus status, Map<String, String> members) {
    List<Statement> further = new ArrayList<>(install.of(status.metadata(), members));
    OutsideHealth.rehearsal(status.metadata()).ifPresent(further::add);
    further.addAll(Health.accounts(TokenRefusals.usersByServer(status.metadata()), members));
    further.addAll(
        ClockHealth.of(status.loads(), members, servers.scheduleClock().now().isPresent()));
    further.addAll(Health.lateRuns(lateRuns.get()));
    int waiting = status.loads().stream().mapToInt(ServerLoad::getWaitingSize).sum();
    if (waiting > 0) {
      further.add(Health.waitingStarts(waiting));
    } else {
      Health.slowStarts(status.metadata().rows(Schema.PROCESSES), leaderMillis(status))
          .ifPresent(further::add);
    }
    departed.pausedSchedules(status.metadata()).ifPresent(further::add);
    departed.health(status.metadata()).ifPresent(further::add);
    credentials.health(members.getOrDefault(servers.id(), "This server")).ifPresent(further::add);
    Map<String, ServerDetails> reports = new TreeMap<>();
    Map<String, List<FailingOperation>> failing = new HashMap<>();
    for (ServerLoad load : status.loads()) {
      String id = load.getServer();
      if (members.containsKey(id) && status.metadata().has(Schema.SERVERS, id)) {
        Optional.ofNullable(load.getDetails()).ifPresent(it -> reports.put(members.get(id), it));
        Optional.ofNullable(load.getLoad().getFailing()).ifPresent(it -> failing.put(id, it));
      }
    }
    // A new leader has no reports yet.
    failing.put(servers.id(), ownFailures());
    boolean changing = status.servers().stream().anyMatch(server -> server.drain().isPresent());
    Map<String, String> rights =
        StricterSettings.differences(
            status.metadata(), id -> members.getOrDefault(id, "a former member"));
    DifferenceHealth.ofRights(rights).ifPresent(further::add);
    DifferenceHealth.of(reports, changing, rights.keySet()).ifPresent(further::add);
    OutsideHealth.applications(reports.values()).ifPresent(further::add);

    further.addAll(FailureHealth.certificates(reports));
    further.addAll(FailureHealth.of(failing, members));
    return further;
  }

  /** Without a session, everything fails, and health names that cause. */
  private List<FailingOperation> ownFailures() {
    return servers.session().isPresent() ? servers.operations().failing() : List.of();
  }

  /** The names of the servers that were drained and stopped a moment ago, or are starting. */
  private Set<String> restarting(ClusterStatus status, Map<String, String> names) {
    long now = leaderMillis(status);
    Set<String> ids = new HashSet<>(timeline.stoppedAfterDrain(now - RESTART.toMillis()));
    // The session can have opened since the leader has answered.
    if (servers.isStarting() || (status.majority() && servers.session().isPresent())) {
      ids.add(servers.id());
    }
    return ids.stream().filter(names::containsKey).map(names::get).collect(Collectors.toSet());
  }

  /** The clock of the log's entries; 0 for the moment in which a new leader has no report. */
  private static long leaderMillis(ClusterStatus status) {
    return status.loads().stream().mapToLong(ServerLoad::getHeardMillis).max().orElse(0);
  }

  /** Heartbeats do not have the plain copy, so each server reports only its own. */
  private List<Statement> withBackups(
      List<Statement> health, MetadataView view, Map<String, String> names, long now) {
    String self = names.get(servers.id());
    List<Statement> all = new ArrayList<>(health);
    storage.backups().forEach(report -> all.add(BackupHealth.of(report, names, now)));
    view.value(Schema.HISTORY_CUT).map(BackupHealth::historyCut).ifPresent(all::add);
    storage.plainCopyProblem().ifPresent(problem -> all.add(BackupHealth.plainCopy(self, problem)));
    storage
        .mirror()
        .ifPresent(
            mirror -> {
              MirrorState last = mirror.state();
              String server = names.getOrDefault(last.server, last.server);
              Statement usual = BackupHealth.mirror(mirror.delay(), server, last.failure);
              all.addAll(OutsideHealth.of(view, Place.MIRROR, List.of(usual)));
            });
    storage
        .remoteCopy()
        .flatMap(RemoteCopy::status)
        .ifPresent(
            copy -> all.addAll(OutsideHealth.of(view, Place.COPY, CopyHealth.of(copy, names))));
    if (all.stream().anyMatch(statement -> statement.level() == Level.WARNING)) {
      all.removeIf(statement -> statement.level() == Level.OK && health.contains(statement));
    }
    all.sort(Comparator.comparing(Statement::level));
    if (storage.backups().isEmpty()) {
      // After the sort, so that it is never the verdict.
      all.add(storage.schedulesBackups() ? BackupHealth.notYet() : BackupHealth.none());
    }
    return all;
  }
}

// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.monitoring;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Metrics;
import io.micrometer.core.instrument.Timer;
import java.time.Duration;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.zeppelin.clustering.health.Operations;
import org.apache.zeppelin.clustering.idle.IdleMetrics;
import org.apache.zeppelin.clustering.interpreters.ProcessMetrics;
import org.apache.zeppelin.clustering.interpreters.WarmProcesses;
import org.apache.zeppelin.clustering.metadata.DiskState;
import org.apache.zeppelin.clustering.metadata.MetadataStatus;
import org.apache.zeppelin.clustering.metadata.records.Run.Outcome;
import org.apache.zeppelin.clustering.metadata.records.Run.Trigger;
import org.apache.zeppelin.clustering.metrics.OperationMetrics;
import org.apache.zeppelin.clustering.runs.report.RunCounts;
import org.apache.zeppelin.clustering.runs.report.RunJson;
import org.apache.zeppelin.clustering.servers.wire.NoteCopies;
import org.apache.zeppelin.clustering.storage.remote.CopyStatus;
import org.apache.zeppelin.clustering.storage.transfer.BackupReport;

/**
 * Registers the metrics, from whose descriptions docs/metrics.md is generated. Values are read when
 * the metrics are requested, so the suppliers must not block.
 *
 * <p>Only this class uses Micrometer. Its methods throw a {@link LinkageError} if Zeppelin has no
 * suitable version.
 */
public final class ClusterMetrics {

  private static final String PREFIX = "zeppelin.cluster.";

  /** From a commit on a fast disk to the start of a large interpreter process. */
  private static final Duration[] BUCKETS = {
    Duration.ofMillis(1),
    Duration.ofMillis(5),
    Duration.ofMillis(10),
    Duration.ofMillis(25),
    Duration.ofMillis(50),
    Duration.ofMillis(100),
    Duration.ofMillis(250),
    Duration.ofMillis(500),
    Duration.ofSeconds(1),
    Duration.ofSeconds(5),
    Duration.ofSeconds(10),
    Duration.ofSeconds(30),
    Duration.ofSeconds(60),
  };

  private final MeterRegistry registry;

  ClusterMetrics(MeterRegistry registry) {
    this.registry = registry;
  }

  /** Registers at Zeppelin's own registry. */
  public static ClusterMetrics ofZeppelin() {
    return new ClusterMetrics(Metrics.globalRegistry);
  }

  /**
   * @param ready whether load balancers should send users to this server
   * @param sessions the number of servers with a session
   */
  public void servers(
      Supplier<MetadataStatus> status,
      BooleanSupplier ready,
      IntSupplier sessions,
      OperationMetrics commits) {
    gauge("members", "Members of the cluster", () -> status.get().servers().size());
    gauge(
        "reachable.members",
        "Members that this server can reach, including itself",
        () -> status.get().servers().size() - status.get().missing().size());
    flag(
        "majority",
        "1 if this server can reach a majority of the voters",
        () -> status.get().majority());
    gauge(
        "tolerated.failures",
        "Number of further voters that can fail before the cluster stops",
        () -> status.get().toleratedFailures());
    flag("leader", "1 if this server is the leader", () -> status.get().leading());
    flag("ready", "1 if this server is ready for users", ready);
    gauge("sessions", "Servers with a session", sessions::getAsInt);
    counter(
        "elections",
        "Elections since the cluster was created (the Raft term)",
        () -> status.get().term());
    operations(
        "commit",
        "Changes of the metadata by this server",
        "Changes of the metadata that failed or got no answer",
        commits);
  }

  /**
   * @param owned the number of open notes that this server owns
   * @param browsers the number of browsers that use notes through this server
   */
  public void notes(IntSupplier owned, IntSupplier browsers, OperationMetrics forwarded) {
    gauge("owned.notes", "Open notes that this server owns", owned::getAsInt);
    gauge("browsers", "Browsers that use notes through this server", browsers::getAsInt);
    operations(
        "forwarded.call",
        "Requests that were forwarded to the owning server of a note, until accepted or answered",
        "Forwarded requests that timed out or got no answer, not those denied",
        forwarded);
  }

  /**
   * @param hangs tests this server's disk with a {@link DiskState#content}
   */
  public void disks(Predicate<String> hangs) {
    for (String disk : List.of(DiskState.METADATA, DiskState.NOTES)) {
      gauge(
          "disk.hanging",
          "1 if writes to this disk of the server do not return in time",
          () -> hangs.test(disk) ? 1 : 0,
          "disk",
          disk);
    }
  }

  /**
   * @param certificate the time until this server's certificate expires; empty without TLS
   */
  public void health(Operations operations, Supplier<Optional<Duration>> certificate) {
    for (Operations.Kind kind : Operations.Kind.values()) {
      gauge(
          "operation.failing",
          "1 if this operation keeps failing on this server",
          () ->
              operations.failing().stream().anyMatch(it -> it.getOperation().equals(kind.word()))
                  ? 1
                  : 0,
          "operation",
          kind.word());
    }
    gauge(
        "certificate.remaining.seconds",
        "Time until this server's certificate or an intermediate one expires, infinite without TLS",
        () -> seconds(certificate.get()));
  }

  public void processes(ProcessMetrics processes) {
    operations(
        "process.start",
        "Starts of interpreter processes on this server",
        "Starts that failed, also for lack of capacity",
        processes.starts());
    counter(
        "process.start.waits",
        "Starts for this server's users that waited for capacity",
        processes::waits);
    gauge(
        "process.waiting.starts",
        "Starts that are waiting for a server with capacity",
        processes::waiting);
    counter(
        "process.takeovers",
        "Interpreter processes that were taken over from lost or drained servers",
        processes::takeovers);
  }

  /** For the processes that this server manages. */
  public void unused(IdleMetrics unused, WarmProcesses warm) {
    for (IdleMetrics.Kind kind : IdleMetrics.Kind.values()) {
      String word = kind.name().toLowerCase(Locale.ROOT);
      gauge(
          "unused.processes",
          "Warm and idle interpreter processes that this server manages",
          () -> unused.processes(kind),
          "kind",
          word);
      gauge(
          "unused.memory.bytes",
          "Memory of warm and idle processes",
          () -> unused.bytes(kind),
          "kind",
          word);
      for (boolean evicted : List.of(false, true)) {
        counter(
            "unused.stops",
            "Warm and idle processes that this server has stopped",
            () -> unused.stops(kind, evicted),
            "kind",
            word,
            "reason",
            evicted ? "eviction" : "timeout");
      }
    }
    counter("warm.starts", "Warm processes that this server has requested", warm::started);
    counter("warm.uses", "Warm processes whose first use this server has recorded", warm::used);
  }

  /** All counters exist from the start, because Prometheus sees no increase in a new series. */
  public void runs(RunCounts runs, LongSupplier webhookFailures) {
    for (Outcome outcome : EnumSet.range(Outcome.SUCCEEDED, Outcome.MISSED)) {
      for (Trigger trigger : Trigger.values()) {
        counter(
            "runs",
            "Runs of whole notes whose end this server has recorded; one server counts each",
            () -> runs.ended(trigger, outcome),
            "outcome",
            RunJson.word(outcome),
            "trigger",
            RunJson.word(trigger));
      }
    }
    for (Outcome outcome : List.of(Outcome.FAILED, Outcome.MISSED)) {
      gauge(
          "failing.schedules",
          "Schedules of the cluster without a success since a failed or missed run",
          () -> runs.failing(outcome),
          "outcome",
          RunJson.word(outcome));
    }
    for (Outcome state : List.of(Outcome.OVERDUE, Outcome.WAITING)) {
      gauge(
          "late.runs",
          "Runs of the cluster that are overdue, or that wait too long for their turn",
          () -> runs.late(state),
          "state",
          RunJson.word(state));
    }
    gauge("running.notes", "Runs of whole notes in the cluster that have not ended", runs::running);
    counter("webhook.failures", "Runs that the webhook has not delivered", webhookFailures);
  }

  /** For notes on the disks of the servers. */
  public void storage(Supplier<NoteCopies> notes, LongSupplier freeBytes) {
    gauge(
        "storage.incomplete.notes",
        "Notes that are not completely on the disk of this server",
        () -> notes.get().getIncompleteNotes());
    gauge(
        "storage.lost.notes",
        "Notes of which parts are on no reachable disk",
        () -> notes.get().getLostNotes());
    gauge(
        "storage.free.bytes",
        "Free disk space above zeppelin.cluster.notes.free.min.bytes",
        freeBytes::getAsLong);
  }

  /** For the scheduled backups of the cluster; the values are the same on all servers. */
  public void backups(Supplier<List<BackupReport>> reports, LongSupplier wallMillis) {
    gauge(
        "backup.age.seconds",
        "Age of the last good scheduled backup of the cluster, infinite if there is none",
        () -> seconds(BackupReport.newest(reports.get(), wallMillis.getAsLong())));
    gauge(
        "backup.interval.seconds",
        "Shortest time between scheduled backups, infinite if none are scheduled",
        () ->
            seconds(
                reports.get().stream().map(BackupReport::interval).min(Comparator.naturalOrder())));
  }

  private static double seconds(Optional<Duration> time) {
    return time.map(each -> (double) each.toSeconds()).orElse(Double.POSITIVE_INFINITY);
  }

  /**
   * @param delay empty before the first push
   */
  public void mirror(Supplier<Optional<Duration>> delay, LongSupplier failures) {
    gauge(
        "mirror.delay.seconds",
        "Time since the Git mirror was up to date, infinite before the first push",
        () -> seconds(delay.get()));
    gauge(
        "mirror.failures",
        "Failed pushes to the Git mirror since the last good one",
        failures::getAsLong);
  }

  /** The values are not a number while the cluster has no copy in its remote storage. */
  public void copy(Supplier<Optional<CopyStatus>> status) {
    gauge(
        "copy.lag.seconds",
        "Age of the oldest change that the copy in the remote storage lacks",
        () -> status.get().map(copy -> copy.lag.toMillis() / 1_000.0).orElse(Double.NaN));
    gauge(
        "copy.waiting",
        "Notes with changes that the copy in the remote storage lacks",
        () -> status.get().map(copy -> (double) copy.waiting).orElse(Double.NaN));
  }

  private void flag(String name, String description, BooleanSupplier value) {
    gauge(name, description, () -> value.getAsBoolean() ? 1 : 0);
  }

  private void gauge(String name, String description, Supplier<Number> value, String... tags) {
    Gauge.builder(PREFIX + name, value).tags(tags).description(description).register(registry);
  }

  /** Micrometer has only a weak reference to the second argument, so it is not the supplier. */
  private void counter(String name, String description, LongSupplier value, String... tags) {
    FunctionCounter.builder(PREFIX + name, registry, any -> value.getAsLong())
        .tags(tags)
        .description(description)
        .register(registry);
  }

  private void operations(
      String name, String description, String failures, OperationMetrics operations) {
    Timer timer =
        Timer.builder(PREFIX + name)
            .description(description)
            .serviceLevelObjectives(BUCKETS)
            .register(registry);
    operations.recordTo(nanos -> timer.record(nanos, TimeUnit.NANOSECONDS));
    counter(name + ".failures", failures, operations::failures);
  }
}

// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.monitoring;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;
import static org.mockito.Mockito.mock;

import io.micrometer.core.instrument.composite.CompositeMeterRegistry;
import io.micrometer.prometheus.PrometheusConfig;
import io.micrometer.prometheus.PrometheusMeterRegistry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.zeppelin.clustering.fixtures.TestFiles;
import org.apache.zeppelin.clustering.health.Operations;
import org.apache.zeppelin.clustering.idle.IdleMetrics;
import org.apache.zeppelin.clustering.interpreters.ProcessMetrics;
import org.apache.zeppelin.clustering.interpreters.WarmProcesses;
import org.apache.zeppelin.clustering.metadata.DiskState;
import org.apache.zeppelin.clustering.metadata.Membership;
import org.apache.zeppelin.clustering.metadata.MetadataStatus;
import org.apache.zeppelin.clustering.metadata.records.Run.Outcome;
import org.apache.zeppelin.clustering.metadata.records.Run.Trigger;
import org.apache.zeppelin.clustering.metrics.OperationMetrics;
import org.apache.zeppelin.clustering.runs.report.FakeRuns;
import org.apache.zeppelin.clustering.runs.report.RunCounts;
import org.apache.zeppelin.clustering.servers.wire.NoteCopies;
import org.apache.zeppelin.clustering.storage.transfer.BackupReport;
import org.junit.Before;
import org.junit.Test;

public class ClusterMetricsTest {

  private static final Pattern NAME = Pattern.compile("zeppelin_cluster_[a-z_]+");

  /** Micrometer adds the longest duration of the last minutes to each timer. */
  private static final String LONGEST = "_seconds_max";

  private final PrometheusMeterRegistry prometheus =
      new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
  private final AtomicLong now = new AtomicLong();
  // Like Zeppelin's global registry, to which Zeppelin can add the other one later.
  private final CompositeMeterRegistry registry = new CompositeMeterRegistry();
  private final OperationMetrics commits = new OperationMetrics(now::get);
  private final FakeRuns runs = new FakeRuns();

  @Before
  public void register() {
    ClusterMetrics metrics = new ClusterMetrics(registry);
    MetadataStatus status =
        new MetadataStatus(
            Optional.of("a:1"),
            17,
            true,
            Membership.of(List.of("a:1", "b:1", "c:1"), List.of()),
            List.of("c:1"),
            List.of());
    metrics.servers(() -> status, () -> true, () -> 2, commits);
    metrics.disks(DiskState.NOTES::equals);
    metrics.health(new Operations(now::get), () -> Optional.of(Duration.ofHours(1)));
    metrics.notes(() -> 5, () -> 6, new OperationMetrics(now::get));
    metrics.processes(new ProcessMetrics(now::get));
    metrics.unused(new IdleMetrics(), mock(WarmProcesses.class));
    metrics.storage(() -> new NoteCopies(false, 4, 1, 0), () -> 1L << 30);
    metrics.copy(Optional::empty);
    metrics.mirror(() -> Optional.of(Duration.ofSeconds(40)), () -> 3);
    List<BackupReport> backups =
        List.of(
            new BackupReport("a:1", 0, 3_600_000, "", "/my backups"),
            new BackupReport("b:1", 1_000, 60_000, "", "/my backups"),
            new BackupReport("c:1", 80_000, 3_600_000, "", "/my backups"));
    metrics.backups(() -> backups, () -> 200_000);
    metrics.runs(new RunCounts(runs), () -> 2);
    registry.add(prometheus);
  }

  private void assertValue(String name, double value) {
    String line =
        prometheus
            .scrape()
            .lines()
            .filter(each -> each.startsWith(name + " "))
            .findFirst()
            .orElseThrow(() -> new AssertionError(name + " not in " + prometheus.scrape()));
    assertEquals(name, value, Double.parseDouble(line.substring(name.length())), 1e-9);
  }

  @Test
  public void valuesAreReadWhenTheMetricsAreRequested() {
    for (long millis : new long[] {7, 3}) {
      long begun = commits.begin();
      now.addAndGet(TimeUnit.MILLISECONDS.toNanos(millis));
      commits.succeeded(begun);
    }
    commits.failed();
    System.gc();
    assertValue("zeppelin_cluster_members", 3);
    assertValue("zeppelin_cluster_certificate_remaining_seconds", 3_600);
    assertValue("zeppelin_cluster_disk_hanging{disk=\"notes\",}", 1);
    assertValue("zeppelin_cluster_disk_hanging{disk=\"metadata\",}", 0);
    assertValue("zeppelin_cluster_reachable_members", 2);
    assertValue("zeppelin_cluster_majority", 1);
    assertValue("zeppelin_cluster_tolerated_failures", 0);
    assertValue("zeppelin_cluster_elections_total", 17);
    assertValue("zeppelin_cluster_commit_seconds_count", 2);
    assertValue("zeppelin_cluster_commit_seconds_sum", 0.01);
    assertValue("zeppelin_cluster_commit_seconds_bucket{le=\"0.005\",}", 1);
    assertValue("zeppelin_cluster_commit_failures_total", 1);
    assertValue("zeppelin_cluster_storage_incomplete_notes", 4);
    assertValue("zeppelin_cluster_storage_free_bytes", 1L << 30);
    assertValue("zeppelin_cluster_mirror_delay_seconds", 40);
    assertValue("zeppelin_cluster_mirror_failures", 3);
    assertValue("zeppelin_cluster_backup_age_seconds", 120);
    assertValue("zeppelin_cluster_backup_interval_seconds", 60);
  }

  @Test
  public void aScheduleFailsUntilItsNoteSucceeds() throws IOException {
    String failed = "zeppelin_cluster_runs_total{outcome=\"failed\",trigger=\"schedule\",}";
    String failing = "zeppelin_cluster_failing_schedules{outcome=\"failed\",}";
    assertValue(failed, 0);
    List.of("A", "B", "C").forEach(runs::schedule);
    runs.end("A", Outcome.FAILED, Outcome.FAILED, Outcome.SKIPPED);
    runs.end("B", Outcome.MISSED);
    runs.end(runs.next("C").trigger(Trigger.BROWSER).outcome(Outcome.FAILED));
    runs.start("C", "ann", Set.of(), Map.of());
    assertValue(failed, 2);
    assertValue(failing, 1);
    assertValue("zeppelin_cluster_runs_total{outcome=\"missed\",trigger=\"schedule\",}", 1);
    assertValue("zeppelin_cluster_failing_schedules{outcome=\"missed\",}", 1);
    assertValue("zeppelin_cluster_running_notes", 1);
    assertValue("zeppelin_cluster_webhook_failures_total", 2);
    runs.end(runs.next("A").trigger(Trigger.CLUSTER).outcome(Outcome.SUCCEEDED));
    assertValue(failing, 0);
  }

  @Test
  public void lateRunsAreCountedByTheirState() {
    runs.delay(runs.next("A"), Outcome.WAITING, "no slot");
    assertValue("zeppelin_cluster_late_runs{state=\"waiting\",}", 1);
    assertValue("zeppelin_cluster_late_runs{state=\"overdue\",}", 0);
  }

  /** After a change of a metric or an alert, this writes the page again and fails once. */
  @Test
  public void thePageHasEveryAlertAndMetric() throws IOException {
    String rules = Files.readString(Path.of("../conf/monitoring/alerts.yml"));
    TestFiles.assertGenerated(
        "docs/metrics.md",
        "<!-- The rest is generated. -->\n",
        MetricsPage.alerts(rules) + MetricsPage.metrics(prometheus.scrape()));
  }

  @Test
  public void theAlertsAndTheDashboardUseExistingMetrics() throws IOException {
    Set<String> published = new TreeSet<>();
    prometheus
        .scrape()
        .lines()
        .filter(line -> line.startsWith("# TYPE zeppelin_cluster_"))
        .map(line -> line.split(" ")[2])
        .filter(name -> !name.endsWith(LONGEST))
        .forEach(published::add);
    for (String file : List.of("alerts.yml", "alerts-test.yml", "dashboard.json")) {
      Set<String> used = names("conf/monitoring/" + file);
      used.removeAll(published);
      assertTrue(file + " has unknown metrics: " + used, used.isEmpty());
    }
  }

  private static Set<String> names(String file) throws IOException {
    Set<String> names = new TreeSet<>();
    Matcher matcher = NAME.matcher(Files.readString(Path.of("..", file)));
    while (matcher.find()) {
      names.add(matcher.group().replaceFirst("_seconds_(bucket|count|sum)$", "_seconds"));
    }
    return names;
  }
}

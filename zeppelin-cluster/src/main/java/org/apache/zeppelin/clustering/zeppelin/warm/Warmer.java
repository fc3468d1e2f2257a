// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.warm;

import java.io.IOException;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.ToLongFunction;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.interpreters.InterpreterCluster;
import org.apache.zeppelin.clustering.interpreters.RunningProcess;
import org.apache.zeppelin.clustering.interpreters.WarmProcesses;
import org.apache.zeppelin.clustering.interpreters.WarmUps;
import org.apache.zeppelin.clustering.interpreters.placement.Policies;
import org.apache.zeppelin.clustering.metadata.Blocking;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.wire.ProcessEntry;
import org.apache.zeppelin.clustering.metadata.wire.ProcessState;
import org.apache.zeppelin.clustering.metadata.wire.ServerState;
import org.apache.zeppelin.clustering.servers.ClusterView;
import org.apache.zeppelin.clustering.servers.MachineReports;
import org.apache.zeppelin.clustering.servers.ServerView;
import org.apache.zeppelin.clustering.servers.Servers;
import org.apache.zeppelin.clustering.servers.wire.ServerLoad;
import org.apache.zeppelin.clustering.warm.Admission;
import org.apache.zeppelin.clustering.warm.Wish;
import org.apache.zeppelin.clustering.warm.Wishes;
import org.apache.zeppelin.clustering.zeppelin.services.ClusterServices;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Fulfils wishes one after another: finds room, starts the process and warms it up. Failures go
 * only to the log. {@link #round} is for one thread.
 */
final class Warmer {

  private static final Logger LOGGER = LoggerFactory.getLogger(Warmer.class);

  /** Warm processes use only spare processors, unless the settings have a threshold. */
  private static final double CPU_THRESHOLD = 0.9;

  /** Each one is a request to the leader. */
  private static final int PLACEMENTS_PER_ROUND = 2;

  private final Metadata metadata;
  private final Servers servers;
  private final InterpreterCluster cluster;
  private final Wishes wishes;
  private final WarmUp warmUp;
  private final Admission admission;
  private final ToLongFunction<String> expectedBytes;
  private final long loadWindowMillis;

  /** 1 if a warm process must start where a run would start it, because its files are there. */
  private final long choices;

  /**
   * @param expectedBytes returns the memory of a process of the setting with that id
   */
  Warmer(
      ClusterServices services,
      InterpreterCluster cluster,
      Wishes wishes,
      WarmUp warmUp,
      ToLongFunction<String> expectedBytes) {
    Config settings = services.config();
    this.metadata = services.metadata();
    this.servers = services.servers();
    this.cluster = cluster;
    this.wishes = wishes;
    this.warmUp = warmUp;
    this.admission =
        new Admission(
            settings.get(Settings.WARM_MEMORY_FRACTION),
            settings.get(Settings.PLACEMENT_THRESHOLD_CPU).orElse(CPU_THRESHOLD));
    this.expectedBytes = expectedBytes;
    this.choices = Policies.followHomes(settings) ? 1 : Long.MAX_VALUE;
    this.loadWindowMillis = settings.get(Settings.LOAD_WINDOW_MS);
  }

  /** Fulfils the wishes for which there is room now. */
  void round() {
    try {
      do {
        cluster.warmUps().end();
      } while (next());
    } catch (IOException | MetadataException e) {
      LOGGER.debug("No process is warmed now", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Returns true if it has occupied a machine. */
  private boolean next() throws IOException, InterruptedException {
    List<Wish> due = wishes.due(System.nanoTime());
    due.removeIf(this::mustNotStart);
    if (due.isEmpty()) {
      return false;
    }
    List<ServerLoad> loads = servers.loads().getServers();
    ClusterView view = servers.view();
    Map<String, String> hosts = new HashMap<>();
    view.servers().forEach(server -> hosts.put(server.id(), server.host()));
    Collection<Admission.Machine> machines = machines(view, hosts, loads);
    long realStarts = realStarts(view.metadata());
    boolean waits = loads.stream().anyMatch(load -> load.getWaitingSize() > 0);
    int placements = 0;
    for (Wish wish : due) {
      Set<String> admitted = admission.hosts(wish.bytes(), machines, realStarts, waits);
      if (!admitted.isEmpty() && placements++ < PLACEMENTS_PER_ROUND) {
        Optional<String> server =
            cluster.serversWithRoom(wish.request()).stream()
                .limit(choices)
                .filter(id -> admitted.contains(hosts.get(id)))
                .findFirst();
        if (server.isPresent()) {
          return fulfil(wish, server.get(), hosts.get(server.get()));
        }
        wishes.refused(wish, System.nanoTime());
      }
    }
    return false;
  }

  /** Also drops the wish, unless it only waits for the end of the previous process. */
  private boolean mustNotStart(Wish wish) {
    MetadataView view = metadata.local();
    long version = wish.request().settingVersion();
    Optional<Row<ProcessEntry>> process = view.row(Schema.PROCESSES, wish.group());
    boolean outdated = view.version(Schema.SETTINGS, wish.request().settingId()) > version;
    if (outdated
        || process
            .filter(entry -> entry.epoch() > version)
            .filter(entry -> entry.value().getState() != ProcessState.STOPPING)
            .isPresent()) {
      wishes.remove(wish);
      process.ifPresent(entry -> cluster.warm().expect(entry, wish.keepMillis()));
    }
    return outdated || process.isPresent();
  }

  private Collection<Admission.Machine> machines(
      ClusterView view, Map<String, String> hosts, List<ServerLoad> loads) {
    MachineReports reports = new MachineReports(loads);
    Map<String, Long> warmBytes = new HashMap<>();
    for (Row<ProcessEntry> entry : WarmProcesses.unused(view.metadata())) {
      ProcessEntry process = entry.value();
      // A measurement can be older than the warm-up.
      long bytes =
          Math.max(
              expectedBytes.applyAsLong(process.getSettingId()),
              reports.details(entry).getMemoryUsed());
      warmBytes.merge(hosts.get(reports.countsFor(entry)), bytes, Long::sum);
    }
    Map<String, Admission.Machine> machines = new HashMap<>();
    for (ServerView server : view.servers()) {
      String host = server.host();
      if (server.state() == ServerState.ONLINE && server.load().isPresent()) {
        boolean occupied = WarmUps.occupies(view.metadata(), host);
        long bytes = warmBytes.getOrDefault(host, 0L);
        machines.put(host, new Admission.Machine(host, server.load().get(), bytes, occupied));
      }
    }
    return machines.values();
  }

  private static long realStarts(MetadataView view) {
    return view.rows(Schema.PROCESSES).stream()
        .filter(entry -> entry.value().getState() == ProcessState.STARTING)
        .filter(entry -> !WarmProcesses.isUnused(view, entry))
        .count();
  }

  private boolean fulfil(Wish wish, String server, String host) throws InterruptedException {
    if (!cluster.warmUps().begin(host, wish.group())) {
      return false;
    }
    wishes.remove(wish);
    try {
      warm(wish, server, host);
    } catch (IOException | RuntimeException e) {
      wishes.failed(wish, System.nanoTime());
      LOGGER.warn("Process not warmed group={}: {}", wish.group(), e.getMessage());
    }
    cluster.warmUps().finished(host);
    coolDown(server);
    return true;
  }

  private void warm(Wish wish, String server, String host)
      throws IOException, InterruptedException {
    long begin = System.nanoTime();
    Optional<RunningProcess> started = cluster.startWarm(wish.request(), server, wish.keepMillis());
    if (started.isEmpty()) {
      return;
    }
    RunningProcess process = started.get();
    AtomicBoolean stopped = new AtomicBoolean();
    try {
      // The start returns before this server has applied its last commit.
      Blocking.await(metadata.row(Schema.PROCESSES, wish.group()));
      warmUp.run(
          wish,
          process,
          () -> {
            stopped.compareAndSet(false, isStopping(process));
            return isUnused(process);
          });
      wishes.succeeded(wish);
    } catch (IOException | RuntimeException e) {
      // A stop on request says nothing about the setting.
      if (!stopped.get() && !isStopping(process)) {
        // Runs that wait get the next process, and thus their own result of opening and precode.
        if (!cluster.warm().endIfUnused(process.ref(), "its warm-up has failed")
            && cluster.warmUps().holds(host)) {
          cluster.use().stop(process);
        }
        throw e;
      }
    }
    LOGGER.info(
        "{} group={} millis={}",
        isUnused(process) ? "Process is warm" : "Warm-up stopped",
        wish.group(),
        TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begin));
  }

  private boolean isStopping(RunningProcess process) {
    return metadata
        .local()
        .row(Schema.PROCESSES, process.interpreterGroupId())
        .filter(entry -> entry.value().getState() == ProcessState.STOPPING)
        .isPresent();
  }

  private boolean isUnused(RunningProcess process) {
    MetadataView view = metadata.local();
    return view.row(Schema.PROCESSES, process.interpreterGroupId())
        .filter(entry -> entry.epoch() == process.epoch() && WarmProcesses.isUnused(view, entry))
        .isPresent();
  }

  /** Real starts ignore the load of an occupied machine. They must not wait for this warm-up. */
  private void coolDown(String id) throws InterruptedException {
    long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(loadWindowMillis);
    while (System.nanoTime() - end < 0
        && servers.list().stream()
            .anyMatch(s -> s.id().equals(id) && s.load().filter(admission::isBusy).isPresent())) {
      TimeUnit.SECONDS.sleep(1);
    }
  }
}

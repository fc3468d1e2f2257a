// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.metadata.Blocking;
import org.apache.zeppelin.clustering.metadata.Membership;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.metadata.MetadataListener;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.RowChange;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.Watch;
import org.apache.zeppelin.clustering.metadata.wire.ProcessEntry;
import org.apache.zeppelin.clustering.rpc.wire.ProcessRef;
import org.apache.zeppelin.clustering.servers.MachineReports;
import org.apache.zeppelin.clustering.servers.Servers;
import org.apache.zeppelin.clustering.servers.wire.ProcessMeasurement;
import org.apache.zeppelin.clustering.servers.wire.ServerDetails;
import org.apache.zeppelin.clustering.threads.DaemonThreads;
import org.apache.zeppelin.clustering.words.Words;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Measures the interpreter processes of this machine, whichever server manages them. Ends orphans,
 * and processes that take too much memory. Life cycle: new, {@link #start started}, {@link #close
 * closed}. Thread-safe; no public method blocks.
 *
 * <p>The timer's thread measures and kills, and never waits for another server. A survey on the
 * executor, one at a time, finds the processes and compares them with the metadata.
 *
 * <p>An orphan is found by the id of its server in its environment. So it must run as Zeppelin's
 * user, on a system such as Linux. The memory of a process includes its children, swap, and the
 * files in tmpfs that a measurement finds open for writing. Such a file keeps its memory after a
 * kill. Nothing is measured while the server of the machine is stopped.
 */
public final class MachineWatch implements AutoCloseable {

  private static final Logger LOGGER = LoggerFactory.getLogger(MachineWatch.class);
  private static final int RESERVES_IN_SMALL_MACHINE = 10;

  /** An orphan without a successor is ended at the second regular survey. */
  private static final long SURVEY_MILLIS = 10_000;

  /** Time for the kernel to free the memory of a killed process, before the next one is chosen. */
  private static final long RELEASE_MILLIS = 200;

  /** The pause after a regular measurement is at least this many times its duration. */
  private static final long PAUSE_FACTOR = 10;

  private final Metadata metadata;
  private final Servers servers;
  private final LocalInterpreters local;
  private final WarmProcesses warm;
  private final Predicate<String> isStarting;
  private final BiConsumer<RunningProcess, String> ending;
  private final Executor executor;
  private final LongSupplier nanoTicker;
  private final OrphanDecision orphans;
  private final ScheduledExecutorService timer = DaemonThreads.scheduler("cluster-machine");
  private final AtomicBoolean surveying = new AtomicBoolean();
  private final AtomicBoolean outdated = new AtomicBoolean();
  private final Set<String> nearLimit = ConcurrentHashMap.newKeySet();
  private long nextSurveyMillis;
  private volatile Optional<Watch> watch = Optional.empty();
  private volatile Optional<Measuring> measuring = Optional.empty();

  /** The processes of this machine, each with its memory limit in bytes, or 0. */
  private volatile Map<LaunchedProcess, Long> here = Map.of();

  /** Their measurements, by interpreter group. */
  private volatile Map<String, ProcessMeasurement> measured = Map.of();

  /** What other servers measure of the processes that this one manages, by interpreter group. */
  private volatile Map<String, ProcessMeasurement> measuredElsewhere = Map.of();

  /** The members on whose machines such processes run, by interpreter group. */
  private volatile Map<String, String> otherMachines = Map.of();

  /**
   * @param isStarting true for a group whose process this server is starting
   * @param ending receives a process and the reason just before it is killed; returns within 50 ms
   * @param closeMillis how long the interpreters of a process may take to close
   * @param executor runs what may block
   */
  MachineWatch(
      Metadata metadata,
      Servers servers,
      LocalInterpreters local,
      WarmProcesses warm,
      Predicate<String> isStarting,
      BiConsumer<RunningProcess, String> ending,
      long closeMillis,
      Executor executor,
      LongSupplier nanoTicker) {
    this.metadata = metadata;
    this.servers = servers;
    this.local = local;
    this.warm = warm;
    this.isStarting = isStarting;
    this.ending = ending;
    this.executor = executor;
    this.nanoTicker = nanoTicker;
    this.orphans =
        new OrphanDecision(servers.id(), (closeMillis + SURVEY_MILLIS - 1) / SURVEY_MILLIS);
    this.nextSurveyMillis = now();
  }

  /**
   * Gives access to the machine. Without it, only orphans are ended.
   *
   * @param warning shows a text to the users of a process; may block
   */
  public void measureWith(
      LocalMachine machine, Config settings, BiConsumer<Row<ProcessEntry>, String> warning) {
    measuring = Optional.of(new Measuring(machine, settings, warning));
  }

  void start() {
    watch =
        Optional.of(
            metadata.watch(
                new MetadataListener() {
                  @Override
                  public void changed(RowChange change) {
                    Optional<Row<ProcessEntry>> after = change.after(Schema.PROCESSES);
                    if (after.isPresent()
                        && needsSurvey(change.before(Schema.PROCESSES), after.get())) {
                      outdated.set(true);
                    }
                  }
                }));
    timer.execute(this::repeat);
  }

  private boolean needsSurvey(Optional<Row<ProcessEntry>> before, Row<ProcessEntry> after) {
    ProcessEntry now = after.value();
    boolean same =
        before
            .filter(old -> old.epoch() == after.epoch())
            .map(Row::value)
            .filter(
                old ->
                    old.isSetHost() == now.isSetHost() && old.getManager().equals(now.getManager()))
            .isPresent();
    return !same
        && ((now.isSetHost() && now.getManager().equals(servers.id()))
            || here.keySet().stream()
                .anyMatch(it -> it.interpreterGroupId().equals(now.getInterpreterGroupId())));
  }

  /**
   * True if a process that this server manages has computed for most of the last 25 s. For a
   * process on another machine, the answer is about 10 s old. Also true while the server there does
   * not measure it, because it is stopped.
   */
  public boolean isBusy(ProcessRef process) {
    return measurement(process.getInterpreterGroupId())
        .map(it -> it.getEpoch() == process.getEpoch() && it.isBusy())
        .orElseGet(() -> otherMachines.containsKey(process.getInterpreterGroupId()));
  }

  /** The interpreter groups whose warning about their memory limit still applies. */
  public Set<String> nearLimit() {
    return Set.copyOf(nearLimit);
  }

  private Optional<ProcessMeasurement> measurement(String group) {
    return Optional.ofNullable(measured.getOrDefault(group, measuredElsewhere.get(group)));
  }

  /** Also completes the details of the managed processes, which metrics read. */
  void addTo(ServerDetails details) {
    details.setMeasured(measured);
    if (details.isSetProcesses()) {
      details
          .getProcesses()
          .forEach(
              (group, process) -> {
                measurement(group).ifPresent(it -> MachineReports.copy(it, process));
                process.setMachine(otherMachines.get(group));
              });
    }
  }

  private long now() {
    return TimeUnit.NANOSECONDS.toMillis(nanoTicker.getAsLong());
  }

  private void repeat() {
    long pause = MemoryGuard.LONGEST_PAUSE_MILLIS;
    try {
      pause = tick();
    } catch (RuntimeException | Error e) {
      LOGGER.error("Processes of this machine not checked", e);
    }
    DaemonThreads.offer(timer, this::repeat, pause, TimeUnit.MILLISECONDS);
  }

  /** Returns the milliseconds until the next call. */
  long tick() {
    boolean regular = now() >= nextSurveyMillis;
    boolean surveys =
        !surveying.get() && (regular || (outdated.get() && servers.session().isPresent()));
    if (surveys) {
      nextSurveyMillis = regular ? now() + SURVEY_MILLIS : nextSurveyMillis;
      alone(surveying, () -> survey(regular));
    }
    long pause = measuring.map(Measuring::check).orElse(MemoryGuard.LONGEST_PAUSE_MILLIS);
    // A survey can find a new process, which is measured at the next call.
    return surveys ? Math.min(pause, MemoryGuard.LONGEST_PAUSE_MILLIS / 4) : pause;
  }

  /** Runs the task on the executor, unless the last one with this flag still runs. */
  private void alone(AtomicBoolean running, Runnable task) {
    inBackground(
        () -> {
          if (running.compareAndSet(false, true)) {
            try {
              task.run();
            } finally {
              running.set(false);
            }
          }
        });
  }

  private void inBackground(Runnable task) {
    DaemonThreads.offer(
        executor,
        () -> {
          try {
            task.run();
          } catch (MetadataException e) {
            LOGGER.debug("Check of this machine incomplete: metadata not available", e);
          } catch (RuntimeException e) {
            LOGGER.warn("Check of this machine failed", e);
          }
        });
  }

  // The survey.

  private void survey(boolean regular) {
    outdated.set(false);
    // Before the metadata is read: a process that is launched later is left to the next survey.
    List<LaunchedProcess> launched = local.launched();
    Set<LaunchedProcess> found = new HashSet<>(launched);
    List<Row<ProcessEntry>> elsewhere = new ArrayList<>();
    for (Row<ProcessEntry> entry : metadata.local().rows(Schema.PROCESSES)) {
      ProcessEntry process = entry.value();
      if (measuring.isPresent()
          && process.getPid() > 0
          && process.getManager().equals(servers.id())) {
        LaunchedProcess it = new LaunchedProcess(process.getPid(), process.getInterpreterGroupId());
        if (found.contains(it) || measuring.get().machine.has(process)) {
          found.add(it);
        } else {
          elsewhere.add(entry);
        }
      }
    }
    Map<LaunchedProcess, Long> limits = new HashMap<>();
    found.forEach(
        process -> limits.put(process, measuring.map(it -> it.prepare(process)).orElse(0L)));
    here = limits;
    endOrphans(launched, regular);
    askOtherMachines(elsewhere);
  }

  private void endOrphans(List<LaunchedProcess> launched, boolean regular) {
    Optional<Map<String, ProcessEntry>> entries =
        launched.isEmpty() ? Optional.of(Map.of()) : committedEntries();
    if (entries.isEmpty()) {
      orphans.forget();
      outdated.set(true);
      return;
    }
    Set<LaunchedProcess> found =
        new HashSet<>(orphans.replaced(launched, entries.get(), isStarting));
    if (regular) {
      found.addAll(orphans.look(launched, entries.get(), isStarting));
    }
    for (LaunchedProcess orphan : found) {
      LOGGER.warn("Ending interpreter process that is not in the metadata: {}", orphan);
      inBackground(() -> local.end(orphan));
    }
  }

  private Optional<Map<String, ProcessEntry>> committedEntries() {
    try {
      return servers
          .session()
          .map(
              any ->
                  Blocking.await(metadata.rows(Schema.PROCESSES)).stream()
                      .map(Row::value)
                      .collect(
                          Collectors.toMap(
                              ProcessEntry::getInterpreterGroupId, process -> process)));
    } catch (MetadataException e) {
      LOGGER.debug("Orphan check skipped: metadata not readable", e);
      return Optional.empty();
    }
  }

  private void askOtherMachines(List<Row<ProcessEntry>> processes) {
    MachineReports reports =
        new MachineReports(processes.isEmpty() ? List.of() : servers.loads().getServers());
    Map<String, ProcessMeasurement> measurements = new HashMap<>();
    Map<String, String> machines = new HashMap<>();
    Map<String, Optional<String>> byHost = new HashMap<>();
    for (Row<ProcessEntry> entry : processes) {
      ProcessEntry process = entry.value();
      String group = process.getInterpreterGroupId();
      reports.measurement(entry).ifPresent(it -> measurements.put(group, it));
      byHost
          .computeIfAbsent(process.getHost(), this::memberAt)
          .ifPresent(id -> machines.put(group, id));
    }
    measuredElsewhere = measurements;
    otherMachines = machines;
  }

  private Optional<String> memberAt(String host) {
    return metadata.status().servers().stream()
        .filter(id -> Machine.same(Membership.host(id), host))
        .findFirst();
  }

  /** Empty for an orphan, and for a process that is starting. */
  private Optional<Row<ProcessEntry>> entryOf(LaunchedProcess process) {
    return metadata
        .local()
        .row(Schema.PROCESSES, process.interpreterGroupId())
        .filter(entry -> entry.value().getPid() == process.pid());
  }

  /** The measurements and their consequences. For the timer's thread, except {@link #prepare}. */
  private final class Measuring {
    private final LocalMachine machine;
    private final Config settings;
    private final BiConsumer<Row<ProcessEntry>, String> warning;
    private final MemoryGuard guard;
    private final Map<LaunchedProcess, ProcessGauge> gauges = new HashMap<>();
    private final Set<LaunchedProcess> killed = new HashSet<>();
    private final AtomicBoolean endingWarm = new AtomicBoolean();

    /** The processes that had no entry at the last measurement. */
    private final Set<LaunchedProcess> unnamed = new HashSet<>();

    private Map<LaunchedProcess, Long> lastLimits = Map.of();
    private long nextMillis = now();
    private long releasedMillis = now();

    private Measuring(
        LocalMachine machine, Config settings, BiConsumer<Row<ProcessEntry>, String> warning) {
      this.machine = machine;
      this.settings = settings;
      this.warning = warning;
      long reserve = (long) settings.get(Settings.MEMORY_RESERVE_MB) << 20;
      this.guard =
          new MemoryGuard(Math.min(reserve, machine.capacity() / RESERVES_IN_SMALL_MACHINE));
    }

    /** Called by each survey. Returns the memory limit of the process in bytes, or 0. */
    private long prepare(LaunchedProcess process) {
      if (!here.containsKey(process)) {
        machine.preferAsVictim(process);
      }
      Optional<String> setting = entryOf(process).map(entry -> entry.value().getSettingId());
      Map<String, String> properties = setting.map(machine::properties).orElse(Map.of());
      return (long) Settings.PROCESS_MEMORY_MAX_MB.validIn(properties).orElse(0) << 20;
    }

    private long check() {
      Map<LaunchedProcess, Long> limits = here;
      if (limits.isEmpty()) {
        publish(Map.of());
        return MemoryGuard.LONGEST_PAUSE_MILLIS;
      }
      long available = machine.available().orElse(Long.MAX_VALUE);
      long begin = now();
      boolean isNew =
          !limits.equals(lastLimits) || unnamed.stream().anyMatch(it -> entryOf(it).isPresent());
      if (begin >= releasedMillis
          && (isNew || begin >= nextMillis || guard.needsMeasurement(available))) {
        lastLimits = limits;
        relieve(available, measure(limits));
        boolean limited = limits.values().stream().anyMatch(bytes -> bytes > 0);
        long interval = limited ? MemoryGuard.LONGEST_PAUSE_MILLIS : ProcessGauge.INTERVAL_MILLIS;
        nextMillis =
            begin + Math.max(interval, Math.min(SURVEY_MILLIS, PAUSE_FACTOR * (now() - begin)));
      }
      return guard.pauseMillis(available);
    }

    /** Applies the limits, and returns the bytes of each process that remains. */
    private Map<LaunchedProcess, Long> measure(Map<LaunchedProcess, Long> limits) {
      gauges.keySet().retainAll(limits.keySet());
      killed.retainAll(limits.keySet());
      unnamed.clear();
      Map<Long, ProcessMeter.Use> uses =
          machine.measure(
              limits.keySet().stream().map(LaunchedProcess::pid).collect(Collectors.toSet()));
      Map<LaunchedProcess, Long> used = new HashMap<>();
      Map<String, ProcessMeasurement> named = new HashMap<>();
      limits.forEach(
          (process, limit) -> {
            ProcessMeter.Use use = uses.get(process.pid());
            if (use == null) {
              return;
            }
            used.put(process, use.memoryBytes);
            Optional<Row<ProcessEntry>> entry = entryOf(process);
            if (entry.isEmpty()) {
              unnamed.add(process);
              return;
            }
            ProcessGauge gauge =
                gauges.computeIfAbsent(process, any -> new ProcessGauge(use, now()));
            ProcessGauge.Step step = gauge.next(use, limit, now());
            if (!gauge.isWarned()) {
              nearLimit.remove(process.interpreterGroupId());
            }
            if (step == ProcessGauge.Step.WARN) {
              nearLimit.add(process.interpreterGroupId());
              warn(entry.get(), use.memoryBytes, limit);
            } else if (step == ProcessGauge.Step.END) {
              kill(process, usedText(use.memoryBytes) + ", and its limit is " + limitText(limit));
            }
            named.put(
                process.interpreterGroupId(),
                gauge.measurement(
                    entry.get().epoch(), settings.get(Settings.IDLE_CPU_PERCENT) / 100.0));
          });
      publish(named);
      used.keySet().removeAll(killed);
      return used;
    }

    private void warn(Row<ProcessEntry> process, long bytes, long limit) {
      String text =
          "Interpreter "
              + process.value().getSettingName()
              + " uses "
              + Words.size(bytes)
              + " of memory. Above "
              + limitText(limit)
              + ", its process is ended and its variables are lost. Delete data that you do not need.";
      inBackground(() -> warning.accept(process, text));
    }

    private void relieve(long available, Map<LaunchedProcess, Long> used) {
      Optional<LaunchedProcess> culprit = guard.culprit(available, used);
      if (!guard.isScarce(available)) {
        return;
      }
      String host = Membership.host(servers.id());
      String why = host + " had too little memory left";
      // Without a session, the local view can lack the first use of a process.
      List<LaunchedProcess> unused =
          used.keySet().stream()
              .filter(it -> servers.session().isPresent() && isUnused(it))
              .collect(Collectors.toList());
      if (unused.isEmpty()) {
        culprit.ifPresent(
            it -> kill(it, usedText(used.get(it)) + ", and " + host + " had none left"));
      } else if (culprit.isPresent()) {
        unused.forEach(it -> kill(it, why));
      } else {
        // There is still time for the commit that excludes a first use.
        alone(endingWarm, () -> unused.forEach(it -> endIfUnused(it, why)));
      }
    }

    private boolean isUnused(LaunchedProcess process) {
      return entryOf(process)
          .filter(entry -> WarmProcesses.isUnused(metadata.local(), entry))
          .isPresent();
    }

    private void endIfUnused(LaunchedProcess process, String why) {
      Optional<RunningProcess> running = entryOf(process).map(RunningProcess::of);
      if (running.isPresent() && warm.endIfUnused(running.get().ref(), why)) {
        // An orderly stop takes seconds.
        machine.kill(process);
      }
    }

    private void kill(LaunchedProcess process, String reason) {
      if (!killed.add(process)) {
        return;
      }
      try {
        entryOf(process).ifPresent(entry -> ending.accept(RunningProcess.of(entry), reason));
      } finally {
        machine.kill(process);
      }
      releasedMillis = now() + RELEASE_MILLIS;
      LOGGER.warn(
          "Interpreter process killed group={} pid={}: {}",
          process.interpreterGroupId(),
          process.pid(),
          reason);
    }
  }

  private static String usedText(long bytes) {
    return "it used " + Words.size(bytes) + " of memory";
  }

  private static String limitText(long bytes) {
    return Words.size(bytes) + " (" + Settings.PROCESS_MEMORY_MAX_MB + ")";
  }

  /** A new process and a change between busy and idle go with the next heartbeat. */
  private void publish(Map<String, ProcessMeasurement> next) {
    Map<String, ProcessMeasurement> last = measured;
    measured = next;
    nearLimit.retainAll(next.keySet());
    next.forEach(
        (group, now) -> {
          ProcessMeasurement before = last.get(group);
          if (before == null
              || before.getEpoch() != now.getEpoch()
              || before.isBusy() != now.isBusy()) {
            servers.details().changed();
          }
        });
  }

  @Override
  public void close() {
    timer.shutdownNow();
    watch.ifPresent(Watch::close);
  }
}

// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.idle;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.config.InvalidSettingException;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.interpreters.InterpreterCluster;
import org.apache.zeppelin.clustering.interpreters.ProcessEnds;
import org.apache.zeppelin.clustering.interpreters.ProcessRuns;
import org.apache.zeppelin.clustering.interpreters.RunningProcess;
import org.apache.zeppelin.clustering.interpreters.Supervisor;
import org.apache.zeppelin.clustering.interpreters.WarmProcesses;
import org.apache.zeppelin.clustering.interpreters.life.StopCause;
import org.apache.zeppelin.clustering.metadata.Blocking;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.wire.ProcessEntry;
import org.apache.zeppelin.clustering.metadata.wire.ProcessState;
import org.apache.zeppelin.clustering.reconcile.Task;
import org.apache.zeppelin.clustering.rpc.IdleCalls;
import org.apache.zeppelin.clustering.rpc.wire.ProcessRef;
import org.apache.zeppelin.clustering.rpc.wire.ProcessUsage;
import org.apache.zeppelin.clustering.servers.CallFailure;
import org.apache.zeppelin.clustering.servers.Peers;
import org.apache.zeppelin.clustering.servers.Servers;
import org.apache.zeppelin.clustering.servers.wire.ProcessDetails;
import org.apache.zeppelin.clustering.servers.wire.ServerDetails;
import org.apache.zeppelin.clustering.servers.wire.ServerLoad;
import org.apache.zeppelin.clustering.shaded.thrift.TException;
import org.apache.zeppelin.clustering.warm.WarmRules;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks the processes that this server manages, warns their users, and stops the idle ones. Life
 * cycle: new, {@link #start started}, {@link #close closed}. Thread-safe; methods block.
 */
public final class IdleProcesses implements IdleCalls, AutoCloseable {

  private static final Logger LOGGER = LoggerFactory.getLogger(IdleProcesses.class);

  /** Two heartbeat intervals and the delivery of a third heartbeat. */
  private static final int REPORT_HEARTBEATS = 3;

  private final Metadata metadata;
  private final Servers servers;
  private final Peers peers;
  private final InterpreterCluster cluster;
  private final Supervisor own;
  private final LocalIdle local;
  private final Config settings;
  private final long reportMillis;
  private final long loadMillis;
  private final LongSupplier nanoTicker;
  private final IdleRecords records;
  private final ProcessEnds ends;
  private final Quieting quieting;
  private final IdleMetrics metrics = new IdleMetrics();
  private final Map<ProcessRef, Watched> watched = new HashMap<>();
  private final Task checks;
  private volatile Map<String, Shown> shown = Map.of();
  private volatile Supplier<Set<ProcessRef>> usedByNoteRuns = Set::of;
  private volatile Supplier<Set<String>> runningNotes = Set::of;

  /** Until then, the measured load includes a process that was stopped. */
  private volatile long staleLoadMillis;

  /** One process. Guarded by the lock of the outer object. */
  private static final class Watched {
    private final ProcessRef ref;
    private final IdleClock clock;
    private Row<ProcessEntry> entry;
    private boolean warm;
    private long markVersion;

    /** From the last wish until the latest expected use, which may be that of an earlier wish. */
    private long keepMillis;

    private long wishedMillis;
    private IdleLimit limit = IdleLimit.NONE;
    private String fault = "";

    private Watched(ProcessRef ref, IdleClock clock) {
      this.ref = ref;
      this.clock = clock;
    }

    private ProcessEntry process() {
      return entry.value();
    }
  }

  /** What heartbeats report of a warm or idle process. Immutable. */
  private static final class Shown {
    private final boolean warm;
    private final boolean idle;
    private final boolean evictable;
    private final long sinceMillis;
    private final long limitMillis;

    private Shown(Watched it, long nowMillis) {
      this.warm = it.warm;
      this.idle = it.clock.isIdle();
      this.evictable = it.clock.isEvictable(it.limit, nowMillis);
      this.sinceMillis = nowMillis - it.clock.idleMillis(nowMillis);
      this.limitMillis = it.limit.stopMillis;
    }

    private List<Object> state() {
      return List.of(warm, evictable, idle ? sinceMillis : "in use");
    }
  }

  /**
   * @param nanoTicker monotonic time of this machine
   */
  public IdleProcesses(
      Metadata metadata,
      Servers servers,
      Peers peers,
      InterpreterCluster cluster,
      LocalIdle local,
      Config settings,
      LongSupplier nanoTicker) {
    this.metadata = metadata;
    this.servers = servers;
    this.checks = servers.reconciler().action("idle-processes", this::check);
    this.peers = peers;
    this.cluster = cluster;
    this.own = cluster.own();
    this.local = local;
    this.settings = settings;
    this.reportMillis = REPORT_HEARTBEATS * settings.get(Settings.HEARTBEAT_INTERVAL_MS);
    this.loadMillis = settings.get(Settings.LOAD_WINDOW_MS) + reportMillis;
    this.nanoTicker = nanoTicker;
    this.records = new IdleRecords(metadata);
    this.ends = new ProcessEnds(metadata);
    this.staleLoadMillis = now();
    this.quieting =
        new Quieting(
            servers, peers, cluster.runs(), local, ends, ref -> neededByNoteRuns().test(ref));
  }

  /**
   * @param usedProcesses those that the present runs of whole notes have used
   * @param notes the notes of these runs
   */
  public void start(Supplier<Set<ProcessRef>> usedProcesses, Supplier<Set<String>> notes) {
    usedByNoteRuns = usedProcesses;
    runningNotes = notes;
    cluster.checkUseWith(quieting);
    servers.details().add(this::addTo);
    servers.details().add(quieting::addTo);
    checks.every(settings.get(Settings.IDLE_CHECK_MS));
  }

  public RunGate gate() {
    return quieting.gate();
  }

  public IdleRecords records() {
    return records;
  }

  public IdleMetrics metrics() {
    return metrics;
  }

  private long now() {
    return TimeUnit.NANOSECONDS.toMillis(nanoTicker.getAsLong());
  }

  /** Called while a process ends. No users lose variables until the load shows its effect. */
  void loadChanges() {
    staleLoadMillis = now() + loadMillis;
  }

  boolean isLoadCurrent() {
    return now() >= staleLoadMillis;
  }

  void check() {
    try {
      // One at a time, so that a start that needs room waits for one process at most.
      observe().forEach(this::step);
    } catch (MetadataException e) {
      LOGGER.debug("Idle processes not checked", e);
    } finally {
      publish();
    }
  }

  private synchronized List<Watched> observe() {
    Map<ProcessRef, Long> uses = new HashMap<>();
    for (Row<ProcessEntry> entry : own.serving()) {
      ProcessRef ref = RunningProcess.of(entry).ref();
      update(ref, entry);
      uses.put(ref, own.uses(ref));
    }
    watched.keySet().retainAll(uses.keySet());
    watched.values().stream()
        .filter(it -> !it.warm)
        .forEach(it -> ends.rememberUsers(it.entry, quieting.usersHere(it.ref)));
    // An idle process needs no request to the leader: each further run changes its uses.
    boolean allIdle = watched.values().stream().allMatch(it -> it.clock.isIdle());
    Predicate<String> running = allIdle ? any -> false : running();
    Predicate<ProcessRef> needed = watched.isEmpty() ? any -> false : neededByNoteRuns();
    for (Watched it : watched.values()) {
      // A run first removes the mark of a warm process, so a silent server does not keep it.
      boolean runs = !it.warm && !it.clock.isIdle() && running.test(it.ref.getInterpreterGroupId());
      it.clock.observe(uses.get(it.ref), runs || (!it.warm && needed.test(it.ref)), now());
    }
    return List.copyOf(watched.values());
  }

  /** A new leader lacks the reports of some servers, which can then run anything. */
  private Predicate<String> running() {
    Set<String> silent = new HashSet<>(peers.others(""));
    Set<String> groups = new HashSet<>();
    for (ServerLoad load : servers.loads().getServers()) {
      silent.remove(load.getServer());
      groups.addAll(load.isSetRuns() ? load.getRuns().keySet() : Set.of());
    }
    return group -> !silent.isEmpty() || groups.contains(group);
  }

  /** A run of a whole note can also need variables from before its start. */
  private Predicate<ProcessRef> neededByNoteRuns() {
    Set<ProcessRef> used = usedByNoteRuns.get();
    Set<String> notes = runningNotes.get();
    ProcessRuns runs = cluster.runs().ofProcesses();
    return ref ->
        used.contains(ref)
            || (!notes.isEmpty()
                && !Collections.disjoint(notes, runs.notesOf(ref.getInterpreterGroupId())));
  }

  private Watched update(ProcessRef ref, Row<ProcessEntry> entry) {
    Watched it =
        watched.computeIfAbsent(ref, any -> new Watched(ref, new IdleClock(reportMillis, now())));
    MetadataView view = metadata.local();
    boolean warm = WarmProcesses.isUnused(view, entry);
    long markVersion = WarmProcesses.version(view, entry);
    if (warm != it.warm || markVersion != it.markVersion) {
      it.clock.used(now());
      long left = it.keepMillis == 0 ? 0 : it.keepMillis - (now() - it.wishedMillis);
      it.keepMillis = Math.max(left, WarmProcesses.keepMillis(view, entry));
      it.wishedMillis = now();
    }
    it.entry = entry;
    it.warm = warm;
    it.markVersion = markVersion;
    Map<String, String> properties = local.properties(it.process().getSettingId());
    try {
      IdleLimit limit =
          warm
              ? IdleLimit.ofWarm(settings, properties, it.keepMillis)
              : IdleLimit.ofUsed(settings, properties, local.hasVariables(it.process()));
      // Nobody could start a process of an administrator again.
      it.limit = it.process().isExisting() ? IdleLimit.NONE : limit;
    } catch (InvalidSettingException e) {
      it.limit = IdleLimit.NONE;
      if (!it.fault.equals(e.getMessage())) {
        it.fault = e.getMessage();
        LOGGER.warn(
            "Process has no idle limit setting={}: {}", it.process().getSettingName(), it.fault);
      }
    }
    return it;
  }

  private synchronized void step(Watched it) {
    if (own.uses(it.ref) != it.clock.uses() || !watched.containsKey(it.ref)) {
      return;
    }
    switch (it.clock.next(it.limit, now())) {
      case ASK:
        isQuiet(it);
        break;
      case WARN:
        warn(it);
        break;
      case STOP:
        stop(it, false);
        break;
      default:
        break;
    }
  }

  /** Work in the background counts as a use. */
  private boolean isQuiet(Watched it) {
    it.clock.asked(now());
    boolean works =
        it.warm
            ? warmWorks(it.process())
            : cluster.machine().isBusy(it.ref)
                || local.backgroundWork(it.process(), true).isPresent();
    if (works) {
      it.clock.used(now());
    }
    return !works;
  }

  /** The jobs of a warm-up must not delay a real start. Only precode can have begun others. */
  boolean warmWorks(ProcessEntry process) {
    return WarmRules.hasPrecode(local.properties(process.getSettingId()))
        && local.backgroundWork(process, false).isPresent();
  }

  private void warn(Watched it) {
    Optional<ProcessUsage> usage =
        isQuiet(it) ? quieting.usersIfUnused(it.entry, false) : Optional.empty();
    if (usage.isPresent()) {
      String text = it.limit.notice(it.process().getSettingName());
      IdleRecords.Message notice =
          new IdleRecords.Message(it.entry.epoch(), it.process().getUserName(), text, usage.get());
      if (records.warn(it.ref.getInterpreterGroupId(), notice, servers.requireSession())) {
        LOGGER.info("Users of an idle process warned group={}", it.ref.getInterpreterGroupId());
        it.clock.warned(now());
      }
    } else {
      it.clock.used(now());
    }
  }

  private void stop(Watched it, boolean evicted) {
    // Without a lease, the stop could not be recorded, and the process may have another manager.
    servers.requireSession();
    String why =
        "after "
            + IdleLimit.time(evicted ? it.clock.idleMillis(now()) : it.limit.stopMillis)
            + " without use"
            + (evicted ? ", because another start needed the room" : "");
    // A warm process asks no server: it must give way also while one is down.
    boolean stops =
        it.warm
            ? isQuiet(it) && cluster.warm().endIfUnused(it.ref, why)
            : !cluster.machine().isBusy(it.ref)
                && own.stopIfUnused(it.ref, StopCause.IDLE, why, it.clock.uses()).join();
    if (stops) {
      watched.remove(it.ref);
      metrics.stopped(it.warm ? IdleMetrics.Kind.WARM : IdleMetrics.Kind.IDLE, evicted);
      loadChanges();
      metadata.latest();
      own.afterStop(it.ref, this::loadChanges);
    } else {
      it.clock.used(now());
    }
  }

  private synchronized void publish() {
    Map<String, Shown> next = new HashMap<>();
    Set<String> warned = new HashSet<>();
    boolean changed = watched.size() != shown.size();
    for (Watched it : watched.values()) {
      String group = it.ref.getInterpreterGroupId();
      Shown present = new Shown(it, now());
      next.put(group, present);
      changed |= !shown.containsKey(group) || !shown.get(group).state().equals(present.state());
      if (it.clock.isWarned()) {
        warned.add(group);
      }
    }
    shown = next;
    cluster.machine().nearLimit().forEach(group -> warned.add(MemoryNotices.PREFIX + group));
    if (changed) {
      servers.details().changed();
    }
    servers.session().ifPresent(session -> records.withdrawExcept(warned, session));
    if (metadata.status().leading()) {
      ends.forgetUsersOfEnded();
    }
  }

  /** Completes the details that the processes have already. */
  private void addTo(ServerDetails details) {
    details.setWarmStarts(cluster.warm().started()).setWarmUses(cluster.warm().used());
    Map<IdleMetrics.Kind, List<Long>> bytes = new HashMap<>();
    shown.forEach(
        (group, it) -> {
          ProcessDetails process = details.getProcesses().get(group);
          if (process == null || !(it.warm || it.idle)) {
            return;
          }
          IdleMetrics.Kind kind = it.warm ? IdleMetrics.Kind.WARM : IdleMetrics.Kind.IDLE;
          bytes.computeIfAbsent(kind, any -> new ArrayList<>()).add(process.getMemoryUsed());
          long idleMillis = now() - it.sinceMillis;
          long wallSince = System.currentTimeMillis() - idleMillis;
          process.setIdleMillis(idleMillis).setEvictable(it.evictable);
          if (process.isSetLastUseMillis()) {
            process.setLastUseMillis(wallSince);
          }
          if (it.limitMillis > 0) {
            process.setStopMillis(wallSince + it.limitMillis);
          }
        });
    metrics.measured(bytes);
  }

  /**
   * Starts the idle time of a process again, on any server.
   *
   * @param mayKeep must accept one of the users of the process
   * @return false if the group has no such running process
   * @throws IOException if its manager does not answer
   */
  public boolean keep(String interpreterGroupId, Predicate<String> mayKeep) throws IOException {
    Optional<RunningProcess> found =
        Blocking.await(metadata.row(Schema.PROCESSES, interpreterGroupId))
            .filter(entry -> entry.value().getState() == ProcessState.RUNNING)
            .filter(
                entry ->
                    ProcessEnds.usage(metadata.local(), entry).getUserNames().stream()
                        .anyMatch(mayKeep))
            .map(RunningProcess::of);
    if (found.isEmpty()) {
      return false;
    }
    String manager = found.get().manager();
    ProcessRef ref = found.get().ref();
    try {
      return manager.equals(servers.id())
          ? keepProcess(ref)
          : peers.callIdempotent(manager, Quieting.HOLD_MILLIS, client -> client.keepProcess(ref));
    } catch (TException e) {
      LOGGER.info("Process not kept process={}: {}", ref, CallFailure.reason(manager, e));
      throw new IOException(
          "The process of "
              + interpreterGroupId
              + " was not kept, because its server does not answer. Try again",
          e);
    }
  }

  // Calls of managers, and of servers that need room. Also called for this server itself.

  @Override
  public ProcessUsage askUsage(ProcessRef process, boolean hold) {
    return quieting.usageHere(process, hold);
  }

  @Override
  public void releaseRuns(ProcessRef process, boolean stopping) {
    quieting.releaseHere(process, stopping);
  }

  @Override
  public synchronized void evictProcess(ProcessRef process) {
    try {
      own.serving().stream()
          .filter(entry -> RunningProcess.of(entry).ref().equals(process))
          .findAny()
          .map(entry -> update(process, entry))
          .filter(it -> it.warm || (it.clock.isEvictable(it.limit, now()) && isLoadCurrent()))
          .ifPresent(it -> stop(it, true));
    } catch (MetadataException e) {
      LOGGER.info("Process not evicted process={}: {}", process, e.getMessage());
    }
  }

  @Override
  public boolean keepProcess(ProcessRef process) {
    boolean kept = own.touch(process);
    if (kept) {
      // So that the page shows the effect at once.
      checks.wake();
    }
    return kept;
  }

  @Override
  public void close() {
    checks.close();
  }
}

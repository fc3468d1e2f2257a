// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters;

import com.google.common.util.concurrent.Uninterruptibles;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.health.Operations;
import org.apache.zeppelin.clustering.interpreters.life.StopCause;
import org.apache.zeppelin.clustering.interpreters.placement.Placement;
import org.apache.zeppelin.clustering.metadata.KeyChanges;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.Watch;
import org.apache.zeppelin.clustering.metadata.retry.RetryingWriter;
import org.apache.zeppelin.clustering.outside.Proof;
import org.apache.zeppelin.clustering.reconcile.Task;
import org.apache.zeppelin.clustering.rpc.RpcClients;
import org.apache.zeppelin.clustering.rpc.wire.ClusterManagerService;
import org.apache.zeppelin.clustering.rpc.wire.EventCall;
import org.apache.zeppelin.clustering.rpc.wire.ProcessRef;
import org.apache.zeppelin.clustering.servers.Drain;
import org.apache.zeppelin.clustering.servers.Peers;
import org.apache.zeppelin.clustering.servers.Servers;
import org.apache.zeppelin.clustering.servers.SessionListener;
import org.apache.zeppelin.clustering.threads.DaemonThreads;

/**
 * Finds, starts, uses and stops the interpreter processes of the cluster. Life cycle: new, {@link
 * #start started}, {@link #close closed}. Thread-safe; most methods block.
 */
public final class InterpreterCluster implements AutoCloseable {

  private static final int REMEMBERED_EVENT_SENDERS = 10_000;
  private static final int REMEMBERED_LOSSES = 1_000;
  private static final int REMEMBERED_GROUPS = 1_000;
  private static final int REMEMBERED_RUNS_OF_GROUP = 10_000;
  private static final long TICK_MILLIS = 2_000;
  private static final long ORPHANS_MILLIS = 10_000;
  private static final long QUEUES_MILLIS = 1_000;
  private static final long HEAD_START_MILLIS = 50;

  private final Metadata metadata;
  private final Servers servers;
  private final ProcessDirectory processes;
  private final ProcessMetrics metrics;
  private final PendingConf conf;
  private final Supervisor supervisor;
  private final ProcessStarts starts;
  private final Applications applications;
  private final ApplicationLaunches submitted;
  private final LateApplications late;
  private final ServerStop stop;
  private final ProcessFailback failback;
  private final MachineWatch machine;
  private final OlderProcesses older;
  private final ProcessImport imports;
  private final Homes homes;
  private final HomeHints hints;
  private final ServerChoice choice;
  private final HomeWaits homeWaits;
  private final ProcessFinder finder;
  private final LossDiagnosis losses;
  private final ProcessUse use;
  private final RunRegistry runs;
  private final Surroundings surroundings;
  private final ProcessControl control;
  private final EventRelay events;
  private final InterpreterRpc rpc;
  private final RemovedNotes removedNotes;
  private final ProcessChanges listener;
  private final Task checks;
  private final Task orphans;
  private final Task queues;
  private final ExecutorService executor = DaemonThreads.cached("cluster-processes");
  private volatile UseCheck useCheck;

  /** The log index at the last failed start. */
  private volatile long failedIndex;

  private Watch registered;
  private Watch removals;

  /**
   * @param events passes a forwarded call to this server's own event server
   * @param retryingWriter retries metadata changes until they are committed
   * @param nanoTicker monotonic time of this machine
   */
  public InterpreterCluster(
      Metadata metadata,
      Servers servers,
      RpcClients clients,
      LocalInterpreters local,
      Function<EventCall, byte[]> events,
      RetryingWriter retryingWriter,
      Placement placement,
      Config settings,
      String release,
      LongSupplier nanoTicker) {
    this.metadata = metadata;
    this.servers = servers;
    String id = servers.id();
    long callMillis = settings.get(Settings.CALL_TIMEOUT_MS);

    Peers peers = new Peers(metadata, clients);
    KeyChanges changes = new KeyChanges();
    this.processes = new ProcessDirectory(metadata, peers, id);
    this.conf = new PendingConf(metadata, servers);

    // Processes that this server manages.
    this.metrics = new ProcessMetrics(nanoTicker);
    ProcessRuns recent = new ProcessRuns(REMEMBERED_GROUPS, REMEMBERED_RUNS_OF_GROUP);
    TerminationBroadcaster terminations =
        new TerminationBroadcaster(id, peers, local.groups(), callMillis);
    Supplier<Optional<Proof>> proofs = () -> Proof.fromNow(metadata, servers::session);
    this.applications = new Applications(metadata, local, proofs, nanoTicker);
    servers.details().add(applications::addTo);
    AddressCheck check = new AddressCheck(metadata, local, applications, proofs);
    Handles handles = new Handles(metadata, local, applications, check);
    Effects effects = new Effects(metadata, local, handles, terminations, recent, () -> useCheck);
    this.supervisor =
        new Supervisor(
            metadata, servers, effects, handles, executor, settings, metrics, nanoTicker);
    this.submitted = new ApplicationLaunches(metadata, local, applications, retryingWriter);
    ProcessLauncher launcher =
        new ProcessLauncher(metadata, local, submitted, supervisor, metrics.starts());
    this.older =
        new OlderProcesses(
            metadata,
            peers,
            supervisor,
            changes,
            Supervisor.stopTimeoutMillis(settings),
            nanoTicker);
    this.imports =
        new ProcessImport(metadata, servers, supervisor, settings.get(Settings.START_TIMEOUT_MS));

    // Processes of all servers.
    WaitingStarts waiting = new WaitingStarts(System::currentTimeMillis, metrics);
    servers.details().reportWaiting(waiting::longest);
    this.homes = new Homes(metadata, () -> metadata.status().servers(), placement.followsHomes());
    this.hints = new HomeHints(metadata, homes);
    this.choice =
        new ServerChoice(
            new Candidates(servers),
            homes,
            new ChosenServers(metadata),
            placement,
            settings,
            nanoTicker,
            metrics,
            waiting);
    this.homeWaits = new HomeWaits(metadata, homes, choice, waiting, settings, nanoTicker);
    this.starts =
        new ProcessStarts(
            metadata,
            servers,
            peers,
            launcher,
            conf,
            choice,
            settings,
            release,
            local,
            retryingWriter);
    this.finder =
        new ProcessFinder(
            metadata,
            servers,
            peers,
            supervisor,
            starts,
            local,
            changes,
            executor,
            settings,
            nanoTicker);
    this.losses =
        new LossDiagnosis(metadata, finder, REMEMBERED_LOSSES, changes, callMillis, nanoTicker);
    this.use =
        new ProcessUse(
            metadata, servers, peers, supervisor, terminations, finder, settings, nanoTicker);
    this.runs = new RunRegistry(metadata, id, peers, supervisor, use, recent, callMillis);
    this.surroundings =
        new Surroundings(metadata, peers, runs.warm(), local::hasOldLibraries, executor);
    servers.details().add(details -> supervisor.addTo(details, recent));
    this.control =
        new ProcessControl(metadata, servers, peers, use, supervisor, runs, settings, local);
    servers.details().add(control::addTo);
    this.late = new LateApplications(metadata, id, peers, supervisor, control, applications);
    this.stop = new ServerStop(metadata, servers, peers, supervisor, handles, applications);
    this.failback = new ProcessFailback(metadata, servers, local, control);
    this.machine =
        new MachineWatch(
            metadata,
            servers,
            local,
            runs.warm(),
            launcher::isStarting,
            this::killing,
            settings.get(Settings.INTERPRETER_CLOSE_TIMEOUT_MS),
            executor,
            nanoTicker);
    servers.details().add(machine::addTo);
    this.events = new EventRelay(peers, id, callMillis);

    // Calls, changes and checks to which this server reacts.
    EventInbox inbox = new EventInbox(events, REMEMBERED_EVENT_SENDERS);
    this.rpc =
        new InterpreterRpc(
            metadata,
            id,
            launcher,
            supervisor,
            use,
            control,
            runs,
            inbox,
            local.groups(),
            surroundings,
            stop,
            late);
    this.checks = servers.reconciler().action("process-checks", this::tick);
    this.orphans =
        servers
            .reconciler()
            .action("orphaned-applications", () -> applications.endOrphans(supervisor.serving()));
    this.removedNotes = new RemovedNotes(metadata, id, use, runs, servers.reconciler());
    this.queues = servers.reconciler().action("late-applications", late::follow);
    this.listener =
        new ProcessChanges(
            metadata, supervisor, local.groups(), changes, losses, conf, surroundings);
  }

  /**
   * Starts to follow the log and to report processes. Call before this server's session is opened.
   */
  public void start() {
    registered = metadata.watch(listener);
    surroundings.unknownUpTo(metadata.local().index());
    removals = metadata.watch(removedNotes);
    servers.heartbeats().reportProcesses(supervisor::alive);
    servers.heartbeats().reportRuns(runs::counts);
    servers.addListener(
        new SessionListener() {
          @Override
          public void onSessionOpened(String session) {
            checks.wake();
          }
        });
    checks.every(TICK_MILLIS);
    orphans.every(ORPHANS_MILLIS);
    queues.every(QUEUES_MILLIS);
    machine.start();
  }

  private void tick() {
    supervisor.tick();
    starts.deleteUnusedClaims();
    finder.withdrawAbandoned();
    warm().deleteVoid();
    homes.rememberLabels();
    DaemonThreads.offer(executor, failback::check);
    DaemonThreads.offer(executor, choice::reviewFailures);
  }

  /** The reason must reach the manager before the exit does. Another server gets a head start. */
  private void killing(RunningProcess process, String reason) {
    if (!supervisor.beginStop(process.ref(), StopCause.LOST, reason)) {
      DaemonThreads.offer(executor, () -> control.lost(process, reason));
      Uninterruptibles.sleepUninterruptibly(HEAD_START_MILLIS, TimeUnit.MILLISECONDS);
    }
  }

  /** The processes on this machine. */
  public MachineWatch machine() {
    return machine;
  }

  /** Handles the calls of other servers. */
  public ClusterManagerService.Iface rpc() {
    return rpc;
  }

  /** The processes of all servers, as of the last log entry that this server has applied. */
  public ProcessDirectory processes() {
    return processes;
  }

  /** Starts and takeovers of processes by this server. */
  public ProcessMetrics metrics() {
    return metrics;
  }

  /** Properties that {@code %conf} paragraphs set for future processes and sessions. */
  public PendingConf conf() {
    return conf;
  }

  /** Stops the processes that are older than their setting. */
  public OlderProcesses older() {
    return older;
  }

  /** Adds processes from before the installation. */
  public ProcessImport imports() {
    return imports;
  }

  /** Runs of paragraphs in the processes. */
  public RunRegistry runs() {
    return runs;
  }

  /** Processes that were started ahead of need, and that nobody has used. */
  public WarmProcesses warm() {
    return runs.warm();
  }

  /** The runs after which warm processes are too old. */
  public Surroundings surroundings() {
    return surroundings;
  }

  /** Texts for users whose files may be on another machine. */
  public HomeHints hints() {
    return hints;
  }

  /** Keeps jobs that nobody watches from processes away from their home. */
  public HomeWaits homeWaits() {
    return homeWaits;
  }

  /** Applications that wait in a queue although their process runs. */
  public LateApplications late() {
    return late;
  }

  /** The warm-ups on all machines. */
  public WarmUps warmUps() {
    return new WarmUps(metadata, servers);
  }

  /**
   * The servers that could start the process at its home now, the best first. Blocks, but does not
   * wait.
   */
  public List<String> serversWithRoom(GroupRequest request) {
    return choice.withRoom(request);
  }

  /** Stops and moves processes at the request of an administrator. */
  public ProcessControl control() {
    return control;
  }

  /** Forwards events of processes to other servers. */
  public EventRelay events() {
    return events;
  }

  /**
   * Returns the process of the group. If there is none, starts it on the server that the placement
   * selects.
   *
   * @param listener receives the reason when a start has to wait; called from any thread
   * @throws IOException with a message for the user
   */
  public RunningProcess find(GroupRequest request, WaitListener listener) throws IOException {
    imports.await(request.interpreterGroupId());
    Operations.Attempt start =
        servers.operations().begin(Operations.Kind.START, request.settingName());
    Operations.Attempt send =
        servers.operations().begin(Operations.Kind.SEND, request.settingName());

    try {
      RunningProcess process = finder.find(request, listener);
      // An older process does not show that others can start.
      if (process.epoch() > failedIndex) {
        start.succeeded();
      }
      return process;
    } catch (IOException | RuntimeException e) {
      if (isByUser(request, e)) {
        throw e;
      }
      if (e instanceof LaunchException) {
        failedIndex = metadata.local().index();
        start.failed(e);
      } else {
        // The process can exist, so the next paragraph shows the repair, and no start.
        send.failed(e);
      }
      throw e;
    }
  }

  /** With a {@code %conf} paragraph, each user can make a start fail. */
  private boolean isByUser(GroupRequest request, Exception failure) {
    return Thread.currentThread().isInterrupted()
        || failure instanceof AwayFromHomeException
        || (failure instanceof LaunchException && ((LaunchException) failure).isByUser())
        || conf.isKnown(request.interpreterGroupId());
  }

  /**
   * Like {@link #find}, for a caller that is about to use the process. A warm process is returned
   * when it can no longer end as unused, and its warm-up has stopped. If it ends before that, the
   * caller gets the next process.
   *
   * @param cancelled ends the wait for a warm-up with an exception
   * @param first receives a warm process if this call is its first use
   */
  public RunningProcess findToUse(
      GroupRequest request,
      WaitListener listener,
      BooleanSupplier cancelled,
      Consumer<ProcessRef> first)
      throws IOException {
    while (true) {
      RunningProcess process = find(request, WaitListener.of(listener, cancelled));
      if (process.epoch() < request.settingVersion()) {
        warm().endIfUnused(process.ref(), "its setting was changed");
      } else if (homes.isAway(process.interpreterGroupId(), request.scopes())) {
        warm().endIfUnused(process.ref(), "its first run has another home");
      }
      if (!surroundings.rejects(process.ref(), request)
          && warm().use(process.ref(), request.userName(), request.noteId(), first)) {
        LateApplications.Wait wait = late.begin(process.ref(), listener::waiting);
        try {
          warmUps().await(process.interpreterGroupId(), cancelled);
        } finally {
          wait.close();
        }
        if (warm().isUsable(process.ref())) {
          return process;
        }
      }
    }
  }

  /**
   * Starts a {@linkplain WarmProcesses warm process} on that server. Blocks until it runs.
   *
   * @param keepMillis time until it is expected to be used
   * @return empty if the group has a process, or properties from a {@code %conf} paragraph
   */
  public Optional<RunningProcess> startWarm(GroupRequest request, String server, long keepMillis)
      throws IOException {
    imports.await(request.interpreterGroupId());
    Optional<RunningProcess> process = finder.startWarm(request, server, keepMillis);
    process.ifPresent(started -> warm().countStart());
    return process;
  }

  /**
   * Returns the group's process if one can be used. Never starts one.
   *
   * @throws IOException when the state of the process cannot be determined now
   */
  public Optional<RunningProcess> findExisting(String interpreterGroupId) throws IOException {
    return findExisting(interpreterGroupId, () -> false);
  }

  /**
   * Like {@link #findExisting(String)}, but can be cancelled while it waits.
   *
   * @param cancelled checked about every second; the result is empty when it returns true
   */
  public Optional<RunningProcess> findExisting(String interpreterGroupId, BooleanSupplier cancelled)
      throws IOException {
    imports.await(interpreterGroupId);
    return finder.existing(interpreterGroupId, cancelled);
  }

  /** Why processes were lost. */
  public LossDiagnosis losses() {
    return losses;
  }

  /** Creates interpreters, closes sessions and stops processes, on any server. */
  public ProcessUse use() {
    return use;
  }

  /** True while this server stops the group's process. */
  public boolean isStopping(String interpreterGroupId) {
    return supervisor.isStopping(interpreterGroupId);
  }

  /** Why this server must refuse a process that registers for the group now. Blocks. */
  public Optional<String> registrationRefusal(String interpreterGroupId) {
    return submitted.refusal(interpreterGroupId);
  }

  /**
   * The answer to a process that asks for its manager: see {@link ProcessReport}. Empty unless a
   * majority confirms the session of this server. Blocks.
   */
  public Optional<String> sign() {
    return Proof.fromNow(metadata, servers::session)
        .flatMap(any -> servers.session())
        .map(ProcessReport::sign);
  }

  /** Records that the group's process ends by itself, if this server manages it. */
  public void exits(String interpreterGroupId) {
    supervisor.exits(interpreterGroupId);
  }

  /** The processes that this server manages. */
  public Supervisor own() {
    return supervisor;
  }

  /** Sets what stops other processes when no server has room for a start. */
  public void makeRoomWith(Room room) {
    choice.use(room);
  }

  /** Sets what is asked before a process stops as unused. Call before the first drain. */
  public void checkUseWith(UseCheck check) {
    useCheck = check;
  }

  /**
   * Hands over or stops the processes that this server manages and that are not in use. Blocks; for
   * use by one thread.
   *
   * @param all true to hand over also processes in use, which keep running
   * @return how many processes this server still manages
   */
  public int giveAway(Drain drain, boolean all) {
    return control.giveAway(drain, all);
  }

  /** Stops processes, as Zeppelin does when it stops. {@link ServerStop} says which. */
  public void stopAll() {
    stop.endProcesses();
  }

  /** Instead of {@link #stopAll}, for a server whose processes outlive its stop. */
  public void keepAll() {
    stop.keepProcesses();
  }

  @Override
  public void close() {
    events.close();
    checks.close();
    orphans.close();
    removedNotes.close();
    queues.close();
    machine.close();
    if (registered != null) {
      registered.close();
      removals.close();
    }
    executor.shutdownNow();
  }
}

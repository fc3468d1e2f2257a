// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin;

import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.idle.Evictions;
import org.apache.zeppelin.clustering.idle.IdleProcesses;
import org.apache.zeppelin.clustering.idle.LocalIdle;
import org.apache.zeppelin.clustering.idle.MemoryNotices;
import org.apache.zeppelin.clustering.interpreters.InterpreterCluster;
import org.apache.zeppelin.clustering.interpreters.Machine;
import org.apache.zeppelin.clustering.interpreters.ProcessEnds;
import org.apache.zeppelin.clustering.interpreters.RunningProcess;
import org.apache.zeppelin.clustering.interpreters.TakeoverCheck;
import org.apache.zeppelin.clustering.interpreters.applications.ResourceManager;
import org.apache.zeppelin.clustering.interpreters.placement.Placement;
import org.apache.zeppelin.clustering.jobs.JobQueues;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.records.Run;
import org.apache.zeppelin.clustering.metadata.wire.ServerState;
import org.apache.zeppelin.clustering.notes.NoteOwners;
import org.apache.zeppelin.clustering.notes.SharedFolder;
import org.apache.zeppelin.clustering.notes.WorkingDirectory;
import org.apache.zeppelin.clustering.notes.forwarding.OpenNotes;
import org.apache.zeppelin.clustering.probe.ConnectProbe;
import org.apache.zeppelin.clustering.reconcile.Task;
import org.apache.zeppelin.clustering.runs.RunCoordinator;
import org.apache.zeppelin.clustering.servers.Drain;
import org.apache.zeppelin.clustering.servers.Peers;
import org.apache.zeppelin.clustering.servers.wire.TakeoverPorts;
import org.apache.zeppelin.clustering.threads.Parts;
import org.apache.zeppelin.clustering.zeppelin.access.ZeppelinPermissions;
import org.apache.zeppelin.clustering.zeppelin.config.ClusterSettings;
import org.apache.zeppelin.clustering.zeppelin.events.EventGateway;
import org.apache.zeppelin.clustering.zeppelin.events.EventGuard;
import org.apache.zeppelin.clustering.zeppelin.interpreters.AngularVariables;
import org.apache.zeppelin.clustering.zeppelin.interpreters.AttachedProcesses;
import org.apache.zeppelin.clustering.zeppelin.interpreters.ConfParagraphs;
import org.apache.zeppelin.clustering.zeppelin.interpreters.ConfinedLaunches;
import org.apache.zeppelin.clustering.zeppelin.interpreters.CurrentParagraph;
import org.apache.zeppelin.clustering.zeppelin.interpreters.FormerProcesses;
import org.apache.zeppelin.clustering.zeppelin.interpreters.InterpreterCloser;
import org.apache.zeppelin.clustering.zeppelin.interpreters.InterpreterProcessProvider;
import org.apache.zeppelin.clustering.zeppelin.interpreters.LaunchDirectory;
import org.apache.zeppelin.clustering.zeppelin.interpreters.Launches;
import org.apache.zeppelin.clustering.zeppelin.interpreters.LiveOutput;
import org.apache.zeppelin.clustering.zeppelin.interpreters.NextProcess;
import org.apache.zeppelin.clustering.zeppelin.interpreters.Pods;
import org.apache.zeppelin.clustering.zeppelin.interpreters.ProcessLinks;
import org.apache.zeppelin.clustering.zeppelin.interpreters.ProcessLogs;
import org.apache.zeppelin.clustering.zeppelin.interpreters.ProcessUsers;
import org.apache.zeppelin.clustering.zeppelin.interpreters.SettingReadiness;
import org.apache.zeppelin.clustering.zeppelin.interpreters.SettingVersions;
import org.apache.zeppelin.clustering.zeppelin.interpreters.SharedValues;
import org.apache.zeppelin.clustering.zeppelin.interpreters.Silences;
import org.apache.zeppelin.clustering.zeppelin.interpreters.SilentProcesses;
import org.apache.zeppelin.clustering.zeppelin.interpreters.Takeovers;
import org.apache.zeppelin.clustering.zeppelin.interpreters.ThisMachine;
import org.apache.zeppelin.clustering.zeppelin.interpreters.UnwatchedJobs;
import org.apache.zeppelin.clustering.zeppelin.interpreters.YarnClient;
import org.apache.zeppelin.clustering.zeppelin.interpreters.ZeppelinGroups;
import org.apache.zeppelin.clustering.zeppelin.interpreters.ZeppelinIdle;
import org.apache.zeppelin.clustering.zeppelin.interpreters.ZeppelinProcesses;
import org.apache.zeppelin.clustering.zeppelin.jobs.UnknownRoles;
import org.apache.zeppelin.clustering.zeppelin.release.Parallelism;
import org.apache.zeppelin.clustering.zeppelin.release.ZeppelinRelease;
import org.apache.zeppelin.clustering.zeppelin.services.ClusterServices;
import org.apache.zeppelin.clustering.zeppelin.settings.SettingsOfMember;
import org.apache.zeppelin.clustering.zeppelin.warm.Forecast;
import org.apache.zeppelin.clustering.zeppelin.warm.LocalEffects;
import org.apache.zeppelin.clustering.zeppelin.warm.Replacement;
import org.apache.zeppelin.conf.ZeppelinConfiguration.ConfVars;
import org.apache.zeppelin.interpreter.InterpreterSetting;
import org.apache.zeppelin.interpreter.InterpreterSettingManager;
import org.apache.zeppelin.interpreter.remote.RemoteInterpreterProcessListener;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Creates, connects and closes the objects for interpreter processes and their settings. */
@TouchesZeppelin("put the module together from what Zeppelin has made")
final class MemberInterpreters implements AutoCloseable {

  private static final Logger LOGGER = LoggerFactory.getLogger(MemberInterpreters.class);

  final CurrentParagraph paragraph;
  final JobQueues queues = new JobQueues(Parallelism.overlapsJobs());

  private final Parts parts = new Parts();
  private final ClusterServices services;
  private final InterpreterSettingManager manager;
  private final InterpreterCluster cluster;
  private final ConfinedLaunches confinement;
  private final ZeppelinProcesses processes;
  private final Optional<Pods> pods;
  private final SettingsOfMember settings;
  private final AngularVariables variables;
  private final SharedValues values;
  private final LiveOutput live;
  private final EventGateway events;
  private final InterpreterProcessProvider provider;

  private final ConfParagraphs conf;
  private final Replacement replacement;
  private final LocalEffects effects;
  private final UnwatchedJobs unwatched;
  private final InterpreterCloser closer;
  private final NextProcess next;
  private final ProcessLogs logs;
  private final ProcessEnds ends;
  private final PlainProcesses plain;
  private final IdleProcesses idle;

  MemberInterpreters(
      ClusterServices services,
      ZeppelinRelease zeppelin,
      Gateways gateways,
      InterpreterSettingManager manager,
      OpenNotes notes) {
    NoteOwners owners = notes.owners();
    this.paragraph = new CurrentParagraph(noteId -> owners.keeps(noteId) ? output() : null);
    this.services = services;
    this.manager = manager;
    ClusterSettings configured = services.settings();
    ZeppelinPermissions permissions = gateways.access.permissions();
    AttachedProcesses inPlace = new AttachedProcesses();
    Launches launches = new Launches();
    ProcessLinks links = new ProcessLinks(manager, services.connector(), zeppelin);
    SettingVersions versions = (id, index) -> settings().version(id, index);
    ZeppelinGroups groups =
        new ZeppelinGroups(
            manager, inPlace, versions, queues, id -> cluster().processes().isWarm(id));
    this.pods =
        Pods.of(
            configured.zeppelin(), configured.config().get(Settings.PODS_OWNER), manager, launches);
    this.confinement = gateways.confinement;
    parts.add(
        services
            .servers()
            .reconciler()
            .single("confinement", () -> confinement.prepare(services.metadata())),
        Task::wake,
        Task::close);
    LaunchDirectory directory =
        new LaunchDirectory(configured.config().get(Settings.WORKING_DIR).map(this::watch));
    this.processes =
        new ZeppelinProcesses(
            services.metadata(),
            manager,
            groups,
            new FormerProcesses(configured.config().get(Settings.INTERPRETER_CLOSE_TIMEOUT_MS)),
            versions,
            launches,
            links,
            pods.map(ResourceManager.class::cast)
                .or(
                    () ->
                        YarnClient.ofClassPath(
                            configured
                                .zeppelin()
                                .getString(ConfVars.ZEPPELIN_SERVER_KERBEROS_PRINCIPAL),
                            configured
                                .zeppelin()
                                .getString(ConfVars.ZEPPELIN_SERVER_KERBEROS_KEYTAB))),
            configured.config().get(Settings.INTERPRETER_CONF_ENVIRONMENT),
            confinement,
            directory);
    this.cluster =
        parts.add(
            new InterpreterCluster(
                services.metadata(),
                services.servers(),
                services.clients(),
                processes,
                call -> events().receive(call),
                services.retries()::submit,
                new Placement(configured.config()),
                configured.config(),
                services.release(),
                System::nanoTime),
            InterpreterCluster::start,
            InterpreterCluster::close);
    this.settings =
        parts.add(
            new SettingsOfMember(
                services, manager, groups, cluster.older(), zeppelin, gateways.helium),
            SettingsOfMember::start,
            SettingsOfMember::close);
    this.variables = new AngularVariables(cluster.processes(), manager, owners::owns, queues);
    long valuesMillis = configured.config().get(Settings.VALUES_TIMEOUT_MS);
    Takeovers takeovers = new Takeovers(group -> cluster.use().askManager(group, valuesMillis));
    parts.onStart(() -> services.metadata().watch(takeovers));
    long graceMillis = configured.config().get(Settings.INTERPRETER_GRACE_MS);
    Silences silences = new Silences(graceMillis, System::nanoTime);
    parts.onStart(() -> services.metadata().watch(silences));
    this.values =
        parts.add(
            new SharedValues(
                cluster.processes(),
                takeovers,
                silences,
                () -> services.servers().session().isPresent(),
                services.connector(),
                valuesMillis,
                configured.config().get(Settings.SESSION_TIMEOUT_MS)
                    + SharedValues.TAKEOVER_MILLIS),
            SharedValues::close);
    this.live =
        new LiveOutput(
            cluster.runs(),
            processes::resendOutput,
            this::output,
            owners::ownsRenewed,
            noteId -> gateways.notes.personalised(noteId).isPresent(),
            configured
                .zeppelin()
                .getBoolean(ConfVars.ZEPPELIN_WEBSOCKET_PARAGRAPH_STATUS_PROGRESS));
    parts.onStart(() -> services.metadata().watch(live));
    this.events =
        new EventGateway(
            cluster,
            manager.getInterpreterEventServer(),
            new EventGuard(
                gateways.connections,
                launches,
                manager,
                () -> services.metadata().local().rows(Schema.PROCESSES),
                cluster.runs().ofProcesses(),
                permissions::mayRun,
                user ->
                    Optional.of(UnknownRoles.reason(user))
                        .filter(any -> gateways.logins.knownUserAndRoles(user).isEmpty()),
                new ProcessUsers(
                    manager,
                    cluster.processes()::running,
                    gateways.logins::roles,
                    permissions::mayRun,
                    noteId -> services.metadata().local().hasNote(noteId)),
                System::nanoTime),
            values,
            variables,
            live,
            new CalledNotes(notes),
            gateways.audit.log());
    SilentProcesses silence =
        new SilentProcesses(cluster, paragraph, live, graceMillis, System::nanoTime);
    cluster.use().waitWith(silence);
    this.next = new NextProcess(cluster, services.metadata(), manager, versions);
    Forecast forecast = new Forecast(manager, configured.zeppelin(), next, versions);
    this.effects = new LocalEffects(cluster, forecast);
    this.unwatched = new UnwatchedJobs(cluster, paragraph, forecast::neighbours);
    this.conf = new ConfParagraphs(cluster);
    this.provider =
        new InterpreterProcessProvider(
            cluster,
            groups,
            inPlace,
            paragraph,
            conf,
            variables,
            live,
            links,
            silence,
            forecast::neighbours);
    this.replacement =
        new Replacement(services.metadata(), cluster, configured.config().get(Settings.WARM));
    this.closer =
        new InterpreterCloser(cluster, services.metadata(), groups, inPlace, this::processesStay);
    this.plain =
        parts.add(
            new PlainProcesses(services, manager, versions, cluster.imports()),
            PlainProcesses::start,
            PlainProcesses::close);
    this.ends = new ProcessEnds(services.metadata());
    this.logs = new ProcessLogs(cluster.processes()::running, new Machine(configured.ownHost()));
    Peers peers = new Peers(services.metadata(), services.clients());
    LocalIdle local = new ZeppelinIdle(manager, groups, processes);
    this.idle =
        parts.add(
            new IdleProcesses(
                services.metadata(),
                services.servers(),
                peers,
                cluster,
                local,
                configured.config(),
                System::nanoTime),
            IdleProcesses::close);
    cluster
        .machine()
        .measureWith(
            new ThisMachine(new Machine(configured.ownHost()), local::properties),
            configured.config(),
            new MemoryNotices(
                    idle.records(), ends, cluster.runs().ofProcesses(), services.servers())
                ::warn);
    cluster.makeRoomWith(
        new Evictions(
            services.metadata(),
            services.servers(),
            peers,
            idle,
            local,
            configured.config(),
            configured.config().get(Settings.CALL_TIMEOUT_MS)));
    services.servers().heartbeats().reportAttached(inPlace::attached);
    SettingReadiness readiness = new SettingReadiness(manager, directory, services.stricter());
    services.servers().heartbeats().reportNotReady(readiness::notReady);
    parts.add(
        new TakeoverCheck(
            services.metadata(),
            services.servers(),
            new Machine(configured.ownHost())::has,
            new ConnectProbe(TakeoverCheck.PROBE_MILLIS)),
        this::checkPorts,
        TakeoverCheck::close);
  }

  private WorkingDirectory watch(Path path) {
    WorkingDirectory directory =
        new WorkingDirectory(
            new SharedFolder(path, services.config().get(Settings.DIR)),
            services.metadata(),
            services.directoryCheck(),
            services.servers().operations(),
            confinement::overlap,
            System::nanoTime);
    parts.add(
        services.servers().reconciler().single("working-directory", directory::check),
        task ->
            task.backOff(WorkingDirectory.RETRY_MILLIS, WorkingDirectory.RETRY_MILLIS)
                .every(WorkingDirectory.PERIOD_MILLIS)
                .wake(),
        Task::close);
    return directory;
  }

  /** Tells the user of a failed paragraph about the paths in its code that are closed. */
  Optional<String> closedPaths(RunningProcess process, InterpreterSetting setting, String code) {
    return services
        .metadata()
        .local()
        .value(Schema.PROCESSES, process.interpreterGroupId())
        // The files of a process on YARN or in a pod are not those of a server.
        .filter(entry -> entry.isConfined() && entry.getPid() > 0)
        .flatMap(any -> confinement.explain(code, setting));
  }

  void start() {
    parts.start();
  }

  /** Begins to stop idle processes, except those that runs of whole notes need. */
  void stopIdle(RunCoordinator runs) {
    idle.start(
        runs::usedProcesses,
        () -> runs.running().stream().map(Run::noteId).collect(Collectors.toSet()));
  }

  private void checkPorts(TakeoverCheck takeover) {
    takeover.start(
        new TakeoverPorts(
            manager.getInterpreterEventServer().getHost(),
            manager.getInterpreterEventServer().getPort(),
            services.settings().ports().processes()));
  }

  /** Whether the processes of this server keep running if it stops now. */
  private boolean processesStay() {
    Optional<Drain> drain = services.servers().drain();
    if (services.settings().recoveryStorage().isPresent()) {
      return true;
    }
    return drain.isPresent()
        ? drain.get() == Drain.STAY
        : services.config().get(Settings.INTERPRETER_KEEP_ON_STOP)
            && hasSuccessor(services.metadata().local(), services.servers().id());
  }

  /** True if another server is online, and can take over processes. */
  static boolean hasSuccessor(MetadataView view, String self) {
    return view.rows(Schema.SERVERS).stream()
        .map(Row::value)
        .anyMatch(
            server -> server.getState() == ServerState.ONLINE && !server.getId().equals(self));
  }

  InterpreterCluster cluster() {
    return cluster;
  }

  ZeppelinProcesses processes() {
    return processes;
  }

  SettingsOfMember settings() {
    return settings;
  }

  AngularVariables variables() {
    return variables;
  }

  LiveOutput live() {
    return live;
  }

  /** Empty unless the interpreters run in pods. */
  Optional<Pods> pods() {
    return pods;
  }

  EventGateway events() {
    return events;
  }

  InterpreterProcessProvider provider() {
    return provider;
  }

  ConfParagraphs conf() {
    return conf;
  }

  Replacement replacement() {
    return replacement;
  }

  UnwatchedJobs unwatched() {
    return unwatched;
  }

  LocalEffects effects() {
    return effects;
  }

  InterpreterCloser closer() {
    return closer;
  }

  /** Starts processes that no paragraph needs yet. */
  NextProcess next() {
    return next;
  }

  IdleProcesses idle() {
    return idle;
  }

  /** Takes over processes from before the installation. */
  PlainProcesses plain() {
    return plain;
  }

  /** Finds the log files of processes on this machine. */
  ProcessEnds ends() {
    return ends;
  }

  ProcessLogs logs() {
    return logs;
  }

  /** Zeppelin's listener for the output of processes. */
  private RemoteInterpreterProcessListener output() {
    return manager.getRemoteInterpreterProcessListener();
  }

  @Override
  public void close() {
    if (services.config().get(Settings.INTERPRETER_KEEP_ON_STOP)
        && services.servers().drain().isEmpty()) {
      LOGGER.warn("Server stopped without a drain processesKeepRunning={}", processesStay());
    }
    parts.close();
  }
}

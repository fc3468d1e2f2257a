// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.interpreters;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.thrift.TException;
import org.apache.zeppelin.clustering.access.StricterSettings;
import org.apache.zeppelin.clustering.hooks.ServerSecrets;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.interpreters.GroupRequest;
import org.apache.zeppelin.clustering.interpreters.LaunchedProcess;
import org.apache.zeppelin.clustering.interpreters.LocalGroups;
import org.apache.zeppelin.clustering.interpreters.LocalInterpreters;
import org.apache.zeppelin.clustering.interpreters.LocalProcess;
import org.apache.zeppelin.clustering.interpreters.Machine;
import org.apache.zeppelin.clustering.interpreters.ProcessReport;
import org.apache.zeppelin.clustering.interpreters.PropertyDiffs;
import org.apache.zeppelin.clustering.interpreters.RunningProcess;
import org.apache.zeppelin.clustering.interpreters.applications.ResourceManager;
import org.apache.zeppelin.clustering.jobs.JobLife.Cancel;
import org.apache.zeppelin.clustering.jobs.JobRecord;
import org.apache.zeppelin.clustering.login.UserMarks;
import org.apache.zeppelin.clustering.metadata.Membership;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.wire.ProcessEntry;
import org.apache.zeppelin.clustering.probe.Probe;
import org.apache.zeppelin.clustering.rpc.wire.ProcessRef;
import org.apache.zeppelin.clustering.zeppelin.release.ProcessRequest;
import org.apache.zeppelin.clustering.zeppelin.release.Releases;
import org.apache.zeppelin.conf.ZeppelinConfiguration.ConfVars;
import org.apache.zeppelin.interpreter.InterpreterOption;
import org.apache.zeppelin.interpreter.InterpreterSetting;
import org.apache.zeppelin.interpreter.InterpreterSettingManager;
import org.apache.zeppelin.interpreter.ManagedInterpreterGroup;
import org.apache.zeppelin.interpreter.remote.RemoteInterpreterProcess;
import org.apache.zeppelin.interpreter.thrift.RemoteInterpreterService;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Starts, takes over and ends interpreter processes for the cluster. */
@TouchesZeppelin("start, drop and end the groups of this server")
public final class ZeppelinProcesses implements LocalInterpreters {

  /** The work in the background of a process that was silent. */
  private static final String NO_ANSWER = "no answer";

  private static final Logger LOGGER = LoggerFactory.getLogger(ZeppelinProcesses.class);

  static final String LOCAL_REPO = "zeppelin.interpreter.localRepo";

  private final Metadata metadata;
  private final String serverId;
  private final InterpreterSettingManager settings;
  private final ZeppelinGroups groups;
  private final FormerProcesses former;
  private final SettingVersions versions;
  private final Launches launches;
  private final ProcessLinks links;
  private final LocalLibraries libraries = new LocalLibraries();
  private final Optional<ResourceManager> yarn;
  private final boolean confEnvironment;
  private final ConfinedLaunches confinement;
  private final LaunchDirectory directory;

  /**
   * @param confEnvironment false to apply {@link ConfEnvironment}
   */
  public ZeppelinProcesses(
      Metadata metadata,
      InterpreterSettingManager settings,
      ZeppelinGroups groups,
      FormerProcesses former,
      SettingVersions versions,
      Launches launches,
      ProcessLinks links,
      Optional<ResourceManager> yarn,
      boolean confEnvironment,
      ConfinedLaunches confinement,
      LaunchDirectory directory) {
    this.metadata = metadata;
    this.serverId = metadata.serverId();
    this.settings = settings;
    this.groups = groups;
    this.former = former;
    this.versions = versions;
    this.launches = launches;
    this.links = links;
    this.yarn = yarn;
    this.confEnvironment = confEnvironment;
    this.confinement = confinement;
    this.directory = directory;
  }

  @Override
  public LocalGroups groups() {
    return groups;
  }

  @Override
  public LocalProcess start(GroupRequest request, long epoch) throws IOException {
    ManagedInterpreterGroup group = groups.fresh(request, epoch);
    int eventPort = settings.getInterpreterEventServer().getPort();
    Set<Long> older = ProcessIdentity.all(group.getId(), eventPort);
    InterpreterSetting setting = group.getInterpreterSetting();
    SettingReadiness.require(setting);
    if (!confinement.hasLogins() && StricterSettings.requiresLogins(metadata.local())) {
      throw new IOException("This server " + SettingReadiness.WITHOUT_LOGINS);
    }
    libraries.renew(
        new ProcessRef(group.getId(), epoch),
        Stream.ofNullable(setting.getDependencies())
            .flatMap(List::stream)
            .map(dependency -> Objects.toString(dependency.getGroupArtifactVersion(), ""))
            .collect(Collectors.toList()),
        Path.of(
            setting.getConf().getAbsoluteDir(ConfVars.ZEPPELIN_DEP_LOCALREPO), setting.getId()));
    Map<String, String> ofSetting = InterpreterProcessProvider.strings(setting.getJavaProperties());
    if (!confEnvironment) {
      ConfEnvironment.requireUnchanged(ofSetting, request.properties(), request.userName());
    }
    if (setting.getOption().isUserImpersonate()
        && Releases.present().restrictsConfWithImpersonation()) {
      ConfEnvironment.requireNoVariables(ofSetting, request.properties(), request.userName());
    }
    Optional<Boolean> confined = confinement.decide(setting, ofSetting, request);
    Map<String, String> overrides =
        new HashMap<>(directory.overrides(setting, request.properties()));
    if (confinement.hasLogins()) {
      overrides.put(
          UserMarks.VARIABLE,
          UserMarks.ofProcess(request.userName(), setting.getId(), group.getId(), epoch));
    }
    if (confined.isPresent()) {
      String launcher = LaunchDirectory.launcher(setting, request.properties());
      overrides.putAll(confinement.overrides(confined.get(), launcher, ofSetting, metadata));
    }
    Properties properties = new Properties();
    properties.putAll(request.properties());
    // The path of the interpreter's libraries is this server's, not that of the requesting server.
    properties.setProperty(LOCAL_REPO, ofSetting.remove(LOCAL_REPO));
    InterpreterOption option = setting.getOption();
    Launches.Launch launch = launches.begin(group, older, option.isUserImpersonate());
    if (option.isExistingProcess()) {
      launches.end(launch);
    }
    try {
      Optional<YarnLaunch> onYarn = onYarn(setting, request);
      Optional<SiteSettings> site = Optional.empty();
      overrides.putAll(
          ProcessJars.overrides(
              request.properties(), System.getenv(), ProcessJars.small(), onYarn, isPod(setting)));
      if (onYarn.isPresent()) {
        yarn.ifPresent(manager -> manager.expect(request.userName()));
        Map<String, String> decided = new HashMap<>(request.properties());
        decided.putAll(overrides);
        Map<String, String> inherited = new HashMap<>(System.getenv());
        ServerSecrets.removeFromEnvironment(inherited, System.getenv());
        site = Optional.of(onYarn.get().site(decided, inherited, confinement::program));
      }
      overrides.putAll(
          onYarn.isEmpty()
              ? (isPod(setting) ? PodMarks.overrides(request) : Map.<String, String>of())
              : onYarn
                  .get()
                  .overrides(
                      request.properties(),
                      site.orElseThrow(),
                      ProcessJars.small(),
                      request.tags(),
                      request.processName()));
      properties.putAll(overrides);
      Optional.ofNullable(overrides.get(YarnLaunch.PROCESS_NAME)).ifPresent(launch::expect);
      RemoteInterpreterProcess process =
          groups.createProcess(group, request.userName(), properties);
      overrides
          .keySet()
          .forEach(name -> properties.compute(name, (key, any) -> request.properties().get(name)));
      if (process instanceof AttachedProcess) {
        // During this start, a user of this server has attached to a process of another server.
        throw new IOException("Another server has started the process of " + group.getId());
      }
      boolean existing = option.isExistingProcess();
      // For a process on another machine, the local process is only the client that submits it.
      Optional<ProcessHandle> handle =
          existing || !launch.isOnThisHost()
              ? Optional.empty()
              : launch
                  .pid()
                  .flatMap(ProcessHandle::of)
                  .or(() -> ProcessIdentity.find(group.getId(), eventPort, older));
      if (existing) {
        process =
            links.to(
                request.settingName(), group.getId(), process.getHost(), process.getPort(), false);
      }
      Map<String, String> used = InterpreterProcessProvider.strings(properties);
      return new ZeppelinProcess(
              group.getId(),
              process,
              handle,
              existing,
              !request.tags().isEmpty(),
              PropertyDiffs.between(ofSetting, used),
              site,
              links::disconnect)
          .confined(confined.orElse(false))
          .openChannel(used);
    } catch (IOException | RuntimeException e) {
      // Zeppelin keeps the process object of a failed start, and the next start must not reuse it.
      discard(group, older);
      throw e;
    } finally {
      launches.end(launch);
    }
  }

  @Override
  public boolean isApplication(GroupRequest request) {
    return Optional.ofNullable(settings.getByName(request.settingName()))
        .filter(setting -> onYarn(setting, request).isPresent() || isPod(setting))
        .isPresent();
  }

  @Override
  public Optional<ResourceManager> resourceManager() {
    return yarn;
  }

  /** No property changes the launcher in Kubernetes. */
  private static boolean isPod(InterpreterSetting setting) {
    return !setting.getOption().isExistingProcess()
        && setting.getLauncherPlugin(new Properties()).equals(Pods.LAUNCHER);
  }

  private static Optional<YarnLaunch> onYarn(InterpreterSetting setting, GroupRequest request) {
    Properties properties = new Properties();
    properties.putAll(request.properties());
    return setting.getOption().isExistingProcess()
        ? Optional.empty()
        : YarnLaunch.of(
            setting.getLauncherPlugin(properties), request.properties(), System.getenv());
  }

  @Override
  public LocalProcess adopt(ProcessEntry process, boolean lost) throws IOException {
    String group = process.getInterpreterGroupId();

    boolean hasJar =
        former.reconnect(
            process,
            settings.getInterpreterEventServer().getHost(),
            settings.getInterpreterEventServer().getPort(),
            lost);
    if (process.getPid() == 0) {
      yarn.ifPresent(manager -> manager.expect(process.getUserName()));
    }
    RemoteInterpreterProcess link =
        links.to(process.getSettingName(), group, process.getHost(), process.getPort(), true);
    Optional<ProcessHandle> handle =
        FormerProcesses.isThisHost(process.getHost()) && process.getPid() > 0
            ? ProcessHandle.of(process.getPid())
            : Optional.empty();
    return new ZeppelinProcess(
            group,
            link,
            handle,
            false,
            false,
            RunningProcess.propertiesOf(process),
            Optional.empty(),
            links::disconnect)
        .withJar(hasJar);
  }

  @Override
  public Optional<ProcessReport> report(ProcessEntry process) throws IOException {
    return former.report(process);
  }

  @Override
  public Optional<ProcessReport> callBack(ProcessEntry process, String host) throws IOException {
    return former.callBack(process, host, settings.getInterpreterEventServer().getPort());
  }

  /** See {@link LiveOutput.Request}. */
  public void resendOutput(RunningProcess process, String noteId, String paragraphId)
      throws IOException {
    if (links.call(process, ProcessRequest.resendOutput(noteId, paragraphId)::send).isEmpty()) {
      throw new IOException("the process lacks the small jar. Restart the interpreter");
    }
  }

  /** Cancels a job on a connection of its own. */
  public Cancel cancel(RunningProcess process, JobRecord job) {
    return links.call(process, to -> ParagraphSends.cancel(to, job.idInProcess()));
  }

  /** See {@link ProcessRequest#findDeadPython}. Also empty if the process cannot tell. */
  public String findDeadPython(
      RemoteInterpreterService.Client client, String sessionId, String className) {
    return attempt(client, ProcessRequest.findDeadPython(sessionId, className)).orElse("");
  }

  /** After a failure, the next job finds the dead Python again. */
  public void replaceDeadPython(
      RemoteInterpreterService.Client client, String sessionId, String className) {
    attempt(client, ProcessRequest.replaceDeadPython(sessionId, className));
  }

  private static <A> Optional<A> attempt(
      RemoteInterpreterService.Client client, ProcessRequest<A> request) {
    try {
      return request.send(client);
    } catch (TException e) {
      LOGGER.warn("Request to a process failed: {}", e.toString());
      return Optional.empty();
    }
  }

  /**
   * See {@link ProcessRequest#backgroundWork}.
   *
   * @return empty if the process cannot tell
   */
  Optional<String> backgroundWork(ProcessEntry process) {
    String group = process.getInterpreterGroupId();
    UnownedProcess link = links.to(group, group, process.getHost(), process.getPort(), false);
    AtomicReference<Optional<String>> work = new AtomicReference<>(Optional.of(NO_ANSWER));
    try {
      ProcessTermination.returns(
          "cluster-background-work",
          () ->
              work.set(
                  link.callRemoteFunction(to -> attempt(to, ProcessRequest.backgroundWork()))));
      return work.get();
    } finally {
      links.disconnect(link);
      link.hangUp();
    }
  }

  private void discard(ManagedInterpreterGroup group, Set<Long> older) {
    RemoteInterpreterProcess failed = group.getRemoteInterpreterProcess();
    // Groups with the same id are equal. That of a warm process is not listed.
    if (settings.getInterpreterGroupById(group.getId()) == group) {
      settings.removeInterpreterGroup(group.getId());
    }
    if (failed != null && !(failed instanceof AttachedProcess)) {
      try {
        failed.stop();
      } catch (RuntimeException e) {
        LOGGER.warn("Process of a failed start not stopped group={}", group.getId(), e);
      }
    }
    if (!group.getInterpreterSetting().getOption().isExistingProcess()) {
      ProcessIdentity.find(group.getId(), settings.getInterpreterEventServer().getPort(), older)
          .ifPresent(ProcessTermination::terminate);
    }
  }

  @Override
  public boolean upToDate(GroupRequest request, long epoch) throws IOException {
    return request.settingVersion() == versions.of(request.settingId(), epoch);
  }

  @Override
  public boolean hasOldLibraries(ProcessRef process) {
    return libraries.haveChanged(process);
  }

  @Override
  public boolean plausible(ProcessEntry process) {
    boolean here =
        FormerProcesses.isThisHost(process.getHost())
            // A process that is registered at a loopback address is on its manager's machine.
            && (Machine.resolve(process.getHost()).filter(InetAddress::isLoopbackAddress).isEmpty()
                || Membership.host(process.getManager()).equals(Membership.host(serverId)));
    return !here || process.getPid() == 0 || runsHere(process);
  }

  @Override
  public Probe.Outcome probe(ProcessEntry process) {
    return plausible(process) ? former.probe(process) : Probe.Outcome.REFUSED;
  }

  @Override
  public boolean runsHere(ProcessEntry process) {
    return ProcessIdentity.mayBe(process.getPid(), process.getInterpreterGroupId());
  }

  @Override
  public void requireReachable(ProcessEntry process, String managerHost) throws IOException {
    if (!links.throughServers(process.getHost())) {
      ProcessReach.require(process, managerHost);
    }
  }

  @Override
  public List<LaunchedProcess> launched() {
    return ProcessIdentity.launchedBy(serverId);
  }

  @Override
  public void end(LaunchedProcess process) {
    if (ProcessIdentity.mayBe(process.pid(), process.interpreterGroupId())) {
      ProcessHandle.of(process.pid()).ifPresent(ProcessTermination::terminate);
    }
  }

  @Override
  public void retire(ProcessEntry process) throws IOException {
    // Otherwise it has ended, and another process can have its port.
    if (plausible(process)) {
      former.end(process);
    }
  }
}

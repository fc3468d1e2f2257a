// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin;

import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import org.apache.thrift.TException;
import org.apache.thrift.server.TServer;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.hooks.ClusterProcesses;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.interpreters.applications.LaunchMark;
import org.apache.zeppelin.clustering.zeppelin.config.ClusterSettings;
import org.apache.zeppelin.clustering.zeppelin.events.EventConnections;
import org.apache.zeppelin.clustering.zeppelin.interpreters.AnnouncedAddress;
import org.apache.zeppelin.clustering.zeppelin.interpreters.ConfinedLaunches;
import org.apache.zeppelin.clustering.zeppelin.interpreters.LaunchShortcuts;
import org.apache.zeppelin.clustering.zeppelin.interpreters.PodJar;
import org.apache.zeppelin.clustering.zeppelin.interpreters.ProcessIdentity;
import org.apache.zeppelin.clustering.zeppelin.interpreters.ProcessJars;
import org.apache.zeppelin.clustering.zeppelin.interpreters.ProcessPorts;
import org.apache.zeppelin.clustering.zeppelin.interpreters.YarnClient;
import org.apache.zeppelin.clustering.zeppelin.interpreters.YarnLaunch;
import org.apache.zeppelin.conf.ZeppelinConfiguration;
import org.apache.zeppelin.interpreter.InterpreterSetting;
import org.apache.zeppelin.interpreter.ManagedInterpreterGroup;
import org.apache.zeppelin.interpreter.remote.ExecRemoteInterpreterProcess;
import org.apache.zeppelin.interpreter.remote.RemoteInterpreter;
import org.apache.zeppelin.interpreter.remote.RemoteInterpreterProcess;
import org.apache.zeppelin.interpreter.thrift.LibraryMetadata;

/** Handles the calls of the hooks on interpreter processes and their events. */
@TouchesZeppelin("pass on what woven code asks")
final class ProcessGateway implements ClusterProcesses {

  private final String self;
  private final AnnouncedAddress address;
  private final ZeppelinConfiguration configuration;
  private final Config settings;
  private final ConfinedLaunches confinement;
  private final EventConnections connections;
  private final JoinedMember joined;
  private final ProcessPorts ports;

  /**
   * @param self id of this server
   */
  ProcessGateway(
      String self,
      AnnouncedAddress address,
      ClusterSettings server,
      ConfinedLaunches confinement,
      EventConnections connections,
      JoinedMember joined) {
    this.self = self;
    this.address = address;
    this.configuration = server.zeppelin();
    this.settings = server.config();
    this.ports = new ProcessPorts(server.ports().processes());
    this.confinement = confinement;
    this.connections = connections;
    this.joined = joined;
  }

  @Override
  public RemoteInterpreterProcess process(
      ManagedInterpreterGroup group, String userName, Properties properties) throws IOException {
    return interpreters().provider().getOrCreateInterpreterProcess(group, userName, properties);
  }

  @Override
  public Map<String, String> environment() {
    return Map.of(ProcessIdentity.LAUNCHED_BY, self);
  }

  @Override
  public String scalaVersion(String sparkHome, Map<String, String> environment) throws IOException {
    Optional<String> known = LaunchShortcuts.scalaVersion(sparkHome);
    return known.isEmpty() && confinement.confines(environment)
        ? confinement.scalaVersion(sparkHome, environment)
        : known.orElse(null);
  }

  /** Also lets the command enter its working directory, whether it is confined or not. */
  @Override
  public List<String> confine(
      ExecRemoteInterpreterProcess process, List<String> command, Map<String, String> environment)
      throws IOException {
    List<String> words = confinement.command(process, command, environment);
    return words.equals(command) ? null : words;
  }

  @Override
  public void launching(ExecRemoteInterpreterProcess process) {
    LaunchShortcuts.skipNeedlessDownload(process, configuration, settings.get(Settings.DIR));
    address.addTo(process.getEnv());
    ProcessJars.keepIn(process.getEnv());
  }

  @Override
  public boolean withholds(File file) {
    return confinement.folders().files().withheld().contains(file.toPath());
  }

  @Override
  public void submitting(Object submission, Properties properties) {
    YarnClient.mark(submission, properties);
  }

  @Override
  public String processName(ExecRemoteInterpreterProcess process, String interpreterGroupId) {
    return Optional.ofNullable(process.getEnv().get(YarnLaunch.PROCESS_NAME))
        // A user can set any variable.
        .filter(name -> LaunchMark.groupOf(name).equals(interpreterGroupId))
        .orElse(interpreterGroupId);
  }

  @Override
  public String podObjects(String yaml, Map<?, ?> bindings) {
    return interpreters().pods().map(pods -> pods.mark(yaml, bindings)).orElse(yaml);
  }

  @Override
  public List<LibraryMetadata> libraries(List<LibraryMetadata> ofSetting) {
    return interpreters().pods().isPresent() ? PodJar.addTo(ofSetting) : ofSetting;
  }

  @Override
  public String portRange(ExecRemoteInterpreterProcess process, String configured) {
    return ports.next(configured, process.getEnv());
  }

  @Override
  public boolean createInterpreter(
      RemoteInterpreter interpreter, String sessionId, Properties properties) throws IOException {
    return interpreters().provider().createInterpreter(interpreter, sessionId, properties);
  }

  @Override
  public void closeSession(ManagedInterpreterGroup group, String sessionId) {
    interpreters().closer().closeSession(group, sessionId);
  }

  @Override
  public void closeGroup(ManagedInterpreterGroup group) {
    interpreters().closer().closeGroup(group);
  }

  @Override
  public boolean closeSetting(InterpreterSetting setting) {
    return joined.present().filter(m -> m.interpreters().settings().following()).isEmpty()
        && interpreters().closer().closeSetting(setting);
  }

  @Override
  public void closeAll() {
    joined.present().ifPresent(member -> member.interpreters().closer().closeAll());
  }

  @Override
  public String eventServerStarted(TServer server, String host) {
    server.setServerEventHandler(connections);
    return address.ofEventServer(host);
  }

  @Override
  public Object[] event(String method, Object[] arguments) throws TException {
    Optional<ByteBuffer> jar = PodJar.download(method, arguments);
    return jar.isPresent()
        ? new Object[] {jar.get()}
        : interpreters().events().forward(method, arguments);
  }

  private MemberInterpreters interpreters() {
    return joined.await().interpreters();
  }
}

// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.interpreters;

import java.util.Optional;
import java.util.Properties;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.interpreters.ProcessConnector;
import org.apache.zeppelin.clustering.interpreters.RunningProcess;
import org.apache.zeppelin.clustering.zeppelin.release.ZeppelinRelease;
import org.apache.zeppelin.interpreter.InterpreterSettingManager;
import org.apache.zeppelin.interpreter.ManagedInterpreterGroup;
import org.apache.zeppelin.interpreter.remote.PooledRemoteClient.RemoteFunction;
import org.apache.zeppelin.interpreter.remote.RemoteInterpreterProcess;
import org.apache.zeppelin.interpreter.thrift.RemoteInterpreterService.Client;

/** Creates the objects through which this server calls and manages interpreter processes. */
@TouchesZeppelin("manage a process that this server did not start")
public final class ProcessLinks {

  private static final int CONNECT_MILLIS = 10_000;
  private static final int CONNECTIONS = 10;
  private static final String CONNECT_TIMEOUT = "zeppelin.interpreter.connect.timeout";
  private static final String POOL_SIZE = "zeppelin.interpreter.connection.poolsize";
  private static final int DEFAULT_CONNECT_TIMEOUT_MILLIS = 60_000;
  private static final int DEFAULT_POOL_SIZE = 100;

  private final InterpreterSettingManager settings;
  private final Optional<ProcessConnector> connector;
  private final ZeppelinRelease zeppelin;

  /**
   * @param connector empty when servers have no certificates
   */
  public ProcessLinks(
      InterpreterSettingManager settings,
      Optional<ProcessConnector> connector,
      ZeppelinRelease zeppelin) {
    this.settings = settings;
    this.connector = connector;
    this.zeppelin = zeppelin;
  }

  /** True when calls to a process on that host go over TLS through a server there. */
  boolean throughServers(String processHost) {
    return connector.filter(c -> c.handles(processHost)).isPresent();
  }

  /** Calls the process over a connection of its own, because a call can wait for long. */
  public <R> R call(RunningProcess process, RemoteFunction<R, Client> function) {
    String group = process.interpreterGroupId();
    UnownedProcess link = to(group, group, process.host(), process.port(), false);
    try {
      return link.callRemoteFunction(function);
    } finally {
      disconnect(link);
      link.hangUp();
    }
  }

  /** Closes Zeppelin's connections to a process. */
  void disconnect(RemoteInterpreterProcess process) {
    zeppelin.disconnect(process);
  }

  /**
   * @param owned true when {@code stop()} must end the process
   */
  UnownedProcess to(
      String settingName, String interpreterGroupId, String host, int port, boolean owned) {
    return new UnownedProcess(
        opener(interpreterGroupId, host, port)
            .map(
                opener ->
                    new ProcessCalls(
                        interpreterGroupId + " at " + host + ":" + port,
                        CONNECTIONS,
                        opener,
                        System::nanoTime)),
        settingName,
        interpreterGroupId,
        CONNECT_MILLIS,
        CONNECTIONS,
        settings.getInterpreterEventServer().getHost(),
        settings.getInterpreterEventServer().getPort(),
        host,
        port,
        owned);
  }

  /**
   * Returns Zeppelin's own object for a process that this server has started on its machine,
   * otherwise an {@link AttachedProcess}. A launcher's object does not wait for a silent machine,
   * and that for pods fails each paragraph while the API server is away.
   */
  RemoteInterpreterProcess to(
      ManagedInterpreterGroup group,
      RunningProcess process,
      Properties properties,
      SilentProcesses silence) {
    RemoteInterpreterProcess own = group.getRemoteInterpreterProcess();
    int poolSize = number(properties, POOL_SIZE, DEFAULT_POOL_SIZE);
    Optional<ProcessCalls> calls =
        opener(process.interpreterGroupId(), process.host(), process.port())
            .map(
                opener ->
                    new ProcessCalls(
                        process.interpreterGroupId()
                            + " at "
                            + process.host()
                            + ":"
                            + process.port(),
                        poolSize,
                        wanted -> silence.connect(process.ref(), opener, wanted),
                        System::nanoTime));
    if (own != null
        && own.getPort() == process.port()
        && !(own instanceof AttachedProcess)
        && calls.isEmpty()) {
      return own;
    }
    return new AttachedProcess(
        calls,
        process,
        group.getInterpreterSetting().getName(),
        number(properties, CONNECT_TIMEOUT, DEFAULT_CONNECT_TIMEOUT_MILLIS),
        poolSize,
        settings.getInterpreterEventServer().getHost(),
        settings.getInterpreterEventServer().getPort(),
        this::disconnect,
        () -> calls.isPresent() && silence.isRun());
  }

  /** Empty for a process on this machine. Zeppelin's own connections have no timeout. */
  private Optional<ProcessCalls.Opener> opener(String interpreterGroupId, String host, int port) {
    if (throughServers(host)) {
      return Optional.of(wanted -> connector.get().connect(interpreterGroupId, host, port, wanted));
    }
    return FormerProcesses.isThisHost(host)
        ? Optional.empty()
        : Optional.of(wanted -> ProcessConnector.inClear(host, port));
  }

  private static int number(Properties properties, String name, int otherwise) {
    String value = properties.getProperty(name);
    try {
      return value == null ? otherwise : Integer.parseInt(value.trim());
    } catch (NumberFormatException e) {
      throw new IllegalArgumentException(
          "Interpreter property " + name + " is not a number: " + value, e);
    }
  }
}

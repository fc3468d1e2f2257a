// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.interpreters;

import java.util.Optional;
import java.util.function.Consumer;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.interpreters.ProcessConnector;
import org.apache.zeppelin.clustering.interpreters.RunningProcess;
import org.apache.zeppelin.interpreter.InterpreterSettingManager;
import org.apache.zeppelin.interpreter.remote.PooledRemoteClient.RemoteFunction;
import org.apache.zeppelin.interpreter.remote.RemoteInterpreterProcess;
import org.apache.zeppelin.interpreter.thrift.RemoteInterpreterService.Client;

/** Creates the objects through which this server manages processes that it did not start. */
@TouchesZeppelin("manage a process that this server did not start")
public final class ProcessLinks {

  private static final int CONNECT_MILLIS = 10_000;
  private static final int CONNECTIONS = 10;

  private final InterpreterSettingManager settings;
  private final Optional<ProcessConnector> connector;

  /**
   * @param connector empty when servers have no certificates
   */
  public ProcessLinks(InterpreterSettingManager settings, Optional<ProcessConnector> connector) {
    this.settings = settings;
    this.connector = connector;
  }

  /** True when calls to a process on that host go over TLS through a server there. */
  boolean throughServers(String processHost) {
    return connector.filter(c -> c.handles(processHost)).isPresent();
  }

  /**
   * Calls the process over a connection of its own.
   *
   * @param disconnect closes Zeppelin's connections to a process
   */
  public <R> R call(
      RunningProcess process,
      RemoteFunction<R, Client> function,
      Consumer<RemoteInterpreterProcess> disconnect) {
    String group = process.interpreterGroupId();
    UnownedProcess link = to(group, group, process.host(), process.port(), false);
    try {
      return link.callRemoteFunction(function);
    } finally {
      disconnect.accept(link);
      link.hangUp();
    }
  }

  /**
   * @param owned true when {@code stop()} must end the process
   */
  UnownedProcess to(
      String settingName, String interpreterGroupId, String host, int port, boolean owned) {
    return new UnownedProcess(
        ProcessCalls.to(connector, interpreterGroupId, host, port, CONNECTIONS),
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
}

// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.interpreters;

import com.google.gson.Gson;
import java.util.Optional;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.interpreter.remote.PooledRemoteClient;
import org.apache.zeppelin.interpreter.remote.RemoteInterpreterRunningProcess;
import org.apache.zeppelin.interpreter.thrift.RemoteInterpreterService.Client;

/**
 * Gives Zeppelin access to a process that this server did not start. Calls to a process on another
 * machine go over TLS. The check whether the process is alive is a plain connection without data.
 */
@TouchesZeppelin("call a process that another server started")
class UnownedProcess extends RemoteInterpreterRunningProcess {

  private static final Gson GSON = new Gson();

  private final Optional<ProcessCalls> calls;
  private volatile boolean stopping;

  /**
   * @param calls for a process on another machine; empty when Zeppelin's own connections are used
   */
  UnownedProcess(
      Optional<ProcessCalls> calls,
      String settingName,
      String interpreterGroupId,
      int connectTimeoutMillis,
      int connectionPoolSize,
      String eventHost,
      int eventPort,
      String host,
      int port,
      boolean isRecovery) {
    super(
        settingName,
        interpreterGroupId,
        connectTimeoutMillis,
        connectionPoolSize,
        eventHost,
        eventPort,
        host,
        port,
        isRecovery);
    this.calls = calls;
  }

  @Override
  public <R> R callRemoteFunction(PooledRemoteClient.RemoteFunction<R, Client> function) {
    return calls.isPresent() && !stopping
        ? calls.get().call(function)
        : super.callRemoteFunction(function);
  }

  @Override
  public void updateRemoteAngularObject(
      String name, String noteId, String paragraphId, Object value) {
    callRemoteFunction(
        client -> {
          client.angularObjectUpdate(name, noteId, paragraphId, GSON.toJson(value));
          return null;
        });
  }

  /**
   * Sends the stop request over a direct connection. The request contains no secret, and must
   * arrive even if the process's entry in the metadata is already deleted.
   */
  @Override
  public void stop() {
    stopping = true;
    super.stop();
  }

  /** Closes the connections through other servers. */
  final void hangUp() {
    calls.ifPresent(ProcessCalls::close);
  }

  /** Makes the calls in progress start again on new connections. */
  final void breakCalls() {
    calls.ifPresent(ProcessCalls::breakAll);
  }
}

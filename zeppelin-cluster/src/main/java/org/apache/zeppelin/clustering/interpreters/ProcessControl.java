// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters;

import java.io.IOException;
import java.util.Optional;
import org.apache.zeppelin.clustering.metadata.Blocking;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.wire.Entry;
import org.apache.zeppelin.clustering.metadata.wire.ProcessEntry;
import org.apache.zeppelin.clustering.metadata.wire.ProcessState;
import org.apache.zeppelin.clustering.rpc.RpcCall;
import org.apache.zeppelin.clustering.rpc.wire.RefusedException;
import org.apache.zeppelin.clustering.rpc.wire.StaleException;
import org.apache.zeppelin.clustering.rpc.wire.UnavailableException;
import org.apache.zeppelin.clustering.servers.CallFailure;
import org.apache.zeppelin.clustering.servers.Peers;
import org.apache.zeppelin.clustering.servers.ServerChangeException;
import org.apache.zeppelin.clustering.servers.Servers;
import org.apache.zeppelin.clustering.shaded.thrift.TException;

/**
 * Stops and moves interpreter processes at the request of an administrator, whichever server
 * manages them. Thread-safe; methods block.
 *
 * <p>All methods throw {@link ServerChangeException} if the state of the process does not allow the
 * request.
 */
public final class ProcessControl {

  private final Metadata metadata;
  private final Servers servers;
  private final Peers peers;
  private final PendingConf conf;
  private final ProcessUse use;
  private final ProcessMoves moves;
  private final InterpreterSettings settings;

  ProcessControl(
      Metadata metadata,
      Servers servers,
      Peers peers,
      PendingConf conf,
      ProcessUse use,
      ProcessMoves moves,
      InterpreterSettings settings) {
    this.metadata = metadata;
    this.servers = servers;
    this.peers = peers;
    this.conf = conf;
    this.use = use;
    this.moves = moves;
    this.settings = settings;
  }

  /**
   * Stops the process of the group.
   *
   * @param reason shown in the paragraphs that run in the process, on all servers
   * @return the entry of the process before the stop; empty if the group has no process
   * @throws IOException if the process may still run
   */
  public Optional<ProcessEntry> stop(String interpreterGroupId, String reason) throws IOException {
    Optional<Entry> entry = running(interpreterGroupId);
    if (entry.isEmpty()) {
      return Optional.empty();
    }
    // As after a restart of the interpreter in Zeppelin.
    conf.drop(interpreterGroupId);
    boolean stopped = use.end(RunningProcess.of(entry.get()), reason);
    Optional<ProcessEntry> left =
        entry(interpreterGroupId)
            .filter(now -> now.getEpoch() == entry.get().getEpoch())
            .map(now -> now.getValue().getProcess());
    if (left.filter(process -> process.getState() == ProcessState.RUNNING).isPresent()) {
      throw new IOException(
          "The process of "
              + interpreterGroupId
              + " was not stopped, because its server "
              + entry.get().getValue().getProcess().getManager()
              + " has failed. Another server takes the process over. Try again in some seconds");
    }
    if (!stopped && left.filter(process -> reason.equals(process.getLost())).isEmpty()) {
      throw new ServerChangeException(
          "The process of "
              + interpreterGroupId
              + " was not stopped, because it has just ended. If the group has a new process, try"
              + " again");
    }
    return entry.map(before -> before.getValue().getProcess());
  }

  /**
   * Makes another server the manager of the process, which keeps running.
   *
   * @return the entry of the process before the change; empty if the group has no process
   * @throws IOException if the manager does not answer
   */
  public Optional<ProcessEntry> move(String interpreterGroupId, String server) throws IOException {
    Optional<Entry> entry = running(interpreterGroupId);
    if (entry.isEmpty()) {
      return Optional.empty();
    }
    RunningProcess process = RunningProcess.of(entry.get());
    if (!peers.isListed(server)) {
      throw new ServerChangeException("Server " + server + " is not online");
    }
    if (!process.manager().equals(server)) {
      move(process, server);
    }
    return entry.map(before -> before.getValue().getProcess());
  }

  private void move(RunningProcess process, String server) throws IOException {
    try {
      if (process.manager().equals(servers.id())) {
        moves.move(process.ref(), server);
      } else {
        // The manager waits for the other server, so this takes up to two calls.
        peers.call(
            process.manager(),
            2 * settings.callTimeoutMillis(),
            RpcCall.of(client -> client.moveProcess(process.ref(), server)));
      }
    } catch (RefusedException | UnavailableException e) {
      throw new ServerChangeException(
          "The process of " + process.interpreterGroupId() + " was not moved: " + e.getMessage());
    } catch (StaleException e) {
      throw new ServerChangeException(
          "The process of "
              + process.interpreterGroupId()
              + " was not moved, because it has changed meanwhile. Try again");
    } catch (TException e) {
      throw new IOException(
          "The process of "
              + process.interpreterGroupId()
              + " was not moved: "
              + CallFailure.reason(process.manager(), e),
          e);
    }
  }

  private Optional<Entry> running(String interpreterGroupId) {
    Optional<Entry> entry = entry(interpreterGroupId);
    ProcessState state = entry.map(e -> e.getValue().getProcess().getState()).orElse(null);
    if (state != null && state != ProcessState.RUNNING) {
      throw new ServerChangeException(
          "The process of "
              + interpreterGroupId
              + (state == ProcessState.STARTING
                  ? " is still starting. Try again when it runs"
                  : " is already being stopped"));
    }
    return entry;
  }

  private Optional<Entry> entry(String interpreterGroupId) {
    return Blocking.await(metadata.get(ProcessCommands.key(interpreterGroupId)));
  }
}

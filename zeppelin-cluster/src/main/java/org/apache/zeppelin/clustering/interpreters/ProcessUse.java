// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.apache.zeppelin.clustering.metadata.Blocking;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.metadata.wire.Entry;
import org.apache.zeppelin.clustering.metadata.wire.ProcessEntry;
import org.apache.zeppelin.clustering.rpc.RpcCall;
import org.apache.zeppelin.clustering.rpc.wire.InterpreterParam;
import org.apache.zeppelin.clustering.rpc.wire.ProcessRef;
import org.apache.zeppelin.clustering.rpc.wire.StaleException;
import org.apache.zeppelin.clustering.rpc.wire.UnavailableException;
import org.apache.zeppelin.clustering.servers.CallFailure;
import org.apache.zeppelin.clustering.servers.Peers;
import org.apache.zeppelin.clustering.servers.Servers;
import org.apache.zeppelin.clustering.shaded.thrift.TException;
import org.apache.zeppelin.clustering.threads.DaemonThreads;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Operations on the processes of the cluster. Each one runs at the manager of the process, which is
 * this server or another one. Thread-safe; methods block.
 */
public final class ProcessUse {

  private static final Logger LOGGER = LoggerFactory.getLogger(ProcessUse.class);
  private static final int MAX_URL_CHARS = 2_000;

  /** Each stop occupies a connection to the manager, which other calls need too. */
  private static final int STOPS_TOGETHER = 32;

  private final Metadata metadata;
  private final Servers servers;
  private final Peers peers;
  private final ManagedProcesses managed;
  private final ProcessManager manager;
  private final TerminationBroadcaster terminations;
  private final ProcessFinder finder;
  private final InterpreterSettings settings;
  private final LongSupplier nanoTicker;

  ProcessUse(
      Metadata metadata,
      Servers servers,
      Peers peers,
      ManagedProcesses managed,
      ProcessManager manager,
      TerminationBroadcaster terminations,
      ProcessFinder finder,
      InterpreterSettings settings,
      LongSupplier nanoTicker) {
    this.metadata = metadata;
    this.servers = servers;
    this.peers = peers;
    this.managed = managed;
    this.manager = manager;
    this.terminations = terminations;
    this.finder = finder;
    this.settings = settings;
    this.nanoTicker = nanoTicker;
  }

  // Operations at the manager: called by RPC, or directly by the methods below.

  void createInterpreterHere(InterpreterParam param) throws TException {
    ManagedProcess process = managed.require(param.getProcess());
    process.createInterpreter(param, sessions -> manager.sessions(process, sessions));
  }

  /**
   * Publishes the address of the web page that a process serves to all servers. Does nothing if
   * this server does not manage the group's process.
   *
   * @throws IOException when the address cannot be committed
   */
  public void webUrlHere(String interpreterGroupId, String url) throws IOException {
    Optional<ManagedProcess> process = managed.get(interpreterGroupId);
    if (process.isEmpty()
        || Objects.equals(url, process.get().entry().getValue().getProcess().getWebUrl())) {
      return;
    }
    // The URL is null if Spark runs without its web UI.
    if (url != null && url.length() > MAX_URL_CHARS) {
      throw new IOException(
          "The web address of interpreter group "
              + interpreterGroupId
              + " is longer than "
              + MAX_URL_CHARS
              + " characters");
    }
    try {
      manager.webUrl(process.get(), url);
    } catch (StaleException | MetadataException e) {
      throw new IOException(
          "Cannot publish the web address of interpreter group "
              + interpreterGroupId
              + " to the other servers: "
              + e.getMessage(),
          e);
    }
  }

  void stopHere(ProcessRef ref) throws TException {
    manager.stop(managed.require(ref));
  }

  void endHere(ProcessRef ref, String reason) throws TException {
    manager.stopWithReason(managed.require(ref), reason);
  }

  void closeSessionHere(ProcessRef ref, String sessionId) throws TException {
    ManagedProcess process = managed.require(ref);
    boolean last =
        process.closeSession(
            sessionId,
            () -> terminations.ofSession(ref, sessionId),
            sessions -> manager.sessions(process, sessions));
    if (last) {
      manager.stop(process);
    }
  }

  // Operations at any server.

  /** Creates the interpreter in the process unless the session already has it. */
  public void createInterpreter(RunningProcess process, InterpreterParam param) throws IOException {
    atManager(
        process,
        () -> createInterpreterHere(param),
        settings.startTimeoutMillis(),
        RpcCall.of(client -> client.createInterpreter(param)));
  }

  /**
   * Closes the session on any server. The last session stops the process. Does nothing if the group
   * has no process.
   */
  public void closeSession(String interpreterGroupId, String sessionId) throws IOException {
    Optional<RunningProcess> process = running(interpreterGroupId);
    if (process.isEmpty()) {
      return;
    }
    ProcessRef ref = process.get().ref();
    ending(
        process.get(),
        () -> closeSessionHere(ref, sessionId),
        client -> client.closeSession(ref, sessionId));
  }

  /** Stops the process of the group on any server. */
  public void stop(String interpreterGroupId) throws IOException {
    Optional<RunningProcess> process = running(interpreterGroupId);
    if (process.isPresent()) {
      stop(process.get());
    }
  }

  /**
   * Stops all processes of the setting in the cluster. One that hangs does not delay the others.
   */
  public void stopSetting(String settingId) throws IOException {
    List<Callable<Void>> stops = new ArrayList<>();
    for (Entry entry : Blocking.await(metadata.list(ProcessCommands.key("")))) {
      ProcessEntry process = entry.getValue().getProcess();
      if (process.getSettingId().equals(settingId) && process.isSetHost()) {
        stops.add(
            () -> {
              stop(RunningProcess.of(entry));
              return null;
            });
      }
    }
    ExecutorService threads = DaemonThreads.pool("cluster-setting-stop", STOPS_TOGETHER);
    try {
      for (Future<Void> stop : threads.invokeAll(stops)) {
        stop.get();
      }
    } catch (ExecutionException e) {
      throw new IOException(e.getCause().getMessage(), e.getCause());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("Interrupted while interpreter " + settingId + " was being stopped", e);
    } finally {
      threads.shutdown();
    }
  }

  /** Stops this process, but not a later one of its group. */
  public void stop(RunningProcess process) throws IOException {
    ending(process, () -> stopHere(process.ref()), client -> client.stopProcess(process.ref()));
  }

  /**
   * Stops the process on any server. Runs in it fail with the reason.
   *
   * @return false if the process had already ended, or is being stopped by another call
   */
  boolean end(RunningProcess process, String reason) throws IOException {
    return ending(
        process,
        () -> endHere(process.ref(), reason),
        client -> client.endProcess(process.ref(), reason));
  }

  private Optional<RunningProcess> running(String interpreterGroupId) {
    return Blocking.await(metadata.get(ProcessCommands.key(interpreterGroupId)))
        .filter(e -> e.getValue().getProcess().isSetHost())
        .map(RunningProcess::of);
  }

  /** Runs the step at the manager. Returns false if the process had already ended. */
  private boolean ending(RunningProcess process, Step here, RpcCall.Action there)
      throws IOException {
    RunningProcess target = process;
    try {
      try {
        callManager(target, here, settings.stopTimeoutMillis(), RpcCall.of(there));
      } catch (UnavailableException e) {
        LOGGER.info("Manager does not answer process={}: {}", target, e.getMessage());
        target = finder.again(target);
        callManager(target, here, settings.stopTimeoutMillis(), RpcCall.of(there));
      }
      return true;
    } catch (StaleException e) {
      LOGGER.info("Process has already ended process={}: {}", target, e.getMessage());
      return false;
    } catch (TException e) {
      if (!peers.sessionOpen(target.managerSession())) {
        LOGGER.info("Manager is lost, its process is retired at the next use process={}", target);
        return true;
      }
      throw new IOException(
          "Could not stop " + target + ": " + CallFailure.reason(target.manager(), e), e);
    }
  }

  /** Runs the step at the manager. If the manager is lost, continues with the next one. */
  void atManager(RunningProcess process, Step here, long timeoutMillis, RpcCall<Void> there)
      throws IOException {
    long end =
        nanoTicker.getAsLong() + TimeUnit.MILLISECONDS.toNanos(settings.startTimeoutMillis());
    RunningProcess target = process;
    try {
      while (true) {
        try {
          callManager(target, here, timeoutMillis, there);
          return;
        } catch (StaleException e) {
          if (!finder.succeeded(target)) {
            throw e;
          }
          LOGGER.info("Process has another manager process={}: {}", target, e.getMessage());
          target = finder.again(target);
        } catch (TException e) {
          if (end - nanoTicker.getAsLong() <= 0) {
            throw silent(target, e);
          }
          LOGGER.info("Manager does not answer process={}: {}", target, e.getMessage());
          target = finder.again(target);
        }
      }
    } catch (StaleException e) {
      throw new IOException(
          "The interpreter process " + process + " has ended. Run the paragraph again.", e);
    }
  }

  private void callManager(
      RunningProcess process, Step here, long timeoutMillis, RpcCall<Void> there)
      throws TException {
    if (process.manager().equals(servers.id())) {
      here.run();
    } else {
      peers.callIdempotent(process.manager(), timeoutMillis, there);
    }
  }

  private static IOException silent(RunningProcess process, TException cause) {
    return new IOException(
        "Server "
            + process.manager()
            + ", which manages the interpreter process of "
            + process.interpreterGroupId()
            + ", does not answer: "
            + cause.getMessage(),
        cause);
  }

  interface Step {
    void run() throws TException;
  }
}

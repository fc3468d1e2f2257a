// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.interpreters.life.ProcessLife;
import org.apache.zeppelin.clustering.interpreters.life.StopCause;
import org.apache.zeppelin.clustering.metadata.Blocking;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.wire.ProcessEntry;
import org.apache.zeppelin.clustering.rpc.RpcCall;
import org.apache.zeppelin.clustering.rpc.wire.InterpreterParam;
import org.apache.zeppelin.clustering.rpc.wire.ProcessRef;
import org.apache.zeppelin.clustering.rpc.wire.RefusedException;
import org.apache.zeppelin.clustering.rpc.wire.StaleException;
import org.apache.zeppelin.clustering.rpc.wire.UnavailableException;
import org.apache.zeppelin.clustering.servers.CallFailure;
import org.apache.zeppelin.clustering.servers.Peers;
import org.apache.zeppelin.clustering.servers.Servers;
import org.apache.zeppelin.clustering.shaded.thrift.TApplicationException;
import org.apache.zeppelin.clustering.shaded.thrift.TException;
import org.apache.zeppelin.clustering.threads.Action;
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
  private final Supervisor supervisor;
  private final TerminationBroadcaster terminations;
  private final ProcessFinder finder;
  private final Config settings;
  private final LongSupplier nanoTicker;
  private volatile Patience patience = process -> false;

  ProcessUse(
      Metadata metadata,
      Servers servers,
      Peers peers,
      Supervisor supervisor,
      TerminationBroadcaster terminations,
      ProcessFinder finder,
      Config settings,
      LongSupplier nanoTicker) {
    this.metadata = metadata;
    this.servers = servers;
    this.peers = peers;
    this.supervisor = supervisor;
    this.terminations = terminations;
    this.finder = finder;
    this.settings = settings;
    this.nanoTicker = nanoTicker;
  }

  // Operations at the manager: called by RPC, or directly by the methods below.

  void createInterpreterHere(InterpreterParam param) throws TException {
    ProcessRef ref = param.getProcess();
    ManagedProcess process = supervisor.require(ref);
    InterpreterParam tagged = param.deepCopy();
    MetadataView view = metadata.local();
    ProcessCommands.entry(view, ref)
        .flatMap(entry -> ApplicationRecords.mark(view, entry))
        .ifPresent(
            mark ->
                tagged.setProperties(
                    process.process().tagged(param.getClassName(), param.getProperties(), mark)));
    process.createInterpreter(tagged, supervisor.sessionsOf(ref));
  }

  /**
   * Publishes the address of the web page that a process serves to all servers. Does nothing if
   * this server does not manage the group's process.
   *
   * @throws IOException when the address cannot be committed
   */
  public void webUrlHere(String interpreterGroupId, String url) throws IOException {
    Optional<Row<ProcessEntry>> process =
        metadata
            .local()
            .row(Schema.PROCESSES, interpreterGroupId)
            .filter(entry -> supervisor.uses(ProcessCommands.ref(entry)) >= 0);
    if (process.isEmpty() || Objects.equals(url, process.get().value().getWebUrl())) {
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
      supervisor.change(ProcessCommands.ref(process.get()), entry -> entry.setWebUrl(url));
    } catch (TException | MetadataException e) {
      throw new IOException(
          "Cannot publish the web address of interpreter group "
              + interpreterGroupId
              + " to the other servers: "
              + e.getMessage(),
          e);
    }
  }

  void stopHere(ProcessRef ref) throws TException {
    supervisor.stop(ref, StopCause.RESTART, "");
  }

  void endHere(ProcessRef ref, String reason) throws TException {
    supervisor.stop(ref, StopCause.ADMINISTRATOR, reason);
  }

  void closeSessionHere(ProcessRef ref, String sessionId) throws TException {
    Optional<ProcessEntry> silent =
        supervisor
            .unanswering(ref)
            .filter(process -> process.isSilent() || isLast(process, sessionId));
    if (silent.isPresent()) {
      requireLastSession(silent.get(), sessionId);
    } else if (!supervisor
        .require(ref)
        .closeSession(sessionId, () -> announceEnd(ref, sessionId), supervisor.sessionsOf(ref))) {
      return;
    }
    stopHere(ref);
  }

  /**
   * Closes a session of a removed note. The last one stops the process, unless a run of another
   * note is about to open its session there: nobody has asked for a restart.
   *
   * @return false if the session is still open; call again
   */
  boolean closeRemovedSessionHere(ProcessRef ref, String sessionId) {
    long uses = supervisor.uses(ref);
    try {
      return !supervisor
              .require(ref)
              .closeUnlessLast(
                  sessionId, () -> announceEnd(ref, sessionId), supervisor.sessionsOf(ref))
          || supervisor.stopIfUnused(ref, StopCause.NOTE_REMOVED, "", uses).join();
    } catch (TException e) {
      LOGGER.debug("Session not closed yet process={} session={}", ref, sessionId, e);
      return false;
    }
  }

  private void announceEnd(ProcessRef ref, String sessionId) {
    terminations.ofSession(ref, sessionId);
    new ProcessEnds(metadata).sessionEnds(ref, sessionId);
  }

  private static boolean isLast(ProcessEntry process, String sessionId) {
    return !process.isSetSessions()
        || Set.of(sessionId).containsAll(process.getSessions().keySet());
  }

  /** One user must not give up the variables of the others. */
  private static void requireLastSession(ProcessEntry process, String sessionId)
      throws RefusedException {
    if (!isLast(process, sessionId)) {
      throw new RefusedException(
          "the process on "
              + ProcessLife.machineOf(process)
              + " does not answer, and other users or notes have variables in it. Wait, or restart"
              + " the interpreter for all on the page Interpreter");
    }
  }

  // Operations at any server.

  /** Creates the interpreter in the process unless the session already has it. */
  public void createInterpreter(RunningProcess process, InterpreterParam param) throws IOException {
    atManager(
        process,
        () -> createInterpreterHere(param),
        settings.get(Settings.START_TIMEOUT_MS),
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
    for (Row<ProcessEntry> entry : Blocking.await(metadata.rows(Schema.PROCESSES))) {
      ProcessEntry process = entry.value();
      if (process.getSettingId().equals(settingId) && process.isSetHost()) {
        stops.add(
            () -> {
              stop(RunningProcess.of(entry));
              return null;
            });
      } else if (process.getSettingId().equals(settingId)
          && ApplicationRecords.isAwaited(metadata.local(), entry)) {
        // The launching server then kills the application.
        Blocking.await(metadata.commit(ProcessCommands.remove(entry)));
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
    return Blocking.await(metadata.row(Schema.PROCESSES, interpreterGroupId))
        .filter(e -> e.value().isSetHost())
        .map(RunningProcess::of);
  }

  /**
   * Runs the step at the manager, or at its successor. Returns false if the process had already
   * ended.
   */
  private boolean ending(RunningProcess process, Action<TException> here, RpcCall.Action there)
      throws IOException {
    long end =
        nanoTicker.getAsLong()
            + TimeUnit.MILLISECONDS.toNanos(Supervisor.stopTimeoutMillis(settings));
    RunningProcess target = process;
    try {
      while (true) {
        try {
          callManager(target, here, Supervisor.stopTimeoutMillis(settings), RpcCall.of(there));
          return true;
        } catch (StaleException e) {
          if (!finder.succeeded(target)) {
            throw e;
          }
        } catch (TException e) {
          if (e instanceof RefusedException
              || e instanceof TApplicationException
              || end - nanoTicker.getAsLong() <= 0) {
            throw new IOException(
                "Could not stop " + target + ": " + CallFailure.reason(target.manager(), e), e);
          }
          LOGGER.info("Manager does not answer process={}: {}", target, e.getMessage());
        }
        target = finder.again(target);
      }
    } catch (StaleException e) {
      LOGGER.info("Process has already ended process={}: {}", target, e.getMessage());
      return false;
    }
  }

  /** Runs the step at the manager. If the manager is lost, continues with the next one. */
  void atManager(
      RunningProcess process, Action<TException> here, long timeoutMillis, RpcCall<Void> there)
      throws IOException {
    long end =
        nanoTicker.getAsLong()
            + TimeUnit.MILLISECONDS.toNanos(settings.get(Settings.START_TIMEOUT_MS));
    RunningProcess target = process;
    try {
      while (true) {
        if (patience.await(target.ref())) {
          end =
              nanoTicker.getAsLong()
                  + TimeUnit.MILLISECONDS.toNanos(settings.get(Settings.START_TIMEOUT_MS));
        }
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

  /** What the manager of a process says about it. */
  public enum ManagerState {
    /** The manager serves the process, the process has ended, or no takeover will come. */
    SETTLED,
    /** The manager is taking the process over, has given it away, or gets no answer from it. */
    CHANGING,
    UNREACHABLE
  }

  /** Asks the manager that this server's replica names, once. */
  public ManagerState askManager(String interpreterGroupId, long timeoutMillis) {
    Optional<RunningProcess> process =
        metadata
            .local()
            .row(Schema.PROCESSES, interpreterGroupId)
            // No other server takes over the process of an administrator.
            .filter(entry -> entry.value().isSetHost() && !entry.value().isExisting())
            .map(RunningProcess::of);
    if (process.isEmpty()) {
      return ManagerState.SETTLED;
    }
    ProcessRef ref = process.get().ref();
    try {
      callManager(
          process.get(),
          () -> supervisor.require(ref),
          timeoutMillis,
          RpcCall.of(client -> client.checkProcess(ref)));
      return ManagerState.SETTLED;
    } catch (StaleException e) {
      return ManagerState.SETTLED;
    } catch (UnavailableException e) {
      return ManagerState.CHANGING;
    } catch (TException e) {
      return ManagerState.UNREACHABLE;
    }
  }

  private void callManager(
      RunningProcess process, Action<TException> here, long timeoutMillis, RpcCall<Void> there)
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

  /** Sets what a call does while its process is {@linkplain ProcessDirectory#isSilent silent}. */
  public void waitWith(Patience ofCalls) {
    patience = ofCalls;
  }

  /** See {@link ProcessFinder#awaitSilent}. */
  public void awaitSilent(ProcessRef process) throws IOException {
    finder.awaitSilent(process);
  }

  /** Lets the calling thread wait while a process is silent. */
  public interface Patience {
    /**
     * Returns whether the thread has waited.
     *
     * @throws IOException if it must not wait any longer
     */
    boolean await(ProcessRef process) throws IOException;
  }
}

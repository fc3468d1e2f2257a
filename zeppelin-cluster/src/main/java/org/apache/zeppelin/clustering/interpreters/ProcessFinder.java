// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters;

import com.google.common.base.Throwables;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.health.Operations;
import org.apache.zeppelin.clustering.metadata.Blocking;
import org.apache.zeppelin.clustering.metadata.KeyChanges;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.records.Application;
import org.apache.zeppelin.clustering.metadata.wire.ProcessEntry;
import org.apache.zeppelin.clustering.metadata.wire.ProcessState;
import org.apache.zeppelin.clustering.probe.Probe;
import org.apache.zeppelin.clustering.rpc.RpcCall;
import org.apache.zeppelin.clustering.rpc.wire.ProcessRef;
import org.apache.zeppelin.clustering.rpc.wire.StaleException;
import org.apache.zeppelin.clustering.rpc.wire.UnavailableException;
import org.apache.zeppelin.clustering.servers.Peers;
import org.apache.zeppelin.clustering.servers.Servers;
import org.apache.zeppelin.clustering.shaded.thrift.TException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the process of an interpreter group, or has it started. Reads the entry and takes the step
 * that {@link ClaimDecision} returns, until the process is verified.
 */
final class ProcessFinder {

  private static final Logger LOGGER = LoggerFactory.getLogger(ProcessFinder.class);
  private static final long RECHECK_MILLIS = 1_000;
  private static final long SESSION_RECHECK_MILLIS = 50;
  private static final long CANCEL_RECHECK_MILLIS = 250;

  enum Verdict {
    ALIVE,
    /** The process has ended but its entry still exists. */
    GONE,
    /** The manager has an open session but does not answer. */
    UNKNOWN
  }

  private final Metadata metadata;
  private final Servers servers;
  private final Peers peers;
  private final Supervisor supervisor;
  private final ProcessStarts starts;
  private final LocalInterpreters local;
  private final KeyChanges changes;
  private final Executor executor;
  private final long startTimeoutMillis;
  private final long callTimeoutMillis;
  private final LongSupplier nanoTicker;
  private final Map<String, Flight> byGroup = new ConcurrentHashMap<>();

  ProcessFinder(
      Metadata metadata,
      Servers servers,
      Peers peers,
      Supervisor supervisor,
      ProcessStarts starts,
      LocalInterpreters local,
      KeyChanges changes,
      Executor executor,
      Config settings,
      LongSupplier nanoTicker) {
    this.metadata = metadata;
    this.servers = servers;
    this.peers = peers;
    this.supervisor = supervisor;
    this.starts = starts;
    this.local = local;
    this.changes = changes;
    this.executor = executor;
    this.startTimeoutMillis = settings.get(Settings.START_TIMEOUT_MS);
    this.callTimeoutMillis = settings.get(Settings.CALL_TIMEOUT_MS);
    this.nanoTicker = nanoTicker;
  }

  /**
   * Shares one {@link #search} among the threads of this server that need the same process. The
   * first thread searches; the others get its result or its error. An application can wait in a
   * queue for minutes, so its search has a thread of its own, and each caller can leave.
   */
  RunningProcess find(GroupRequest request, WaitListener listener) throws IOException {
    Flight mine = new Flight(false, local.isApplication(request));
    mine.join(listener);
    Flight flight = byGroup.putIfAbsent(request.interpreterGroupId(), mine);
    if (flight != null) {
      return follow(flight, request, listener);
    }
    if (mine.application) {
      try {
        executor.execute(() -> fly(mine, request, () -> mine.abandoned));
      } catch (RuntimeException | Error e) {
        byGroup.remove(request.interpreterGroupId(), mine);
        mine.process.completeExceptionally(e);
      }
      awaitApplication(mine, request, listener);
    } else {
      fly(mine, request, listener::isCancelled);
    }
    return result(mine);
  }

  private void fly(Flight flight, GroupRequest request, BooleanSupplier cancelled) {
    try {
      flight.process.complete(search(request, flight, WaitListener.of(flight::tell, cancelled)));
    } catch (IOException | RuntimeException | Error e) {
      flight.process.completeExceptionally(e);
    } finally {
      byGroup.remove(request.interpreterGroupId(), flight);
    }
  }

  /** A cancellation that is older than this call is not its error. */
  private RunningProcess follow(Flight flight, GroupRequest request, WaitListener listener)
      throws IOException {
    boolean late = flight.application && !hasPresentClaim(request);
    flight.join(listener);
    if (flight.application) {
      awaitApplication(flight, request, listener);
    }
    try {
      RunningProcess process = result(flight);
      if (!flight.warm) {
        return process;
      }
    } catch (AwayFromHomeException e) {
      // This caller may be allowed to start the process elsewhere.
      byGroup.remove(request.interpreterGroupId(), flight);
    } catch (LaunchException e) {
      if (!e.isByUser() || !(late || flight.abandoned)) {
        throw e;
      }
      byGroup.remove(request.interpreterGroupId(), flight);
    }
    return find(request, listener);
  }

  private boolean hasPresentClaim(GroupRequest request) {
    return Blocking.await(metadata.row(Schema.PROCESSES, request.interpreterGroupId()))
        .filter(claim -> claim.epoch() > request.settingVersion())
        .isPresent();
  }

  /** Shows the state of the application until the search ends, or the caller is cancelled. */
  private void awaitApplication(Flight flight, GroupRequest request, WaitListener listener)
      throws IOException {
    CompletableFuture<Void> ended = flight.process.handle((process, failure) -> null);
    String told = "";
    try {
      while (!ended.isDone()) {
        if (listener.isCancelled()) {
          throw ProcessStarts.cancelled(request, List.of());
        }
        MetadataView view = metadata.local();
        String reason =
            view.row(Schema.PROCESSES, request.interpreterGroupId())
                .filter(claim -> ApplicationRecords.isAwaited(view, claim))
                .flatMap(claim -> ApplicationRecords.of(view, claim))
                .map(Application::describe)
                .orElse(told);
        if (!reason.equals(told)) {
          told = reason;
          Flight.tell(listener, reason);
        }
        await(ended, CANCEL_RECHECK_MILLIS);
      }
    } finally {
      flight.listeners.remove(listener);
    }
  }

  /**
   * Deletes the claims of applications for which nobody waits here. Call this at intervals, so that
   * the next job of a queue can join before. Does not block.
   */
  @SuppressWarnings("FutureReturnValueIgnored") // After a failure, the next call repeats it.
  void withdrawAbandoned() {
    MetadataView view = metadata.local();
    byGroup.forEach(
        (group, flight) -> {
          if (flight.application && !flight.warm && flight.listeners.isEmpty()) {
            flight.abandoned = true;
          }
          if (flight.abandoned) {
            view.row(Schema.PROCESSES, group)
                .filter(starts::isOwnClaim)
                .ifPresent(claim -> metadata.commit(ProcessCommands.remove(claim)));
          }
        });
  }

  /**
   * Starts a warm process, unless a thread searches for the process. Threads that come later search
   * after this start, so they get its process, but never its error.
   */
  Optional<RunningProcess> startWarm(GroupRequest request, String server, long keepMillis)
      throws IOException {
    Flight mine = new Flight(true, local.isApplication(request));
    if (byGroup.putIfAbsent(request.interpreterGroupId(), mine) != null) {
      return Optional.empty();
    }
    try {
      return starts.claimWarm(request, server, keepMillis);
    } finally {
      byGroup.remove(request.interpreterGroupId(), mine);
      mine.process.complete(null);
    }
  }

  private static RunningProcess result(Flight flight) throws IOException {
    try {
      return flight.process.join();
    } catch (CompletionException e) {
      Throwables.throwIfInstanceOf(e.getCause(), IOException.class);
      Throwables.throwIfInstanceOf(e.getCause(), RuntimeException.class);
      throw e;
    }
  }

  /**
   * Blocks until the process of the group runs.
   *
   * @throws LaunchException when no server could start it; contains the cause of each server
   * @throws IOException when it neither runs nor fails within the start timeout
   */
  private RunningProcess search(GroupRequest request, Flight flight, WaitListener listener)
      throws IOException {
    String group = request.interpreterGroupId();
    long deadline = nanoTicker.getAsLong() + TimeUnit.MILLISECONDS.toNanos(startTimeoutMillis);
    String lastObstacle = "";
    while (deadline - nanoTicker.getAsLong() > 0) {
      if (flight.abandoned) {
        throw ProcessStarts.cancelled(request, List.of());
      }
      String session = session();
      CompletableFuture<Void> change = changes.next(group);
      Optional<Row<ProcessEntry>> entry = Blocking.await(metadata.row(Schema.PROCESSES, group));
      switch (ClaimDecision.of(entry, peers::sessionOpen)) {
        case CLAIM:
          Optional<RunningProcess> started = starts.claim(request, session, listener);
          if (started.isPresent()) {
            return started.get();
          }
          break;
        case ATTACH:
          RunningProcess process = RunningProcess.of(entry.get());
          if (ProcessDirectory.isSilent(entry.get().value())) {
            // Each run waits by itself, so that it can be cancelled.
            return process;
          }
          Verdict verdict = verify(entry.get());
          if (verdict == Verdict.ALIVE) {
            Optional<String> unreachable = unreachable(entry.get());
            if (unreachable.isEmpty()) {
              return process;
            }
            // A process that is just ending does not answer either, so check a second time.
            if (lastObstacle.equals(unreachable.get())) {
              throw new IOException(lastObstacle);
            }
            lastObstacle = unreachable.get();
            await(change, RECHECK_MILLIS);
            break;
          }
          lastObstacle = process + " could not be verified: its manager does not answer";
          if (verdict == Verdict.GONE) {
            supervisor.deleteEnded(entry.get());
          } else {
            await(change, RECHECK_MILLIS);
          }
          break;
        case ADOPT:
        case RETIRE:
          adopt(entry.get());
          break;
        case WAIT:
        default:
          lastObstacle =
              entry.get().value().getManager()
                  + " reports the state "
                  + entry.get().value().getState()
                  + " for the process";
          await(change, RECHECK_MILLIS);
          break;
      }
    }
    throw new IOException(
        "No usable process for interpreter group "
            + request.interpreterGroupId()
            + " within "
            + startTimeoutMillis
            + " ms: "
            + lastObstacle);
  }

  /**
   * Stricter than {@link #verify}. The manager notices the end of a process without a pid only at a
   * later probe, and Kubernetes reports it seconds late.
   */
  boolean isAliveNow(Row<ProcessEntry> entry) {
    return verify(entry) == Verdict.ALIVE
        && (entry.value().getPid() != 0 || local.probe(entry.value()) == Probe.Outcome.ANSWERS);
  }

  /** Checks with the manager whether the process of an entry still runs. */
  Verdict verify(Row<ProcessEntry> entry) {
    ProcessEntry process = entry.value();
    ProcessRef ref = RunningProcess.of(entry).ref();
    try {
      if (process.getManager().equals(servers.id())) {
        supervisor.check(ref);
      } else {
        peers.callIdempotent(
            process.getManager(),
            callTimeoutMillis,
            RpcCall.of(client -> client.checkProcess(ref)));
      }
    } catch (StaleException e) {
      LOGGER.info(
          "Interpreter process has ended, its entry still exists group={}: {}",
          entry.id(),
          e.getMessage());
      return Verdict.GONE;
    } catch (TException e) {
      LOGGER.info(
          "Process check failed manager={} group={}: {}",
          process.getManager(),
          entry.id(),
          e.getMessage());
      return Verdict.UNKNOWN;
    }
    if (!local.plausible(process)) {
      LOGGER.warn(
          "Pid of the entry belongs to another process group={} pid={}",
          entry.id(),
          process.getPid());
      return Verdict.GONE;
    }
    return Verdict.ALIVE;
  }

  /** Why this server cannot connect to a process of another manager; empty if it can. */
  private Optional<String> unreachable(Row<ProcessEntry> entry) {
    ProcessEntry process = entry.value();
    if (process.getManager().equals(servers.id())) {
      return Optional.empty();
    }
    try {
      local.requireReachable(process, peers.entry(process.getManager()).getHost());
      return Optional.empty();
    } catch (IOException | UnavailableException e) {
      return Optional.of(e.getMessage());
    }
  }

  /**
   * Returns the group's process, which this server takes over if the manager is lost. Returns empty
   * if there is no usable process, or when the wait is cancelled. Never starts one.
   *
   * @throws IOException when the state of the process is not known within the start timeout
   */
  Optional<RunningProcess> existing(String interpreterGroupId, BooleanSupplier cancelled)
      throws IOException {
    long deadline = nanoTicker.getAsLong() + TimeUnit.MILLISECONDS.toNanos(startTimeoutMillis);
    while (deadline - nanoTicker.getAsLong() > 0) {
      if (cancelled.getAsBoolean()) {
        return Optional.empty();
      }
      session();
      CompletableFuture<Void> change = changes.next(interpreterGroupId);
      Optional<Row<ProcessEntry>> entry =
          Blocking.await(metadata.row(Schema.PROCESSES, interpreterGroupId));
      switch (ClaimDecision.of(entry, peers::sessionOpen)) {
        case ADOPT:
          adopt(entry.get());
          break;
        case ATTACH:
          if (ProcessDirectory.isSilent(entry.get().value())) {
            return Optional.of(RunningProcess.of(entry.get()));
          }
          switch (verify(entry.get())) {
            case ALIVE:
              return Optional.of(RunningProcess.of(entry.get()));
            case GONE:
              return Optional.empty();
            default:
              await(change, RECHECK_MILLIS);
          }
          break;
        case WAIT:
          if (entry.get().value().getState() == ProcessState.STARTING) {
            return Optional.empty();
          }
          await(change, RECHECK_MILLIS);
          break;
        default:
          return Optional.empty();
      }
    }
    throw new IOException(
        "Could not determine within "
            + startTimeoutMillis
            + " ms whether the process of interpreter group "
            + interpreterGroupId
            + " is running: its manager does not answer");
  }

  /**
   * Finds the process again after its manager did not answer. Returns as soon as the process has
   * another manager, or after a second if the manager is still a member.
   *
   * @throws StaleException when the process has ended
   */
  RunningProcess again(RunningProcess lost) throws IOException, StaleException {
    String group = lost.interpreterGroupId();
    boolean waited = false;
    while (true) {
      CompletableFuture<Void> change = changes.next(group);
      Optional<Row<ProcessEntry>> entry = Blocking.await(metadata.row(Schema.PROCESSES, group));
      if (entry.filter(e -> e.epoch() == lost.epoch()).isEmpty()) {
        throw new StaleException(lost + " has ended", entry.map(Row::epoch).orElse(0L));
      }
      switch (ClaimDecision.of(entry, peers::sessionOpen)) {
        case ADOPT:
          adopt(entry.get());
          break;
        case ATTACH:
          RunningProcess now = RunningProcess.of(entry.get());
          if (waited || !now.managerSession().equals(lost.managerSession())) {
            return now;
          }
          await(change, RECHECK_MILLIS);
          waited = true;
          break;
        default:
          throw new StaleException(lost + " is being stopped", 0);
      }
    }
  }

  /**
   * True if the process still exists but its manager has changed or restarted. A manager that has
   * restarted has no record of its former processes.
   */
  boolean succeeded(RunningProcess known) {
    return Blocking.await(metadata.row(Schema.PROCESSES, known.interpreterGroupId()))
        .filter(entry -> entry.epoch() == known.epoch())
        .map(entry -> entry.value().getManagerSession())
        .filter(session -> !session.equals(known.managerSession()))
        .isPresent();
  }

  /** Returns this server's session. Waits briefly while it is being opened or renewed. */
  private String session() throws IOException {
    long end = nanoTicker.getAsLong() + TimeUnit.MILLISECONDS.toNanos(callTimeoutMillis);
    while (servers.session().isEmpty() && end - nanoTicker.getAsLong() > 0) {
      await(new CompletableFuture<>(), SESSION_RECHECK_MILLIS);
    }
    return servers.requireSession();
  }

  private void adopt(Row<ProcessEntry> entry) throws IOException {
    CompletableFuture<Void> change = changes.next(entry.id());
    supervisor.takeOver(ProcessCommands.ref(entry));
    if (metadata.local().version(Schema.PROCESSES, entry.id()) == entry.version()) {
      // This server already manages the process, and is moving it to its new session.
      await(change, RECHECK_MILLIS);
    }
  }

  /**
   * Waits up to a second for a process that does not answer, and tells its manager that a run needs
   * it.
   */
  void awaitSilent(ProcessRef ref) throws IOException {
    String group = ref.getInterpreterGroupId();
    CompletableFuture<Void> change = changes.next(group);
    Optional<Row<ProcessEntry>> silent = ProcessCommands.entry(metadata.local(), ref);
    silent.ifPresent(this::verify);
    await(change, RECHECK_MILLIS);
    // A user can make a process of their own hang.
    silent.filter(entry -> entry.id().endsWith("-shared_process")).ifPresent(this::countWait);
  }

  private void countWait(Row<ProcessEntry> awaited) {
    ProcessEntry process = awaited.value();
    Operations.Attempt send =
        servers.operations().begin(Operations.Kind.SEND, process.getSettingName());
    if (metadata
        .local()
        .value(Schema.PROCESSES, awaited.id())
        .map(ProcessDirectory::isSilent)
        .orElse(false)) {
      send.failed(
          "Runs wait for the process "
              + process.getInterpreterGroupId()
              + " on "
              + process.getHost()
              + ", which does not answer");
    } else {
      send.succeeded();
    }
  }

  /** Waits for the change, but not longer than the given time. */
  static void await(CompletableFuture<Void> change, long millis) throws IOException {
    try {
      change.get(millis, TimeUnit.MILLISECONDS);
    } catch (TimeoutException e) {
      // No change. The caller reads again, because a session can end without a change of this key.
      return;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("Interrupted while waiting for an interpreter process", e);
    } catch (ExecutionException e) {
      throw new IOException(e);
    }
  }

  private static final class Flight {
    private final CompletableFuture<RunningProcess> process = new CompletableFuture<>();
    private final List<WaitListener> listeners = new CopyOnWriteArrayList<>();
    private final boolean warm;
    private final boolean application;
    private volatile String reason;

    /** All callers have left, so the search ends. */
    private volatile boolean abandoned;

    Flight(boolean warm, boolean application) {
      this.warm = warm;
      this.application = application;
    }

    void join(WaitListener listener) {
      listeners.add(listener);
      String waitingFor = reason;
      if (waitingFor != null) {
        tell(listener, waitingFor);
      }
    }

    void tell(String waitingFor) {
      reason = waitingFor;
      listeners.forEach(l -> tell(l, waitingFor));
    }

    /** A paragraph that was removed meanwhile must not end the search for the others. */
    private static void tell(WaitListener listener, String waitingFor) {
      try {
        listener.waiting(waitingFor);
      } catch (RuntimeException e) {
        LOGGER.info("Reason for waiting not shown in a paragraph", e);
      }
    }
  }
}

// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters;

import com.google.common.base.Throwables;
import com.google.common.util.concurrent.Uninterruptibles;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.interpreters.life.Effect;
import org.apache.zeppelin.clustering.interpreters.life.Effect.Outcome;
import org.apache.zeppelin.clustering.interpreters.life.Lives;
import org.apache.zeppelin.clustering.interpreters.life.ProcessLife;
import org.apache.zeppelin.clustering.interpreters.life.ProcessLife.Phase;
import org.apache.zeppelin.clustering.interpreters.life.Situation;
import org.apache.zeppelin.clustering.interpreters.life.StopCause;
import org.apache.zeppelin.clustering.metadata.Membership;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.wire.ProcessEntry;
import org.apache.zeppelin.clustering.metadata.wire.ProcessState;
import org.apache.zeppelin.clustering.rpc.wire.ProcessRef;
import org.apache.zeppelin.clustering.rpc.wire.StaleException;
import org.apache.zeppelin.clustering.rpc.wire.UnavailableException;
import org.apache.zeppelin.clustering.servers.Servers;
import org.apache.zeppelin.clustering.servers.wire.ProcessDetails;
import org.apache.zeppelin.clustering.servers.wire.ProcessLiveness;
import org.apache.zeppelin.clustering.servers.wire.ServerDetails;
import org.apache.zeppelin.clustering.shaded.thrift.TException;
import org.apache.zeppelin.clustering.threads.DaemonThreads;
import org.apache.zeppelin.clustering.words.Words;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Manages the interpreter processes of this server: passes requests and outcomes to their {@link
 * ProcessLife}, and has its effects executed.
 *
 * <p>Thread-safe. One lock orders all events, and nothing blocks while it is held. Callers wait for
 * replies outside of it.
 */
public final class Supervisor {
  private static final Logger LOGGER = LoggerFactory.getLogger(Supervisor.class);

  /** How long it can take to end a process whose interpreters are closed. */
  private static final long END_MILLIS = 10_000;

  private static final String MARKDOWN = "org.apache.zeppelin.markdown.Markdown";
  private static final int MOST_NOTES = 20;

  /** The effects that find out whether a process lives. */
  private static final Set<Effect.Kind> CHECKS =
      Set.of(Effect.Kind.PROBE, Effect.Kind.TAKE_OVER, Effect.Kind.ACCEPT);

  private final Metadata metadata;
  private final Servers servers;
  private final Effects effects;
  private final Handles handles;
  private final Executor executor;
  private final Config settings;
  private final ProcessMetrics metrics;
  private final LongSupplier nanoTicker;
  private final Lives<ManagedProcess> lives;
  private boolean shuttingDown;

  /**
   * @param executor runs the effects, never on the calling thread
   */
  Supervisor(
      Metadata metadata,
      Servers servers,
      Effects effects,
      Handles handles,
      Executor executor,
      Config settings,
      ProcessMetrics metrics,
      LongSupplier nanoTicker) {
    this.metadata = metadata;
    this.servers = servers;
    this.effects = effects;
    this.handles = handles;
    this.executor = executor;
    this.settings = settings;
    this.metrics = metrics;
    this.nanoTicker = nanoTicker;
    this.lives =
        new Lives<>(
            settings.get(Settings.INTERPRETER_GRACE_MS),
            Supervisor::isExpendable,
            effect -> DaemonThreads.offer(executor, () -> execute(effect)),
            this::entered);
  }

  static boolean isExpendable(MetadataView view, Row<ProcessEntry> entry) {
    return WarmProcesses.isUnused(view, entry) || !hasVariables(entry.value());
  }

  /** False if users lose nothing with the process. */
  public static boolean hasVariables(ProcessEntry process) {
    return !process.isSetSessions()
        || !Set.copyOf(process.getSessions().values()).equals(Set.of(Set.of(MARKDOWN)));
  }

  // Events.

  private Situation now() {
    return new Situation(
        servers.id(),
        servers.session(),
        metadata.local(),
        TimeUnit.NANOSECONDS.toMillis(nanoTicker.getAsLong()));
  }

  private synchronized <R> R ask(ProcessRef ref, Function<ProcessLife<ManagedProcess>, R> event) {
    return lives.ask(ref, now(), event);
  }

  private synchronized void tell(ProcessRef ref, Consumer<ProcessLife<ManagedProcess>> event) {
    lives.tell(ref, now(), event);
  }

  /** Call this at intervals, and when a session has begun or ended. Does not block. */
  void tick() {
    boolean leading = metadata.status().leading();
    synchronized (this) {
      lives.tick(now(), leading && !shuttingDown);
    }
  }

  /** Follows a change of the entry. Returns true if this server is connected as the manager. */
  boolean follows(ProcessRef ref) {
    return ask(ref, life -> life.process().isPresent());
  }

  private void entered(ProcessLife<ManagedProcess> life) {
    String group = life.ref().getInterpreterGroupId();
    long epoch = life.ref().getEpoch();
    if (life.phase() == Phase.STOPPING) {
      LOGGER.info(
          "Stopping interpreter process group={} epoch={}: {}",
          group,
          epoch,
          Words.printable(life.stopReason()));
    } else {
      LOGGER.info(
          "Interpreter process changed group={} epoch={} phase={}", group, epoch, life.phase());
    }
  }

  private void execute(Effect<ManagedProcess> effect) {
    Outcome outcome = Outcome.UNKNOWN;
    Exception failure = null;
    try {
      outcome = effects.execute(effect, process -> connected(effect, process));
      if (outcome != Outcome.DONE && CHECKS.contains(effect.kind)) {
        // The address of an ended pod is as silent as that of a machine that may come back.
        handles.of(effect.entry).whyEnded().ifPresent(why -> ended(effect.ref, why));
      }
    } catch (ForeignProcessException e) {
      outcome = Outcome.REFUSED;
      ended(effect.ref, e.getMessage());
    } catch (IOException | MetadataException e) {
      LOGGER.info("Step of a process failed step={}: {}", effect, e.getMessage());
      failure = e;
    } catch (RuntimeException e) {
      LOGGER.warn("Step of a process failed step={}", effect, e);
      failure = e;
    } finally {
      finished(effect, outcome, failure);
    }
  }

  private void ended(ProcessRef ref, String why) {
    tell(
        ref,
        life -> {
          life.stop(StopCause.LOST, why);
          life.probed(Outcome.REFUSED);
        });
  }

  private void finished(Effect<ManagedProcess> effect, Outcome outcome, Exception failure) {
    if (outcome == Outcome.UNKNOWN
        && unanswering(effect.ref)
            .filter(process -> isAbandoned(process) || hasRuns(effect.ref))
            .isPresent()) {
      tell(effect.ref, ProcessLife::needed);
    }
    tell(effect.ref, life -> life.finished(effect, outcome, failure));
  }

  /** The machine of a server that was removed from the cluster is not expected back. */
  private boolean isAbandoned(ProcessEntry process) {
    return process.isSetLauncher() && !metadata.status().members().contains(process.getLauncher());
  }

  /** A run that waits for its result on an open connection does not call the manager. */
  private boolean hasRuns(ProcessRef ref) {
    try {
      return servers.loads().getServers().stream()
          .anyMatch(
              load -> load.isSetRuns() && load.getRuns().containsKey(ref.getInterpreterGroupId()));
    } catch (MetadataException e) {
      LOGGER.debug("Runs unknown process={}", ref, e);
      return false;
    }
  }

  private void connected(Effect<ManagedProcess> effect, LocalProcess process) {
    tell(
        effect.ref,
        life -> {
          life.connected(effect, manage(life, process, effect.entry), process.pid() != 0);
          if (life.isServing() && life.isFromAnotherServer()) {
            metrics.tookOver();
          }
        });
  }

  private ManagedProcess manage(
      ProcessLife<ManagedProcess> life, LocalProcess process, Row<ProcessEntry> entry) {
    process
        .exited()
        .thenRunAsync(() -> tell(life.ref(), it -> it.probed(Outcome.REFUSED)), executor);
    return new ManagedProcess(
        process, entry, () -> entryOf(life), settings.get(Settings.INTERPRETER_CLOSE_TIMEOUT_MS));
  }

  private synchronized Row<ProcessEntry> entryOf(ProcessLife<ManagedProcess> life) {
    return life.entry();
  }

  // Start and takeover.

  /** After {@link #stopAll}, a new process would be ended in the middle of its first paragraph. */
  synchronized void requireNotStopping() throws IOException {
    if (shuttingDown) {
      throw new IOException("the server is stopping");
    }
  }

  /**
   * Commits the address of a process that this server has started.
   *
   * @throws StaleException if the claim or the setting has changed; the process is then stopped
   */
  RunningProcess launched(Row<ProcessEntry> claim, LocalProcess process)
      throws StaleException, IOException {
    ProcessRef ref = ProcessCommands.ref(claim);
    boolean confined = process.isConfined() && metadata.local().format().recordsConfinement();
    Consumer<ProcessEntry> address =
        ProcessCommands.address(process, System.currentTimeMillis())
            .andThen(confined ? entry -> entry.setConfined(true) : entry -> {});
    try {
      Phase phase =
          await(
              ask(
                  ref,
                  life ->
                      life.launched(
                          claim, manage(life, process, claim), process.pid() != 0, address)));
      Row<ProcessEntry> entry = ask(ref, ProcessLife::entry);
      if (phase != Phase.STOPPING && entry != null) {
        return RunningProcess.of(entry);
      }
      String reason = Objects.toString(ask(ref, ProcessLife::stopReason), "it has ended");
      await(ask(ref, ProcessLife::settled));
      throw new StaleException(
          "the process was stopped during its start: " + reason, ref.getEpoch());
    } catch (UnavailableException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  /**
   * Takes over the process of a lost manager, or ends it. Returns after one attempt, in which
   * another server may have been faster.
   *
   * @throws IOException if the process must end, but does not
   */
  void takeOver(ProcessRef ref) throws IOException {
    try {
      tell(ref, ProcessLife::takeOver);
      if (await(ask(ref, ProcessLife::settled)) == Phase.STOPPING) {
        await(ask(ref, ProcessLife::settled));
      }
    } catch (StaleException | UnavailableException e) {
      if (e.getCause() instanceof IOException) {
        throw (IOException) e.getCause();
      }
      LOGGER.info("Process not taken over process={}: {}", ref, e.getMessage());
    }
  }

  /** Takes over this version of the entry, which its manager has offered. */
  void accept(ProcessRef ref, long version) throws StaleException, UnavailableException {
    tell(ref, life -> life.accept(version));
    if (await(ask(ref, ProcessLife::settled)) == Phase.RELEASED) {
      throw new StaleException(ref + " has changed since it was offered", ref.getEpoch());
    }
  }

  // Use.

  /** Returns the process if it can be used now; see {@link ProcessLife#refusal}. */
  ManagedProcess require(ProcessRef ref) throws TException {
    return require(ref, ProcessLife::refusal);
  }

  private ManagedProcess require(
      ProcessRef ref, Function<ProcessLife<ManagedProcess>, Optional<TException>> request)
      throws TException {
    // So that a run right after a crash is not sent, and gets the next process.
    Optional<Outcome> probe =
        ask(ref, life -> life.process().filter(any -> life.isServing()))
            .map(it -> Effects.outcome(it.process().probe()));
    AtomicReference<ManagedProcess> process = new AtomicReference<>();
    Optional<TException> refusal =
        ask(
            ref,
            life -> {
              probe.ifPresent(life::probed);
              life.process().ifPresent(process::set);
              return request.apply(life);
            });
    if (refusal.isPresent()) {
      throw refusal.get();
    }
    return process.get();
  }

  /** Like {@link #require}, for a run that waits if the process is refused. */
  void check(ProcessRef ref) throws TException {
    tell(ref, ProcessLife::needed);
    require(ref);
  }

  /** Like {@link #require}, and counts a run. It vetoes any stop as unused that is under way. */
  ManagedProcess use(ProcessRef ref) throws TException {
    return require(ref, life -> life.use(System.currentTimeMillis()));
  }

  /** Counts a use without a run. Returns false if it is too late. */
  public boolean touch(ProcessRef ref) {
    return ask(ref, life -> life.use(System.currentTimeMillis())).isEmpty();
  }

  /** Commits a change of the entry. */
  void change(ProcessRef ref, Consumer<ProcessEntry> edit)
      throws StaleException, UnavailableException {
    await(ask(ref, life -> life.change(edit)));
  }

  /** Commits which interpreters are in the process, for a server that takes it over. */
  ManagedProcess.Record sessionsOf(ProcessRef ref) {
    return sessions -> change(ref, entry -> entry.setSessions(sessions));
  }

  // Stop.

  /**
   * Stops the process, and waits for its end.
   *
   * @throws TException if another stop came first, or the process has another manager
   */
  void stop(ProcessRef ref, StopCause cause, String detail) throws TException {
    await(
        ask(
            ref,
            life ->
                life.stop(cause, detail)
                    ? life.settled()
                    : CompletableFuture.failedFuture(life.refusal().orElseThrow())));
    if (ProcessCommands.entry(metadata.local(), ref)
        .filter(entry -> entry.value().getState() == ProcessState.RUNNING)
        .isPresent()) {
      throw new UnavailableException("another server has taken over " + ref + " before its stop");
    }
  }

  /** Does not block. Returns false if another stop came first, or this is not the manager. */
  boolean beginStop(ProcessRef ref, StopCause cause, String detail) {
    return ask(ref, life -> life.stop(cause, detail));
  }

  /** See {@link ProcessLife#stopIfUnused}. Does not block; dependent stages must not either. */
  public CompletableFuture<Boolean> stopIfUnused(
      ProcessRef ref, StopCause cause, String detail, long usesBefore) {
    return ask(ref, life -> life.stopIfUnused(cause, detail, usesBefore));
  }

  /** Runs the action when the stop that has begun is over. The action must not block. */
  @SuppressWarnings("FutureReturnValueIgnored") // The action also runs after a failure.
  public void afterStop(ProcessRef ref, Runnable action) {
    ask(ref, ProcessLife::settled).whenComplete((phase, failure) -> action.run());
  }

  void exits(String group) {
    refs(life -> life.ref().getInterpreterGroupId().equals(group))
        .forEach(ref -> tell(ref, ProcessLife::exits));
  }

  /** Deletes the entry of any manager, after proof that its process has ended. */
  void deleteEnded(Row<ProcessEntry> entry) {
    effects.delete(entry, StopCause.EXITED.reason(ProcessLife.machineOf(entry.value())));
  }

  /** Stops the processes that are older than this version of their setting. Does not block. */
  void stopOlder(String settingId, long version) {
    refs(life ->
            life.phase() != Phase.LAUNCHING
                && life.ref().getEpoch() < version
                && life.entry().value().getSettingId().equals(settingId))
        .forEach(ref -> beginStop(ref, StopCause.SETTING_CHANGED, ""));
  }

  /** Waits until the processes that this claim replaces have ended. */
  void awaitPredecessors(ProcessRef claim) {
    awaitStops(
        life ->
            life.ref().getEpoch() < claim.getEpoch()
                && life.ref().getInterpreterGroupId().equals(claim.getInterpreterGroupId()));
  }

  /** True if the process outlives a shutdown of this machine. */
  boolean isOfAnotherMachine(Row<ProcessEntry> entry) {
    ProcessEntry process = entry.value();
    String ownHost = Membership.host(servers.id());
    if (process.isSetLauncher()) {
      return !Machine.same(Membership.host(process.getLauncher()), ownHost);
    }
    // Nothing would end a container if no server took it over. Without a lease, one may have.
    return process.isSetHost()
        && (ApplicationRecords.isRecorded(metadata.local(), entry) || servers.session().isEmpty())
        && !new Machine(ownHost).has(process.getHost());
  }

  /** Begins to stop these processes, also without a majority. Starts and takeovers end here. */
  void stopAll(Predicate<Row<ProcessEntry>> which) {
    synchronized (this) {
      shuttingDown = true;
    }
    managed().stream()
        .filter(which)
        .forEach(entry -> beginStop(ProcessCommands.ref(entry), StopCause.SHUTDOWN, servers.id()));
  }

  /** Waits for all stops that have begun. */
  void awaitStops() {
    awaitStops(life -> life.phase() == Phase.STOPPING);
  }

  private void awaitStops(Predicate<ProcessLife<ManagedProcess>> which) {
    try {
      await(
          CompletableFuture.allOf(
              refs(which.and(life -> life.process().isPresent() && !life.hasEnded())).stream()
                  .map(ref -> ask(ref, ProcessLife::settled))
                  .toArray(CompletableFuture<?>[]::new)));
    } catch (TException | RuntimeException e) {
      LOGGER.warn("Interpreter process not stopped yet: {}", e.getMessage());
    }
  }

  /** Waits no longer than a stop takes. Ignores interrupts, which a stopping server sends. */
  private <T> T await(CompletableFuture<T> reply) throws StaleException, UnavailableException {
    long millis = stopTimeoutMillis(settings);
    try {
      return Uninterruptibles.getUninterruptibly(reply, millis, TimeUnit.MILLISECONDS);
    } catch (TimeoutException e) {
      servers.requireSession();
      throw unavailable(servers.id() + " has not finished within " + millis + " ms", e);
    } catch (ExecutionException e) {
      Throwables.throwIfInstanceOf(e.getCause(), StaleException.class);
      Throwables.throwIfUnchecked(e.getCause());
      throw unavailable(e.getCause().getMessage(), e.getCause());
    }
  }

  private static UnavailableException unavailable(String message, Throwable cause) {
    UnavailableException failure = new UnavailableException(message);
    failure.initCause(cause);
    return failure;
  }

  // State. None of these blocks.

  private synchronized <T> List<T> select(
      Predicate<ProcessLife<ManagedProcess>> which, Function<ProcessLife<ManagedProcess>, T> what) {
    return lives.managed().stream().filter(which).map(what).collect(Collectors.toList());
  }

  private List<ProcessRef> refs(Predicate<ProcessLife<ManagedProcess>> which) {
    return select(which, ProcessLife::ref);
  }

  /** The entries of the processes, in any phase. Do not modify them. */
  List<Row<ProcessEntry>> managed() {
    return select(life -> life.entry() != null, ProcessLife::entry);
  }

  /** The entries of the processes that accept runs. Do not modify them. */
  public List<Row<ProcessEntry>> serving() {
    return select(ProcessLife::isServing, ProcessLife::entry);
  }

  /** The entries of the processes that are kept although they do not answer. */
  List<Row<ProcessEntry>> silent() {
    return select(life -> life.phase() == Phase.SILENT, ProcessLife::entry);
  }

  /** The entry of the process if it does not answer, however briefly. */
  Optional<ProcessEntry> unanswering(ProcessRef ref) {
    return ask(
        ref, life -> life.isUnanswering() ? Optional.of(life.entry().value()) : Optional.empty());
  }

  /** The number of processes, in any phase. */
  int count() {
    return refs(life -> true).size();
  }

  /** See {@link ProcessLife#uses}; -1 if the process accepts no runs here. */
  public long uses(ProcessRef ref) {
    return ask(ref, life -> life.isServing() ? life.uses() : -1);
  }

  boolean isStopping(String group) {
    return !refs(life ->
            life.phase() == Phase.STOPPING && life.ref().getInterpreterGroupId().equals(group))
        .isEmpty();
  }

  List<ProcessLiveness> alive() {
    return select(
        life -> life.process().isPresent() && life.phase() != Phase.SILENT && !life.hasEnded(),
        life -> new ProcessLiveness(life.ref().getInterpreterGroupId(), life.ref().getEpoch()));
  }

  /** Adds who has used each process and when, and whether it lacks the small jar. */
  void addTo(ServerDetails details, ProcessRuns runs) {
    details.setProcesses(new HashMap<>());
    for (Map.Entry<ProcessRef, Long> used :
        select(life -> !life.hasEnded(), life -> Map.entry(life.ref(), life.lastUseWallMillis()))) {
      String group = used.getKey().getInterpreterGroupId();
      List<String> notes = runs.notesIn(used.getKey());
      ProcessDetails process =
          new ProcessDetails().setNoteIds(notes.subList(0, Math.min(MOST_NOTES, notes.size())));
      if (used.getValue() != 0) {
        process.setLastUseMillis(used.getValue());
      }
      details.putToProcesses(group, process);
    }
    select(
            life -> life.process().filter(it -> it.process().lacksJar()).isPresent(),
            life -> life.ref().getInterpreterGroupId())
        .stream()
        .map(details.getProcesses()::get)
        .filter(Objects::nonNull)
        .forEach(process -> process.setLacksJar(true));
  }

  /** Time limit for calls that close a session or stop a process. */
  static long stopTimeoutMillis(Config settings) {
    return settings.get(Settings.INTERPRETER_CLOSE_TIMEOUT_MS)
        + END_MILLIS
        + settings.get(Settings.CALL_TIMEOUT_MS);
  }
}

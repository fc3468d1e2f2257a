// SPDX-License-Identifier: Apache-2.0

package org.apache.zeppelin.clustering.runs;

import java.io.IOException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.zeppelin.clustering.content.VersionReaders;
import org.apache.zeppelin.clustering.metadata.Blocking;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.metadata.MetadataListener;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.RowChange;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.Watch;
import org.apache.zeppelin.clustering.metadata.records.Run;
import org.apache.zeppelin.clustering.metadata.records.RunPlan;
import org.apache.zeppelin.clustering.metadata.records.RunState;
import org.apache.zeppelin.clustering.metadata.retry.RetryingWriter;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.Result;
import org.apache.zeppelin.clustering.metadata.wire.ResultCode;
import org.apache.zeppelin.clustering.metadata.wire.ServerEntry;
import org.apache.zeppelin.clustering.metadata.wire.ServerState;
import org.apache.zeppelin.clustering.migration.StorageChange;
import org.apache.zeppelin.clustering.reconcile.Reconciler;
import org.apache.zeppelin.clustering.reconcile.Task;
import org.apache.zeppelin.clustering.rpc.wire.ProcessRef;
import org.apache.zeppelin.clustering.servers.Drain;
import org.apache.zeppelin.clustering.servers.RendezvousHash;
import org.apache.zeppelin.clustering.servers.Servers;
import org.apache.zeppelin.clustering.threads.DaemonThreads;
import org.apache.zeppelin.clustering.threads.Pause;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives each run that has not ended a {@link RunDriver} on the owner of its note, for which {@code
 * AbandonedRuns} finds an owner. Every server checks the runs when they change, and once a second.
 * The records decide, so no failure of a server makes the cluster forget a run.
 *
 * <p>Life cycle: new, {@link #start() started}, {@link #close closed}. Thread safe.
 */
public final class RunCoordinator implements Runs, MetadataListener, AutoCloseable {
  private static final Logger LOGGER = LoggerFactory.getLogger(RunCoordinator.class);
  private static final long CHECK_MILLIS = 1_000;

  /** After this many checks without a change, a run gets a driver without a new claim. */
  private static final int CHECKS_UNTIL_RESUMED = 2;

  /** After this many checks without a change, the owner of the note cannot continue the run. */
  private static final int CHECKS_UNTIL_FAILED = 30;

  private static final int TAKEOVERS_TOGETHER = 32;
  private static final long END_CHECK_MILLIS = 100;

  /** While no server can open the note, no user can change it either. */
  private static final int TAKEN_CHECKS = 100;

  /** As many as Zeppelin has for runs that no caller waits for. */
  private static final int BACKGROUND_THREADS = 50;

  private static final String PARAGRAPH_RUNS = "A paragraph of the note was still running";

  private final Metadata metadata;
  private final Servers servers;
  private final LocalRuns local;
  private final Supplier<List<Schedule>> schedules;
  private final RetryingWriter retryingWriter;
  private final RunEntries entries;
  private final RunLimits limits;
  private final RunWatch ages;
  private final List<Consumer<Run>> lateListeners = new CopyOnWriteArrayList<>();
  private final List<Consumer<Run>> listeners = new CopyOnWriteArrayList<>();

  /** The notes whose run has a driver here, or is getting one. Completed when it has none. */
  private final Map<String, CompletableFuture<Void>> driven = new ConcurrentHashMap<>();

  /** Those of {@link #driven} whose takeover has not begun. */
  private final Set<String> resumed = ConcurrentHashMap.newKeySet();

  /** The notes whose driver is about to end. */
  private final Set<String> ending = ConcurrentHashMap.newKeySet();

  /** The drivers that wait for a thread, by note. */
  private final Map<String, Runnable> waiting = new ConcurrentHashMap<>();

  private final ExecutorService executor = DaemonThreads.pool("cluster-runs");
  private final ExecutorService background =
      DaemonThreads.pool("cluster-runs-background", BACKGROUND_THREADS);
  private final Task checking;
  private final Task takeovers;

  /** How many checks have found each {@link #situation}. */
  private volatile Map<String, Integer> unchanged = Map.of();

  // Accessed by only one task.
  private final Set<String> reported = new HashSet<>();

  private Watch watch;

  /**
   * @param kept how many ended runs of each note are kept
   */
  public RunCoordinator(
      Metadata metadata,
      Servers servers,
      LocalRuns local,
      Supplier<List<Schedule>> schedules,
      RetryingWriter retryingWriter,
      int kept,
      RunLimits limits,
      LongSupplier nanoTicker) {
    this.metadata = metadata;
    this.servers = servers;
    this.local = local;
    this.schedules = schedules;
    this.retryingWriter = retryingWriter;
    this.entries = new RunEntries(metadata, kept);
    this.limits = limits;
    this.ages = new RunWatch(metadata, entries, limits, nanoTicker);
    Reconciler reconciler = servers.reconciler();
    this.checking = reconciler.action("run-checks", this::checkAll);
    this.takeovers =
        reconciler
            .task("run-takeover", this::takeOver)
            .parallel(TAKEOVERS_TOGETHER)
            .backOff(CHECK_MILLIS, CHECK_MILLIS);
  }

  /** Starts to follow the log. Call this before this server's session is opened. */
  public void start() {
    watch = metadata.watch(this);
    checking.every(CHECK_MILLIS);
  }

  @Override
  public void changed(RowChange change) {
    if (change.deletes()) {
      change.id(Schema.RUNS).ifPresent(takeovers::wake);
    }
    change
        .after(Schema.RUNS)
        .filter(row -> change.creates() || row.value().cancelled)
        .ifPresent(row -> check(row.id(), 0));
  }

  /** Returns a builder for a run that is requested now. */
  public Run.Builder newRun(String noteId, Run.Trigger trigger, String user) {
    return newRun(Run.newId(), noteId, trigger, user);
  }

  /** Returns a builder for a run that is requested now, with a {@link Run#newId}. */
  public Run.Builder newRun(String id, String noteId, Run.Trigger trigger, String user) {
    long now = System.currentTimeMillis();
    return Run.builder(id, noteId)
        .trigger(trigger)
        .user(user)
        .readers(
            metadata
                .local()
                .value(Schema.PERMISSIONS, noteId)
                .map(permissions -> VersionReaders.of(permissions, user))
                .orElse(List.of()))
        .dueMillis(now)
        .startMillis(now)
        .server(servers.id());
  }

  /**
   * Executes a new run of a note of this server on the calling thread.
   *
   * @return the ended run; empty if the run has left this server
   * @throws IOException if the run may not have started, with a message for the user
   */
  public Optional<Run> run(Run run, LocalRun execution) throws IOException {
    return drive(run, execution, begin(run, execution));
  }

  /** The first half of {@link #run}. Any thread must then call the result, once. */
  public Supplier<Optional<Run>> commit(Run run, LocalRun execution) throws IOException {
    RunDriver driver = begin(run, execution);
    CompletableFuture<Optional<Run>> ended = new CompletableFuture<>();
    Runnable work = () -> ended.completeAsync(() -> drive(run, execution, driver), Runnable::run);
    // A cancel does not wait for that thread.
    waiting.put(run.noteId(), work);
    return () -> {
      unlessBegun(run.noteId(), work);
      return ended.join();
    };
  }

  /** Like {@link #run}, but returns when the run is committed. */
  public void runInBackground(Run run, LocalRun execution) throws IOException {
    RunDriver driver = begin(run, execution);
    try {
      // The caller expects a running note, also while the run waits for a thread.
      execution.begin();
    } catch (IOException | RuntimeException e) {
      LOGGER.debug("Run not begun, its driver tries again {}", run, e);
    }
    Runnable work = () -> drive(run, execution, driver);
    waiting.put(run.noteId(), work);
    DaemonThreads.offer(background, () -> unlessBegun(run.noteId(), work));
  }

  private void unlessBegun(String noteId, Runnable work) {
    if (waiting.remove(noteId, work)) {
      work.run();
    }
  }

  private RunDriver begin(Run run, LocalRun execution) throws IOException {
    String noteId = run.noteId();
    CompletableFuture<Void> previous = driven.get(noteId);
    if (previous != null && ending.contains(noteId)) {
      // Users may already have seen the end of the previous run.
      previous.join();
    }
    if (driven.putIfAbsent(noteId, new CompletableFuture<>()) != null) {
      throw new AlreadyRunningException(noteId);
    }
    boolean taken = false;
    try {
      RunDriver driver = driver(execution, execution.plan(), new RunState(run));
      taken = driver.take(Optional.empty());
      if (!taken) {
        throw new AlreadyRunningException(noteId);
      }
      LOGGER.info("Run started {} trigger={} user={}", run, run.trigger(), run.user());
      return driver;
    } catch (MetadataException e) {
      throw notStarted(e);
    } finally {
      if (!taken) {
        driven.remove(noteId).complete(null);
      }
    }
  }

  private static IOException notStarted(MetadataException reason) {
    return new IOException(
        "The run may not have started. Check the note before you try again: " + reason.getMessage(),
        reason);
  }

  private RunDriver driver(LocalRun execution, RunPlan plan, RunState state) {
    String session = servers.requireSession();
    String runId = state.run.id();
    return new RunDriver(
        metadata, entries, session, execution, plan, state, limits, () -> ages.ageMillis(runId));
  }

  private Optional<Run> drive(Run run, LocalRun execution, RunDriver driver) {
    String noteId = run.noteId();
    Optional<Run> ended = Optional.empty();
    try {
      ended = driver.drive(this::handsOver);
      awaitApplied(driver.version());
    } finally {
      ending.add(noteId);
      try {
        execution.end(ended.isPresent());
      } finally {
        CompletableFuture<Void> done = driven.remove(noteId);
        ending.remove(noteId);
        done.complete(null);
      }
    }
    if (ended.isPresent()) {
      ended(ended.get());
      // The run may start again from its top.
      check(noteId, 0);
    } else {
      LOGGER.info("Run left to the next owner run={} note={}", run.id(), noteId);
      if (entries.present(noteId).isEmpty()) {
        takeovers.wake(noteId);
      }
    }
    return ended;
  }

  private void awaitApplied(long index) {
    try {
      Blocking.await(metadata.applied(index));
    } catch (MetadataException e) {
      LOGGER.debug("Change of a run not applied yet index={}", index, e);
    }
  }

  /** A drain that restarts processes waits for the end of the run. */
  private boolean handsOver() {
    return servers.drain().filter(Drain.STAY::equals).isPresent() && !online().isEmpty();
  }

  private List<String> online() {
    return metadata.local().rows(Schema.SERVERS).stream()
        .map(Row::value)
        .filter(server -> server.getState() == ServerState.ONLINE)
        .map(ServerEntry::getId)
        .collect(Collectors.toList());
  }

  private void ended(Run run) {
    LOGGER.info("Run ended {}", run);
    tell(listeners, run);
  }

  private void reportLate() {
    List<Run> late = ages.late();
    reported.retainAll(late.stream().map(Run::id).collect(Collectors.toSet()));
    for (Run run : late) {
      if (isChosen(run.noteId()) && reported.add(run.id())) {
        LOGGER.warn("Run is late {} user={} reason=\"{}\"", run, run.user(), run.error());
        tell(lateListeners, run);
      }
    }
  }

  private static void tell(List<Consumer<Run>> all, Run run) {
    for (Consumer<Run> listener : all) {
      try {
        listener.accept(run);
      } catch (RuntimeException e) {
        LOGGER.warn("Listener failed {}", run, e);
      }
    }
  }

  /** Counts for how many checks each run has had the same version, owner and session. */
  void checkAll() {
    boolean online = servers.session().isPresent();
    ages.check(noteId -> online && drives(noteId));
    Map<String, Integer> counts = new HashMap<>();
    if (online) {
      reportLate();
      for (String noteId : metadata.local().versions(Schema.RUNS).keySet()) {
        String situation = situation(noteId);
        counts.put(situation, unchanged.getOrDefault(situation, 0) + 1);
        check(noteId, counts.get(situation));
      }
    }
    unchanged = counts;
  }

  private String situation(String noteId) {
    MetadataView view = metadata.local();
    long run = view.version(Schema.RUNS, noteId);
    return noteId
        + " "
        + run
        + " "
        + view.version(Schema.NOTE_CLAIMS, noteId)
        + " "
        + servers.session();
  }

  /**
   * Does not block.
   *
   * @param checks how many periodic checks have found the run as it is
   */
  private void check(String noteId, int checks) {
    Runnable work = waiting.get(noteId);
    if (work != null && entries.present(noteId).filter(this::mustEnd).isPresent()) {
      DaemonThreads.offer(executor, () -> unlessBegun(noteId, work));
    }
    Optional<Row<RunState>> entry =
        driven.containsKey(noteId) ? Optional.empty() : entries.present(noteId);
    // A server that claims a note continues its run itself. A drain needs time to release it.
    if (entry.isPresent()
        && local.listed(noteId)
        && metadata.local().version(Schema.NOTE_CLAIMS, noteId) > 0
        && local.owns(noteId)
        && (checks >= CHECKS_UNTIL_RESUMED || entry.get().value().driver.isEmpty())) {
      resume(noteId);
    } else if (entry.isPresent()
        && checks >= CHECKS_UNTIL_FAILED
        && isMissing(noteId)
        && isChosen(noteId)) {
      fail(entry.get(), "The run was not continued: the storage no longer has the note");
    }
  }

  /** No server can own such a note. */
  private boolean isMissing(String noteId) {
    MetadataView view = metadata.local();
    return view.hasNote(noteId)
        && view.notes().path(noteId).isEmpty()
        && !StorageChange.mayArrive(view, noteId);
  }

  private boolean mustEnd(Row<RunState> entry) {
    Run run = entry.value().run;
    return entry.value().cancelled
        || ages.limitsOf(run.noteId()).exceeded(ages.ageMillis(run.id()));
  }

  private boolean isChosen(String noteId) {
    return online().stream()
        .min(Comparator.comparingDouble(server -> RendezvousHash.rank(noteId, server, 1)))
        .filter(servers.id()::equals)
        .isPresent();
  }

  /** Ends a run that has no driver. Does not block. */
  private void fail(Row<RunState> entry, String error) {
    RunState state = entry.value();
    state.restarts = false;
    if (!state.hasEnded()) {
      state.failed(state.sent, error);
      state.end(false, System.currentTimeMillis());
    }
    whenApplied(
        metadata.commit(entries.end(entry.version(), state)),
        () -> {
          if (!state.isolation.isEmpty()) {
            DaemonThreads.offer(
                executor, () -> local.stopProcesses(state.run.noteId(), state.isolation));
          }
          ended(state.run);
        });
  }

  @SuppressWarnings("FutureReturnValueIgnored") // After a failure, there is nothing to report.
  private void whenApplied(CompletableFuture<Result> commit, Runnable then) {
    commit.whenComplete(
        (result, failure) -> {
          if (failure == null && result.getCode() == ResultCode.OK) {
            then.run();
          }
        });
  }

  /** Continues the run of a note that this server owns, if it has one. Does not block. */
  public void resume(String noteId) {
    if (reserve(noteId)) {
      resumed.add(noteId);
      takeovers.wake(noteId);
    }
  }

  private boolean reserve(String noteId) {
    return entries.present(noteId).isPresent()
        && driven.putIfAbsent(noteId, new CompletableFuture<>()) == null;
  }

  /** Gives the run of the note a driver here, or lets the note show that it has no run. */
  private boolean takeOver(String noteId) throws IOException {
    if (resumed.remove(noteId) || reserve(noteId)) {
      boolean driving = false;
      try {
        Optional<Row<RunState>> entry = entries.present(noteId);
        driving = entry.isPresent() && local.owns(noteId) && startDriver(noteId, entry.get());
      } finally {
        if (!driving) {
          driven.remove(noteId).complete(null);
        }
      }
    }
    if (!driven.containsKey(noteId)) {
      local.show(noteId);
    }
    return true;
  }

  /** Returns false if the entry has changed, or the run is given up. */
  private boolean startDriver(String noteId, Row<RunState> entry) throws IOException {
    try {
      Runnable work = newDriver(entry);
      if (work != null) {
        DaemonThreads.offer(executor, work);
      }
      return work != null;
    } catch (IOException | RuntimeException | Error e) {
      boolean first = entry.value().driver.isEmpty();
      // Only a driver recovers the sent paragraph, so a run that has begun is retried.
      boolean hopeless =
          first || unchanged.getOrDefault(situation(noteId), 0) >= CHECKS_UNTIL_FAILED;
      if (e instanceof MetadataException || !hopeless || !local.owns(noteId)) {
        throw e;
      }
      LOGGER.warn("Run not continued note={}", noteId, e);
      String what = first ? "The run was not started: " : "The run was not continued: ";
      fail(entry, what + (e instanceof Error ? e.toString() : e.getMessage()));
      return false;
    }
  }

  /** Returns the work of the new driver; null if the entry has changed. */
  private Runnable newDriver(Row<RunState> entry) throws IOException {
    RunState state = entry.value();
    Run run = state.run;
    boolean continued = !state.driver.isEmpty();
    Optional<RunPlan> plan = entries.plan(run.noteId());
    if (continued && plan.isEmpty()) {
      return null;
    }
    LocalRun execution =
        continued
            ? local.reopen(run, plan.get(), state.isolation)
            : local.open(run, state.roles, state.parameters);
    RunDriver driver = driver(execution, continued ? plan.get() : execution.plan(), state);
    if (!driver.take(Optional.of(entry))) {
      return null;
    }
    LOGGER.info("Run {} {}", continued ? "continued" : "started", run);
    return () -> drive(run, execution, driver);
  }

  /** True while the run of the note is executed on this server. */
  public boolean drives(String noteId) {
    return driven.containsKey(noteId) && !ending.contains(noteId);
  }

  /** True if the note has a run that has not ended. */
  public boolean isRunning(String noteId) {
    return drives(noteId) || entries.present(noteId).isPresent();
  }

  /** The id of the note's run that has not ended. */
  public Optional<String> presentId(String noteId) {
    return present(noteId).map(Run::id);
  }

  /** The note's run that has not ended. */
  public Optional<Run> present(String noteId) {
    return entries.present(noteId).map(entry -> entry.value().shown());
  }

  /** The paragraph that the run has sent last. */
  public Optional<String> openStep(String noteId) {
    return entries.present(noteId).map(Row::value).map(state -> state.sent);
  }

  /** True if the run of the note may have sent this paragraph, and recovers it itself. */
  public boolean recovers(String noteId, String paragraphId) {
    return entries
        .present(noteId)
        .filter(entry -> entry.value().sent.equals(paragraphId))
        .isPresent();
  }

  /** True if the run of the note has this paragraph before it, or has not seen its end yet. */
  public boolean hasAhead(String noteId, String paragraphId) {
    Optional<RunState> state = entries.present(noteId).map(Row::value);
    return state.isPresent()
        && !state.get().hasEnded()
        && entries
            .plan(noteId)
            .map(plan -> plan.paragraphs().lastIndexOf(paragraphId) >= state.get().run.position())
            .orElse(true);
  }

  /**
   * The {@link Run#origin} for a {@code z.runNote} in this paragraph. Clones share its id, so the
   * run of a clone counts too. Blocks.
   */
  public Optional<Run.Trigger> originOfCall(String paragraphId) throws IOException {
    try {
      return metadata.latest().rows(Schema.RUNS).stream()
          .map(Row::value)
          .filter(state -> state.sent.equals(paragraphId))
          .map(state -> state.run)
          .flatMap(run -> run.isUnattended() ? Stream.of(run.trigger()) : run.origin().stream())
          .findFirst();
    } catch (MetadataException e) {
      throw new IOException("The run was not started: " + e.getMessage(), e);
    }
  }

  /** The processes to which the present runs of all servers have sent a paragraph. */
  public Set<ProcessRef> usedProcesses() {
    return metadata.local().rows(Schema.RUNS).stream()
        .flatMap(entry -> entry.value().epochs.entrySet().stream())
        .map(used -> new ProcessRef(used.getKey(), used.getValue()))
        .collect(Collectors.toSet());
  }

  /** True if a run of the note has started for this scheduled time. */
  public boolean hasStarted(String noteId, long dueMillis) {
    return entries.hasStarted(noteId, dueMillis);
  }

  /** Records a firing that was due while its note was busy, with the reason. Does not block. */
  public void skipped(String noteId, long dueMillis) {
    Run.Builder firing = newRun(noteId, Run.Trigger.SCHEDULE, "").dueMillis(dueMillis);
    Optional<Run> queued = ages.waitingFiring(noteId).filter(run -> run.dueMillis() != dueMillis);
    if (queued.isPresent()) {
      String cause = ages.lacksSlot(queued.get()) ? ": " + RunWatch.NO_SLOT : "";
      notStarted(firing, Run.Outcome.SKIPPED, "The previous run had not started" + cause);
    } else if (isRunning(noteId)
        || ages.takenFiring(noteId).filter(last -> last.getRunMillis() != dueMillis).isPresent()) {
      notStarted(firing, Run.Outcome.SKIPPED, "The note was still running");
    } else {
      // There is no run that could be overdue. One missed run stays until the note succeeds.
      List<Run> before = history(noteId);
      Predicate<Run> alike = run -> run.error().equals(PARAGRAPH_RUNS);
      boolean second =
          before.stream().limit(1).anyMatch(alike)
              && Run.failures(before).limit(1).noneMatch(alike);
      notStarted(firing, second ? Run.Outcome.MISSED : Run.Outcome.SKIPPED, PARAGRAPH_RUNS);
    }
  }

  /** Records a missed firing once, however many servers report it. Does not block. */
  public void missed(String noteId, long dueMillis) {
    missed(
        noteId,
        dueMillis,
        "No majority of servers was running and reachable, or the note could not be opened, when"
            + " the run was due");
  }

  /** Like {@link #missed(String, long)}, with another reason for the user. */
  public void missed(String noteId, long dueMillis, String reason) {
    String id = RunEntries.firingId(noteId, dueMillis);
    notStarted(
        newRun(id, noteId, Run.Trigger.SCHEDULE, "").dueMillis(dueMillis),
        Run.Outcome.MISSED,
        reason);
  }

  /** Adds a run to the history that has not started. Does not block. */
  public void notStarted(Run.Builder requested, Run.Outcome outcome, String reason) {
    Run run =
        requested
            .outcome(outcome)
            .error(reason)
            .startMillis(0)
            .endMillis(System.currentTimeMillis())
            .build();
    whenApplied(
        retryingWriter.commit("ran/" + run.id(), entries.addToHistory(run)), () -> ended(run));
  }

  @Override
  public List<Run> running() {
    return metadata.local().rows(Schema.RUNS).stream()
        .map(entry -> entry.value().shown())
        .sorted(Comparator.comparingLong(Run::startMillis))
        .collect(Collectors.toList());
  }

  @Override
  public List<Run> waiting() {
    return ages.waiting();
  }

  @Override
  public List<Run> late() {
    return ages.late();
  }

  @Override
  public Set<String> notesWithHistory() {
    return entries.notesWithHistory();
  }

  @Override
  public List<Run> history(String noteId) {
    return entries.history(noteId);
  }

  @Override
  public Optional<Run> find(String noteId, String runId) {
    return entries.runsOf(noteId).filter(run -> run.id().equals(runId)).findFirst();
  }

  @Override
  public List<Schedule> schedules() {
    return schedules.get();
  }

  /** Commits a run without a driver. The owner of the note finds it. */
  @Override
  public String start(String noteId, String user, Set<String> roles, Map<String, Object> parameters)
      throws IOException {
    if (!local.listed(noteId)) {
      throw new IOException("There is no note " + noteId);
    }
    RunState state = new RunState(newRun(noteId, Run.Trigger.CLUSTER, user).build());
    state.roles = new TreeSet<>(roles);
    state.parameters = parameters.isEmpty() ? null : local.seal(parameters);
    try {
      Result result = Blocking.await(metadata.commit(List.of(RunEntries.set(0, state))));
      if (result.getCode() == ResultCode.CONFLICT) {
        throw new AlreadyRunningException(noteId);
      }
      if (result.getCode() != ResultCode.OK) {
        throw new MetadataException(result.getMessage());
      }
      Blocking.await(metadata.applied(result.getIndex()));
      return state.run.id();
    } catch (MetadataException e) {
      throw notStarted(e);
    }
  }

  @Override
  public void awaitTaken(String noteId, String runId) throws IOException {
    Predicate<RunState> waits = state -> state.run.id().equals(runId) && state.driver.isEmpty();
    for (int i = 0;
        i < TAKEN_CHECKS && entries.present(noteId).map(Row::value).filter(waits).isPresent();
        i++) {
      Pause.of(END_CHECK_MILLIS, "This server is stopping. Another server executes the run");
    }
  }

  @Override
  public boolean cancel(String noteId, String runId) throws IOException {
    return cancelIf(noteId, runId::equals);
  }

  /** Cancels the present run if its id is meant. */
  public boolean cancelIf(String noteId, Predicate<String> meant) throws IOException {
    try {
      return metadata
          .update(
              Schema.RUNS,
              Blocking.await(metadata.row(Schema.RUNS, noteId)),
              present ->
                  present
                      .filter(entry -> meant.test(entry.value().run.id()))
                      .map(RunCoordinator::cancellation)
                      .map(List::of)
                      .orElse(List.of()))
          .isPresent();
    } catch (MetadataException e) {
      throw new IOException("The run may not have been cancelled: " + e.getMessage(), e);
    }
  }

  private static Command cancellation(Row<RunState> row) {
    RunState state = row.value();
    state.cancelled = true;
    return RunEntries.set(row.version(), state);
  }

  /**
   * Waits for the end of a run, on whichever server that is.
   *
   * @return the last record of the run; empty if it has not started
   * @throws IOException if this server stops, with a message for the user
   */
  public Optional<Run> awaitEnd(String noteId, String runId) throws IOException {
    try {
      // This server's copy may lack the start of the run.
      Blocking.await(metadata.row(Schema.RUNS, noteId));
    } catch (MetadataException e) {
      LOGGER.debug("Run read from this server's copy run={}", runId, e);
    }
    Optional<Run> last = Optional.empty();
    for (Optional<Run> now = find(noteId, runId); now.isPresent(); now = find(noteId, runId)) {
      last = now;
      if (now.get().outcome() != Run.Outcome.RUNNING) {
        break;
      }
      Pause.of(END_CHECK_MILLIS, "This server is stopping. Another server continues the run");
    }
    return last;
  }

  @Override
  public void addListener(Consumer<Run> ended) {
    listeners.add(ended);
  }

  /**
   * Sets the commands that are committed atomically with the end of each run, also of a skipped or
   * missed one. The function must not block. It is called for each attempt to commit.
   */
  public void commitWithEnd(Function<Run, List<Command>> commands) {
    entries.commitWithEnd(commands);
  }

  /**
   * Adds a listener that one server calls for each {@link #late} run. When servers come or go,
   * another one can repeat the call. The listener must not block.
   */
  public void addLateListener(Consumer<Run> listener) {
    lateListeners.add(listener);
  }

  @Override
  public void close() {
    if (watch != null) {
      watch.close();
    }
    checking.close();
    takeovers.close();
    executor.shutdownNow();
    background.shutdownNow();
  }
}

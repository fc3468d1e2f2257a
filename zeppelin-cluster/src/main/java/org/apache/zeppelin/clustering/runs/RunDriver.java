// SPDX-License-Identifier: Apache-2.0

package org.apache.zeppelin.clustering.runs;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.apache.zeppelin.clustering.interpreters.ProcessEnds;
import org.apache.zeppelin.clustering.interpreters.Variables;
import org.apache.zeppelin.clustering.metadata.Blocking;
import org.apache.zeppelin.clustering.metadata.EntryCommands;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.records.Run;
import org.apache.zeppelin.clustering.metadata.records.RunPlan;
import org.apache.zeppelin.clustering.metadata.records.RunState;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.Result;
import org.apache.zeppelin.clustering.metadata.wire.ResultCode;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Executes one run on the owner of its note, until the run ends or leaves this server.
 *
 * <p>Every change of the run is a compare-and-set, and the position is committed before a paragraph
 * is sent. A later driver changes the entry first, so an earlier one can send no further paragraph.
 * The entry names the job that may have been sent, which the next driver continues.
 *
 * <p>One thread calls {@link #drive}. Any thread may call the public methods meanwhile.
 */
public final class RunDriver {
  private static final Logger LOGGER = LoggerFactory.getLogger(RunDriver.class);
  private static final long RETRY_MILLIS = 200;

  /** How long a paragraph may take to end after the time limit has cancelled it. */
  private static final long CANCEL_MILLIS = 10_000;

  private final Metadata metadata;
  private final RunEntries entries;
  private final String session;
  private final LocalRun local;
  private final RunPlan plan;
  private final RunLimits limits;
  private final LongSupplier ageMillis;
  private final String noteId;
  private final String token = Run.newId();

  // Guarded by this.
  private final RunState state;
  private final RunVariables used;
  private long version;

  private volatile boolean cancelled;
  private volatile boolean left;
  private volatile boolean gaveUp;

  /** The age at which this driver has found the time limit exceeded; 0 until then. */
  private volatile long expiredAt;

  /** The index of the paragraph that is being executed. */
  private volatile int position;

  /** Why the paragraph lacks the variables of earlier ones; null if it has them. */
  private volatile String replaced;

  RunDriver(
      Metadata metadata,
      RunEntries entries,
      String session,
      LocalRun local,
      RunPlan plan,
      RunState state,
      RunLimits limits,
      LongSupplier ageMillis) {
    this.metadata = metadata;
    this.entries = entries;
    this.session = session;
    this.local = local;
    this.plan = plan;
    this.state = state;
    this.used = new RunVariables(state);
    this.limits = limits.of(plan);
    this.ageMillis = ageMillis;
    this.noteId = state.run.noteId();
    this.position = state.run.position();
  }

  /**
   * Commits that this driver has the run.
   *
   * @param seen the entry from which the state was read; empty for a new run
   * @return false if the entry has changed
   * @throws MetadataException if the outcome is unknown; a later driver then takes the run
   */
  synchronized boolean take(Optional<Row<RunState>> seen) {
    boolean first = state.driver.isEmpty();
    String server = metadata.serverId();
    if (first) {
      state.run = state.run.toBuilder().server(server).count(plan.paragraphs().size()).build();
      state.isolation = local.isolation();
      state.roles = Set.of();
      state.parameters = null;
      checkParameters();
    }
    state.takeOver(token, server);

    cancelled = state.cancelled;
    List<Command> commands = new ArrayList<>();
    commands.add(RunEntries.set(Row.versionOf(seen), state));
    if (first) {
      commands.add(Schema.RUN_PLANS.put(noteId, plan));
    }
    Result result = Blocking.await(metadata.commit(fenced(commands)));
    if (result.getCode() != ResultCode.OK && result.getCode() != ResultCode.CONFLICT) {
      throw new MetadataException(result.getMessage());
    }
    version = result.getIndex();
    return result.getCode() == ResultCode.OK;
  }

  /**
   * Runs the remaining paragraphs.
   *
   * @param handsOver true while this server should leave its runs to other servers
   * @return the ended run; empty if the run has left this server
   */
  Optional<Run> drive(BooleanSupplier handsOver) {
    if (!state.hasEnded()) {
      try {
        local.begin();
        int first = position;
        if (resume()) {
          runParagraphs(handsOver, position > first);
        }
      } catch (IOException | RuntimeException e) {
        LOGGER.warn("Run failed {}", state.run, e);
        end(new Step(Step.Kind.REFUSED, e.getMessage() == null ? e.toString() : e.getMessage()));
      }
    }
    if (!left()) {
      // Code can have created forms since the start.
      checkParameters();
      local.conclude(state.run, this);
    }
    return !left() && finish() ? Optional.of(state.run) : Optional.empty();
  }

  private synchronized void checkParameters() {
    String warning = local.parameterWarning(state.run.outcome() == Run.Outcome.SUCCEEDED);
    Map<String, String> parameters = new HashMap<>(state.run.parameters());
    parameters.putAll(local.parameters());
    Run run = state.run.toBuilder().parameterWarning(warning).parameters(parameters).build();
    state.run = Repetition.prepared(run, local.givenParameters());
  }

  /** Completes what a previous driver has begun. Returns true if the run goes on. */
  private boolean resume() {
    return state.sent.isEmpty()
        || goesOnAfter(checked(local.recover(state.sent, state.mark, this)), true);
  }

  private void runParagraphs(BooleanSupplier handsOver, boolean recovered) {
    // At least one paragraph, so that the run proceeds even if no other server takes the note.
    boolean mayLeave = recovered;
    while (position < plan.paragraphs().size() && !cancelled()) {
      if (mayLeave && handsOver.getAsBoolean()) {
        commitPosition();
        left = true;
        return;
      }
      if (!goesOnAfter(checked(local.execute(paragraph(), this)), false)) {
        return;
      }
      mayLeave = true;
    }
    end(position < plan.paragraphs().size() ? new Step(Step.Kind.ABORTED, "") : Step.DONE);
  }

  /** Turns a step that has lacked the variables of earlier ones into a loss. */
  private Step checked(Step step) {
    stepEnded(step);
    if (replaced == null || left()) {
      return step;
    }
    local.report(paragraph(), replaced);
    return new Step(Step.Kind.LOST, replaced);
  }

  private synchronized void stepEnded(Step step) {
    if (step.kind() == Step.Kind.DONE) {
      replaced = used.lossOfSent(new ProcessEnds(metadata)).orElse(null);
    }
    used.stepEnded();
  }

  /** The paragraph at the position; empty at the end of the plan. */
  private String paragraph() {
    return position < plan.paragraphs().size() ? plan.paragraphs().get(position) : "";
  }

  /** Moves to the next paragraph, or decides the outcome. */
  private synchronized boolean goesOnAfter(Step step, boolean recovered) {
    if (left()) {
      return false;
    }
    Step.Kind kind = step.kind();
    boolean passes =
        kind == Step.Kind.PASSED
            || (plan.goesOn() && (kind == Step.Kind.ERROR || kind == Step.Kind.ABORTED));
    if (kind == Step.Kind.DONE || (passes && !cancelled())) {
      if (passes) {
        state.failed(paragraph(), step.error());
      }
      position++;
      return true;
    }
    boolean machineLost =
        kind == Step.Kind.LOST
            && (recovered || !state.managers.values().stream().allMatch(this::isOpen));
    state.restarts = machineLost && !cancelled() && state.run.attempt() <= plan.restarts();
    end(step);
    return false;
  }

  private synchronized void end(Step last) {
    boolean done = last.kind() == Step.Kind.DONE;
    boolean aborted = !done && (last.kind() == Step.Kind.ABORTED || cancelled());
    if (aborted && expired() && !cancelledByUser()) {
      aborted = false;
      state.failed(paragraph(), timeoutError());
    } else if (!done && !aborted) {
      state.failed(paragraph(), last.error());
    }
    state.moveTo(position);
    state.end(aborted, System.currentTimeMillis());
  }

  private String timeoutError() {
    return gaveUp && state.isolation.isEmpty()
        ? limits.error() + " If the cancelled paragraph keeps running, restart its interpreter."
        : limits.error();
  }

  private synchronized void commitPosition() {
    state.moveTo(position);
    commitState();
  }

  /** Returns true if this driver has moved the run into the history. */
  private synchronized boolean finish() {
    if (!state.isolation.isEmpty()) {
      // Only the driver that has committed the outcome may stop the processes.
      if (!commitState()) {
        return false;
      }
      local.stopProcesses();
    }
    return change(
        () -> {
          state.restarts &= !cancelled;
          return entries.end(version, state);
        });
  }

  /**
   * Commits the position of the run. Call this immediately before the paragraph is sent. Blocks.
   *
   * @param variables null if the paragraph goes to no process
   * @param mark names the job for {@link LocalRun#recover}; null if the process takes no ids
   * @throws IOException if the paragraph must not be sent, with a message for the user
   */
  public synchronized void sends(Variables variables, String mark) throws IOException {
    if (expired()) {
      throw new IOException(limits.error());
    }
    require(variables);
    state.moveTo(position);
    state.sent = paragraph();
    state.mark = mark;
    if (variables != null) {
      used.uses(variables, Math.max(version, metadata.local().index()));
    }
    if (!commitState() || !catchUp(variables, () -> Blocking.await(metadata.applied(version)))) {
      throw new IOException("The paragraph was not run: another server continues the run");
    }
    if (variables != null) {
      // This server's replica can have lacked a restart that came before the commit.
      used.uses(variables, version);
    }
    if (cancelled) {
      throw new IOException("The run was cancelled before this paragraph began");
    }
    require(variables);
  }

  /**
   * Takes the place of {@link #sends} for a job that a previous driver has committed. Blocks.
   *
   * @return why the code must not begin, if it has not arrived yet
   */
  public synchronized Optional<String> continues(Variables variables) {
    // If the run has left this server, the job has too.
    replaced = catchUp(variables, metadata::latest) ? loss(variables).orElse(null) : null;
    return Optional.ofNullable(replaced);
  }

  private void require(Variables variables) throws IOException {
    replaced = loss(variables).orElse(null);
    if (replaced != null) {
      throw new IOException(replaced);
    }
  }

  private Optional<String> loss(Variables variables) {
    return variables == null
        ? Optional.empty()
        : used.loss(variables, new ProcessEnds(metadata), this::isOpen);
  }

  /** Only the log has the end of a session. Returns false if the run has left before the read. */
  private boolean catchUp(Variables variables, Runnable read) {
    if (variables == null || variables.areNone()) {
      return true;
    }
    while (!left()) {
      try {
        read.run();
        return true;
      } catch (MetadataException e) {
        LOGGER.info("Log not read, retrying {} reason={}", state.run, e.getMessage());
        pause();
      }
    }
    return false;
  }

  /** The epoch of the group's process to which the run has sent a paragraph; otherwise 0. */
  public synchronized long usedEpoch(String group) {
    return group == null ? 0 : state.epochs.getOrDefault(group, 0L);
  }

  /** Adds the text to {@link Run#warning}, once. The next commit includes it. */
  public synchronized void warn(String text) {
    String before = state.run.warning();
    if (!before.contains(text)) {
      state.run =
          state.run.toBuilder().warning(before.isEmpty() ? text : before + ". " + text).build();
    }
  }

  /** Sets {@link Run#version}. The next commit includes it. */
  public synchronized void kept(String versionId) {
    state.run = state.run.toBuilder().version(versionId).build();
  }

  private boolean isOpen(String managerSession) {
    return metadata.local().session(managerSession).isPresent();
  }

  /** True if a user has cancelled the run, or it has exceeded its time limit. */
  public boolean cancelled() {
    return cancelledByUser() || expired();
  }

  /** True if the run must not wait any longer for a paragraph that its time limit has cancelled. */
  public boolean givesUp() {
    if (expired() && ageMillis.getAsLong() - expiredAt >= CANCEL_MILLIS) {
      gaveUp = true;
    }
    return gaveUp;
  }

  private boolean expired() {
    long age = ageMillis.getAsLong();
    if (expiredAt == 0 && limits.exceeded(age)) {
      expiredAt = age;
    }
    return expiredAt > 0;
  }

  private boolean cancelledByUser() {
    if (!cancelled
        && entries
            .present(noteId)
            .filter(entry -> entry.value().cancelled && isOwn(entry))
            .isPresent()) {
      cancelled = true;
    }
    return cancelled;
  }

  private boolean isOwn(Row<RunState> entry) {
    return entry.value().driver.equals(token);
  }

  /** True if this server does not have the run any more. */
  public boolean left() {
    if (!left && (local.lost() || Thread.currentThread().isInterrupted())) {
      left = true;
    }
    return left;
  }

  private boolean commitState() {
    state.ageMillis = Math.max(state.ageMillis, ageMillis.getAsLong());
    return change(
        () -> {
          state.cancelled = cancelled;
          return List.of(RunEntries.set(version, state));
        });
  }

  /** Repeats the commit until it is applied, or until this driver has lost the run. */
  private boolean change(Supplier<List<Command>> commands) {
    while (!left()) {
      try {
        Result result = Blocking.await(metadata.commit(fenced(commands.get())));
        if (result.getCode() == ResultCode.OK) {
          version = result.getIndex();
          return true;
        }
        Row<RunState> current = Schema.RUNS.conflict(result).orElse(null);
        if (current != null && isOwn(current)) {
          // A cancel, a save of the age, or an attempt without an answer was applied.
          version = current.version();
          cancelled |= current.value().cancelled;
        } else if (state.hasEnded() && entries.isInHistory(state.run)) {
          return true;
        } else {
          left = true;
        }
      } catch (MetadataException e) {
        LOGGER.info("Run not committed, retrying {} reason={}", state.run, e.getMessage());
        pause();
      }
    }
    return false;
  }

  private List<Command> fenced(List<Command> commands) {
    List<Command> fenced = new ArrayList<>(commands);
    fenced.add(0, EntryCommands.requireSession(session));
    return fenced;
  }

  /** The log index of the last change of the run by this server. */
  public synchronized long version() {
    return version;
  }

  private static void pause() {
    try {
      TimeUnit.MILLISECONDS.sleep(RETRY_MILLIS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}

// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters.life;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import org.apache.zeppelin.clustering.interpreters.life.Effect.Kind;
import org.apache.zeppelin.clustering.interpreters.life.Effect.Outcome;
import org.apache.zeppelin.clustering.metadata.Membership;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.wire.ProcessEntry;
import org.apache.zeppelin.clustering.metadata.wire.ProcessState;
import org.apache.zeppelin.clustering.rpc.wire.ProcessRef;
import org.apache.zeppelin.clustering.rpc.wire.StaleException;
import org.apache.zeppelin.clustering.rpc.wire.UnavailableException;
import org.apache.zeppelin.clustering.shaded.thrift.TException;
import org.apache.zeppelin.clustering.words.Words;

/**
 * What one server does with one process, from its launch or takeover to its end. Not thread-safe.
 *
 * <p>{@link Lives} handles each event in three steps. {@link #see} follows the entry in the
 * metadata. The event, one of the public methods, records a request or an outcome. {@link #advance}
 * begins whatever the phase still lacks. At most one commit and one other effect are under way.
 *
 * <p>Only the entry moves a life to another manager or settles a commit. A commit without an answer
 * is repeated for the same version, so at most one of the attempts is applied.
 *
 * @param <P> the caller's connection to a process
 */
public final class ProcessLife<P> {
  /** A busy host can miss single probes. */
  static final long SUSPECT_MILLIS = 10_000;

  /** A drain does not stop a process between two runs that follow each other. */
  static final long QUIET_MILLIS = 3_000;

  /**
   * A stop, an exit or a deleted entry leads to STOPPING, and an entry that names another manager
   * to RELEASED.
   */
  public enum Phase {
    /** Not managed here. Runs that began here may still use previous connections. */
    RELEASED,
    /** The process runs, and its address is being committed. */
    LAUNCHING,
    /** This server takes the entry, and then connects. */
    ADOPTING,
    SERVING,
    /** Serves, while all servers are asked whether it may stop. */
    QUIETING,
    /** Does not answer, but is not proven to have ended. */
    SILENT,
    STOPPING
  }

  /** The steps of a stop, in their order. The entry is deleted beside the last two. */
  private enum Step {
    ANNOUNCE,
    CLOSE,
    KILL,
    FORGET,
    DONE
  }

  /** A requested change of the entry. */
  private static final class Change {
    final Consumer<ProcessEntry> edit;
    final CompletableFuture<Void> reply = new CompletableFuture<>();
    Effect<?> attempt;

    Change(Consumer<ProcessEntry> edit) {
      this.edit = edit;
    }
  }

  private final ProcessRef ref;
  private final long graceMillis;
  private final BiPredicate<MetadataView, Row<ProcessEntry>> expendable;
  private final Consumer<Effect<P>> effects;
  private Situation now;
  private Phase phase = Phase.RELEASED;

  // The entry; null until this server has applied the claim.
  private Row<ProcessEntry> entry;
  private Row<ProcessEntry> ownEntry;
  private boolean deleted;

  /** The one version of another manager's entry that this server may replace. */
  private long takenVersion;

  private boolean offered;
  private String previousManager;

  // The process.
  private P process;
  private final List<P> previousConnections = new ArrayList<>();

  /** Writes the address into the claim; null unless this server has launched the process. */
  private Consumer<ProcessEntry> address;

  private boolean hasPid;
  private boolean exiting;
  private boolean exited;
  private boolean answers = true;
  private long silentSinceMillis;
  private boolean overdue;

  // Its use.
  private long uses;
  private long lastUseWallMillis;
  private long busyMillis;
  private long usesWhenAsked;
  private boolean held;

  // Its stop.
  private StopCause cause;
  private String reason;
  private Step step;
  private boolean shuttingDown;

  // What is under way. After a failure, the next attempt waits for a tick.
  private Effect<P> commit;
  private Effect<P> work;
  private boolean commitFailed;
  private boolean workDue = true;
  private final Deque<Change> changes = new ArrayDeque<>();

  /** Completes at the end of the present phase, or fails with an attempt in it. */
  private CompletableFuture<Phase> nextPhase = new CompletableFuture<>();

  ProcessLife(
      ProcessRef ref,
      long graceMillis,
      BiPredicate<MetadataView, Row<ProcessEntry>> expendable,
      Consumer<Effect<P>> effects) {
    this.ref = ref;
    this.graceMillis = graceMillis;
    this.expendable = expendable;
    this.effects = effects;
  }

  // First step: follow the entry.

  void see(Situation situation) {
    now = situation;
    read();
    if (now.session.isEmpty()) {
      // This server may be the one that is cut off.
      silentSinceMillis = now.nowMillis;
      overdue = false;
    }
    follow();
  }

  private void read() {
    String group = ref.getInterpreterGroupId();
    if (deleted
        || now.view.index() < ref.getEpoch()
        || (entry != null && entry.version() == now.view.version(Schema.PROCESSES, group))) {
      return;
    }
    Optional<Row<ProcessEntry>> stored =
        now.view.row(Schema.PROCESSES, group).filter(it -> it.epoch() == ref.getEpoch());
    deleted = stored.isEmpty();
    entry = stored.orElse(entry);
    ownEntry = isManager() ? entry : ownEntry;
    commitFailed = false;
  }

  private void follow() {
    if (phase == Phase.RELEASED) {
      if (!isManager()) {
        return;
      }
      adopt(false);
    }
    if (deleted) {
      if (process == null && !hasEnded()) {
        // Its address may belong to another process by now.
        release();
      } else {
        beginStop(StopCause.REPLACED, "");
      }
    } else if (isManager()) {
      if (phase == Phase.LAUNCHING) {
        serve();
      }
      if (isAnnounced() || (process == null && stored().isExisting())) {
        followStop();
      }
    } else if (stored().isSetHost() && entry.version() != takenVersion) {
      // A stop that has reached the process goes on, because only this server may have its pid.
      if (phase != Phase.STOPPING || step == Step.ANNOUNCE || process == null) {
        release();
      }
    }
  }

  private void followStop() {
    if (stored().isSetLost()) {
      beginStop(StopCause.LOST, stored().getLost());
    } else {
      beginStop(process == null ? StopCause.ABANDONED : StopCause.UNUSED, "");
    }
  }

  // Second step: requests.

  /**
   * This server has started the process.
   *
   * @param claim as it was before the start
   * @param withAddress turns the claim into the entry of the running process
   * @param pid whether the caller reports the exit; otherwise the process is probed
   * @return the phase after the commit
   */
  public CompletableFuture<Phase> launched(
      Row<ProcessEntry> claim, P started, boolean pid, Consumer<ProcessEntry> withAddress) {
    entry = entry == null ? claim : entry;
    process = started;
    hasPid = pid;
    address = withAddress;
    enter(Phase.LAUNCHING);
    CompletableFuture<Phase> reply = nextPhase;
    follow();
    return reply;
  }

  /** Takes the process over, or ends it, if its manager has no session. */
  public void takeOver() {
    if (phase == Phase.RELEASED
        && isStarted()
        && now.view.session(stored().getManagerSession()).isEmpty()) {
      adopt(false);
    }
  }

  /** Takes the process over if its entry still has the version that the manager has offered. */
  public void accept(long version) {
    if (phase == Phase.RELEASED && isStarted() && entry.version() == version) {
      adopt(true);
    }
  }

  /**
   * Why the process cannot be used through this server; empty if it can. "Stale" lets the caller
   * delete the entry, so it is the answer only if the entry is already deleted.
   */
  public Optional<TException> refusal() {
    if (isServing() && answers) {
      return Optional.empty();
    }
    String name = "the process of " + ref.getInterpreterGroupId();
    if (deleted) {
      return Optional.of(
          new StaleException(name + " with epoch " + ref.getEpoch() + " has ended", 0));
    }
    return Optional.of(new UnavailableException(now.server + " " + obstacle() + " " + name));
  }

  private String obstacle() {
    switch (phase) {
      case RELEASED:
        return "does not manage";
      case LAUNCHING:
        return "has not finished starting";
      case ADOPTING:
        return "has not finished taking over";
      case STOPPING:
        return "is stopping";
      default:
        return "gets no answer from";
    }
  }

  /** Counts a run that a server is about to send, unless the process is refused. */
  public Optional<TException> use(long wallMillis) {
    Optional<TException> refusal = refusal();
    if (refusal.isEmpty()) {
      uses++;
      lastUseWallMillis = wallMillis;
      busyMillis = now.nowMillis;
    }
    return refusal;
  }

  /** A run waits. After the grace time, the next attempt without an answer gives the process up. */
  public void needed() {
    overdue |= phase == Phase.SILENT && now.nowMillis - silentSinceMillis >= graceMillis;
  }

  /** Commits a new version of the entry. If the reply fails, the change may still be applied. */
  public CompletableFuture<Void> change(Consumer<ProcessEntry> edit) {
    Change change = new Change(edit);
    changes.add(change);
    commitFailed = false;
    return change.reply;
  }

  /** Begins a stop without a veto. Returns false if it is too late, or this is not the manager. */
  public boolean stop(StopCause why, String detail) {
    if (why == StopCause.SHUTDOWN) {
      if (process == null || phase == Phase.SILENT) {
        // The next manager decides.
        return false;
      }
      shuttingDown = true;
    }
    return (isManager() || process != null) && beginStop(why, detail);
  }

  /**
   * Stops the process unless something vetoes it.
   *
   * @param usesBefore what {@link #uses} returned when the caller found the process unused
   * @return whether the stop has begun
   */
  public CompletableFuture<Boolean> stopIfUnused(StopCause why, String detail, long usesBefore) {
    if (phase != Phase.SERVING
        || held
        || uses != usesBefore
        || now.session.isEmpty()
        || (why == StopCause.DRAIN && now.nowMillis - busyMillis < QUIET_MILLIS)) {
      return CompletableFuture.completedFuture(false);
    }
    enter(Phase.QUIETING);
    cause = why;
    reason = why.reason(detail);
    usesWhenAsked = usesBefore;
    return nextPhase.handle((next, failure) -> next == Phase.STOPPING && cause == why);
  }

  /** Completes when the present takeover or stop has ended; fails if an attempt fails. */
  public CompletableFuture<Phase> settled() {
    return phase == Phase.ADOPTING || phase == Phase.STOPPING
        ? nextPhase
        : CompletableFuture.completedFuture(phase);
  }

  // Second step: observations and outcomes.

  void tick() {
    commitFailed = false;
    workDue = true;
  }

  /** The process has reported that it ends, as after SIGTERM. Zeppelin then closes its group. */
  public void exits() {
    exiting = true;
  }

  /** The result of a check whether the process lives, or its exit. */
  public void probed(Outcome outcome) {
    if (outcome == Outcome.REFUSED) {
      exited = true;
    }
    if (process == null || !(isServing() || phase == Phase.SILENT)) {
      return;
    }
    if (outcome == Outcome.REFUSED) {
      beginStop(StopCause.EXITED, machine());
    } else if (outcome == Outcome.UNKNOWN) {
      noAnswer();
    } else if (phase == Phase.SILENT) {
      serve();
    } else {
      answers = true;
    }
  }

  /** The success of {@link Kind#TAKE_OVER} or {@link Kind#ACCEPT}. */
  public void connected(Effect<P> effect, P connection, boolean pid) {
    if (effect != work) {
      previousConnections.add(connection);
      return;
    }
    work = null;
    process = connection;
    hasPid = pid;
    answers = true;
    if (phase != Phase.STOPPING) {
      serve();
    }
  }

  /**
   * The outcome of any other effect.
   *
   * @param failure for those who wait; null if there is no message
   */
  public void finished(Effect<P> effect, Outcome outcome, Exception failure) {
    if (effect == commit) {
      commit = null;
      committed(effect, outcome, failure);
    } else if (effect == work) {
      work = null;
      worked(effect.kind, outcome, failure);
    }
  }

  private void committed(Effect<P> effect, Outcome outcome, Exception failure) {
    if (outcome == Outcome.DONE) {
      if (!changes.isEmpty() && changes.peek().attempt == effect) {
        changes.remove().reply.complete(null);
      }
    } else if (!deleted && entry.version() == effect.entry.version()) {
      commitFailed = true;
      failChanges(failure);
      if (phase != Phase.QUIETING && !shuttingDown && !hasEnded()) {
        fail(failure);
      }
    }
  }

  private void worked(Kind kind, Outcome outcome, Exception failure) {
    switch (kind) {
      case TAKE_OVER:
      case ACCEPT:
        if (outcome == Outcome.REFUSED) {
          exited = true;
          beginStop(
              StopCause.LOST,
              "the process on "
                  + machine()
                  + " has ended with its server "
                  + (stored().isSilent() && stored().isSetLauncher()
                      ? stored().getLauncher()
                      : previousManager));
        } else if (phase != Phase.STOPPING) {
          noAnswer();
        }
        break;
      case PROBE:
        probed(outcome);
        break;
      case HOLD:
        held = true;
        if (phase == Phase.QUIETING) {
          busyMillis = now.nowMillis;
          enter(outcome == Outcome.DONE && uses == usesWhenAsked ? Phase.STOPPING : Phase.SERVING);
        }
        break;
      case RESUME:
      case DIVERT:
        held = false;
        break;
      case CLOSE:
        step = Step.KILL;
        break;
      case KILL:
      case RETIRE:
        if (outcome == Outcome.DONE || deleted) {
          step = Step.FORGET;
        } else if (!isManager()) {
          release();
        } else {
          workDue = false;
          fail(failure);
        }
        break;
      default:
        step = Step.DONE;
        break;
    }
  }

  // Transitions.

  private void enter(Phase next) {
    phase = next;
    step = Step.ANNOUNCE;
    workDue = next != Phase.SERVING;
    if (work != null && (work.kind == Kind.PROBE || next == Phase.RELEASED)) {
      work = null;
    }
    reply().complete(next);
  }

  private void adopt(boolean byOffer) {
    takenVersion = entry.version();
    previousManager = stored().getManager();
    exited = false;
    offered = byOffer && !stored().isSilent();
    answers = true;
    overdue = false;
    enter(Phase.ADOPTING);
  }

  private void serve() {
    answers = true;
    overdue = false;
    busyMillis = now.nowMillis;
    if (exited) {
      beginStop(StopCause.EXITED, machine());
    } else if (now.view.version(Schema.SETTINGS, stored().getSettingId()) > ref.getEpoch()) {
      beginStop(StopCause.SETTING_CHANGED, "");
    } else {
      enter(Phase.SERVING);
    }
  }

  private void noAnswer() {
    if (answers) {
      answers = false;
      silentSinceMillis = now.nowMillis;
    }
    long silentMillis = now.nowMillis - silentSinceMillis;
    if (now.session.isPresent() && (process == null || silentMillis >= SUSPECT_MILLIS)) {
      if (overdue || expendable.test(now.view, entry)) {
        String time = overdue ? " for " + Words.time(Duration.ofMillis(silentMillis)) : "";
        beginStop(StopCause.LOST, "the process on " + machine() + " did not answer" + time);
        return;
      }
      enter(Phase.SILENT);
    }
    workDue = false;
  }

  private boolean beginStop(StopCause why, String detail) {
    if (phase == Phase.STOPPING) {
      return false;
    }
    cause = why;
    reason =
        exiting && why == StopCause.RESTART
            ? StopCause.EXITED.reason(machine())
            : why.reason(detail);
    enter(Phase.STOPPING);
    return true;
  }

  private void release() {
    if (process != null) {
      if (address != null && !hasEnded()) {
        emit(Kind.LET_GO, null, process);
      }
      previousConnections.add(process);
    }
    process = null;
    address = null;
    cause = null;
    reason = null;
    // Servers release held runs by themselves after some seconds.
    held = false;
    enter(Phase.RELEASED);
  }

  // Third step: begin what the phase lacks.

  void advance() {
    if (held && work == null) {
      begin(
          phase == Phase.STOPPING && cause.veto != StopCause.Veto.NONE ? Kind.DIVERT : Kind.RESUME);
    }
    switch (phase) {
      case LAUNCHING:
        write(address);
        break;
      case ADOPTING:
        if (!hasOwnSession()) {
          write(unchanged -> {});
        } else if (workDue) {
          begin(offered ? Kind.ACCEPT : Kind.TAKE_OVER);
        }
        break;
      case SERVING:
      case QUIETING:
      case SILENT:
        advanceRunning();
        break;
      case STOPPING:
        advanceStop();
        break;
      default:
        break;
    }
    if (!isServing() || now.session.isEmpty()) {
      failChanges(null);
    }
    if (phase == Phase.RELEASED && deleted) {
      previousConnections.forEach(previous -> emit(Kind.DISCONNECT, null, previous));
      previousConnections.clear();
    }
  }

  private void advanceRunning() {
    if (phase == Phase.SILENT && !stored().isSilent()) {
      write(it -> it.setSilent(true));
    } else if (phase != Phase.SILENT && stored().isSilent()) {
      write(it -> it.setSilent(false));
    } else if (!hasOwnSession()) {
      write(unchanged -> {});
    } else if (isServing() && !changes.isEmpty() && canCommit()) {
      write(changes.peek().edit);
      changes.peek().attempt = commit;
    }

    if (phase == Phase.QUIETING) {
      begin(Kind.HOLD);
    } else if (workDue && work == null && (process == null ? hasOwnSession() : !hasPid)) {
      workDue = false;
      begin(process == null ? Kind.TAKE_OVER : Kind.PROBE);
    }
  }

  private void advanceStop() {
    if (step == Step.ANNOUNCE && !held) {
      boolean impossible = shuttingDown && commit == null && !canCommit();
      if (!isManager()
          || cause == StopCause.EXITED
          || impossible
          || (isAnnounced() && (process != null || hasOwnSession()))) {
        step = work == null ? Step.CLOSE : step;
      } else {
        write(this::announce);
      }
    }
    if (step == Step.CLOSE && work == null) {
      boolean mayWait = cause.close == StopCause.Close.YES && !deleted;
      if (process != null
          && !stored().isSilent()
          && !exited
          && (mayWait || stored().isExisting())) {
        begin(Kind.CLOSE);
      } else {
        step = Step.KILL;
      }
    }
    if (step == Step.KILL && work == null) {
      if (exited) {
        step = Step.FORGET;
      } else if (workDue) {
        begin(process != null && (hasPid || address != null) ? Kind.KILL : Kind.RETIRE);
      }
    }
    if (step == Step.FORGET) {
      begin(Kind.FORGET);
    }
    if (hasEnded() && isManager() && canCommit()) {
      commit = emit(Kind.DELETE, null, process);
    }
    if (step == Step.DONE) {
      if (!isManager()) {

        release();
      } else if (commit == null || shuttingDown) {
        // The caller does not wait for a majority.
        reply().complete(phase);
      }
    }
  }

  private void announce(ProcessEntry value) {
    value.setState(ProcessState.STOPPING);
    if (cause.runs == StopCause.Runs.FAIL_WITH_REASON) {
      value.setLost(reason);
    }
  }

  private boolean canCommit() {
    return commit == null && !commitFailed && now.session.isPresent();
  }

  /** Each write also names this server and its present session as the manager. */
  private void write(Consumer<ProcessEntry> edit) {
    if (canCommit()) {
      ProcessEntry next = stored().deepCopy();
      edit.accept(next.setManager(now.server).setManagerSession(now.session.get()));
      commit = emit(Kind.WRITE, next, process);
    }
  }

  private void begin(Kind kind) {
    if (work == null) {
      work = emit(kind, null, process);
    }
  }

  private Effect<P> emit(Kind kind, ProcessEntry next, P connection) {
    Effect<P> effect = new Effect<>(kind, ref, entry, next, connection, cause, reason);
    effects.accept(effect);
    return effect;
  }

  private CompletableFuture<Phase> reply() {
    CompletableFuture<Phase> waiting = nextPhase;
    nextPhase = new CompletableFuture<>();
    return waiting;
  }

  private void fail(Exception failure) {
    reply().completeExceptionally(orUnavailable(failure));
  }

  private void failChanges(Exception failure) {
    while (!changes.isEmpty()) {
      changes.remove().reply.completeExceptionally(orUnavailable(failure));
    }
  }

  private Exception orUnavailable(Exception failure) {
    return failure != null
        ? failure
        : refusal().orElseGet(() -> new UnavailableException(now.server + " has no session"));
  }

  // State.

  private ProcessEntry stored() {
    return entry.value();
  }

  private String machine() {
    return machineOf(stored());
  }

  /** The host name of the server that has started the process; otherwise its address. */
  public static String machineOf(ProcessEntry process) {
    return process.isSetLauncher() ? Membership.host(process.getLauncher()) : process.getHost();
  }

  private boolean isStarted() {
    return entry != null && !deleted && stored().isSetHost();
  }

  private boolean isManager() {
    return isStarted() && stored().getManager().equals(now.server);
  }

  private boolean hasOwnSession() {
    return now.session.filter(stored().getManagerSession()::equals).isPresent();
  }

  private boolean isAnnounced() {
    return stored().getState() == ProcessState.STOPPING;
  }

  boolean isOver() {
    return phase == Phase.RELEASED && commit == null && previousConnections.isEmpty();
  }

  /** True if a stop has ended the process, and only reports are left. */
  public boolean hasEnded() {
    return phase == Phase.STOPPING && (step == Step.FORGET || step == Step.DONE);
  }

  /** False for a process that this server has launched, or has kept over its own restart. */
  public boolean isFromAnotherServer() {
    return previousManager != null && !previousManager.equals(now.server);
  }

  public boolean isServing() {
    return phase == Phase.SERVING || phase == Phase.QUIETING;
  }

  /** True from the first attempt without an answer, while the process is kept. */
  public boolean isUnanswering() {
    return !answers && (isServing() || phase == Phase.SILENT);
  }

  public ProcessRef ref() {
    return ref;
  }

  public Phase phase() {
    return phase;
  }

  /** The last entry that has named this server, or else the last of all. Do not modify. */
  public Row<ProcessEntry> entry() {
    return ownEntry == null ? entry : ownEntry;
  }

  /** Empty while this server is not connected as the manager. */
  public Optional<P> process() {
    return Optional.ofNullable(process);
  }

  /** Null unless the phase is {@link Phase#STOPPING}. */
  public String stopReason() {
    return phase == Phase.STOPPING ? reason : null;
  }

  /** Changes before any server sends a run to the process. */
  public long uses() {
    return uses;
  }

  /** For people to read; 0 if this server has seen no run. */
  public long lastUseWallMillis() {
    return lastUseWallMillis;
  }
}

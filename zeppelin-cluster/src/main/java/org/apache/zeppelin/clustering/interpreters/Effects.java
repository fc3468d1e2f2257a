// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.zeppelin.clustering.interpreters.life.Effect;
import org.apache.zeppelin.clustering.interpreters.life.Effect.Outcome;
import org.apache.zeppelin.clustering.interpreters.life.StopCause;
import org.apache.zeppelin.clustering.metadata.Blocking;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.ProcessEntry;
import org.apache.zeppelin.clustering.metadata.wire.Result;
import org.apache.zeppelin.clustering.metadata.wire.ResultCode;
import org.apache.zeppelin.clustering.probe.Probe;
import org.apache.zeppelin.clustering.rpc.wire.ProcessRef;
import org.apache.zeppelin.clustering.rpc.wire.ProcessUsage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Does the blocking work that the lives of processes request. Decides nothing. Thread-safe. */
final class Effects {
  private static final Logger LOGGER = LoggerFactory.getLogger(Effects.class);

  private final Metadata metadata;
  private final LocalInterpreters local;
  private final Handles handles;
  private final TerminationBroadcaster terminations;
  private final ProcessEnds ends;
  private final ProcessRuns runs;
  private final Supplier<UseCheck> useCheck;

  Effects(
      Metadata metadata,
      LocalInterpreters local,
      Handles handles,
      TerminationBroadcaster terminations,
      ProcessRuns runs,
      Supplier<UseCheck> useCheck) {
    this.metadata = metadata;
    this.local = local;
    this.handles = handles;
    this.terminations = terminations;
    this.ends = new ProcessEnds(metadata);
    this.runs = runs;
    this.useCheck = useCheck;
  }

  /**
   * Executes the effect. An exception means that the outcome is unknown.
   *
   * @param connected receives the process that a takeover has connected to
   */
  Outcome execute(Effect<ManagedProcess> effect, Consumer<LocalProcess> connected)
      throws IOException {
    ProcessRef ref = effect.ref;
    switch (effect.kind) {
      case WRITE:
        return write(effect.entry, effect.next);
      case DELETE:
        return effect.cause == StopCause.UNUSED
            ? commit(ProcessCommands.remove(effect.entry))
            : delete(effect.entry, effect.reason);
      case TAKE_OVER:
      case ACCEPT:
        return connect(effect.entry, effect.kind == Effect.Kind.TAKE_OVER, connected);
      case PROBE:
        return outcome(effect.process.process().probe());
      case HOLD:
        return useCheck.get().hold(effect.entry, effect.cause.veto)
            ? Outcome.DONE
            : Outcome.REFUSED;
      case RESUME:
      case DIVERT:
        useCheck.get().release(ref, effect.kind == Effect.Kind.DIVERT);
        break;
      case CLOSE:
        close(effect);
        break;
      case KILL:
        effect.process.process().stop();
        break;
      case RETIRE:
        retire(effect.entry);
        break;
      case FORGET:
        terminations.ofProcess(ref, "its process has ended");
        break;
      case LET_GO:
        local
            .groups()
            .forget(
                ref.getInterpreterGroupId(), ref.getEpoch(), "another server has taken it over");
        break;
      case DISCONNECT:
      default:
        effect.process.process().disconnect();
        break;
    }
    return Outcome.DONE;
  }

  static Outcome outcome(Probe.Outcome probe) {
    if (probe == Probe.Outcome.ANSWERS) {
      return Outcome.DONE;
    }
    return probe == Probe.Outcome.REFUSED ? Outcome.REFUSED : Outcome.UNKNOWN;
  }

  /** A conflict can concern only the mark of a warm process, which any server may change. */
  Outcome write(Row<ProcessEntry> entry, ProcessEntry next) {
    List<Command> commands = ProcessCommands.write(metadata.local(), entry, next);
    Outcome outcome = commit(commands);
    return outcome == Outcome.REFUSED
            && metadata.local().version(Schema.PROCESSES, entry.id()) == entry.version()
            && !commands.equals(ProcessCommands.write(metadata.local(), entry, next))
        ? write(entry, next)
        : outcome;
  }

  /** Deletes the entry of a process that has ended, and records why. */
  Outcome delete(Row<ProcessEntry> entry, String reason) {
    List<Command> commands = new ArrayList<>(ProcessCommands.remove(entry));
    if (!WarmProcesses.isUnused(metadata.local(), entry)) {
      String group = entry.value().getInterpreterGroupId();
      ProcessUsage usage =
          new ProcessUsage(false, new HashSet<>(runs.notesOf(group)), runs.usersOf(group));
      commands.addAll(ends.record(entry, reason, System.currentTimeMillis(), usage));
    }
    return commit(commands);
  }

  /** Returns when the local view has the change, or that which has caused the conflict. */
  private Outcome commit(List<Command> commands) {
    Result result = Blocking.await(metadata.commit(commands));
    if (result.getCode() != ResultCode.OK) {
      metadata.latest();
      return Outcome.REFUSED;
    }
    Blocking.await(metadata.applied(result.getIndex()));
    return Outcome.DONE;
  }

  private Outcome connect(Row<ProcessEntry> entry, boolean lost, Consumer<LocalProcess> connected)
      throws IOException {
    ProcessEntry process = entry.value();
    Handle handle = handles.of(entry);
    Outcome outcome = hasLostItsAddress(entry) ? Outcome.REFUSED : outcome(handle.probe());
    if (outcome == Outcome.DONE) {
      if (!handle.acquire(lost)) {
        return Outcome.UNKNOWN;
      }
      connected.accept(local.adopt(process, lost));
    }
    return outcome;
  }

  private void close(Effect<ManagedProcess> effect) {
    boolean cancels =
        effect.cause.runs != StopCause.Runs.UNTOUCHED && !effect.process.process().existing();
    Runnable cancel = cancels ? () -> terminations.ofRuns(effect.ref) : () -> {};
    String group = effect.ref.getInterpreterGroupId();
    try {
      if (WarmUps.runsIn(metadata.local(), group)) {
        // No paragraph has run, and Zeppelin 0.10 would first wait for the opening to end.
        cancel.run();
      } else if (effect.process.process().probe() == Probe.Outcome.ANSWERS) {
        effect.process.closeSessions(cancel);
      }
    } catch (RuntimeException e) {
      LOGGER.warn("Interpreters not closed group={}: {}", group, e.getMessage(), e);
    }
  }

  /** Calls the address only while the entry reserves it for this process. */
  void retire(Row<ProcessEntry> entry) throws IOException {
    if (metadata.local().version(Schema.PROCESSES, entry.id()) != entry.version()) {
      throw new IOException("The entry of " + entry.id() + " has changed during the stop");
    }
    if (!hasLostItsAddress(entry)) {
      handles.of(entry).end();
    }
  }

  /** A newer process at the same address proves that this one has ended. */
  private boolean hasLostItsAddress(Row<ProcessEntry> entry) {
    ProcessEntry process = entry.value();
    return metadata.local().rows(Schema.PROCESSES).stream()
        .filter(other -> other.epoch() > entry.epoch())
        .map(Row::value)
        .anyMatch(
            other ->
                process.getHost().equals(other.getHost()) && process.getPort() == other.getPort());
  }
}

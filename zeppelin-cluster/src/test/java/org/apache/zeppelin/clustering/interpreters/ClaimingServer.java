// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters;

import static org.apache.zeppelin.clustering.interpreters.ClaimSimulation.GROUP;
import static org.apache.zeppelin.clustering.interpreters.ClaimSimulation.KEY;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.apache.zeppelin.clustering.fixtures.Sample;
import org.apache.zeppelin.clustering.interpreters.ClaimSimulation.Defect;
import org.apache.zeppelin.clustering.interpreters.ClaimSimulation.Running;
import org.apache.zeppelin.clustering.interpreters.life.Effect;
import org.apache.zeppelin.clustering.interpreters.life.Effect.Outcome;
import org.apache.zeppelin.clustering.interpreters.life.Lives;
import org.apache.zeppelin.clustering.interpreters.life.ProcessLife;
import org.apache.zeppelin.clustering.interpreters.life.Situation;
import org.apache.zeppelin.clustering.interpreters.life.StopCause;
import org.apache.zeppelin.clustering.metadata.Commands;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.ExpireSessionCommand;
import org.apache.zeppelin.clustering.metadata.wire.ProcessEntry;
import org.apache.zeppelin.clustering.metadata.wire.ProcessState;
import org.apache.zeppelin.clustering.metadata.wire.Result;
import org.apache.zeppelin.clustering.metadata.wire.ResultCode;
import org.apache.zeppelin.clustering.rpc.wire.ProcessRef;
import org.apache.zeppelin.clustering.rpc.wire.StaleException;
import org.apache.zeppelin.clustering.shaded.thrift.TException;

/**
 * A server of the {@link ClaimSimulation} on its own machine. It sends the requests of users, and
 * executes the effects of its lives on simulated processes, whose port is their epoch.
 */
final class ClaimingServer {
  private static final GroupRequest REQUEST = Sample.request(GROUP, "user", "note");

  private final ClaimSimulation world;
  private final String id;
  private final List<CompletableFuture<?>> replies = new ArrayList<>();
  private final List<Running> connections = new ArrayList<>();

  /** Null after a crash. */
  private Lives<Running> lives;

  private MetadataView view;
  private String session = "";
  private int sessions;
  boolean plugged;
  boolean ran;

  ClaimingServer(ClaimSimulation world, String id) {
    this.world = world;
    this.id = id;
  }

  /** Plugs the machine in, and starts the server or opens a new session if necessary. */
  void recover() {
    plugged = true;
    if (lives == null || world.state().session(session).isEmpty()) {
      session = id + "#" + ++sessions;
      world.commit(List.of(Commands.open(session, id)));
    }
    if (lives == null) {
      view = world.state();
      lives =
          new Lives<>(
              ClaimSimulation.GRACE_MILLIS,
              Supervisor::isExpendable,
              effect -> later(() -> execute(effect)),
              life -> {});
    }
  }

  /** The JVM dies. Its processes keep running, and its session stays open until {@link #expire}. */
  void crash() {
    lives = null;
    replies.clear();
    connections.clear();
  }

  void expire() {
    world.commit(List.of(Command.expireSession(new ExpireSessionCommand(session, "silent"))));
  }

  boolean answers() {
    return lives != null && plugged;
  }

  int managed() {
    return lives.managed().size();
  }

  void requireNothingLeft() {
    assertTrue("a caller waits for ever", replies.stream().allMatch(CompletableFuture::isDone));
    long epoch = world.state().row(Schema.PROCESSES, GROUP).orElseThrow().epoch();
    assertTrue("a connection is left", connections.stream().allMatch(it -> it.epoch == epoch));
  }

  private void later(Runnable step) {
    world.later(untilCrash(step));
  }

  private Runnable untilCrash(Runnable step) {
    Lives<Running> mine = lives;
    return () -> {
      if (lives == mine) {
        step.run();
      }
    };
  }

  private Situation now() {
    if (plugged && (world.healed || world.random.nextInt(3) == 0)) {
      view = world.state();
    }
    Optional<String> lease =
        Optional.of(session).filter(it -> world.state().session(it).isPresent());
    return new Situation(id, lease, view, world.nowMillis);
  }

  private void tell(ProcessRef ref, Consumer<ProcessLife<Running>> event) {
    lives.tell(ref, now(), event);
  }

  private Optional<Row<ProcessEntry>> read() {
    view = world.state();
    return view.row(Schema.PROCESSES, GROUP);
  }

  void tick() {
    if (lives != null) {
      lives.tick(now(), world.random.nextBoolean());
    }
  }

  // Requests of users.

  void runParagraph() {
    if (!answers()) {
      return;
    }
    Optional<Row<ProcessEntry>> entry = read();
    switch (ClaimDecision.of(entry, it -> view.session(it).isPresent())) {
      case CLAIM:
        later(this::claim);
        break;
      case ATTACH:
        later(() -> send(entry.get()));
        break;
      case WAIT:
        ProcessEntry waited = entry.get().value();
        if (!waited.isSetHost()
            && waited.getManager().equals(id)
            && (world.healed || world.fails(4))) {
          // The start has timed out, but may still be under way.
          later(() -> world.commit(ProcessCommands.remove(entry.get())));
        }
        break;
      default:
        tell(
            ProcessCommands.ref(entry.get()),
            life -> {
              life.takeOver();
              replies.add(life.settled());
            });
        break;
    }
  }

  private void claim() {
    List<Command> commands = new ArrayList<>(ProcessCommands.claim(REQUEST, id, session));
    if (world.defect == Defect.CLAIM_WITHOUT_COMPARE) {
      commands.add(1, Commands.delete(KEY));
    }
    ClaimingServer target = world.anyServer();
    if (world.commit(commands).getCode() == ResultCode.OK && target.answers()) {
      Row<ProcessEntry> claim = target.read().orElseThrow();
      target.later(() -> target.launch(claim));
    }
  }

  private void launch(Row<ProcessEntry> claim) {
    Running process = new Running(this, claim.epoch());
    world.processes.put(process.epoch, process);
    LocalProcess local = new FakeWorld.FakeProcess(id, GROUP, (int) process.epoch, false, () -> {});
    tell(
        ProcessCommands.ref(claim),
        life ->
            replies.add(
                life.launched(claim, connect(process), true, ProcessCommands.address(local, 0))));
  }

  private Running connect(Running process) {
    connections.add(process);
    if (process.machine == this) {
      process.onExit.add(
          untilCrash(
              () ->
                  tell(
                      new ProcessRef(GROUP, process.epoch), life -> life.probed(Outcome.REFUSED))));
    }
    return process;
  }

  private void send(Row<ProcessEntry> entry) {
    String name = entry.value().getManager();
    ClaimingServer manager =
        world.servers.stream().filter(it -> it.id.equals(name)).findAny().get();
    if (!manager.answers()) {
      return;
    }
    Optional<TException> refusal =
        manager.lives.ask(
            ProcessCommands.ref(entry),
            manager.now(),
            life -> {
              life.needed();
              return world.defect == Defect.UNCOUNTED_RUN ? life.refusal() : life.use(1);
            });
    Running process = world.processes.get(entry.epoch());
    if (refusal.isPresent()) {
      if (refusal.get() instanceof StaleException || world.defect == Defect.SILENT_ADOPTION) {
        world.commit(ProcessCommands.remove(entry));
      }
    } else if (world.state().version(KEY) == entry.version() && process.alive) {
      // A run that a former manager has admitted is found by the hold at its server instead.
      ran = true;
      process.runs++;
      world.later(() -> world.later(() -> process.runs--));
    }
  }

  /** Asks for a stop, a change or a handover. */
  void request() {
    if (lives == null || lives.managed().isEmpty()) {
      return;
    }
    ProcessRef ref = lives.managed().get(0).ref();
    int dice = world.random.nextInt(10);
    tell(
        ref,
        life -> {
          if (dice < 1) {
            world.processes.get(ref.getEpoch()).stopRequested |= life.stop(StopCause.RESTART, "");
            replies.add(life.settled());
          } else if (dice < 4) {
            replies.add(life.stopIfUnused(StopCause.IDLE, "", life.uses()));
          } else {
            replies.add(life.change(entry -> {}).thenRun(() -> offer(ref, life.entry().version())));
          }
        });
  }

  private void offer(ProcessRef ref, long version) {
    ClaimingServer taker = world.anyServer();
    world.later(
        () -> {
          if (taker.answers()) {
            taker.read();
            taker.tell(ref, life -> life.accept(version));
          }
        });
  }

  // Effects.

  private void execute(Effect<Running> effect) {
    world.seen.add(effect.kind.name());
    Running process = world.processes.get(effect.ref.getEpoch());
    Outcome outcome = outcome(effect, process);
    if (outcome == Outcome.DONE
        && (effect.kind == Effect.Kind.TAKE_OVER || effect.kind == Effect.Kind.ACCEPT)) {
      connect(process);
      later(
          () -> tell(effect.ref, life -> life.connected(effect, process, process.machine == this)));
    } else {
      later(() -> tell(effect.ref, life -> life.finished(effect, outcome, null)));
    }
  }

  private Outcome outcome(Effect<Running> effect, Running process) {
    switch (effect.kind) {
      case WRITE:
        if (world.defect == Defect.ADDRESS_WITHOUT_FENCE
            && read().filter(it -> it.value().isSetHost()).isPresent()) {
          world.commit(List.of(Schema.PROCESSES.put(GROUP, effect.next)));
        }
        return commit(ProcessCommands.write(view, effect.entry, effect.next));
      case DELETE:
        return commit(ProcessCommands.remove(effect.entry));
      case TAKE_OVER:
      case ACCEPT:
      case PROBE:
        return probe(process);
      case HOLD:
        return process.runs == 0 && plugged ? Outcome.DONE : Outcome.REFUSED;
      case KILL:
      case RETIRE:
        return end(effect, process);
      case DISCONNECT:
        assertTrue("disconnected twice", connections.remove(effect.process));
        return Outcome.DONE;
      default:
        return Outcome.DONE;
    }
  }

  private Outcome probe(Running process) {
    if (process.machine == this || (plugged && process.machine.plugged)) {
      return process.alive ? Outcome.DONE : Outcome.REFUSED;
    }
    process.missedMillis = Math.min(process.missedMillis, world.nowMillis);
    return world.defect == Defect.SILENCE_IS_DEATH ? Outcome.REFUSED : Outcome.UNKNOWN;
  }

  private Outcome end(Effect<Running> effect, Running process) {
    assertFalse(
        "killed while its entry lets servers use it",
        world
                .state()
                .get(KEY)
                .map(
                    entry ->
                        entry.getEpoch() == process.epoch
                            && entry.getValue().getProcess().getState() == ProcessState.RUNNING)
                .orElse(false)
            && !process.stopRequested);
    if (world.fails(8)) {
      return Outcome.UNKNOWN;
    }
    if (probe(process) == Outcome.UNKNOWN) {
      process.givenUp = true;
    } else if (effect.kind == Effect.Kind.KILL || world.defect != Defect.NO_RETIRE) {
      world.kill(process);
    }
    return Outcome.DONE;
  }

  private Outcome commit(List<Command> commands) {
    if (!plugged || world.fails(6)) {
      if (world.random.nextBoolean()) {
        world.commitMuchLater(commands);
      }
      return Outcome.UNKNOWN;
    }
    Result result = world.commit(commands);
    read();
    return result.getCode() == ResultCode.OK ? Outcome.DONE : Outcome.REFUSED;
  }
}

// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.zeppelin.clustering.metadata.Commands;
import org.apache.zeppelin.clustering.metadata.Format;
import org.apache.zeppelin.clustering.metadata.state.ApplyResult;
import org.apache.zeppelin.clustering.metadata.state.Keys;
import org.apache.zeppelin.clustering.metadata.state.MetadataState;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.LogRecord;
import org.apache.zeppelin.clustering.metadata.wire.ProcessEntry;
import org.apache.zeppelin.clustering.metadata.wire.ProcessState;
import org.apache.zeppelin.clustering.metadata.wire.Request;
import org.apache.zeppelin.clustering.metadata.wire.RequestId;
import org.apache.zeppelin.clustering.metadata.wire.Result;

/**
 * Simulates servers that all need the process of one interpreter group, in an order that the seed
 * determines. The replicated state, the commands, {@link ClaimDecision} and the lives of processes
 * are the real ones. Effects and their outcomes are delayed, views lag, commits time out and are
 * applied later, servers crash, and machines fall silent.
 */
final class ClaimSimulation {
  static final long GRACE_MILLIS = 30_000;
  static final String GROUP = "sample-shared_process";
  static final String KEY = Keys.process(GROUP);

  /** Defects that a test switches on to check that the simulation detects them. */
  enum Defect {
    NONE,
    /** The address is written without a compare-and-set on the claim. */
    ADDRESS_WITHOUT_FENCE,
    /** A claim is written even if there is another one. */
    CLAIM_WITHOUT_COMPARE,
    /** The entry of a lost manager is deleted without ending its process first. */
    NO_RETIRE,
    /** A manager that is not ready reports to other servers that it has no process. */
    SILENT_ADOPTION,
    /** No answer counts as proof of the end. */
    SILENCE_IS_DEATH,
    /** A run is sent without being counted. */
    UNCOUNTED_RUN
  }

  /** An interpreter process. */
  static final class Running {
    final ClaimingServer machine;
    final long epoch;
    final List<Runnable> onExit = new ArrayList<>();
    boolean alive = true;
    boolean stopRequested;
    int runs;

    /** When a server first got no answer from it. */
    long missedMillis = Long.MAX_VALUE;

    /** It was stopped while no server could reach it. */
    boolean givenUp;

    Running(ClaimingServer machine, long epoch) {
      this.machine = machine;
      this.epoch = epoch;
    }
  }

  final Random random;
  final Defect defect;
  final List<ClaimingServer> servers = new ArrayList<>();
  final Map<Long, Running> processes = new TreeMap<>();

  /** What has happened, to show that a run proves something. */
  final Set<String> seen = new TreeSet<>();

  long nowMillis;
  boolean healed;
  private final List<Runnable> pending = new ArrayList<>();
  private final List<Runnable> lateCommits = new ArrayList<>();
  private MetadataState state = MetadataState.empty();

  ClaimSimulation(long seed, int serverCount, Defect defect) {
    this.random = new Random(seed);
    this.defect = defect;
    commit(List.of(Commands.raise(Format.UNDERSTOOD, "test")));
    for (int i = 0; i < serverCount; i++) {
      servers.add(new ClaimingServer(this, "s" + i + ":6000"));
      servers.get(i).recover();
    }
  }

  /** Runs the turns, and then ends all faults. Returns the first violation. */
  Optional<String> run(int turns) {
    try {
      for (int turn = 0; turn < turns; turn++) {
        step();
      }
      heal();
      return Optional.empty();
    } catch (AssertionError e) {
      return Optional.of(e.getMessage());
    }
  }

  private void step() {
    ClaimingServer server = anyServer();
    int dice = random.nextInt(400);
    if (dice < 2) {
      server.crash();
    } else if (dice < 5) {
      server.plugged = false;
    } else if (dice < 6) {
      processes.values().forEach(this::kill);
    } else if (dice < 7 || (dice < 30 && !server.answers())) {
      server.expire();
    } else if (dice < 36) {
      server.recover();
    } else if (dice < 44) {
      runOne(lateCommits);
    } else if (dice < 100) {
      nowMillis += 2_000;
      server.tick();
    } else if (dice < 150) {
      server.runParagraph();
    } else if (dice < 170) {
      server.request();
    } else {
      runOne(pending);
    }
  }

  private void heal() {
    healed = true;
    lateCommits.forEach(Runnable::run);
    servers.forEach(ClaimingServer::recover);
    for (int round = 0; round < 6; round++) {
      for (ClaimingServer server : servers) {
        server.ran = false;
        server.tick();
        server.runParagraph();
        for (int steps = 0; !pending.isEmpty(); steps++) {
          assertTrue("effects are repeated without a pause", steps < 1_000);
          runOne(pending);
        }
      }
    }
    assertTrue("a server cannot run: " + state.get(KEY), servers.stream().allMatch(s -> s.ran));
    assertFalse(
        "the process stays silent", state.get(KEY).get().getValue().getProcess().isSilent());
    assertEquals("managers", 1, servers.stream().mapToInt(ClaimingServer::managed).sum());
    servers.forEach(ClaimingServer::requireNothingLeft);
  }

  private void runOne(List<Runnable> steps) {
    if (!steps.isEmpty()) {
      steps.remove(random.nextInt(steps.size())).run();
    }
  }

  ClaimingServer anyServer() {
    return servers.get(random.nextInt(servers.size()));
  }

  /** True once in so many calls, as long as there are faults. */
  boolean fails(int calls) {
    return !healed && random.nextInt(calls) == 0;
  }

  void later(Runnable step) {
    pending.add(step);
  }

  void commitMuchLater(List<Command> commands) {
    lateCommits.add(() -> commit(commands));
  }

  void kill(Running process) {
    if (process.alive) {
      process.alive = false;
      process.onExit.forEach(this::later);
    }
  }

  MetadataState state() {
    return state;
  }

  /** Checks promises 1 and 13 at each change of the entry. */
  Result commit(List<Command> commands) {
    Optional<ProcessEntry> before = started();
    long index = state.index() + 1;
    Request request = new Request(new RequestId("client", index, index), commands);
    ApplyResult applied = state.apply(new LogRecord(request, 0), 1, index);
    state = applied.state();
    Running process = before.map(entry -> processes.get((long) entry.getPort())).orElse(null);
    if (process != null && process.alive) {
      Optional<ProcessEntry> after = started().filter(entry -> entry.getPort() == process.epoch);
      assertTrue("the entry of a live process is gone", after.isPresent() || process.givenUp);
      if (after.filter(ProcessEntry::isSetLost).isPresent()) {
        assertTrue(
            "given up within the grace time", nowMillis - process.missedMillis >= GRACE_MILLIS);
        seen.add("given up");
      } else if (after.filter(entry -> entry.getState() == ProcessState.STOPPING).isPresent()) {
        assertTrue("stopped during a run", process.stopRequested || process.runs == 0);
      } else if (before.get().isSilent() && after.filter(entry -> !entry.isSilent()).isPresent()) {
        seen.add("returned");
      }
    }
    return applied.results().get(0);
  }

  private Optional<ProcessEntry> started() {
    return state
        .get(KEY)
        .map(entry -> entry.getValue().getProcess())
        .filter(ProcessEntry::isSetHost);
  }
}

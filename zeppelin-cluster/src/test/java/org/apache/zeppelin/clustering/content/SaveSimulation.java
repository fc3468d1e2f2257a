// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.content;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.metadata.Commands;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.state.Keys;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.Entry;
import org.apache.zeppelin.clustering.metadata.wire.EntryValue;
import org.apache.zeppelin.clustering.metadata.wire.ExpireSessionCommand;
import org.apache.zeppelin.clustering.metadata.wire.StoreEntry;
import org.apache.zeppelin.clustering.segments.SegmentRef;

/**
 * Simulates servers that keep one note on their own disks. A seed determines the order of their
 * steps, of messages and of commits. Servers crash, pause, lose their sessions, and lose their
 * disks, but at most a minority of the replicas at a time. The state machine of the metadata and
 * the rules are the real ones.
 */
final class SaveSimulation {

  /** Defects that a test switches on to check that the simulation detects them. */
  enum Defect {
    NONE,
    /** A pointer is committed without the replicas that were counted for it. */
    COMMIT_WITHOUT_REPLICAS,
    /** A server with an emptied disk stores segments without a new version of the replicas. */
    EMPTIED_DISK_UNREPORTED,
    /** Segments that the present pointer does not need are deleted when they are old. */
    GARBAGE_BY_AGE
  }

  private static final int SERVERS = 5;

  /** Longest delay of a message, and longest pause of a server, in turns. */
  static final int MAX_DELAY = 400;

  final Random random;
  final Defect defect;
  final SimulatedLog log = new SimulatedLog();
  final List<SimulatedServer> servers = new ArrayList<>();

  /** Servers that have lost their disk and do not have everything again. */
  final Set<String> emptied = new HashSet<>();

  /** By server, the log index up to which it lacked nothing. */
  final Map<String, Long> complete = new HashMap<>();

  private final List<Message> messages = new ArrayList<>();
  private List<String> voters;
  private int turn;
  private int edits;
  private int losses;
  private int replacements;

  private static final class Message {
    /** Null for a request to the metadata. */
    final SimulatedServer to;

    final int life;
    final int arrival;
    final Runnable action;

    Message(SimulatedServer to, int arrival, Runnable action) {
      this.to = to;
      this.arrival = arrival;
      this.life = to == null ? 0 : to.life();
      this.action = action;
    }
  }

  SaveSimulation(long seed, Defect defect) {
    this.random = new Random(seed);
    this.defect = defect;
    for (int i = 0; i < SERVERS; i++) {
      servers.add(new SimulatedServer("s" + i, this));
    }
    voters = List.of("s0", "s1", "s2");
    log.commit(
        List.of(Commands.put(Keys.NOTE_STORE, EntryValue.store(new StoreEntry("store", voters)))));
    servers.forEach(SimulatedServer::join);
  }

  /** Runs the turns. Returns the first broken invariant; empty if there is none. */
  String run(int turns) {
    while (turn < turns && log.fault().isEmpty()) {
      turn++;
      step();
      checkDisks();
    }
    return log.fault();
  }

  int turn() {
    return turn;
  }

  int nextEdit() {
    return ++edits;
  }

  /** Number of emptied disks. */
  int losses() {
    return losses;
  }

  /** Number of times that the replicas were replaced. */
  int replacements() {
    return replacements;
  }

  /** Sends a message, which arrives late, twice or never. */
  void send(SimulatedServer to, Runnable action) {
    int delay = random.nextInt(random.nextInt(10) == 0 ? MAX_DELAY : 10);
    messages.add(new Message(to, turn + delay, action));
  }

  /** Sends commands to the metadata, which apply them late or never. */
  void commitLate(List<Command> commands) {
    messages.add(new Message(null, turn + random.nextInt(MAX_DELAY), () -> log.commit(commands)));
  }

  private void step() {
    SimulatedServer server = servers.get(random.nextInt(SERVERS));
    int dice = random.nextInt(1000);
    if (dice < 3) {
      server.crash();
    } else if (dice < 6) {
      log.commit(List.of(Command.expireSession(new ExpireSessionCommand(server.session(), "x"))));
    } else if (dice < 8) {
      server.pause(random.nextInt(MAX_DELAY));
    } else if (dice < 14) {
      emptyDisk(server);
    } else if (dice < 16) {
      voters = someServers();
    } else if (dice < 17) {
      removeNote();
    } else if (dice < 50) {
      replaceReplicas(server);
    } else {
      Optional<Message> due = messages.stream().filter(this::isDue).findFirst();
      if (due.isPresent() && random.nextBoolean()) {
        deliver(due.get());
      } else {
        server.turn();
      }
    }
  }

  private List<String> someServers() {
    int first = random.nextInt(SERVERS);
    int count = 1 + random.nextInt(SERVERS);
    return servers.stream()
        .map(SimulatedServer::id)
        .filter(id -> Math.floorMod(Integer.parseInt(id.substring(1)) - first, SERVERS) < count)
        .collect(Collectors.toList());
  }

  private boolean isDue(Message message) {
    return turn >= message.arrival && (message.to == null || !message.to.isPaused());
  }

  private void deliver(Message message) {
    boolean again = message.to != null && random.nextInt(20) == 0;
    if (!again) {
      messages.remove(message);
    }
    if (random.nextInt(20) > 0 && (message.to == null || message.to.isUp(message.life))) {
      message.action.run();
    }
  }

  private void removeNote() {
    log.commit(
        List.of(
            Commands.delete(Keys.content(SimulatedLog.NOTE)),
            Commands.delete(Keys.note(SimulatedLog.NOTE))));
  }

  /** The server may have an old copy of the entry. */
  private void replaceReplicas(SimulatedServer leader) {
    leader
        .store()
        .map(
            entry ->
                new Replicas(Schema.NOTE_STORE.row(entry))
                    .follow(voters, id -> complete.getOrDefault(id, 0L)))
        .filter(commands -> !commands.isEmpty())
        .ifPresent(
            commands -> {
              List<String> before = replicas();
              log.commit(commands);
              replacements += before.equals(replicas()) ? 0 : 1;
            });
  }

  private StoreEntry store() {
    return log.latest().get(Keys.NOTE_STORE).map(Entry::getValue).orElseThrow().getStore();
  }

  private List<String> replicas() {
    return store().getReplicas();
  }

  private void emptyDisk(SimulatedServer server) {
    Set<String> lost = new HashSet<>(emptied);
    lost.add(server.id());
    StoreEntry store = store();
    boolean survives =
        isMinority(lost, store.getReplicas())
            && (!store.isSetNextReplicas() || isMinority(lost, store.getNextReplicas()));
    if (survives) {
      server.emptyDisk();
      emptied.add(server.id());
      losses++;
    }
  }

  private static boolean isMinority(Set<String> lost, Collection<String> replicas) {
    return 2 * replicas.stream().filter(lost::contains).count() < replicas.size();
  }

  /** Checks the first invariant. An emptied disk counts as if it still had everything. */
  private void checkDisks() {
    List<String> replicas = replicas();
    for (SegmentRef segment : log.needed()) {
      Set<String> missing = new HashSet<>();
      for (SimulatedServer server : servers) {
        if (!server.has(segment)) {
          missing.add(server.id());
        }
      }
      boolean lost = missing.size() == SERVERS;
      missing.removeAll(emptied);
      if (lost || !isMinority(missing, replicas)) {
        log.fail(
            segment
                + " is missing on "
                + missing
                + ", replicas: "
                + replicas
                + ", emptied disks: "
                + emptied);
      }
    }
  }

  /** Ends all sessions, and lets the servers fetch and delete what they have to. */
  String settle() {
    messages.clear();
    for (SimulatedServer server : servers) {
      log.commit(List.of(Command.expireSession(new ExpireSessionCommand(server.session(), "x"))));
    }
    servers.forEach(SimulatedServer::restart);
    servers.forEach(SimulatedServer::settle);
    Set<SegmentRef> needed = log.needed();
    for (SimulatedServer server : servers) {
      if (!server.segments().equals(needed)) {
        log.fail(server.id() + " has " + server.segments() + ", needed: " + needed);
      }
    }
    return log.fault();
  }
}

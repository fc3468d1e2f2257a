// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.simulation;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.apache.zeppelin.clustering.metadata.Commands;
import org.apache.zeppelin.clustering.metadata.Format;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.raft.SimulatedLog;
import org.apache.zeppelin.clustering.metadata.state.Keys;
import org.apache.zeppelin.clustering.metadata.state.MetadataState;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.EntryValue;
import org.apache.zeppelin.clustering.metadata.wire.LockEntry;
import org.apache.zeppelin.clustering.metadata.wire.StoreEntry;
import org.apache.zeppelin.clustering.metadata.wire.TreeCommand;
import org.apache.zeppelin.clustering.metadata.wire.TreeStep;
import org.apache.zeppelin.clustering.outside.Place;
import org.apache.zeppelin.clustering.outside.Standings;
import org.apache.zeppelin.clustering.simulation.schedule.Machine;
import org.apache.zeppelin.clustering.simulation.schedule.Scheduler;
import org.apache.zeppelin.clustering.simulation.schedule.Trace;
import org.apache.zeppelin.clustering.storage.remote.CopyMark;
import org.apache.zeppelin.clustering.storage.remote.RemoteCopy;
import org.apache.zeppelin.clustering.storage.remote.Stamp;

/**
 * Runs three servers that copy their notes to a {@link SimulatedBucket} during faults. Afterwards,
 * the storage must show what the cluster has. If nobody else writes, the cluster must then take
 * nothing from the storage. The argument is the number of steps with faults.
 *
 * <p>A seed can also roll the disks back or start a clone, and lose a server for good. No history
 * may destroy a text of another one.
 */
public final class CopyScenario implements LongConsumer, Faults.Target<CopyServer> {

  private static final int CALM_SECONDS = 120;
  private static final int CALM_CHANGES = 3;
  private static final int LOST_SECONDS = 30;
  private static final int PAUSE_NANOS = 2_000_000_000;

  private enum Accident {
    ROLLBACK,
    CLONE,
    NONE
  }

  private final Scheduler scheduler = Scheduler.current();
  private final SimulatedBucket bucket = new SimulatedBucket();
  private final Map<String, CopyServer> servers = new TreeMap<>();

  /** Only without other writers must the cluster recognise each file as its own. */
  private final boolean alone = scheduler.random(2) == 0;

  private final Accident accident =
      alone ? Accident.NONE : Accident.values()[scheduler.random(Accident.values().length)];
  private final boolean forks = accident != Accident.NONE;
  private final boolean outsiders = !alone && (!forks || scheduler.random(2) == 0);
  private final List<CopyServer> clones = new ArrayList<>();
  private CopyHistory history = new CopyHistory(new SimulatedLog(scheduler));
  private MetadataView newest = MetadataState.empty();
  private int changes;

  @Override
  public void accept(long steps) {
    history.listen(this::committed);
    ServerDisks.SERVERS.forEach(this::start);
    awaitServers();
    history.log.start();
    await("the format is not the newest", () -> newest.format().number() == Format.UNDERSTOOD);
    onAny(this::begin);
    bucket.faulty = true;
    servers.values().forEach(this::addUser);
    faultsUntil(steps / 3);
    CopyHistory disks = history.fork();
    if (accident == Accident.CLONE) {
      startClone(disks);
    }
    faultsUntil(steps / 2);
    if (accident == Accident.ROLLBACK) {
      rollBack(disks);
    }
    faultsUntil(steps * 3 / 4);
    // An administrator follows the advice of health, also on the clone.
    (clones.isEmpty() ? servers() : clones).stream().limit(1).forEach(this::takeOverSoon);
    faultsUntil(steps);
    if (scheduler.random(2) == 0) {
      loseServer();
    }
    clones.forEach(clone -> clone.machine().crash());
    bucket.faulty = false;
    Trace.say("no more faults");
    await("a call is still under way", () -> !bucket.hasLateCalls());
    awaitEqualCopy();
    if (alone) {
      bucket.deliverLateFiles();
      awaitEqualCopy();
    }
    // Users change most notes before a reload can take the edit of another program.
    for (int i = 0; outsiders && i < CALM_CHANGES; i++) {
      bucket.changeOutside();
      awaitEqualCopy();
    }
  }

  private void awaitEqualCopy() {
    await(
        "the copy differs",
        () -> {
          onAny(this::takeOver);
          if (!alone) {
            onAny(server -> server.copy.reload());
          }
          return isEqual();
        });
    await(
        "a plain Zeppelin would open a private note",
        () ->
            servers().stream()
                .allMatch(each -> each.machine().crashed() || each.privateNotes.hides(bucket)));
  }

  private void faultsUntil(long steps) {
    Faults<CopyServer> faults = new Faults<>(this);
    while (scheduler.steps() < steps) {
      faults.next();
      for (int i = outsiders ? scheduler.random(3) : 0; i > 0; i--) {
        bucket.changeOutside();
      }
    }
    faults.end();
    awaitServers();
  }

  private void rollBack(CopyHistory disks) {
    scheduler.count("rollback");
    if (scheduler.random(2) == 0) {
      stop(servers());
    }
    history.listen(view -> {});
    history = disks;
    newest = disks.log.snapshot();
    history.listen(this::committed);
    servers().forEach(server -> server.machine().crash());
    servers().forEach(this::restart);
    awaitServers();
    history.log.start();
  }

  private void startClone(CopyHistory disks) {
    scheduler.count("clone");
    start(
        "clone",
        disks,
        clone -> {
          clones.add(clone);
          disks.log.start();
        });
  }

  /** The others go on, and the server takes itself for the last one when it is stopped. */
  private void loseServer() {
    scheduler.count("lost server");
    CopyServer lost = servers().get(scheduler.random(servers.size()));
    scheduler.network().cut(lost.machine());
    scheduler.await(() -> false, TimeUnit.SECONDS.toNanos(scheduler.random(LOST_SECONDS)));
    stop(List.of(lost));
  }

  private void stop(List<CopyServer> stopped) {
    Set<CopyServer> running = new HashSet<>(stopped);
    for (CopyServer server : stopped) {
      server
          .machine()
          .start(
              () -> {
                server.copy.finish();
                running.remove(server);
              });
    }
    await("a stop does not end", running::isEmpty);
    stopped.forEach(server -> server.machine().crash());
  }

  private void takeOverSoon(CopyServer server) {
    server.machine().start(() -> attempt(server, this::takeOver));
  }

  private void takeOver(CopyServer server) {
    if (Standings.otherOwner(server.metadata.latest(), Place.COPY).isPresent()) {
      if (!forks) {
        scheduler.broken("The cluster has taken its own mark for that of another history");
      }
      scheduler.count("take-over");
      RemoteCopy.takeOver(server.metadata);
    }
  }

  private void begin(CopyServer server) {
    EntryValue identity = EntryValue.lock(new LockEntry("simulated", ""));
    List<String> voters = new ArrayList<>();
    servers.values().forEach(each -> voters.add(each.metadata.serverId()));
    EntryValue store = EntryValue.store(new StoreEntry("store", voters));
    server.commit(
        Commands.cas(Keys.IDENTITY, 0, identity), Commands.cas(Keys.NOTE_STORE, 0, store));
    RemoteCopy.begin(server.metadata, true);
  }

  private void committed(MetadataView view) {
    newest = view;
    PrivateNotes.check(view);
    if (alone
        && scheduler.counts().keySet().stream().anyMatch(List.of("conflict", "reload")::contains)) {
      scheduler.broken("The cluster has taken its own write for that of another program");
    }
  }

  /** A file that another program has left beside that of a note can hide it in the listing. */
  private boolean isEqual() {
    Map<String, String> paths = new TreeMap<>(newest.notes().in("/"));
    Map<String, String> listed = bucket.places();
    listed.remove(CopyMark.NOTE_ID);
    // The repetition of a write that has succeeded looks like a file that somebody has put back.
    // It stays, but must not be readable.
    listed.keySet().removeIf(id -> !paths.containsKey(id) && bucket.repeated.contains(id));
    Trace.say("notes " + paths + ", files " + listed);
    return (alone ? listed.equals(paths) : listed.keySet().equals(paths.keySet()))
        && paths.keySet().stream()
            .allMatch(
                id ->
                    Stamp.digest(CopyServer.text(newest, id))
                        .equals(
                            Stamp.digest(Objects.toString(bucket.text(id, paths.get(id)), ""))));
  }

  private void addUser(CopyServer server) {
    server
        .machine()
        .start(
            () -> {
              while (bucket.faulty) {
                attempt(server, this::change);
                scheduler.await(() -> false, scheduler.random(PAUSE_NANOS));
              }
            });
  }

  private void change(CopyServer server) throws IOException {
    List<String> ids = new ArrayList<>(server.metadata.local().notes().in("/").keySet());
    String name = "n" + ++changes;
    if (ids.size() < 3) {
      // Nothing shows which history had a file before another program has changed it.
      server.create(name, outsiders || scheduler.random(2) == 0);
      return;
    }
    String noteId = ids.get(scheduler.random(ids.size()));
    int kind = scheduler.random(12);
    if (kind < 2) {
      // Before and after its former file in a listing.
      String path = "/" + scheduler.random(100) + name;
      server.commit(Command.tree(new TreeCommand(TreeStep.MOVE_NOTE, noteId).setPath(path)));
    } else if (kind == 2) {
      server.commit(Command.tree(new TreeCommand(TreeStep.REMOVE_NOTE, noteId)));
    } else if (kind == 3) {
      server.copy.reload();
    } else {
      server.edit(noteId, name + ";" + (kind < 7 && !outsiders ? PrivateNotes.SECRET : ""));
    }
  }

  private interface Work {
    void run(CopyServer server) throws IOException;
  }

  private static boolean attempt(CopyServer server, Work work) {
    try {
      work.run(server);
      return true;
    } catch (IOException | MetadataException e) {
      Trace.say("error: " + e.getMessage());
      return false;
    }
  }

  private void awaitServers() {
    await("a server has not started", () -> servers.size() == ServerDisks.SERVERS.size());
  }

  private void onAny(Work work) {
    awaitServers();
    CopyServer server =
        servers().stream().filter(each -> !each.machine().crashed()).findFirst().orElseThrow();
    AtomicBoolean done = new AtomicBoolean();
    server
        .machine()
        .start(
            () -> {
              await("an action keeps failing", () -> attempt(server, work));
              done.set(true);
            });
    await("an action does not end", done::get);
  }

  private void await(String otherwise, BooleanSupplier condition) {
    for (int seconds = 0; !condition.getAsBoolean(); seconds++) {
      if (seconds == CALM_SECONDS) {
        scheduler.broken("No faults for " + CALM_SECONDS + " s, but " + otherwise);
      }
      scheduler.await(() -> false, TimeUnit.SECONDS.toNanos(1));
    }
  }

  private void start(String name) {
    start(name, history, server -> servers.put(name, server));
  }

  private void start(String name, CopyHistory disks, Consumer<CopyServer> started) {
    Machine machine = scheduler.machine(name);
    bucket.taken.put(machine, disks.words);
    machine.start(
        () -> {
          CopyServer server = new CopyServer(disks.log, bucket);
          started.accept(server);
          addUser(server);
        });
  }

  @Override
  public List<CopyServer> servers() {
    return new ArrayList<>(servers.values());
  }

  @Override
  public SimulatedLog log() {
    return history.log;
  }

  @Override
  public void restart(CopyServer server) {
    String name = server.machine().name();
    servers.remove(name);
    server.machine().crash();
    start(name);
  }
}

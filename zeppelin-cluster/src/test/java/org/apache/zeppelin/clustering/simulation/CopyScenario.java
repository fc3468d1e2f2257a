// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.simulation;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import org.apache.zeppelin.clustering.metadata.EntryCommands;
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
import org.apache.zeppelin.clustering.simulation.schedule.Scheduler;
import org.apache.zeppelin.clustering.simulation.schedule.Trace;
import org.apache.zeppelin.clustering.storage.remote.CopyMark;
import org.apache.zeppelin.clustering.storage.remote.RemoteCopy;
import org.apache.zeppelin.clustering.storage.remote.Stamp;

/**
 * Runs three servers that copy their notes to a {@link SimulatedBucket} during faults. Afterwards,
 * the storage must show what the cluster has. In half of the seeds, no other program writes: the
 * cluster must then take nothing from the storage. The argument is the number of steps with faults.
 */
public final class CopyScenario implements LongConsumer, Faults.Target<CopyServer> {

  private static final int CALM_SECONDS = 120;
  private static final int PAUSE_NANOS = 2_000_000_000;

  private final Scheduler scheduler = Scheduler.current();
  private final SimulatedLog log = new SimulatedLog(scheduler);
  private final SimulatedBucket bucket = new SimulatedBucket();
  private final Map<String, CopyServer> servers = new TreeMap<>();
  private final boolean alone = scheduler.random(2) == 0;
  private MetadataView newest = MetadataState.empty();
  private int changes;

  @Override
  public void accept(long steps) {
    log.listen((commands, view) -> committed(view));
    ServerDisks.SERVERS.forEach(this::start);
    await("a server has not started", () -> servers.size() == ServerDisks.SERVERS.size());
    log.start();
    await("the format is not the newest", () -> newest.format().number() == Format.UNDERSTOOD);
    onAny(this::begin);
    bucket.faulty = true;
    servers.values().forEach(this::addUser);
    Faults<CopyServer> faults = new Faults<>(this);
    while (scheduler.steps() < steps) {
      faults.next();
      for (int i = alone ? 0 : scheduler.random(3); i > 0; i--) {
        bucket.changeOutside();
      }
    }
    faults.end();
    bucket.faulty = false;
    Trace.say("no more faults");
    await("a call is still under way", () -> !bucket.hasLateCalls());
    await(
        "the copy differs",
        () -> {
          if (!alone) {
            onAny(server -> server.copy.reload());
          }
          return isEqual();
        });
  }

  private void begin(CopyServer server) {
    EntryValue identity = EntryValue.lock(new LockEntry("simulated", ""));
    List<String> voters = new ArrayList<>();
    servers.values().forEach(each -> voters.add(each.metadata.serverId()));
    EntryValue store = EntryValue.store(new StoreEntry("store", voters));
    server.commit(
        EntryCommands.set(Keys.IDENTITY, 0, identity),
        EntryCommands.set(Keys.NOTE_STORE, 0, store));
    RemoteCopy.begin(server.metadata, true);
  }

  private void committed(MetadataView view) {
    for (String noteId : view.changedSince(newest, Keys.CONTENT_PREFIX)) {
      if (view.get(Keys.content(noteId)).isPresent()) {
        bucket.taken.addAll(SimulatedBucket.words(CopyServer.text(view, noteId)));
      }
    }
    newest = view;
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
    // After a change of the writer, a late file of a removed note counts as one that was put back.
    listed.keySet().removeIf(id -> alone && !paths.containsKey(id) && bucket.late.contains(id));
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
      server.add(name, "/" + name, SimulatedBucket.note(name + ";"), false);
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
      server.edit(noteId, name + ";");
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

  private void onAny(Work work) {
    await("a server has not started", () -> servers.size() == ServerDisks.SERVERS.size());
    CopyServer server = servers.values().iterator().next();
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
    scheduler
        .machine(name)
        .start(
            () -> {
              servers.put(name, new CopyServer(log, bucket));
              addUser(servers.get(name));
            });
  }

  @Override
  public List<CopyServer> servers() {
    return new ArrayList<>(servers.values());
  }

  @Override
  public SimulatedLog log() {
    return log;
  }

  @Override
  public void restart(CopyServer server) {
    String name = server.machine().name();
    servers.remove(name);
    server.machine().crash();
    start(name);
  }
}

// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.simulation;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.Table;
import org.apache.zeppelin.clustering.notes.OwnerAction;
import org.apache.zeppelin.clustering.simulation.schedule.Scheduler;
import org.apache.zeppelin.clustering.simulation.schedule.Trace;

/**
 * Runs three servers whose users change the same notes during faults. After the faults, all users
 * must get answers again. Runs on a simulated thread; the argument is the number of steps with
 * faults.
 */
public final class Scenario implements LongConsumer {

  private static final long CALM_SECONDS = 120;

  /** Enough for an election, but too short for the end of a session. */
  private static final long COMMIT_SECONDS = 4;

  private static final int STEPS_OF_A_CHANGE = 30;

  private final Scheduler scheduler = Scheduler.current();
  private final Notes notes = new Notes();
  private final Promises promises = new Promises();
  private final Cluster cluster = new Cluster(notes, promises);
  private final Faults<SimulatedServer> faults = new Faults<>(cluster);

  @Override
  public void accept(long steps) {

    cluster.start();
    await("a server has not started", cluster::complete);
    cluster.log().start();
    await(
        "a storage is not ready",
        () -> cluster.servers().stream().allMatch(it -> it.storage.isUsable()));
    SimulatedServer first = cluster.servers().iterator().next();
    for (String noteId : notes.first()) {
      on(first, () -> first.zeppelin().create(noteId, notes.folder() + "/" + noteId, "first"));
    }
    changeBesideAPausedServer();
    removeBesideAnOwner();
    cluster.open();
    while (scheduler.steps() < steps) {
      faults.next();
    }
    faults.end();
    Trace.say("no more faults");
    await("a server has not started", cluster::complete);
    cluster.close();
    await("a user still waits for an answer", () -> cluster.users().stream().allMatch(User::ended));
    cluster.users().forEach(User::again);
    await("a user cannot change a note", () -> cluster.users().stream().allMatch(User::served));
    for (int seconds = 0; !allRunsEnded(); seconds++) {
      if (seconds == CALM_SECONDS) {
        scheduler.broken("No faults for " + seconds + " s, but a run has not ended or is missing");
      }
      scheduler.await(() -> false, TimeUnit.SECONDS.toNanos(1));
    }
    awaitNone(Schema.DRAFTS);
    await("a server's list of notes differs from the tree", this::allListTheTree);
    awaitNone(Schema.NOTE_CLAIMS);
  }

  /** Pauses a server during its change of a folder, and lets another one change the same folder. */
  private void changeBesideAPausedServer() {
    List<SimulatedServer> servers = List.copyOf(cluster.servers());
    SimulatedServer paused = servers.get(0);
    SimulatedServer other = servers.get(1);
    AtomicBoolean begun = new AtomicBoolean();
    AtomicBoolean done = new AtomicBoolean();
    paused
        .machine()
        .start(
            () -> {
              begun.set(true);
              paused.attempt(() -> paused.zeppelin().moveFolder("/f0", "/f1", Optional.empty()));
            });
    await("a thread has not started", begun::get);
    long last = scheduler.steps() + scheduler.random(STEPS_OF_A_CHANGE);
    await("no thread runs", () -> scheduler.steps() >= last);
    paused.machine().suspend(false);
    other
        .machine()
        .start(
            () ->
                done.set(
                    other.attempt(
                        () -> {
                          other.zeppelin().create(notes.newId(), "/f1/new", "first");
                          other.zeppelin().moveFolder("/f1", "/other", Optional.empty());
                        })));
    if (!scheduler.await(done::get, TimeUnit.SECONDS.toNanos(COMMIT_SECONDS))) {
      scheduler.broken("A change of the tree waits for a paused server");
    }
    paused.machine().resume();
  }

  /** Removes a folder while another server, which owns a note in it, is cut off. */
  private void removeBesideAnOwner() {
    List<SimulatedServer> servers = new ArrayList<>(cluster.servers());
    SimulatedServer owner = servers.remove(scheduler.random(servers.size()));
    SimulatedServer other = servers.get(0);
    String noteId = notes.newId();
    on(owner, () -> owner.zeppelin().create(noteId, "/removed/note", "first"));
    scheduler.network().cut(owner.machine());
    on(other, () -> other.zeppelin().removeFolder("/removed", Optional.empty()));
    on(
        owner,
        () -> {
          if (owner.call("first", noteId, SimulatedZeppelin.READ, "0")) {
            scheduler.broken("Note " + noteId + " was removed, but can be read on its owner");
          }
        });
    faults.end();
  }

  /** Runs an action on a server, and waits until it has succeeded. */
  private void on(SimulatedServer server, OwnerAction action) {
    AtomicBoolean done = new AtomicBoolean();
    server.machine().start(() -> done.set(server.attempt(action)));
    await("an action on " + server.machine() + " has failed", done::get);
  }

  private void awaitNone(Table<?> table) {
    for (int seconds = 0; !promises.newest().versions(table).isEmpty(); seconds++) {
      if (seconds == CALM_SECONDS) {
        scheduler.broken("Entries are never deleted: " + promises.newest().versions(table));
      }
      scheduler.await(() -> false, TimeUnit.SECONDS.toNanos(1));
    }
  }

  private boolean allRunsEnded() {
    return List.copyOf(cluster.servers()).stream()
        .allMatch(server -> promises.runs.allEnded(server.runs()));
  }

  private boolean allListTheTree() {
    Map<String, String> stored = promises.newest().notes().in("/");
    return cluster.servers().stream().allMatch(server -> server.zeppelin().paths().equals(stored));
  }

  private void await(String otherwise, BooleanSupplier condition) {
    if (!scheduler.await(condition, TimeUnit.SECONDS.toNanos(CALM_SECONDS))) {
      scheduler.broken("No faults for " + CALM_SECONDS + " s, but " + otherwise);
    }
  }
}

// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.simulation;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import org.apache.zeppelin.clustering.metadata.Format;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.simulation.schedule.Machine;
import org.apache.zeppelin.clustering.simulation.schedule.Scheduler;
import org.apache.zeppelin.clustering.simulation.schedule.Trace;

/**
 * Runs three servers with own storage, whose users edit, revise and run the same notes during
 * faults. Afterwards, each disk must have exactly what is needed. The argument is the number of
 * steps with faults.
 *
 * <p>It has no removed notes, imports, damaged files, faults of the log or changes of the replicas.
 * Its pages start no runs.
 */
public final class StorageScenario implements LongConsumer {

  private static final List<String> NOTES = List.of("n0", "n1", "n2", "n3");
  private static final List<String> ACTIONS =
      List.of(
          StorageZeppelin.EDIT,
          StorageZeppelin.EDIT,
          StorageZeppelin.CONFIGURE,
          StorageZeppelin.PASTE,
          StorageZeppelin.PASTE,
          StorageZeppelin.RUN,
          StorageZeppelin.RUN,
          StorageZeppelin.CANCEL,
          StorageZeppelin.REVISE);

  /** The note of each page. */
  private static final List<String> PAGES = List.of("n0", "n0", "n1");

  private static final int USERS = 2;
  private static final int PAUSE_NANOS = 2_000_000_000;
  private static final long LOOK_NANOS = TimeUnit.MILLISECONDS.toNanos(200);
  private static final long CALM_SECONDS = 120;

  private final Scheduler scheduler = Scheduler.current();
  private final StoragePromises promises = new StoragePromises();
  private final StorageCluster cluster = new StorageCluster(promises, this::addUsers);
  private final Faults<StorageServer> faults = new Faults<>(cluster);

  /** The machine of each user who is still at work. */
  private final List<Machine> users = new ArrayList<>();

  private boolean open;
  private int changes;

  @Override
  public void accept(long steps) {
    await("a server has not started", cluster::allRun);
    cluster.log().start();
    await(
        "the format is not the newest",
        () -> promises.newest().format().number() == Format.UNDERSTOOD);
    awaitRepair();
    StorageServer first = cluster.servers().get(0);
    NOTES.forEach(
        noteId ->
            on(first, "a note cannot be added", () -> first.attempt(() -> first.create(noteId))));
    editDuringAFold(first, NOTES.get(0));

    open = true;
    cluster.servers().forEach(this::addUsers);
    PAGES.forEach(this::addPage);
    while (scheduler.steps() < steps) {
      cluster.noticeRepair();
      if (scheduler.random(3) == 0) {
        cluster.interruptWrite();
      }
      faults.next();
    }
    faults.end();
    open = false;
    Trace.say("no more faults");
    settle();
  }

  /** Pauses the leader in its fold of a released note, until the next owner has saved a patch. */
  private void editDuringAFold(StorageServer owner, String noteId) {
    edit(owner, noteId);
    awaitRepair();
    List<StorageServer> others = cluster.servers();
    StorageServer leader =
        others.stream()
            .filter(server -> server.metadata.status().leading())
            .findFirst()
            .orElseThrow();
    others.remove(leader);
    cluster.nextWrite().thenRun(() -> leader.machine().suspend(false));
    owner.machine().start(owner::giveAway);
    await("the leader folds no patch", leader.machine()::suspended);
    edit(others.get(0), noteId);
    leader.machine().resume();
  }

  private void settle() {
    await("a server has not started", cluster::allRun);
    await("a user still waits for an answer", () -> users.stream().allMatch(Machine::crashed));
    await(
        "a page has unsaved changes",
        () -> promises.pages.values().stream().allMatch(SimulatedPage::isSaved));
    awaitRepair();
    cluster.servers().forEach(server -> NOTES.forEach(noteId -> edit(server, noteId)));
    await("a job has not ended", promises.jobs::allEnded);
    await("a note is not released", () -> promises.newest().versions(Schema.NOTE_CLAIMS).isEmpty());
    await(
        "a patch is not folded",
        () -> NOTES.stream().map(promises::note).noneMatch(NoteHistory::hasPatch));
    awaitRepair();
    await(
        "a disk keeps needless segments",
        () ->
            ServerDisks.SERVERS.stream()
                .map(promises.disks::segments)
                .allMatch(promises.needed()::equals));
    for (StorageServer server : cluster.servers()) {
      on(
          server,
          "a note or a revision cannot be read",
          () -> NOTES.stream().allMatch(noteId -> read(server, noteId, 1)));
    }
  }

  private void awaitRepair() {
    await("a disk is not repaired", () -> cluster.servers().stream().allMatch(cluster::hasAll));
    cluster.noticeRepair();
  }

  private void addUsers(StorageServer server) {
    for (int i = 0; open && i < USERS; i++) {
      users.add(server.machine());
      server.machine().start(() -> work(server));
    }
  }

  private void addPage(String noteId) {
    String name = "page" + promises.pages.size();
    SimulatedPage page = new SimulatedPage(name, noteId, promises.note(noteId), cluster);
    promises.pages.put(name, page);
    Scheduler.here().start(() -> page.work(() -> open));
  }

  private void work(StorageServer server) {
    while (open) {
      // Users meet in the first notes, and the last ones are at times without an owner.
      String noteId = NOTES.get(scheduler.random(1 + scheduler.random(NOTES.size())));
      int action = scheduler.random(ACTIONS.size() + 1);
      if (action < ACTIONS.size()) {
        call(server, noteId, ACTIONS.get(action));
      } else {
        read(server, noteId, promises.note(noteId).revisions().size());
      }
      scheduler.await(() -> false, scheduler.random(1 + scheduler.random(PAUSE_NANOS)));
    }
    users.remove(server.machine());
  }

  private boolean call(StorageServer server, String noteId, String action) {
    String change = action + ++changes;
    boolean done = server.call("user", noteId, action, change);
    Trace.say(change + " of " + noteId + (done ? ": done" : ": failed"));
    return done;
  }

  /** Reads a note, and one in so many of its revisions. */
  private boolean read(StorageServer server, String noteId, int oneIn) {
    List<String> revisions = promises.note(noteId).revisions();
    return server.attempt(
        () -> {
          server.read(noteId);
          for (String revision : revisions) {
            if (scheduler.random(oneIn) == 0) {
              server.read(noteId, revision);
            }
          }
        });
  }

  private void edit(StorageServer server, String noteId) {
    on(server, "a note cannot be changed", () -> call(server, noteId, StorageZeppelin.EDIT));
  }

  /** Repeats an action on a server until it succeeds. */
  private void on(StorageServer server, String otherwise, BooleanSupplier action) {
    AtomicBoolean done = new AtomicBoolean();
    server
        .machine()
        .start(
            () -> {
              await(otherwise, action);
              done.set(true);
            });
    if (!scheduler.await(done::get, TimeUnit.SECONDS.toNanos(CALM_SECONDS))) {
      stuck(otherwise);
    }
  }

  /** Polls, because a condition can take steps. */
  private void await(String otherwise, BooleanSupplier condition) {
    long end = scheduler.nowNanos() + TimeUnit.SECONDS.toNanos(CALM_SECONDS);
    while (!condition.getAsBoolean()) {
      if (scheduler.nowNanos() > end) {
        stuck(otherwise);
      }
      scheduler.await(() -> false, LOOK_NANOS);
    }
  }

  private void stuck(String what) {
    scheduler.broken("No faults for " + CALM_SECONDS + " s, but " + what);
  }
}

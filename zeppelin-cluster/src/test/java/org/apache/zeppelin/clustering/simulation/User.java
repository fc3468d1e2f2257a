// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.simulation;

import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.apache.zeppelin.clustering.runs.Run;
import org.apache.zeppelin.clustering.simulation.schedule.Scheduler;
import org.apache.zeppelin.clustering.simulation.schedule.Trace;

/** A simulated user, who changes one note after another through one server. */
final class User implements Runnable {

  private static final int PERCENT = 100;
  private static final int MOVES = 10;
  private static final int FOLDERS = 5;
  private static final int RUNS = 10;
  private static final int CANCEL_ONE_IN = 8;
  private static final int PAUSE_NANOS = (int) TimeUnit.MILLISECONDS.toNanos(2_000);

  private final Scheduler scheduler = Scheduler.current();
  private final SimulatedServer server;
  private final String name;
  private final Notes notes;
  private final Promises promises;
  private long number;
  private boolean stopped;
  private boolean ended;
  private boolean served;

  User(SimulatedServer server, String name, Notes notes, Promises promises) {
    this.server = server;
    this.name = name;
    this.notes = notes;
    this.promises = promises;
  }

  @Override
  public void run() {
    while (!stopped) {
      act();
      scheduler.await(() -> false, scheduler.random(1 + scheduler.random(PAUSE_NANOS)));
    }
    ended = true;
  }

  private void act() {
    int kind = scheduler.random(PERCENT);
    String noteId = notes.any();
    if (kind < MOVES) {
      move(noteId);
    } else if (kind < MOVES + FOLDERS) {
      renameFolder(notes.anchor());
    } else if (kind < MOVES + FOLDERS + RUNS) {
      startOrCancel(notes.anchor());
    } else if (kind == PERCENT - 1 && notes.mayGo(noteId)) {
      remove(noteId);
    } else if (!promises.isRemoved(noteId)) {
      edit(noteId);
    }
  }

  private boolean tell(String what, boolean done) {
    Trace.say(name + " " + what + (done ? ": done" : ": failed"));
    return done;
  }

  private boolean edit(String noteId) {
    long edit = ++number;
    boolean saved = server.call(name, noteId, SimulatedZeppelin.EDIT, Long.toString(edit));
    if (tell("edit " + edit + " of " + noteId, saved)) {
      promises.saved(noteId, name, edit);
    }
    return saved;
  }

  private void startOrCancel(String noteId) {
    try {
      List<Run> running = server.runs().running();
      if (!running.isEmpty() && scheduler.random(CANCEL_ONE_IN) == 0) {
        promises.runs.cancelling(running.get(0).id());
        server.runs().cancel(running.get(0).noteId(), running.get(0).id());
      } else {
        promises.runs.started(noteId, server.runs().start(noteId, name, Set.of()));
      }
    } catch (IOException e) {
      tell("start or cancel a run", false);
    }
  }

  private boolean move(String noteId) {
    String anchor = notes.anchor();
    String title = name + "-" + ++number;
    promises.naming(noteId, title);
    boolean moved = server.call(name, noteId, SimulatedZeppelin.MOVE, anchor + "/" + title);
    if (tell("move " + noteId + " beside " + anchor + " as " + title, moved)) {
      promises.named(noteId, title);
    }
    return moved;
  }

  private boolean renameFolder(String anchor) {
    String folder = name + "-" + ++number;
    promises.naming(anchor + "/", folder);
    boolean renamed = server.renameFolder(anchor, folder);
    if (tell("rename the folder of " + anchor + " to " + folder, renamed)) {
      promises.named(anchor + "/", folder);
    }
    return renamed;
  }

  private void remove(String noteId) {
    promises.removing(noteId);
    if (tell("remove " + noteId, server.call(name, noteId, SimulatedZeppelin.REMOVE, ""))) {
      promises.removed(noteId);
    }
  }

  /** True when the server of this user has crashed. */
  boolean lost() {
    return server.machine().crashed();
  }

  /** Ends the work of this user after the present action. */
  void stop() {
    stopped = true;
  }

  boolean ended() {
    return ended;
  }

  /** Changes a note and renames a folder once more, and retries until both succeed. */
  void again() {
    server.machine().start(this::succeed);
  }

  private void succeed() {
    String anchor = notes.anchor();
    while (!edit(anchor) || !renameFolder(anchor)) {
      scheduler.await(() -> false, PAUSE_NANOS);
    }
    served = true;
  }

  boolean served() {
    return served;
  }
}

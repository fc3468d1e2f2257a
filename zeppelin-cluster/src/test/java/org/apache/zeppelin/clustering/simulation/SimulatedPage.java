// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.simulation;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.apache.zeppelin.clustering.simulation.schedule.Scheduler;
import org.apache.zeppelin.clustering.simulation.schedule.Trace;

/**
 * A page with the rules of exchange.js. It opens a round, and sends one numbered change at a time.
 * After a fault, it opens the next round, and repeats what is not reported as saved. Whatever it
 * forgets must be committed.
 *
 * <p>Its messages travel like REST calls. Receipts arrive at once or never.
 */
final class SimulatedPage {

  private static final Gson GSON = new Gson();
  private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(2);
  private static final int PAUSE_NANOS = 2_000_000_000;
  private static final int LOST_ONE_IN = 20;

  private final Scheduler scheduler = Scheduler.current();
  private final String name;
  private final String noteId;
  private final NoteHistory history;
  private final StorageCluster cluster;
  private final List<Edit> unsaved = new ArrayList<>();

  /** By the number of each transmission. */
  private final Map<Long, Edit> sent = new HashMap<>();

  private StorageServer server;
  private long number;
  private long round;
  private boolean open;
  private boolean answered;

  private static final class Edit {
    private final String id;
    private final String operation;

    /** Of the last transmission; 0 if the change must be sent. */
    private long number;

    private Edit(String id, String operation) {
      this.id = id;
      this.operation = operation;
    }
  }

  SimulatedPage(String name, String noteId, NoteHistory history, StorageCluster cluster) {
    this.name = name;
    this.noteId = noteId;
    this.history = history;
    this.cluster = cluster;
  }

  /** Returns when the user has stopped, and all changes are saved. */
  void work(BooleanSupplier typing) {
    while (typing.getAsBoolean() || !isSaved()) {
      Optional<Edit> next = unsaved.stream().filter(edit -> edit.number == 0).findFirst();
      if (!open) {
        pause();
        openRound();
      } else if (next.isPresent()) {
        submit(next.get());
      } else if (!isSaved() && scheduler.random(2) == 0) {
        await(this::isSaved);
      } else {
        pause();
        if (typing.getAsBoolean()) {
          unsaved.add(
              new Edit(
                  name + "-" + ++number,
                  scheduler.random(4) == 0 ? StorageZeppelin.COMMIT : StorageZeppelin.TYPE));
        }
      }
    }
  }

  boolean isSaved() {
    return unsaved.isEmpty();
  }

  private void openRound() {
    List<StorageServer> servers = cluster.servers();
    if (!servers.isEmpty()) {
      server = servers.get(scheduler.random(servers.size()));
      open = false;
      round = ++number;
      send("open", StorageZeppelin.OPEN, "");
    }
  }

  private void submit(Edit edit) {
    edit.number = ++number;
    sent.put(number, edit);
    send("change", edit.operation, edit.id);
  }

  private void send(String kind, String operation, String change) {
    String path = change + "/" + kind + " " + name + " " + round + " " + number;
    StorageServer entry = server;
    Trace.say(name + " sends " + operation + " " + path + " to " + entry.machine());
    answered = false;
    entry.machine().start(() -> entry.call(name, noteId, operation, path));
    await(() -> answered);
  }

  void receive(String message) {
    JsonObject receipt = GSON.fromJson(message, JsonObject.class).getAsJsonObject("data");
    String outcome = receipt.get("outcome").getAsString();
    long about = receipt.get("number").getAsLong();
    boolean lost = scheduler.random(LOST_ONE_IN) == 0;
    Trace.say(name + (lost ? " misses " : " gets ") + message);
    if (outcome.equals("saved")) {
      history.acknowledged(sent.get(about).id);
    }
    if (lost || about < round) {
      return;
    }
    answered |= about == number;
    if (outcome.equals("opening")) {
      opened(receipt.get("saved").getAsLong());
    } else if (outcome.equals("saved")) {
      unsaved.remove(sent.get(about));
      if (sent.get(about).operation.equals(StorageZeppelin.TYPE)) {
        Covered.SAVED_TYPING.count();
      }
    } else if (!outcome.equals("done")) {
      open = false;
    }
  }

  private void opened(long saved) {
    open = true;
    for (Edit edit : List.copyOf(unsaved)) {
      if (edit.number > 0 && edit.number <= saved) {
        history.acknowledged(edit.id);
        unsaved.remove(edit);
        Covered.CHANGE_COVERED_BY_AN_OPENING.count();
      } else if (edit.number > 0) {
        edit.number = 0;
        Covered.REPEATED_CHANGE.count();
      }
    }
  }

  private void await(BooleanSupplier condition) {
    if (!scheduler.await(condition, PATIENCE_NANOS)) {
      open = false;
    }
  }

  private void pause() {
    scheduler.await(() -> false, scheduler.random(1 + scheduler.random(PAUSE_NANOS)));
  }
}

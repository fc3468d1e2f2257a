// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.simulation;

import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import org.apache.zeppelin.clustering.simulation.schedule.Scheduler;
import org.apache.zeppelin.clustering.simulation.schedule.Trace;

/**
 * Runs three servers whose users change the same notes during faults. After the faults, all users
 * must get answers again. Runs on a simulated thread; the argument is the number of steps with
 * faults.
 */
public final class Scenario implements LongConsumer {

  private static final long CALM_SECONDS = 120;

  private final Scheduler scheduler = Scheduler.current();
  private final Notes notes = new Notes();
  private final Promises promises = new Promises();
  private final Cluster cluster = new Cluster(notes, promises);
  private final Faults faults = new Faults(cluster);

  @Override
  public void accept(long steps) {
    scheduler.disk().listen(promises::stored);
    notes.create();
    cluster.start();
    await("a server has not started", cluster::complete);
    cluster.log().start();
    await("a server has no list of notes", () -> all(notes.stored()));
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
    Map<String, String> stored = notes.stored();
    await("a server's list of notes differs from the storage: " + stored, () -> all(stored));
  }

  private boolean allRunsEnded() {
    return List.copyOf(cluster.servers()).stream()
        .allMatch(server -> promises.runs.allEnded(server.runs()));
  }

  /** Whether all servers have this list of notes. */
  private boolean all(Map<String, String> list) {
    return cluster.servers().stream().allMatch(server -> server.list().all().equals(list));
  }

  private void await(String otherwise, BooleanSupplier condition) {
    if (!scheduler.await(condition, TimeUnit.SECONDS.toNanos(CALM_SECONDS))) {
      scheduler.broken("No faults for " + CALM_SECONDS + " s, but " + otherwise);
    }
  }
}

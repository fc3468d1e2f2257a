// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.simulation;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.zeppelin.clustering.metadata.raft.SimulatedLog;
import org.apache.zeppelin.clustering.simulation.schedule.Machine;
import org.apache.zeppelin.clustering.simulation.schedule.Network;
import org.apache.zeppelin.clustering.simulation.schedule.Scheduler;
import org.apache.zeppelin.clustering.simulation.schedule.Trace;

/** Causes faults. The seed determines their kinds and durations. */
final class Faults<S extends Member> {

  private static final int LONGEST_MILLIS = 15_000;
  private static final int MOST_STEPS = 500;

  /** The running servers. */
  interface Target<S> {
    Collection<S> servers();

    SimulatedLog log();

    void restart(S server);
  }

  private enum Kind {
    SUSPEND,
    SUSPEND_SILENTLY,
    CUT_OFF,
    REFUSE_CONNECTIONS,
    RESTART,
    GIVE_NOTES_AWAY,
    CHANGE_LEADER,
    DISTURB_NETWORK,
    NONE
  }

  private final Scheduler scheduler = Scheduler.current();
  private final Network network = scheduler.network();
  private final Target<S> cluster;

  Faults(Target<S> cluster) {
    this.cluster = cluster;
  }

  /** Causes a fault and waits for some time. */
  void next() {
    List<S> all = new ArrayList<>(cluster.servers());
    if (!all.isEmpty()) {
      Kind kind = Kind.values()[scheduler.random(Kind.values().length)];
      S server = all.get(scheduler.random(all.size()));
      Trace.say(kind + " " + server.machine());
      make(kind, server, server.machine());
    }
    pause();
    if (scheduler.random(2) == 0) {
      end();
      pause();
    }
  }

  private void make(Kind kind, S server, Machine machine) {
    switch (kind) {
      case SUSPEND:
      case SUSPEND_SILENTLY:
        machine.suspend(kind == Kind.SUSPEND_SILENTLY);
        break;
      case CUT_OFF:
        network.cut(machine);
        break;
      case REFUSE_CONNECTIONS:
        network.refuse(machine);
        break;
      case RESTART:
        cluster.restart(server);
        break;
      case GIVE_NOTES_AWAY:
        machine.start(server::giveAway);
        break;
      case CHANGE_LEADER:
        cluster.log().handOver();
        break;
      case DISTURB_NETWORK:
        network.disturb(scheduler.random(20), scheduler.random(20), 1 + scheduler.random(8_000));
        break;
      default:
        end();
    }
  }

  /**
   * Waits for a random time or a random number of steps. Few steps interrupt an operation in the
   * middle, and a long time ends sessions.
   */
  private void pause() {
    long millis = 1 + scheduler.random(1 + scheduler.random(LONGEST_MILLIS));
    long last =
        scheduler.random(2) == 0
            ? Long.MAX_VALUE
            : scheduler.steps() + scheduler.random(MOST_STEPS);
    scheduler.await(() -> scheduler.steps() >= last, TimeUnit.MILLISECONDS.toNanos(millis));
  }

  void end() {
    network.heal();
    cluster.servers().forEach(server -> server.machine().resume());
  }
}

// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.simulation.schedule;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Simulated network between machines. Messages are delayed and can overtake each other. During
 * faults, they can be lost or very late.
 */
public final class Network {

  private static final int PERCENT = 100;
  private static final int USUAL_NANOS = 1_000_000;
  private static final long AGAIN_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

  private final Scheduler scheduler;
  private final Map<String, Endpoint> endpoints = new HashMap<>();
  private final Set<Machine> cut = new HashSet<>();
  private final Set<Machine> refusing = new HashSet<>();
  private int lostPercent;
  private int latePercent;
  private int lateMillis = 1;

  /** A service on a machine. */
  public static final class Endpoint {
    private final Machine machine;
    private final Object service;

    private Endpoint(Machine machine, Object service) {
      this.machine = machine;
      this.service = service;
    }

    public Machine machine() {
      return machine;
    }

    public Object service() {
      return service;
    }
  }

  Network(Scheduler scheduler) {
    this.scheduler = scheduler;
  }

  /**
   * Starts to lose and delay messages.
   *
   * @param lost percentage of lost messages
   * @param late percentage of late messages
   * @param millis longest delay of a late message
   */
  public void disturb(int lost, int late, int millis) {
    lostPercent = lost;
    latePercent = late;
    lateMillis = Math.max(1, millis);
  }

  /** Cuts off the machine: no message leaves or reaches it. */
  public void cut(Machine machine) {
    cut.add(machine);
  }

  /**
   * Simulates a firewall that refuses connections of other machines, although the machine works.
   */
  public void refuse(Machine machine) {
    refusing.add(machine);
  }

  /** Ends all faults. */
  public void heal() {
    cut.clear();
    refusing.clear();
    disturb(0, 0, 1);
  }

  /** Whether the host refuses connections. */
  public boolean refuses(Machine machine) {
    return refusing.contains(machine) || machine.crashed();
  }

  public boolean connects(Machine from, Machine to) {
    return from == to || !cut.contains(from) && !cut.contains(to);
  }

  /** Offers a service under the name of a host. */
  public void serve(String host, Machine machine, Object service) {
    endpoints.put(host, new Endpoint(machine, service));
  }

  public Endpoint endpoint(String host) {
    return endpoints.get(host);
  }

  /** Sends a message. If it arrives, {@code arrival} runs on a new thread of the other machine. */
  public void send(Machine from, Machine to, Runnable arrival) {
    if (from == to) {
      to.start(arrival);
    } else if (scheduler.random(PERCENT) >= lostPercent) {
      scheduler.after(delayNanos(), () -> deliver(from, to, arrival));
    }
  }

  private long delayNanos() {
    long usual = 1 + scheduler.random(USUAL_NANOS);
    return scheduler.random(PERCENT) < latePercent
        ? TimeUnit.MILLISECONDS.toNanos(1 + scheduler.random(lateMillis))
        : usual;
  }

  private void deliver(Machine from, Machine to, Runnable arrival) {
    if (connects(from, to)) {
      to.start(arrival);
    } else if (scheduler.random(2) == 0) {
      // TCP sends a packet again until it gives up the connection.
      scheduler.after(AGAIN_NANOS, () -> deliver(from, to, arrival));
    }
  }
}

// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.simulation;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.zeppelin.clustering.metadata.raft.SimulatedLog;
import org.apache.zeppelin.clustering.simulation.schedule.Machine;
import org.apache.zeppelin.clustering.simulation.schedule.Scheduler;
import org.apache.zeppelin.clustering.simulation.schedule.Trace;

/** The running servers and their users. */
final class Cluster implements Faults.Target<SimulatedServer> {

  private static final int USERS = 2;

  private final Scheduler scheduler = Scheduler.current();
  private final SimulatedLog log = new SimulatedLog(scheduler);
  private final Map<String, SimulatedServer> servers = new TreeMap<>();
  private final List<User> users = new ArrayList<>();
  private final Notes notes;
  private final Promises promises;
  private int names;
  private boolean open;

  Cluster(Notes notes, Promises promises) {
    this.notes = notes;
    this.promises = promises;
    log.listen(promises::committed);
  }

  void start() {
    ServerDisks.mount();
    ServerDisks.SERVERS.forEach(this::start);
  }

  private void start(String name) {
    Machine machine = scheduler.machine(name);
    machine.start(() -> run(machine));
  }

  private void run(Machine machine) {
    Trace.say("start");
    SimulatedServer server = new SimulatedServer(log, promises);
    servers.put(machine.name(), server);
    if (open) {
      open(server);
    }
  }

  boolean complete() {
    return servers.size() == ServerDisks.SERVERS.size();
  }

  @Override
  public SimulatedLog log() {
    return log;
  }

  @Override
  public Collection<SimulatedServer> servers() {
    return servers.values();
  }

  /** Users whose server has not crashed. */
  List<User> users() {
    return users;
  }

  /** Starts users on all servers, and on each server that starts later. */
  void open() {
    open = true;
    servers.values().forEach(this::open);
  }

  private void open(SimulatedServer server) {
    for (int i = 0; i < USERS; i++) {
      User user = new User(server, "u" + names++, notes, promises);
      users.add(user);
      server.machine().start(user);
    }
  }

  /** Ends the process of a server and starts a new one. */
  @Override
  public void restart(SimulatedServer server) {
    Machine machine = server.machine();
    servers.remove(machine.name());
    machine.crash();
    users.removeIf(User::lost);
    start(machine.name());
  }

  /** Stops all users. Servers that start later get none. */
  void close() {
    open = false;
    users.forEach(User::stop);
  }
}

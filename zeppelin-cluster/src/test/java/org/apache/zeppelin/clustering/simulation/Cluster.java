// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.simulation;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.zeppelin.clustering.metadata.Format;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.metadata.raft.SimulatedLog;
import org.apache.zeppelin.clustering.simulation.schedule.Machine;
import org.apache.zeppelin.clustering.simulation.schedule.Scheduler;
import org.apache.zeppelin.clustering.simulation.schedule.Trace;

/** The running servers and their users. */
final class Cluster implements Faults.Target<SimulatedServer> {

  private static final int SERVERS = 3;
  private static final int USERS = 2;
  private static final int FIRST = Format.FIRST.number();
  private static final int OLDER_ONE_IN = 8;

  private final Scheduler scheduler = Scheduler.current();
  private final SimulatedLog log = new SimulatedLog(scheduler);
  private final Map<String, SimulatedServer> servers = new TreeMap<>();
  private final List<User> users = new ArrayList<>();
  private final Notes notes;
  private final Promises promises;
  private int names;
  private boolean open;
  private boolean upgraded;

  Cluster(Notes notes, Promises promises) {
    this.notes = notes;
    this.promises = promises;
    log.listen(promises::committed);
  }

  void start() {
    for (int i = 0; i < SERVERS; i++) {
      start("s" + i);
    }
  }

  /** Starts a server with the present or an older release, as during upgrades and downgrades. */
  private void start(String name) {
    start(name, anyFormat());
  }

  private int anyFormat() {
    return !upgraded && scheduler.random(OLDER_ONE_IN) == 0 ? FIRST : Format.RECORDS;
  }

  private void start(String name, int format) {
    Machine machine = scheduler.machine(name);
    machine.start(() -> run(machine, format));
  }

  private void run(Machine machine, int format) {
    Trace.say("start, supports format " + format);
    try {
      SimulatedServer server =
          new SimulatedServer(log, format, () -> upgrade(servers.get(machine.name())), promises);
      servers.put(machine.name(), server);
      if (upgraded && format == FIRST) {
        upgrade(server);
      } else if (open) {
        open(server);
      }
    } catch (MetadataException e) {
      Trace.say("not started: " + e.getMessage());
      start(machine.name(), Format.RECORDS);
      machine.crash();
    }
  }

  private void upgrade(SimulatedServer server) {
    restart(server, Format.RECORDS);
  }

  /** Restarts the servers of the older release with the present one. */
  void upgrade() {
    upgraded = true;
    List.copyOf(servers.values()).stream().filter(SimulatedServer::isOlder).forEach(this::upgrade);
  }

  boolean complete() {
    return servers.size() == SERVERS;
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
    restart(server, anyFormat());
  }

  private void restart(SimulatedServer server, int format) {
    Machine machine = server.machine();
    servers.remove(machine.name());
    machine.crash();
    users.removeIf(User::lost);
    start(machine.name(), format);
  }

  /** Stops all users. Servers that start later get none. */
  void close() {
    open = false;
    users.forEach(User::stop);
  }
}

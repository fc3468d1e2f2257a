// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.simulation;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.apache.zeppelin.clustering.metadata.raft.SimulatedLog;
import org.apache.zeppelin.clustering.simulation.schedule.Scheduler;
import org.apache.zeppelin.clustering.simulation.schedule.Trace;

/** The running servers with own storage, and the faults of their disks. */
final class StorageCluster implements Faults.Target<StorageServer> {

  private static final long WRITE_NANOS = TimeUnit.SECONDS.toNanos(2);
  private static final int SAVE_NANOS = 20_000_000;

  private final Scheduler scheduler = Scheduler.current();
  private final SimulatedLog log = new SimulatedLog(scheduler);
  private final Map<String, StorageServer> servers = new TreeMap<>();
  private final StoragePromises promises;
  private final ServerDisks disks;
  private final Consumer<StorageServer> started;
  private CompletableFuture<Void> write = new CompletableFuture<>();

  /** Starts the servers, and passes each one to the listener, also after a restart. */
  StorageCluster(StoragePromises promises, Consumer<StorageServer> started) {
    this.promises = promises;
    this.disks = promises.disks;
    this.started = started;
    log.listen((commands, view) -> promises.committed(view));
    scheduler.disk().listen(this::stored, promises::deleted);
    ServerDisks.SERVERS.forEach(this::start);
  }

  private void start(String name) {
    scheduler
        .machine(name)
        .start(
            () -> {
              StorageServer server = new StorageServer(log, promises);
              servers.put(name, server);
              started.accept(server);
            });
  }

  private void stored(Path file, byte[] content) {
    Trace.say("stored " + file);
    write.complete(null);
  }

  /** Completes on the next thread that creates or renames a file. */
  CompletableFuture<Void> nextWrite() {
    write = new CompletableFuture<>();
    return write;
  }

  boolean allRun() {
    return servers.size() == ServerDisks.SERVERS.size();
  }

  @Override
  public List<StorageServer> servers() {
    return new ArrayList<>(servers.values());
  }

  @Override
  public SimulatedLog log() {
    return log;
  }

  @Override
  public void restart(StorageServer server) {
    restart(server, "CRASH", name -> {});
  }

  private void restart(StorageServer server, String fault, Consumer<String> meanwhile) {
    String name = server.machine().name();
    Trace.say(fault + " " + name);
    servers.remove(name);
    server.machine().crash();
    meanwhile.accept(name);
    if (scheduler.random(3) == 0) {
      promises.jobs.process.replace();
    }
    start(name);
  }

  /** Ends one server or all, if possible during a write. At most one disk is empty at a time. */
  void interruptWrite() {
    scheduler.await(nextWrite()::isDone, WRITE_NANOS);
    scheduler.await(() -> false, scheduler.random(SAVE_NANOS));
    if (servers.isEmpty()) {
      return;
    }
    StorageServer server = servers().get(scheduler.random(servers.size()));
    int kind = scheduler.random(6);
    if (kind == 0) {
      restart(server);
    } else if (kind == 1) {
      servers().forEach(each -> restart(each, "POWER_LOSS", disks::losePower));
    } else if (kind < 4 && disks.emptied().isEmpty()) {
      restart(server, "EMPTY_DISK", disks::empty);
    } else {
      restart(server, "POWER_LOSS", disks::losePower);
    }
    promises.needed().forEach(disks::requireMajority);
  }

  /** Lets an emptied disk count as any other if it has everything again. */
  void noticeRepair() {
    disks.emptied().map(servers::get).filter(this::hasAll).ifPresent(server -> disks.repaired());
  }

  boolean hasAll(StorageServer server) {
    return server.isComplete()
        && disks.segments(server.machine().name()).containsAll(promises.needed());
  }
}

// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.content;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.zeppelin.clustering.content.SaveSimulation.Defect;
import org.apache.zeppelin.clustering.metadata.Commands;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.state.Keys;
import org.apache.zeppelin.clustering.metadata.wire.Entry;
import org.apache.zeppelin.clustering.segments.SegmentRef;

/** A server of {@link SaveSimulation}. Each call is one step. */
final class SimulatedServer {

  /** Age of garbage in turns, for {@link Defect#GARBAGE_BY_AGE}. */
  private static final int OLD = 60;

  private final String id;
  private final SaveSimulation cluster;
  private final SimulatedLog log;
  private final Map<SegmentRef, SimulatedSegment> disk = new HashMap<>();
  private final List<Arrival> arrivals = new ArrayList<>();
  private boolean up = true;
  private int life;
  private int pausedUntil;
  private String session;

  /** False while the directory is empty and its loss is not reported. */
  private boolean ready = true;

  private long readyAt;

  /** The replicas as this server has read them while its directory was empty. */
  private Replicas replicas;

  private MetadataView view;
  private SimulatedOwner owner;

  /** A segment in memory. */
  private static final class Arrival {
    final SimulatedSegment segment;
    final Runnable answer;

    Arrival(SimulatedSegment segment, Runnable answer) {
      this.segment = segment;
      this.answer = answer;
    }
  }

  SimulatedServer(String id, SaveSimulation cluster) {
    this.id = id;
    this.cluster = cluster;
    this.log = cluster.log;
    this.view = log.latest();
  }

  String id() {
    return id;
  }

  int life() {
    return life;
  }

  String session() {
    return session;
  }

  boolean isUp(int sameLife) {
    return up && life == sameLife;
  }

  boolean isPaused() {
    return cluster.turn() < pausedUntil;
  }

  boolean has(SegmentRef segment) {
    return disk.containsKey(segment);
  }

  Set<SegmentRef> segments() {
    return disk.keySet();
  }

  SimulatedSegment read(SegmentRef segment) {
    return disk.get(segment);
  }

  Optional<Entry> store() {
    return view.get(Keys.NOTE_STORE);
  }

  MetadataView view() {
    return view;
  }

  /** Applies everything that is committed. */
  void applyAll() {
    view = log.latest();
  }

  void join() {
    session = id + "#" + cluster.turn() + "#" + log.latest().index();
    log.commit(List.of(Commands.open(session, id)));
    owner = null;
  }

  /** The session stays open until the leader ends it. */
  void crash() {
    up = false;
    life++;
    arrivals.clear();
    owner = null;
    replicas = null;
  }

  void pause(int turns) {
    pausedUntil = cluster.turn() + turns;
  }

  /** The server crashes and loses its whole disk, with its copy of the metadata. */
  void emptyDisk() {
    crash();
    disk.clear();
    ready = false;
    view = log.at(0);
  }

  void restart() {
    up = true;
    pausedUntil = 0;
    join();
  }

  void turn() {
    if (isPaused()) {
      return;
    }
    if (!up) {
      if (cluster.random.nextInt(4) == 0) {
        restart();
      }
      return;
    }
    if (!ready) {
      prepareDisk();
      return;
    }
    if (!arrivals.isEmpty() && cluster.random.nextBoolean()) {
      storeArrival();
      return;
    }
    switch (cluster.random.nextInt(owner == null ? 5 : 20)) {
      case 0:
        applySome();
        break;
      case 1:
        catchUp();
        break;
      case 2:
        clean();
        break;
      case 3:
        report();
        break;
      default:
        work();
    }
  }

  /** Reports in two steps that the directory is empty. Only then, other servers may use it. */
  private void prepareDisk() {
    if (replicas == null) {
      replicas = new Replicas(log.latest().row(Schema.NOTE_STORE).orElseThrow());
      return;
    }
    if (cluster.defect != Defect.EMPTIED_DISK_UNREPORTED) {
      log.commit(replicas.renew());
    }
    replicas = null;
    ready = true;
    readyAt = log.latest().index();
  }

  /** Applies some more of the log. At its end, the server detects that its session has ended. */
  private void applySome() {
    long behind = log.latest().index() - view.index();
    view = log.at(view.index() + cluster.random.nextInt((int) behind + 1));
    if (view.index() == log.latest().index() && view.session(session).isEmpty()) {
      join();
    }
  }

  private NoteSegments needs() {
    return new NoteSegments(
        view, SimulatedLog.NOTE, ref -> Optional.ofNullable(disk.get(ref)).map(s -> s.older));
  }

  /** Fetches what is missing. Returns whether there is nothing more to fetch. */
  boolean catchUp() {
    Set<SegmentRef> missing = needs().missing();
    missing.forEach(this::fetch);
    return missing.isEmpty();
  }

  private boolean fetch(SegmentRef ref) {
    for (SimulatedServer server : cluster.servers) {
      if (!has(ref) && server.up && !server.isPaused() && server.has(ref)) {
        disk.put(ref, server.read(ref));
      }
    }
    return has(ref);
  }

  private void clean() {
    NoteSegments needs = needs();
    for (SimulatedSegment segment : List.copyOf(disk.values())) {
      boolean garbage = needs.isGarbage(segment.ref.id());
      if (cluster.defect == Defect.GARBAGE_BY_AGE) {
        boolean needed =
            SimulatedLog.content(view).map(log::needed).orElse(Set.of()).contains(segment.ref);
        garbage = !needed && cluster.turn() - segment.turn > OLD;
      }
      if (garbage) {
        log.delete(segment.ref, view.index());
        disk.remove(segment.ref);
      }
    }
  }

  private void report() {
    long index = view.index();
    if (!needs().missing().isEmpty()) {
      return;
    }
    if (index >= readyAt) {
      cluster.emptied.remove(id);
    }
    cluster.complete.put(id, index);
  }

  /** Another server asks this one to store a segment. */
  void receive(SimulatedSegment segment, Runnable answer) {
    if (ready) {
      arrivals.add(new Arrival(segment, answer));
    }
  }

  private void storeArrival() {
    Arrival arrival = arrivals.remove(cluster.random.nextInt(arrivals.size()));
    if (arrival.segment.older.stream().allMatch(this::fetch)) {
      disk.put(arrival.segment.ref, arrival.segment);
      arrival.answer.run();
    }
  }

  /** Writes a segment of this server to its own disk. */
  void write(SimulatedSegment segment) {
    disk.put(segment.ref, segment);
  }

  private void work() {
    if (owner == null) {
      owner = SimulatedOwner.claim(this, cluster).orElse(null);
    } else if (!owner.turn()) {
      owner = null;
    }
  }

  /** Applies the whole log, and has then exactly what the note needs. */
  void settle() {
    while (!ready) {
      prepareDisk();
    }
    applyAll();
    // The first fetched segments name the others.
    catchUp();
    catchUp();
    clean();
  }
}

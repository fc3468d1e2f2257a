// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.content;

import com.google.common.hash.HashCode;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.apache.zeppelin.clustering.content.SaveSimulation.Defect;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.state.Keys;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.CompareAndSetCommand;
import org.apache.zeppelin.clustering.metadata.wire.ContentEntry;
import org.apache.zeppelin.clustering.metadata.wire.Entry;
import org.apache.zeppelin.clustering.metadata.wire.EntryValue;
import org.apache.zeppelin.clustering.metadata.wire.NoteEntry;
import org.apache.zeppelin.clustering.metadata.wire.Result;
import org.apache.zeppelin.clustering.metadata.wire.ResultCode;
import org.apache.zeppelin.clustering.segments.SegmentId;
import org.apache.zeppelin.clustering.segments.SegmentRef;

/**
 * The note in the memory of a server that has claimed it. Each call of {@link #turn} is one step.
 */
final class SimulatedOwner {

  private final SimulatedServer server;
  private final SaveSimulation cluster;
  private final Random random;
  private final long claim;
  private final Set<Integer> edits = new HashSet<>();
  private boolean read;
  private long number;
  private NoteSave save;

  /** Until then, the owner waits for the result of a commit. */
  private int waitsUntil;

  /** The version of the replicas that got the segment. */
  private long asked;

  private SimulatedSegment segment;
  private Set<Integer> saving = Set.of();

  private SimulatedOwner(SimulatedServer server, SaveSimulation cluster, long claim) {
    this.server = server;
    this.cluster = cluster;
    this.random = cluster.random;
    this.claim = claim;
  }

  /**
   * Claims the note, unless another server owns it. The server may have lost track of its own
   * claim.
   */
  static Optional<SimulatedOwner> claim(SimulatedServer server, SaveSimulation cluster) {
    String key = Keys.note(SimulatedLog.NOTE);
    Optional<Entry> present = cluster.log.latest().get(key);
    if (present.isPresent() && !present.get().getValue().getNote().getOwner().equals(server.id())) {
      return Optional.empty();
    }
    CompareAndSetCommand take =
        new CompareAndSetCommand(key, present.map(Entry::getVersion).orElse(0L))
            .setValue(EntryValue.note(new NoteEntry(server.id(), server.session())))
            .setSession(server.session());
    Result result = cluster.log.commit(List.of(Command.compareAndSet(take)));
    if (result.getCode() != ResultCode.OK) {
      return Optional.empty();
    }
    server.applyAll();
    return Optional.of(new SimulatedOwner(server, cluster, result.getIndex()));
  }

  /** Returns false if the server does not own the note any more. */
  boolean turn() {
    if (cluster.turn() < waitsUntil) {
      return true;
    }
    if (!read) {
      if (!server.catchUp()) {
        return random.nextInt(20) > 0 || release();
      }
      SimulatedLog.content(server.view()).ifPresent(c -> edits.addAll(cluster.log.edits(c)));
      read = true;
      return true;
    }
    if (save == null) {
      return random.nextInt(20) > 0 ? start() : release();
    }
    if (random.nextInt(50) == 0) {
      // The save takes too long. The next one has later edits.
      save = null;
      return true;
    }
    switch (save.step()) {
      case SEND:
        if (asked != save.replicasVersion() || random.nextInt(10) == 0) {
          asked = save.replicasVersion();
          save.missing().forEach(this::send);
        }
        return true;
      case COMMIT:
        commit();
        return true;
      case SAVED:
        cluster.log.acknowledge(saving, claim);
        server.applyAll();
        save = null;
        return true;
      case REBASE:
        server.applyAll();
        save = null;
        return true;
      default:
        return false;
    }
  }

  private boolean release() {
    cluster.log.commit(
        List.of(
            Command.compareAndSet(new CompareAndSetCommand(Keys.note(SimulatedLog.NOTE), claim))));
    return false;
  }

  private boolean start() {
    MetadataView view = server.view();
    Optional<ContentEntry> base = SimulatedLog.content(view);
    int turn = cluster.turn();
    boolean checkpoint = base.isPresent() && random.nextInt(6) == 0;
    Set<SegmentRef> older = base.map(cluster.log::needed).orElse(Set.of());
    if (!older.stream().allMatch(server::has)) {
      // Another server has saved the note since.
      return false;
    }
    ContentEntry content = base.map(ContentEntry::new).orElseGet(ContentEntry::new);
    SegmentRef ref =
        new SegmentRef(new SegmentId(claim, ++number), 1, HashCode.fromBytes(new byte[32]));
    if (checkpoint) {
      saving = Set.of();
      segment = new SimulatedSegment(ref, revisions(base.get(), older), Set.of(), base, turn);
      content.setRevisions(Pointers.to(ref));
    } else {
      edits.add(cluster.nextEdit());
      saving = Set.copyOf(edits);
      segment = compacted(ref, older, base);
      content.setNote(Pointers.to(ref));
    }
    asked = 0;
    cluster.log.write(segment);
    server.write(segment);
    long version = view.get(Keys.content(SimulatedLog.NOTE)).map(Entry::getVersion).orElse(0L);
    save =
        new NoteSave(
            SimulatedLog.NOTE,
            claim,
            version,
            content,
            new Replicas(Schema.NOTE_STORE.row(server.store().orElseThrow())));
    return true;
  }

  /** A new revision of the present note, and some of the former revisions. */
  private Set<SegmentRef> revisions(ContentEntry base, Set<SegmentRef> older) {
    Set<SegmentRef> revisions = cluster.log.needed(new ContentEntry(base.getNote()));
    older.stream().filter(segment -> random.nextBoolean()).forEach(revisions::add);
    return revisions;
  }

  /** The new segment also carries the edits of some older ones, which it then does not need. */
  private SimulatedSegment compacted(
      SegmentRef ref, Set<SegmentRef> older, Optional<ContentEntry> base) {
    Set<SegmentRef> kept = new HashSet<>();
    Set<Integer> carried = new HashSet<>(edits);
    for (SegmentRef segment : older) {
      if (random.nextInt(3) > 0) {
        kept.add(segment);
        carried.removeAll(server.read(segment).edits);
      }
    }
    return new SimulatedSegment(ref, kept, carried, base, cluster.turn());
  }

  private void send(String to) {
    NoteSave current = save;
    SimulatedSegment sent = segment;
    long version = save.replicasVersion();
    if (to.equals(server.id())) {
      save.stored(to, version);
      return;
    }
    SimulatedServer replica =
        cluster.servers.stream().filter(s -> s.id().equals(to)).findFirst().orElseThrow();
    Runnable answer = () -> cluster.send(server, () -> current.stored(to, version));
    cluster.send(replica, () -> replica.receive(sent, answer));
  }

  private void commit() {
    List<Command> commands = new ArrayList<>(save.commands());
    if (cluster.defect == Defect.COMMIT_WITHOUT_REPLICAS) {
      commands.set(2, commands.get(1));
    }
    int dice = random.nextInt(10);
    if (dice == 0) {
      cluster.commitLate(commands);
      waitsUntil = cluster.turn() + random.nextInt(SaveSimulation.MAX_DELAY);
      return;
    }
    Result result = cluster.log.commit(commands);
    if (dice > 1) {
      save.committed(result);
    }
  }
}

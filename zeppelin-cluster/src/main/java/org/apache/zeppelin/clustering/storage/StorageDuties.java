// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.storage;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import org.apache.zeppelin.clustering.content.ImportOrder;
import org.apache.zeppelin.clustering.content.Replicas;
import org.apache.zeppelin.clustering.metadata.Blocking;
import org.apache.zeppelin.clustering.metadata.Membership;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.StoreEntry;
import org.apache.zeppelin.clustering.migration.StorageChange;
import org.apache.zeppelin.clustering.rpc.wire.ClusterService;
import org.apache.zeppelin.clustering.servers.Peers;
import org.apache.zeppelin.clustering.shaded.thrift.TException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * On the leader, makes the voters the replicas of the notes ({@link Schema#NOTE_STORE}). On every
 * server, opens the disk and runs {@link SegmentRepair}. One thread calls {@link #run}.
 */
final class StorageDuties {

  private static final Logger LOG = LoggerFactory.getLogger(StorageDuties.class);

  private final Metadata metadata;
  private final NoteDisk disk;
  private final Peers peers;
  private final SegmentTransfer transfer;
  private final SegmentRepair repair;
  private final long callMillis;
  private String reported = "";

  StorageDuties(
      Metadata metadata,
      NoteDisk disk,
      Peers peers,
      SegmentTransfer transfer,
      SegmentRepair repair,
      long callMillis) {
    this.metadata = metadata;
    this.disk = disk;
    this.peers = peers;
    this.transfer = transfer;
    this.repair = repair;
    this.callMillis = callMillis;
  }

  /** Returns true if only a change of the log, or a recheck, calls for another run. */
  boolean run() {
    String problem = "";
    try {
      duties();
      if (!metadata.local().has(Schema.NOTE_STORE)) {
        problem = transfer.storageConflict();
        problem = problem.isEmpty() ? missingMembers() : problem;
      }
    } catch (IOException | MetadataException e) {
      problem = String.valueOf(e.getMessage());
    }
    if (!problem.isEmpty() && !problem.equals(reported)) {
      LOG.warn("Storage of notes not ready, retrying reason={}", problem);
    }
    reported = problem;
    return problem.isEmpty() && disk.isOpen() && matchesMembers();
  }

  /** Asked on each server, because it can become the leader. */
  private boolean matchesMembers() {
    Membership members = metadata.status().members();
    return metadata
        .local()
        .row(Schema.NOTE_STORE)
        .filter(entry -> new ImportOrder(entry).retain(members.all()).isEmpty())
        .filter(
            entry ->
                new Replicas(entry).follow(members.voters(), server -> Long.MAX_VALUE).isEmpty())
        .isPresent();
  }

  /** The first start of a cluster needs all members. Returns an empty text if none is missing. */
  private String missingMembers() {
    Set<String> missing = new TreeSet<>(metadata.status().members().all());
    metadata.local().sessions().forEach(session -> missing.remove(session.getOwner()));
    // Without its own session, this server is still starting, or has no majority.
    return missing.isEmpty() || missing.contains(metadata.serverId())
        ? ""
        : "a new cluster stores notes when all its servers are online. Start "
            + String.join(", ", missing);
  }

  /** Why the last run has failed; empty if it has not. */
  String problem() {
    return reported;
  }

  private void duties() throws IOException {
    if (metadata.status().leading()) {
      lead(metadata.local());
    }
    if (!disk.isOpen()) {
      disk.open(metadata);
    }
    if (disk.isOpen()) {
      repair.run(repair.suspectsLoss() ? metadata.latest() : metadata.local());
    }
  }

  private void lead(MetadataView view) {
    Membership members = metadata.status().members();
    Optional<Row<StoreEntry>> entry = view.row(Schema.NOTE_STORE);
    List<Command> commands = List.of();
    if (entry.isPresent()) {
      commands = new ImportOrder(entry.get()).retain(members.all());
      if (commands.isEmpty()) {
        commands = new Replicas(entry.get()).follow(members.voters(), this::complete);
      } else {
        LOG.warn("Notes of removed servers are not imported members={}", members.all());
      }
    } else if (StorageChange.allowsStore(view)) {
      commands = Replicas.create(UUID.randomUUID().toString(), members);
    }
    if (!commands.isEmpty()) {
      LOG.info("Update the replicas and importers of notes voters={}", members.voters());
      // After a conflict, the next call starts from the present entry.
      Blocking.await(metadata.commit(commands));
    }
  }

  /**
   * The log index up to which the server lacks no segment; 0 if it does not answer. Thread-safe.
   */
  long complete(String server) {
    try {
      return server.equals(metadata.serverId())
          ? repair.complete()
          : peers.callIdempotent(server, callMillis, ClusterService.Iface::segmentsComplete);
    } catch (TException e) {
      LOG.debug("Server does not report its segments server={}", server, e);
      return 0;
    }
  }
}

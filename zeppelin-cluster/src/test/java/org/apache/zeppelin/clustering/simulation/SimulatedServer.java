// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.simulation;

import java.util.List;
import java.util.Map;
import org.apache.zeppelin.clustering.access.Permissions;
import org.apache.zeppelin.clustering.metadata.raft.SimulatedLog;
import org.apache.zeppelin.clustering.notes.forwarding.OpenNotes;
import org.apache.zeppelin.clustering.notes.tree.ClusterTree;
import org.apache.zeppelin.clustering.notes.tree.TreeFollower;
import org.apache.zeppelin.clustering.rpc.NoteCalls;
import org.apache.zeppelin.clustering.rpc.SegmentCalls;
import org.apache.zeppelin.clustering.runs.RunCoordinator;
import org.apache.zeppelin.clustering.runs.RunLimits;
import org.apache.zeppelin.clustering.runs.Runs;
import org.apache.zeppelin.clustering.storage.OwnStorage;

/**
 * A server that changes the tree and runs notes: production classes, connected as in {@code
 * ClusterMember}.
 */
final class SimulatedServer extends Member {

  final OwnStorage storage;

  private final SimulatedZeppelin zeppelin;
  private final RunCoordinator runs;

  /** Starts a server on the machine of the calling thread. */
  SimulatedServer(SimulatedLog log, Promises promises) {
    super(log);
    storage = openStorage(promises::newest);
    SimulatedTree list = new SimulatedTree(this::listChanged);
    TreeFollower follower = new TreeFollower(metadata, list);
    zeppelin = new SimulatedZeppelin(list, follower, storage, promises);
    OpenNotes openNotes = connect(zeppelin, zeppelin::handle);
    runs =
        new RunCoordinator(
            metadata,
            servers,
            new SimulatedRuns(this, zeppelin, openNotes.owners(), promises.runs),
            List::of,
            retries::submit,
            Integer.MAX_VALUE,
            new RunLimits(0, 0),
            System::nanoTime);
    runs.addListener(promises.runs::ended);
    zeppelin.use(
        new ClusterTree(metadata, servers, peers, follower, openNotes, Integer.MAX_VALUE),
        new Permissions(metadata, servers, openNotes.owners(), noteId -> {}),
        openNotes,
        runs);
    sessions.start(metadata);
    metadata.watch(follower);
    follower.follow();
    openNotes.start();
    runs.start();
    serve(Map.of(NoteCalls.class, openNotes.rpc(), SegmentCalls.class, storage.rpc()));
    storage.start();
    servers.start();
  }

  SimulatedZeppelin zeppelin() {
    return zeppelin;
  }

  Runs runs() {
    return runs;
  }
}

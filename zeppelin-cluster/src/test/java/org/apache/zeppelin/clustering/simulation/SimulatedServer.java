// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.simulation;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.apache.zeppelin.clustering.access.Permissions;
import org.apache.zeppelin.clustering.metadata.Blocking;
import org.apache.zeppelin.clustering.metadata.Commands;
import org.apache.zeppelin.clustering.metadata.Format;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.raft.SimulatedLog;
import org.apache.zeppelin.clustering.metadata.state.Keys;
import org.apache.zeppelin.clustering.metadata.wire.EntryValue;
import org.apache.zeppelin.clustering.metadata.wire.PermissionEntry;
import org.apache.zeppelin.clustering.notes.forwarding.OpenNotes;
import org.apache.zeppelin.clustering.notes.tree.ClusterTree;
import org.apache.zeppelin.clustering.notes.tree.SharedFiles;
import org.apache.zeppelin.clustering.notes.tree.StorageListing;
import org.apache.zeppelin.clustering.notes.tree.TreeFollower;
import org.apache.zeppelin.clustering.rpc.NoteCalls;
import org.apache.zeppelin.clustering.runs.RunCoordinator;
import org.apache.zeppelin.clustering.runs.RunLimits;
import org.apache.zeppelin.clustering.runs.Runs;
import org.apache.zeppelin.clustering.simulation.schedule.Scheduler;
import org.apache.zeppelin.clustering.threads.DaemonThreads;

/** A server with a shared storage: production classes, connected as in {@code ClusterMember}. */
final class SimulatedServer extends Member {

  private static final long CHECK_MILLIS = 500;

  private final SimulatedZeppelin zeppelin;
  private final RunCoordinator runs;
  private boolean loaded;

  /** Starts a server on the machine of the calling thread. */
  SimulatedServer(SimulatedLog log, Promises promises) {
    super(log, Format.JOBS, () -> Scheduler.current().broken("The metadata has stopped"));
    fence.add(SimulatedFiles.ROOT);
    SimulatedFiles store = new SimulatedFiles(fence);
    SimulatedTree list = new SimulatedTree(store.list(), this::listChanged);
    TreeFollower follower = new TreeFollower(metadata, list, true);
    StorageListing listing =
        new StorageListing(
            metadata,
            servers,
            follower,
            fence,
            store,
            (listed, paths) -> adopt(metadata, listed, paths.keySet()));
    zeppelin = new SimulatedZeppelin(list, follower, listing, promises);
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
    ScheduledExecutorService timer = DaemonThreads.scheduler("cluster-note-tree");
    SharedFiles files = new SharedFiles(metadata, follower, openNotes, store, timer);
    zeppelin.use(
        new ClusterTree(
            metadata, servers, peers, follower, openNotes, retries::submit, Integer.MAX_VALUE),
        files,
        new Permissions(metadata, servers, openNotes.owners(), noteId -> {}),
        openNotes,
        runs);
    sessions.start(metadata);
    List.of(follower, files).forEach(metadata::watch);
    follower.follow();
    Runnable check =
        () -> {
          if (servers.session().isPresent()) {
            files.check();
            loaded =
                loaded
                    || metadata.local().format().number() >= Format.JOBS
                        && attempt(listing::reload);
          }
        };
    DaemonThreads.repeat(timer, check, 0, CHECK_MILLIS, TimeUnit.MILLISECONDS);
    openNotes.start();
    runs.start();
    serve(Map.of(NoteCalls.class, openNotes.rpc()));
    servers.start();
  }

  /** Makes the notes without permissions public. */
  private static void adopt(Metadata metadata, MetadataView listed, Set<String> noteIds) {
    EntryValue open =
        EntryValue.permission(new PermissionEntry(List.of(), List.of(), List.of(), List.of()));
    for (String noteId : noteIds) {
      String key = Keys.permission(noteId);
      if (listed.get(key).isEmpty() && metadata.local().get(key).isEmpty()) {
        Blocking.await(metadata.commit(List.of(Commands.cas(key, 0, open))));
      }
    }
  }

  SimulatedZeppelin zeppelin() {
    return zeppelin;
  }

  Runs runs() {
    return runs;
  }
}

// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.simulation;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.apache.zeppelin.clustering.access.Permissions;
import org.apache.zeppelin.clustering.metadata.Blocking;
import org.apache.zeppelin.clustering.metadata.EntryCommands;
import org.apache.zeppelin.clustering.metadata.Format;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.metadata.MetadataSettings;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.raft.SimulatedLog;
import org.apache.zeppelin.clustering.metadata.raft.SimulatedMetadata;
import org.apache.zeppelin.clustering.metadata.retry.RetryQueue;
import org.apache.zeppelin.clustering.metadata.state.Keys;
import org.apache.zeppelin.clustering.metadata.wire.EntryValue;
import org.apache.zeppelin.clustering.metadata.wire.PermissionEntry;
import org.apache.zeppelin.clustering.notes.OwnerAction;
import org.apache.zeppelin.clustering.notes.StorageFence;
import org.apache.zeppelin.clustering.notes.forwarding.NoteSettings;
import org.apache.zeppelin.clustering.notes.forwarding.OpenNotes;
import org.apache.zeppelin.clustering.notes.forwarding.RemoteBrowser;
import org.apache.zeppelin.clustering.notes.tree.ClusterTree;
import org.apache.zeppelin.clustering.notes.tree.SharedFiles;
import org.apache.zeppelin.clustering.notes.tree.StorageListing;
import org.apache.zeppelin.clustering.notes.tree.TreeFollower;
import org.apache.zeppelin.clustering.probe.Probe;
import org.apache.zeppelin.clustering.rpc.RpcClients;
import org.apache.zeppelin.clustering.rpc.RpcSockets;
import org.apache.zeppelin.clustering.rpc.TestLimits;
import org.apache.zeppelin.clustering.rpc.wire.RestAnswer;
import org.apache.zeppelin.clustering.rpc.wire.RestCall;
import org.apache.zeppelin.clustering.runs.RunCoordinator;
import org.apache.zeppelin.clustering.runs.RunLimits;
import org.apache.zeppelin.clustering.runs.Runs;
import org.apache.zeppelin.clustering.servers.ElapsedTime;
import org.apache.zeppelin.clustering.servers.LeaderSessions;
import org.apache.zeppelin.clustering.servers.Peers;
import org.apache.zeppelin.clustering.servers.ServerIdentity;
import org.apache.zeppelin.clustering.servers.ServerSettings;
import org.apache.zeppelin.clustering.servers.Servers;
import org.apache.zeppelin.clustering.servers.wire.Load;
import org.apache.zeppelin.clustering.simulation.schedule.Machine;
import org.apache.zeppelin.clustering.simulation.schedule.Network;
import org.apache.zeppelin.clustering.simulation.schedule.Scheduler;
import org.apache.zeppelin.clustering.simulation.schedule.Trace;
import org.apache.zeppelin.clustering.threads.DaemonThreads;

/** A simulated server: production classes, connected as in {@code ClusterMember}. */
final class SimulatedServer {

  private static final String RELEASE = "simulated";
  private static final int PORT = 6000;
  private static final long CHECK_MILLIS = 500;
  private static final long IDLE_MILLIS = 10_000;

  private final Machine machine = Scheduler.here();
  private final boolean older;
  private final SimulatedZeppelin zeppelin;
  private final OpenNotes openNotes;
  private final RunCoordinator runs;
  private boolean loaded;

  /**
   * Starts a server on the machine of the calling thread.
   *
   * @param format the highest format of the metadata that this server supports
   * @param stopped called when its metadata can no longer take part
   * @throws MetadataException if the metadata already has a higher format
   */
  SimulatedServer(SimulatedLog log, int format, Runnable stopped, Promises promises) {
    older = format < Format.TREE;
    String host = machine.name();
    String id = host + ":" + PORT;
    Network network = Scheduler.current().network();
    ServerSettings settings = new ServerSettings(1_000, 5_000, 10_000, 10_000, Format.UNDERSTOOD);
    LeaderSessions sessions = new LeaderSessions(settings, (to, port) -> probe(network, to));
    SimulatedMetadata metadata = new SimulatedMetadata(log, id, sessions, format, stopped);
    ServerIdentity identity =
        new ServerIdentity(id, host, PORT, PORT, machine.nanos(), List.of(), RELEASE, 1, 0);
    Servers servers =
        new Servers(metadata, identity, settings, () -> new Load(1, 0, 1, 0), new ElapsedTime());
    RetryQueue retries =
        new RetryQueue(
            MetadataSettings.builder()
                .serverId(id)
                .servers(List.of(id))
                .storageDir(SimulatedFiles.ROOT)
                .build(),
            metadata::commit);
    StorageFence fence = new StorageFence(metadata);
    fence.add(SimulatedFiles.ROOT);
    Peers peers =
        new Peers(
            metadata, new RpcClients(TestLimits.CLIENT, RpcSockets.plain(), System::nanoTime));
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
    openNotes =
        new OpenNotes(
            metadata,
            servers,
            peers,
            zeppelin,
            fence,
            new NoBrowsers(),
            zeppelin::handle,
            retries::submit,
            new NoteSettings(4_500, 2_000, 4_000, 1_000, 64, IDLE_MILLIS, Long.MAX_VALUE),
            RELEASE,
            System::nanoTime);
    runs =
        new RunCoordinator(
            metadata,
            servers,
            new SimulatedRuns(zeppelin, openNotes.owners(), promises.runs),
            retries::submit,
            Integer.MAX_VALUE,
            new RunLimits(0, 0),
            System::nanoTime);
    runs.addListener(promises.runs::ended);
    ScheduledExecutorService timer = DaemonThreads.scheduler("cluster-note-tree");
    SharedFiles files = new SharedFiles(metadata, follower, listing, openNotes, store, timer);
    zeppelin.use(
        new ClusterTree(
            metadata, servers, peers, follower, openNotes, retries::submit, Integer.MAX_VALUE),
        files,
        new Permissions(metadata, servers, openNotes.owners(), noteId -> {}),
        openNotes,
        runs);
    sessions.start(metadata);
    List.of(follower, listing, files).forEach(metadata::watch);
    follower.follow();
    Runnable check =
        () -> {
          if (servers.session().isPresent()) {
            files.check();
            loaded =
                loaded
                    || metadata.local().format().number() >= Format.TREE
                        && attempt(listing::reload);
          }
        };
    DaemonThreads.repeat(timer, check, 0, CHECK_MILLIS, TimeUnit.MILLISECONDS);
    openNotes.start();
    runs.start();
    network.serve(host, machine, openNotes.rpc());
    servers.start();
  }

  /** Makes the notes without permissions public. */
  private static void adopt(Metadata metadata, MetadataView listed, Set<String> noteIds) {
    EntryValue open =
        EntryValue.permission(new PermissionEntry(List.of(), List.of(), List.of(), List.of()));
    for (String noteId : noteIds) {
      String key = Keys.permission(noteId);
      if (listed.get(key).isEmpty() && metadata.local().get(key).isEmpty()) {
        Blocking.await(metadata.commit(List.of(EntryCommands.set(key, 0, open))));
      }
    }
  }

  private static Probe.Outcome probe(Network network, String host) {
    Machine target = network.endpoint(host).machine();
    Scheduler.current().step();
    if (!network.connects(Scheduler.here(), target)) {
      return Probe.Outcome.SILENT;
    }
    return network.refuses(target) ? Probe.Outcome.REFUSED : Probe.Outcome.ANSWERS;
  }

  private void listChanged() {
    openNotes.listChanged();
  }

  Machine machine() {
    return machine;
  }

  /** True if this server has a release without the tree. */
  boolean isOlder() {
    return older;
  }

  SimulatedZeppelin zeppelin() {
    return zeppelin;
  }

  Runs runs() {
    return runs;
  }

  /** Transfers the notes of this server to other owners. */
  void giveAway() {
    openNotes.giveAway(true);
  }

  /**
   * Executes the action of a user of this server. Returns false if the user gets an error.
   *
   * @param method a constant of {@link SimulatedZeppelin}
   */
  boolean call(String user, String noteId, String method, String argument) {
    RestCall call = new RestCall(noteId, user, method, argument, ByteBuffer.allocate(0), RELEASE);
    try {
      Optional<RestAnswer> answer = openNotes.requests().forward(call);
      return answer.orElseGet(() -> zeppelin.handle(call)).getStatus() == SimulatedZeppelin.OK;
    } catch (IOException e) {
      return false;
    } finally {
      openNotes.requests().handled();
    }
  }

  /** Executes an action that is not forwarded. Returns false if the user gets an error. */
  boolean attempt(OwnerAction action) {
    try {
      action.run();
      return true;
    } catch (IOException | MetadataException e) {
      Trace.say("error: " + e.getMessage());
      return false;
    } finally {
      openNotes.requests().handled();
    }
  }

  /** Creates no browsers: simulated users make only REST calls. */
  private static final class NoBrowsers implements RemoteBrowser.Factory {
    @Override
    public RemoteBrowser open(String name, Consumer<String> out) {
      throw new UnsupportedOperationException();
    }

    @Override
    public String error(String sentence) {
      return sentence;
    }
  }
}

// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.simulation;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.metadata.MetadataSettings;
import org.apache.zeppelin.clustering.metadata.raft.SimulatedLog;
import org.apache.zeppelin.clustering.metadata.raft.SimulatedMetadata;
import org.apache.zeppelin.clustering.metadata.retry.RetryQueue;
import org.apache.zeppelin.clustering.notes.NoteSettings;
import org.apache.zeppelin.clustering.notes.OpenNotes;
import org.apache.zeppelin.clustering.notes.RemoteBrowser;
import org.apache.zeppelin.clustering.notes.StorageFence;
import org.apache.zeppelin.clustering.notes.tree.ClusterTree;
import org.apache.zeppelin.clustering.probe.Probe;
import org.apache.zeppelin.clustering.rpc.RpcClientSettings;
import org.apache.zeppelin.clustering.rpc.RpcClients;
import org.apache.zeppelin.clustering.rpc.wire.RestAnswer;
import org.apache.zeppelin.clustering.rpc.wire.RestCall;
import org.apache.zeppelin.clustering.runs.RunCoordinator;
import org.apache.zeppelin.clustering.runs.Runs;
import org.apache.zeppelin.clustering.servers.ElapsedTime;
import org.apache.zeppelin.clustering.servers.LeaderSessions;
import org.apache.zeppelin.clustering.servers.Peers;
import org.apache.zeppelin.clustering.servers.ResourceSample;
import org.apache.zeppelin.clustering.servers.ServerIdentity;
import org.apache.zeppelin.clustering.servers.ServerSettings;
import org.apache.zeppelin.clustering.servers.Servers;
import org.apache.zeppelin.clustering.simulation.schedule.Machine;
import org.apache.zeppelin.clustering.simulation.schedule.Network;
import org.apache.zeppelin.clustering.simulation.schedule.Scheduler;

/** A simulated server: production classes, connected as in {@code ClusterMember}. */
final class SimulatedServer {

  private static final String RELEASE = "simulated";
  private static final int PORT = 6000;
  private static final long WAIT_MILLIS = 10_000;
  private static final long IDLE_MILLIS = 10_000;

  private final Machine machine = Scheduler.here();
  private final SimulatedTree list;
  private final SimulatedZeppelin zeppelin;
  private final Servers servers;
  private final ClusterTree tree;
  private final OpenNotes openNotes;
  private final RunCoordinator runs;

  /**
   * Starts a server on the machine of the calling thread.
   *
   * @param format the highest format of the metadata that this server supports
   * @param stopped called when its metadata can no longer take part
   * @throws MetadataException if the metadata already has a higher format
   */
  SimulatedServer(SimulatedLog log, int format, Runnable stopped, RunPromises promises) {
    String host = machine.name();
    String id = host + ":" + PORT;
    Network network = Scheduler.current().network();
    ServerSettings settings = new ServerSettings(1_000, 5_000, 10_000, 10_000);
    LeaderSessions sessions = new LeaderSessions(settings, (to, port) -> probe(network, to));
    SimulatedMetadata metadata = new SimulatedMetadata(log, id, sessions, format, stopped);
    ServerIdentity identity =
        new ServerIdentity(id, host, PORT, PORT, machine.nanos(), List.of(), RELEASE, 1, 0);
    servers =
        new Servers(
            metadata, identity, settings, () -> new ResourceSample(1, 0, 1, 0), new ElapsedTime());
    RetryQueue retries =
        new RetryQueue(
            MetadataSettings.builder()
                .serverId(id)
                .servers(List.of(id))
                .storageDir(SimulatedTree.ROOT)
                .build(),
            metadata::commit);
    StorageFence fence = new StorageFence(metadata);
    fence.add(SimulatedTree.ROOT);
    PathLocks paths = new PathLocks(System::nanoTime);
    Peers peers = new Peers(metadata, new RpcClients(RpcClientSettings.defaults()));
    list = new SimulatedTree(this::listChanged);
    zeppelin = new SimulatedZeppelin(list, paths, WAIT_MILLIS);
    tree =
        new ClusterTree(
            metadata,
            servers,
            list,
            fence,
            paths,
            new OwnerLocks(metadata, peers, paths, WAIT_MILLIS, System::nanoTime),
            retries::submit,
            WAIT_MILLIS,
            System::nanoTime);
    openNotes =
        new OpenNotes(
            metadata,
            servers,
            peers,
            zeppelin,
            fence,
            paths,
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
            new SimulatedRuns(zeppelin, openNotes.owners(), promises),
            retries::submit,
            Integer.MAX_VALUE);
    runs.addListener(promises::ended);
    zeppelin.use(tree, openNotes, runs);
    sessions.start(metadata);
    tree.start();
    openNotes.start();
    runs.start();
    network.serve(host, machine, openNotes.rpc());
    servers.start();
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

  SimulatedTree list() {
    return list;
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

  /**
   * Renames the folder of a note for a user of this server. Returns false if the user gets an
   * error.
   */
  boolean renameFolder(String noteId, String name) {
    try {
      zeppelin.steps().renameFolder(noteId, name);
      return true;
    } catch (IOException e) {
      return false;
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

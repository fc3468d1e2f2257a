// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.bench;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.metadata.Membership;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataListener;
import org.apache.zeppelin.clustering.metadata.raft.MetadataServer;
import org.apache.zeppelin.clustering.probe.ConnectProbe;
import org.apache.zeppelin.clustering.rpc.DeferredService;
import org.apache.zeppelin.clustering.rpc.RpcServer;
import org.apache.zeppelin.clustering.rpc.RpcSockets;
import org.apache.zeppelin.clustering.rpc.TestLimits;
import org.apache.zeppelin.clustering.servers.LeaderSessions;
import org.apache.zeppelin.clustering.servers.ServerIdentity;
import org.apache.zeppelin.clustering.servers.Servers;
import org.apache.zeppelin.clustering.servers.wire.ProcessLiveness;

/**
 * A cluster member without Zeppelin and interpreter processes. Its metadata, session and heartbeats
 * are real and use the default settings.
 */
final class SimulatedServer implements AutoCloseable {

  private static final Config SERVER_SETTINGS = Config.DEFAULTS;
  private static final int PROBE_MILLIS = 1_000;

  /** The servers that have their own JVMs. */
  private static final int VOTERS = 3;

  final MetadataServer metadataServer;
  final Metadata metadata;
  final Servers servers;
  private final LeaderSessions leader;
  private final RpcServer rpc;
  private final AtomicLong heardNanos = new AtomicLong();
  private volatile List<ProcessLiveness> alive = List.of();

  SimulatedServer(String id, List<String> all, int servicePort, Path dir) {
    metadataServer =
        new MetadataServer(
            Config.DEFAULTS
                .with(Settings.SERVER, id)
                .with(Settings.ADDR, all)
                .with(Settings.BIND, "localhost")
                .with(Settings.DIR, dir)
                .with(Settings.ELECTION_TIMEOUT_MIN_MS, 600)
                .with(Settings.ELECTION_TIMEOUT_MAX_MS, 1_200)
                .with(Membership.VOTERS, VOTERS),
            Optional.empty());
    metadata = metadataServer.metadata();
    leader = new LeaderSessions(SERVER_SETTINGS, new ConnectProbe(PROBE_MILLIS));
    servers =
        new Servers(
            metadata,
            new ServerIdentity(id, "localhost", servicePort, 1, 1, List.of(), "bench", 1, 0),
            SERVER_SETTINGS);
    rpc =
        new RpcServer(
            new InetSocketAddress("localhost", servicePort),
            new DeferredService(id).calls(),
            TestLimits.SERVER,
            RpcSockets.plain(),
            System::nanoTime,
            Optional.empty());
  }

  void start() throws IOException {
    rpc.start();
    metadataServer.start(leader);
    leader.start(metadata);
    servers.heartbeats().reportProcesses(() -> alive);
    metadata.watch(new Ear());
    servers.start();
  }

  /**
   * Makes later heartbeats report these processes of {@link Fill} as alive.
   *
   * @param until number after the last process
   */
  void reports(int from, int until) {
    List<ProcessLiveness> reported = new ArrayList<>();
    for (int number = from; number < until; number++) {
      reported.add(new ProcessLiveness(Fill.group(number), 1));
    }
    alive = reported;
  }

  /**
   * {@link System#nanoTime} of the last event, or 0 for none. All processes of a machine share this
   * clock.
   */
  long heardNanos() {
    return heardNanos.get();
  }

  @Override
  public void close() {
    rpc.close();
    leader.close();
    servers.close();
    metadataServer.close();
  }

  private final class Ear implements MetadataListener {

    @Override
    public void published(long index, String topic, byte[] payload) {
      heardNanos.set(System.nanoTime());
    }
  }
}

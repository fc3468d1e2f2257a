// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters;

import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.config.TestConfig;
import org.apache.zeppelin.clustering.idle.IdleProcesses;
import org.apache.zeppelin.clustering.interpreters.placement.Placement;
import org.apache.zeppelin.clustering.interpreters.placement.TestPlacement;
import org.apache.zeppelin.clustering.metadata.Blocking;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.raft.MetadataServer;
import org.apache.zeppelin.clustering.metadata.raft.QuickClose;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.Entry;
import org.apache.zeppelin.clustering.metadata.wire.EntryValue;
import org.apache.zeppelin.clustering.metadata.wire.Result;
import org.apache.zeppelin.clustering.probe.ConnectProbe;
import org.apache.zeppelin.clustering.rpc.CronCalls;
import org.apache.zeppelin.clustering.rpc.DeferredService;
import org.apache.zeppelin.clustering.rpc.NoteCalls;
import org.apache.zeppelin.clustering.rpc.RpcClients;
import org.apache.zeppelin.clustering.rpc.RpcServer;
import org.apache.zeppelin.clustering.rpc.RpcSockets;
import org.apache.zeppelin.clustering.rpc.SegmentCalls;
import org.apache.zeppelin.clustering.rpc.TestLimits;
import org.apache.zeppelin.clustering.servers.LeaderSessions;
import org.apache.zeppelin.clustering.servers.MemoryCluster;
import org.apache.zeppelin.clustering.servers.Peers;
import org.apache.zeppelin.clustering.servers.ResourceSampler;
import org.apache.zeppelin.clustering.servers.ServerIdentity;
import org.apache.zeppelin.clustering.servers.Servers;

/** A server without Zeppelin. Sessions and calls are real; interpreter processes are simulated. */
public final class TestNode {

  static final String RELEASE = "test";

  private static final Config SERVER_SETTINGS =
      Config.DEFAULTS
          .with(Settings.HEARTBEAT_INTERVAL_MS, 200)
          .with(Settings.SESSION_TIMEOUT_MS, 2_000)
          .with(Settings.LOAD_WINDOW_MS, 2_000)
          .with(Settings.REQUEST_TIMEOUT_MS, 5_000);

  public final String id;

  // Exactly one of these two is null.
  final MetadataServer metadataServer;
  private final MemoryCluster memory;

  public final Metadata metadata;
  final LeaderSessions leader;
  public final Servers servers;
  private final DeferredService service;
  final RpcServer rpc;
  public final RpcClients clients;
  public final InterpreterCluster cluster;
  final FakeWorld.Local local;
  private final Supplier<TestNode> nextLife;
  private NoteCalls notes;
  private CronCalls cron;
  private IdleProcesses idle;
  private boolean closed;

  /** Time at which the clock of this server's session stopped; null while it runs. */
  private volatile Long stoppedNanos;

  public TestNode(
      String id,
      List<String> all,
      int servicePort,
      Path dir,
      FakeWorld world,
      UnaryOperator<byte[]> events,
      MemoryCluster memory) {
    this.id = id;
    this.nextLife = () -> new TestNode(id, all, servicePort, dir, world, events, memory);
    this.local = world.new Local(id);
    this.memory = memory;
    Config raft =
        Config.DEFAULTS
            .with(Settings.SERVER, id)
            .with(Settings.ADDR, all)
            .with(Settings.BIND, "localhost")
            .with(Settings.DIR, dir)
            .with(Settings.NAME, "test")
            .with(MetadataServer.FIRST_ELECTION_MS, 150)
            .with(Settings.REQUEST_TIMEOUT_MS, 5_000);
    this.metadataServer = memory == null ? new MetadataServer(raft, Optional.empty()) : null;
    this.leader = new LeaderSessions(SERVER_SETTINGS, new ConnectProbe(500));
    this.metadata = memory == null ? metadataServer.metadata() : memory.join(id, leader);
    this.servers =
        new Servers(
            metadata,
            new ServerIdentity(id, "localhost", servicePort, 1, 1, List.of(), RELEASE, 1, 0),
            SERVER_SETTINGS,
            new ResourceSampler(),
            this::nanoTime);
    local.session = servers::session;
    this.clients = new RpcClients(TestLimits.CLIENT, RpcSockets.plain(), System::nanoTime);
    this.cluster =
        new InterpreterCluster(
            metadata,
            servers,
            clients,
            local,
            call -> events.apply(call.getMessage()),
            (key, commands) -> metadata.commit(commands),
            new Placement(
                new TestPlacement().with("policy", "local-first").thresholds(1, 1).build()),
            TestConfig.PROCESSES,
            RELEASE,
            System::nanoTime);
    this.service = new DeferredService(id);
    this.rpc =
        new RpcServer(
            new InetSocketAddress("localhost", servicePort),
            service.calls(),
            TestLimits.SERVER,
            RpcSockets.plain(),
            System::nanoTime,
            Optional.empty());
  }

  /** Sets the handler of calls about notes. Call before {@link #start}. */
  public void serve(NoteCalls noteCalls) {
    notes = noteCalls;
  }

  /** Sets the handler of calls about scheduled notes. Call before {@link #start}. */
  public void serve(CronCalls cronCalls) {
    cron = cronCalls;
  }

  /** Sets the handler of calls about segments. Call before {@link #start}. */
  public void serve(SegmentCalls segmentCalls) {
    service.serve(segmentCalls);
  }

  public void start() throws Exception {
    if (memory == null) {
      metadataServer.start(leader);
    } else {
      memory.start(id);
    }
    leader.start(metadata);
    service.serve(cluster.rpc(), notes, cron, null, null);
    rpc.start();
    cluster.start();
    // Without limits, so only a drain stops a process as unused.
    idle =
        new IdleProcesses(
            metadata,
            servers,
            new Peers(metadata, clients),
            cluster,
            local,
            SERVER_SETTINGS
                .with(Settings.IDLE_WARM_TIMEOUT_MS, 0)
                .with(Settings.IDLE_NOTICE_MS, 0)
                .with(Settings.IDLE_CHECK_MS, Integer.MAX_VALUE),
            System::nanoTime);
    service.serve(idle);
    idle.start(Set::of, Set::of);
    servers.start();
  }

  /**
   * Disconnects this server from the metadata. Its service port stays open, unlike after a crash.
   */
  public void cutOff() {
    leader.close();
    if (memory == null) {
      QuickClose.of(metadataServer);
    } else {
      memory.stop(id);
    }
  }

  private long nanoTime() {
    Long stopped = stoppedNanos;
    return stopped == null ? System.nanoTime() : stopped;
  }

  /**
   * Closes the ports of this server and disconnects it from the metadata. The clock of its session
   * stops, so its lease does not expire here.
   */
  public void isolate() {
    stoppedNanos = System.nanoTime();
    rpc.close();
    cutOff();
  }

  /** Returns the same server for a restart, with the data on its disk. Not started. */
  public TestNode nextLife() {
    return nextLife.get();
  }

  /**
   * Stops this server like a crash of its JVM: the session stays open, and no process is stopped.
   */
  public void crash() {
    if (closed) {
      return;
    }
    closed = true;
    rpc.close();
    cluster.close();
    Optional.ofNullable(idle).ifPresent(IdleProcesses::close);
    cutOff();
    // Last, so that the end of the session cannot be committed.
    servers.close();
    clients.close();
  }

  public Result commit(List<Command> commands) {
    return Blocking.await(metadata.commit(commands));
  }

  /** Returns the value that this server has applied. */
  public Optional<EntryValue> applied(String key) {
    return metadata.local().get(key).map(Entry::getValue);
  }
}

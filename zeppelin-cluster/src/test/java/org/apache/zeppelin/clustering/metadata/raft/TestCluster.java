// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.raft;

import com.google.common.util.concurrent.Uninterruptibles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.GroupInfoRequest;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.config.Fixed;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.config.TestConfig;
import org.apache.zeppelin.clustering.metadata.Await;
import org.apache.zeppelin.clustering.metadata.ClusterIdentity;
import org.apache.zeppelin.clustering.metadata.DiskState;
import org.apache.zeppelin.clustering.metadata.LeaderDuties;
import org.apache.zeppelin.clustering.metadata.Membership;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.Result;
import org.apache.zeppelin.clustering.ports.FreePorts;
import org.apache.zeppelin.clustering.security.ClusterTls;
import org.apache.zeppelin.clustering.threads.DaemonThreads;

/** Runs several metadata servers in this JVM, on loopback addresses with free ports. */
final class TestCluster implements AutoCloseable {

  /** The settings of a caller that is no server of the cluster. */
  static final Config CALLER =
      TestConfig.server("127.0.0.1:1").with(Fixed.ATTEMPT_TIMEOUT_MS, 5_000);

  static final RaftGroupId GROUP = RaftOptions.groupId(CALLER.get(Settings.NAME));

  private final Path directory;
  private final UnaryOperator<Config> settings;
  private final Optional<ClusterTls> tls;
  private final List<String> ids;
  private final Map<String, List<String>> settingOf;
  private final Map<String, MetadataServer> running = new ConcurrentSkipListMap<>();
  private final Map<String, RecordingDuties> duties = new ConcurrentSkipListMap<>();

  /** The last message of each server that has waited for the others. */
  private final Map<String, String> messages = new ConcurrentSkipListMap<>();

  private final List<Thread> starting = new ArrayList<>();

  TestCluster(Path directory, int servers) throws IOException {
    this(directory, servers, UnaryOperator.identity());
  }

  TestCluster(Path directory, int servers, UnaryOperator<Config> settings) throws IOException {
    this(directory, servers, settings, Optional.empty());
  }

  /**
   * @param tls used by all servers; the caller closes it
   */
  TestCluster(Path directory, int servers, UnaryOperator<Config> settings, Optional<ClusterTls> tls)
      throws IOException {
    this.directory = directory;
    this.settings = settings;
    this.tls = tls;
    ids = new ArrayList<>(freeAddresses(servers));
    settingOf = new TreeMap<>();
  }

  static List<String> freeAddresses(int count) throws IOException {
    return FreePorts.some(count).stream()
        .map(port -> "127.0.0.1:" + port)
        .collect(Collectors.toList());
  }

  /** The answer of a server with a working disk, in a cluster without an identity. */
  static PeerStatus peer(String id, Membership members, long term, long committed, boolean hasLog) {
    return new PeerStatus(
        id, members, term, committed, hasLog, ClusterIdentity.NONE, DiskState.WORKING);
  }

  static GroupInfoRequest infoRequest(ClientId client, String server) {
    return new GroupInfoRequest(client, RaftOptions.peerId(server), GROUP, 1);
  }

  /** A request whose content is invalid. */
  static RaftClientRequest nonsense(ClientId client, String server, RaftClientRequest.Type type) {
    return RaftClientRequest.newBuilder()
        .setClientId(client)
        .setServerId(RaftOptions.peerId(server))
        .setGroupId(GROUP)
        .setCallId(2)
        .setMessage(Message.valueOf("nonsense"))
        .setType(type)
        .build();
  }

  List<String> ids() {
    return List.copyOf(ids);
  }

  List<String> sorted() {
    return ids.stream().sorted().collect(Collectors.toList());
  }

  /**
   * Returns the id of another server, which is neither started nor a member. Its settings name all
   * servers, but the settings of the others do not name it.
   */
  String prepare() throws IOException {
    String id = freeAddresses(1).get(0);
    List<String> setting = new ArrayList<>(ids);
    setting.add(id);
    ids.forEach(each -> settingOf.putIfAbsent(each, List.copyOf(ids)));
    ids.add(id);
    settingOf.put(id, setting);
    return id;
  }

  Path home(String id) {
    return directory.resolve("server-" + ids.indexOf(id));
  }

  TestCluster startAll() {
    DaemonThreads.forEach("start", ids, this::start);
    // A server without a log does not vote, so the cluster survives no failure until then.
    try {
      for (RaftMetadata server : all()) {
        Await.until(
            "each server has the log",
            () -> server.get("note/any").handle((entry, failure) -> failure == null).get());
      }
    } catch (Exception e) {
      throw new AssertionError(e);
    }
    return this;
  }

  /** Starts a server that may wait for others. Returns when it runs or waits. */
  void launch(String id) throws Exception {
    messages.remove(id);
    starting.add(DaemonThreads.start("start", () -> start(id)));
    Await.until(id + " runs or waits", () -> runs(id) || messages.containsKey(id));
  }

  boolean runs(String id) {
    return running.containsKey(id);
  }

  /** Why the server waits for the others; empty if it has never waited. */
  String message(String id) {
    return messages.getOrDefault(id, "");
  }

  /** Waits until all servers run. */
  void awaitAll() throws Exception {
    Await.until("all servers run", () -> ids.stream().allMatch(this::runs));
  }

  RaftMetadata start(String id) {
    MetadataServer server = create(id);
    long end = System.nanoTime() + TimeUnit.MINUTES.toNanos(1);
    try {
      server.start(
          duties.get(id),
          message -> {
            messages.put(id, message);
            // The server itself would wait for ever. It repeats its message each minute.
            if (System.nanoTime() - end > 0) {
              throw new IllegalStateException(message);
            }
          });
    } catch (RuntimeException e) {
      server.close();
      throw e;
    }
    running.put(id, server);
    return server.metadata();
  }

  /** Creates a server that is not started. The caller closes it. */
  MetadataServer create(String id) {
    duties.put(id, new RecordingDuties(id));
    return new MetadataServer(settings(id), tls);
  }

  Config settings(String id) {
    return settings.apply(
        Config.DEFAULTS
            .with(Settings.BIND, "127.0.0.1")
            .with(Settings.SERVER, id)
            .with(Settings.ADDR, settingOf.getOrDefault(id, ids))
            .with(Settings.ELECTION_TIMEOUT_MIN_MS, 300)
            .with(Settings.ELECTION_TIMEOUT_MAX_MS, 600)
            .with(Settings.REQUEST_TIMEOUT_MS, 50_000)
            .with(Settings.DIR, home(id)));
  }

  void stop(String id) {
    QuickClose.of(running.remove(id));
  }

  MetadataServer server(String id) {
    return running.get(id);
  }

  RaftMetadata get(String id) {
    return server(id).metadata();
  }

  RecordingDuties duties(String id) {
    return duties.get(id);
  }

  List<RaftMetadata> all() {
    return running.values().stream().map(MetadataServer::metadata).collect(Collectors.toList());
  }

  static Result commit(RaftMetadata server, Command... commands) throws Exception {
    return server.commit(List.of(commands)).get(60, TimeUnit.SECONDS);
  }

  /** Returns the value of a key that {@code Commands.put} has written; "-" if there is none. */
  static String owner(RaftMetadata server, String key) throws Exception {
    return server
        .get(key)
        .get(60, TimeUnit.SECONDS)
        .map(entry -> entry.getValue().getNote().getOwner())
        .orElse("-");
  }

  RaftMetadata leader() throws Exception {
    List<RaftMetadata> leading = new ArrayList<>();
    // For a moment, the former leader may still consider itself the leader.
    Await.until(
        "one leader",
        () -> {
          leading.clear();
          all().stream().filter(s -> s.status().leading()).forEach(leading::add);
          return leading.size() == 1;
        });
    return leading.get(0);
  }

  RaftMetadata follower() throws Exception {
    String leader = leader().serverId();
    return all().stream().filter(s -> !s.serverId().equals(leader)).findFirst().get();
  }

  @Override
  public void close() {
    stopAll();
  }

  void stopAll() {
    starting.forEach(Thread::interrupt);
    starting.forEach(Uninterruptibles::joinUninterruptibly);
    // Together: each would wait for the others, which do not answer any more.
    DaemonThreads.forEach("close", running.values(), QuickClose::of);
    running.clear();
  }

  /** Records the calls, and answers queries with the id of its server. */
  static final class RecordingDuties implements LeaderDuties {

    private final String id;
    private final List<String> calls = new ArrayList<>();
    private long firstTerm = Long.MAX_VALUE;

    RecordingDuties(String id) {
      this.id = id;
    }

    synchronized List<String> calls() {
      return new ArrayList<>(calls);
    }

    /** The first term in which this server has led since its start; the largest number if none. */
    synchronized long firstTerm() {
      return firstTerm;
    }

    @Override
    public synchronized void started(long term) {
      firstTerm = Math.min(firstTerm, term);
      calls.add("started");
    }

    @Override
    public synchronized void stopped() {
      calls.add("stopped");
    }

    @Override
    public byte[] answer(String topic, byte[] payload) {
      if (topic.equals("refuse")) {
        throw new MetadataException("refused by the test");
      }
      return (id + " " + topic).getBytes(StandardCharsets.UTF_8);
    }
  }
}

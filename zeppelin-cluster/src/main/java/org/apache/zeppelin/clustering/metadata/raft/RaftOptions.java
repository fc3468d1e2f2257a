// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.raft;

import java.io.File;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.client.RaftClientConfigKeys;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.util.SizeInBytes;
import org.apache.ratis.util.TimeDuration;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.config.Fixed;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.metadata.Membership;

/**
 * Converts the settings of this module to those of Ratis, with the reason for each change of a
 * default.
 *
 * <p>A voter and then the new leader flush their votes before the first heartbeat. If these two
 * fsyncs take longer than the minimal election timeout, elections repeat.
 */
final class RaftOptions {

  private static final int KILOBYTE = 1024;
  private static final int MEGABYTE = 1024 * KILOBYTE;

  /** After this time the leader answers the request that {@link LeaderWatch} keeps pending. */
  private static final int HOLD_SECONDS = 10;

  /** If there is no answer after this time, the leader is cut off or paused. */
  static final int HOLD_GIVEN_UP_SECONDS = 15;

  private RaftOptions() {}

  /** Ratis uses the id in JMX names, which must not contain a colon. */
  static RaftPeerId peerId(String serverId) {
    return RaftPeerId.valueOf(serverId.replace(':', '_'));
  }

  /** With the host's name instead of its IP address, which can change while a server is down. */
  static RaftPeer peer(String serverId) {
    return peer(serverId, RaftPeerRole.FOLLOWER);
  }

  static RaftPeer peer(String serverId, RaftPeerRole role) {
    return RaftPeer.newBuilder()
        .setId(peerId(serverId))
        .setAddress(serverId)
        .setStartupRole(role)
        .build();
  }

  static List<RaftPeer> peers(Membership members) {
    List<RaftPeer> peers = new ArrayList<>();
    members.voters().forEach(server -> peers.add(peer(server)));
    members.listeners().forEach(server -> peers.add(peer(server, RaftPeerRole.LISTENER)));
    return peers;
  }

  static RaftGroup group(String clusterName, Membership members) {
    return RaftGroup.valueOf(groupId(clusterName), peers(members));
  }

  static RaftGroupId groupId(String clusterName) {
    byte[] name = ("zeppelin-cluster/" + clusterName).getBytes(StandardCharsets.UTF_8);
    return RaftGroupId.valueOf(UUID.nameUUIDFromBytes(name));
  }

  static RaftProperties properties(Config settings, File raftDir) {
    RaftProperties properties = new RaftProperties();
    network(properties, settings);
    elections(properties, settings);
    members(properties);
    reads(properties);
    log(properties, settings, raftDir);
    snapshots(properties, settings);
    return properties;
  }

  /**
   * For connections to servers.
   *
   * @param attemptMillis longest wait for an answer
   */
  static RaftProperties clientProperties(Config settings, int attemptMillis) {
    RaftProperties properties = new RaftProperties();
    network(properties, settings);
    RaftClientConfigKeys.Rpc.setRequestTimeout(
        properties, TimeDuration.valueOf(attemptMillis, TimeUnit.MILLISECONDS));
    return properties;
  }

  private static void network(RaftProperties properties, Config settings) {
    int port = Membership.port(settings.get(Settings.SERVER));
    GrpcConfigKeys.Server.setHost(properties, settings.get(Settings.BIND));
    GrpcConfigKeys.Server.setPort(properties, port);
    GrpcConfigKeys.Client.setHost(properties, settings.get(Settings.BIND));
    GrpcConfigKeys.Admin.setHost(properties, settings.get(Settings.BIND));
    // A message contains one full buffer of the log appender and its envelope.
    GrpcConfigKeys.setMessageSizeMax(
        properties, SizeInBytes.valueOf(settings.get(Settings.MESSAGE_MAX_BYTES) + 2L * MEGABYTE));
    TimeDuration attempt =
        TimeDuration.valueOf(settings.get(Fixed.ATTEMPT_TIMEOUT_MS), TimeUnit.MILLISECONDS);
    RaftServerConfigKeys.Rpc.setRequestTimeout(properties, attempt);
    RaftClientConfigKeys.Rpc.setRequestTimeout(properties, attempt);
    // The leader answers the pending request of LeaderWatch before the client's timeout.
    RaftServerConfigKeys.Watch.setTimeout(
        properties, TimeDuration.valueOf(HOLD_SECONDS, TimeUnit.SECONDS));
    RaftClientConfigKeys.Rpc.setWatchRequestTimeout(
        properties, TimeDuration.valueOf(HOLD_GIVEN_UP_SECONDS, TimeUnit.SECONDS));
  }

  private static void elections(RaftProperties properties, Config settings) {
    RaftServerConfigKeys.Rpc.setTimeoutMin(
        properties,
        TimeDuration.valueOf(
            settings.get(Settings.ELECTION_TIMEOUT_MIN_MS), TimeUnit.MILLISECONDS));
    RaftServerConfigKeys.Rpc.setTimeoutMax(
        properties,
        TimeDuration.valueOf(
            settings.get(Settings.ELECTION_TIMEOUT_MAX_MS), TimeUnit.MILLISECONDS));
    TimeDuration first =
        TimeDuration.valueOf(settings.get(MetadataServer.FIRST_ELECTION_MS), TimeUnit.MILLISECONDS);
    if (first.getDuration() > 0) {
      RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMin(properties, first);
      RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMax(properties, first.multiply(2));
    }
    // A server that was away must not depose a leader that the others can reach.
    RaftServerConfigKeys.LeaderElection.setPreVote(properties, true);
    // After the loss of its majority, a leader cannot stand for election for this time. The default
    // of 10 s would turn a short network failure into 10 s without service.
    RaftServerConfigKeys.LeaderElection.setLeaderStepDownWaitTime(
        properties,
        TimeDuration.valueOf(
            2L * settings.get(Settings.ELECTION_TIMEOUT_MAX_MS), TimeUnit.MILLISECONDS));
    // After a longer pause (a suspended laptop, a stopped container), Ratis closes the server for
    // good. The default is 1 min. This module is safe after longer pauses, too.
    RaftServerConfigKeys.setCloseThreshold(properties, TimeDuration.valueOf(1, TimeUnit.DAYS));
  }

  private static void members(RaftProperties properties) {
    // How long a server that is being added may be silent. The default is three election timeouts.
    RaftServerConfigKeys.setStagingTimeout(properties, TimeDuration.valueOf(10, TimeUnit.SECONDS));
  }

  private static void reads(RaftProperties properties) {
    // Ratis only brings a read to the leader. LeaderConfirmation makes it linearizable.
    RaftServerConfigKeys.Read.setOption(properties, RaftServerConfigKeys.Read.Option.DEFAULT);
    RaftServerConfigKeys.Read.setLeaderLeaseEnabled(properties, false);
  }

  private static void log(RaftProperties properties, Config settings, File raftDir) {
    RaftServerConfigKeys.setStorageDir(properties, List.of(raftDir));
    RaftServerConfigKeys.setRemovedGroupsDir(properties, new File(raftDir, "removed"));
    // The other policy drops the entries after a damaged one, and starts without an error.
    RaftServerConfigKeys.Log.setCorruptionPolicy(
        properties, RaftServerConfigKeys.Log.CorruptionPolicy.EXCEPTION);
    // By default each append waits for the previous one, and fails with it. After a late append of
    // a former leader, a follower would accept no entries until it restarts.
    RaftServerConfigKeys.Log.setAppendEntriesComposeEnabled(properties, false);
    // By default Ratis writes an entry with the commit index after each commit, see
    // CommitBroadcaster.
    RaftServerConfigKeys.Log.setLogMetadataEnabled(properties, false);
    // Both options acknowledge an entry before it is on disk.
    RaftServerConfigKeys.Log.setUnsafeFlushEnabled(properties, false);
    RaftServerConfigKeys.Log.setAsyncFlushEnabled(properties, false);
    // Room for the largest request and its envelope. A larger entry would stop the leader.
    SizeInBytes entry =
        SizeInBytes.valueOf(settings.get(Settings.MESSAGE_MAX_BYTES) + 64L * KILOBYTE);
    RaftServerConfigKeys.Log.Appender.setBufferByteLimit(properties, entry);
    RaftServerConfigKeys.Log.setWriteBufferSize(
        properties,
        SizeInBytes.valueOf(settings.get(Settings.MESSAGE_MAX_BYTES) + (long) MEGABYTE));
    // The leader sleeps for this time before every append. With the default of 1 ms, that is most
    // of a commit's time.
    RaftServerConfigKeys.Log.Appender.setWaitTimeMin(
        properties, TimeDuration.valueOf(200, TimeUnit.MICROSECONDS));
    // By default, a follower that returns after 30 s is tried again only after 5 s, and one that
    // was away for 90 min is tried without pauses.
    RaftServerConfigKeys.Log.Appender.setRetryPolicy(properties, "1ms,5,100ms,20,250ms,1000000000");
    // A follower that is down must not prevent the purge of the log. It catches up from a snapshot.
    RaftServerConfigKeys.Log.setPurgeUptoSnapshotIndex(properties, true);
    RaftServerConfigKeys.Log.setPurgeGap(
        properties, Math.max(1, Math.min(1024, settings.get(Settings.SNAPSHOT_THRESHOLD) / 2)));
    // Ratis keeps the entries of the open segment and of this many closed ones in memory, where
    // they
    // need twice their size, and purges whole segments only. A larger entry has a segment of its
    // own.
    long segment = Math.min(4L * MEGABYTE, 2L * settings.get(Settings.MESSAGE_MAX_BYTES));
    RaftServerConfigKeys.Log.setSegmentSizeMax(properties, SizeInBytes.valueOf(segment));
    RaftServerConfigKeys.Log.setSegmentCacheNumMax(properties, 2);
    RaftServerConfigKeys.Log.setPreallocatedSize(
        properties, SizeInBytes.valueOf(Math.min(segment, MEGABYTE)));
  }

  private static void snapshots(RaftProperties properties, Config settings) {
    // Off by default: the log would grow without limit, and a restart would replay all of it.
    RaftServerConfigKeys.Snapshot.setAutoTriggerEnabled(properties, true);
    RaftServerConfigKeys.Snapshot.setAutoTriggerThreshold(
        properties, settings.get(Settings.SNAPSHOT_THRESHOLD));
    RaftServerConfigKeys.Snapshot.setCreationGap(properties, 1);
    RaftServerConfigKeys.Snapshot.setRetentionFileNum(properties, SnapshotStore.RETAINED);
    // The leader sends the file. With notifications instead, Ratis 3.3.0 can loop for ever
    // (RATIS-2500).
    RaftServerConfigKeys.Log.Appender.setInstallSnapshotEnabled(properties, true);
    // A chunk must fit into a gRPC message. The default of 16 MB does not.
    RaftServerConfigKeys.Log.Appender.setSnapshotChunkSizeMax(
        properties,
        SizeInBytes.valueOf(Math.min(4L * MEGABYTE, settings.get(Settings.MESSAGE_MAX_BYTES))));
  }
}

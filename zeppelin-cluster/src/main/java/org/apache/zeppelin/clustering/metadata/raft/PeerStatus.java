// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.raft;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerProto;
import org.apache.ratis.protocol.GroupInfoReply;
import org.apache.zeppelin.clustering.metadata.ClusterIdentity;
import org.apache.zeppelin.clustering.metadata.DiskState;
import org.apache.zeppelin.clustering.metadata.Membership;

/** State of the cluster as another server reports it. Immutable. */
final class PeerStatus {

  static final long NOT_LEADING = -1;

  private final String by;
  private final Membership members;
  private final long leadingTerm;
  private final long committed;
  private final boolean hasLog;
  private final ClusterIdentity identity;
  private final DiskState disk;

  /**
   * @param by the server that reports
   * @param leadingTerm the term in which it leads, or {@link #NOT_LEADING}
   * @param committed its commit index
   * @param hasLog whether it has a log entry or a snapshot
   */
  PeerStatus(
      String by,
      Membership members,
      long leadingTerm,
      long committed,
      boolean hasLog,
      ClusterIdentity identity,
      DiskState disk) {
    this.disk = disk;
    this.identity = identity;
    this.by = by;
    this.members = members;
    this.leadingTerm = leadingTerm;
    this.committed = committed;
    this.hasLog = hasLog;
  }

  static PeerStatus of(String by, GroupInfoReply reply) {
    boolean leads = reply.getRoleInfoProto().hasLeaderInfo();
    long term = leads ? reply.getRoleInfoProto().getLeaderInfo().getTerm() : NOT_LEADING;
    Optional<RaftConfigurationProto> conf = reply.getConf();
    return new PeerStatus(
        by,
        conf.map(PeerStatus::members).orElse(Membership.of(List.of(), List.of())),
        term,
        reply.getLogInfoProto().getCommitted().getIndex(),
        reply.getLogInfoProto().hasLastEntry() || reply.getLogInfoProto().hasLastSnapshot(),
        IdentityGuard.of(reply),
        DiskGuard.of(reply.getRoleInfoProto()));
  }

  /** During a membership change, the members of the old and of the new configuration. */
  private static Membership members(RaftConfigurationProto conf) {
    List<String> voters = new ArrayList<>(names(conf.getPeersList()));
    voters.addAll(names(conf.getOldPeersList()));
    List<String> listeners = new ArrayList<>(names(conf.getListenersList()));
    listeners.addAll(names(conf.getOldListenersList()));
    listeners.removeAll(voters);
    return Membership.of(voters, listeners);
  }

  private static List<String> names(List<RaftPeerProto> peers) {
    return peers.stream().map(RaftPeerProto::getAddress).collect(Collectors.toList());
  }

  String by() {
    return by;
  }

  Membership members() {
    return members;
  }

  /** True if the server is a member of a cluster. One that waits to be added has no voters. */
  boolean belongs() {
    return !members.voters().isEmpty();
  }

  /** True if the server has a log entry or a snapshot: then the cluster had a leader before. */
  boolean hasLog() {
    return hasLog;
  }

  ClusterIdentity identity() {
    return identity;
  }

  /** The commit index of the server. */
  long committed() {
    return committed;
  }

  DiskState disk() {
    return disk;
  }

  boolean leads() {
    return leadingTerm != NOT_LEADING;
  }

  /**
   * True if the server leads in this term or a later one, and its commit index is at least {@code
   * index}.
   */
  boolean leadsSince(long term, long index) {
    return leads() && leadingTerm >= term && committed >= index;
  }
}

// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.raft;

import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.raftlog.RaftLogIOException;

/**
 * Lets entries wait for the answer to the previous ones. They then share a message, which costs
 * both servers much more than an entry. Ratis's own limit sends a heartbeat for each entry instead.
 */
class PacedAppender extends ListenerAppender {

  /** Ratis loses a signal that comes just before the wait, and gives none after an error. */
  static final long LOOK_MILLIS = 5;

  PacedAppender(RaftServer.Division server, LeaderState state, FollowerInfo follower) {
    super(server, state, follower);
  }

  @Override
  public boolean hasAppendEntries() {
    return !hasPendingDataRequests() && super.hasAppendEntries();
  }

  @Override
  public long getWaitTimeMs() {
    // First, because the answer can arrive while Ratis computes its time.
    boolean held = hasPendingDataRequests();
    long usual = super.getWaitTimeMs();
    return held && super.hasAppendEntries() ? Math.min(usual, LOOK_MILLIS) : usual;
  }

  @Override
  public AppendEntriesRequestProto newAppendEntriesRequest(long callId, boolean heartbeat)
      throws RaftLogIOException {
    return !heartbeat && hasPendingDataRequests() && getHeartbeatWaitTimeMs() > 0
        ? null
        : super.newAppendEntriesRequest(callId, heartbeat);
  }
}

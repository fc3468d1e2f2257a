// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.raft;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.leader.LogAppender;

/**
 * Sends the commit index to other servers at once, through Ratis's log appenders: the leader has
 * one for each of them. Thread safe.
 */
final class Appenders {

  private final Map<RaftPeerId, PacedAppender> appenders = new ConcurrentHashMap<>();

  /** Replaces an earlier appender for the same server. */
  void add(PacedAppender appender) {
    appenders.put(appender.getFollowerId(), appender);
  }

  /**
   * Sends the commit index to the server now, instead of with the next entry or heartbeat. Does not
   * block.
   *
   * @param server must have flushed the log up to the commit index. Otherwise a follower of Ratis
   *     3.3.0 reports too high a commit index, and gets no other before the next heartbeat.
   */
  void tellCommitted(String server) {
    LogAppender appender = appenders.get(RaftOptions.peerId(server));
    if (appender != null && appender.isRunning()) {
      appender.triggerHeartbeat();
    }
  }

  /**
   * Like {@link #tellCommitted}, but first checks that the server has the log up to the commit
   * index.
   *
   * @param committed the commit index
   * @return false if the server must be tried again: it lacks entries up to that index, or has not
   *     answered later ones. Until it has, Ratis sends heartbeats without a usable commit index
   */
  boolean tellIfItHas(String server, long committed) {
    PacedAppender appender = appenders.get(RaftOptions.peerId(server));
    if (appender == null || !appender.isRunning()) {
      return true;
    }
    if (appender.getFollower().getMatchIndex() < committed || appender.hasPendingDataRequests()) {
      return false;
    }
    appender.triggerHeartbeat();
    return true;
  }
}

// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.raft;

/**
 * Detects that the leader does not send this server the log entries that it lacks. While the log is
 * idle, a leader of 0.1.0 sends no entries again that a follower has acknowledged. A follower that
 * has lost the end of its log, or its disk, then needs another leader. Not thread safe.
 */
final class CatchUp {

  private final long patienceNanos;
  private boolean behind;
  private long stood;
  private long sinceNanos;

  /**
   * @param patienceNanos how long this server must be behind without progress before another leader
   *     is requested, and the interval between further requests
   */
  CatchUp(long patienceNanos) {
    this.patienceNanos = patienceNanos;
  }

  /**
   * @param now monotonic nanoseconds
   * @param applied last log index that this server has applied
   * @param told status of another server; ignored unless that server leads
   * @return true if another leader should be requested
   */
  boolean stuck(long now, long applied, PeerStatus told) {
    if (!told.leads()) {
      return false;
    }
    if (applied >= told.committed()) {
      behind = false;
      return false;
    }
    if (!behind || applied != stood) {
      behind = true;
      stood = applied;
      sinceNanos = now;
      return false;
    }
    if (now - sinceNanos < patienceNanos) {
      return false;
    }
    sinceNanos = now;
    return true;
  }

  /** This server is behind because of its own disk, so another leader would not help. */
  void excuse() {
    behind = false;
  }
}

// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.raft;

import java.util.List;
import java.util.Optional;
import org.apache.zeppelin.clustering.metadata.ClusterIdentity;

/**
 * How a server starts, depending on the state of the cluster that the other servers report.
 *
 * <p>Two files in the server's directory keep this state. {@code joining} repeats a start without a
 * vote after a restart. {@code member} records that the server has run: with this file and without
 * the data, the server refuses to start.
 */
enum StartupDecision {
  /** The server was a member in its last run, and continues with its log. */
  RETURN,
  /** There is no cluster yet: the servers in the settings form one. */
  FORM,
  /** There is a cluster: the server waits, without a vote, until the leader contacts it. */
  JOIN,
  /** The server was a member, and has been removed. */
  REMOVED;

  /**
   * @param former true if this server has run before
   * @param answers status of the servers that answered
   */
  static StartupDecision of(String self, boolean former, List<PeerStatus> answers) {
    if (former) {
      return leader(answers).filter(l -> !l.members().contains(self)).isPresent()
          ? REMOVED
          : RETURN;
    }
    // Also if this server is a member: it may have voted and acknowledged entries before its disk
    // was emptied.
    return answers.stream()
            .filter(PeerStatus::belongs)
            .anyMatch(t -> t.hasLog() || !t.members().contains(self))
        ? JOIN
        : FORM;
  }

  /**
   * Whether the answers suffice for a server that has not run before. One report of a cluster is
   * enough to join it. To form one, every other server must have answered.
   */
  static boolean isCertain(String self, List<String> others, List<PeerStatus> answers) {
    return of(self, false, answers) == JOIN
        || others.stream().allMatch(other -> answers.stream().anyMatch(t -> t.by().equals(other)));
  }

  /**
   * The identity with which a server begins that has not run before. One that joins takes that of
   * its leader. A member of an earlier release cannot send an identity.
   */
  static ClusterIdentity identity(boolean joins, List<PeerStatus> answers) {
    return !joins && answers.stream().allMatch(t -> t.identity().isCreated())
        ? ClusterIdentity.NEW
        : ClusterIdentity.NONE;
  }

  /** The status of the leader, if it has answered. */
  static Optional<PeerStatus> leader(List<PeerStatus> answers) {
    return answers.stream().filter(PeerStatus::belongs).filter(PeerStatus::leads).findFirst();
  }
}

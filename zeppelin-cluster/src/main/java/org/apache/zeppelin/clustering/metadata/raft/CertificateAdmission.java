// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.raft;

import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.TreeSet;
import org.apache.zeppelin.clustering.metadata.Membership;
import org.apache.zeppelin.clustering.security.PeerNames;

/**
 * Accepts the certificates of cluster members. The members are those in this server's log or, if it
 * is more recent, in the status of another member: the present leader may have been added while
 * this server was away. A server that waits to be added cannot determine the leader, and accepts
 * every certificate of the trusted authorities. Thread safe.
 */
final class CertificateAdmission {

  private final CurrentMembers membership;
  private volatile PeerStatus latest;

  CertificateAdmission(CurrentMembers membership) {
    this.membership = membership;
  }

  /** Stores the status of another member, unless the stored one has a higher commit index. */
  synchronized void received(PeerStatus status) {
    if (status.belongs() && (latest == null || status.committed() >= latest.committed())) {
      latest = status;
    }
  }

  boolean admits(X509Certificate peer) {
    if (!membership.belongs()) {
      return true;
    }
    PeerStatus told = latest;
    return named(peer, membership.members())
        || told != null && told.committed() > membership.index() && named(peer, told.members());
  }

  private static boolean named(X509Certificate peer, Membership members) {
    Collection<String> hosts = new TreeSet<>();
    members.all().forEach(server -> hosts.add(Membership.host(server)));
    return PeerNames.oneOf(peer, hosts);
  }
}

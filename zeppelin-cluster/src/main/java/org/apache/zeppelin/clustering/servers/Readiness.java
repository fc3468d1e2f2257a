// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.servers;

import java.util.Optional;

/** Decides whether load balancers should send users to this server. */
final class Readiness {

  private Readiness() {}

  /**
   * Returns the reason against it, for people; empty if this server is ready. The text names no
   * other server, because everybody can read it without a login.
   */
  static Optional<String> obstacle(
      ServerLease.State session, boolean draining, boolean storesNotes) {
    switch (session) {
      case NONE:
        return Optional.of("This server has not joined the cluster");
      case LAPSED:
        return Optional.of("This server cannot reach a majority of the servers");
      case EXPIRED:
        return Optional.of("The session of this server has ended. The server opens a new one");
      default:
        if (!storesNotes) {
          return Optional.of(
              "The storage of notes is not ready. The log of this server has the reason");
        }
        return draining ? Optional.of("This server is being drained") : Optional.empty();
    }
  }
}

// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.notes.forwarding;

import java.util.Collection;
import java.util.Comparator;
import java.util.Optional;
import org.apache.zeppelin.clustering.servers.RendezvousHash;

/**
 * Chooses one server for work that belongs to no server. Servers with the same list of members
 * choose the same one, but correctness does not depend on that.
 */
final class AssignedServer {

  private AssignedServer() {}

  static Optional<String> of(String what, Collection<String> servers) {
    return servers.stream()
        .min(
            Comparator.comparingDouble((String server) -> RendezvousHash.rank(what, server, 1))
                .thenComparing(Comparator.naturalOrder()));
  }
}

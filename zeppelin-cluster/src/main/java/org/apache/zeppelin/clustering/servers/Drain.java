// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.servers;

import java.util.Optional;
import org.apache.zeppelin.clustering.metadata.wire.ServerEntry;
import org.apache.zeppelin.clustering.metadata.wire.ServerState;

/** What happens to the interpreter processes of a server that is being drained. */
public enum Drain {
  /** Other servers become their managers. Users do not notice it. */
  STAY,
  /** Those of its machine are stopped when idle. Their next use starts them on another server. */
  RESTART;

  /** Returns empty if the server is not being drained. */
  public static Optional<Drain> of(ServerEntry server) {
    if (server.getState() != ServerState.DRAINING) {
      return Optional.empty();
    }
    return Optional.of(server.isRestartProcesses() ? RESTART : STAY);
  }

  /**
   * Returns a copy of the entry with this drain; empty means that the server is not being drained.
   */
  static ServerEntry put(ServerEntry server, Optional<Drain> drain) {
    return new ServerEntry(server)
        .setState(drain.isPresent() ? ServerState.DRAINING : ServerState.ONLINE)
        .setRestartProcesses(drain.filter(RESTART::equals).isPresent());
  }
}

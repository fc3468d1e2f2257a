// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.rpc;

import java.net.SocketAddress;
import java.util.function.LongSupplier;
import org.apache.zeppelin.clustering.words.Repeats;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs dropped connections, once a minute for each host. */
final class BadConnections {

  private static final Logger LOG = LoggerFactory.getLogger(BadConnections.class);
  private final Repeats repeats;
  private volatile boolean silent;

  BadConnections(LongSupplier nanoTicker) {
    this.repeats = new Repeats(nanoTicker);
  }

  /**
   * @param peer address of the other end; null if unknown
   */
  void report(SocketAddress peer, Throwable cause) {
    if (silent) {
      return;
    }
    String reason =
        cause.getMessage() == null ? cause.getClass().getSimpleName() : cause.getMessage();
    repeats
        .admit(String.valueOf(peer).replaceFirst(":\\d+$", "") + cause.getClass())
        .ifPresent(
            more ->
                LOG.warn(
                    "Connection to the cluster service port dropped{}: {}{}",
                    peer == null ? "" : " peer=" + peer,
                    reason,
                    more));
  }

  /** Stops logging. Call it before the port is closed, which ends all connections. */
  void silence() {
    silent = true;
  }
}

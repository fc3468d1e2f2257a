// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.servers;

import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;

/**
 * Keeps load balancers away from a server while the cluster imports its first notes, because no
 * note can be removed until then. Only for a minute: a large import can take hours, and one that
 * waits for a server days, while all other work is possible. Thread-safe.
 */
public final class ImportReadiness {

  private static final long LIMIT_NANOS = TimeUnit.MINUTES.toNanos(1);

  private OptionalLong firstNanos = OptionalLong.empty();

  /** Call this when nothing else keeps the server from being ready. */
  public synchronized Optional<String> obstacle(boolean importing, long nowNanos) {
    if (firstNanos.isEmpty()) {
      firstNanos = OptionalLong.of(nowNanos);
    }
    return importing && nowNanos - firstNanos.getAsLong() < LIMIT_NANOS
        ? Optional.of("The cluster is importing the notes of its servers")
        : Optional.empty();
  }
}

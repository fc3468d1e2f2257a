// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** The {@link ClusterMember} of this server, from the time when it has joined. Thread-safe. */
final class JoinedMember {

  private static final long WAIT_SECONDS = 60;
  private static final String JOINING =
      "This server is still joining the cluster; try again in a moment.";

  private final CompletableFuture<ClusterMember> joined = new CompletableFuture<>();

  void set(ClusterMember member) {
    joined.complete(member);
  }

  /** Waits until this server has joined, because Zeppelin answers requests shortly before that. */
  ClusterMember await() {
    try {
      return joined.get(WAIT_SECONDS, TimeUnit.SECONDS);
    } catch (TimeoutException | ExecutionException e) {
      throw new IllegalStateException(JOINING, e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(JOINING, e);
    }
  }

  /** Empty until this server has joined. */
  Optional<ClusterMember> present() {
    return Optional.ofNullable(joined.getNow(null));
  }
}

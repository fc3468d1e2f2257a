// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.servers;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataStatus;
import org.apache.zeppelin.clustering.metadata.MetadataUnavailableException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Returns this server's session to callers that need one, and waits for a short time until there is
 * one. Thread-safe.
 */
final class SessionWait implements SessionListener {

  private static final Logger LOGGER = LoggerFactory.getLogger(SessionWait.class);
  private static final long RENEWAL_NANOS = TimeUnit.SECONDS.toNanos(5);

  /** Shorter, because most callers then call another server before the user gets an error. */
  private static final long FIRST_RENEWAL_NANOS = TimeUnit.SECONDS.toNanos(2);

  private static final long RENEWAL_CHECK_MILLIS = 50;

  private final Metadata metadata;
  private final String serverId;
  private final ServerSession session;
  private final LongSupplier nanoTicker;
  private final CompletableFuture<String> first = new CompletableFuture<>();

  SessionWait(Metadata metadata, String serverId, ServerSession session, LongSupplier nanoTicker) {
    this.metadata = metadata;
    this.serverId = serverId;
    this.session = session;
    this.nanoTicker = nanoTicker;
  }

  @Override
  public void onSessionOpened(String opened) {
    first.complete(opened);
  }

  /** See {@link Servers#requireSession()}. */
  String require() {
    return requireRenewed(RENEWAL_NANOS, this::isBeingRenewed);
  }

  /** See {@link Servers#requireSession(long)}. */
  String require(long firstWaitMillis) {
    if (session.state() == ServerLease.State.NONE) {
      try {
        first.get(firstWaitMillis, TimeUnit.MILLISECONDS);
      } catch (TimeoutException | ExecutionException e) {
        LOGGER.debug("No session was opened within {} ms", firstWaitMillis, e);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }
    // After a pause, requests have waited in their connections. The next session can serve them.
    return requireRenewed(FIRST_RENEWAL_NANOS, () -> isBeingRenewed() || session.isReopening());
  }

  private String requireRenewed(long lapsedNanos, BooleanSupplier comes) {
    awaitRenewal(lapsedNanos, comes);
    return session
        .usable()
        .orElseThrow(
            () -> {
              List<String> missing = metadata.status().missing();
              return new MetadataUnavailableException(
                  "Server "
                      + serverId
                      + " has no valid session in the cluster"
                      + session.problem().map(why -> ": " + why).orElse("")
                      + (missing.isEmpty() ? "" : "; unreachable: " + String.join(", ", missing)),
                  missing,
                  null);
            });
  }

  private void awaitRenewal(long lapsedNanos, BooleanSupplier comes) {
    long startNanos = nanoTicker.getAsLong();
    try {
      while (session.lapsedWithin(lapsedNanos)
          || (comes.getAsBoolean() && nanoTicker.getAsLong() - startNanos < lapsedNanos)) {
        TimeUnit.MILLISECONDS.sleep(RENEWAL_CHECK_MILLIS);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /**
   * True if the lease has ended, but a leader is reachable and no heartbeat has failed. After a
   * long election, the new leader can answer a user's request before it renews the lease.
   */
  private boolean isBeingRenewed() {
    if (session.state() != ServerLease.State.LAPSED || session.problem().isPresent()) {
      return false;
    }
    MetadataStatus status = metadata.status();
    return status.majority()
        && status.leader().filter(leader -> !status.missing().contains(leader)).isPresent();
  }
}

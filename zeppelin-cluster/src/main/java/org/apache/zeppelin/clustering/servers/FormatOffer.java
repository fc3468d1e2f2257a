// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.servers;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.apache.zeppelin.clustering.metadata.Blocking;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.RaiseFormatCommand;
import org.apache.zeppelin.clustering.migration.OldFormats;
import org.apache.zeppelin.clustering.migration.StorageChange;
import org.apache.zeppelin.clustering.servers.wire.ClusterLoads;

/**
 * Brings new metadata, or that of a release before 0.6.0, to the present format before this server
 * writes anything else. So the features need not know the {@link OldFormats}.
 *
 * <p>Each member offers its format to the leader ({@link FormatOffers}). The format is raised when
 * all have done so. Until then, the earlier release can still open the data. A member that works in
 * a lower format never offers one, so this server does not start beside it.
 */
public final class FormatOffer {

  private static final long PAUSE_MILLIS = 100;
  private static final long QUIET_NANOS = TimeUnit.SECONDS.toNanos(10);
  private static final long TELL_NANOS = TimeUnit.MINUTES.toNanos(1);
  private static final String MIXTURE =
      "This server cannot work beside a server with an earlier release of zeppelin-cluster, because the cluster is new or has the data of a release before 0.6.0."
          + " Stop all servers, upgrade all, and start them again. For an upgrade without a stop, upgrade all servers to each release in turn";

  private final Metadata metadata;
  private final int format;
  private final String release;

  /**
   * @param format the highest one that this server supports
   */
  public FormatOffer(Metadata metadata, int format, String release) {
    this.metadata = metadata;
    this.format = format;
    this.release = release;
  }

  /**
   * Waits without a timeout until this server has applied a present format.
   *
   * @param isMember the wait ends when this is false
   * @param told gets a message for people every minute while the server waits
   * @return why this server must not run, and what to do; empty if it may
   */
  public Optional<String> await(BooleanSupplier isMember, Consumer<String> told)
      throws InterruptedException {
    long tellAt = System.nanoTime() + QUIET_NANOS;
    boolean refused = false;
    while (isMember.getAsBoolean()) {
      String obstacle;
      try {
        if (OldFormats.allowsSessions(metadata.latest().format().number())) {
          break;
        } else if (refused) {
          // Only after the read: the format may just have been raised.
          return Optional.of(MIXTURE);
        }
        Optional<String> awaited = offer();
        refused = awaited.isEmpty();
        obstacle = awaited.orElse(MIXTURE);
      } catch (MetadataException e) {
        obstacle = String.valueOf(e.getMessage());
      }
      if (System.nanoTime() - tellAt > 0) {
        tellAt += TELL_NANOS;
        told.accept(
            "This server waits for the first start of all members with this release: " + obstacle);
      }
      TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
    }
    return Optional.empty();
  }

  /** Returns what this server waits for; empty if a member needs a lower format. */
  private Optional<String> offer() {
    int offered = StorageChange.firstOffer(metadata.local(), format);
    byte[] offer = (offered + " " + metadata.serverId()).getBytes(StandardCharsets.UTF_8);
    byte[] reply = Blocking.await(metadata.askLeader(LeaderMessages.FORMAT_OFFER, offer));
    String[] words = new String(reply, StandardCharsets.UTF_8).split(" ", 2);
    int common = Integer.parseInt(words[0]);
    if (common == 0 && !hasHeartbeats()) {
      return Optional.of(
          "upgrade and start "
              + words[1]
              + ". A server that has lost its disk can start with an empty one. If it is gone for good, start the earlier release again, and remove it first");
    } else if (!OldFormats.allowsSessions(common)) {
      return Optional.empty();
    }
    Blocking.await(
        metadata.commit(List.of(Command.raiseFormat(new RaiseFormatCommand(common, release)))));
    return Optional.of("the format of the metadata is being raised");
  }

  /** Sessions would not show that a server runs, because they outlast a crash of all servers. */
  private boolean hasHeartbeats() {
    byte[] reply = Blocking.await(metadata.askLeader(LeaderMessages.LOAD_COUNTS, new byte[0]));
    return LeaderMessages.read(reply, new ClusterLoads()).getServersSize() > 0;
  }
}

// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.raft;

import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.metadata.Membership;
import org.apache.zeppelin.clustering.metadata.MetadataUnavailableException;

/** Determines why this server gets no answers from the cluster, as far as it is known. */
final class Unavailability {

  private final Config settings;
  private final CurrentMembers membership;
  private final MembershipMonitor monitor;
  private final Reachability reachability;
  private final PeerStatusClient statusClient;
  private final BooleanSupplier down;

  Unavailability(
      Config settings,
      CurrentMembers membership,
      MembershipMonitor monitor,
      Reachability reachability,
      PeerStatusClient statusClient,
      BooleanSupplier down) {
    this.down = down;
    this.settings = settings;
    this.membership = membership;
    this.monitor = monitor;
    this.reachability = reachability;
    this.statusClient = statusClient;
  }

  private Optional<String> cause(String server) {
    return statusClient
        .unwritable(server)
        .map(disk -> "The disk of " + server + " is full or fails")
        .or(() -> statusClient.conflict(server));
  }

  /** True if this server is no longer a member, so that a retry does not help. */
  boolean permanent() {
    return monitor.gone().isPresent();
  }

  /**
   * Returns the error for a request that got no answer in time.
   *
   * @param last the last error of the request, for people
   */
  MetadataUnavailableException exception(String last, Throwable cause) {
    List<String> absent = reachability.missing();
    Membership members = membership.members();
    List<String> silent =
        members.voters().stream().filter(absent::contains).collect(Collectors.toList());
    int there = members.voters().size() - silent.size();
    String message;
    if (monitor.gone().isPresent()) {
      message = monitor.gone().get();
    } else if (down.getAsBoolean()) {
      message = "this server cannot write its metadata: its disk is full or fails";
    } else if (!silent.isEmpty() && there < members.majority()) {
      message =
          silent.size() == 1
              ? "no majority: server " + silent.get(0) + " does not answer"
              : "no majority: servers " + String.join(", ", silent) + " do not answer";
      message +=
          silent.stream()
              .flatMap(server -> cause(server).stream())
              .findFirst()
              .map(reason -> ". " + reason)
              .orElse("");
    } else {
      message =
          "no leader answered within "
              + settings.get(Settings.REQUEST_TIMEOUT_MS)
              + " ms; last error: "
              + last;
    }
    return new MetadataUnavailableException(message, absent, cause);
  }
}

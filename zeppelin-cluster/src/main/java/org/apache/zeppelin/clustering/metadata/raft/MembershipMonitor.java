// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.raft;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.files.DurableFiles;
import org.apache.zeppelin.clustering.metadata.ClusterIdentity;
import org.apache.zeppelin.clustering.metadata.MembersFile;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.metadata.RestartNeededException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tracks whether this server is a member of the cluster: not yet, at present, or no longer. */
final class MembershipMonitor {

  private static final Logger LOG = LoggerFactory.getLogger(MembershipMonitor.class);
  private static final long LOOK_MILLIS = 100;
  private static final long TELL_MILLIS = 60_000;

  private final Config settings;
  private final CurrentMembers membership;
  private final LongSupplier term;
  private final Supplier<ClusterIdentity> identity;
  private final Runnable end;
  private volatile Optional<String> gone = Optional.empty();
  private volatile boolean emptied;

  /**
   * @param term the current term of this server
   * @param end stops the Raft server; called once, when this server can no longer take part; must
   *     not block
   */
  MembershipMonitor(
      Config settings,
      CurrentMembers membership,
      LongSupplier term,
      Supplier<ClusterIdentity> identity,
      Runnable end) {
    this.settings = settings;
    this.membership = membership;
    this.term = term;
    this.identity = identity;
    this.end = end;
  }

  /**
   * Decides before the start whether this server waits for the leader of an existing cluster.
   *
   * @param former true if this server has run before
   * @param answers status of the other servers that answered
   * @throws MetadataException if this server was removed; the message says what to do
   */
  boolean joins(boolean former, List<PeerStatus> answers) {
    List<PeerStatus> told = answers.stream().filter(this::counts).collect(Collectors.toList());
    StartupDecision startup = StartupDecision.of(settings.get(Settings.SERVER), former, told);
    if (startup == StartupDecision.REMOVED) {
      throw prepareReturn(removed(StartupDecision.leader(told).get()) + ". ");
    }
    emptied =
        startup == StartupDecision.JOIN
            && told.stream().anyMatch(t -> t.members().contains(settings.get(Settings.SERVER)));
    return startup == StartupDecision.JOIN;
  }

  /** A server that has no random bits in its identity yet may have just formed another cluster. */
  private boolean counts(PeerStatus status) {
    return !(identity.get().isComplete() && status.identity().equals(ClusterIdentity.NEW));
  }

  /** A removed server can only return as a new one. Returns the error that says what to do. */
  private MetadataException prepareReturn(String removal) {
    Path home = settings.get(Settings.DIR).toAbsolutePath().normalize();
    String byHand =
        "To add it again, move aside "
            + settings.get(Settings.DIR)
            + ", start the server and add it as a new one";
    if (!MembersFile.listed(settings).contains(settings.get(Settings.SERVER))) {
      return new MetadataException(removal + byHand);
    }
    String time = Instant.now().toString().replace(":", "");
    Path aside = home.resolveSibling(home.getFileName() + ".removed-" + time);
    try {
      new DurableFiles().move(home, aside);
    } catch (IOException e) {
      return new MetadataException(removal + "Its data cannot be moved (" + e + "). " + byHand);
    }
    return new RestartNeededException(
        removal
            + Settings.MEMBERS_FILE
            + " lists it, so its data were moved to "
            + aside
            + ". At its next start, it joins as a new server");
  }

  private String removed(PeerStatus leader) {
    return "Server "
        + settings.get(Settings.SERVER)
        + " is no member of the cluster: it was removed, or never added. The leader "
        + leader.by()
        + " reports the members "
        + leader.members();
  }

  /**
   * Checks the status of another server: if that server leads, its members must include this one.
   */
  synchronized void received(PeerStatus status) {
    // The answer may be older than this server's log.
    boolean removed =
        status.belongs()
            && counts(status)
            && status.leadsSince(term.getAsLong(), membership.index())
            && !status.members().contains(settings.get(Settings.SERVER))
            && membership.belongs();
    if (removed) {
      leave(removed(status));
    }
  }

  /**
   * Stops this server's participation in the cluster.
   *
   * @param why reason for people, with what to do
   */
  synchronized void leave(String why) {
    if (gone.isEmpty()) {
      gone = Optional.of(why);
      LOG.error("This server has left the cluster and serves no users reason={}", why);
      end.run();
    }
  }

  /** Why this server is no longer a member; empty while it is one, or waits to be added. */
  Optional<String> gone() {
    return gone;
  }

  /**
   * Waits without a timeout until this server is a member.
   *
   * @param told gets a message for people at once and every minute while the server waits
   * @throws MetadataException if this server cannot become a member; the message says what to do
   */
  void await(Consumer<String> told) throws InterruptedException {
    for (long waited = 0; !membership.belongs(); waited += LOOK_MILLIS) {
      if (waited % TELL_MILLIS == 0) {
        told.accept(waits());
      }
      TimeUnit.MILLISECONDS.sleep(LOOK_MILLIS);
      gone.ifPresent(
          why -> {
            throw new MetadataException(why);
          });
    }
  }

  private String waits() {
    if (emptied) {
      return "Server "
          + settings.get(Settings.SERVER)
          + " is a member without metadata: it is new, or its disk was emptied. It waits, without a"
          + " vote, until the leader sends the metadata. If there is no leader, start the servers"
          + " that are down. If these have lost the metadata, too, see \"Lost disks\" in"
          + " docs/disasters.md";
    }
    if (settings.get(Settings.MEMBERS_FILE).isPresent()) {
      return "Server "
          + settings.get(Settings.SERVER)
          + " waits to be added to the cluster. The leader adds it when "
          + Settings.MEMBERS_FILE
          + " lists it";
    }
    return "Server "
        + settings.get(Settings.SERVER)
        + " waits to be added to the cluster. Send POST {\"address\":\""
        + settings.get(Settings.SERVER)
        + "\"} to /api/cluster/servers of a member ("
        + String.join(", ", membership.others())
        + ")";
  }
}

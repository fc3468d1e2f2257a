// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.raft;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.metadata.Membership;

/**
 * Provides the members of the cluster from this server's log or, before there is one, from the
 * settings. The result is cached until the configuration changes, because each heartbeat of each
 * server needs it. Thread safe.
 */
final class CurrentMembers {

  private final Config settings;
  private final Supplier<RaftConfiguration> configuration;
  private volatile Picture picture;

  /**
   * @param configuration returns the present configuration, a new object after each change; null
   *     before the server has started
   */
  CurrentMembers(Config settings, Supplier<RaftConfiguration> configuration) {
    this.settings = settings;
    this.configuration = configuration;
  }

  /** During a membership change, the members of the old and of the new configuration. */
  Membership members() {
    return picture().members;
  }

  /**
   * The voters, as a set of which a majority elects a leader. During a membership change there is a
   * second set with the previous voters, and a majority of each is needed.
   */
  List<Set<String>> electorates() {
    return picture().electorates;
  }

  /** The log index of the present configuration; negative if it is not from a log. */
  long index() {
    RaftConfiguration present = configuration.get();
    return present == null ? -1 : present.getLogEntryIndex();
  }

  /** True if this server is a member. One that waits to be added has no voters. */
  boolean belongs() {
    return picture().belongs;
  }

  /**
   * The servers to ask for the state of the cluster: the other members and, until this server is a
   * member, also the servers in the settings.
   */
  List<String> others() {
    return picture().others;
  }

  /** The server id of a peer, also of one that this server's log does not have yet. */
  String name(RaftPeerId peer) {
    // Reverses RaftOptions.peerId: no host name has an underscore.
    return peer.toString().replace('_', ':');
  }

  private Picture picture() {
    RaftConfiguration present = configuration.get();
    Picture known = picture;
    if (known == null || known.of != present) {
      known = new Picture(present, settings);
      picture = known;
    }
    return known;
  }

  /** What follows from one configuration. Immutable. */
  private static final class Picture {

    private final RaftConfiguration of;
    private final Membership members;
    private final List<Set<String>> electorates;
    private final boolean belongs;
    private final List<String> others;

    private Picture(RaftConfiguration of, Config settings) {
      this.of = of;
      members =
          of == null
              ? Membership.initial(settings.get(Settings.ADDR), settings.get(Membership.VOTERS))
              : members(of);
      electorates = of == null ? List.of() : electorates(of);
      String self = settings.get(Settings.SERVER);
      belongs = !members.voters().isEmpty() && members.contains(self);
      Set<String> known = new TreeSet<>(members.all());
      if (!belongs) {
        known.addAll(settings.get(Settings.ADDR));
      }
      known.remove(self);
      others = List.copyOf(known);
    }

    private static Membership members(RaftConfiguration present) {
      List<String> voters = names(present.getAllPeers(RaftPeerRole.FOLLOWER));
      List<String> listeners = names(present.getAllPeers(RaftPeerRole.LISTENER));
      listeners.removeAll(voters);
      return Membership.of(voters, listeners);
    }

    private static List<Set<String>> electorates(RaftConfiguration present) {
      Set<String> voters = Set.copyOf(names(present.getCurrentPeers(RaftPeerRole.FOLLOWER)));
      Set<String> former = Set.copyOf(names(present.getPreviousPeers(RaftPeerRole.FOLLOWER)));
      return former.isEmpty() ? List.of(voters) : List.of(voters, former);
    }

    private static List<String> names(Collection<RaftPeer> peers) {
      return peers.stream()
          .map(RaftPeer::getAddress)
          .collect(Collectors.toCollection(ArrayList::new));
    }
  }
}

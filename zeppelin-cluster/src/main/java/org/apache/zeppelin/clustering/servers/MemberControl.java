// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.servers;

import java.util.List;
import java.util.function.BiPredicate;
import org.apache.zeppelin.clustering.metadata.Members;
import org.apache.zeppelin.clustering.metadata.Membership;
import org.apache.zeppelin.clustering.metadata.Metadata;

/**
 * Adds and removes members, and changes the leader, at the request of an administrator. Rejects
 * changes that would interrupt users or leave no majority. Thread-safe; methods block.
 *
 * <p>All methods throw {@link ServerChangeException} if the change is not possible at present, and
 * {@link org.apache.zeppelin.clustering.metadata.MetadataException} if it failed.
 */
public final class MemberControl {

  private final Metadata metadata;
  private final Members members;
  private final Servers servers;
  private final BiPredicate<String, List<String>> notesSafe;

  /**
   * @param notesSafe whether no note is lost with the disk of a server; also gets the voters
   *     without this server
   */
  public MemberControl(
      Metadata metadata,
      Members members,
      Servers servers,
      BiPredicate<String, List<String>> notesSafe) {
    this.metadata = metadata;
    this.members = members;
    this.servers = servers;
    this.notesSafe = notesSafe;
  }

  /** Adds a server that is running and waits to join. */
  public void add(String server) {
    if (members.present().contains(server)) {
      throw new ServerChangeException("Server " + server + " is already a member");
    }
    members.add(server);
  }

  /** Removes a server that is stopped, or drained and empty. */
  public void remove(String server) {
    List<ServerView> views = servers.list();
    requireMember(server);
    Membership rest = members.present().without(server, listener -> false, Membership.MAX_VOTERS);
    StopDecision stop = StopDecision.of(server, views, rest, RemainingWork.read(metadata));
    if (!stop.allows()) {
      throw new ServerChangeException("Server " + server + " cannot be removed: " + stop.reason());
    }
    if (!notesSafe.test(server, rest.voters())) {
      throw new ServerChangeException(
          "Server "
              + server
              + " cannot be removed yet: notes could be lost with its disk. Wait until the"
              + " remaining voters ("
              + String.join(", ", rest.voters())
              + ") log \"All notes are complete on this server\", then try again");
    }
    members.remove(server);
  }

  /** Makes a server the leader. */
  public void lead(String server) {
    requireMember(server);
    if (!members.present().votes(server)) {
      throw new ServerChangeException(
          "Server " + server + " is a listener and cannot lead: only voters can");
    }
    members.lead(server);
  }

  private void requireMember(String server) {
    if (!members.present().contains(server)) {
      throw new ServerChangeException(
          "Server " + server + " is not a member of the cluster. Members: " + members.present());
    }
  }
}

// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata;

import java.util.List;
import java.util.Optional;

/** State of the Raft group as seen by one server. Immutable. */
public final class MetadataStatus {

  private final Optional<String> leader;
  private final long term;
  private final boolean leading;
  private final Membership members;
  private final List<String> missing;
  private final List<String> foreign;

  public MetadataStatus(
      Optional<String> leader,
      long term,
      boolean leading,
      Membership members,
      List<String> missing,
      List<String> foreign) {
    this.foreign = List.copyOf(foreign);
    this.leader = leader;
    this.term = term;
    this.leading = leading;
    this.members = members;
    this.missing = List.copyOf(missing);
  }

  /** Id of the leader; empty if no leader is known. */
  public Optional<String> leader() {
    return leader;
  }

  public long term() {
    return term;
  }

  /** True if this server is the leader and ready for requests. */
  public boolean leading() {
    return leading;
  }

  /** All members, voters and listeners. */
  public List<String> servers() {
    return members.all();
  }

  /** All members with their roles. */
  public Membership members() {
    return members;
  }

  /** Members that this server cannot reach. */
  public List<String> missing() {
    return missing;
  }

  /** Those of the missing members that run, but have the data of another cluster. */
  public List<String> foreign() {
    return foreign;
  }

  /** True if this server can reach enough voters to commit. It counts itself. */
  public boolean majority() {
    return reachableVoters() >= members.majority();
  }

  /** Number of reachable voters that can fail before nothing can be committed any more. */
  public int toleratedFailures() {
    return Math.max(0, reachableVoters() - members.majority());
  }

  private int reachableVoters() {
    return (int) members.voters().stream().filter(voter -> !missing.contains(voter)).count();
  }
}

// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** State of the Raft group as seen by one server. Immutable. */
public final class MetadataStatus {

  private final Optional<String> leader;
  private final long term;
  private final boolean leading;
  private final Membership members;
  private final List<String> missing;
  private final List<String> foreign;
  private final Map<String, DiskState> disks;
  private final List<String> returned;
  private final Map<String, Duration> silences;

  public MetadataStatus(
      Optional<String> leader,
      long term,
      boolean leading,
      Membership members,
      List<String> missing,
      List<String> foreign) {
    this(leader, term, leading, members, missing, foreign, Map.of());
  }

  public MetadataStatus(
      Optional<String> leader,
      long term,
      boolean leading,
      Membership members,
      List<String> missing,
      List<String> foreign,
      Map<String, DiskState> disks) {
    this(leader, term, leading, members, missing, foreign, disks, List.of(), Map.of());
  }

  private MetadataStatus(
      Optional<String> leader,
      long term,
      boolean leading,
      Membership members,
      List<String> missing,
      List<String> foreign,
      Map<String, DiskState> disks,
      List<String> returned,
      Map<String, Duration> silences) {
    this.silences = Map.copyOf(silences);
    this.returned = List.copyOf(returned);
    this.disks = Map.copyOf(disks);
    this.foreign = List.copyOf(foreign);
    this.leader = leader;
    this.term = term;
    this.leading = leading;
    this.members = members;
    this.missing = List.copyOf(missing);
  }

  public MetadataStatus withReturned(List<String> servers) {
    return new MetadataStatus(
        leader, term, leading, members, missing, foreign, disks, servers, silences);
  }

  public MetadataStatus withSilences(Map<String, Duration> times) {
    return new MetadataStatus(
        leader, term, leading, members, missing, foreign, disks, returned, times);
  }

  /** For how long a missing member has failed; empty if it has never answered this server. */
  public Optional<Duration> silence(String server) {
    return Optional.ofNullable(silences.get(server));
  }

  /** Members that were added a moment ago, or were missing and have begun to answer again. */
  public List<String> returned() {
    return returned;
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

  /** The slow and hanging disks of this server and of those that it can reach, by server. */
  public Map<String, DiskState> disks() {
    return disks;
  }

  /** False if the server is missing, or if one of its disks hangs. */
  public boolean works(String server) {
    return !missing.contains(server) && !disks.getOrDefault(server, DiskState.WORKING).hangs();
  }

  /** True if this server can reach enough voters to commit. It counts itself. */
  public boolean majority() {
    return reachableVoters() >= members.majority();
  }

  /** Number of working voters that can fail before nothing can be committed any more. */
  public int toleratedFailures() {
    return Math.max(
        0, (int) members.voters().stream().filter(this::works).count() - members.majority());
  }

  private int reachableVoters() {
    return (int) members.voters().stream().filter(voter -> !missing.contains(voter)).count();
  }
}

// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata;

import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Settings of the metadata layer on one server. The defaults suit a cluster in one data center.
 * Immutable.
 */
public final class MetadataSettings {

  private final String serverId;
  private final List<String> servers;
  private final Optional<MembersFile> membersFile;
  private final String bindAddress;
  private final Path storageDir;
  private final String clusterName;
  private final int electionTimeoutMinMillis;
  private final int electionTimeoutMaxMillis;
  private final int requestTimeoutMillis;
  private final int attemptTimeoutMillis;
  private final int snapshotThreshold;
  private final int maxMessageBytes;
  private final int maxVoters;
  private final int retryQueueMaxEntries;
  private final long retryQueueMaxBytes;
  private final int format;

  private MetadataSettings(Builder builder) {
    serverId = Objects.requireNonNull(builder.serverId, "serverId");
    servers = List.copyOf(builder.servers);
    membersFile = builder.membersFile;
    bindAddress = Objects.requireNonNull(builder.bindAddress, "bindAddress");
    storageDir = Objects.requireNonNull(builder.storageDir, "storageDir");
    clusterName = Objects.requireNonNull(builder.clusterName, "clusterName");
    electionTimeoutMinMillis = builder.electionTimeoutMinMillis;
    electionTimeoutMaxMillis = builder.electionTimeoutMaxMillis;
    requestTimeoutMillis = builder.requestTimeoutMillis;
    attemptTimeoutMillis = builder.attemptTimeoutMillis;
    snapshotThreshold = builder.snapshotThreshold;
    maxMessageBytes = builder.maxMessageBytes;
    maxVoters = builder.maxVoters;
    retryQueueMaxEntries = builder.retryQueueMaxEntries;
    retryQueueMaxBytes = builder.retryQueueMaxBytes;
    format = builder.format;
    check(
        servers.contains(serverId) || membersFile.isPresent(),
        "serverId " + serverId + " is not among " + servers);
    for (String server : servers) {
      check(server.matches(".+:\\d{1,5}"), "server " + server + " is not host:port");
    }
    check(electionTimeoutMinMillis >= 50, "electionTimeoutMinMillis is below 50");
    check(
        electionTimeoutMaxMillis > electionTimeoutMinMillis,
        "electionTimeoutMaxMillis is not above electionTimeoutMinMillis");
    check(attemptTimeoutMillis > 0, "attemptTimeoutMillis is not positive");
    check(
        requestTimeoutMillis >= attemptTimeoutMillis,
        "requestTimeoutMillis is below attemptTimeoutMillis");
    check(snapshotThreshold > 0, "snapshotThreshold is not positive");
    check(maxMessageBytes >= 64 * 1024, "maxMessageBytes is below 65536");
    check(
        maxVoters > 0 && maxVoters <= Membership.MAX_VOTERS,
        "maxVoters is not from 1 to " + Membership.MAX_VOTERS);
    check(retryQueueMaxEntries > 0, "retryQueueMaxEntries is not positive");
    check(retryQueueMaxBytes > 0, "retryQueueMaxBytes is not positive");
  }

  private static void check(boolean valid, String message) {
    if (!valid) {
      throw new IllegalArgumentException(message);
    }
  }

  public static Builder builder() {
    return new Builder();
  }

  /** This server's entry in {@link #servers()} or in the {@link #membersFile()}. */
  public String serverId() {
    return serverId;
  }

  /** All servers as {@code host:port}. The list must be the same on every server. */
  public List<String> servers() {
    return servers;
  }

  /** Empty if an administrator adds and removes the members. */
  public Optional<MembersFile> membersFile() {
    return membersFile;
  }

  /**
   * The servers in the {@link #membersFile()}; empty without one.
   *
   * @throws MetadataException if the file cannot be used
   */
  public List<String> listed() {
    return membersFile.map(MembersFile::read).orElse(List.of());
  }

  /** Address on which the Raft port listens; 0.0.0.0 for all interfaces. */
  public String bindAddress() {
    return bindAddress;
  }

  /**
   * Directory of the Raft log and the snapshots. It must survive restarts, and no other server may
   * use it.
   */
  public Path storageDir() {
    return storageDir;
  }

  /** Servers reject messages from a cluster with another name. */
  public String clusterName() {
    return clusterName;
  }

  public int electionTimeoutMinMillis() {
    return electionTimeoutMinMillis;
  }

  public int electionTimeoutMaxMillis() {
    return electionTimeoutMaxMillis;
  }

  public int requestTimeoutMillis() {
    return requestTimeoutMillis;
  }

  public int attemptTimeoutMillis() {
    return attemptTimeoutMillis;
  }

  public int snapshotThreshold() {
    return snapshotThreshold;
  }

  public int maxMessageBytes() {
    return maxMessageBytes;
  }

  /**
   * Highest number of voters; the other servers are listeners. Must be the same on every server.
   */
  public int maxVoters() {
    return maxVoters;
  }

  public int retryQueueMaxEntries() {
    return retryQueueMaxEntries;
  }

  public long retryQueueMaxBytes() {
    return retryQueueMaxBytes;
  }

  /** The highest format of the log that this server supports. */
  public int format() {
    return format;
  }

  /** Builder of the settings. {@link #build} checks them. */
  public static final class Builder {

    private String serverId;
    private List<String> servers = List.of();
    private Optional<MembersFile> membersFile = Optional.empty();
    private String bindAddress = "127.0.0.1";
    private Path storageDir;
    private String clusterName = "zeppelin";
    private int electionTimeoutMinMillis = 500;
    private int electionTimeoutMaxMillis = 1000;
    private int requestTimeoutMillis = 10_000;
    private int attemptTimeoutMillis = 3_000;
    private int snapshotThreshold = 10_000;
    private int maxMessageBytes = 8 * 1024 * 1024;
    private int maxVoters = Membership.MAX_VOTERS;
    private int retryQueueMaxEntries = 10_000;
    private long retryQueueMaxBytes = 32L * 1024 * 1024;
    private int format = Format.UNDERSTOOD;

    private Builder() {}

    /** Required. This server's entry in {@link #servers}. */
    public Builder serverId(String value) {
      serverId = value;
      return this;
    }

    /** Required. */
    public Builder servers(List<String> value) {
      servers = value;
      return this;
    }

    /** Default none. With one, a server that is not among {@link #servers} can join. */
    public Builder membersFile(Optional<MembersFile> value) {
      membersFile = value;
      return this;
    }

    /** Default 127.0.0.1, so that other machines can connect only if an address was set. */
    public Builder bindAddress(String value) {
      bindAddress = value;
      return this;
    }

    /** Required. There is no default, so that the votes and the log are never stored under /tmp. */
    public Builder storageDir(Path value) {
      storageDir = value;
      return this;
    }

    /** Default "zeppelin". */
    public Builder clusterName(String value) {
      clusterName = value;
      return this;
    }

    /**
     * Default 500. A follower that receives no heartbeat for this time can start an election. The
     * leader sends two heartbeats in this time. So a pause of up to half of it has no effect, for
     * example for garbage collection or a busy disk.
     */
    public Builder electionTimeoutMinMillis(int value) {
      electionTimeoutMinMillis = value;
      return this;
    }

    /**
     * Default 1000. With a wider range, two servers start an election at the same time less often.
     */
    public Builder electionTimeoutMaxMillis(int value) {
      electionTimeoutMaxMillis = value;
      return this;
    }

    /** Default 10000. Timeout of a request, including all retries. */
    public Builder requestTimeoutMillis(int value) {
      requestTimeoutMillis = value;
      return this;
    }

    /**
     * Default 3000. Timeout of one attempt. After it, the request is retried, if necessary on
     * another server.
     */
    public Builder attemptTimeoutMillis(int value) {
      attemptTimeoutMillis = value;
      return this;
    }

    /**
     * Default 10000. Number of log entries between snapshots. A restart replays at most this many,
     * in much less than a second.
     */
    public Builder snapshotThreshold(int value) {
      snapshotThreshold = value;
      return this;
    }

    /** Default {@link Membership#MAX_VOTERS}. */
    public Builder maxVoters(int value) {
      maxVoters = value;
      return this;
    }

    /** Default 8 MiB. A larger request is rejected before it is written to the log. */
    public Builder maxMessageBytes(int value) {
      maxMessageBytes = value;
      return this;
    }

    /** Default 10000. Highest number of writes that wait for a majority. */
    public Builder retryQueueMaxEntries(int value) {
      retryQueueMaxEntries = value;
      return this;
    }

    /** Default 32 MiB. Highest total size of the writes that wait for a majority. */
    public Builder retryQueueMaxBytes(long value) {
      retryQueueMaxBytes = value;
      return this;
    }

    /** Default {@link Format#UNDERSTOOD}. Tests set it to simulate other releases. */
    public Builder format(int value) {
      format = value;
      return this;
    }

    /**
     * @throws IllegalArgumentException if a value is invalid; the message names the setting
     */
    public MetadataSettings build() {
      return new MetadataSettings(this);
    }
  }
}

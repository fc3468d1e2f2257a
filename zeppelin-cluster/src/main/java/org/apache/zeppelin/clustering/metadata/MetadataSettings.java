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

  // Only the builder writes them, before it hands out the object.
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
  private int diskTimeoutMillis = 5_000;
  private int snapshotThreshold = 10_000;
  private int maxMessageBytes = 8 * 1024 * 1024;
  private int maxVoters = Membership.MAX_VOTERS;
  private int retryQueueMaxEntries = 10_000;
  private long retryQueueMaxBytes = 32L * 1024 * 1024;
  private int format = Format.UNDERSTOOD;

  private MetadataSettings() {}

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

  public int diskTimeoutMillis() {
    return diskTimeoutMillis;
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

  /** Builds one object. The ranges of the values are checked where they are read. */
  public static final class Builder {

    private MetadataSettings settings = new MetadataSettings();

    private Builder() {}

    /** Required. This server's entry in {@link #servers}. */
    public Builder serverId(String value) {
      settings.serverId = value;
      return this;
    }

    /** Required. */
    public Builder servers(List<String> value) {
      settings.servers = List.copyOf(value);
      return this;
    }

    /** Default none. With one, a server that is not among {@link #servers} can join. */
    public Builder membersFile(Optional<MembersFile> value) {
      settings.membersFile = value;
      return this;
    }

    /** Default 127.0.0.1, so that other machines can connect only if an address was set. */
    public Builder bindAddress(String value) {
      settings.bindAddress = value;
      return this;
    }

    /** Required. There is no default, so that the votes and the log are never stored under /tmp. */
    public Builder storageDir(Path value) {
      settings.storageDir = value;
      return this;
    }

    /** Default "zeppelin". */
    public Builder clusterName(String value) {
      settings.clusterName = value;
      return this;
    }

    /**
     * Default 500. A follower that receives no heartbeat for this time can start an election. The
     * leader sends two heartbeats in this time. So a pause of up to half of it has no effect, for
     * example for garbage collection or a busy disk.
     */
    public Builder electionTimeoutMinMillis(int value) {
      settings.electionTimeoutMinMillis = value;
      return this;
    }

    /**
     * Default 1000. With a wider range, two servers start an election at the same time less often.
     */
    public Builder electionTimeoutMaxMillis(int value) {
      settings.electionTimeoutMaxMillis = value;
      return this;
    }

    /** Default 10000. Timeout of a request, including all retries. */
    public Builder requestTimeoutMillis(int value) {
      settings.requestTimeoutMillis = value;
      return this;
    }

    /**
     * Default 3000. Timeout of one attempt. After it, the request is retried, if necessary on
     * another server.
     */
    public Builder attemptTimeoutMillis(int value) {
      settings.attemptTimeoutMillis = value;
      return this;
    }

    /** Default 5000. A disk hangs if a small write with fsync takes this long. */
    public Builder diskTimeoutMillis(int value) {
      settings.diskTimeoutMillis = value;
      return this;
    }

    /**
     * Default 10000. Number of log entries between snapshots. A restart replays at most this many,
     * in much less than a second.
     */
    public Builder snapshotThreshold(int value) {
      settings.snapshotThreshold = value;
      return this;
    }

    /** Default {@link Membership#MAX_VOTERS}. */
    public Builder maxVoters(int value) {
      settings.maxVoters = value;
      return this;
    }

    /** Default 8 MiB. A larger request is rejected before it is written to the log. */
    public Builder maxMessageBytes(int value) {
      settings.maxMessageBytes = value;
      return this;
    }

    /** Default 10000. Highest number of writes that wait for a majority. */
    public Builder retryQueueMaxEntries(int value) {
      settings.retryQueueMaxEntries = value;
      return this;
    }

    /** Default 32 MiB. Highest total size of the writes that wait for a majority. */
    public Builder retryQueueMaxBytes(long value) {
      settings.retryQueueMaxBytes = value;
      return this;
    }

    /** Default {@link Format#UNDERSTOOD}. Tests set it to simulate other releases. */
    public Builder format(int value) {
      settings.format = value;
      return this;
    }

    /** Ends the use of this builder. */
    public MetadataSettings build() {
      MetadataSettings built = settings;
      settings = null;
      Objects.requireNonNull(built.serverId, "serverId");
      Objects.requireNonNull(built.storageDir, "storageDir");
      return built;
    }
  }
}

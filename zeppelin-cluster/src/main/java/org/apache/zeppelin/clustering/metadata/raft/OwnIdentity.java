// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.raft;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.apache.zeppelin.clustering.files.DurableFiles;
import org.apache.zeppelin.clustering.metadata.ClusterIdentity;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the identity of the cluster to which this server's log belongs. The cluster agrees on it by
 * an entry. A file beside the log repeats it, because a server applies its log only after a leader
 * was admitted. Thread safe.
 */
final class OwnIdentity {

  static final String FILE = "identity";

  private static final Logger LOG = LoggerFactory.getLogger(OwnIdentity.class);

  private final StorageDirectory home;
  private final Path file;
  private final BooleanSupplier hasLog;
  private volatile ClusterIdentity present;
  private CompletableFuture<?> proposal = CompletableFuture.completedFuture(null);

  OwnIdentity(StorageDirectory home, BooleanSupplier hasLog) {
    this.home = home;
    this.file = home.raftDir().resolve(FILE);
    this.hasLog = hasLog;
  }

  /**
   * @throws MetadataException if the file is damaged
   */
  ClusterIdentity get() {
    ClusterIdentity known = present;
    return known == null ? load() : known;
  }

  private synchronized ClusterIdentity load() {
    if (present == null) {
      try {
        present =
            home.isFormatted() && Files.exists(file)
                ? ClusterIdentity.parse(Files.readString(file).strip())
                : ClusterIdentity.NONE;
      } catch (IOException | IllegalArgumentException e) {
        throw new MetadataException(
            "Cannot read the file " + file + ": " + e + ". Copy it from another member.", e);
      }
    }
    return present;
  }

  /** Call this before the first start of Raft in this directory. */
  synchronized void begin(ClusterIdentity identity) {
    store(identity);
  }

  /**
   * The identity for this server's status. One that waits for its first leader reports {@link
   * ClusterIdentity#NEW}, which distinguishes it from a server of an earlier release.
   */
  ClusterIdentity reported(boolean member) {
    return !member && get().isBlank(hasLog.getAsBoolean()) ? ClusterIdentity.NEW : get();
  }

  /** Whether this server may exchange data with one that has this identity. */
  boolean accepts(ClusterIdentity other) {
    ClusterIdentity own = get();
    return own.matches(other) || own.isBlank(hasLog.getAsBoolean());
  }

  /**
   * Like {@link #accepts}, for a leader that sends its log. This server stores the leader's
   * identity before any entry.
   */
  boolean follows(ClusterIdentity leader) {
    return get().equals(leader) || adopt(leader);
  }

  private synchronized boolean adopt(ClusterIdentity leader) {
    boolean accepted = accepts(leader);
    if (accepted && !get().isComplete()) {
      store(leader);
    }
    return accepted;
  }

  /**
   * Stores the committed identity, or proposes one. Repeat this until the identity is complete. It
   * does not wait for other servers.
   */
  synchronized void complete(Metadata metadata) {
    if (get().isComplete()) {
      return;
    }
    Optional<ClusterIdentity> committed =
        metadata.local().value(Schema.IDENTITY).map(ClusterIdentity::parse);
    if (committed.isPresent()) {
      store(committed.get());
    } else if (proposal.isDone() && hasLog.getAsBoolean()) {
      proposal = metadata.commit(List.of(put(0, get().completed(new SecureRandom().nextLong()))));
    }
  }

  /** Returns the command that gives these metadata another identity. */
  static Command replace(MetadataView view, ClusterIdentity identity) {
    return put(view.version(Schema.IDENTITY), identity);
  }

  private static Command put(long version, ClusterIdentity identity) {
    return Schema.IDENTITY.set(version, identity.toString());
  }

  private void store(ClusterIdentity identity) {
    try {
      new DurableFiles().replace(file, content(identity));
    } catch (IOException e) {
      throw new MetadataException("Cannot write the file " + file + ": " + e, e);
    }
    present = identity;
    if (identity.isComplete()) {
      LOG.info("Identity of the cluster stored identity={}", identity);
    }
  }

  static byte[] content(ClusterIdentity identity) {
    return (identity + "\n").getBytes(StandardCharsets.UTF_8);
  }
}

// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.storage;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.apache.zeppelin.clustering.content.Replicas;
import org.apache.zeppelin.clustering.files.DurableFiles;
import org.apache.zeppelin.clustering.metadata.Blocking;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.wire.Result;
import org.apache.zeppelin.clustering.metadata.wire.ResultCode;
import org.apache.zeppelin.clustering.metadata.wire.StoreEntry;
import org.apache.zeppelin.clustering.segments.SegmentStore;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens this server's directory of segments, and detects one that was emptied or belongs to another
 * cluster. A new or emptied directory is used only after the metadata have a new version of the
 * replicas: a save that is under way may count on what was lost. Any thread may read the store, and
 * one thread opens it.
 */
final class NoteDisk {

  private static final Logger LOG = LoggerFactory.getLogger(NoteDisk.class);

  /** Has the id of the store in the metadata. Written last, so it shows that the store counts. */
  private static final String ID_FILE = ".id";

  private static final long WAIT_SECONDS = 5;

  private final Path directory;
  private final long freeMinBytes;
  private final LongSupplier wallMillis;
  private final DurableFiles disk = new DurableFiles();
  private final CountDownLatch opened = new CountDownLatch(1);
  private volatile SegmentStore store;

  /**
   * @param freeMinBytes free disk space that is reserved for other data
   * @param wallMillis wall clock, for the name of a directory that is set aside
   */
  NoteDisk(Path directory, long freeMinBytes, LongSupplier wallMillis) {
    this.directory = directory;
    this.freeMinBytes = freeMinBytes;
    this.wallMillis = wallMillis;
  }

  boolean isOpen() {
    return store != null;
  }

  /** The number of damaged segments that were found since the start of this server. */
  int damagedSegments() {
    return isOpen() ? store.damaged() : 0;
  }

  /**
   * Waits until the store is open, which takes a second after the start of a new cluster.
   *
   * @throws IOException if it is not open in time; the message is a clause
   */
  SegmentStore store() throws IOException {
    try {
      if (opened.await(WAIT_SECONDS, TimeUnit.SECONDS)) {
        return store;
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    throw new IOException("the notes on the disk of this server are not ready yet");
  }

  /**
   * Opens the store if the metadata have one. Notes of another cluster are set aside.
   *
   * @throws MetadataException if no majority is reachable
   */
  void open(Metadata metadata) throws IOException {
    // The entry must be read after the loss of the disk, see Replicas.renew().
    Optional<Row<StoreEntry>> entry = Blocking.await(metadata.row(Schema.NOTE_STORE));
    if (entry.isEmpty()) {
      return;
    }
    String id = entry.get().value().getId();
    Optional<String> former = id();
    if (former.isPresent() && !former.get().equals(id)) {
      Path aside =
          directory.resolveSibling(
              directory.getFileName()
                  + ".other-"
                  + TimeUnit.MILLISECONDS.toSeconds(wallMillis.getAsLong()));
      disk.move(directory, aside);
      LOG.warn("Notes of another cluster set aside directory={}", aside);
      former = Optional.empty();
    }
    SegmentStore present = new SegmentStore(directory, freeMinBytes);
    if (former.isEmpty()) {
      // Before the commit: each new version lets the saves that are under way start again.
      Path unfinished = directory.resolve(ID_FILE + ".new");
      disk.write(unfinished, id.getBytes(StandardCharsets.UTF_8));
      Result result = Blocking.await(metadata.commit(new Replicas(entry.get()).renew()));
      if (result.getCode() != ResultCode.OK && result.getCode() != ResultCode.CONFLICT) {
        throw new MetadataException("The replicas were not renewed: " + result.getMessage());
      }
      disk.move(unfinished, directory.resolve(ID_FILE));
      LOG.info("New directory for notes directory={}", directory);
    }
    store = present;
    opened.countDown();
  }

  private Optional<String> id() throws IOException {
    Path file = directory.resolve(ID_FILE);
    return Files.exists(file) ? Optional.of(Files.readString(file)) : Optional.empty();
  }
}

// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.notes;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.state.Keys;
import org.apache.zeppelin.clustering.metadata.wire.Entry;
import org.apache.zeppelin.clustering.metadata.wire.NoteEntry;
import org.apache.zeppelin.clustering.servers.Peers;
import org.apache.zeppelin.clustering.shaded.thrift.TApplicationException;
import org.apache.zeppelin.clustering.shaded.thrift.TException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Locks the paths of notes on every server that may write them: on this server, and on the owners
 * of the notes. Only the server that holds the lock of the tree does this. A server that becomes an
 * owner later finds the change in the metadata: see {@link TreeCommands#changingPaths}.
 */
public final class OwnerLocks {

  private static final Logger LOGGER = LoggerFactory.getLogger(OwnerLocks.class);
  private static final long PAUSE_MILLIS = 100;

  private final Metadata metadata;
  private final Peers peers;
  private final PathLocks own;
  private final long waitMillis;
  private final LongSupplier nanoTicker;

  /**
   * @param own locks of this server
   * @param waitMillis longest wait for all owners together
   * @param nanoTicker monotonic clock in nanoseconds
   */
  public OwnerLocks(
      Metadata metadata, Peers peers, PathLocks own, long waitMillis, LongSupplier nanoTicker) {
    this.metadata = metadata;
    this.peers = peers;
    this.own = own;
    this.waitMillis = waitMillis;
    this.nanoTicker = nanoTicker;
  }

  /**
   * Returns when no server writes any of the notes. The paths stay locked until the lock of the
   * tree is released.
   *
   * @param treeLock log index at which the lock of the tree was acquired; this server must have
   *     applied the log up to there
   * @return true if the session of an owner has ended meanwhile
   * @throws IOException if an owner does not answer in time, with a message for the user
   */
  boolean lock(long treeLock, Collection<String> notes) throws IOException, InterruptedException {
    long end = nanoTicker.getAsLong() + TimeUnit.MILLISECONDS.toNanos(waitMillis);
    if (!own.lock(treeLock, notes, waitMillis)) {
      throw new IOException(
          "The notes were not moved or removed: one of them is still being saved. Try again");
    }
    boolean lost = false;
    for (Map.Entry<NoteEntry, List<String>> owner : owners(notes).entrySet()) {
      lost |= !lock(treeLock, owner.getKey(), owner.getValue(), end);
    }
    return lost;
  }

  /** The notes that other servers own, by the owner in the metadata. */
  private Map<NoteEntry, List<String>> owners(Collection<String> notes) {
    MetadataView view = metadata.local();
    Map<NoteEntry, List<String>> owners = new HashMap<>();
    for (String note : notes) {
      Optional<Entry> entry = view.get(Keys.note(note));
      if (entry.isPresent()) {
        NoteEntry owner = entry.get().getValue().getNote();
        if (!owner.getOwner().equals(metadata.serverId())) {
          owners.computeIfAbsent(owner, key -> new ArrayList<>()).add(note);
        }
      }
    }
    return owners;
  }

  /** Returns false if the session of the owner has ended. */
  private boolean lock(long treeLock, NoteEntry owner, List<String> notes, long endNanos)
      throws IOException, InterruptedException {
    while (peers.sessionOpen(owner.getOwnerSession())) {
      long left = TimeUnit.NANOSECONDS.toMillis(endNanos - nanoTicker.getAsLong());
      if (left <= 0) {
        throw new IOException(
            "The notes were not moved or removed: server "
                + owner.getOwner()
                + ", which has one of them open, does not answer. Try again");
      }
      try {
        peers.callIdempotent(
            owner.getOwner(),
            left,
            client -> {
              client.lockPaths(treeLock, notes);
              return null;
            });
        return true;
      } catch (TApplicationException e) {
        if (e.getType() == TApplicationException.UNKNOWN_METHOD) {
          LOGGER.info("Server has a release without path locks server={}", owner.getOwner());
          return true;
        }
        LOGGER.warn("Paths not locked, retrying server={}", owner.getOwner(), e);
        TimeUnit.MILLISECONDS.sleep(Math.min(left, PAUSE_MILLIS));
      } catch (TException e) {
        LOGGER.info(
            "Paths not locked yet, retrying server={} reason={}", owner.getOwner(), e.getMessage());
        TimeUnit.MILLISECONDS.sleep(Math.min(left, PAUSE_MILLIS));
      }
    }
    return false;
  }
}

// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.notes.forwarding;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.metadata.MetadataListener;
import org.apache.zeppelin.clustering.metadata.state.Keys;
import org.apache.zeppelin.clustering.metadata.wire.Entry;
import org.apache.zeppelin.clustering.notes.LocalNotes;
import org.apache.zeppelin.clustering.notes.NoteOwners;
import org.apache.zeppelin.clustering.servers.Peers;
import org.apache.zeppelin.clustering.servers.RendezvousHash;
import org.apache.zeppelin.clustering.threads.DaemonThreads;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Continues runs in notes whose owner was lost, when no user opens these notes. One server becomes
 * the owner and recovers the runs. The first check is 1 s after the loss, when a server that needs
 * the note has already claimed it. Further checks follow, in case the chosen server is lost too.
 */
final class AbandonedRuns implements MetadataListener {

  private static final Logger LOGGER = LoggerFactory.getLogger(AbandonedRuns.class);

  /** A server that stops stays online while it closes its interpreters, by default up to 40 s. */
  private static final List<Long> LOOK_AFTER_MILLIS = List.of(1_000L, 15_000L, 60_000L);

  private final NoteOwners owners;
  private final LocalNotes notes;
  private final Peers peers;
  private final Executor executor;
  private final ScheduledExecutorService timer;

  AbandonedRuns(
      NoteOwners owners,
      LocalNotes notes,
      Peers peers,
      Executor executor,
      ScheduledExecutorService timer) {
    this.owners = owners;
    this.notes = notes;
    this.peers = peers;
    this.executor = executor;
    this.timer = timer;
  }

  @Override
  public void changed(long index, String key, Optional<Entry> before, Optional<Entry> after) {
    if (!key.startsWith(Keys.NOTE_PREFIX) || before.isEmpty() || after.isPresent()) {
      return;
    }
    String noteId = key.substring(Keys.NOTE_PREFIX.length());
    String session = before.get().getValue().getNote().getOwnerSession();
    for (long millis : LOOK_AFTER_MILLIS) {
      DaemonThreads.offer(
          timer,
          () -> executor.execute(() -> look(noteId, session)),
          millis,
          TimeUnit.MILLISECONDS);
    }
  }

  private void look(String noteId, String session) {
    // A server that is online and not drained releases its notes only when nothing runs in them.
    if (peers.online(session) || owners.known(noteId).isPresent() || !isChosen(noteId)) {
      return;
    }
    try {
      if (notes.listed(noteId) && notes.leftRunning(noteId)) {
        LOGGER.info("Recovering runs after loss of the owner note={}", noteId);
        owners.otherOwner(noteId, true);
      }
    } catch (IOException | MetadataException e) {
      LOGGER.warn("Runs not recovered after loss of the owner note={}", noteId, e);
    }
  }

  private boolean isChosen(String noteId) {
    String self = owners.self();
    List<String> servers = new ArrayList<>(peers.others(self));
    servers.add(self);
    return assignedServer(noteId, servers).filter(self::equals).isPresent();
  }

  /**
   * Chooses one server for a note. Servers with the same list of members choose the same one, but
   * correctness does not depend on that.
   */
  static Optional<String> assignedServer(String noteId, Collection<String> servers) {
    return servers.stream()
        .min(
            Comparator.comparingDouble((String server) -> RendezvousHash.rank(noteId, server, 1))
                .thenComparing(Comparator.naturalOrder()));
  }
}

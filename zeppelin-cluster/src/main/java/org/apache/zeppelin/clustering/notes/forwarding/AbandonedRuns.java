// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.notes.forwarding;

import com.google.common.primitives.Longs;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.apache.zeppelin.clustering.metadata.Blocking;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.metadata.MetadataListener;
import org.apache.zeppelin.clustering.metadata.state.Keys;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.Entry;
import org.apache.zeppelin.clustering.metadata.wire.EntryValue;
import org.apache.zeppelin.clustering.metadata.wire.LockEntry;
import org.apache.zeppelin.clustering.metadata.wire.PutCommand;
import org.apache.zeppelin.clustering.notes.LocalNotes;
import org.apache.zeppelin.clustering.notes.NoteOwners;
import org.apache.zeppelin.clustering.search.OpenedNotes;
import org.apache.zeppelin.clustering.servers.Peers;
import org.apache.zeppelin.clustering.servers.RendezvousHash;
import org.apache.zeppelin.clustering.servers.Servers;
import org.apache.zeppelin.clustering.servers.SessionListener;
import org.apache.zeppelin.clustering.threads.DaemonThreads;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives an owner to each note with unfinished work, although no user opens it. That owner continues
 * the work. Each session of a server begins with a listing, and the log reports all later changes.
 *
 * <p>A run has an entry, so its note is claimed at once. Jobs are known only to the stored note.
 * That is read 1 s after the loss of its owner, when a server that needs it has already claimed it.
 * Further checks follow, in case the chosen server is lost too.
 */
final class AbandonedRuns implements MetadataListener, SessionListener {

  private static final Logger LOGGER = LoggerFactory.getLogger(AbandonedRuns.class);
  private static final String RUNS = Keys.LOCK_PREFIX + "run/";

  /** Has a log index. No note whose last claim is older has jobs. */
  private static final String LISTED = Keys.LOCK_PREFIX + "jobs-listed";

  /** A server that stops stays online while it closes its interpreters, by default up to 40 s. */
  private static final List<Long> LOOK_AFTER_MILLIS = List.of(1_000L, 15_000L, 60_000L);

  /** After this time, any server claims the note of a run. */
  private static final int CHOSEN_SECONDS = 2;

  private final Metadata metadata;
  private final Servers servers;
  private final NoteOwners owners;
  private final LocalNotes notes;
  private final Peers peers;
  private final Executor executor;
  private final ScheduledExecutorService timer;

  /** One note at a time: a lost server may have owned hundreds of large notes. */
  private final Executor reader;

  private final Set<String> claiming = ConcurrentHashMap.newKeySet();

  AbandonedRuns(
      Metadata metadata,
      Servers servers,
      NoteOwners owners,
      LocalNotes notes,
      Peers peers,
      Executor executor,
      ScheduledExecutorService timer) {
    this.metadata = metadata;
    this.servers = servers;
    this.owners = owners;
    this.notes = notes;
    this.peers = peers;
    this.executor = executor;
    this.timer = timer;
    this.reader = new SequentialExecutor(executor);
  }

  @Override
  public void onSessionOpened(String session) {
    metadata.local().versions(RUNS).keySet().forEach(this::checkRun);
    DaemonThreads.offer(executor, this::listJobs);
  }

  @Override
  public void changed(long index, String key, Optional<Entry> before, Optional<Entry> after) {
    if (key.startsWith(RUNS) && before.isEmpty()) {
      checkRun(key.substring(RUNS.length()));
    } else if (key.startsWith(Keys.NOTE_PREFIX) && before.isPresent() && after.isEmpty()) {
      String noteId = key.substring(Keys.NOTE_PREFIX.length());
      String session = before.get().getValue().getNote().getOwnerSession();
      checkRun(noteId);
      LOOK_AFTER_MILLIS.forEach(millis -> later(millis, reader, () -> look(noteId, session)));
    }
  }

  private void later(long millis, Executor threads, Runnable work) {
    DaemonThreads.offer(timer, () -> threads.execute(work), millis, TimeUnit.MILLISECONDS);
  }

  private void checkRun(String noteId) {
    if (hasRunWithoutOwner(noteId) && claiming.add(noteId)) {
      DaemonThreads.offer(executor, () -> claimForRun(noteId, 0));
    }
  }

  private boolean hasRunWithoutOwner(String noteId) {
    return metadata.local().version(RUNS + noteId) > 0 && owners.known(noteId).isEmpty();
  }

  private void claimForRun(String noteId, int seconds) {
    if (!hasRunWithoutOwner(noteId)) {
      claiming.remove(noteId);
      checkRun(noteId);
      return;
    }
    try {
      if (servers.session().isPresent()
          && notes.listed(noteId)
          && (seconds >= CHOSEN_SECONDS || isChosen(noteId))) {
        owners.otherOwner(noteId, true);
      }
    } catch (IOException | RuntimeException e) {
      LOGGER.warn("Note with a run not claimed, retrying note={} reason={}", noteId, e.toString());
    }
    later(TimeUnit.SECONDS.toMillis(1), executor, () -> claimForRun(noteId, seconds + 1));
  }

  /** Reads the notes that were claimed since the last listing of any server. */
  private void listJobs() {
    long since =
        metadata
            .local()
            .get(LISTED)
            .map(entry -> Longs.tryParse(entry.getValue().getLock().getOwner()))
            // A backup of 0.2.0 brings the index of another log.
            .filter(index -> index < metadata.local().version(LISTED))
            .orElse(0L);
    long until = metadata.local().index();
    Map<String, Long> claims = metadata.local().versions(OpenedNotes.PREFIX);
    try {
      notes.followed(until);
      for (Map.Entry<String, Long> claim : claims.entrySet()) {
        if (claim.getValue() > since && !lookForJobs(claim.getKey())) {
          until = Math.min(until, claim.getValue() - 1);
        }
      }
      if (until > since && !claims.isEmpty()) {
        EntryValue value = EntryValue.lock(new LockEntry(Long.toString(until), ""));
        Blocking.await(metadata.commit(List.of(Command.put(new PutCommand(LISTED, value)))));
      }
    } catch (MetadataException e) {
      LOGGER.info("Listing of unfinished jobs not completed reason={}", e.getMessage());
    }
  }

  private void look(String noteId, String session) {
    // A server that is online and not drained releases its notes only when nothing runs in them.
    if (!peers.online(session) && isChosen(noteId)) {
      lookForJobs(noteId);
    }
  }

  /** Claims the note if it has jobs and no owner. Returns true if it is certain to have neither. */
  private boolean lookForJobs(String noteId) {
    try {
      if (owners.known(noteId).isEmpty()) {
        if (!notes.listed(noteId) || !notes.leftRunning(noteId)) {
          return true;
        }
        LOGGER.info("Recovering runs after loss of the owner note={}", noteId);
        owners.otherOwner(noteId, true);
      }
    } catch (IOException | RuntimeException | OutOfMemoryError e) {
      LOGGER.warn("Runs not recovered after loss of the owner note={}", noteId, e);
    }
    return false;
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

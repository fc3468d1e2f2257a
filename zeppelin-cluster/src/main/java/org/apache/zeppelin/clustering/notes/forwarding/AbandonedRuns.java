// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.notes.forwarding;

import com.google.common.collect.Sets;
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
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.apache.zeppelin.clustering.metadata.Blocking;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataListener;
import org.apache.zeppelin.clustering.metadata.state.Keys;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.Entry;
import org.apache.zeppelin.clustering.metadata.wire.EntryValue;
import org.apache.zeppelin.clustering.metadata.wire.LockEntry;
import org.apache.zeppelin.clustering.metadata.wire.PutCommand;
import org.apache.zeppelin.clustering.notes.LocalNotes;
import org.apache.zeppelin.clustering.notes.NoteOwners;
import org.apache.zeppelin.clustering.reconcile.Reconciler;
import org.apache.zeppelin.clustering.reconcile.Task;
import org.apache.zeppelin.clustering.search.OpenedNotes;
import org.apache.zeppelin.clustering.servers.Peers;
import org.apache.zeppelin.clustering.servers.RendezvousHash;
import org.apache.zeppelin.clustering.servers.Servers;
import org.apache.zeppelin.clustering.servers.SessionListener;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives an owner to each note with unfinished work, although no user opens it. That owner continues
 * the work. Each session of a server begins with a listing, and the log reports all later changes.
 *
 * <p>A run has an entry, so its note is claimed at once. Jobs are known only to the stored note.
 * That is read 1 s after the loss of its owner, when a server that needs it has already claimed it.
 * The other servers remember the note, in case the chosen server is lost too.
 */
final class AbandonedRuns implements MetadataListener, SessionListener, AutoCloseable {

  private static final Logger LOGGER = LoggerFactory.getLogger(AbandonedRuns.class);
  private static final String RUNS = Keys.LOCK_PREFIX + "run/";

  /** Has a log index. No note whose last claim is older has jobs. */
  private static final String LISTED = Keys.LOCK_PREFIX + "jobs-listed";

  /** A server that stops stays online while it closes its interpreters, by default up to 40 s. */
  private static final long DOUBT_MILLIS = 60_000;

  private static final long PAUSE_MILLIS = 1_000;
  private static final int CLAIMS_TOGETHER = 16;

  /** After this time, any server claims the note of a run. */
  private static final int CHOSEN_SECONDS = 2;

  private final Metadata metadata;
  private final Servers servers;
  private final NoteOwners owners;
  private final LocalNotes notes;
  private final Peers peers;
  private final LongSupplier nanoTicker;
  private final Task claiming;
  private final Task listing;

  /** One note at a time: a lost server may have owned hundreds of large notes. */
  private final Task reading;

  /** How often this server has found a run without an owner, by note. */
  private final Map<String, Integer> attempts = new ConcurrentHashMap<>();

  /** The notes that may have been left with jobs. */
  private final Map<String, Doubt> doubts = new ConcurrentHashMap<>();

  /** Why a note is checked. Each new reason replaces the object. */
  private static final class Doubt {
    /** The sessions that have released the note. */
    final Set<String> sessions;

    /** True if the listing could not read the note. Other servers may not remember it. */
    final boolean unread;

    final long sinceNanos;

    Doubt(Set<String> sessions, boolean unread, long sinceNanos) {
      this.sessions = sessions;
      this.unread = unread;
      this.sinceNanos = sinceNanos;
    }

    Doubt and(Doubt later) {
      return new Doubt(
          Sets.union(sessions, later.sessions).immutableCopy(),
          unread || later.unread,
          later.sinceNanos);
    }
  }

  AbandonedRuns(
      Metadata metadata,
      Servers servers,
      NoteOwners owners,
      LocalNotes notes,
      Peers peers,
      LongSupplier nanoTicker) {
    this.metadata = metadata;
    this.servers = servers;
    this.owners = owners;
    this.notes = notes;
    this.peers = peers;
    this.nanoTicker = nanoTicker;
    Reconciler reconciler = servers.reconciler();
    this.claiming =
        reconciler
            .task("run-owner", this::claimForRun)
            .parallel(CLAIMS_TOGETHER)
            .backOff(PAUSE_MILLIS, PAUSE_MILLIS);
    this.listing = reconciler.action("job-listing", this::listJobs);
    this.reading = reconciler.task("job-owner", this::look);
  }

  @Override
  public void onSessionOpened(String session) {
    metadata.local().versions(RUNS).keySet().forEach(this::checkRun);
    listing.wake();
  }

  @Override
  public void changed(long index, String key, Optional<Entry> before, Optional<Entry> after) {
    if (key.startsWith(RUNS) && before.isEmpty()) {
      checkRun(key.substring(RUNS.length()));
    } else if (key.startsWith(Keys.NOTE_PREFIX) && before.isPresent() && after.isEmpty()) {
      String noteId = key.substring(Keys.NOTE_PREFIX.length());
      String session = before.get().getValue().getNote().getOwnerSession();
      checkRun(noteId);
      doubt(noteId, Set.of(session), false);
    } else if (key.startsWith(Keys.SERVER_PREFIX)) {
      doubts.keySet().forEach(noteId -> reading.wakeAfter(noteId, PAUSE_MILLIS));
    }
  }

  private void doubt(String noteId, Set<String> sessions, boolean unread) {
    doubts.merge(noteId, new Doubt(sessions, unread, nanoTicker.getAsLong()), Doubt::and);
    reading.wakeAfter(noteId, PAUSE_MILLIS);
  }

  private void checkRun(String noteId) {
    if (hasRunWithoutOwner(noteId)) {
      claiming.wake(noteId);
    }
  }

  private boolean hasRunWithoutOwner(String noteId) {
    return metadata.local().version(RUNS + noteId) > 0 && owners.known(noteId).isEmpty();
  }

  private boolean claimForRun(String noteId) throws IOException {
    if (!hasRunWithoutOwner(noteId)) {
      attempts.remove(noteId);
      return true;
    }
    boolean anyServer = attempts.merge(noteId, 1, Integer::sum) > CHOSEN_SECONDS;
    if (servers.session().isPresent() && notes.listed(noteId) && (anyServer || isChosen(noteId))) {
      owners.otherOwner(noteId, true);
    }
    return false;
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
    notes.followed(until);
    for (Map.Entry<String, Long> claim : claims.entrySet()) {
      if (claim.getValue() > since && !isSettled(claim.getKey())) {
        until = Math.min(until, claim.getValue() - 1);
      }
    }
    if (until > since && !claims.isEmpty()) {
      EntryValue value = EntryValue.lock(new LockEntry(Long.toString(until), ""));
      Blocking.await(metadata.commit(List.of(Command.put(new PutCommand(LISTED, value)))));
    }
  }

  /** As {@link #lookForJobs}, but leaves a failure to the retries. */
  private boolean isSettled(String noteId) {
    try {
      return lookForJobs(noteId);
    } catch (IOException | RuntimeException | Error e) {
      doubt(noteId, Set.of(), true);
      return false;
    }
  }

  private boolean look(String noteId) throws IOException {
    Doubt doubt = doubts.get(noteId);
    if (doubt == null) {
      return true;
    }
    // A server that is online and not drained releases its notes only when nothing runs in them.
    boolean abandoned =
        (doubt.unread || !doubt.sessions.stream().allMatch(peers::online))
            && owners.known(noteId).isEmpty();
    if (abandoned && !doubt.unread && !isChosen(noteId)) {
      // The next change of the servers wakes the note.
      return true;
    }
    long ageMillis = TimeUnit.NANOSECONDS.toMillis(nanoTicker.getAsLong() - doubt.sinceNanos);
    if (abandoned ? lookForJobs(noteId) : ageMillis >= DOUBT_MILLIS) {
      doubts.remove(noteId, doubt);
    } else {
      // A new owner can still fail to read the note, and a former one can still stop.
      reading.wakeAfter(noteId, DOUBT_MILLIS);
    }
    return true;
  }

  /** Claims the note if it has jobs and no owner. Returns true if it is certain to have neither. */
  private boolean lookForJobs(String noteId) throws IOException {
    if (owners.known(noteId).isEmpty()) {
      if (!notes.listed(noteId) || !notes.leftRunning(noteId)) {
        return true;
      }
      LOGGER.info("Recovering runs after loss of the owner note={}", noteId);
      owners.otherOwner(noteId, true);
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

  @Override
  public void close() {
    claiming.close();
    listing.close();
    reading.close();
  }
}

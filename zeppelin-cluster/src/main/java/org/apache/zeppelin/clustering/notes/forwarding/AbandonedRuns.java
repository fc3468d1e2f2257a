// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.notes.forwarding;

import com.google.common.collect.Sets;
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
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.RowChange;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.wire.NoteEntry;
import org.apache.zeppelin.clustering.notes.LocalNotes;
import org.apache.zeppelin.clustering.notes.NoteOwners;
import org.apache.zeppelin.clustering.reconcile.Reconciler;
import org.apache.zeppelin.clustering.reconcile.Task;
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

  /** A server that stops stays online while it closes its interpreters, by default up to 40 s. */
  private static final long RECHECK_MILLIS = 60_000;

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
  private final Map<String, PendingCheck> pending = new ConcurrentHashMap<>();

  /** Why a note is checked. Each new reason replaces the object. */
  private static final class PendingCheck {
    /** The sessions that have released the note. */
    final Set<String> sessions;

    /** True if the listing could not read the note. Other servers may not remember it. */
    final boolean unread;

    final long sinceNanos;

    PendingCheck(Set<String> sessions, boolean unread, long sinceNanos) {
      this.sessions = sessions;
      this.unread = unread;
      this.sinceNanos = sinceNanos;
    }

    PendingCheck and(PendingCheck later) {
      return new PendingCheck(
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
    this.listing = reconciler.action("job-listing", this::listJobs).lengthy();
    this.reading = reconciler.task("job-owner", this::look);
  }

  @Override
  public void onSessionOpened(String session) {
    metadata.local().versions(Schema.RUNS).keySet().forEach(this::checkRun);
    listing.wake();
  }

  @Override
  public void changed(RowChange change) {
    if (change.isIn(Schema.RUNS) && change.creates()) {
      change.id(Schema.RUNS).ifPresent(this::checkRun);
    } else if (change.isIn(Schema.NOTE_CLAIMS) && change.deletes()) {
      Row<NoteEntry> claim = change.before(Schema.NOTE_CLAIMS).orElseThrow();
      String noteId = claim.id();
      String session = claim.value().getOwnerSession();
      checkRun(noteId);
      checkLater(noteId, Set.of(session), false);
    } else if (change.isIn(Schema.SERVERS)) {
      pending.keySet().forEach(noteId -> reading.wakeAfter(noteId, PAUSE_MILLIS));
    }
  }

  private void checkLater(String noteId, Set<String> sessions, boolean unread) {
    pending.merge(
        noteId, new PendingCheck(sessions, unread, nanoTicker.getAsLong()), PendingCheck::and);
    reading.wakeAfter(noteId, PAUSE_MILLIS);
  }

  private void checkRun(String noteId) {
    if (hasRunWithoutOwner(noteId)) {
      claiming.wake(noteId);
    }
  }

  private boolean hasRunWithoutOwner(String noteId) {
    return metadata.local().version(Schema.RUNS, noteId) > 0 && owners.known(noteId).isEmpty();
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
            .value(Schema.JOBS_LISTED)
            // A backup of 0.2.0 brings the index of another log.
            .filter(index -> index < metadata.local().version(Schema.JOBS_LISTED))
            .orElse(0L);
    long until = metadata.local().index();
    Map<String, Long> claims = metadata.local().versions(Schema.OPENED_NOTES);
    notes.followed(until);
    for (Map.Entry<String, Long> claim : claims.entrySet()) {
      if (claim.getValue() > since && !isSettled(claim.getKey())) {
        until = Math.min(until, claim.getValue() - 1);
      }
    }
    if (until > since && !claims.isEmpty()) {
      Blocking.await(metadata.commit(List.of(Schema.JOBS_LISTED.put(until))));
    }
  }

  /** As {@link #lookForJobs}, but leaves a failure to the retries. */
  private boolean isSettled(String noteId) {
    try {
      return lookForJobs(noteId);
    } catch (IOException | RuntimeException | Error e) {
      checkLater(noteId, Set.of(), true);
      return false;
    }
  }

  private boolean look(String noteId) throws IOException {
    PendingCheck check = pending.get(noteId);
    if (check == null) {
      return true;
    }
    // A server that is online and not drained releases its notes only when nothing runs in them.
    boolean abandoned =
        (check.unread || !check.sessions.stream().allMatch(peers::online))
            && owners.known(noteId).isEmpty();
    if (abandoned && !check.unread && !isChosen(noteId)) {
      // The next change of the servers wakes the note.
      return true;
    }
    long ageMillis = TimeUnit.NANOSECONDS.toMillis(nanoTicker.getAsLong() - check.sinceNanos);
    if (abandoned ? lookForJobs(noteId) : ageMillis >= RECHECK_MILLIS) {
      pending.remove(noteId, check);
    } else {
      // A new owner can still fail to read the note, and a previous one can still stop.
      reading.wakeAfter(noteId, RECHECK_MILLIS);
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

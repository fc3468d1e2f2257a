// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.outside;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.metadata.Blocking;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.Result;
import org.apache.zeppelin.clustering.metadata.wire.ResultCode;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells the writer of a {@link Place} whether this cluster owns it. It reads, writes and renews the
 * mark, and commits what it has found for health and for the command {@code take-over}.
 *
 * <p>A storage can keep each version of the mark. So the owner renews it only when another cluster
 * has asked, and after a change of the notes or the end of a life or a session.
 *
 * <p>The one server that writes the place calls {@link #mayWrite} before each round of writes, once
 * the import of notes is complete. The writer of the copy also calls it every second or few while
 * it is idle or kept out, and calls {@link #release} at the end. Thread-safe; methods block.
 */
public final class PlaceGuard {

  private static final Logger LOG = LoggerFactory.getLogger(PlaceGuard.class);
  private static final int LOOKS_PER_LEASE = 12;
  private static final int RENEWALS_PER_LEASE = 4;

  private final Metadata metadata;
  private final Supplier<Optional<String>> session;
  private final Place place;
  private final Store store;
  private final String name;
  private final long leaseMillis;
  private final LongSupplier nanoTime;

  /** The log index of the first session since the start of this server. */
  private final AtomicLong joinedAt = new AtomicLong(Long.MAX_VALUE);

  /** The token of the life, and the ids of the sessions. */
  private final AtomicReference<Set<String>> living = new AtomicReference<>(Set.of());

  /** Counts their ends, and the changes of notes. An older state must find a newer mark. */
  private final AtomicLong changes = new AtomicLong();

  private long markedChanges = -1;

  /** The mark of the last look, and the end of the first look that has found this text. */
  private Optional<String> seen = Optional.empty();

  private long seenMillis;

  /** Until then, the result of the last look is used. */
  private long nextLookMillis;

  private long nextRenewalMillis;
  private boolean owner;
  private boolean foundReleased;

  /** Whose notes a place has. */
  public enum Notes {
    /** It has none that a cluster could have written. */
    NONE,
    /** This cluster has imported its notes from there, not from a backup, or has written them. */
    OURS,
    OTHERS
  }

  /** Keeps the mark in the place itself, as one line of text that is no note of the cluster. */
  public interface Store {

    /** Empty only if there certainly is no mark. An error must throw. */
    Optional<String> readMark() throws IOException;

    void writeMark(String mark) throws IOException;

    /** Called only while this cluster is not the owner, but then at each look. */
    Notes notes() throws IOException;
  }

  /**
   * @param session of this server, while its lease is valid
   * @param nanoTime a monotonic clock
   */
  public PlaceGuard(
      Metadata metadata,
      Supplier<Optional<String>> session,
      Config settings,
      Place place,
      Store store,
      LongSupplier nanoTime) {
    this.metadata = metadata;
    this.session = session;
    this.place = place;
    this.store = store;
    this.name = settings.get(Settings.NAME) + " on " + metadata.serverId();
    // Each renewal would be a commit in the history of the mirror.
    this.leaseMillis =
        place == Place.MIRROR ? OwnerMark.FOREVER : settings.get(Settings.NOTES_OWNER_LEASE_MS);
    this.nanoTime = nanoTime;
    this.nextLookMillis = now();
    this.nextRenewalMillis = nextLookMillis;
  }

  /** Call this at intervals on a server that can become the writer later. Does not block. */
  public void followSessions() {
    MetadataView view = metadata.local();
    session
        .get()
        .flatMap(view::session)
        .ifPresent(own -> joinedAt.accumulateAndGet(own.getOpenedAt(), Math::min));
    Set<String> present = new HashSet<>(Set.of(view.lineage().life()));
    view.sessions().forEach(open -> present.add(open.getId()));
    if (!present.containsAll(living.getAndSet(present))) {
      changes.incrementAndGet();
    }
  }

  /** Call this when notes or permissions have changed. Does not block. */
  public void changed() {
    changes.incrementAndGet();
  }

  /**
   * Returns false during a {@link Rehearsal}, and if another cluster owns the place. The caller
   * must then change nothing there. This is no failure: health has the reason. Most calls for the
   * copy are cheap, because they use the result of the last seconds.
   *
   * @throws IOException from the {@link Store}
   * @throws MetadataException if this server has no session, or cannot commit a change of the owner
   */
  public synchronized boolean mayWrite() throws IOException {
    MetadataView view = metadata.local();
    if (Rehearsal.isOn(view) || (place == Place.MIRROR && mayBeAClone(view))) {
      return false;
    }
    long begin = now();
    if (begin >= nextLookMillis && !Standings.identity(view).isEmpty()) {
      owner = look();
      nextLookMillis = begin + Math.max(0, leaseMillis) / LOOKS_PER_LEASE;
    }
    return owner;
  }

  /**
   * The same for the last server that stops, which may have no majority. The mark must confirm that
   * this server has the newest state, and that this cluster has not lost the place. A question in
   * it can come from servers that have started again.
   */
  public synchronized boolean mayComplete() throws IOException {
    nextLookMillis = now();
    return (isConfirmed(read()) && !lastMark().asked) || mayWrite();
  }

  /**
   * Lets a new cluster that starts on the copy write it at once. Call this when the copy is
   * complete and the last server stops. Needs no majority. A later {@link #mayWrite} undoes it.
   */
  public synchronized void release() throws IOException {
    if (isConfirmed(read())) {
      write(OwnerMark.RELEASED);
      nextLookMillis = now();
    }
  }

  /** Whether the mark of this cluster has a state that this server lacks. Needs no majority. */
  public synchronized boolean isBehind() throws IOException {
    return read()
        .filter(mark -> author(mark, metadata.local()) == Standing.Author.OTHER_LINEAGE)
        .isPresent();
  }

  /**
   * Returns the mark for the present state of the owner, to be written in one step with the notes.
   * Empty if this cluster is not the owner.
   */
  public synchronized Optional<String> presentMark() {
    return Optional.of(mark(leaseMillis, lastMark().renewal))
        .filter(mark -> owner)
        .map(OwnerMark::text);
  }

  /**
   * Whether another server has released the place since the last call, in the belief that it was
   * the last one.
   */
  public synchronized boolean takeRelease() {
    boolean was = foundReleased;
    foundReleased = false;
    return was;
  }

  /** Only the owner of a copy answers questions. */
  private static boolean mayBeAClone(MetadataView view) {
    return Standings.isAsking(view, Place.COPY)
        || Standings.otherOwner(view, Place.COPY)
            .filter(Standings.OtherOwner::isOtherLineage)
            .isPresent();
  }

  private boolean look() throws IOException {
    Standing standing = decide();
    if (standing.kind == Standing.Kind.CLAIMING) {
      write(leaseMillis);
      // Another cluster can have written its mark at the same time.
      return decide().kind == Standing.Kind.OWNER;
    }
    if (standing.kind == Standing.Kind.WATCHING && standing.mark.needsQuestion()) {
      store.writeMark(standing.mark.question());
      // The time for the answer begins.
      read();
    }
    if (standing.kind != Standing.Kind.OWNER) {
      return false;
    }
    foundReleased |= lastMark().leaseMillis == OwnerMark.RELEASED;
    if (leaseMillis != OwnerMark.FOREVER) {
      renew();
    }
    return true;
  }

  private void renew() throws IOException {
    boolean outdated = changes.get() != markedChanges;
    if (lastMark().asked) {
      // A clone lacks this commit, although it can have all earlier ones.
      MetadataView view = metadata.local();
      commit(List.of(Standings.set(view, place, Standings.of(view, place))));
      write(leaseMillis);
    } else if (lastMark().leaseMillis != leaseMillis || (outdated && now() >= nextRenewalMillis)) {
      write(leaseMillis);
    }
  }

  /** Reads the mark, and commits the standing that follows. Returns NEW after a conflict. */
  private Standing decide() throws IOException {
    long begin = now();
    Optional<OwnerMark> found = read();
    long sameMillis = Math.max(0, begin - seenMillis);
    if (session.get().isPresent() && isConfirmed(found)) {
      MetadataView local = metadata.local();
      Standing confirmed = Standings.of(local, place).owner(found.orElseThrow());
      if (Standings.has(local, place, confirmed)) {
        return confirmed;
      }
    }
    String self = Standings.identity(metadata.local());
    Notes notes =
        found.filter(mark -> mark.cluster.equals(self)).isPresent() ? Notes.OURS : store.notes();
    // After the read, so that a mark with a later state is that of another lineage.
    MetadataView view =
        Proof.fromNow(metadata, session)
            .orElseThrow(() -> new MetadataException("this server has no session, or no majority"))
            .view();
    Standing before = Standings.of(view, place);
    Standing next =
        found
            .map(mark -> before.after(mark, author(mark, view), notes, sameMillis))
            .orElseGet(() -> before.withoutMark(notes));
    return Standings.has(view, place, next) || commit(view, before, next) ? next : Standing.NEW;
  }

  /** Whether the state of this server and the mark both say that this cluster is the owner. */
  private boolean isConfirmed(Optional<OwnerMark> found) {
    MetadataView view = metadata.local();
    return !Rehearsal.isOn(view)
        && Standings.of(view, place).kind == Standing.Kind.OWNER
        && found.filter(mark -> author(mark, view) == Standing.Author.THIS_CLUSTER).isPresent();
  }

  private Standing.Author author(OwnerMark mark, MetadataView view) {
    followSessions();
    return Standing.Author.of(mark, view, Standings.of(view, place), joinedAt.get());
  }

  private boolean commit(MetadataView view, Standing before, Standing next) {
    boolean ownMark = next.mark.cluster.equals(Standings.identity(view));
    List<Command> commands = new ArrayList<>(List.of(Standings.set(view, place, next)));
    if (place == Place.COPY
        && next.kind == Standing.Kind.CLAIMING
        && !next.mark.cluster.isEmpty()
        && !ownMark
        && Standings.of(view, Place.MIRROR).kind != Standing.Kind.OWNER) {
      // This cluster has all notes of its predecessor, so it also continues the mirror.
      commands.add(Standings.set(view, Place.MIRROR, next));
    }
    if (!commit(commands)) {
      return false;
    }
    if (ownMark && next.kind == Standing.Kind.WATCHING) {
      LOG.info("Mark not released, asking whether its writer runs place={}", place.word());
    } else if (next.isKeptOut()) {
      LOG.warn(
          "Notes not written, another {} is the owner place={} owner=\"{}\"",
          ownMark ? "history of this cluster" : "cluster",
          place.word(),
          next.mark.name);
    } else if (next.kind == Standing.Kind.OWNER && before.kind != next.kind) {
      LOG.info("This cluster is the owner place={} former=\"{}\"", place.word(), before.mark.name);
    }
    return true;
  }

  private boolean commit(List<Command> commands) {
    Result result = Blocking.await(metadata.commit(commands));
    Blocking.await(metadata.applied(result.getIndex()));
    return result.getCode() == ResultCode.OK;
  }

  private Optional<OwnerMark> read() throws IOException {
    Optional<String> text = store.readMark();
    if (!text.equals(seen)) {
      seen = text;
      seenMillis = now();
    }
    return text.map(OwnerMark::parse);
  }

  private OwnerMark lastMark() {
    return seen.map(OwnerMark::parse).orElse(OwnerMark.UNKNOWN);
  }

  private OwnerMark mark(long lease, long renewal) {
    MetadataView view = metadata.local();
    return new OwnerMark(Standings.identity(view), name, lease, renewal, Moment.of(view));
  }

  private void write(long lease) throws IOException {
    long begin = now();
    followSessions();
    long counted = changes.get();
    long last = Math.max(lastMark().renewal, Standings.renewal(metadata.local(), place));
    store.writeMark(mark(lease, last + 1).text());
    markedChanges = counted;
    nextRenewalMillis = begin + leaseMillis / RENEWALS_PER_LEASE;
  }

  private long now() {
    return TimeUnit.NANOSECONDS.toMillis(nanoTime.getAsLong());
  }
}

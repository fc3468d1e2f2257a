// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.outside;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.metadata.Blocking;
import org.apache.zeppelin.clustering.metadata.Format;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.ResultCode;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells the writer of a {@link Place} whether this cluster owns it. It reads, writes and renews the
 * mark, and commits what it has found for health and for the command {@code take-over}.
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
  private final Place place;
  private final Store store;
  private final String name;
  private final long leaseMillis;
  private final LongSupplier nanoTime;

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
   * @param nanoTime a monotonic clock
   */
  public PlaceGuard(
      Metadata metadata, Config settings, Place place, Store store, LongSupplier nanoTime) {
    this.metadata = metadata;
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

  /**
   * Returns false during a {@link Rehearsal}, and if another cluster owns the place. The caller
   * must then change nothing there. This is no failure: health has the reason. Most calls for the
   * copy are cheap, because they use the result of the last seconds.
   *
   * @throws IOException from the {@link Store}
   * @throws org.apache.zeppelin.clustering.metadata.MetadataException if a change of the owner
   *     cannot be committed
   */
  public synchronized boolean mayWrite() throws IOException {
    MetadataView view = metadata.local();
    if (Rehearsal.isOn(view)) {
      return false;
    }
    if (view.format().number() < Format.SITES) {
      // Servers of earlier releases would neither keep nor respect a mark.
      return store.readMark().isEmpty();
    }
    long begin = now();
    if (begin >= nextLookMillis && !Standings.identity(view).isEmpty()) {
      owner = look(Standings.identity(view));
      nextLookMillis = begin + Math.max(0, leaseMillis) / LOOKS_PER_LEASE;
    }
    return owner;
  }

  /**
   * Lets a new cluster that starts on the copy write it at once. Call this when the copy is
   * complete and the last server stops. Needs no majority. A later {@link #mayWrite} undoes it.
   */
  public synchronized void release() throws IOException {
    MetadataView view = metadata.local();
    String self = Standings.identity(view);
    if (!self.isEmpty()
        && !Rehearsal.isOn(view)
        && read().filter(mark -> mark.cluster.equals(self)).isPresent()) {
      write(self, OwnerMark.RELEASED);
      nextLookMillis = now();
    }
  }

  /**
   * Whether a server of this cluster has written the mark with a newer state. Needs no majority.
   */
  public synchronized boolean isBehind() throws IOException {
    Optional<OwnerMark> found = read();
    MetadataView view = metadata.local();
    return found
        .filter(mark -> mark.cluster.equals(Standings.identity(view)) && mark.index > view.index())
        .isPresent();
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

  private boolean look(String self) throws IOException {
    Standing standing = decide(self);
    if (standing.kind == Standing.Kind.CLAIMING) {
      write(self, leaseMillis);
      // Another cluster can have written its mark at the same time.
      return decide(self).kind == Standing.Kind.OWNER;
    }
    if (standing.kind != Standing.Kind.OWNER) {
      return false;
    }
    foundReleased |= lastMark().leaseMillis == OwnerMark.RELEASED;
    if (leaseMillis != OwnerMark.FOREVER
        && (now() >= nextRenewalMillis || lastMark().leaseMillis != leaseMillis)) {
      write(self, leaseMillis);
    }
    return true;
  }

  /** Reads the mark, and commits the standing that follows. Returns NEW after a conflict. */
  private Standing decide(String self) throws IOException {
    long begin = now();
    Optional<OwnerMark> found = read();
    long sameMillis = Math.max(0, begin - seenMillis);
    boolean own = found.filter(mark -> mark.cluster.equals(self)).isPresent();
    Notes notes = own ? Notes.OURS : store.notes();
    MetadataView view = metadata.local();
    if (own && Standings.has(view, place, Standing.OWNER)) {
      // The last server completes the copy without a majority.
      return Standing.OWNER;
    }
    view = metadata.latest();
    Standing before = Standings.of(view, place);
    Standing next = before.after(self, found, notes, sameMillis);
    return Standings.has(view, place, next) || commit(view, before, next) ? next : Standing.NEW;
  }

  private boolean commit(MetadataView view, Standing before, Standing next) {
    List<Command> commands = new ArrayList<>(List.of(Standings.set(view, place, next)));
    if (place == Place.COPY
        && next.kind == Standing.Kind.CLAIMING
        && !next.mark.cluster.isEmpty()
        && Standings.of(view, Place.MIRROR).kind != Standing.Kind.OWNER) {
      // This cluster has all notes of its predecessor, so it also continues the mirror.
      commands.add(Standings.set(view, Place.MIRROR, next));
    }
    if (Blocking.await(metadata.commit(commands)).getCode() != ResultCode.OK) {
      return false;
    }
    if (next.isKeptOut()) {
      LOG.warn(
          "Notes not written, another cluster is the owner place={} owner=\"{}\"",
          place.word(),
          next.mark.name);
    } else if (next.kind == Standing.Kind.OWNER) {
      LOG.info("This cluster is the owner place={} former=\"{}\"", place.word(), before.mark.name);
    }
    return true;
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

  private void write(String self, long lease) throws IOException {
    long begin = now();
    long index = place == Place.COPY ? metadata.local().index() : 0;
    store.writeMark(new OwnerMark(self, name, lease, lastMark().renewal + 1, index).text());
    nextRenewalMillis = begin + leaseMillis / RENEWALS_PER_LEASE;
  }

  private long now() {
    return TimeUnit.NANOSECONDS.toMillis(nanoTime.getAsLong());
  }
}

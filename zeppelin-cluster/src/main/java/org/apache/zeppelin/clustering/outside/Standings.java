// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.outside;

import java.util.List;
import java.util.Optional;
import org.apache.zeppelin.clustering.metadata.EntryCommands;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.state.Keys;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.Entry;
import org.apache.zeppelin.clustering.metadata.wire.EntryValue;
import org.apache.zeppelin.clustering.metadata.wire.LockEntry;

/** Keeps the {@link Standing} for each place in the metadata, where all servers can report it. */
public final class Standings {

  /** Followed by a place. The texts are this cluster's identity, and the kind with the mark. */
  private static final String PREFIX = Keys.LOCK_PREFIX + "place/";

  private Standings() {}

  /** The cluster that keeps this one from writing a place. Immutable. */
  public static final class OtherOwner {
    private final Standing standing;
    private final boolean otherHistory;

    private OtherOwner(Standing standing, String self) {
      this.standing = standing;
      this.otherHistory = standing.mark.cluster.equals(self);
    }

    /** True if it has the identity of this cluster, whose disks were rolled back or cloned. */
    public boolean isOtherHistory() {
      return otherHistory;
    }

    /** Its name with a server; empty if it has left no readable mark. */
    public String name() {
      return standing.mark.name;
    }

    /** True if this cluster takes over by itself, unless the other one renews its mark. */
    public boolean isWatched() {
      return standing.kind == Standing.Kind.WATCHING;
    }
  }

  /** As of the last look at the place. Ask only for a place that the settings name. */
  public static Optional<OtherOwner> otherOwner(MetadataView view, Place place) {
    return hasLooked(view, place) && !isAsking(view, place)
        ? Optional.of(of(view, place))
            .filter(Standing::isKeptOut)
            .map(standing -> new OtherOwner(standing, identity(view)))
        : Optional.empty();
  }

  /** True for a lease after a crash of all servers: this cluster could be a clone. */
  public static boolean isAsking(MetadataView view, Place place) {
    Standing standing = of(view, place);
    return standing.kind == Standing.Kind.WATCHING && standing.mark.cluster.equals(identity(view));
  }

  /** The number of the newest known mark. Unlike a log index, it grows across clusters. */
  public static long renewal(MetadataView view, Place place) {
    return of(view, place).mark.renewal;
  }

  /** The log index of the newest state from which this history can have written to the place. */
  public static long writtenUntil(MetadataView view, Place place) {
    return otherOwner(view, place).isPresent() ? view.version(key(place)) : view.index();
  }

  /**
   * Lets this cluster replace the mark that it has found. Blocks.
   *
   * @return false if it has not looked at the place, or has no such place
   */
  public static boolean takeOver(Metadata metadata, Place place) {
    MetadataView view = metadata.latest();
    if (!hasLooked(view, place)) {
      return false;
    }
    metadata.update(
        view.get(key(place)),
        entry -> {
          Standing present = of(view, entry);
          Standing next = new Standing(Standing.Kind.CLAIMING, present.mark);
          return present.isKeptOut()
              ? List.of(set(view, place, EntryCommands.version(entry), next))
              : List.of();
        });
    return true;
  }

  private static boolean hasLooked(MetadataView view, Place place) {
    return view.read(key(place), entry -> entry.getValue().getLock().getOwner())
        .equals(Optional.of(identity(view)));
  }

  static String identity(MetadataView view) {
    return view.read(Keys.IDENTITY, entry -> entry.getValue().getLock().getOwner()).orElse("");
  }

  static Standing of(MetadataView view, Place place) {
    return of(view, view.get(key(place)));
  }

  private static Standing of(MetadataView view, Optional<Entry> entry) {
    if (entry.isEmpty()) {
      return Standing.NEW;
    }
    LockEntry texts = entry.get().getValue().getLock();
    if (!texts.getOwner().equals(identity(view))) {
      // After "recover", the former cluster can still run, and can have written newer notes.
      return new Standing(Standing.Kind.BARRED, OwnerMark.UNKNOWN);
    }
    String[] lines = texts.getOwnerSession().split("\n", 2);
    return new Standing(Standing.Kind.valueOf(lines[0]), OwnerMark.parse(lines[1]));
  }

  /** Whether the view has this standing as an entry of this cluster. */
  static boolean has(MetadataView view, Place place, Standing standing) {
    return view.read(key(place), entry -> entry.getValue().equals(value(view, standing)))
        .orElse(false);
  }

  /** Returns the command that replaces the standing in this view. */
  static Command set(MetadataView view, Place place, Standing next) {
    return set(view, place, view.version(key(place)), next);
  }

  private static Command set(MetadataView view, Place place, long version, Standing next) {
    return EntryCommands.set(key(place), version, value(view, next));
  }

  private static EntryValue value(MetadataView view, Standing standing) {
    return EntryValue.lock(
        new LockEntry(identity(view), standing.kind + "\n" + standing.mark.text()));
  }

  private static String key(Place place) {
    return PREFIX + place.word();
  }
}

// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.outside;

import java.util.List;
import java.util.Optional;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.records.PlaceRecord;
import org.apache.zeppelin.clustering.metadata.wire.Command;

/** Keeps the {@link Standing} for each place in the metadata, where all servers can report it. */
public final class Standings {

  private Standings() {}

  /** The cluster that keeps this one from writing a place. Immutable. */
  public static final class OtherOwner {
    private final Standing standing;
    private final boolean otherLineage;

    private OtherOwner(Standing standing, String self) {
      this.standing = standing;
      this.otherLineage = standing.mark.cluster.equals(self);
    }

    /** True if it has the identity of this cluster, whose disks were rolled back or cloned. */
    public boolean isOtherLineage() {
      return otherLineage;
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

  /** The log index of the newest state from which this lineage can have written to the place. */
  public static long writtenUntil(MetadataView view, Place place) {
    return otherOwner(view, place).isPresent()
        ? view.version(Schema.PLACES, place.word())
        : view.index();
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
        Schema.PLACES,
        view.row(Schema.PLACES, place.word()),
        entry -> {
          Standing present = of(view, entry);
          Standing next = new Standing(Standing.Kind.CLAIMING, present.mark);
          return present.isKeptOut()
              ? List.of(set(view, place, Row.versionOf(entry), next))
              : List.of();
        });
    return true;
  }

  private static boolean hasLooked(MetadataView view, Place place) {
    return view.value(Schema.PLACES, place.word())
        .map(record -> record.cluster)
        .equals(Optional.of(identity(view)));
  }

  static String identity(MetadataView view) {
    return view.value(Schema.IDENTITY).orElse("");
  }

  static Standing of(MetadataView view, Place place) {
    return of(view, view.row(Schema.PLACES, place.word()));
  }

  private static Standing of(MetadataView view, Optional<Row<PlaceRecord>> entry) {
    if (entry.isEmpty()) {
      return Standing.NEW;
    }
    PlaceRecord record = entry.get().value();
    if (!record.cluster.equals(identity(view))) {
      // After "recover", the previous cluster can still run, and can have written newer notes.
      return new Standing(Standing.Kind.BARRED, OwnerMark.UNKNOWN);
    }
    return new Standing(Standing.Kind.valueOf(record.standing), OwnerMark.parse(record.mark));
  }

  /** Whether the view has this standing as an entry of this cluster. */
  static boolean has(MetadataView view, Place place, Standing standing) {
    Standing stored = of(view, place);
    return hasLooked(view, place)
        && stored.kind == standing.kind
        && stored.mark.text().equals(standing.mark.text());
  }

  /** Returns the command that replaces the standing in this view. */
  static Command set(MetadataView view, Place place, Standing next) {
    return set(view, place, view.version(Schema.PLACES, place.word()), next);
  }

  private static Command set(MetadataView view, Place place, long version, Standing next) {
    return Schema.PLACES.set(
        place.word(), version, new PlaceRecord(identity(view), next.kind.name(), next.mark.text()));
  }
}

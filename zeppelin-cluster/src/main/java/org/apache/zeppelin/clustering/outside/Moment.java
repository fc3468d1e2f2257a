// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.outside;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.zeppelin.clustering.metadata.Lineage;
import org.apache.zeppelin.clustering.metadata.MetadataView;

/**
 * One state of one {@link Lineage}: a log index with the token of its life. Marks, stamps and tags
 * outside the cluster carry it, because an index alone says nothing across a rollback or a clone.
 * It does not name the cluster: compare the identity too. Immutable and pure.
 */
public final class Moment {

  private static final Pattern TEXT = Pattern.compile("(?:([0-9a-f]{12})-)?([0-9]{1,18})");

  /** What a moment is to a state of the metadata. */
  public enum Relation {
    THIS_LIFE,
    /** Before the last election or restart. A clone has the same earlier lives as its original. */
    EARLIER_LIFE,
    /**
     * The state has not reached its index. If the state was read after the moment was found, and
     * with a majority, the moment is foreign. Otherwise, this server may just be behind.
     */
    LATER,
    /** Of a lineage that was rolled back or cloned, or of a life that is too old to be known. */
    FOREIGN;

    /** Whether the state has everything that the moment had. */
    public boolean isOurs() {
      return this == THIS_LIFE || this == EARLIER_LIFE;
    }
  }

  /** Before the first request of any cluster. */
  static final Moment BEGIN = new Moment("", 0);

  private final String life;
  private final long index;

  private Moment(String life, long index) {
    this.life = life;
    this.index = index;
  }

  /** The moment of this state. */
  public static Moment of(MetadataView view) {
    Lineage lineage = view.lineage();
    return new Moment(
        lineage.life(), lineage.life().isEmpty() ? view.index() : lineage.lastIndex());
  }

  /**
   * The moment of an earlier request, such as the epoch of a claim. Empty after 1,000 further
   * lives, so store the result if it must stay the same.
   */
  public static Optional<Moment> at(MetadataView view, long index) {
    return view.lineage().lifeAt(index).map(token -> new Moment(token, index));
  }

  /** Reads a result of {@link #toString}; empty for any other text. */
  public static Optional<Moment> parse(String text) {
    Matcher parts = TEXT.matcher(text);
    return parts.matches()
        ? Optional.of(
            new Moment(
                Optional.ofNullable(parts.group(1)).orElse(""), Long.parseLong(parts.group(2))))
        : Optional.empty();
  }

  public long index() {
    return index;
  }

  /**
   * False for a moment in the part of a log that an old release has written: it is only an index.
   */
  public boolean hasLife() {
    return !life.isEmpty();
  }

  public Relation seenFrom(MetadataView view) {
    if (index > view.index()) {
      return Relation.LATER;
    }
    if (!view.lineage().lifeAt(index).equals(Optional.of(life))) {
      return Relation.FOREIGN;
    }
    return life.equals(view.lineage().life()) ? Relation.THIS_LIFE : Relation.EARLIER_LIFE;
  }

  /**
   * Whether this moment of the lineage is in the life that has the log index, or in a later one.
   */
  boolean isSinceLifeAt(MetadataView view, long other) {
    return other <= view.index() && index >= view.lineage().beginOfLifeAt(other).orElse(0L);
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Moment
        && life.equals(((Moment) other).life)
        && index == ((Moment) other).index;
  }

  @Override
  public int hashCode() {
    return 31 * life.hashCode() + Long.hashCode(index);
  }

  /** {@code LIFE-INDEX} in lower case, such as {@code 3fa85f64c2d1-417}; or only the index. */
  @Override
  public String toString() {
    return hasLife() ? life + "-" + index : Long.toString(index);
  }
}

// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.outside;

import org.apache.zeppelin.clustering.metadata.MetadataView;

/**
 * What a cluster may do with a {@link Place}, and how that follows from the marks that it finds.
 * Immutable and pure.
 *
 * <p>Silence alone never gives a place away, because its owner can be switched off for days. A
 * cluster follows another one by itself only if it has imported its notes from the place, has never
 * owned it, and the mark has not changed since. In all other cases, an administrator decides.
 *
 * <p>A clone of a running cluster finds the same mark as a cluster after a crash. So both ask, and
 * wait for an answer.
 */
final class Standing {

  /** The names are stored in the metadata. */
  enum Kind {
    /** The cluster has not looked yet. */
    NEW,
    /** It replaces the {@link #mark} when the lease in it has ended without a renewal. */
    WATCHING,
    /** It writes nothing, until an administrator takes the place over. */
    BARRED,
    /**
     * It may replace the marks of one cluster, once: so the previous owner can take a place back.
     */
    CLAIMING,
    OWNER
  }

  /** Who has written a mark. */
  enum Author {
    THIS_CLUSTER,
    /**
     * This lineage before this server has joined, without a release. Its original can still run.
     */
    BEFORE_START,
    /** This identity, from disks that were rolled back or cloned. */
    OTHER_LINEAGE,
    OTHER_CLUSTER;

    /**
     * @param standing that the view has for the place
     * @param joinedAt the log index of the first session since the start of this server
     */
    static Author of(OwnerMark mark, MetadataView view, Standing standing, long joinedAt) {
      if (!mark.cluster.equals(Standings.identity(view))) {
        return OTHER_CLUSTER;
      }
      if (!mark.moment.seenFrom(view).isOurs() && !standing.hasRecognised(mark)) {
        return OTHER_LINEAGE;
      }
      boolean leased = mark.leaseMillis > 0;
      return !leased || mark.moment.isSinceLifeAt(view, joinedAt) ? THIS_CLUSTER : BEFORE_START;
    }
  }

  static final Standing NEW = new Standing(Kind.NEW, OwnerMark.UNKNOWN);

  final Kind kind;

  /** The one that has led to this standing. An owner has the newest of its own. */
  final OwnerMark mark;

  Standing(Kind kind, OwnerMark mark) {
    this.kind = kind;
    this.mark = mark;
  }

  /**
   * Returns the standing after a look at a place that has a mark.
   *
   * @param sameMillis for how long the reader has found this text of the mark
   */
  Standing after(OwnerMark present, Author author, PlaceGuard.Notes notes, long sameMillis) {
    boolean sameOwner = present.cluster.equals(mark.cluster);
    if (sameOwner && kind == Kind.BARRED) {
      // A snapshot with memory continues its life, and so reaches the moment of the mark.
      return this;
    }
    if (author == Author.THIS_CLUSTER) {
      return owner(present);
    }
    if (sameOwner && kind == Kind.CLAIMING) {
      return this;
    }
    if (author == Author.BEFORE_START) {
      return watching(present, sameMillis);
    }
    boolean heir =
        kind == Kind.NEW
            ? notes == PlaceGuard.Notes.OURS
            : kind == Kind.WATCHING && present.text().equals(mark.text());
    return heir && author == Author.OTHER_CLUSTER && present.leaseMillis != OwnerMark.FOREVER
        ? watching(present, sameMillis)
        : new Standing(Kind.BARRED, present);
  }

  /** The standing after a mark of this lineage, which can be a late write. */
  Standing owner(OwnerMark own) {
    return kind == Kind.OWNER && own.renewal < mark.renewal ? this : new Standing(Kind.OWNER, own);
  }

  /** The lineage forgets old lives, but the mark of an idle mirror stays. */
  private boolean hasRecognised(OwnerMark own) {
    return (kind == Kind.OWNER || kind == Kind.WATCHING) && own.text().equals(mark.text());
  }

  private static Standing watching(OwnerMark present, long sameMillis) {
    boolean silent = !present.needsQuestion() && sameMillis >= present.leaseMillis;
    return new Standing(silent ? Kind.CLAIMING : Kind.WATCHING, present);
  }

  /** A mark that vanishes frees no place: a storage can lack a file while it is replaced. */
  Standing withoutMark(PlaceGuard.Notes notes) {
    // The write of a question can have failed halfway.
    if (kind == Kind.CLAIMING || (kind == Kind.WATCHING && mark.needsQuestion())) {
      return this;
    }
    boolean free =
        notes == PlaceGuard.Notes.NONE
            || kind == Kind.OWNER
            || (kind == Kind.NEW && notes == PlaceGuard.Notes.OURS);
    return free ? new Standing(Kind.CLAIMING, mark.vanished()) : new Standing(Kind.BARRED, mark);
  }

  boolean isKeptOut() {
    return kind == Kind.WATCHING || kind == Kind.BARRED;
  }
}

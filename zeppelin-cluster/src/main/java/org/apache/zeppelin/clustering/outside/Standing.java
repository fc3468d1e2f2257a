// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.outside;

import java.util.Optional;

/**
 * What a cluster may do with a {@link Place}, and how that follows from the marks that it finds.
 * Immutable and pure.
 *
 * <p>Silence alone never gives a place away, because its owner can be switched off for days. A
 * cluster follows another one by itself only if it has imported its notes from the place, has never
 * owned it, and the mark has not changed since. In all other cases, an administrator decides.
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
    /** It may replace the marks of one cluster, once: so the former owner can take a place back. */
    CLAIMING,
    OWNER
  }

  static final Standing NEW = new Standing(Kind.NEW, OwnerMark.UNKNOWN);
  static final Standing OWNER = new Standing(Kind.OWNER, OwnerMark.UNKNOWN);

  final Kind kind;

  /** Of the other cluster. */
  final OwnerMark mark;

  Standing(Kind kind, OwnerMark mark) {
    this.kind = kind;
    this.mark = mark;
  }

  /**
   * Returns the standing after a look at the place.
   *
   * @param self the identity of this cluster
   * @param sameMillis for how long the reader has found this text of the mark
   */
  Standing after(String self, Optional<OwnerMark> found, PlaceGuard.Notes notes, long sameMillis) {
    if (found.isEmpty()) {
      return withoutMark(notes);
    }
    OwnerMark present = found.get();
    if (present.cluster.equals(self)) {
      return OWNER;
    }
    boolean sameOwner = present.cluster.equals(mark.cluster);
    if (sameOwner && (kind == Kind.CLAIMING || kind == Kind.BARRED)) {
      return this;
    }
    boolean heir =
        kind == Kind.NEW
            ? notes == PlaceGuard.Notes.OURS
            : kind == Kind.WATCHING && present.text().equals(mark.text());
    if (!heir || present.leaseMillis == OwnerMark.FOREVER) {
      return new Standing(Kind.BARRED, present);
    }
    return new Standing(sameMillis >= present.leaseMillis ? Kind.CLAIMING : Kind.WATCHING, present);
  }

  /** A mark that vanishes frees no place: a storage can lack a file while it is replaced. */
  private Standing withoutMark(PlaceGuard.Notes notes) {
    if (kind == Kind.CLAIMING) {
      return this;
    }
    boolean free =
        notes == PlaceGuard.Notes.NONE
            || kind == Kind.OWNER
            || (kind == Kind.NEW && notes == PlaceGuard.Notes.OURS);
    return free ? new Standing(Kind.CLAIMING, OwnerMark.UNKNOWN) : new Standing(Kind.BARRED, mark);
  }

  boolean isKeptOut() {
    return kind == Kind.WATCHING || kind == Kind.BARRED;
  }
}

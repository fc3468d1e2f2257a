// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata;

import java.util.Locale;

/**
 * Distinguishes the data of clusters that have the same name. It has 64 bits: 4 for the origin of
 * the cluster, and 60 random ones, which are 0 until the cluster has committed them. Immutable.
 *
 * <p>The origin separates what the random bits cannot. A server of an earlier release has no
 * identity. It can be a member of a cluster that got its identity in an upgrade, but never of one
 * that was created with it.
 *
 * <p>A cluster that got its identity in an upgrade therefore cannot recognise a member's disk from
 * another cluster that never had one.
 */
public final class ClusterIdentity {

  private static final int RANDOM_BITS = 60;
  private static final long RANDOM = (1L << RANDOM_BITS) - 1;
  private static final long CREATED = 8L << RANDOM_BITS;
  private static final long UPGRADED = 9L << RANDOM_BITS;

  /** Of an earlier release, or of a cluster that such a release has formed. */
  public static final ClusterIdentity NONE = new ClusterIdentity(0);

  /** Of a new cluster, until it has committed the random bits. */
  public static final ClusterIdentity NEW = new ClusterIdentity(CREATED);

  private final long code;

  private ClusterIdentity(long code) {
    this.code = code;
  }

  /** Returns {@link #NONE} for a number that is not the {@link #code} of an identity. */
  public static ClusterIdentity of(long code) {
    long origin = code & ~RANDOM;
    return origin == CREATED || (origin == UPGRADED && code != UPGRADED)
        ? new ClusterIdentity(code)
        : NONE;
  }

  /**
   * @throws IllegalArgumentException if the text is not from {@link #toString}
   */
  public static ClusterIdentity parse(String text) {
    if (text.equals(NONE.toString())) {
      return NONE;
    }
    ClusterIdentity identity =
        text.matches("[0-9a-f]{16}") ? of(Long.parseUnsignedLong(text, 16)) : NONE;
    if (identity.equals(NONE)) {
      throw new IllegalArgumentException("this is not the identity of a cluster");
    }
    return identity;
  }

  public long code() {
    return code;
  }

  /** True if it has its random bits. From then on, it never changes. */
  public boolean isComplete() {
    return (code & RANDOM) != 0;
  }

  /** True if the cluster was not formed by an earlier release. */
  public boolean isCreated() {
    return (code & ~RANDOM) == CREATED;
  }

  /** Returns a complete identity of the same origin. */
  public ClusterIdentity completed(long random) {
    return new ClusterIdentity((isCreated() ? CREATED : UPGRADED) | Math.max(1, random & RANDOM));
  }

  /** Whether both can belong to the same cluster. */
  public boolean matches(ClusterIdentity other) {
    return (isComplete() && other.isComplete()) ? equals(other) : isCreated() == other.isCreated();
  }

  /**
   * Whether a server with this identity has nothing to lose, and may become a part of any cluster.
   */
  public boolean isBlank(boolean hasLog) {
    return !hasLog && !isComplete();
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof ClusterIdentity && code == ((ClusterIdentity) other).code;
  }

  @Override
  public int hashCode() {
    return Long.hashCode(code);
  }

  @Override
  public String toString() {
    return code == 0 ? "none" : String.format(Locale.ROOT, "%016x", code);
  }
}

// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.records;

/** What a cluster has concluded from the mark in its mirror or copy. Immutable. */
public final class PlaceRecord {

  /** The identity that this cluster had then. */
  public final String cluster;

  /** Such as OWNER or BARRED. */
  public final String standing;

  /** As the place stores it. */
  public final String mark;

  public PlaceRecord(String cluster, String standing, String mark) {
    this.cluster = cluster;
    this.standing = standing;
    this.mark = mark;
  }
}

// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.records;

/** A change of the name of a user that has begun. Immutable. */
public final class Rename {
  private final String newName;
  private final boolean handOver;

  public Rename(String newName, boolean handOver) {
    this.newName = newName;
    this.handOver = handOver;
  }

  public String newName() {
    return newName;
  }

  /** True if the new name is that of another person. */
  public boolean isHandOver() {
    return handOver;
  }
}

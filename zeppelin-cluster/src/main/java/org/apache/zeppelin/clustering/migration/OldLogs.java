// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.migration;

import org.apache.zeppelin.clustering.metadata.Format;

/** Says how the state machine applies the log entries of a format. {@link OldTree} has more. */
public final class OldLogs {

  private OldLogs() {}

  /** Whether each change of a note's text gets a later time than the one before. */
  public static boolean ordersTexts(Format format) {
    return format.number() >= OldFormats.PATCHES;
  }

  /** Whether the state and its snapshots have the lives of the cluster. */
  public static boolean hasLives(Format format) {
    return format.number() >= OldFormats.LINEAGE;
  }

  /**
   * A snapshot would have the {@link LockRecords} in their typed form. The release that has written
   * them cannot read that, and must be able to start again until the format is raised.
   */
  public static boolean allowsSnapshot(Format format) {
    return !OldFormats.isNamed(format) || format.number() >= OldFormats.RECORDS;
  }
}

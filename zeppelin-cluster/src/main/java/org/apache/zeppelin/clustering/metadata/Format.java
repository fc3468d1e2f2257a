// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata;

import org.apache.zeppelin.clustering.config.Setting;

/**
 * Version of the data in the Raft log and in snapshots. It determines which fields, types of
 * values, commands and constants they may contain. The replicated state holds the format that all
 * members of the cluster support. Immutable.
 *
 * <p>A running cluster has format 15 while a member has release 0.6.0, and then format 16. Ask a
 * named question here, or {@link MetadataView#supports} for a table, before you write what only
 * format 16 has. The package {@code migration} knows the lower formats. Servers run in one of them,
 * without notes, while the change from a shared storage waits.
 */
public final class Format {

  /** The highest format that this release supports. */
  public static final int UNDERSTOOD = 16;

  /** The highest format to which a server agrees. Tests lower it. */
  public static final Setting<Integer> ACCEPTED = Setting.fixed(UNDERSTOOD);

  /** The first format of release 0.6.0. */
  public static final int SAFE_DEFAULTS = 15;

  /** The first format of release 0.7.0. */
  public static final int REAL_FILES = 16;

  private final int number;
  private final String release;

  /**
   * @param release release of this module that supports the format
   */
  public Format(int number, String release) {
    this.number = number;
    this.release = release;
  }

  /** Whether the entry of a process may say that it is confined. False with a shared storage. */
  public boolean recordsConfinement() {
    return number >= SAFE_DEFAULTS;
  }

  /** Whether the state machine refuses a part of a note without the note. */
  public boolean keepsNotesWhole() {
    return number >= REAL_FILES;
  }

  /**
   * Whether servers may write to Zeppelin's directory of notes. Release 0.6.0 reports each file.
   */
  public boolean updatesNotebook() {
    return number >= REAL_FILES;
  }

  /** Whether a lock-out may name the processes that it has stopped. */
  public boolean recordsLockedOutProcesses() {
    return number >= REAL_FILES;
  }

  public int number() {
    return number;
  }

  public String release() {
    return release;
  }

  /**
   * Checks that a server can work with data in this format.
   *
   * @param understood the highest format that the server supports
   * @throws MetadataException if the server does not support this format; the message names the
   *     release to install
   */
  public void require(int understood) {
    if (number > understood) {
      throw new MetadataException(
          "The metadata of the cluster has format "
              + number
              + ", but this server supports only formats up to "
              + understood
              + ": install zeppelin-cluster "
              + release
              + " or later on this server");
    }
  }

  @Override
  public String toString() {
    return number + " (zeppelin-cluster " + release + " or later)";
  }
}

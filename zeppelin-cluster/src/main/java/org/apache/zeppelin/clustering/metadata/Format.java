// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata;

import java.util.Set;
import org.apache.zeppelin.clustering.config.Setting;

/**
 * Version of the data in the Raft log and in snapshots. It determines which fields, types of
 * values, commands and constants they may contain. The replicated state holds the format that all
 * members of the cluster support. Immutable.
 *
 * <table>
 *   <caption>Changes in each format</caption>
 *   <tr><td>1</td><td>the initial format</td></tr>
 *   <tr><td>2</td><td>the command that raises the format, the keys {@code conf/}, {@code
 *       client/} and {@code helium/}, further fields of processes and logins</td></tr>
 *   <tr><td>3</td><td>notes on the disks of the servers: the command that requires an entry, the
 *       values of {@code content/}, {@code path/} and {@code store/}</td></tr>
 *   <tr><td>4</td><td>2 with the tree of notes: its command, the command that requires an entry,
 *       the keys {@code path/}, {@code draft/} and {@code file/}</td></tr>
 *   <tr><td>5</td><td>3 and 4 together</td></tr>
 *   <tr><td>6</td><td>4 with types and keys for the records of warm, idle and ended
 *       processes; the fields for a silent process and its machine; API tokens</td></tr>
 *   <tr><td>7</td><td>5 and 6 together, with the patches of notes</td></tr>
 *   <tr><td>8</td><td>6 with the records of jobs</td></tr>
 *   <tr><td>9</td><td>7 and 8 together</td></tr>
 *   <tr><td>10</td><td>8 with the records about what is outside the cluster; the names of
 *       processes, and the calls for applications; renames of users; one message for several browsers</td></tr>
 *   <tr><td>11</td><td>9 and 10 together</td></tr>
 *   <tr><td>12</td><td>10 with the {@link Lineage} in snapshots, and its lives in marks, stamps
 *       and tags outside the cluster</td></tr>
 *   <tr><td>13</td><td>11 and 12 together, with automatic versions and removed notes</td></tr>
 *   <tr><td>15</td><td>13 with the records of release 0.6.0. No cluster has 14, which release 0.5.0
 *       would take for a shared storage</td></tr>
 * </table>
 */
public final class Format {

  /** The highest format that this release supports. */
  public static final int UNDERSTOOD = 15;

  /** The last format of a shared storage. Such a cluster stays at it until its notes are read. */
  public static final int LAST_SHARED = 12;

  /** The highest format to which a server agrees. Tests lower it. */
  public static final Setting<Integer> ACCEPTED = Setting.fixed(UNDERSTOOD);

  /** The first format that has notes on the disks of the servers. */
  public static final int OWN_NOTES = 3;

  /** The first format with commands for the tree of notes. */
  public static final int TREE = 4;

  /** The first format with typed records of processes. */
  public static final int RECORDS = 6;

  /** The first format in which the pointer to a note can have a patch. */
  public static final int PATCHES = 7;

  /** The first format of release 0.2.0, in which all servers continue jobs. */
  public static final int JOBS = 8;

  /** The first format of release 0.4.0, with records about what is outside the cluster. */
  public static final int SITES = 10;

  /** The first format of release 0.5.0, which tells two histories of one cluster apart. */
  public static final int HISTORIES = 12;

  /** Servers read all lower formats, but raise them before they serve users. */
  public static final int OLDEST_IN_USE = HISTORIES;

  /** The first format of release 0.6.0. */
  public static final int SAFE_DEFAULTS = 15;

  /** The format of a log or snapshot that does not name one. */
  public static final Format FIRST = new Format(1, "0.1.0");

  private static final Set<Integer> SHARED_TREES = Set.of(TREE, RECORDS, JOBS, SITES, HISTORIES);

  private final int number;
  private final String release;

  /**
   * @param release release of this module that supports the format
   */
  public Format(int number, String release) {
    this.number = number;
    this.release = release;
  }

  /** Returns whether a cluster with this format keeps its notes on the disks of the servers. */
  public static boolean hasOwnNotes(int format) {
    return format >= OWN_NOTES && !hasSharedTree(format);
  }

  /** Returns whether the tree of notes in this format is that of a shared storage. */
  public static boolean hasSharedTree(int format) {
    return SHARED_TREES.contains(format);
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

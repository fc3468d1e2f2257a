// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.migration;

import java.util.OptionalInt;
import java.util.Set;
import org.apache.zeppelin.clustering.metadata.Format;

/**
 * The formats that releases up to 0.5.0 have written. These releases could keep the notes in a
 * storage that all servers share, so most changes have two numbers.
 *
 * <table>
 *   <caption>Changes in each format</caption>
 *   <tr><th>shared</th><th>own disks</th><th>adds</th></tr>
 *   <tr><td>1</td><td></td><td>the initial format</td></tr>
 *   <tr><td>2</td><td>3</td><td>the command that raises the format, the keys {@code conf/}, {@code
 *       client/} and {@code helium/}; in 3, {@code content/}, {@code path/} and {@code store/}</td></tr>
 *   <tr><td>4</td><td>5</td><td>the tree of notes: its command, and the keys {@code draft/} and
 *       {@code file/}</td></tr>
 *   <tr><td>6</td><td>7</td><td>typed records of warm, idle and ended processes; API tokens; in 7,
 *       the patches of notes</td></tr>
 *   <tr><td>8</td><td>9</td><td>the records of jobs</td></tr>
 *   <tr><td>10</td><td>11</td><td>the records about what is outside the cluster; applications;
 *       renames of users</td></tr>
 *   <tr><td>12</td><td>13</td><td>the lineage, with its lives in marks, stamps and tags; in 13,
 *       automatic versions and removed notes</td></tr>
 * </table>
 *
 * <p>No cluster has format 14, which release 0.5.0 would take for a shared storage.
 */
public final class OldFormats {

  /** The format of a log, a snapshot or a file {@code member} that does not name one. */
  public static final Format UNNAMED = new Format(1, "0.1.0");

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

  /** The first format of release 0.5.0, which tells two lineages of one cluster apart. */
  public static final int LINEAGE = 12;

  /** The last format of a shared storage. Such a cluster stays at it until its notes are read. */
  public static final int LAST_SHARED = 12;

  private static final Set<Integer> SHARED_TREES = Set.of(TREE, RECORDS, JOBS, SITES, LAST_SHARED);

  private OldFormats() {}

  /** False for {@link #UNNAMED}, whose release would not open a file that names a format. */
  public static boolean isNamed(Format format) {
    return format.number() != UNNAMED.number();
  }

  /**
   * Whether servers can open sessions in this format. They raise any other before they start, so a
   * server with notes on its disk has at least the format of release 0.6.0.
   */
  public static boolean allowsSessions(int format) {
    return format == LAST_SHARED || format >= Format.SAFE_DEFAULTS;
  }

  /** Whether a cluster with this format keeps its notes on the disks of the servers. */
  public static boolean hasOwnNotes(int format) {
    return format >= OWN_NOTES && !hasSharedTree(format);
  }

  /** Whether the tree of notes in this format is that of a shared storage. */
  public static boolean hasSharedTree(int format) {
    return SHARED_TREES.contains(format);
  }

  /**
   * Whether a server has the metadata of a cluster with a shared storage.
   *
   * @param stored empty if it has no metadata
   * @param beganOwn tells new metadata from that of the first formats, which have no tree
   */
  public static boolean hasSharedData(OptionalInt stored, boolean beganOwn) {
    return stored.stream()
        .anyMatch(format -> hasSharedTree(format) || (!hasOwnNotes(format) && !beganOwn));
  }
}

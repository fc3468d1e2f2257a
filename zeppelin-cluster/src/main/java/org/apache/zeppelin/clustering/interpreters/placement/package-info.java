// SPDX-License-Identifier: Apache-2.0
/**
 * Decides on which server an interpreter process starts.
 *
 * <p>{@link Placement} is a pure function. Its rules remove the servers that cannot start the
 * process, and a policy ranks the others.
 *
 * <p>A new policy goes into {@link Policies}.
 *
 * <p>If Ann's note uses the shared {@code %sh}, her isolated {@code %python} starts on the same
 * machine. Interpreters without local files, such as {@code %md}, do not affect where the others
 * start. {@code %jdbc} uses local files only if its setting has the URL of an embedded database:
 * SQLite, DuckDB, H2, HSQLDB or Derby. A run that waits for its home uses a process that still runs
 * there, even if the server there is drained or has crashed. A {@code z.run} within a note that a
 * user runs in the page does not wait.
 *
 * <p>Health names a home that has used 80 % of its processors for five minutes, while another
 * machine has used at most 25 %.
 *
 * <p>For a user's limit, a process counts with at least its expected memory. A scheduled run at the
 * user's limit of processes waits for the user's other scheduled runs. A {@code %conf} paragraph
 * can neither change the memory limit of a process nor lower its expected memory.
 *
 * <p>Each server checks the shared folder every 5 s, by {@code .zeppelin-cluster} in it. If that is
 * deleted, the servers restore it once a majority of them has the same folder. On a single machine,
 * an administrator creates the empty file {@code .zeppelin-cluster/shared}.
 */
package org.apache.zeppelin.clustering.interpreters.placement;

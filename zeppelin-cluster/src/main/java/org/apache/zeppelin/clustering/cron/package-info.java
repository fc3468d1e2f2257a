// SPDX-License-Identifier: Apache-2.0
/**
 * Scheduled notes: each firing runs at most once in the cluster.
 *
 * <p>Every server has every schedule. {@link FiringDecision} decides what a server does when a
 * firing is due; {@link FiringClaims} commits the result.
 *
 * <p>The adapters to Quartz are in {@code zeppelin} ({@code ScheduledNotes}, {@code QuartzJobs}).
 *
 * <p>A firing is also run if its owner dies while the run waits, or while its process starts.
 *
 * <p>Missed runs appear about a minute after the cluster has started again, at most the last five
 * of each note. A cluster that is restored from a backup reports none for the time since the
 * backup.
 *
 * <p>All schedules follow one time zone: at first, that of the leader. The cluster records it, and
 * keeps it when a server with another zone becomes the leader. Health names a server whose clock
 * differs by more than 30 s.
 *
 * <p>Do not undo:
 *
 * <ul>
 *   <li><b>Set the user of a schedule when the configuration changes.</b> The next save can belong
 *       to another user's request, and a firing can precede it.
 *   <li><b>Give a clone no schedule.</b> An active one would repeat the side effects of the
 *       original. An inactive one would start at the next restart.
 *   <li><b>Read the stored note before deleting {@code schedule/<noteId>}.</b> A server that has
 *       just started gets its schedules one by one.
 *   <li><b>Name a firing by its scheduled time.</b> The current time differs between servers, so
 *       each would see another firing.
 *   <li><b>Tie {@code firing/<noteId>} to no session.</b> The decision would disappear with the
 *       server that took the firing.
 *   <li><b>Use one time zone on all servers, and let a new leader take it from {@code
 *       schedule/<noteId>}.</b> Otherwise a nightly note would run once for each time zone, and an
 *       election could skip its run.
 * </ul>
 */
package org.apache.zeppelin.clustering.cron;

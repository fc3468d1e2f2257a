// SPDX-License-Identifier: Apache-2.0
/**
 * Scheduled notes: each firing runs at most once in the cluster.
 *
 * <p>Every server has every schedule. {@link FiringDecision} decides what a server does when a
 * firing is due; {@link FiringClaims} commits the result.
 *
 * <p>The adapters to Quartz are in {@code zeppelin} ({@code ScheduledNotes}, {@code QuartzJobs}).
 */
package org.apache.zeppelin.clustering.cron;

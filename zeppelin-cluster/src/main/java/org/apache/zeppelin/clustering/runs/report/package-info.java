// SPDX-License-Identifier: Apache-2.0

/**
 * Reports the outcomes of runs to people and programs: as JSON, as numbers for the metrics, and to
 * a webhook. Nothing here changes a run.
 *
 * <h2>The webhook</h2>
 *
 * <ul>
 *   <li>{@code error} is the line of the exception, or else the first line of the paragraph's last
 *       result. For {@code %sh}, it is only the exit status. Where it quotes the value of a
 *       parameter, that value is hidden.
 *   <li>Without an error, {@code text} ends with the link. The message about a private note has no
 *       warnings. For a late run, {@code end} is the time of the report.
 *   <li>The server tries again after a timeout, a connection error, or status 408 or 5xx. It
 *       follows no redirect.
 *   <li>After status 429, the server holds back all messages for the seconds in {@code Retry-After}
 *       (5 s without them), and gives up none.
 *   <li>If a server crashes or stops, another one sends its messages, or the same server does after
 *       its restart.
 *   <li>If a schedule or REST has started a whole note, the notes that it calls with {@code
 *       z.runNote} are reported too. Their {@code origin} is the {@code trigger} of that run.
 * </ul>
 */
package org.apache.zeppelin.clustering.runs.report;

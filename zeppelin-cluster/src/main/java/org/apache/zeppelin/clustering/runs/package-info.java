// SPDX-License-Identifier: Apache-2.0

/**
 * Runs of whole notes as state of the cluster, and their outcomes.
 *
 * <p>{@link org.apache.zeppelin.clustering.runs.Runs} is the interface for pages and commands.
 * {@code RunDriver} is the loop over the paragraphs, and {@code RunCoordinator} gives each run one.
 *
 * <p>A drained server leaves a run between two paragraphs. A run fails after 30 s if the next owner
 * cannot read its note. A {@code z.runNote} of a running note is no run: its paragraphs become
 * jobs, and only their first failure leaves a record.
 *
 * <h2>Outcomes</h2>
 *
 * <ul>
 *   <li>A {@code z.runNote} belongs to its caller, who must still have the right to run the note
 *       after a takeover. As in Zeppelin, each paragraph runs as its last user.
 *   <li>A paragraph with the result INCOMPLETE fails the run.
 *   <li>If the variables of earlier steps are lost, the run fails at the next step that would use
 *       them.
 *   <li>Only a user's stop, or the removal of a waiting firing's schedule, counts as a cancel. Any
 *       other abort fails the run. A stop also ends a run that is between two owners.
 *   <li>A cancel of one paragraph ends the run. In a {@code z.runNote} and in personalised mode,
 *       the next paragraph follows instead.
 * </ul>
 *
 * <h2>Do not undo</h2>
 *
 * <ul>
 *   <li><b>Do not compute the age of a run from its start time.</b> That time comes from the clock
 *       of another machine.
 *   <li><b>Check that a result belongs to this run.</b> A process also keeps the results of earlier
 *       runs. Without an id, a result counts only if the paragraph was saved as RUNNING.
 * </ul>
 *
 * <h2>Parameters and limits</h2>
 *
 * <p>The list of runs has up to 50 parameters, with 200 characters of each value. It hides the
 * value of a password form, and that of a parameter without a form. A personalised note lists no
 * parameters. A repetition is refused unless the list shows its user all values in full.
 *
 * <p>If the code ignores the cancel at the time limit, the run fails 10 s later, and the processes
 * of a scheduled run are stopped. "Run all", {@code z.runNote} and notes with {@code
 * runTimeoutSeconds} do not become late by their duration.
 *
 * <p>If the versions of a note exceed their disk space, an older run can be listed without its
 * version.
 */
package org.apache.zeppelin.clustering.runs;

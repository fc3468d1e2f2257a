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
 */
package org.apache.zeppelin.clustering.runs;

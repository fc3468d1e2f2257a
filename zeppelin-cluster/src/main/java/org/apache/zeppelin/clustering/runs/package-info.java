// SPDX-License-Identifier: Apache-2.0

/**
 * Runs of whole notes as state of the cluster, and their outcomes.
 *
 * <p>{@link org.apache.zeppelin.clustering.runs.Runs} is the interface for pages and commands.
 * {@code RunDriver} is the loop over the paragraphs, and {@code RunCoordinator} gives each run one.
 */
package org.apache.zeppelin.clustering.runs;

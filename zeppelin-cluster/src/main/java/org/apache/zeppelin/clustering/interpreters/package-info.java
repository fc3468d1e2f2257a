// SPDX-License-Identifier: Apache-2.0
/**
 * Interpreter processes: one for each interpreter group in the cluster.
 *
 * <p>{@link ClaimDecision} says what a server does next, given the metadata entry of a process.
 * {@link ProcessFinder} executes its decisions, {@link ProcessStarts} starts processes, and {@link
 * Supervisor} manages them by the state machine in {@code interpreters.life}. {@link EventRelay}
 * forwards the output of a process to the server that runs the paragraph.
 *
 * <p>The choice of a server is in {@code interpreters.placement}. Zeppelin's launchers are behind
 * {@link LocalInterpreters} and its interpreter groups behind {@link LocalGroups}, which {@code
 * zeppelin.interpreters} implements.
 */
package org.apache.zeppelin.clustering.interpreters;

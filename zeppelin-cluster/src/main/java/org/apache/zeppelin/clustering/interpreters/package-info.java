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
 *
 * <p>A process is silent if it does not answer its new manager, or has missed the probes of its
 * manager for 10 s. Runs then wait, and show the machine. The process serves again as soon as it
 * answers. It is given up when a user restarts the interpreter, or when a run still waits after the
 * grace time. No server sends it a run after that, and the server on its machine ends it when it
 * returns.
 *
 * <p>Do not undo these decisions, besides those in docs/design/processes.md:
 *
 * <ul>
 *   <li><b>Start a group only once at a time on each server</b> ({@code StartLocks}). A local
 *       process registers only under the name of its group, so the process of an older claim could
 *       be taken for the new one.
 *   <li><b>Pass a registration to its launch, not to Zeppelin's event server</b> ({@code
 *       Launches}). A restart of the interpreter removes the group in which Zeppelin looks. The
 *       claim would then block all runs for 60 s.
 *   <li><b>Take a process back through its manager.</b> If two servers called {@code reconnect} at
 *       once, the process could report to the wrong one.
 *   <li><b>Wait for a silent process on the thread of the run,</b> not while the note is being
 *       opened. Otherwise nobody could edit the note.
 *   <li><b>Wait for a home without a claim, a place in the queue or a hold on the note.</b>
 *       Otherwise one schedule stops the users of its interpreter, and the drain of the home waits
 *       for the run that waits for it.
 *   <li><b>Ask the metadata for the manager before a process counts as ended.</b> A former manager
 *       that has restarted denies that it manages the process.
 * </ul>
 */
package org.apache.zeppelin.clustering.interpreters;

// SPDX-License-Identifier: Apache-2.0

/**
 * Simulates a cluster in one JVM. The production classes run with simulated clocks, network and
 * disk, during faults that a seed determines.
 *
 * <p>Add an action to {@code User}, or to {@code StorageZeppelin} and {@code
 * StorageScenario.ACTIONS}. A fault goes into {@code Faults.Kind}, and a check into {@code
 * Promises}, {@code RunPromises}, {@code NoteHistory} or {@code JobPromises}. Everything in {@code
 * Covered} must happen, and each scenario must find its planted defects. If production code calls a
 * blocking or random method that the simulator does not control, the test names it: add it to
 * {@code Weaver} and {@code Woven}.
 *
 * <p>{@code StorageZeppelin}, {@code OpenNote}, {@code SimulatedRuns}, {@code SimulatedParagraph}
 * and {@code SimulatedPage} imitate the classes that need Zeppelin, and the page's script. Change
 * them together with their originals.
 *
 * <p>A seed decides which thread runs next and which fault happens, so it always gives the same
 * run. To repeat one, run {@code mvn verify -Pfull -DskipITs -Dtest=SimulationTest
 * -Dsurefire.failIfNoSpecifiedTests=false -Dsimulation.seed=42 -Dsimulation.steps=0
 * -Dsimulation.log=true -Dtest.limit.seconds=0}.
 */
package org.apache.zeppelin.clustering.simulation;

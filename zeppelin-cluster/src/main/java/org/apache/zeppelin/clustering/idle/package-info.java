// SPDX-License-Identifier: Apache-2.0
/**
 * Stops interpreter processes that nobody uses: after a time, or for a start that needs their room.
 *
 * <p>The manager of a process measures its idle time ({@code IdleClock}), warns its users and stops
 * it ({@link org.apache.zeppelin.clustering.idle.IdleProcesses}). A server whose start has no room
 * selects a process ({@code Eviction}) and asks its manager.
 *
 * <p>A process whose use cannot be checked is never stopped: an existing process, one that does not
 * answer, {@code %livy}, one with a separate Spark driver, and Spark or Python without the module's
 * jar. A server that does not answer also prevents the stop.
 */
package org.apache.zeppelin.clustering.idle;

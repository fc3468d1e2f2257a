// SPDX-License-Identifier: Apache-2.0
/**
 * Stops interpreter processes that nobody uses: after a time, or for a start that needs their room.
 *
 * <p>The manager of a process measures its idle time ({@code IdleClock}), warns its users and stops
 * it ({@link org.apache.zeppelin.clustering.idle.IdleProcesses}). A server whose start has no room
 * selects a process ({@code Eviction}) and asks its manager.
 */
package org.apache.zeppelin.clustering.idle;

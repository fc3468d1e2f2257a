// SPDX-License-Identifier: Apache-2.0
/**
 * Finds out which operations keep failing for the users of this server, whatever the cause is.
 *
 * <p>The few places that all requests pass report their outcomes to {@link Operations}. A {@link
 * Spell} decides when failures are more than an accident. Heartbeats carry the result to the
 * leader, and the package {@code web} turns it into sentences.
 *
 * <p>Nothing counts that a user can cause: errors of code, wrong passwords, a user's limits,
 * refused requests, or starts of a group with properties from {@code %conf}. The output of code
 * decides nothing, and is never quoted. An interpreter that lacks a program counts, because no user
 * can repair that. A process without the module's jar cannot say whether its interpreter has
 * opened, so each job that reaches it counts as a success.
 *
 * <p>Failing operations do not change readiness: a cause that hits all servers would take all of
 * them out.
 */
package org.apache.zeppelin.clustering.health;

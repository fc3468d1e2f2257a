// SPDX-License-Identifier: Apache-2.0
/**
 * Finds out which operations keep failing for the users of this server, whatever the cause is.
 *
 * <p>The few places that all requests pass report their outcomes to {@link Operations}. A {@link
 * Spell} decides when failures are more than an accident. Heartbeats carry the result to the
 * leader, and the package {@code web} turns it into sentences.
 */
package org.apache.zeppelin.clustering.health;

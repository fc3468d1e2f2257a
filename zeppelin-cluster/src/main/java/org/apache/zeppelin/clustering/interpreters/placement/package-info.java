// SPDX-License-Identifier: Apache-2.0
/**
 * Decides on which server an interpreter process starts.
 *
 * <p>{@link Placement} is a pure function. Its rules remove the servers that cannot start the
 * process, and a policy ranks the others.
 *
 * <p>A new policy goes into {@link Policies}.
 */
package org.apache.zeppelin.clustering.interpreters.placement;

// SPDX-License-Identifier: Apache-2.0

/**
 * The tree of notes. The state machine of the metadata holds it, and {@link
 * org.apache.zeppelin.clustering.notes.tree.ClusterTree} commits its changes. Zeppelin's list of
 * notes follows the log.
 *
 * <p>A removal waits for the owners of its notes, at most for the timeout of a session, because an
 * owner answers pages without the leader.
 */
package org.apache.zeppelin.clustering.notes.tree;

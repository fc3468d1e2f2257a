// SPDX-License-Identifier: Apache-2.0

/**
 * The tree of notes. The state machine of the metadata holds it, and {@link
 * org.apache.zeppelin.clustering.notes.tree.ClusterTree} commits its changes. Zeppelin's list of
 * notes follows the log.
 */
package org.apache.zeppelin.clustering.notes.tree;

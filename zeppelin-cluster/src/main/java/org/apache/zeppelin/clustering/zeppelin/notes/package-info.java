// SPDX-License-Identifier: Apache-2.0
/**
 * Connects Zeppelin's notes, the tree of notes and the notebook storage to the cluster.
 *
 * <p>{@link ZeppelinNotes} loads, saves and releases notes for their owner. {@link ZeppelinTree}
 * lets Zeppelin's list follow the tree, and {@link TreeActions} changes the tree. {@link
 * RestGateway} forwards REST calls to the owner of a note.
 *
 * <p>Which server owns a note is decided in {@code notes}.
 */
package org.apache.zeppelin.clustering.zeppelin.notes;

// SPDX-License-Identifier: Apache-2.0

/**
 * The tree of notes. The state machine of the metadata holds it, and {@link
 * org.apache.zeppelin.clustering.notes.tree.ClusterTree} commits its changes. Zeppelin's list of
 * notes follows the log.
 *
 * <p>A removal waits for the owners of its notes, at most for the timeout of a session, because an
 * owner answers pages without the leader.
 *
 * <p>A command for a folder names the user who must own its notes, so rights and paths are those of
 * one log index. The commit of a removal also deletes the note's rows in all tables that declare
 * {@code endsWithNote}.
 *
 * <p><b>Keep notes in memory when a user reloads the list.</b> Zeppelin 0.10 replaces every note,
 * which loses paragraphs and aborts runs.
 *
 * <p>A restored note whose path is taken gets its id appended to the name. The restore of a folder
 * includes notes that were removed earlier than the folder. If several had the same path, the one
 * that was removed last gets it. A note that fails stops no other. The temporary note of a client
 * session is not kept after its removal.
 */
package org.apache.zeppelin.clustering.notes.tree;

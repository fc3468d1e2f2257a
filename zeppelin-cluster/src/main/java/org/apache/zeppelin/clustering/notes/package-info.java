// SPDX-License-Identifier: Apache-2.0
/**
 * Owners of open notes.
 *
 * <p>{@link NoteOwners} assigns one owner to each open note. {@link NoteWriter} writes the notes
 * that this server has claimed, and the package {@code saves} decides when.
 *
 * <p>{@link LocalNotes} is the interface to Zeppelin's notes. The {@code forwarding} package
 * connects users with the owners, {@code tree} has the tree of notes, and {@code access} handles
 * permissions.
 */
package org.apache.zeppelin.clustering.notes;

// SPDX-License-Identifier: Apache-2.0
/**
 * Open notes.
 *
 * <p>{@link NoteOwners} assigns one owner to each open note. {@link BrowserForwarder} and {@link
 * RestForwarder} forward the requests of users to the owner. {@link RemoteBrowsers} represents the
 * browsers of other servers on the owner. {@link OpenNotes} connects these parts.
 *
 * <p>{@link LocalNotes} is the interface to Zeppelin's notes. The {@code tree} package has the tree
 * of notes, and {@code access} handles permissions.
 */
package org.apache.zeppelin.clustering.notes;
